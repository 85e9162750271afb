/* SPDX-License-Identifier: Apache-2.0 */
/* Sends the TCP segments that make a client notice that its connection is gone. */
#include "client_wake.h"

#include <arpa/inet.h>
#include <errno.h>
#include <linux/rtnetlink.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <stddef.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include <ovnha/deadline.h>

#include "agent/base/log.h"
#include "libovnha/base/close.h"

/* The time limit for notifying all clients. */
#define SEND_MS 100

struct address {
    socklen_t size;
    union {
        struct sockaddr any;
        struct sockaddr_in ipv4;
        struct sockaddr_in6 ipv6;
    };
};

static bool read_address(const char *text, struct address *address)
{
    memset(address, 0, sizeof *address);
    if (inet_pton(AF_INET, text, &address->ipv4.sin_addr) == 1) {
        address->any.sa_family = AF_INET;
        address->size = sizeof address->ipv4;
        return true;
    }
    address->any.sa_family = AF_INET6;
    address->size = sizeof address->ipv6;
    return inet_pton(AF_INET6, text, &address->ipv6.sin6_addr) == 1;
}

/* Returns a socket that is bound to `address`, or -1 with errno set. */
static int open_socket(const struct address *address, int type, int protocol)
{
    const int fd = socket(address->any.sa_family, type | SOCK_CLOEXEC, protocol);

    if (fd >= 0 && bind(fd, &address->any, address->size) != 0) {
        ovnha_close(fd);
        return -1;
    }
    return fd;
}

/* A successful bind() proves nothing with net.ipv4.ip_nonlocal_bind, which load balancers
 * set, so ask the kernel whether the address has a local route.  The bind() is still
 * needed, because it fails while an IPv6 address is tentative. */
bool ovnha_client_address_is_here(const char *text)
{
    struct address address;

    if (!read_address(text, &address)) {
        return false;
    }
    const bool ipv4 = address.any.sa_family == AF_INET;
    const size_t size =
        ipv4 ? sizeof address.ipv4.sin_addr : sizeof address.ipv6.sin6_addr;
    struct {
        struct nlmsghdr header;
        struct rtmsg route;
        struct rtattr attribute;
        unsigned char to[sizeof address.ipv6.sin6_addr];
    } question = {
        .header = {.nlmsg_len =
                       (unsigned)(sizeof question.header + sizeof question.route +
                                  sizeof question.attribute + size),
                   .nlmsg_type = RTM_GETROUTE,
                   .nlmsg_flags = NLM_F_REQUEST},
        .route = {.rtm_family = (unsigned char)address.any.sa_family,
                  .rtm_dst_len = (unsigned char)(8 * size)},
        .attribute = {.rta_len = (unsigned short)RTA_LENGTH(size), .rta_type = RTA_DST}};
    union {
        struct nlmsghdr header;
        char bytes[4096];
    } answer = {.bytes = ""};
    const struct rtmsg *route = NLMSG_DATA(&answer.header);
    int fd = socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC, NETLINK_ROUTE);

    (void)inet_pton(address.any.sa_family, text, question.to);
    const bool is_own =
        fd >= 0 && send(fd, &question, question.header.nlmsg_len, 0) > 0 &&
        recv(fd, &answer, sizeof answer, 0) >= (ssize_t)NLMSG_LENGTH(sizeof *route) &&
        answer.header.nlmsg_type == RTM_NEWROUTE && route->rtm_type == RTN_LOCAL;

    ovnha_close(fd);
    fd = is_own ? open_socket(&address, SOCK_DGRAM, 0) : -1;
    ovnha_close(fd);
    return fd >= 0;
}

static uint32_t add_words(const void *bytes, size_t size, uint32_t sum)
{
    const uint8_t *byte = bytes;

    for (size_t i = 0; i < size; i += 2) {
        sum += (uint32_t)byte[i] << 8 | byte[i + 1];
    }
    return sum;
}

