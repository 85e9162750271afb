/* SPDX-License-Identifier: Apache-2.0 */
#include "tcp.h"

#include <errno.h>
#include <limits.h>
#include <linux/tcp.h>
#include <unistd.h>

#define DEAD_MS 10000 /* as with the keepalive settings */

static bool set(int fd, int level, int option, int value)
{
    return setsockopt(fd, level, option, &value, sizeof value) == 0;
}

/* The IPv4 options also apply to the IPv4 peers of an IPv6 socket. */
bool gate_tcp_configure(int fd, int family, int dscp)
{
    gate_tcp_no_delay(fd);
    return set(fd, IPPROTO_IP, IP_TOS, dscp << 2) &&
           (family != AF_INET6 || set(fd, IPPROTO_IPV6, IPV6_TCLASS, dscp << 2));
}

static bool configure_listener(int fd, int family, int dscp)
{
    return set(fd, SOL_SOCKET, SO_REUSEADDR, 1) && set(fd, IPPROTO_IP, IP_FREEBIND, 1) &&
           gate_tcp_configure(fd, family, dscp);
}

int gate_tcp_listen(const struct gate_address *address, int dscp)
{
    const int family = address->any.sa_family;
    const int fd = socket(family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);

    /* The kernel reduces the backlog to net.core.somaxconn. */
    if (fd >= 0 &&
        (!configure_listener(fd, family, dscp) ||
         bind(fd, &address->any, address->length) != 0 || listen(fd, INT_MAX) != 0)) {
        const int error = errno;

        close(fd);
        errno = error;
        return -1;
    }
    return fd;
}

void gate_tcp_no_delay(int fd)
{
    set(fd, IPPROTO_TCP, TCP_NODELAY, 1);
}

void gate_tcp_keep_alive(int fd)
{
    set(fd, SOL_SOCKET, SO_KEEPALIVE, 1);
    set(fd, IPPROTO_TCP, TCP_KEEPIDLE, 4);
    set(fd, IPPROTO_TCP, TCP_KEEPINTVL, 2);
    set(fd, IPPROTO_TCP, TCP_KEEPCNT, 3);
}

/* A peer whose window is closed causes no retransmission. */
bool gate_tcp_is_unanswered(int fd)
{
    struct tcp_info info = {0};
    socklen_t size = sizeof info;

    (void)getsockopt(fd, IPPROTO_TCP, TCP_INFO, &info, &size);
    return info.tcpi_retransmits > 1 && info.tcpi_last_ack_recv >= DEAD_MS;
}

void gate_tcp_limit_retries(int fd, int ms)
{
    set(fd, IPPROTO_TCP, TCP_USER_TIMEOUT, ms);
}

void gate_tcp_reset_on_close(int fd)
{
    const struct linger linger = {.l_onoff = 1, .l_linger = 0};

    setsockopt(fd, SOL_SOCKET, SO_LINGER, &linger, sizeof linger);
}

/* The peer reports a retransmission that was unnecessary, as after a late ACK. */
int64_t gate_tcp_lost_packets(int fd)
{
    struct tcp_info info = {0};
    socklen_t size = sizeof info;

    (void)getsockopt(fd, IPPROTO_TCP, TCP_INFO, &info, &size);
    return info.tcpi_total_retrans > info.tcpi_dsack_dups
               ? info.tcpi_total_retrans - info.tcpi_dsack_dups
               : 0;
}
