/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_HUNG_DISK_H
#define OVNHA_AGENT_HOST_HUNG_DISK_H

#include "gather.h"

/* The facts about a hung disk, and the preparations of rules/hung_disk_plan.h.  None of
 * these functions blocks on a disk. */

/* Returns the PID of server `i`, or 0. */
pid_t ovnha_hung_disk_server(const struct ovnha_context *context, size_t i);

/* Returns the PID of the daemon, or 0. */
pid_t ovnha_hung_disk_daemon(const struct ovnha_context *context);

/* For the agent: waits while the daemon is blocked without progress.  If the disk is
 * hung, kills the daemon and returns true. */
bool ovnha_hung_disk_kill_daemon(const struct ovnha_context *context);

/* Waits while a server is blocked without progress, at most until `deadline`, and sets
 * `facts->disk` and the stalls of blocked servers.  Needs `facts->memory`. */
void ovnha_hung_disk_gather(const struct ovnha_context *context,
                            const struct ovnha_helper_facts *daemon, ovnha_msec deadline,
                            struct ovnha_facts *facts);

/* Stops all gates, and logs any failure. */
void ovnha_hung_disk_stop_gates(const struct ovnha_context *context);

/* Sends SIGKILL to all servers. */
[[nodiscard]] enum ovnha_result
ovnha_hung_disk_kill_servers(const struct ovnha_context *context, struct ovnha_err *err);

/* Fails unless the killed servers, and the daemon if it was killed, exit soon. */
[[nodiscard]] enum ovnha_result
ovnha_hung_disk_await_exit(const struct ovnha_context *context,
                           const struct ovnha_disk_facts *disk, struct ovnha_err *err);

/* Sends SIGKILL to the server of database `i`, which may exit only later. */
[[nodiscard]] enum ovnha_result ovnha_kill_server(const struct ovnha_context *context,
                                                  size_t i, const char *reason,
                                                  struct ovnha_err *err);

#endif
