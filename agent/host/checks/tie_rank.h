/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_CHECKS_TIE_RANK_H
#define OVNHA_AGENT_HOST_CHECKS_TIE_RANK_H

#include <stdint.h>

#include "agent/cluster/nodes.h"

/* What this node can do for the clients if it loses contact with the others, from the
 * worst to the best. */
enum ovnha_tie_rank {
    OVNHA_TIE_CANNOT_SERVE, /* it is stopped or outdated, or its state is unknown */
    OVNHA_TIE_PROMOTABLE,
    OVNHA_TIE_SERVES,
};

/* What the daemons know about a quorum device. */
struct ovnha_tie_witness {
    uint16_t port;         /* or 0 */
    uint64_t shared;       /* the session with which this node may continue alone, or 0 */
    bool wins_ties;        /* by its node ID */
    bool has_no_successor; /* the other node could not use the vote */
};

/* The addresses that tell remote clients from other hosts.  Unused ones are "". */
struct ovnha_client_side {
    char virtual_ip[OVNHA_ADDR_SIZE];
    char peer[OVNHA_LINKS_MAX][OVNHA_ADDR_SIZE]; /* the other node's Corosync links */
};

struct ovnha_tie_state {
    struct ovnha_tie_witness witness;
    struct ovnha_client_side clients; /* of a resource that this node serves */
    bool has_outdated_replica;
    bool has_rank[OVNHA_TIE_SERVES + 1]; /* for any resource */
    bool has_idle_instance;              /* which does not serve, or is stopped */
    bool follows_peer; /* one that can be promoted has last heard that `peer` is active */
};

/* For `resource`, or for all resources below the runtime directory `root` if that is
 * NULL. `peer` may be NULL too.  It reads two files for each and asks the kernel, so it
 * waits for no process and no disk. */
struct ovnha_tie_state ovnha_tie_state(const char *root, const char *resource,
                                       const char *peer);

#endif
