/* SPDX-License-Identifier: Apache-2.0 */
/* Does what the record needs, one task a look. */
#include "private.h"

#include <limits.h>
#include <string.h>

#include <qb/qblog.h>

#include <ovnha/log_line.h>

#include "agent/resident/instance.h"
#include "agent/resident/peers.h"
#include "agent/resident/synchronous.h"
#include "agent/resident/view.h"
#include "libovnha/protocol/announcement.h"

static bool may_be_postponed(const struct ovnha_duty *task)
{
    return task->kind == OVNHA_DUTY_JOIN || task->kind == OVNHA_DUTY_SETTLE ||
           task->can_wait;
}

/* Such a revision may be committed while Corosync, and so the CIB, is stalled. */
static bool will_be_announced(const struct ovnha_duty_facts *facts,
                              const struct ovnha_duty *task)
{
    struct ovnha_repl_state fresh;

    if (!facts->synchronous || !ovnha_duty_fulfil(facts, task, &fresh)) {
        return false;
    }
    return ovnha_may_announce(&fresh);
}

static bool precedes_cib(const struct resident *r, const struct ovnha_duty_facts *facts,
                         const struct ovnha_duty *task)
{
    if (will_be_announced(facts, task)) {
        return true;
    }
    return may_be_postponed(task) && ovnha_sync_postpones_sharing(r);
}

/* The loop waits for a swap, so none begins before the CIB has shown that it responds.
 * The read also reveals a promotion attempt, whose voters would refuse the revision.  It
 * needs no Corosync, unless it is queued behind the swap for an earlier revision. */
static bool awaits_view(struct resident *r, const struct ovnha_duty_facts *facts,
                        const struct ovnha_duty *task)
{
    if (task->kind == OVNHA_DUTY_WRITE_TOKEN) {
        return false;
    }
    if (r->sync->unshared && precedes_cib(r, facts, task)) {
        return false;
    }
    return ovnha_view_await(r) == OVNHA_UNKNOWN;
}

static enum ovnha_result write_token(struct resident *r, const struct ovnha_duty *task,
                                     struct ovnha_err *err)
{
    const enum ovnha_result result =
        ovnha_resident_write_token(r, task->node, task->attachment, err);

    if (result == OVNHA_OK) {
        ovnha_peers_token_written(r, task->node, task->attachment);
    }
    return result;
}

static enum ovnha_result do_task(struct resident *r, const struct ovnha_duty_facts *facts,
                                 const struct ovnha_duty *task, struct ovnha_err *err)
{
    struct ovnha_repl_state fresh;

    if (task->kind == OVNHA_DUTY_WRITE_TOKEN) {
        return write_token(r, task, err);
    }
    if (!ovnha_duty_fulfil(facts, task, &fresh)) {
        return OVNHA_OK;
    }
    return precedes_cib(r, facts, task) ? ovnha_resident_add_to_record(r, &fresh, err)
                                        : ovnha_resident_change_record(r, &fresh, err);
}

/* The decision gets the duration as of this observation, because a daemon that has stood
 * still since then does not know whether the condition has lasted. */
static void measure(struct resident *r, struct resident_duration *duration, bool is_so)
{
    const bool was_overdue = duration->ms >= OVNHA_UNRECORDED_MS;
    const bool is_overdue =
        ovnha_resident_lasts(&duration->since, is_so, OVNHA_UNRECORDED_MS);
    const ovnha_msec ms = is_so ? ovnha_now() - duration->since : 0;

    duration->ms = ms < INT_MAX ? (int)ms : INT_MAX;
    if (is_overdue && !was_overdue) {
        ovnha_resident_hasten(r);
    }
}

/* While the record cannot say that a replica left, it would be promoted without what
 * is acknowledged meanwhile.  An unmanaged node keeps serving, so its time begins when
 * Pacemaker manages it again. */
static void watch_leaving(struct resident *r, const struct ovnha_duty *task,
                          enum ovnha_result result)
{
    const bool is_removal_due = task->kind == OVNHA_DUTY_LEAVE || task->precedes_removal;
    const bool failed = is_removal_due && result != OVNHA_OK;
    const bool matters = ovnha_resident_may_write(r) && !ovnha_view_is_unmanaged(r);
    const bool is_unshared =
        r->sync->unshared && r->sync->record.leaving.n > 0 && !ovnha_view(r)->is_slow;

    measure(r, &r->sync->unrecorded, matters && (failed || is_unshared));
}

/* Slow voters can be a revision behind for long, so each revision has its own time. */
static void note_progress(struct resident *r, const struct ovnha_duty_facts *facts)
{
    char why[OVNHA_ERR_SIZE];

    if (r->sync->abandoned.since) {
        struct ovnha_duty_facts earlier = *facts;

        earlier.record = r->sync->awaited;
        if (ovnha_repl_is_abandoned(&earlier, why)) {
            return;
        }
    }
    r->sync->abandoned.since = 0;
    r->sync->awaited = facts->record;
}

/* No voter can answer while Corosync forms a ring.  The gates hold the clients meanwhile.
 */
