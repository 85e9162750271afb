/* SPDX-License-Identifier: Apache-2.0 */
/* Announces revisions through the gates, and collects the receipts of the replicas. */
#include "private.h"

#include "agent/resident/peers.h"
#include "libovnha/protocol/announcement.h"

static_assert(OVNHA_NODES_MAX <= 64);

static bool has_announced(const struct resident_gate *gate)
{
    return ovnha_repl_same(&gate->connection.announced, ovnha_sync_record(gate->r));
}

/* The gate of 1.4.0, which a package upgrade leaves running, would refuse the command.
 * The receipts in the last status are for the previous text. */
char *ovnha_gate_take_announcement(struct resident_gate *gate)
{
    const struct ovnha_repl_state *record = ovnha_sync_record(gate->r);

    if (!gate->r->synchronous->is_uncommitted || has_announced(gate)) {
        return nullptr;
    }
    if (!ovnha_may_announce(record)) {
        return nullptr;
    }
    if (!ovnha_gate_status_flag(gate->connection.status, "announces")) {
        return nullptr;
    }
    gate->connection.announced = *record;
    gate->connection.receipts = 0;
    return ovnha_repl_format(record);
}

bool ovnha_gate_take_receipts(struct resident_gate *gate)
{
    struct gate_connection *connection = &gate->connection;
    const uint64_t before = connection->receipts;

    connection->receipts = 0;
    for (size_t p = 0; p < ovnha_peers_count(gate->r); p++) {
        const struct gate_session session =
            ovnha_gate_status_session(connection->status, connection->bound.id[p]);

        connection->receipts |= (uint64_t)session.has_receipt << p;
    }
    return connection->receipts & ~before;
}

bool ovnha_synchronous_has_receipt(const struct resident *r, size_t p)
{
    for (size_t g = 0; g < r->synchronous->n_gates; g++) {
        const struct resident_gate *gate = &r->synchronous->gate[g];

        if (gate->connection.receipts >> p & 1U && has_announced(gate)) {
            return true;
        }
    }
    return false;
}
