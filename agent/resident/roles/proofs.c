/* SPDX-License-Identifier: Apache-2.0 */
/* Proves in a switchover which replicas have every write.
 *
 * The replicas compare a digest of the rows that were written after the barrier, if those
 * are few.  Otherwise the read-only node follows each replica's sessions to their ends
 * (protocol/drain.h), which needs neither a write nor a row.  All rows of a large
 * database are compared only if no session proves any replica.
 *
 * Sessions prove only receipt: a server can skip rows and keep reading.  So they count
 * only while there is no digest. */
#include "private.h"

#include <string.h>

#include <qb/qblog.h>

#include <ovnha/condition.h>
#include <ovnha/text.h>

#include "agent/resident/instance.h"
#include "agent/resident/pacemaker.h"
#include "agent/resident/peers.h"
#include "agent/resident/storage.h"
#include "libovnha/base/earlier.h"

/* Without progress.  No client is served meanwhile. */
#define STALL_MS 3000

/*
 * On the node that hands over.
 */

static bool has_reported(const struct resident *r, const struct resident_peer *peer)
{
    return r->roles->handover.barrier[0] &&
           strcmp(peer->completed, r->roles->handover.barrier) == 0;
}

bool ovnha_proofs_cover(const struct resident *r, const char *node)
{
    const struct resident_peer *peer = ovnha_resident_peer(r, node);

    return peer && (has_reported(r, peer) ||
                    json_object_get(r->roles->handover.proofs.drained, node));
}

static ovnha_msec later(ovnha_msec a, ovnha_msec b)
{
    return a > b ? a : b;
}

static void wait_until(struct resident_handover *handover, ovnha_msec at)
{
    handover->hand_over_at = ovnha_deadline_earlier(at, handover->proofs.ends_by);
}

static void wait_from(struct resident *r, ovnha_msec at)
{
    struct resident_handover *handover = &r->roles->handover;

    wait_until(handover, later(handover->hand_over_at, at + STALL_MS));
}

void ovnha_proofs_reset(struct resident_handover *handover)
{
    json_decref(handover->proofs.drained);
    memset(&handover->proofs, 0, sizeof handover->proofs);
    ovnha_summary_reader_reset(&handover->reader);
    ovnha_resident_tails_clear(&handover->tails);
}

void ovnha_proofs_begin(struct resident *r, int record_ms)
{
    struct resident_handover *handover = &r->roles->handover;
    const ovnha_msec now = ovnha_now(), deadline = ovnha_pacemaker_recorded_by(r);

    ovnha_proofs_reset(handover);
    handover->proofs.ends_by =
        later(deadline - record_ms, ovnha_deadline_part(deadline, now, 50));
    wait_until(handover, now + STALL_MS);
}

struct tally {
    size_t replicas, present, complete;
    size_t draining;        /* replicas whose sessions may still prove them complete */
    ovnha_msec progress_at; /* of the others than the complete ones; or 0 */
};

/* Returns false if the sessions cannot be followed.  A replica ends its attachment before
 * it reports another connection. */
static bool follow_sessions(struct resident *r, size_t p, bool is_new_check,
                            struct tally *tally)
{
    struct resident_proofs *proofs = &r->roles->handover.proofs;
    const struct resident_peer *peer = ovnha_peers_at(r, p);
    const char *entry = ovnha_repl_entry(ovnha_sync_record(r), peer->state.node);
    bool is_complete = true;

    if (!entry[0] || strcmp(entry, peer->state.attachment) != 0) {
        return false;
    }
    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        const struct resident_stream *stream = &peer->beat.stream[i];
        struct ovnha_stream_position position;

        if (!stream->name[0]) {
            is_complete = false;
            continue;
        }
        if (ovnha_peers_look_at_stream(r, i, stream->name, &position, NULL) != OVNHA_OK ||
            !position.found) {
            return false;
        }
        const struct ovnha_drain_sample sample = {
            .answered = is_new_check && ovnha_instance_facts(r)->server[i].answered,
            .backlogged = position.backlogged,
            .sent = position.sent,
            .read = stream->read};

        if (ovnha_drain_step(&proofs->drain[p][i], &sample)) {
            tally->progress_at = ovnha_now();
        }
        is_complete = is_complete && ovnha_drain_is_complete(&proofs->drain[p][i]);
    }
    if (is_complete) {
        json_object_set_new(proofs->drained, peer->state.node,
                            json_string(peer->state.attachment));
    }
    return true;
}

