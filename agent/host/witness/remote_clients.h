/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_WITNESS_REMOTE_CLIENTS_H
#define OVNHA_AGENT_HOST_WITNESS_REMOTE_CLIENTS_H

#include "agent/cluster/nodes.h"

#include "ping.h"

/* The addresses that tell remote clients from other hosts.  Unused ones are "". */
struct ovnha_client_side {
    char virtual_ip[OVNHA_ADDR_SIZE];
    char peer[OVNHA_LINKS_MAX][OVNHA_ADDR_SIZE]; /* the other node's Corosync links */
};

/* Sets the addresses of up to `max` hosts, other than the nodes, that are connected to
 * the virtual IP on this one, and returns their number.  The same connections give the
 * same hosts. */
size_t ovnha_remote_clients(const struct ovnha_client_side *side,
                            struct ovnha_ping hosts[], size_t max);

#endif
