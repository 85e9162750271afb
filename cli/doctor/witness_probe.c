/* SPDX-License-Identifier: Apache-2.0 */
/* Asks corosync-qnetd for its TLS settings, which no tool on a node shows. */
#include "witness_probe.h"

#include <netdb.h>
#include <stdint.h>
#include <sys/socket.h>
#include <unistd.h>

/* A message has a type of 2 bytes and a length of 4, followed by options.  An option has
 * a type and a length of 2 bytes each.  All numbers are big-endian. */
enum { HEADER_SIZE = 6, OPTION_HEADER_SIZE = 4 };
enum { PREINIT = 0, PREINIT_REPLY = 1 };
enum { CLUSTER_NAME = 1, TLS_SUPPORT = 2, NEEDS_CERTIFICATE = 3 };
enum { TLS_REQUIRED = 2 };

/* Returns -1 after a failure. */
static int connect_to(const struct ovnha_device_facts *device)
{
    const struct addrinfo hints = {.ai_socktype = SOCK_STREAM};
    const struct timeval limit = {.tv_sec = 1};
    struct addrinfo *info;
    char port[24];

    snprintf(port, sizeof port, "%lld", device->port);
    if (getaddrinfo(device->witness, port, &hints, &info) != 0) {
        return -1;
    }
    int fd = socket(info->ai_family, SOCK_STREAM | SOCK_CLOEXEC, 0);

    (void)setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &limit, sizeof limit);
    (void)setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, &limit, sizeof limit);
    if (fd >= 0 && connect(fd, info->ai_addr, info->ai_addrlen) != 0) {
        close(fd);
        fd = -1;
    }
    freeaddrinfo(info);
    return fd;
}

static size_t number_at(const uint8_t *bytes)
{
    return (size_t)bytes[0] << 8 | bytes[1];
}

static bool reply_is_open(const uint8_t *reply, size_t size)
{
    bool is_open = false;

    for (size_t at = HEADER_SIZE; at + OPTION_HEADER_SIZE < size;
         at += OPTION_HEADER_SIZE + number_at(reply + at + 2)) {
        const size_t option = number_at(reply + at);
        const uint8_t value = reply[at + OPTION_HEADER_SIZE];

        is_open |= option == TLS_SUPPORT && value != TLS_REQUIRED;
        is_open |= option == NEEDS_CERTIFICATE && !value;
    }
    return is_open && number_at(reply) == PREINIT_REPLY;
}

bool ovnha_witness_is_open(const struct ovnha_device_facts *device)
{
    static const uint8_t request[] = {0, PREINIT, 0,   0,   0,   9,   0,  CLUSTER_NAME,
                                      0, 5,       'o', 'v', 'n', 'h', 'a'};
    const int fd = device->witness[0] ? connect_to(device) : -1;
    uint8_t reply[64];

    if (fd < 0) {
        return false;
    }
    const bool is_sent = send(fd, request, sizeof request, MSG_NOSIGNAL) > 0;
    const ssize_t size = is_sent ? recv(fd, reply, sizeof reply, 0) : -1;

    close(fd);
    return size > 0 && reply_is_open(reply, (size_t)size);
}
