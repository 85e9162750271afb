/* SPDX-License-Identifier: Apache-2.0 */
/* Sets the kernel's timers on the replication connection of a replica's server. */
#include "stream_silence.h"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <unistd.h>

#include "libovnha/base/socket_diag.h"
#include "stream.h"

#define IDLE_S     4
#define INTERVAL_S 2
#define SILENCE_MS 10000

static void set(int fd, int level, int option, int value)
{
    (void)setsockopt(fd, level, option, &value, sizeof value);
}

void ovnha_stream_limit_silence(pid_t pid, const char *stream)
{
    struct ovnha_stream_position position;

    if (ovnha_stream_look(stream, false, &position, NULL) != OVNHA_OK ||
        !position.found) {
        return;
    }
    struct ovnha_socket_walk walk = ovnha_socket_walk_begin(pid);
    const int fd = ovnha_socket_walk_borrow(&walk, position.inode);

    ovnha_socket_walk_end(&walk);
    if (fd < 0) {
        return;
    }
    set(fd, IPPROTO_TCP, TCP_KEEPIDLE, IDLE_S);
    set(fd, IPPROTO_TCP, TCP_KEEPINTVL, INTERVAL_S);
    set(fd, IPPROTO_TCP, TCP_USER_TIMEOUT, SILENCE_MS);
    set(fd, SOL_SOCKET, SO_KEEPALIVE, 1);
    close(fd);
}
