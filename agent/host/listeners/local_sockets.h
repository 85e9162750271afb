/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_LOCAL_SOCKETS_H
#define OVNHA_AGENT_HOST_LOCAL_SOCKETS_H

#include "agent/base/context.h"

/* The Unix sockets of the server of database `i`.
 *
 * The server of a synchronous database listens on the default socket only while it is
 * read-only.  Before it becomes writable, it closes that socket and the sessions on it.
 * The gate then listens there. */

/* Opens the private socket if it is missing, and closes every remote that bypasses the
 * gate, including the default socket.  The sessions of those remotes have ended when this
 * function succeeds. */
[[nodiscard]] enum ovnha_result
ovnha_local_sockets_make_private(const struct ovnha_context *context, size_t i,
                                 ovnha_msec deadline, struct ovnha_err *err);

/* Gives the default socket back to the server, if no gate needs it and the server is
 * read-only or the database is asynchronous.  A failure is logged. */
void ovnha_local_sockets_restore_default(const struct ovnha_context *context, size_t i,
                                         ovnha_msec deadline);

#endif
