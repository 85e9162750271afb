/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_CONDITION_H
#define OVNHA_AGENT_HOST_CONDITION_H

#include "agent/base/env.h"

/* Reports `text` in the node attribute ovnha-RESOURCE-NAME, or withdraws the report if it
 * is "".  The file PREFIX.NAME exists meanwhile, so that a healthy monitor runs no
 * program. */
void ovnha_condition_report(const struct ovnha_invocation *invocation, const char *prefix,
                            const char *name, const char *text, ovnha_msec deadline);

/* Reports that a relay or ovn-northd runs without its database, unless `is_fine`. */
void ovnha_condition_report_database(const struct ovnha_invocation *invocation,
                                     const char *pidfile, bool is_fine,
                                     ovnha_msec deadline);

#endif
