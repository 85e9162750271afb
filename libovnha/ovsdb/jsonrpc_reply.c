/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the replies of a database server, and handles the messages between them. */
#include "jsonrpc_reply.h"

#include <string.h>
#include <sys/socket.h>

#include "../base/json_member.h"

pid_t jsonrpc_peer_pid(const struct jsonrpc_socket *sock)
{
    struct ucred peer = {0};
    socklen_t size = sizeof peer;

    (void)getsockopt(sock->fd, SOL_SOCKET, SO_PEERCRED, &peer, &size);
    return peer.pid;
}

bool jsonrpc_is_reply(const json_t *message)
{
    return !ovnha_json_string(message, "method");
}

static enum ovnha_result answer_echo(struct jsonrpc_socket *sock, const json_t *request,
                                     ovnha_msec deadline, struct ovnha_err *err)
{
    json_t *reply = json_pack("{sO, sO, sn}", "id", json_object_get(request, "id"),
                              "result", json_object_get(request, "params"), "error");

    return reply ? jsonrpc_send_value(sock, reply, deadline, err)
                 : jsonrpc_nonsense(sock, "an echo request without id or params", err);
}

enum ovnha_result jsonrpc_dispatch(struct jsonrpc_socket *sock, const json_t *message,
                                   const struct jsonrpc_handler *handler,
                                   ovnha_msec deadline, struct ovnha_err *err)
{
    const char *method = ovnha_json_string_or_empty(message, "method");

    if (strcmp(method, "echo") == 0) {
        return answer_echo(sock, message, deadline, err);
    }
    if (handler) {
        handler->notify(handler->aux, method, json_object_get(message, "params"));
    }
    return OVNHA_OK;
}

/* Receives one message.  *reply is NULL unless the message is a reply. */
static enum ovnha_result receive(struct jsonrpc_socket *sock,
                                 const struct jsonrpc_handler *handler, json_t **reply,
                                 ovnha_msec deadline, struct ovnha_err *err)
{
    json_auto_t *message = NULL;
    enum ovnha_result result = jsonrpc_receive(sock, &message, deadline, err);

    *reply = NULL;
    if (result == OVNHA_OK && jsonrpc_is_reply(message)) {
        *reply = json_incref(message);
    } else if (result == OVNHA_OK) {
        result = jsonrpc_dispatch(sock, message, handler, deadline, err);
    }
    return result;
}

enum ovnha_result jsonrpc_dispatch_next(struct jsonrpc_socket *sock,
                                        const struct jsonrpc_handler *handler,
                                        ovnha_msec deadline, struct ovnha_err *err)
{
    json_t *reply;
    const enum ovnha_result result = receive(sock, handler, &reply, deadline, err);

    json_decref(reply);
    return result;
}

enum ovnha_result jsonrpc_call(struct jsonrpc_socket *sock, json_int_t id,
                               const char *method, json_t *params,
                               const struct jsonrpc_handler *handler, json_t **reply,
                               ovnha_msec deadline, struct ovnha_err *err)
{
    enum ovnha_result result = jsonrpc_send_value(
        sock, json_pack("{sI, ss, so}", "id", id, "method", method, "params", params),
        deadline, err);

    *reply = NULL;
    while (result == OVNHA_OK) {
        json_t *received;

        result = receive(sock, handler, &received, deadline, err);
        const json_t *number = json_object_get(received, "id");

        if (json_is_integer(number) && json_integer_value(number) == id) {
            *reply = received;
            return OVNHA_OK;
        }
        if (json_integer_value(number) > id) {
            result = jsonrpc_nonsense(sock, "an unexpected reply", err);
        } else if (result == OVNHA_OK && !sock->patience.pid &&
                   ovnha_deadline_passed(deadline, ovnha_now())) {
            result = ovnha_fail(err, OVNHA_ERR_TIMEOUT, "%s did not respond in time",
                                sock->peer);
        }
        json_decref(received);
    }
    return result;
}
