/* SPDX-License-Identifier: Apache-2.0 */
/* Counts the replies to a burst of ICMP echo requests. */
#include "ping.h"

#include <netdb.h>
#include <netinet/icmp6.h>
#include <netinet/ip_icmp.h>
#include <poll.h>
#include <string.h>
#include <unistd.h>

#include <ovnha/deadline.h>

/* ICMP and ICMPv6 have the same header.  The kernel computes only ICMPv6's checksum. */
static void send_request(int fd, int family, uint16_t id, uint16_t sequence)
{
    struct icmphdr request = {.type = family == AF_INET ? ICMP_ECHO : ICMP6_ECHO_REQUEST,
                              .un.echo = {.id = htons(id), .sequence = htons(sequence)}};
    const uint32_t sum = ((uint32_t)request.type << 8U) + id + sequence;

    request.checksum = htons((uint16_t)~(sum + (sum >> 16U)));
    (void)!send(fd, &request, sizeof request, 0);
}

/* Only IPv4 delivers its own header too. */
static bool receive_reply(int fd, int family, uint16_t id)
{
    unsigned char packet[sizeof(struct iphdr) + MAX_IPOPTLEN + sizeof(struct icmphdr)];
    const ssize_t size = recv(fd, packet, sizeof packet, 0);
    struct icmphdr reply;

    if (size < (ssize_t)sizeof reply) {
        return false;
    }
    memcpy(&reply, packet + size - sizeof reply, sizeof reply);
    return reply.type == (family == AF_INET ? ICMP_ECHOREPLY : ICMP6_ECHO_REPLY) &&
           reply.un.echo.id == htons(id);
}

static int count_replies(int fd, int family, int n, int wait_ms)
{
    const ovnha_msec deadline = ovnha_deadline_after(ovnha_now(), wait_ms);
    const uint16_t id = (uint16_t)getpid();
    struct pollfd readable = {.fd = fd, .events = POLLIN};
    int n_replies = 0;

    for (int i = 0; i < n; i++) {
        send_request(fd, family, id, (uint16_t)i);
    }
    while (n_replies < n) {
        if (poll(&readable, 1, ovnha_deadline_left(deadline, ovnha_now())) <= 0) {
            break;
        }
        n_replies += receive_reply(fd, family, id);
    }
    return n_replies;
}

int ovnha_ping(const char *address, int n, int wait_ms)
{
    const struct addrinfo hints = {.ai_flags = AI_NUMERICHOST, .ai_socktype = SOCK_RAW};
    struct addrinfo *peer;
    int n_replies = -1;

    if (getaddrinfo(address, nullptr, &hints, &peer) != 0) {
        return -1;
    }
    const int family = peer->ai_family;
    const int fd = socket(family, SOCK_RAW | SOCK_NONBLOCK | SOCK_CLOEXEC,
                          family == AF_INET ? IPPROTO_ICMP : IPPROTO_ICMPV6);

    if (fd >= 0) {
        const bool has_route = connect(fd, peer->ai_addr, peer->ai_addrlen) == 0;

        n_replies = has_route ? count_replies(fd, family, n, wait_ms) : 0;
        close(fd);
    }
    freeaddrinfo(peer);
    return n_replies;
}
