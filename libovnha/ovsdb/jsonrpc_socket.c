/* SPDX-License-Identifier: Apache-2.0 */
/* JSON-RPC over a socket, with deadlines. */
#include "jsonrpc_socket.h"

#include <errno.h>
#include <netdb.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include <ovnha/endpoint.h>
#include <ovnha/unix_connect.h>

#include "../base/wait.h"

/* Every descriptor is non-blocking and all waiting is in wait.c.  A quirk of AF_UNIX
 * shapes the connecting: a listener whose backlog is full answers EAGAIN, not
 * EINPROGRESS, and poll(2) does not tell when there is room again, so it is tried anew
 * every few milliseconds.  A stopped or very busy server looks like that. */

#define BACKLOG_RETRY_MS 10
#define KEEPALIVE_S      5
#define READ_SIZE        65536 /* a pipeful; bigger replies take several turns */

void jsonrpc_close(struct jsonrpc_socket *sock)
{
    if (sock->fd >= 0) {
        close(sock->fd);
    }
    ovnha_json_stream_free(sock->stream);
}

enum ovnha_result jsonrpc_nonsense(const struct jsonrpc_socket *sock, const char *what,
                                   struct ovnha_err *err)
{
    return ovnha_fail(err, OVNHA_ERR_PROTOCOL, "%s sent %s", sock->peer, what);
}

