/* SPDX-License-Identifier: Apache-2.0 */
#include "address.h"

#include <arpa/inet.h>
#include <net/if.h>
#include <netdb.h>
#include <stdlib.h>
#include <string.h>

#include <ovnha/text.h>

static bool parse_port(const char *text, in_port_t *port)
{
    const unsigned long value = strtoul(text, NULL, 10);

    *port = htons((uint16_t)value);
    return text[strspn(text, "0123456789")] == '\0' && value >= 1 && value <= 65535;
}

/* Unlike inet_pton(), this accepts a zone, as in fe80::1%eth0. */
static bool parse_ipv6(const char *host, struct gate_address *address)
{
    const struct addrinfo hints = {.ai_family = AF_INET6, .ai_flags = AI_NUMERICHOST};
    struct addrinfo *found;

    if (getaddrinfo(host, NULL, &hints, &found) != 0) {
        return false;
    }
    address->length = sizeof address->in6;
    memcpy(&address->in6, found->ai_addr, sizeof address->in6);
    freeaddrinfo(found);
    return true;
}

bool gate_address_parse(const char *text, struct gate_address *address)
{
    char host[INET6_ADDRSTRLEN + IF_NAMESIZE + sizeof "[%]:65535"];
    char *colon = ovnha_text_copy(host, sizeof host, text) ? strrchr(host, ':') : NULL;

    if (!colon) {
        return false;
    }
    *colon = '\0';
    *address = (struct gate_address){.length = sizeof address->in};
    if (host[0] == '[' && colon[-1] == ']') {
        colon[-1] = '\0';
        return parse_ipv6(host + 1, address) &&
               parse_port(colon + 1, &address->in6.sin6_port);
    }
    address->in.sin_family = AF_INET;
    return inet_pton(AF_INET, host, &address->in.sin_addr) == 1 &&
           parse_port(colon + 1, &address->in.sin_port);
}

static bool is_loopback(const struct gate_address *address)
{
    return address->any.sa_family == AF_INET6
               ? IN6_IS_ADDR_LOOPBACK(&address->in6.sin6_addr)
               : ntohl(address->in.sin_addr.s_addr) >> IN_CLASSA_NSHIFT == IN_LOOPBACKNET;
}

bool gate_address_parse_backend(const char *text, struct gate_address *address)
{
    if (strncmp(text, "unix:", 5) != 0) {
        return gate_address_parse(text, address) && is_loopback(address);
    }
    *address =
        (struct gate_address){.length = sizeof address->any, .any.sa_family = AF_UNIX};
    return text[5] != '\0';
}

static struct gate_host_port describe(const struct gate_address *address)
{
    const struct in6_addr *in6 = &address->in6.sin6_addr;
    struct gate_host_port result = {.port = ntohs(address->in.sin_port)};

    if (address->any.sa_family != AF_INET6) {
        inet_ntop(AF_INET, &address->in.sin_addr, result.host, sizeof result.host);
    } else if (IN6_IS_ADDR_V4MAPPED(in6)) {
        inet_ntop(AF_INET, &in6->s6_addr[12], result.host, sizeof result.host);
    } else {
        inet_ntop(AF_INET6, in6, result.host, sizeof result.host);
    }
    return result;
}

struct gate_host_port gate_address_local(int fd)
{
    struct gate_address address = {.length = sizeof address.in6};

    getsockname(fd, &address.any, &address.length);
    return describe(&address);
}

struct gate_host_port gate_address_peer(int fd)
{
    struct gate_address address = {.length = sizeof address.in6};

    getpeername(fd, &address.any, &address.length);
    return describe(&address);
}
