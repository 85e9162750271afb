/* SPDX-License-Identifier: Apache-2.0 */
/* Sends and receives the messages between a container and the cluster proxy. */
#include "wire.h"

#include <errno.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include <ovnha/text.h>
#include <ovnha/unix_connect.h>

#define READ_SIZE 16384

/* Part of the wire format, unlike the texts of ovnha_result_to_str(). */
static const char *const result_names[] = {
    [OVNHA_OK] = "ok",
    [OVNHA_ERR_TIMEOUT] = "timeout",
    [OVNHA_ERR_UNAVAILABLE] = "unavailable",
    [OVNHA_ERR_LOST] = "lost",
    [OVNHA_ERR_REFUSED] = "refused",
    [OVNHA_ERR_PROTOCOL] = "protocol",
    [OVNHA_ERR_INVALID] = "invalid",
    [OVNHA_ERR_MISSING] = "missing",
    [OVNHA_ERR_SYSTEM] = "system",
    [OVNHA_ERR_CONFLICT] = "conflict",
};

bool ovnha_wire_init(struct ovnha_wire *wire, int fd)
{
    *wire = (struct ovnha_wire){.fd = fd, .input = ovnha_json_stream_new()};
    if (!wire->input) {
        ovnha_wire_close(wire);
    }
    return wire->input != NULL;
}

enum ovnha_result ovnha_wire_connect(struct ovnha_wire *wire,
                                     const struct ovnha_context *context,
                                     struct ovnha_err *err)
{
    const int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
    char path[OVNHA_WIRE_PATH_SIZE];

    ovnha_context_path(context, OVNHA_STATE_PROXY_SOCKET, path);
    if (ovnha_wire_init(wire, fd) && fd >= 0 && ovnha_unix_connect(fd, path) == 0) {
        return OVNHA_OK;
    }
    ovnha_fail_errno(err, errno, "cannot connect to the cluster proxy at %s", path);
    ovnha_wire_close(wire);
    return OVNHA_ERR_UNAVAILABLE;
}

void ovnha_wire_close(struct ovnha_wire *wire)
{
    if (wire->fd >= 0) {
        close(wire->fd);
    }
    ovnha_json_stream_free(wire->input);
    free(wire->output);
    *wire = OVNHA_WIRE_CLOSED;
}

bool ovnha_wire_is_hung_up(const struct ovnha_wire *wire)
{
    struct pollfd peer = {.fd = wire->fd, .events = POLLRDHUP};

    return wire->fd < 0 || poll(&peer, 1, 0) > 0;
}

/* Call it after a failed read or write. */
static enum ovnha_result await_socket(const struct ovnha_wire *wire, short events,
                                      ovnha_msec deadline, struct ovnha_err *err)
{
    struct pollfd ready = {.fd = wire->fd, .events = events};

    if (errno != EAGAIN && errno != EINTR) {
        ovnha_fail_errno(err, errno, "the connection to the cluster proxy failed");
        return OVNHA_ERR_LOST;
    }
    return poll(&ready, 1, ovnha_deadline_left(deadline, ovnha_now())) != 0
               ? OVNHA_OK
               : ovnha_fail(err, OVNHA_ERR_TIMEOUT, "the cluster proxy did not respond");
}

/*
 * Output.
 */

bool ovnha_wire_queue(struct ovnha_wire *wire, json_t *message)
{
    char *text = message ? json_dumps(message, JSON_COMPACT) : NULL;
    const size_t length = text ? strlen(text) : 0;
    char *output = length && wire->n_output + length <= OVNHA_WIRE_QUEUE_MAX
                       ? realloc(wire->output, wire->n_output + length + 1)
                       : NULL;

    if (output) {
        memcpy(output + wire->n_output, text, length + 1);
        wire->output = output;
        wire->n_output += length;
    }
    free(text);
    json_decref(message);
    return output != NULL;
}

enum ovnha_result ovnha_wire_flush(struct ovnha_wire *wire, ovnha_msec deadline,
                                   struct ovnha_err *err)
{
    enum ovnha_result result = OVNHA_OK;

    while (result == OVNHA_OK && wire->n_output > 0) {
        const ssize_t n =
            send(wire->fd, wire->output, wire->n_output, MSG_DONTWAIT | MSG_NOSIGNAL);

        if (n < 0) {
            result = await_socket(wire, POLLOUT, deadline, err);
        } else {
            wire->n_output -= (size_t)n;
            memmove(wire->output, wire->output + n, wire->n_output);
        }
    }
    return result;
}

