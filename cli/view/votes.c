/* SPDX-License-Identifier: Apache-2.0 */
/* Asks Corosync for the votes that would remain without each node. */
#include <unistd.h>

#include "survival.h"

void ovnha_cli_count_votes(struct ovnha_cli_cluster *cluster)
{
    for (size_t i = 0; i < cluster->n_nodes && geteuid() == 0; i++) {
        if (cluster->node[i].online) {
            cluster->node[i].votes = ovnha_ring_votes_without(cluster->node[i].id);
        }
    }
}