static struct tally follow_replicas(struct resident *r)
{
    struct resident_proofs *proofs = &r->roles->handover.proofs;
    const struct ovnha_repl_state *record = ovnha_sync_record(r);
    const bool is_new_check = proofs->checked_at != ovnha_instance_checked_at(r);
    const bool lists_self = ovnha_repl_is_listed(record, ovnha_instance_node(r));
    struct tally tally = {.replicas = record->in_sync.n - lists_self};

    proofs->checked_at = ovnha_instance_checked_at(r);
    for (size_t p = 0; p < ovnha_peers_count(r); p++) {
        const struct resident_peer *peer = ovnha_peers_at(r, p);

        if (!ovnha_repl_is_listed(record, peer->state.node)) {
            continue;
        }
        if (!r->roles->handover.tails.known && !ovnha_proofs_cover(r, peer->state.node)) {
            tally.draining += follow_sessions(r, p, is_new_check, &tally);
        }
        if (peer->beat.busy_at > tally.progress_at) {
            tally.progress_at = peer->beat.busy_at;
        }
        tally.present += peer->state.present;
        tally.complete += ovnha_proofs_cover(r, peer->state.node);
    }
    return tally;
}

static void take_digests(struct resident_handover *handover)
{
    memcpy(handover->tails.digest, handover->reader.summary.digest,
           sizeof handover->tails.digest);
    handover->tails.known = true;
}

static void compute_digests(struct resident *r)
{
    struct resident_handover *handover = &r->roles->handover;
    const enum ovnha_tristate is_read = ovnha_instance_summarize(
        r, &handover->reader, handover->barrier, &handover->tails);

    if (is_read == OVNHA_UNKNOWN) {
        return;
    }
    handover->proofs.rows = ROWS_DONE;
    if (is_read == OVNHA_NO) {
        qb_log(LOG_WARNING, "cannot read the rows to compare them with the replicas: %s",
               handover->reader.outcome.err.text);
        return;
    }
    take_digests(handover);
    json_object_clear(handover->proofs.drained);
    handover->proofs.has_successor = false;
    wait_from(r, ovnha_now());
    ovnha_resident_tell(r);
}

static bool is_overdue(const struct resident *r)
{
    return ovnha_deadline_passed(r->roles->handover.hand_over_at, ovnha_now());
}

static bool own_work_goes_on(const struct resident *r)
{
    return (ovnha_instance_condition(r) == OVNHA_COPY_SILENT ||
            ovnha_task_is_pending(&r->roles->handover.reader.task)) &&
           !ovnha_condition_hangs(ovnha_instance_facts(r));
}

/* Once one replica is complete, the others get as much time again, but no more. */
static void extend_wait(struct resident *r, const struct tally *tally)
{
    struct resident_handover *handover = &r->roles->handover;
    const ovnha_msec now = ovnha_now();

    if (tally->complete == 0) {
        wait_from(r, own_work_goes_on(r) ? now : tally->progress_at);
    } else if (!handover->proofs.has_successor) {
        handover->proofs.has_successor = true;
        wait_until(handover, now + later(now - handover->proofs.began_at, STALL_MS));
    }
}

static bool begin_if_read_only(struct resident *r)
{
    struct resident_proofs *proofs = &r->roles->handover.proofs;

    if (!proofs->began_at && ovnha_instance_condition(r) == OVNHA_COPY_BACKUP) {
        proofs->began_at = ovnha_now();
        proofs->drained = json_object();
        proofs->rows = ovnha_resident_list_tails(r) ? ROWS_READING_FEW : ROWS_SPARED;
        wait_from(r, ovnha_now());
    }
    return proofs->began_at != 0;
}

/* Reads all rows only while no session proves a replica, and one is there to compare. */
static void choose_rows(struct resident *r, const struct tally *tally)
{
    struct resident_handover *handover = &r->roles->handover;
    const bool is_of_use = tally->complete == 0 && tally->present > 0;

    if (handover->proofs.rows == ROWS_READING_ALL && !is_of_use) {
        handover->proofs.rows = ROWS_SPARED;
        ovnha_summary_reader_reset(&handover->reader);
    } else if (handover->proofs.rows == ROWS_SPARED && is_of_use &&
               (tally->draining == 0 || is_overdue(r))) {
        qb_log(LOG_NOTICE, "comparing all rows with the replicas for the switchover, "
                           "because no session shows that its replica has every write");
        handover->proofs.rows = ROWS_READING_ALL;
        wait_from(r, ovnha_now());
    }
}

