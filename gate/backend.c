/* SPDX-License-Identifier: Apache-2.0 */
#include "backend.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include <ovnha/unix_connect.h>

#include "libovnha/ovsdb/private_socket.h"
#include "log.h"
#include "socket_file.h"
#include "tcp.h"

/* The path through which the gate last reached a Unix socket of its server, or NULL. */
static const char *last_path;

void gate_backend_note_output(void)
{
    static time_t noted_at;
    const time_t now = time(NULL);

    if (last_path && now != noted_at) {
        noted_at = now;
        (void)utimensat(AT_FDCWD, last_path, NULL, 0);
    }
}

void gate_backend_prepare(struct gate_backend *backend, uid_t user)
{
    const int fd =
        backend->path ? gate_socket_file_give(backend->path, user, (gid_t)-1) : -1;

    if (fd >= 0) {
        snprintf(backend->handle, sizeof backend->handle, "/proc/self/fd/%d", fd);
    }
}

bool gate_backend_is_open(const struct gate_backend *backend)
{
    char method[sizeof "unix:" + sizeof backend->handle];

    snprintf(method, sizeof method, "unix:%s", backend->handle);
    return ovnha_socket_is_bound(method);
}

static int try_path(int fd, const char *path)
{
    return ovnha_unix_connect(fd, path) == 0 ? 0 : errno;
}

static int try_address(int fd, const struct gate_address *address)
{
    return connect(fd, &address->any, address->length) == 0 || errno == EISCONN ? 0
                                                                                : errno;
}

static int connect_unix(const struct gate_backend *backend, int fd)
{
    const char *path = backend->handle;
    int error = path[0] ? try_path(fd, path) : ENOENT;

    if (error != 0 && error != EAGAIN) {
        path = backend->path;
        error = try_path(fd, path);
    }
    if (error == 0 || error == EAGAIN) {
        last_path = path;
    }
    if (error == EACCES) {
        gate_fatal("cannot connect to %s: %s; start the gate again after the server",
                   backend->name, strerror(error));
    }
    return error;
}

/* On loopback, the handshake is normally complete when the first connect() returns. */
static int connect_tcp(const struct gate_backend *backend, int fd)
{
    gate_tcp_no_delay(fd);
    const int error = try_address(fd, &backend->address);

    return error == EINPROGRESS ? try_address(fd, &backend->address) : error;
}

static int start(const struct gate_backend *backend, int *fd)
{
    const int family = backend->address.any.sa_family;

    *fd = socket(family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (*fd < 0) {
        return errno;
    }
    return family == AF_UNIX ? connect_unix(backend, *fd) : connect_tcp(backend, *fd);
}

static void abandon(int *fd)
{
    if (*fd >= 0) {
        close(*fd);
        *fd = -1;
    }
}

int gate_backend_connect(const struct gate_backend *backend, int *fd)
{
    if (*fd >= 0 && try_address(*fd, &backend->address) == 0) {
        return 0;
    }
    /* The server's short backlog was full, and TCP would retry only after a second. */
    abandon(fd);
    const int error = start(backend, fd);

    if (error != 0 && error != EALREADY) {
        abandon(fd);
    }
    return error == EALREADY ? EAGAIN : error;
}
