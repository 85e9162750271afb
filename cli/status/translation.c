/* SPDX-License-Identifier: Apache-2.0 */
/* Recognizes address translation or a proxy between a replica and the active node. */
#include "translation.h"

#include <string.h>

/* The active node learns of a new connection with the replica's next heartbeat. */
#define SETTLED_S 10

static bool is_unseen(const struct ovnha_overview_db *db)
{
    const bool is_connected = db->stream[0] && strcmp(db->link, "replicating") == 0;

    return is_connected && db->lag_bytes < 0;
}

static bool has_waited(const struct ovnha_overview *o,
                       const struct ovnha_overview_node *replica)
{
    return replica->awaits_resync_since > 0 &&
           o->cluster.now / 1000 - replica->awaits_resync_since >= SETTLED_S;
}

void ovnha_by_ending_translation(struct ovnha_findings *f, const struct ovnha_overview *o,
                                 const struct ovnha_overview_node *replica)
{
    const struct ovnha_overview_node *active =
        ovnha_overview_node(o, o->cluster.record.active);

    if (!active || !active->serving || !has_waited(o, replica)) {
        return;
    }
    for (size_t i = 0; i < replica->n_dbs; i++) {
        if (is_unseen(&replica->db[i])) {
            ovnha_advise(
                f,
                "%.128s sees other addresses than %.128s has on its connection "
                "(%.200s); remove the address translation or the proxy between them, "
                "or set node_addresses",
                active->name, replica->name, replica->db[i].stream);
            return;
        }
    }
}
