/* SPDX-License-Identifier: Apache-2.0 */
#ifndef LIBOVNHA_JSONRPC_SOCKET_H
#define LIBOVNHA_JSONRPC_SOCKET_H

#include <jansson.h>
#include <ovnha/deadline.h>
#include <ovnha/err.h>
#include <ovnha/json_stream.h>

#include "../base/patience.h"

/* Internal: a stream socket that carries JSON values, what the clients of the
 * control socket and of the database have in common.  Texts of errors name the
 * peer as it was given to the connecting function. */
#pragma GCC visibility push(hidden)

struct jsonrpc_socket {
    int fd;
    struct ovnha_json_stream *stream;
    char peer[128]; /* its name, for error texts */
    struct ovnha_patience patience; /* see patient_client.h */
};

/* OVNHA_ERR_UNAVAILABLE when nobody listens there, OVNHA_ERR_TIMEOUT when the
 * listener's backlog is full or the network is silent.  After a failure there is nothing
 * to close. */
enum ovnha_result jsonrpc_connect_unix(const char *path, ovnha_msec deadline,
                                       struct jsonrpc_socket *sock,
                                       struct ovnha_err *err) OVNHA_MUST_USE;

/* `method` is "unix:PATH" or "tcp:ADDR:PORT". */
enum ovnha_result jsonrpc_connect(const char *method, ovnha_msec deadline,
                                  struct jsonrpc_socket *sock,
                                  struct ovnha_err *err) OVNHA_MUST_USE;

void jsonrpc_close(struct jsonrpc_socket *sock);

/* "PEER sent WHAT": OVNHA_ERR_PROTOCOL. */
enum ovnha_result jsonrpc_nonsense(const struct jsonrpc_socket *sock, const char *what,
                                   struct ovnha_err *err);

/* Append the compact text of `value` (a reference that is taken over) to *text,
 * a malloc'ed string or NULL. */
enum ovnha_result jsonrpc_append(char **text, json_t *value,
                                 struct ovnha_err *err) OVNHA_MUST_USE;

/* Send all of it in as few pieces as the socket takes.  After a failure the
 * peer may have half a message, so the connection is shut down. */
enum ovnha_result jsonrpc_send(struct jsonrpc_socket *sock, const char *text,
                               ovnha_msec deadline, struct ovnha_err *err) OVNHA_MUST_USE;

/* Send `value`, a reference that is taken over. */
enum ovnha_result jsonrpc_send_value(struct jsonrpc_socket *sock, json_t *value,
                                     ovnha_msec deadline,
                                     struct ovnha_err *err) OVNHA_MUST_USE;

/* OVNHA_ERR_REFUSED if a reply, or the result of an operation, has an "error". */
enum ovnha_result jsonrpc_check_error(const struct jsonrpc_socket *sock,
                                      const json_t *reply,
                                      struct ovnha_err *err) OVNHA_MUST_USE;

/* At least one raw byte, for a caller that never uses jsonrpc_receive(). */
enum ovnha_result jsonrpc_read(struct jsonrpc_socket *sock, char *bytes, size_t size,
                               size_t *got, ovnha_msec deadline,
                               struct ovnha_err *err) OVNHA_MUST_USE;

/* The next value (a new reference).  OVNHA_ERR_LOST when the peer hung up. */
enum ovnha_result jsonrpc_receive(struct jsonrpc_socket *sock, json_t **value,
                                  ovnha_msec deadline,
                                  struct ovnha_err *err) OVNHA_MUST_USE;

#pragma GCC visibility pop
#endif