static bool awaits_corosync(const struct resident *r)
{
    const ovnha_msec since = r->sync->abandoned.since;

    return since && ovnha_peers_silent_at(r) > since && ovnha_peers_lag_never_bars(r);
}

static void watch_members(struct resident *r, const struct ovnha_duty_facts *facts)
{
    const bool matters = facts->serving && r->sync->record.voters.n > 0;

    if (awaits_corosync(r)) {
        r->sync->abandoned.since = 0;
    }
    note_progress(r, facts);
    measure(r, &r->sync->abandoned,
            matters && ovnha_repl_is_abandoned(facts, r->sync->shortfall));
}

void ovnha_sync_add_service_facts(const struct resident *r,
                                  struct ovnha_serving_facts *facts)
{
    facts->abandoned_ms = r->sync->abandoned.ms;
    facts->shortfall = r->sync->shortfall;
    facts->unrecorded_ms = r->sync->unrecorded.ms;
}

void ovnha_sync_service_ended(struct resident *r)
{
    r->sync->abandoned = r->sync->unrecorded = (struct resident_duration){0};
}

/* Before all members had time to speak up, silence means nothing; and a restart records,
 * too, in the place of just what it knows.  Replicas that lost their sessions with a gate
 * stay in sync until it runs again, in case one of them must take over.  So do those of
 * servers on a hung disk, which the demote kills; if writes go on, they withdraw by
 * themselves. */
static bool may_not_record(const struct resident *r, const struct ovnha_duty *task)
{
    return !ovnha_peers_settled_at(r) ||
           !(task->is_urgent ||
             ovnha_deadline_passed(ovnha_peers_settled_at(r), ovnha_now())) ||
           ovnha_resident_is_restarting(r) || ovnha_synchronous_is_recovering(r) ||
           *ovnha_instance_hung_disk(r);
}

void ovnha_resident_update_gates(struct resident *r)
{
    struct ovnha_duty_facts facts;

    if (ovnha_synchronous_is_on(r)) {
        ovnha_resident_duty_facts(r, &facts);
        ovnha_synchronous_record_changed(r, &facts);
    }
}

/* A lagging replica has every write too, but it ranks below a current one. */
static bool removes_last_replica(const struct ovnha_duty_facts *facts,
                                 const struct ovnha_duty *task)
{
    struct ovnha_repl_state fresh;

    if (!facts->synchronous || !ovnha_duty_fulfil(facts, task, &fresh)) {
        return false;
    }
    if (ovnha_repl_has_current_replica(&facts->record, facts->self)) {
        return !ovnha_repl_has_current_replica(&fresh, facts->self);
    }
    return facts->record.in_sync.n > 1 && fresh.in_sync.n == 1 && !task->is_urgent;
}

bool ovnha_resident_keep_up(struct resident *r)
{
    struct ovnha_duty_facts facts;
    struct ovnha_duty task;
    struct ovnha_err err = {""};
    enum ovnha_result result;

    ovnha_resident_duty_facts(r, &facts);
    watch_members(r, &facts);
    task = ovnha_next_duty(&facts);
    if (may_not_record(r, &task)) {
        task.kind = OVNHA_DUTY_NOTHING;
    }
    if (ovnha_synchronous_delays_removal(r, removes_last_replica(&facts, &task))) {
        return true;
    }
    if (task.kind == OVNHA_DUTY_NOTHING) {
        watch_leaving(r, &task, OVNHA_OK);
        return false;
    }
    if (awaits_view(r, &facts, &task)) {
        watch_leaving(r, &task, OVNHA_ERR_UNAVAILABLE);
        return false;
    }
    result = do_task(r, &facts, &task, &err);
    if (result == OVNHA_OK) {
        (void)ovnha_synchronous_delays_removal(r, false);
    }
    ovnha_resident_update_gates(r);
    qb_log(result == OVNHA_OK ? LOG_INFO : LOG_WARNING, OVNHA_LINE_UPKEEP,
           ovnha_duty_to_str(task.kind), task.node,
           result == OVNHA_OK ? "done" : err.text);
    watch_leaving(r, &task, result);
    if ((facts.serving || facts.silent) && !ovnha_resident_is_recorded(r)) {
        ovnha_resident_hasten(r); /* the CIB had a successor's record */
    }
    return result == OVNHA_OK;
}

/* Without a parent, which matters only until the generation is open. */
void ovnha_resident_restore_marker(struct resident *r)
{
    struct ovnha_err err;
    bool missing = false;

    if (ovnha_resident_is_restarting(r)) {
        return; /* a restart in place writes the next one */
    }
    for (size_t i = 0;
         i < ovnha_instance_settings(r)->n_dbs && ovnha_instance_marks_known(r); i++) {
        missing = missing || strcmp(ovnha_instance_marks(r)[i].generation,
                                    r->sync->record.generation.uuid) != 0;
    }
    if (missing && ovnha_resident_is_serving(r) &&
        ovnha_resident_write_marker(r, r->sync->record.generation.uuid, "", &err) !=
            OVNHA_OK) {
        qb_log(LOG_WARNING,
               "cannot restore the generation marker, by which ovnha recognizes current "
               "data, in the databases: %s",
               err.text);
    }
}
