/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_PROXY_WIRE_H
#define OVNHA_AGENT_PROXY_WIRE_H

#include <jansson.h>

#include <ovnha/deadline.h>
#include <ovnha/err.h>
#include <ovnha/json_stream.h>

#include "agent/base/context.h"

/* The connection between a container and the cluster proxy on its host: JSON objects on a
 * Unix stream socket.
 *
 *     request  {"version": 1, "method": NAME, ARGUMENT: VALUE...}
 *     reply    {"result": "ok", NAME: VALUE...} or {"result": RESULT, "error": TEXT}
 *     event    {"event": NAME, NAME: VALUE...}
 *
 * The image and the host can have different versions of ovnha.  Both sides therefore
 * ignore unknown members and events, and the proxy refuses unknown methods.  The version
 * changes only if an existing member changes its meaning.  requests.c and subscription.c
 * define the methods. */

#define OVNHA_WIRE_VERSION 1

/* Bytes; the list of 100,000 clients is a quarter of this. */
#define OVNHA_WIRE_QUEUE_MAX ((size_t)16 * 1024 * 1024)

struct ovnha_wire {
    int fd; /* -1 if closed */
    struct ovnha_json_stream *input;
    char *output; /* queued, not yet written */
    size_t n_output;
};

#define OVNHA_WIRE_CLOSED ((struct ovnha_wire){.fd = -1})

#define OVNHA_WIRE_PATH_SIZE (OVNHA_PATH_SIZE + 16)

/* Takes ownership of `fd`.  Returns false, with the wire closed, if out of memory. */
bool ovnha_wire_init(struct ovnha_wire *wire, int fd);
/* OVNHA_ERR_UNAVAILABLE on any failure. */
[[nodiscard]] enum ovnha_result ovnha_wire_connect(struct ovnha_wire *wire,
                                                   const struct ovnha_context *context,
                                                   struct ovnha_err *err);
void ovnha_wire_close(struct ovnha_wire *wire);

/* Whether the other side has closed the connection. */
bool ovnha_wire_is_hung_up(const struct ovnha_wire *wire);

/* Takes the reference to `message`.  Returns false if it is NULL or the queue is full. */
bool ovnha_wire_queue(struct ovnha_wire *wire, json_t *message);
/* Writes the queue.  After OVNHA_ERR_TIMEOUT, the rest remains queued. */
[[nodiscard]] enum ovnha_result
ovnha_wire_flush(struct ovnha_wire *wire, ovnha_msec deadline, struct ovnha_err *err);
/* Returns the next object.  With a deadline that has passed, OVNHA_ERR_TIMEOUT means that
 * none is complete yet. */
[[nodiscard]] enum ovnha_result ovnha_wire_receive(struct ovnha_wire *wire,
                                                   json_t **message, ovnha_msec deadline,
                                                   struct ovnha_err *err);

/* Sends a request with `arguments`, whose reference it takes, and waits for the reply.
 * Events behind the reply stay in the socket.  Success means only that a reply arrived.
 */
[[nodiscard]] enum ovnha_result ovnha_wire_call(struct ovnha_wire *wire,
                                                const char *method, json_t *arguments,
                                                json_t **reply, ovnha_msec deadline,
                                                struct ovnha_err *err);

/* Builds a reply.  Takes the reference to `values`, which may be NULL. */
json_t *ovnha_wire_reply(enum ovnha_result result, const struct ovnha_err *err,
                         json_t *values);
/* The result and the error in a reply. */
[[nodiscard]] enum ovnha_result ovnha_wire_result(const json_t *reply,
                                                  struct ovnha_err *err);

/* Makes one request on a new connection, and returns its result. */
[[nodiscard]] enum ovnha_result ovnha_wire_ask(const struct ovnha_context *context,
                                               const char *method, json_t *arguments,
                                               ovnha_msec deadline,
                                               struct ovnha_err *err);

#endif
