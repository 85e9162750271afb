/* SPDX-License-Identifier: Apache-2.0 */
/* Tests whether a server on another node accepts connections. */
#include "listener_probe.h"

#include <errno.h>
#include <netdb.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include <ovnha/deadline.h>
#include <ovnha/endpoint.h>

#include "libovnha/base/wait.h"

static struct addrinfo *parse_method(const char *method)
{
    const struct addrinfo hints = {.ai_socktype = SOCK_STREAM,
                                   .ai_flags = AI_NUMERICHOST | AI_NUMERICSERV};
    const char *first = strchr(method, ':'), *last = strrchr(method, ':');
    char text[OVNHA_METHOD_SIZE], addr[OVNHA_ADDR_SIZE];
    struct addrinfo *info = NULL;
    enum ovnha_family family;

    if (first == last) {
        return NULL;
    }
    snprintf(text, sizeof text, "%.*s", (int)(last - first - 1), first + 1);
    return ovnha_addr_parse(text, addr, &family, NULL) == OVNHA_OK &&
                   getaddrinfo(addr, last + 1, &hints, &info) == 0
               ? info
               : NULL;
}

static bool wait_for(int fd, short events, int ms)
{
    return wait_for_fd(fd, events, ovnha_deadline_after(ovnha_now(), ms)) > 0;
}

/* Returns 0 or an errno value. */
static int connect_within(int fd, const struct addrinfo *to, int ms)
{
    socklen_t size = sizeof(int);
    int error = 0;

    if (connect(fd, to->ai_addr, to->ai_addrlen) != 0 && errno != EINPROGRESS) {
        return errno;
    }
    if (!wait_for(fd, POLLOUT, ms)) {
        return ETIMEDOUT;
    }
    return getsockopt(fd, SOL_SOCKET, SO_ERROR, &error, &size) == 0 ? error : errno;
}

enum ovnha_listener ovnha_listener_probe(const char *method, int connect_ms, int hold_ms)
{
    enum ovnha_listener state = OVNHA_LISTENER_UNREACHABLE;
    struct addrinfo *to = parse_method(method);
    const int fd =
        to ? socket(to->ai_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0) : -1;

    if (fd >= 0) {
        const int error = connect_within(fd, to, connect_ms);

        if (error == 0 && !wait_for(fd, POLLRDHUP, hold_ms)) {
            state = OVNHA_LISTENER_OPEN;
        } else if (error == 0 || error == ECONNREFUSED || error == ECONNRESET) {
            state = OVNHA_LISTENER_CLOSED;
        }
        close(fd);
    }
    if (to) {
        freeaddrinfo(to);
    }
    return state;
}
