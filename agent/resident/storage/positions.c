/* SPDX-License-Identifier: Apache-2.0 */
/* Updates the list of inherited generations (libovnha/copies/inheritance.h) when a
 * generation opens and when a replica leaves.  Unfinished work is in the list itself, so
 * the next daemon that serves continues it. */
#include "private.h"

#include <sys/resource.h>

#include <qb/qblog.h>

#include "agent/resident/membership.h"
#include "agent/resident/peers.h"
#include "agent/resident/view.h"
#include "libovnha/copies/inheritance.h"

/* A server that does not respond must not block the main loop. */
#define ANSWER_MS 500

/* The servers of a replica that is leaving may still receive the first position. */
#define UPDATES   2
#define REPEAT_MS 5000

/* Of the task, which delays no operation. */
#define LIMIT_S  600
#define NICENESS 10

struct update {
    const struct ovnha_context *context;
    bool is_confirmed; /* for the synchronous databases */
    struct ovnha_inheritance_request request;
};

/* Returns false for a database that daemons fill, which is not worth a list. */
static bool select_database(struct update *update, size_t i, ovnha_msec limit_ms)
{
    const struct ovnha_context *context = update->context;
    struct ovnha_inheritance_request *request = &update->request;

    request->database = context->params.settings.db[i].database;
    request->resource = context->params.settings.resource;
    request->file = context->paths.file[i];
    request->socket = ovnha_context_socket(context, i);
    request->is_confirmed =
        update->is_confirmed && ovnha_params_is_synchronous(&context->params, i);
    request->deadline = ovnha_deadline_after(ovnha_now(), limit_ms);
    return !request->database->client_tables[0];
}

static enum ovnha_result hash(const struct ovnha_task_call *call)
{
    struct update *update = call->aux;
    const size_t n = update->context->params.settings.n_dbs;
    enum ovnha_result result = OVNHA_OK;

    (void)setpriority(PRIO_PROCESS, 0, NICENESS);
    for (size_t i = 0; i < n && result == OVNHA_OK; i++) {
        if (select_database(update, i, (ovnha_msec)LIMIT_S * 1000)) {
            result = ovnha_inheritance_hash(&update->request, call->err);
        }
    }
    return result;
}

static void log_failure(const struct ovnha_err *err)
{
    qb_log(LOG_NOTICE,
           "cannot record which changes this node has, so other nodes may report changes "
           "as in doubt: %s",
           err->text);
}

/* One boot of one host serves a generation, so its monotonic clock orders the positions,
 * even if a client deletes the key.  The task takes over from a failed update, because it
 * can wait for a busy server. */
static void publish(struct resident *r, const char *generation, ovnha_msec position,
                    bool has_all_confirmed)
{
    static const struct ovnha_task_class class = {
        .name = "ovnha-inherit", .run = hash, .limit_s = LIMIT_S};
    struct resident_inheritance *state = &r->storage->inheritance;
    struct update update = {r->context,
                            state->is_confirmed,
                            {.node = ovnha_instance_node(r),
                             .generation = generation,
                             .position = (uint64_t)position,
                             .has_all_confirmed = has_all_confirmed}};
    bool needs_task = false;
    struct ovnha_err err;

    for (size_t i = 0; i < r->context->params.settings.n_dbs; i++) {
        if (select_database(&update, i, ANSWER_MS) &&
            ovnha_inheritance_publish(&update.request, &needs_task, NULL) != OVNHA_OK) {
            needs_task = true;
        }
    }
    if (needs_task && !ovnha_task_is_pending(&state->hashing) &&
        ovnha_task_start(&state->hashing, &class, &update, &err) != OVNHA_OK) {
        log_failure(&err);
    }
}

void ovnha_storage_publish_inheritance(struct resident *r, const char *generation,
                                       bool has_all_confirmed)
{
    struct resident_inheritance *state = &r->storage->inheritance;

    state->has_served = true;
    state->is_tight = true;
    state->is_confirmed = false;
    state->company = state->n_due = 0;
    ovnha_task_kill(&state->hashing);
    publish(r, generation, ovnha_now(), has_all_confirmed);
}

/* Decreases when a replica's daemon leaves, and when a replica falls out of sync. */
static size_t count_company(const struct resident *r)
{
    size_t n = 0;

    for (size_t i = 0; i < ovnha_peers_count(r); i++) {
        const struct ovnha_partner *peer = &ovnha_peers_at(r, i)->state;

        n += peer->present;
        n += ovnha_repl_is_current(ovnha_sync_record(r), peer->node);
    }
    return n;
}

/* Positions are not periodic, because each write wakes ovn-northd. */
void ovnha_storage_update_inheritance(struct resident *r, bool awaits_replica,
                                      bool may_leak)
{
    struct resident_inheritance *state = &r->storage->inheritance;
    const struct ovnha_repl_state *record = ovnha_sync_record(r);
    const ovnha_msec now = ovnha_now();
    struct ovnha_task_outcome outcome;

    if (ovnha_task_take(&state->hashing, &outcome, NULL) && outcome.result != OVNHA_OK) {
        log_failure(&outcome.err);
    }
    /* A write that has escaped the gate remains acknowledged after the leak has ended. */
    if (may_leak) {
        state->is_tight = false;
    }
    if (!ovnha_resident_is_serving(r) || ovnha_roles_barrier(r)[0] ||
        ovnha_resident_is_restarting(r) || record->attempt_node[0]) {
        return;
    }
    const size_t company = count_company(r);
    const bool was_confirmed = state->is_confirmed;

    /* Elsewhere, two nodes can both continue alone before their files show it. */
    state->is_confirmed = state->is_tight && awaits_replica &&
                          ovnha_membership_quorum_obstacle(r) == OVNHA_FOLLOWS_QUORUM;
    if (!state->has_served) {
        /* An earlier daemon may have left a claim that only a new position ends. */
        const bool needs_position = record->in_sync.n < ovnha_membership_nodes(r)->n ||
                                    ovnha_membership_site(r).quorum.has_device;

        state->has_served = true;
        publish(r, record->generation.uuid, needs_position ? now : 0, false);
    } else if (state->is_confirmed != was_confirmed) {
        state->n_due = UPDATES;
        state->due_at = now;
    } else if (company != state->company) {
        state->n_due = company < state->company ? UPDATES : 0;
        state->due_at = now;
    }
    state->company = company;
    if (state->n_due > 0 && ovnha_deadline_passed(state->due_at, now)) {
        state->n_due--;
        state->due_at = ovnha_deadline_after(now, REPEAT_MS);
        publish(r, record->generation.uuid, now, false);
    }
}
