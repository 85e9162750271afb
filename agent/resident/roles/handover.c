/* SPDX-License-Identifier: Apache-2.0 */
/* A planned move loses nothing.
 *
 * While clients still write, the active puts a barrier into every database and waits
 * until the replicas say that they hold it: from then on they are close behind.  Then it
 * turns read-only, and its sessions stay: the replicas get what was written meanwhile,
 * too.  Only the replicas that are then proven to have everything (proofs.c) stay in the
 * record. */

#include "private.h"

#include <string.h>

#include <qb/qblog.h>

#include <ovnha/condition.h>
#include <ovnha/log_line.h>

#include "agent/host/database/database_file.h"
#include "agent/resident/instance.h"
#include "agent/resident/membership.h"
#include "agent/resident/peers.h"
#include "agent/resident/storage.h"
#include "agent/resident/sync.h"
#include "agent/resident/synchronous.h"

/* One that nobody took up, for whatever reason: longer than a demote may take. */
#define BARRIER_LASTS_MS (10 * 60 * 1000)

/* From an attachment to its confirmation it is a look of each side: 0.1 s as a rule. */
#define JOINS_SOON_MS 500

/* What clients may write after a barrier before another one takes its place: some 1,000
 * rows.  Beyond OVNHA_TAIL_ROWS_MAX, they cannot be listed. */
#define TAIL_BYTES_MAX 200000
#define BARRIERS_MAX   3

/* How long the record may take to change.  What is not recorded then is not known to
 * anybody: whoever lacks something could be promoted. */
#define RECORD_MS       10000
#define RECORD_AGAIN_MS 500

static bool replicas_hold_barrier(const struct resident *r)
{
    return ovnha_peers_have_barrier(r, &ovnha_sync_record(r)->in_sync,
                                    r->roles->handover.barrier);
}

bool ovnha_resident_awaits_handover(const struct resident *r)
{
    bool awaits = r->roles->handover.at_barrier || r->roles->handover.handing_over;

    for (size_t i = 0; i < ovnha_peers_count(r); i++) {
        awaits = awaits || (ovnha_peers_at(r, i)->barrier[0] &&
                            strcmp(ovnha_peers_at(r, i)->barrier,
                                   r->roles->handover.completed) != 0);
    }
    return awaits;
}

/*
 * The barrier.
 */

/* Or would, if a server were not busy. */
static bool is_to_hand_over(const struct resident *r)
{
    return ovnha_resident_is_serving(r) ||
           (ovnha_instance_condition(r) == OVNHA_COPY_SILENT &&
            ovnha_instance_facts(r)->memory.role == OVNHA_ROLE_ACTIVE &&
            ovnha_resident_is_recorded(r));
}

/* A server that is busy is asked again: without a barrier nobody is complete. */
static void put_barrier(struct resident *r)
{
    struct ovnha_err err;
    enum ovnha_result result;

    if (!r->roles->handover.at_barrier || r->roles->handover.barrier_is_out ||
        !ovnha_resident_is_serving(r)) {
        return;
    }
    result = ovnha_resident_write_barrier(r, &err);
    if (result == OVNHA_OK) {
        r->roles->handover.barrier_is_out = true;
        ovnha_resident_tell(r);
    } else if (result != OVNHA_ERR_TIMEOUT) {
        ovnha_resident_refuse(&r->roles->handover.at_barrier, err.text);
    }
}

static void begin_barrier(struct resident *r)
{
    ovnha_resident_make_uuid(r->roles->handover.barrier);
    r->roles->handover.barrier_is_out = false;
    r->roles->handover.n_barriers++;
    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        r->roles->handover.barrier_from[i] =
            (off_t)ovnha_database_file_size(ovnha_storage_file(r, i));
    }
}

/* A file that is shorter than before was compacted, and has lost the barrier's record. */
static bool is_barrier_outdated(const struct resident *r)
{
    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        const off_t size = (off_t)ovnha_database_file_size(ovnha_storage_file(r, i));
        const off_t from = r->roles->handover.barrier_from[i];

        if (size < from || size - from > TAIL_BYTES_MAX) {
            return true;
        }
    }
    return false;
}

void ovnha_resident_raise_barrier(struct resident *r, struct ovnha_request *request)
{
    ovnha_resident_refuse(&r->roles->handover.at_barrier,
                          "a later request to prepare a switchover has replaced this "
                          "one");
    ovnha_resident_look(r);
    if (!is_to_hand_over(r)) {
        ovnha_request_refuse(request, "this node is not active");
        return;
    }
    r->roles->handover.n_barriers = 0;
    begin_barrier(r);
    ovnha_proofs_reset(&r->roles->handover);
    r->roles->handover.at_barrier = request;
    r->roles->handover.barrier_ends_at =
        ovnha_deadline_after(ovnha_now(), BARRIER_LASTS_MS);
    ovnha_resident_check_handover(r);
}

/* It has attached, and only its confirmation is missing. */
static bool is_joining(const struct resident *r, const struct ovnha_partner *peer)
{
    return peer->present && peer->attachment[0] &&
           !ovnha_repl_is_current(ovnha_sync_record(r), peer->node);
}

/* A node of another history does not replicate until an administrator acts. */
static bool can_join(const struct resident_peer *peer)
{
    return peer->state.present && !peer->state.leaves &&
           peer->report.relation == OVNHA_RELATION_SAME;
}

/* A replica that is still loading may be in sync before the demote runs out of time;
 * meanwhile clients are served.  Beside others that are, it is waited for for a moment:
 * after a promotion all attach anew, and Pacemaker may have chosen one already. */
