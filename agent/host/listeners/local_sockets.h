/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_LOCAL_SOCKETS_H
#define OVNHA_AGENT_HOST_LOCAL_SOCKETS_H

#include "agent/base/context.h"

/* The Unix sockets of the server of database `i`.
 *
 * The default socket of a synchronous database belongs to the forwarder (gate_process.h),
 * which connects its clients to the local socket.  On the active node, the gate listens
 * there.  The server does so only while it replicates from the active node. */

/* Opens the private socket if it is missing, and closes every remote that bypasses the
 * gate, including the local socket.  The sessions of those remotes have ended when this
 * function succeeds. */
[[nodiscard]] enum ovnha_result
ovnha_local_sockets_make_private(const struct ovnha_context *context, size_t i,
                                 ovnha_msec deadline, struct ovnha_err *err);

/* Whether ovnha_local_sockets_update() has something to do.  Does not block. */
bool ovnha_local_sockets_are_outdated(const struct ovnha_context *context, size_t i,
                                      const struct ovnha_server_facts *server);

/* Starts the forwarder if no process listens on the default socket, and opens or closes
 * the server's local socket.  Logs a failure, and returns false then. */
bool ovnha_local_sockets_update(const struct ovnha_context *context, size_t i,
                                ovnha_msec deadline);

#endif
