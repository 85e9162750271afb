/* SPDX-License-Identifier: Apache-2.0 */
/* Counts the replies to bursts of ICMP echo requests. */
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

/* Returns -1 if no reply can be expected. */
static int send_requests(const struct ovnha_ping *ping, uint16_t id, int *family)
{
    const struct addrinfo hints = {.ai_flags = AI_NUMERICHOST, .ai_socktype = SOCK_RAW};
    struct addrinfo *peer;

    if (getaddrinfo(ping->address, nullptr, &hints, &peer) != 0) {
        return -1;
    }
    *family = peer->ai_family;
    const int fd = socket(*family, SOCK_RAW | SOCK_NONBLOCK | SOCK_CLOEXEC,
                          *family == AF_INET ? IPPROTO_ICMP : IPPROTO_ICMPV6);
    const bool has_route = connect(fd, peer->ai_addr, peer->ai_addrlen) == 0;

    freeaddrinfo(peer);
    if (fd < 0) {
        return -1;
    }
    if (!has_route) {
        close(fd);
        return -1;
    }
    for (uint16_t i = 0; i < OVNHA_N_PINGS; i++) {
        send_request(fd, *family, id, i);
    }
    return fd;
}

/* Each socket for one address receives all replies from there. */
static uint16_t id_for(size_t i)
{
    return (uint16_t)((size_t)getpid() * OVNHA_PINGED_MAX + i);
}

void ovnha_ping(struct ovnha_ping pings[], size_t n, int wait_ms)
{
    const ovnha_msec deadline = ovnha_deadline_after(ovnha_now(), wait_ms);
    struct pollfd sockets[OVNHA_PINGED_MAX];
    int families[OVNHA_PINGED_MAX] = {};
    int n_awaited = 0;

    for (size_t i = 0; i < n; i++) {
        const int fd = send_requests(&pings[i], id_for(i), &families[i]);

        sockets[i] = (struct pollfd){.fd = fd, .events = POLLIN};
        n_awaited += fd < 0 ? 0 : OVNHA_N_PINGS;
    }
    while (n_awaited > 0) {
        if (poll(sockets, n, ovnha_deadline_left(deadline, ovnha_now())) <= 0) {
            break;
        }
        for (size_t i = 0; i < n; i++) {
            if (receive_reply(sockets[i].fd, families[i], id_for(i))) {
                pings[i].n_replies++;
                n_awaited--;
            }
        }
    }
    for (size_t i = 0; i < n; i++) {
        if (sockets[i].fd >= 0) {
            close(sockets[i].fd);
        }
    }
}