/* RFC 9293, section 3.1.  For IPv6, the kernel computes the checksum. */
static uint16_t checksum(const struct address *from, const struct address *to,
                         const struct tcphdr *segment)
{
    uint32_t sum = IPPROTO_TCP + sizeof *segment;

    sum = add_words(&from->ipv4.sin_addr, sizeof from->ipv4.sin_addr, sum);
    sum = add_words(&to->ipv4.sin_addr, sizeof to->ipv4.sin_addr, sum);
    sum = add_words(segment, sizeof *segment, sum);
    while (sum >> 16) {
        sum = (sum & 0xFFFF) + (sum >> 16);
    }
    return htons((uint16_t)~sum);
}

/* Waits if the socket's buffer is full, which happens after a few hundred segments. */
static void send_segment(int fd, const struct address *from,
                         const struct ovnha_client *client, bool syn, ovnha_msec deadline)
{
    struct pollfd writable = {.fd = fd, .events = POLLOUT};
    struct address to;
    struct tcphdr segment = {.source = htons(client->server_port),
                             .dest = htons(client->port),
                             .doff = sizeof segment / 4,
                             .ack = 1,
                             .syn = syn,
                             .window = htons(1024)};

    if (!read_address(client->addr, &to) || to.any.sa_family != from->any.sa_family) {
        return;
    }
    if (from->any.sa_family == AF_INET) {
        segment.check = checksum(from, &to, &segment);
    }
    while (sendto(fd, &segment, sizeof segment, MSG_DONTWAIT, &to.any, to.size) < 0 &&
           errno == EAGAIN &&
           poll(&writable, 1, ovnha_deadline_left(deadline, ovnha_now())) > 0) {
    }
}

enum ovnha_result ovnha_client_wake(const char *address,
                                    const struct ovnha_client *client, size_t n,
                                    struct ovnha_err *err)
{
    static const int checksum_at = offsetof(struct tcphdr, check);
    const ovnha_msec deadline = ovnha_deadline_after(ovnha_now(), SEND_MS);
    struct address from;

    if (!read_address(address, &from)) {
        return ovnha_fail(err, OVNHA_ERR_INVALID, "'%s' is not a valid IP address",
                          address);
    }
    const int fd = open_socket(&from, SOCK_RAW, IPPROTO_TCP);

    if (fd < 0) {
        return ovnha_fail_errno(err, errno, "cannot notify clients that %s has moved",
                                address);
    }
    if (from.any.sa_family == AF_INET6) {
        (void)setsockopt(fd, IPPROTO_IPV6, IPV6_CHECKSUM, &checksum_at,
                         sizeof checksum_at);
    }
    /* Send the ACK first, because it opens this host's firewall for the client's answer.
     * A firewall in front of the client passes only the SYN/ACK. */
    for (size_t i = 0; i < n; i++) {
        send_segment(fd, &from, &client[i], false, deadline);
        send_segment(fd, &from, &client[i], true, deadline);
    }
    close(fd);
    return OVNHA_OK;
}

bool ovnha_client_wake_step(const char *address, const struct ovnha_client *client,
                            size_t n, size_t at_once, int step)
{
    /* Switches and hosts may learn late where the address is, a client may be unreachable
     * for a moment, and it answers at most twice a second. */
    static const int starts[] = {1, 7, 15, 40, 100};
    struct ovnha_err err;
    size_t first = 0;

    for (size_t i = 0; i < sizeof starts / sizeof starts[0]; i++) {
        if (step < starts[i]) {
            return n > 0;
        }
        first = (size_t)(step - starts[i]) * at_once;
        if (first < n && ovnha_client_wake(address, client + first,
                                           n - first < at_once ? n - first : at_once,
                                           &err) != OVNHA_OK) {
            ovnha_log(LOG_WARNING,
                      "%s; clients will reconnect when their inactivity probes time out",
                      err.text);
            return false;
        }
    }
    return first + at_once < n;
}