/*
 * Input.
 */

/* With `exact`, reads no further than the next '}', where an object may end. */
static ssize_t read_some(int fd, char buffer[READ_SIZE], bool exact)
{
    const ssize_t n = recv(fd, buffer, READ_SIZE, MSG_DONTWAIT | (exact ? MSG_PEEK : 0));

    if (n <= 0 || !exact) {
        return n;
    }
    const char *brace = memchr(buffer, '}', (size_t)n);

    return recv(fd, buffer, (size_t)(brace ? brace + 1 - buffer : n), MSG_DONTWAIT);
}

static enum ovnha_result receive(struct ovnha_wire *wire, json_t **message, bool exact,
                                 ovnha_msec deadline, struct ovnha_err *err)
{
    enum ovnha_result result;
    char buffer[READ_SIZE];

    *message = NULL;
    while ((result = ovnha_json_stream_get(wire->input, message, err)) == OVNHA_OK &&
           !*message) {
        const ssize_t n = read_some(wire->fd, buffer, exact);

        if (n == 0) {
            return ovnha_fail(err, OVNHA_ERR_LOST,
                              "the connection to the cluster proxy was closed");
        }
        result = n > 0 ? ovnha_json_stream_feed(wire->input, buffer, (size_t)n, err)
                       : await_socket(wire, POLLIN, deadline, err);
        if (result != OVNHA_OK) {
            break;
        }
    }
    return result;
}

enum ovnha_result ovnha_wire_receive(struct ovnha_wire *wire, json_t **message,
                                     ovnha_msec deadline, struct ovnha_err *err)
{
    return receive(wire, message, false, deadline, err);
}

/*
 * Requests and replies.
 */

enum ovnha_result ovnha_wire_call(struct ovnha_wire *wire, const char *method,
                                  json_t *arguments, json_t **reply, ovnha_msec deadline,
                                  struct ovnha_err *err)
{
    json_t *request =
        json_pack("{s:i,s:s}", "version", OVNHA_WIRE_VERSION, "method", method);

    *reply = NULL;
    json_object_update(request, arguments);
    json_decref(arguments);
    if (!ovnha_wire_queue(wire, request)) {
        return ovnha_fail(err, OVNHA_ERR_SYSTEM, "out of memory");
    }
    const enum ovnha_result result = ovnha_wire_flush(wire, deadline, err);

    return result == OVNHA_OK ? receive(wire, reply, true, deadline, err) : result;
}

json_t *ovnha_wire_reply(enum ovnha_result result, const struct ovnha_err *err,
                         json_t *values)
{
    json_t *reply = json_pack("{s:s}", "result", result_names[result]);
    char text[OVNHA_ERR_SIZE];

    if (result == OVNHA_OK) {
        json_object_update(reply, values);
    } else {
        ovnha_text_copy_utf8(text, sizeof text, err->text);
        json_object_set_new(reply, "error", json_string(text));
    }
    json_decref(values);
    return reply;
}

enum ovnha_result ovnha_wire_result(const json_t *reply, struct ovnha_err *err)
{
    const char *name = json_string_value(json_object_get(reply, "result"));
    const char *text = json_string_value(json_object_get(reply, "error"));

    for (size_t i = 0; name && i < sizeof result_names / sizeof result_names[0]; i++) {
        if (strcmp(name, result_names[i]) == 0) {
            return i == OVNHA_OK
                       ? OVNHA_OK
                       : ovnha_fail(err, (enum ovnha_result)i, "%s", text ? text : name);
        }
    }
    /* The request may have had an effect. */
    return ovnha_fail(err, OVNHA_ERR_LOST, "invalid reply from the cluster proxy: %s",
                      text ? text : "unknown result");
}

enum ovnha_result ovnha_wire_ask(const struct ovnha_context *context, const char *method,
                                 json_t *arguments, ovnha_msec deadline,
                                 struct ovnha_err *err)
{
    struct ovnha_wire wire;
    json_t *reply = NULL;
    enum ovnha_result result = ovnha_wire_connect(&wire, context, err);

    if (result == OVNHA_OK) {
        result =
            ovnha_wire_call(&wire, method, json_incref(arguments), &reply, deadline, err);
    }
    if (result == OVNHA_OK) {
        result = ovnha_wire_result(reply, err);
    }
    json_decref(arguments);
    json_decref(reply);
    ovnha_wire_close(&wire);
    return result;
}
