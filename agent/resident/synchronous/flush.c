/* SPDX-License-Identifier: Apache-2.0 */
/* Syncs the databases to disk before the last replica leaves the in-sync set.
 *
 * After that revision, only this node can be promoted, even if it loses power.  The
 * writes that the replica has confirmed must therefore be on this node's disk first.  The
 * gates hold clients meanwhile, so that no further write is acknowledged. */
#include "private.h"

#include <qb/qblog.h>

#include "agent/resident/core.h"

/* Clients do not wait longer for a disk that hangs. */
#define FLUSH_MS 5000

static void flushed(json_t *report, void *aux)
{
    struct resident *r = aux;
    const char *error = json_string_value(json_object_get(report, "error"));

    if (error) {
        qb_log(LOG_ERR, "%s", error);
    }
    r->synchronous->flush.task = NULL;
    r->synchronous->flush.is_done = true;
    ovnha_resident_wake(r);
}

/* A gate that has had no orders is new, or lacks the session of a required replica.  The
 * status may be older than the orders, so both must agree. */
static bool all_gates_hold(const struct resident *r)
{
    for (size_t g = 0; g < r->synchronous->n_gates; g++) {
        const struct gate_connection *gate = &r->synchronous->gate[g].connection;

        if (gate->has_awaited &&
            !(gate->sent.hold && ovnha_gate_status_flag(gate->status, "hold"))) {
            return false;
        }
    }
    return true;
}

bool ovnha_synchronous_delays_removal(struct resident *r, bool is_due)
{
    struct resident_flush *flush = &r->synchronous->flush;

    if (!is_due || !ovnha_synchronous_is_on(r)) {
        ovnha_gate_task_abandon(flush->task);
        *flush = (struct resident_flush){.since = 0};
        return false;
    }
    if (ovnha_resident_lasts(&flush->since, true, FLUSH_MS) && !flush->is_done) {
        qb_log(LOG_ERR, "removing the last replica although the databases could not be "
                        "synced to disk in time");
        flush->is_done = true;
    }
    if (!flush->is_done && !flush->task && all_gates_hold(r)) {
        flush->task = ovnha_gate_task_start(r, GATE_TASK_FLUSH, 0, flushed, r);
    }
    return !flush->is_done;
}
