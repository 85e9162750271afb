/* SPDX-License-Identifier: Apache-2.0 */
/* Addresses and OVSDB's connection methods. */
#include <ovnha/endpoint.h>

#include <arpa/inet.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>

#define OVSDB_DEFAULT_PORT 6640 /* IANA; what OVSDB takes when none is written */

static bool parse_ipv4(const char *plain, char addr[OVNHA_ADDR_SIZE])
{
    struct in_addr in4;

    return inet_pton(AF_INET, plain, &in4) == 1 &&
           inet_ntop(AF_INET, &in4, addr, OVNHA_ADDR_SIZE);
}

/* A scope id is an interface's name or number ("fe80::1%eth0"). */
static bool parse_ipv6(char *plain, char addr[OVNHA_ADDR_SIZE])
{
    struct in6_addr in6;
    char text[INET6_ADDRSTRLEN];
    char *scope = strchr(plain, '%');

    if (scope) {
        *scope++ = '\0';
        if (!scope[0] || strlen(scope) >= 16 || strpbrk(scope, "[]%/ \t\n")) {
            return false;
        }
    }
    if (inet_pton(AF_INET6, plain, &in6) != 1 ||
        !inet_ntop(AF_INET6, &in6, text, sizeof text)) {
        return false;
    }
    snprintf(addr, OVNHA_ADDR_SIZE, "%s%s%.15s", text, scope ? "%" : "",
             scope ? scope : "");
    return true;
}

enum ovnha_result ovnha_addr_parse(const char *text, char addr[OVNHA_ADDR_SIZE],
                                   enum ovnha_family *family, struct ovnha_err *err)
{
    const size_t length = strlen(text);
    const bool bracketed = length >= 2 && text[0] == '[' && text[length - 1] == ']';
    const size_t inner = bracketed ? length - 2 : length;
    char plain[OVNHA_ADDR_SIZE];

    if (inner < sizeof plain) {
        snprintf(plain, sizeof plain, "%.*s", (int)inner, text + bracketed);
        if (!bracketed && parse_ipv4(plain, addr)) {
            *family = OVNHA_IPV4;
            return OVNHA_OK;
        }
        if (parse_ipv6(plain, addr)) {
            *family = OVNHA_IPV6;
            return OVNHA_OK;
        }
    }
    addr[0] = '\0';
    return ovnha_fail(err, OVNHA_ERR_INVALID, "\"%.64s\" is not a numeric IP address",
                      text);
}

enum ovnha_result ovnha_protocol_parse(const char *text, enum ovnha_protocol *protocol,
                                       struct ovnha_err *err)
{
    if (strcmp(text, "tcp") == 0) {
        *protocol = OVNHA_TCP;
    } else if (strcmp(text, "ssl") == 0) {
        *protocol = OVNHA_SSL;
    } else {
        return ovnha_fail(err, OVNHA_ERR_INVALID,
                          "protocol must be \"tcp\" or \"ssl\", not \"%.32s\"", text);
    }
    return OVNHA_OK;
}

const char *ovnha_protocol_to_str(enum ovnha_protocol protocol)
{
    switch (protocol) {
    case OVNHA_TCP:
        return "tcp";
    case OVNHA_SSL:
        return "ssl";
    }
    return "?";
}

void ovnha_method_active(char method[OVNHA_METHOD_SIZE], enum ovnha_protocol protocol,
                         const char *addr, uint16_t port)
{
    snprintf(method, OVNHA_METHOD_SIZE, strchr(addr, ':') ? "%s:[%s]:%u" : "%s:%s:%u",
             ovnha_protocol_to_str(protocol), addr, port);
}

void ovnha_method_passive(char method[OVNHA_METHOD_SIZE], enum ovnha_protocol protocol,
                          const char *addr, uint16_t port)
{
    snprintf(method, OVNHA_METHOD_SIZE, strchr(addr, ':') ? "p%s:%u:[%s]" : "p%s:%u:%s",
             ovnha_protocol_to_str(protocol), port, addr);
}

struct passive {
    enum ovnha_protocol protocol;
    uint16_t port;
    enum ovnha_family family;
    char addr[OVNHA_ADDR_SIZE];
};

static bool parse_passive(const char *method, struct passive *passive)
{
    passive->protocol = strncmp(method, "pssl:", 5) == 0 ? OVNHA_SSL : OVNHA_TCP;
    if (passive->protocol == OVNHA_TCP && strncmp(method, "ptcp:", 5) != 0) {
        return false;
    }
    const char *text = method + 5;
    const size_t digits = strspn(text, "0123456789");
    const unsigned long port = digits ? strtoul(text, NULL, 10) : OVSDB_DEFAULT_PORT;

    if (port > UINT16_MAX || digits > 5 || (text[digits] && text[digits] != ':')) {
        return false;
    }
    passive->port = (uint16_t)port;
    return ovnha_addr_parse(text[digits] ? text + digits + 1 : "0.0.0.0", passive->addr,
                            &passive->family, NULL) == OVNHA_OK;
}

/* The IPv6 wildcard is dual-stack: OVS leaves IPV6_V6ONLY alone, so its socket
 * takes IPv4 clients as well. */
static bool addr_covers(const struct passive *have, const struct passive *want)
{
    if (strcmp(have->addr, "::") == 0) {
        return true;
    }
    if (strcmp(have->addr, "0.0.0.0") == 0) {
        return want->family == OVNHA_IPV4;
    }
    return strcmp(have->addr, want->addr) == 0;
}

bool ovnha_method_covers(const char *have, const char *want)
{
    struct passive h;
    struct passive w;

    if (!parse_passive(have, &h) || !parse_passive(want, &w)) {
        return strcmp(have, want) == 0;
    }
    return h.protocol == w.protocol && h.port == w.port && addr_covers(&h, &w);
}
