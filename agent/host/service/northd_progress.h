/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_NORTHD_PROGRESS_H
#define OVNHA_AGENT_HOST_NORTHD_PROGRESS_H

#include "agent/base/context.h"
#include "libovnha/rules/northd_stall.h"

/* Finds the moment at which the local ovn-northd has caught up after a role change: it
 * holds the lock, has loaded both databases, and either has nothing left to compute or
 * has committed a result to the Southbound database.
 *
 * This only observes.  Raising nb_cfg would count as a client's write, which costs
 * lagging replicas their eligibility, and would make every chassis write as well. */

/* Blocks until then, and stores the time in *at.  Fails at the deadline, if the process
 * exits, or if it stays on standby because another ovn-northd has the lock. */
[[nodiscard]] enum ovnha_result
ovnha_northd_await_progress(const struct ovnha_context *context, pid_t pid,
                            ovnha_msec deadline, ovnha_msec *at, struct ovnha_err *err);

/* Reads nb_cfg and sb_cfg, and the commit counters of the ovn-northd whose pidfile is in
 * ovn_rundir.  Blocks while that process computes, for at most `ms`. */
void ovnha_northd_take_sample(const struct ovnha_context *context, int ms,
                              struct ovnha_northd_sample *sample);

#endif
