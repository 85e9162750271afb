/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_GATE_ADDRESS_H
#define OVNHA_GATE_ADDRESS_H

#include <netinet/in.h>
#include <sys/socket.h>

struct gate_address {
    socklen_t length;
    union {
        struct sockaddr any;
        struct sockaddr_in in;
        struct sockaddr_in6 in6;
    };
};

struct gate_host_port {
    char host[INET6_ADDRSTRLEN];
    unsigned port;
};

/* Parses "IPV4:PORT" or "[IPV6]:PORT". */
bool gate_address_parse(const char *text, struct gate_address *address);

/* Parses a loopback address and port, or "unix:PATH", which sets only the family. */
bool gate_address_parse_backend(const char *text, struct gate_address *address);

/* The two ends of a TCP connection.  An IPv4-mapped address is reported as IPv4. */
struct gate_host_port gate_address_local(int fd);
struct gate_host_port gate_address_peer(int fd);

#endif
