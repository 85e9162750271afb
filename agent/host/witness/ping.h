/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_WITNESS_PING_H
#define OVNHA_AGENT_HOST_WITNESS_PING_H

#include <netinet/in.h>
#include <stddef.h>

#define OVNHA_N_PINGS    10
#define OVNHA_PINGED_MAX 4

struct ovnha_ping {
    char address[INET6_ADDRSTRLEN]; /* numeric */
    int n_replies;
};

/* Sends OVNHA_N_PINGS echo requests to each of up to OVNHA_PINGED_MAX hosts at once, and
 * counts the replies within `wait_ms`. */
void ovnha_ping(struct ovnha_ping pings[], size_t n, int wait_ms);

#endif
