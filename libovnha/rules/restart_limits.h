/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_RULES_RESTART_LIMITS_H
#define OVNHA_RULES_RESTART_LIMITS_H

#include <ovnha/recovery.h>

/* The limits for restarting a dead server in place, on the active node or a replica. */

/* Whether one more restart at `now` stays within the limits per minute and per hour. */
bool ovnha_restarts_allow(const struct ovnha_restarts *restarts, ovnha_msec now);

/* The time after which a restart that loads `bytes` has failed. */
int ovnha_restart_timeout_ms(uint64_t bytes);

#endif
