/* SPDX-License-Identifier: Apache-2.0 */
#ifndef LIBOVNHA_JSONRPC_REPLY_H
#define LIBOVNHA_JSONRPC_REPLY_H

#include "jsonrpc_socket.h"

/* Internal: separates the replies of a database server from the requests and
 * notifications that it sends between them (RFC 7047, section 4). */
#pragma GCC visibility push(hidden)

/* Receives notifications.  Where a handler is NULL, they are discarded. */
struct jsonrpc_handler {
    void (*notify)(void *aux, const char *method, const json_t *params);
    void *aux;
};

/* The process that listens.  Returns 0 unless `sock` is a Unix socket. */
pid_t jsonrpc_peer_pid(const struct jsonrpc_socket *sock);

bool jsonrpc_is_reply(const json_t *message);

/* Handles a message that is not a reply.  Answers an echo request, because a server
 * closes a connection that does not, and passes any other message to `handler`. */
[[nodiscard]] enum ovnha_result jsonrpc_dispatch(struct jsonrpc_socket *sock,
                                                 const json_t *message,
                                                 const struct jsonrpc_handler *handler,
                                                 ovnha_msec deadline,
                                                 struct ovnha_err *err);

/* Receives and dispatches one message while no request is pending.  Discards a reply. */
[[nodiscard]] enum ovnha_result
jsonrpc_dispatch_next(struct jsonrpc_socket *sock, const struct jsonrpc_handler *handler,
                      ovnha_msec deadline, struct ovnha_err *err);

/* Sends a request, taking over `params`, and dispatches messages until its reply arrives.
 * *reply is a new reference, which may report an error, or NULL on failure.  Replies with
 * a lower `id` are discarded: they belong to calls that timed out. */
[[nodiscard]] enum ovnha_result jsonrpc_call(struct jsonrpc_socket *sock, json_int_t id,
                                             const char *method, json_t *params,
                                             const struct jsonrpc_handler *handler,
                                             json_t **reply, ovnha_msec deadline,
                                             struct ovnha_err *err);

#pragma GCC visibility pop
#endif