static bool prove_replicas(struct resident *r)
{
    struct resident_handover *handover = &r->roles->handover;
    struct resident_proofs *proofs = &handover->proofs;

    if (!handover->barrier[0]) {
        qb_log(LOG_WARNING, "no switchover marker (barrier) was written: only this node "
                            "is known to have all writes");
        return true;
    }
    if (!begin_if_read_only(r)) {
        extend_wait(r, &(struct tally){0});
        return is_overdue(r);
    }
    struct tally tally = follow_replicas(r);

    extend_wait(r, &tally);
    choose_rows(r, &tally);
    if (is_overdue(r)) {
        return true;
    }
    if (proofs->rows == ROWS_READING_FEW || proofs->rows == ROWS_READING_ALL) {
        compute_digests(r);
        if (proofs->rows != ROWS_DONE) {
            return false;
        }
        tally = follow_replicas(r);
    }
    return tally.complete == tally.replicas ||
           (!handover->tails.known && tally.draining == 0);
}

/* If no node is promoted next, as when the cluster stops, final.json needs a digest, and
 * reading the rows delays no client.  The replicas have been judged without it. */
static bool awaits_final_digest(struct resident *r)
{
    struct resident_handover *handover = &r->roles->handover;
    struct resident_proofs *proofs = &handover->proofs;

    if (!proofs->began_at || proofs->rows == ROWS_DONE ||
        !ovnha_pacemaker_promotes_no_node(r) ||
        ovnha_deadline_passed(proofs->ends_by, ovnha_now()) ||
        ovnha_condition_hangs(ovnha_instance_facts(r))) {
        return false;
    }
    const enum ovnha_tristate is_read = ovnha_instance_summarize(
        r, &handover->reader, handover->barrier, &handover->tails);

    proofs->has_final_digest = is_read == OVNHA_YES;
    return is_read == OVNHA_UNKNOWN;
}

bool ovnha_proofs_gather(struct resident *r)
{
    return prove_replicas(r) && !awaits_final_digest(r);
}

void ovnha_proofs_end(struct resident *r)
{
    struct resident_handover *handover = &r->roles->handover;

    if (handover->proofs.began_at) {
        ovnha_text_copy(handover->completed_in, sizeof handover->completed_in,
                        ovnha_sync_record(r)->generation.uuid);
        json_decref(handover->drained);
        handover->drained =
            json_pack("{s:s,s:s,s:O}", "generation", handover->completed_in, "barrier",
                      handover->barrier, "attachments", handover->proofs.drained);
    }
    if (handover->proofs.has_final_digest) {
        take_digests(handover);
    }
    if (handover->tails.known) {
        ovnha_final_state_remember(r, handover->barrier, &handover->tails);
    }
    ovnha_proofs_reset(handover);
}

/*
 * On a replica.
 */

static void complete(struct resident *r, const char *barrier)
{
    struct resident_handover *handover = &r->roles->handover;

    ovnha_text_copy(handover->completed, sizeof handover->completed, barrier);
    ovnha_text_copy(handover->completed_in, sizeof handover->completed_in,
                    ovnha_instance_marks(r)[0].generation);
    ovnha_resident_tell(r);
}

static bool was_drained(const struct resident *r, const struct resident_drained *drained)
{
    const struct ovnha_attachments *own = ovnha_instance_attachments(r);

    for (size_t k = 0; k < own->n; k++) {
        if (strcmp(own->id[k], drained->attachment) == 0) {
            return strcmp(ovnha_instance_marks(r)[0].generation, drained->generation) ==
                   0;
        }
    }
    return false;
}

static bool can_compare(const struct resident *r, const struct resident_peer *peer)
{
    return peer->tails.known && peer->barrier[0] &&
           strcmp(peer->barrier, r->roles->handover.completed) != 0 &&
           (strcmp(peer->barrier, ovnha_instance_barrier_seen(r)) == 0 ||
            ovnha_resident_tails_are_all(&peer->tails));
}

void ovnha_proofs_answer(struct resident *r)
{
    struct resident_handover *handover = &r->roles->handover;
    const struct resident_peer *asking = NULL;

    for (size_t p = 0; p < ovnha_peers_count(r); p++) {
        const struct resident_peer *peer = ovnha_peers_at(r, p);

        if (was_drained(r, &peer->drained) &&
            strcmp(peer->drained.generation, handover->completed_in) != 0) {
            complete(r, peer->drained.barrier);
            ovnha_final_state_remember(r, handover->completed, NULL);
        }
        asking = can_compare(r, peer) ? peer : asking;
    }
    if (handover->handing_over) {
        return; /* the reader is in use */
    }
    if (!asking) {
        ovnha_summary_reader_reset(&handover->reader);
    } else if (ovnha_resident_holds_tails(r, &handover->reader, asking->barrier,
                                          &asking->tails) == OVNHA_YES) {
        complete(r, asking->barrier);
        ovnha_final_state_remember(r, asking->barrier, &asking->tails);
    }
}
