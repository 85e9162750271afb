/* SPDX-License-Identifier: Apache-2.0 */
#include "barrier.h"

#include "client.h"
#include "epoch.h"
#include "replica.h"

static struct gate_ids awaited;
static bool hold_all = true;

void gate_barrier_run(void)
{
    gate_clients_stamp();
    uint64_t safe = gate_epoch();

    gate_replicas_run(safe);
    if (!hold_all && gate_replicas_confirmed(&safe) == awaited.n) {
        gate_clients_release(safe);
    } else {
        /* No confirmation is coming, so let these clients reconnect without delay. */
        gate_clients_reset_orphans();
    }
}

void gate_barrier_await(const struct gate_ids *ids, bool hold)
{
    awaited = *ids;
    hold_all = hold;
    gate_replicas_await(ids);
}

const struct gate_ids *gate_barrier_awaited(void)
{
    return &awaited;
}

bool gate_barrier_holds_all(void)
{
    return hold_all;
}
