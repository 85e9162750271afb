/* SPDX-License-Identifier: Apache-2.0 */
/* Admits local clients to a replica once it has resynced, and restarts forwarders. */
#include "private.h"

#include "agent/host/listeners/local_sockets.h"
#include "agent/resident/peers.h"

/* The facts may be older than the task's, and a failure must not fill the log. */
#define PAUSE_MS 100
#define RETRY_MS 5000

static void task_ended(json_t *report, void *aux)
{
    struct resident_local_clients *local = aux;

    local->task = nullptr;
    local->retry_at = ovnha_deadline_after(
        ovnha_now(), json_object_get(report, "error") ? RETRY_MS : PAUSE_MS);
    ovnha_resident_wake(local->r);
}

static void supervise(struct resident *r, size_t i)
{
    struct resident_local_clients *local = &r->synchronous->local_clients[i];

    if (!ovnha_deadline_passed(local->retry_at, ovnha_now())) {
        return;
    }
    if (!ovnha_local_sockets_are_outdated(r->context, i,
                                          &ovnha_instance_facts(r)->server[i])) {
        return;
    }
    if (ovnha_synchronous_may_intervene(r)) {
        local->r = r;
        local->task = ovnha_gate_task_start(r, GATE_TASK_LOCAL, i, task_ended, local);
    }
}

void ovnha_local_clients_supervise(struct resident *r)
{
    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        if (!r->synchronous->local_clients[i].task) {
            supervise(r, i);
        }
    }
}
