/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_CORE_H
#define OVNHA_AGENT_RESIDENT_CORE_H

#include "agent/resident/base.h"

/* The daemon's lifetime, main loop and control socket. */

/* Called once, when the daemon accepts commands or has failed to start. */
typedef void ovnha_resident_ready(enum ovnha_result result, const struct ovnha_err *err);

/* Starts the daemon without running its loop. */
[[nodiscard]] enum ovnha_result
ovnha_resident_new(const struct ovnha_invocation *invocation,
                   const struct ovnha_provider_class *provider, struct resident **opened,
                   struct ovnha_err *err);
void ovnha_resident_free(struct resident *r);
/* Runs until the daemon exits, and returns an exit code for main(). */
int ovnha_resident_run(const struct ovnha_invocation *invocation,
                       const struct ovnha_provider_class *provider,
                       ovnha_resident_ready *ready);

#endif