static bool some_may_yet_join(const struct resident *r)
{
    const bool soon = !ovnha_deadline_passed(r->roles->handover.barrier_ends_at -
                                                 BARRIER_LASTS_MS + JOINS_SOON_MS,
                                             ovnha_now());
    bool present = false, joining = false, current = false;

    for (size_t i = 0; i < ovnha_peers_count(r); i++) {
        present = present || can_join(ovnha_peers_at(r, i));
        current = current || ovnha_repl_is_current(ovnha_sync_record(r),
                                                   ovnha_peers_at(r, i)->state.node);
        joining = joining || is_joining(r, &ovnha_peers_at(r, i)->state);
    }
    return (present && !current) || (joining && soon);
}

/* No replica can connect, and none can be removed.  No gate is restarted during a demote,
 * so the clients would only wait for its timeout. */
static bool is_barrier_stuck(const struct resident *r)
{
    return ovnha_synchronous_lacks_gate(r) && ovnha_sync_is_unsaved(r);
}

static void answer_barrier(struct resident *r)
{
    if (!r->roles->handover.at_barrier) {
        return;
    }
    if (!ovnha_request_is_awaited(r->roles->handover.at_barrier)) {
        ovnha_resident_refuse(&r->roles->handover.at_barrier,
                              "the caller has disconnected");
    } else if (is_barrier_stuck(r)) {
        ovnha_resident_refuse(&r->roles->handover.at_barrier,
                              "a gate is not running, so no replica can catch up");
    } else if (!r->roles->handover.barrier_is_out || !replicas_hold_barrier(r) ||
               some_may_yet_join(r)) {
        return;
    } else if (ovnha_sync_record(r)->in_sync.n > 1 &&
               r->roles->handover.n_barriers < BARRIERS_MAX && is_barrier_outdated(r)) {
        begin_barrier(r);
        put_barrier(r);
    } else {
        ovnha_resident_reply(&r->roles->handover.at_barrier, "held");
    }
}

/*
 * Afterwards.
 */

static enum ovnha_result record_complete(struct resident *r, struct ovnha_err *err)
{
    const struct ovnha_members *in_sync = &ovnha_sync_record(r)->in_sync;
    struct ovnha_repl_state fresh = *ovnha_sync_record(r);

    for (size_t i = 0; i < in_sync->n && ovnha_resident_is_recorded(r); i++) {
        const char *node = in_sync->member[i].node;

        if (strcmp(node, ovnha_instance_node(r)) != 0 && !ovnha_proofs_cover(r, node)) {
            qb_log(LOG_WARNING, OVNHA_LINE_LEFT_OUT, node);
            ovnha_repl_leave(&fresh, node);
        }
    }
    return fresh.revision != ovnha_sync_record(r)->revision
               ? ovnha_resident_change_record(r, &fresh, err)
               : OVNHA_OK;
}

static void end_handover(struct resident *r, enum ovnha_result result, const char *why)
{
    ovnha_proofs_end(r);
    r->roles->handover.barrier[0] = '\0';
    ovnha_resident_tell(r);
    if (result == OVNHA_OK) {
        ovnha_resident_reply(&r->roles->handover.handing_over, "");
    } else {
        ovnha_resident_refuse(&r->roles->handover.handing_over, why);
    }
}

/* Or it is the last moment. */
static bool is_to_be_recorded(struct resident *r)
{
    return (ovnha_deadline_passed(r->roles->handover.record_again_at, ovnha_now()) &&
            ovnha_proofs_gather(r)) ||
           !ovnha_request_is_awaited(r->roles->handover.handing_over);
}

static void answer_handover(struct resident *r)
{
    enum ovnha_result result;
    struct ovnha_err err = {""};

    if (!r->roles->handover.handing_over || !is_to_be_recorded(r)) {
        return;
    }
    result = record_complete(r, &err);
    if (result == OVNHA_OK ||
        !ovnha_request_is_awaited(r->roles->handover.handing_over) ||
        ovnha_deadline_passed(r->roles->handover.hand_over_at + RECORD_MS, ovnha_now())) {
        end_handover(r, result, err.text);
        return;
    }
    qb_log(LOG_WARNING,
           "cannot record yet which replicas have all writes after the switchover, will "
           "retry: %s",
           err.text);
    r->roles->handover.record_again_at =
        ovnha_deadline_after(ovnha_now(), RECORD_AGAIN_MS);
}

static void drop_old_barrier(struct resident *r)
{
    if (r->roles->handover.barrier[0] && !r->roles->handover.handing_over &&
        ovnha_deadline_passed(r->roles->handover.barrier_ends_at, ovnha_now())) {
        r->roles->handover.barrier[0] = '\0';
        ovnha_resident_tell(r);
    }
}

void ovnha_resident_check_handover(struct resident *r)
{
    drop_old_barrier(r);
    ovnha_proofs_answer(r);
    put_barrier(r);
    answer_barrier(r);
    answer_handover(r);
}

void ovnha_resident_hand_over(struct resident *r, struct ovnha_request *request)
{
    enum ovnha_condition condition;

    ovnha_resident_refuse(&r->roles->handover.at_barrier,
                          "the switchover continued without waiting for the replicas to "
                          "catch up");
    ovnha_resident_refuse(&r->roles->handover.handing_over,
                          "this switchover was superseded by another switchover on this "
                          "node");
    ovnha_resident_look(r);
    condition = ovnha_instance_condition(r);
    if (condition != OVNHA_COPY_BACKUP && condition != OVNHA_COPY_SILENT) {
        ovnha_request_refuse(request,
                             "cannot hand over the active role: the servers on this node "
                             "must be read-only first");
        return;
    }
    ovnha_proofs_begin(r, RECORD_MS);
    r->roles->handover.record_again_at = 0;
    r->roles->handover.handing_over = request;
    answer_handover(r);
}
