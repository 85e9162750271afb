/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the socket on which ovnha reaches a server without its gate. */
#include "private_socket.h"

#include <errno.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include <ovnha/text.h>
#include <ovnha/unix_connect.h>

#define METHOD_PREFIX  "unix:"
#define DEFAULT_SUFFIX ".sock"
#define PRIVATE_SUFFIX ".priv"

_Static_assert(sizeof DEFAULT_SUFFIX == sizeof PRIVATE_SUFFIX,
               "a limit on the length of a path must apply to both sockets alike");

void ovnha_private_socket(const char *default_socket, char *to, size_t size)
{
    char *suffix = ovnha_text_copy(to, size, default_socket) ? strrchr(to, '.') : NULL;

    if (suffix && strcmp(suffix, DEFAULT_SUFFIX) == 0) {
        memcpy(suffix, PRIVATE_SUFFIX, sizeof PRIVATE_SUFFIX);
    } else {
        to[0] = '\0';
    }
}

/* A datagram socket gets EPROTOTYPE from a bound stream socket, and ECONNREFUSED from the
 * file that a dead process has left. */
bool ovnha_socket_is_bound(const char *method)
{
    if (strncmp(method, METHOD_PREFIX, strlen(METHOD_PREFIX)) != 0) {
        return false;
    }
    const int fd = socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);

    if (fd < 0) {
        return false;
    }
    const bool is_bound = ovnha_unix_connect(fd, method + strlen(METHOD_PREFIX)) != 0 &&
                          errno == EPROTOTYPE;

    close(fd);
    return is_bound;
}

void ovnha_direct_socket(const char *default_socket, char *to, size_t size)
{
    ovnha_private_socket(default_socket, to, size);
    if (!ovnha_socket_is_bound(to)) {
        ovnha_text_copy(to, size, default_socket);
    }
}
