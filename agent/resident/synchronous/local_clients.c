/* SPDX-License-Identifier: Apache-2.0 */
/* Admits local clients to a replica once it has resynced, and restarts forwarders. */
#include "private.h"

#include <qb/qblog.h>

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

static void start_task(struct resident *r, size_t i, enum gate_task_kind kind)
{
    struct resident_local_clients *local = &r->synchronous->local_clients[i];

    local->r = r;
    local->task = ovnha_gate_task_start(r, kind, i, task_ended, local);
}

/* The default socket is outdated afterwards, so a later turn starts a new one. */
static void stop_forwarder(struct resident *r, size_t i)
{
    qb_log(LOG_WARNING, "the forwarder of %s does not respond: restarting it",
           ovnha_instance_settings(r)->db[i].database->name);
    ovnha_forwarder_watch_reset(&r->synchronous->local_clients[i].forwarder);
    start_task(r, i, GATE_TASK_STOP_FORWARDER);
}

static void supervise(struct resident *r, size_t i)
{
    struct resident_local_clients *local = &r->synchronous->local_clients[i];

    if (!ovnha_deadline_passed(local->retry_at, ovnha_now())) {
        return;
    }
    const bool hangs = ovnha_forwarder_watch_run(&local->forwarder, r, i);
    const bool is_outdated = ovnha_local_sockets_are_outdated(
        r->context, i, &ovnha_instance_facts(r)->server[i]);

    if (!hangs && !is_outdated) {
        return;
    }
    if (!ovnha_synchronous_may_intervene(r)) {
        return;
    }
    if (hangs) {
        stop_forwarder(r, i);
    } else {
        start_task(r, i, GATE_TASK_LOCAL);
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
