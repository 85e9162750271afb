/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_GATHER_JOB_H
#define OVNHA_AGENT_HOST_GATHER_JOB_H

#include "gather.h"

/* Gathers all facts that ovnha_job_decide() needs for `action`.  `is_manual`: an
 * administrator runs it, not Pacemaker. */
void ovnha_gather_job(const struct ovnha_context *context, enum ovnha_action action,
                      const struct ovnha_helper_facts *daemon, bool is_manual,
                      struct ovnha_facts *facts);

#endif
