/* SPDX-License-Identifier: Apache-2.0 */
/* Syncs the databases to disk before the last replica leaves the in-sync set.
 *
 * After that revision, only this node can be promoted, even if it loses power.  The
 * writes that the replica has confirmed must therefore be on this node's disk first.  The
 * gates hold clients meanwhile, so that no further write is acknowledged. */
#include "private.h"

#include <qb/qblog.h>

#include "agent/resident/storage.h"
#include "agent/resident/view.h"
#include "libovnha/rules/gate_tasks.h"

static void flushed(json_t *report, void *aux)
{
    struct resident *r = aux;
    const char *error = json_string_value(json_object_get(report, "error"));

    if (error) {
        qb_log(LOG_ERR, "%s", error);
    }
    r->synchronous->flush.task = NULL;
    r->synchronous->flush.is_done = !error;
    r->synchronous->flush.has_failed = error != NULL;
    ovnha_resident_wake(r);
}

/* The status may be older than the orders, so both must agree. */
static bool all_gates_hold(const struct resident *r)
{
    for (size_t g = 0; g < r->synchronous->n_gates; g++) {
        const struct gate_connection *gate = &r->synchronous->gate[g].connection;

        if (gate->link &&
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
    const ovnha_msec now = ovnha_now();

    flush->since = flush->since ? flush->since : now;
    /* The databases are synced one after the other. */
    const ovnha_msec allowance_ms =
        (ovnha_msec)r->synchronous->n_gates * ovnha_storage_flush_allowance_ms(r);
    const struct ovnha_flush_facts facts = {.now = now,
                                            .since = flush->since + allowance_ms,
                                            .is_running = flush->task != NULL,
                                            .is_done = flush->is_done,
                                            .has_failed = flush->has_failed,
                                            .all_gates_hold = all_gates_hold(r),
                                            .strict =
                                                r->context->params.synchronous_strict,
                                            .is_managed = !ovnha_view_is_unmanaged(r)};
    const enum ovnha_flush_action action = ovnha_flush_decide(&facts);

    flush->keeps_replica = action == OVNHA_FLUSH_KEEP_REPLICA;
    switch (action) {
    case OVNHA_FLUSH_START:
        flush->task = ovnha_gate_task_start(r, GATE_TASK_FLUSH, 0, flushed, r);
        break;
    case OVNHA_FLUSH_REMOVE_UNFLUSHED:
        qb_log(LOG_ERR, "removing the last replica although the databases could not be "
                        "synced to disk");
        flush->is_done = true;
        break;
    case OVNHA_FLUSH_KEEP_REPLICA:
    case OVNHA_FLUSH_WAIT:
    case OVNHA_FLUSH_REMOVE:
        break;
    }
    return !flush->is_done;
}