/* errno's value, 0 for success. */
static int make_socket(struct jsonrpc_socket *sock, int family, const char *peer)
{
    snprintf(sock->peer, sizeof sock->peer, "%s", peer);
    sock->patience = (struct ovnha_patience){.pid = 0};
    sock->stream = ovnha_json_stream_new();
    sock->fd = socket(family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    return sock->fd < 0 ? errno : sock->stream ? 0 : ENOMEM;
}

/* `errnum` is 0 for success. */
static enum ovnha_result conclude(struct jsonrpc_socket *sock, const char *peer,
                                  int errnum, struct ovnha_err *err)
{
    if (errnum == 0) {
        return OVNHA_OK;
    }
    jsonrpc_close(sock);
    switch (errnum) {
    case ENOENT:
    case ENOTDIR:
    case ECONNREFUSED:
    case EHOSTUNREACH:
    case ENETUNREACH:
        return ovnha_fail(err, OVNHA_ERR_UNAVAILABLE, "cannot connect to %s: %s", peer,
                          strerror(errnum));
    case ETIMEDOUT:
        return ovnha_fail(err, OVNHA_ERR_TIMEOUT, "no response from %s", peer);
    default:
        return ovnha_fail_errno(err, errnum, "cannot connect to %s", peer);
    }
}

/* errno's value, 0 for success. */
static int connect_local(int fd, const char *path, ovnha_msec deadline)
{
    while (ovnha_unix_connect(fd, path) < 0) {
        const int errnum = errno, left = ovnha_deadline_left(deadline, ovnha_now());

        if (errnum == EAGAIN && left > 0) {
            (void)poll(NULL, 0, left < BACKLOG_RETRY_MS ? left : BACKLOG_RETRY_MS);
        } else if (errnum != EINTR) {
            return errnum == EAGAIN ? ETIMEDOUT : errnum;
        }
    }
    return 0;
}

enum ovnha_result jsonrpc_connect_unix(const char *path, ovnha_msec deadline,
                                       struct jsonrpc_socket *sock, struct ovnha_err *err)
{
    int errnum = make_socket(sock, AF_UNIX, path);

    if (errnum == 0) {
        errnum = connect_local(sock->fd, path, deadline);
    }
    return conclude(sock, path, errnum, err);
}

/* errno's value, 0 for success. */
static int connect_remote(int fd, const struct addrinfo *to, ovnha_msec deadline)
{
    socklen_t size = sizeof(int);
    int errnum = 0;
    int ready;

    if (connect(fd, to->ai_addr, to->ai_addrlen) == 0) {
        return 0;
    }
    if (errno != EINPROGRESS && errno != EINTR) {
        return errno;
    }
    ready = wait_for_fd(fd, POLLOUT, deadline);
    if (ready <= 0) {
        return ready < 0 ? errno : ETIMEDOUT;
    }
    return getsockopt(fd, SOL_SOCKET, SO_ERROR, &errnum, &size) < 0 ? errno : errnum;
}

/* Otherwise a client that awaits a reply would not notice that the host is lost. */
static void keep_alive(int fd)
{
    const int on = 1, seconds = KEEPALIVE_S;

    (void)setsockopt(fd, SOL_SOCKET, SO_KEEPALIVE, &on, sizeof on);
    (void)setsockopt(fd, IPPROTO_TCP, TCP_KEEPIDLE, &seconds, sizeof seconds);
    (void)setsockopt(fd, IPPROTO_TCP, TCP_KEEPINTVL, &seconds, sizeof seconds);
}

/* `addr` is numeric text without brackets, `port` a number as text. */
static enum ovnha_result jsonrpc_connect_tcp(const char *addr, const char *port,
                                      ovnha_msec deadline, struct jsonrpc_socket *sock,
                                      struct ovnha_err *err)
{
    struct addrinfo hints = {.ai_socktype = SOCK_STREAM,
                             .ai_flags = AI_NUMERICHOST | AI_NUMERICSERV};
    struct addrinfo *to = NULL;
    char peer[128];

    snprintf(peer, sizeof peer, "%s port %s", addr, port);
    if (getaddrinfo(addr, port, &hints, &to) != 0) {
        return ovnha_fail(err, OVNHA_ERR_INVALID,
                          "%s is not a valid address to connect to", peer);
    }
    int errnum = make_socket(sock, to->ai_family, peer);

    if (errnum == 0) {
        keep_alive(sock->fd);
        errnum = connect_remote(sock->fd, to, deadline);
    }
    freeaddrinfo(to);
    return conclude(sock, peer, errnum, err);
}

/* `text` is "ADDR:PORT". */
static enum ovnha_result connect_tcp(const char *text, ovnha_msec deadline,
                                     struct jsonrpc_socket *sock, struct ovnha_err *err)
{
    const char *colon = strrchr(text, ':');
    char written[OVNHA_ADDR_SIZE + 2], addr[OVNHA_ADDR_SIZE]; /* with brackets, without */
    enum ovnha_family family;

    if (!colon || (size_t)(colon - text) >= sizeof written || colon[1] == '\0') {
        return ovnha_fail(err, OVNHA_ERR_INVALID, "\"tcp:%.80s\" is not tcp:ADDR:PORT",
                          text);
    }
    snprintf(written, sizeof written, "%.*s", (int)(colon - text), text);
    const enum ovnha_result result = ovnha_addr_parse(written, addr, &family, err);

    return result ? result : jsonrpc_connect_tcp(addr, colon + 1, deadline, sock, err);
}

enum ovnha_result jsonrpc_connect(const char *method, ovnha_msec deadline,
                                  struct jsonrpc_socket *sock, struct ovnha_err *err)
{
    if (strncmp(method, "unix:", 5) == 0) {
        return jsonrpc_connect_unix(method + 5, deadline, sock, err);
    }
    if (strncmp(method, "tcp:", 4) == 0) {
        return connect_tcp(method + 4, deadline, sock, err);
    }
    return ovnha_fail(err, OVNHA_ERR_INVALID,
                      "cannot connect to \"%.80s\": only unix:PATH and tcp:ADDR:PORT "
                      "are supported",
                      method);
}

enum ovnha_result jsonrpc_append(char **text, json_t *value, struct ovnha_err *err)
{
    char *message = value ? json_dumps(value, JSON_COMPACT) : NULL;
    size_t have = *text ? strlen(*text) : 0;
    size_t more = message ? strlen(message) + 1 : 0;
    char *longer = message ? realloc(*text, have + more) : NULL;

    if (longer) {
        memcpy(longer + have, message, more);
        *text = longer;
    }
    free(message);
    json_decref(value);
    if (!longer) {
        /* jansson does not tell which of the two it was */
        return ovnha_fail(
            err, OVNHA_ERR_INVALID,
            "cannot write the request as JSON: an argument is not UTF-8, or "
            "out of memory");
    }
    return OVNHA_OK;
}

static enum ovnha_result lost(const struct jsonrpc_socket *sock, struct ovnha_err *err)
{
    return ovnha_fail(err, OVNHA_ERR_LOST, "%s closed the connection", sock->peer);
}

static enum ovnha_result not_ready(const struct jsonrpc_socket *sock, int ready,
                                   const char *doing, struct ovnha_err *err)
{
    if (ready < 0) {
        return ovnha_fail_errno(err, errno, "cannot wait for %s", sock->peer);
    }
    return ovnha_fail(err, OVNHA_ERR_TIMEOUT, "%s %s in time", sock->peer, doing);
}

/* What errno says of a send or receive that failed. */
static enum ovnha_result io_failure(const struct jsonrpc_socket *sock, const char *doing,
                                    struct ovnha_err *err)
{
    if (errno == EPIPE || errno == ECONNRESET) {
        return lost(sock, err);
    }
    return ovnha_fail_errno(err, errno, "cannot %s %s", doing, sock->peer);
}

static enum ovnha_result send_all(struct jsonrpc_socket *sock, const char *text,
                                  ovnha_msec deadline, struct ovnha_err *err)
{
    size_t left = strlen(text);

    while (left > 0) {
        ssize_t sent = send(sock->fd, text, left, MSG_NOSIGNAL);

        if (sent >= 0) {
            text += sent;
            left -= (size_t)sent;
        } else if (errno == EAGAIN) {
            int ready = ovnha_patience_poll(&sock->patience, sock->fd, POLLOUT, deadline);

            if (ready <= 0) {
                return not_ready(sock, ready, "did not accept the request", err);
            }
        } else if (errno != EINTR) {
            return io_failure(sock, "send to", err);
        }
    }
    return OVNHA_OK;
}

enum ovnha_result jsonrpc_send(struct jsonrpc_socket *sock, const char *text,
                               ovnha_msec deadline, struct ovnha_err *err)
{
    enum ovnha_result result = send_all(sock, text, deadline, err);

    if (result) {
        (void)shutdown(sock->fd, SHUT_RDWR);
    }
    return result;
}

enum ovnha_result jsonrpc_send_value(struct jsonrpc_socket *sock, json_t *value,
                                     ovnha_msec deadline, struct ovnha_err *err)
{
    char *text = NULL;
    enum ovnha_result result = jsonrpc_append(&text, value, err);

    if (!result) {
        result = jsonrpc_send(sock, text, deadline, err);
    }
    free(text);
    return result;
}

static enum ovnha_result refused(const struct jsonrpc_socket *sock, const json_t *error,
                                 const json_t *details, struct ovnha_err *err)
{
    const char *what = json_string_value(error);
    const char *more = json_string_value(details);

    return ovnha_fail(err, OVNHA_ERR_REFUSED, "%s refused the transaction: %s%s%s",
                      sock->peer, what ? what : "no reason given", more ? ": " : "",
                      more ? more : "");
}

/* Some versions send a string in place of an error object. */
enum ovnha_result jsonrpc_check_error(const struct jsonrpc_socket *sock,
                                      const json_t *reply, struct ovnha_err *err)
{
    const json_t *error = json_object_get(reply, "error");

    if (json_is_object(error)) {
        return refused(sock, json_object_get(error, "error"),
                       json_object_get(error, "details"), err);
    }
    return error && !json_is_null(error)
               ? refused(sock, error, json_object_get(reply, "details"), err)
               : OVNHA_OK;
}

enum ovnha_result jsonrpc_read(struct jsonrpc_socket *sock, char *bytes, size_t size,
                               size_t *got, ovnha_msec deadline, struct ovnha_err *err)
{
    for (;;) {
        const int ready = ovnha_patience_poll(&sock->patience, sock->fd, POLLIN, deadline);

        if (ready <= 0) {
            return not_ready(sock, ready, "did not respond", err);
        }
        const ssize_t n = recv(sock->fd, bytes, size, 0);

        if (n > 0) {
            *got = (size_t)n;
            return OVNHA_OK;
        }
        if (n == 0) {
            return lost(sock, err);
        }
        if (errno != EAGAIN && errno != EINTR) {
            return io_failure(sock, "read from", err);
        }
    }
}

enum ovnha_result jsonrpc_receive(struct jsonrpc_socket *sock, json_t **value,
                                  ovnha_msec deadline, struct ovnha_err *err)
{
    for (;;) {
        enum ovnha_result result = ovnha_json_stream_get(sock->stream, value, err);
        char bytes[READ_SIZE];
        size_t got = 0;

        if (result) {
            ovnha_err_wrap(err, "%s", sock->peer);
            return result;
        }
        if (*value) {
            return OVNHA_OK;
        }
        result = jsonrpc_read(sock, bytes, sizeof bytes, &got, deadline, err);
        if (!result) {
            result = ovnha_json_stream_feed(sock->stream, bytes, got, err);
        }
        if (result) {
            return result;
        }
    }
}
