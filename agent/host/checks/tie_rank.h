/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_CHECKS_TIE_RANK_H
#define OVNHA_AGENT_HOST_CHECKS_TIE_RANK_H

/* What this node can do for the clients if it loses contact with the others, from the
 * worst to the best. */
enum ovnha_tie_rank {
    OVNHA_TIE_CANNOT_SERVE, /* it is stopped or outdated, or its state is unknown */
    OVNHA_TIE_REPLICATES,   /* it can be promoted, but another node may be serving */
    OVNHA_TIE_PROMOTABLE,   /* it can be promoted, and its source no longer serves */
    OVNHA_TIE_SERVES,
};

/* For the resource with that runtime directory.  It reads two files there and asks the
 * kernel, so it waits for no process and no disk. */
enum ovnha_tie_rank ovnha_tie_rank(const char *directory);

#endif
