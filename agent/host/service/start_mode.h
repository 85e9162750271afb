/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_START_MODE_H
#define OVNHA_AGENT_HOST_START_MODE_H

#include "agent/base/env.h"

/* An instance keeps the replication mode with which it was started.  Other nodes can run
 * in another mode meanwhile, so `ovnha restart` changes the mode with one switchover. */

/* Sets `synchronous` and `synchronous_durable` in the environment to the mode of the
 * running instance, or to the configured one if none runs.  All other code, and the
 * daemon, see only that mode.  Call it after ovnha_start_settings_keep_directories(). */
void ovnha_start_mode_keep(const struct ovnha_invocation *invocation);

#endif
