/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_CONDITION_H
#define OVNHA_AGENT_HOST_CONDITION_H

#include "agent/base/env.h"
#include "agent/base/ocf.h"

/* Reports `text` in the node attribute ovnha-RESOURCE-NAME, or withdraws the report if it
 * is "".  The file PREFIX.NAME exists meanwhile, so that a healthy monitor runs no
 * program.  Returns whether that has succeeded. */
bool ovnha_condition_report(const struct ovnha_invocation *invocation, const char *prefix,
                            const char *name, const char *text, ovnha_msec deadline);

/* Reports that a relay or ovn-northd runs without its database, unless `is_fine`. */
void ovnha_condition_report_database(const struct ovnha_invocation *invocation,
                                     const char *pidfile, bool is_fine,
                                     ovnha_msec deadline);

/* Pacemaker lists a degraded result as a failed action until a cleanup.  So this reports
 * `reason` as the condition "degraded", and returns the code of a healthy instance.  Any
 * other `code` withdraws the report.  The code is unchanged if the report would be
 * missed: the caller is not Pacemaker, the update fails, or an alert may need the code.
 */
enum ovnha_ocf ovnha_condition_report_result(const struct ovnha_invocation *invocation,
                                             const char *prefix, enum ovnha_ocf code,
                                             const char *reason, ovnha_msec deadline);

#endif
