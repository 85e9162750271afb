/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_LOG_LEVELS_H
#define OVNHA_AGENT_HOST_LOG_LEVELS_H

#include "agent/base/context.h"

/* If server_log_levels has changed, gives the running servers the levels that a restart
 * would give them.  Only reload-agent and recurring monitors do that; Pacemaker does not
 * reload an instance that it has demoted.  A failure is logged, and the next monitor
 * tries again. */
void ovnha_log_levels_apply(const struct ovnha_invocation *invocation,
                            ovnha_msec deadline);

#endif
