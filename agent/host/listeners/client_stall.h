/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_CLIENT_STALL_H
#define OVNHA_AGENT_HOST_CLIENT_STALL_H

#include "agent/base/context.h"

/* A read-only server answers a write with "not allowed", which the IDLs treat as final.
 * They repeat a transaction after a disconnection.  So before a switchover makes a server
 * read-only, a socket filter discards whatever its TCP clients send.  They still receive
 * the replies to their earlier requests, and are disconnected when the port closes. */

/* Stalls the present and future clients of database `i`, and waits until the server has
 * processed what it has received, or until `deadline`.  Then disconnects the clients
 * whose requests are still unprocessed.  A failure is only logged. */
void ovnha_client_stall_begin(const struct ovnha_context *context, size_t i,
                              ovnha_msec deadline);

/* Undoes that, for a switchover that was interrupted.  Does not block, and returns false
 * if it must be repeated for connections that the server had not accepted yet. */
bool ovnha_client_stall_end(const struct ovnha_context *context, size_t i);

#endif
