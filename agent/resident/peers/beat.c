/* SPDX-License-Identifier: Apache-2.0 */
/* The beat: once a second helpers tell each other what a standstill would hide.
 *
 * A replica says over which streams it replicates, and how far its servers have read
 * them; the active compares that with what its own have sent, and strikes out who does
 * not keep up (progress.h).  It says so in its beat, too, so that the replica withdraws
 * even if that cannot be recorded.  A replica withdraws by itself when its attachment has
 * ended and nobody records that (withdrawal.h).
 *
 * Beats live in memory only.  One that cannot be sent at once is left out. */

#include "private.h"

#include <limits.h>
#include <string.h>

#include <qb/qblog.h>

#include <ovnha/condition.h>
#include <ovnha/log_line.h>
#include <ovnha/text.h>

#include "agent/resident/instance.h"
#include "agent/resident/membership.h"
#include "agent/resident/view.h"

/*
 * The own streams, as a replica.
 */

/* The one that was there before is looked at first: a search walks all connections. */
static enum ovnha_result sample_stream(const struct resident *r, size_t i,
                                       struct resident_stream *stream,
                                       struct ovnha_err *err)
{
    struct ovnha_stream_position position = {.found = false};
    enum ovnha_result result = OVNHA_OK;

    *stream = r->peers->beat.stream[i];
    if (stream->name[0] && !stream->is_fed) {
        result = ovnha_stream_look(stream->name, false, &position, err);
    }
    if (result == OVNHA_OK && !position.found) {
        result = ovnha_peers_search_stream(r, i, stream, err);
        if (stream->is_fed) {
            return result; /* the kernel's count includes what the feeder still holds */
        }
        if (result == OVNHA_OK && stream->name[0]) {
            result = ovnha_stream_look(stream->name, false, &position, err);
        }
    }
    stream->read = position.read;
    return result;
}

bool ovnha_peers_owes_streams(const struct resident *r)
{
    if (ovnha_peers_waiting_gate(r)) {
        return true;
    }
    if (!ovnha_synchronous_is_on(r) || !ovnha_instance_attachment(r)[0] ||
        ovnha_deadline_passed(ovnha_instance_attached_at(r) + BEAT_MS, ovnha_now())) {
        return false;
    }
    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        if (!r->peers->beat.stream[i].name[0]) {
            return true;
        }
    }
    return false;
}

/* Whether the active node is read-only, and waits to hear how far this replica has read. */
static bool owes_positions(const struct resident *r)
{
    const struct resident_peer *active = ovnha_peers_active(r);

    return ovnha_instance_attachment(r)[0] && active && active->barrier[0] &&
           !active->beat.serves;
}

static bool is_due(const struct resident *r)
{
    return ovnha_deadline_passed(r->peers->beat.due, ovnha_now());
}

void ovnha_resident_sample_streams(struct resident *r)
{
    const bool is_backup = ovnha_instance_condition(r) == OVNHA_COPY_BACKUP;
    struct ovnha_err err;

    ovnha_periods_sample(r, is_due(r));
    if (!is_due(r) && !r->peers->beat.sessionless && !ovnha_peers_owes_streams(r) &&
        !owes_positions(r)) {
        return;
    }
    r->peers->beat.sessionless = false;
    /* While one server is busy loading, the others still report their progress. */
    r->peers->beat.sampled =
        is_backup || (ovnha_instance_condition(r) == OVNHA_COPY_SILENT &&
                      ovnha_instance_facts(r)->memory.role == OVNHA_ROLE_BACKUP);
    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs && r->peers->beat.sampled;
         i++) {
        if (sample_stream(r, i, &r->peers->beat.sample[i], &err) != OVNHA_OK) {
            qb_log(LOG_DEBUG, "%s", err.text);
            r->peers->beat.sampled = false;
        }
        r->peers->beat.sessionless =
            r->peers->beat.sessionless || !r->peers->beat.sample[i].name[0];
    }
    r->peers->beat.sessionless =
        r->peers->beat.sessionless && r->peers->beat.sampled && is_backup;
}

/* The next look at the servers begins a new one. */
static void end_attachment(struct resident *r, const char *why)
{
    if (ovnha_instance_attachment(r)[0]) {
        qb_log(LOG_NOTICE, OVNHA_LINE_DETACHED, ovnha_instance_attachment(r), why);
        ovnha_instance_attachment_ended(r);
        ovnha_resident_tell(r);
    }
}

/* A server that does not answer is where it was when it last did. */
static bool replicates_nothing(const struct resident *r)
{
    const enum ovnha_condition condition = ovnha_instance_condition(r);

    return condition == OVNHA_COPY_ACTIVE || condition == OVNHA_COPY_SELF_PROMOTED ||
           condition == OVNHA_COPY_STOPPED;
}

/* What was sampled before the look counts once the servers have answered that: by then
 * they have committed what they had read.  sync-status goes on to show a session that is
 * gone, and does not show that another one took its place; its stream does.
 * Returns whether a position has changed. */
static bool take_sample(struct resident *r)
{
    const size_t n = ovnha_instance_settings(r)->n_dbs;
    bool has_read = false;

    if (replicates_nothing(r)) {
        memset(r->peers->beat.stream, 0, sizeof r->peers->beat.stream);
    }
    for (size_t i = 0; i < n && r->peers->beat.sampled; i++) {
        const char *before = r->peers->beat.stream[i].name;

        if (!ovnha_instance_facts(r)->server[i].answered) {
            continue;
        }
        if (before[0] && strcmp(before, r->peers->beat.sample[i].name) != 0) {
            end_attachment(r, "the replication connection was closed");
        }
        /* After an error, a server keeps reading but discards the updates.  The attachment
         * outlasts that while another server is silent. */
        if (ovnha_instance_attachment(r)[0] &&
            ovnha_instance_facts(r)->server[i].sync.link != OVNHA_LINK_REPLICATING) {
            continue;
        }
        has_read = has_read || r->peers->beat.stream[i].read != r->peers->beat.sample[i].read;
        r->peers->beat.stream[i] = r->peers->beat.sample[i];
    }
    return has_read;
}

/*
 * Withdrawing.
 */

/* A daemon that has lost its cluster proxy cannot report that its servers have stopped
 * accepting writes, so its node uses an attribute. */
static void check_absent_active(struct resident *r)
{
    const struct ovnha_repl_state *record = ovnha_sync_record(r);

    if (!r->peers->beat.withdrawal.beats || !r->context->invocation->proxied ||
        !ovnha_resident_peer(r, record->active) || ovnha_resident_is_there(r, record->active)) {
        return;
    }
    struct resident_peer *active = ovnha_resident_add_peer(r, record->active);

    if (strcmp(ovnha_view_node(r, record->active).ended, record->generation.uuid) == 0) {
        active->beat.serves = active->beat.measures = false;
    }
    ovnha_view_refresh(r);
}

static void count_own_beat(struct resident *r)
{
    const struct resident_peer *active = ovnha_peers_active(r);
    struct ovnha_withdrawal *withdrawal = &r->peers->beat.withdrawal;
    struct ovnha_own_beat_facts facts = {
        .now = ovnha_now(),
        .beat_ms = BEAT_MS,
        .max_lag_ms = ovnha_resident_stall_limit(r),
        .entry = ovnha_sync_own_entry(r),
        .attachment = ovnha_instance_attachment(r),
        .untracked_at = ovnha_decision(r)->holder_untracked_at};

    if (active) {
        /* The group reports a lost node before it delivers this node's next heartbeat.
         * The quorum service's report can be read after both. */
        facts.is_member = ovnha_resident_is_cluster_member(r, active->nodeid) &&
                          active->knowledge.evidence != OVNHA_EVIDENCE_UNREACHABLE;
        facts.serves = active->beat.serves || active->beat.measures;
        facts.is_gated = active->beat.gated;
        facts.lag_ms = active->beat.lag_ms;
    }
    if (ovnha_withdrawal_is_due(withdrawal, &facts)) {
        ovnha_sync_withdraw(r, withdrawal->attachment, OVNHA_WITHDRAWN_DISCONNECTED);
    }
}

/* The active struck this copy out while it was attached: what it reads from now on has
 * to be confirmed. */
static void notice_exclusion(struct resident *r)
{
    const struct ovnha_repl_state *record = ovnha_sync_record(r);
    const char *self = ovnha_instance_node(r);
    const char *attachment = ovnha_instance_attachment(r);
    const bool is_member =
        attachment[0] && ovnha_repl_lists_attachment(record, self, attachment);

    if (r->peers->beat.was_member && !ovnha_repl_is_listed(record, self)) {
        end_attachment(r, "the active node removed this replica from the in-sync set");
    } else if (ovnha_repl_is_lagging(record, self) &&
               ovnha_lag_same_id(ovnha_repl_entry(record, self), attachment)) {
        end_attachment(r, "the active node has recorded this replica as disconnected");
    }
    r->peers->beat.was_member = is_member;
}

/*
 * Who keeps up, as the active.
 */

static void step(const struct resident *r, struct resident_peer *peer, size_t i,
                 ovnha_msec now)
{
    struct resident_stream *told = &peer->beat.stream[i];
    struct ovnha_progress *progress = &peer->beat.progress[i];
    struct ovnha_stream_position position;
    struct ovnha_err err;

    if (strcmp(peer->beat.tracked[i], told->name) != 0) {
        ovnha_text_copy(peer->beat.tracked[i], OVNHA_STREAM_SIZE, told->name);
        ovnha_progress_begin(progress, now);
        peer->beat.backlog[i].n = 0;
    }
    if (!told->name[0]) {
        return;
    }
    if (ovnha_peers_look_at_stream(r, i, told->name, &position, &err) != OVNHA_OK) {
        qb_log(LOG_DEBUG, "%s", err.text);
        return;
    }
    const struct ovnha_progress_look look = {
        .found = position.found,
        .sent = position.sent,
        .backlogged = position.backlogged,
        .read = told->read,
        .silent = !ovnha_instance_facts(r)->server[i].answered && !position.unconfirmed};
    const ovnha_msec passed = now - progress->looked_at;

    if (look.found) {
        ovnha_backlog_step(
            &peer->beat.backlog[i],
            look.backlogged && !look.silent ? OVNHA_POSITION_UNKNOWN : look.sent,
            look.read,
            passed < OVNHA_PROGRESS_PAUSE_MS ? passed : OVNHA_PROGRESS_PAUSE_MS);
    }
    ovnha_progress_step(progress, &look, now);
}

/* `progress` starts again at each mark that a slow replica reaches; the backlog does not
 * count while the stream is missing. */
static ovnha_msec behind_ms(const struct resident *r, const struct resident_peer *peer,
                            bool with_rebuilt)
{
    ovnha_msec ms = 0;

    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        const ovnha_msec late = peer->beat.progress[i].late;
        const ovnha_msec age = ovnha_backlog_age(&peer->beat.backlog[i]);

        if (with_rebuilt || ovnha_peers_lag_effect(r, i) != OVNHA_LAG_LOWERS) {
            ms = late > ms ? late : ms;
            ms = age > ms ? age : ms;
        }
    }
    return ms;
}

static bool a_replica_keeps_up(const struct resident *r)
{
    for (size_t i = 0; i < r->peers->n_peers; i++) {
        const struct ovnha_partner *peer = &r->peers->peer[i].state;
        const bool is_attached =
            ovnha_repl_lists_attachment(ovnha_sync_record(r), peer->node, peer->attachment);

        if (is_attached && peer->present && !peer->slow && !ovnha_decision(r)->is_impeded[i]) {
            return true;
        }
    }
    return false;
}

/* A large max_lag must not let Pacemaker choose a stalled replica over a better one.  In
 * synchronous mode, the unread part of a gated stream contains no acknowledged write. */
static void note_lateness(const struct resident *r, struct resident_peer *peer)
{
    const bool is_held = ovnha_synchronous_is_on(r) && peer->state.within_lag;
    const bool late =
        (behind_ms(r, peer, false) >= ovnha_resident_stall_limit(r) && !is_held) ||
        (behind_ms(r, peer, true) >= OVNHA_PROGRESS_LIMIT_MS && a_replica_keeps_up(r));

    if (late != peer->state.late) {
        qb_log(late ? LOG_WARNING : LOG_NOTICE, OVNHA_LINE_PEER_READS, peer->state.node,
               late ? "has stopped reading the replication stream"
                    : "has resumed reading the replication stream");
        peer->state.late = late;
    }
}

static void watch_peers(struct resident *r)
{
    const ovnha_msec now = ovnha_now();

    for (size_t i = 0; i < r->peers->n_peers; i++) {
        struct resident_peer *peer = &r->peers->peer[i];

        if (ovnha_resident_may_acknowledge(r) && peer->state.present) {
            for (size_t db = 0; db < ovnha_instance_settings(r)->n_dbs; db++) {
                step(r, peer, db, now);
            }
        } else {
            memset(peer->beat.tracked, 0, sizeof peer->beat.tracked);
            memset(peer->beat.progress, 0, sizeof peer->beat.progress);
            memset(peer->beat.backlog, 0, sizeof peer->beat.backlog);
            peer->state.late = false;
        }
        peer->state.slow = behind_ms(r, peer, true) >= SLOW_MS;
    }
    for (size_t i = 0; i < r->peers->n_peers; i++) {
        note_lateness(r, &r->peers->peer[i]);
    }
}

/*
 * Telling and hearing.
 */

void ovnha_resident_beat(struct resident *r)
{
    const bool is_beat = is_due(r);

    notice_exclusion(r);
    ovnha_resident_measure_lag(r, is_beat);
    ovnha_periods_run(r);
    ovnha_peers_time_late_rounds(r);
    if (is_beat) {
        r->peers->beat.due = ovnha_deadline_after(ovnha_now(), BEAT_MS);
        take_sample(r);
        watch_peers(r);
        ovnha_resident_tell_beat(r);
        ovnha_peers_save_lags(r);
    } else if (ovnha_peers_owes_streams(r) && r->peers->beat.sampled &&
               ovnha_peers_streams_differ(r)) {
        take_sample(r);
        ovnha_resident_tell_beat(r);
    } else if (owes_positions(r) && take_sample(r)) {
        ovnha_resident_tell_beat(r);
    }
    ovnha_resident_turn_by(r, r->peers->beat.due);
}

/* Version 1.4.0 shows durable mode only by reporting a flush. */
static void take_durability(struct resident *r, size_t p, const json_t *beat)
{
    struct resident_peer_beat *known = &r->peers->peer[p].beat;
    const json_t *durable = json_object_get(beat, "durable");
    const bool is_flushed = json_is_true(json_object_get(beat, "flushed"));

    if (is_flushed) {
        ovnha_peers_note_flushed(r, p);
    }
    if (durable) {
        known->durable = (unsigned)json_integer_value(durable);
    } else if (is_flushed) {
        known->durable = UINT_MAX;
    } else if (known->durable != UINT_MAX) {
        known->durable = 0;
    }
}

/* Returns true if a connection has changed. */
static bool take_streams(struct resident_peer *peer, json_t *streams)
{
    struct resident_stream before[OVNHA_DB_MAX];
    bool changed = false;

    memcpy(before, peer->beat.stream, sizeof before);
    memset(peer->beat.stream, 0, sizeof peer->beat.stream);
    for (size_t i = 0; i < json_array_size(streams) && i < OVNHA_DB_MAX; i++) {
        const char *name;
        json_int_t read;

        if (json_unpack(json_array_get(streams, i), "[s,I]", &name, &read) == 0) {
            ovnha_text_copy(peer->beat.stream[i].name, OVNHA_STREAM_SIZE, name);
            peer->beat.stream[i].read = (uint64_t)read;
            changed = changed || strcmp(before[i].name, name) != 0;
        }
    }
    return changed;
}

/* An attachment that was not confirmed yet needs no other one to be. */
static void take_lateness(struct resident *r, json_t *late)
{
    const char *attachment =
        json_string_value(json_object_get(late, ovnha_instance_node(r)));
    const bool is_lagging =
        ovnha_repl_is_lagging(ovnha_sync_record(r), ovnha_instance_node(r));

    if (attachment && ovnha_instance_is_confirmed(r) &&
        strcmp(attachment, ovnha_instance_attachment(r)) == 0) {
        /* Only one withdrawal is remembered, and a lagging entry is the one that counts. */
        ovnha_sync_withdraw(r, is_lagging ? ovnha_sync_own_entry(r) : attachment,
                            OVNHA_WITHDRAWN_LATE);
        end_attachment(r, ovnha_withdrawal_explain(OVNHA_WITHDRAWN_LATE));
    }
}

/* Takes the members of a heartbeat that concern a role change. */
static void take_role(struct resident *r, struct resident_peer *peer, const json_t *beat)
{
    const bool serves = json_is_true(json_object_get(beat, "serves"));
    const bool holds_role =
        serves || json_is_true(json_object_get(beat, "forgotten-role"));
    const bool changes_ports = json_is_true(json_object_get(beat, "changes-ports"));
    const bool has_rival = json_is_true(json_object_get(beat, "rival"));
    const uint64_t claim = (uint64_t)json_integer_value(json_object_get(beat, "claim"));

    if ((serves && !peer->beat.serves) || holds_role != peer->beat.holds_role ||
        changes_ports != peer->beat.changes_ports || has_rival != peer->beat.has_rival ||
        claim != peer->beat.claim) {
        ovnha_resident_wake(r);
    }
    peer->beat.at = ovnha_now();
    peer->beat.serves = serves;
    peer->beat.has_address = json_is_true(json_object_get(beat, "has-address"));
    peer->beat.clients_wait = json_is_true(json_object_get(beat, "clients-wait"));
    peer->beat.holds_role = holds_role;
    peer->beat.changes_ports = changes_ports;
    peer->beat.is_unmanaged = json_is_true(json_object_get(beat, "unmanaged"));
    peer->beat.has_rival = has_rival;
    peer->beat.claim = claim;
}

static void take_proof(struct resident *r, struct resident_peer *peer, const json_t *beat)
{
    const bool asks = json_is_true(json_object_get(beat, "asks-proof"));
    const bool lacks_proof = !json_is_true(json_object_get(beat, "proof"));

    if (asks != peer->beat.asks_for_proofs || (peer->beat.lacks_proof && !lacks_proof)) {
        ovnha_resident_wake(r);
    }
    peer->beat.asks_for_proofs = asks;
    peer->beat.lacks_proof = lacks_proof;
}

bool ovnha_resident_hear_beat(struct resident *r, uint32_t nodeid, json_t *message)
{
    json_t *beat = json_object_get(message, "beat"), *streams, *late;
    json_int_t at;
    int serves;

    if (!beat) {
        return false;
    }
    if (json_unpack(beat, "{s:I,s:b,s:o,s:o}", "at", &at, "serves", &serves, "streams",
                    &streams, "late", &late) != 0) {
        qb_log(LOG_WARNING, "ignoring an invalid heartbeat from node %u", nodeid);
        return true;
    }
    if (nodeid == r->peers->group->self) {
        r->peers->beat.silent_at = ovnha_peers_silent_at(r);
        r->peers->beat.unheard_since = 0;
        r->peers->beat.heard_at = ovnha_now();
        /* One that lay about says nothing of the membership as it is now. */
        if (!ovnha_deadline_passed(at + BEAT_MS, ovnha_now())) {
            check_absent_active(r);
            count_own_beat(r);
        }
        return true;
    }
    for (size_t i = 0; i < r->peers->n_peers; i++) {
        struct resident_peer *peer = &r->peers->peer[i];

        if (peer->nodeid == nodeid) {
            const json_t *lag =
                json_object_get(json_object_get(beat, "lag"), ovnha_instance_node(r));
            const json_t *failure = json_object_get(beat, "failure");

            take_role(r, peer, beat);
            take_proof(r, peer, beat);
            peer->beat.counter = ovnha_sync_record(r)->generation.counter;
            peer->beat.measures = lag != NULL;
            peer->beat.lag_ms = json_integer_value(lag);
            ovnha_peers_take_missing(r, peer, beat);
            ovnha_peers_take_late_rounds(r, peer, beat);
            take_durability(r, i, beat);
            peer->beat.ineligible = json_is_true(json_object_get(beat, "ineligible"));
            peer->beat.failed_turn = (uint32_t)json_integer_value(json_object_get(beat, "failed"));
            if (json_is_integer(failure)) {
                peer->beat.failure = json_integer_value(failure);
            }
            peer->beat.gated = json_is_true(json_object_get(beat, "gated"));
            peer->beat.outdated = json_is_true(
                json_object_get(json_object_get(beat, "outdated"), ovnha_instance_node(r)));
            peer->beat.northd_cold = json_is_true(json_object_get(beat, "northd-cold"));
            if (json_is_true(json_object_get(beat, "busy"))) {
                peer->beat.busy_at = ovnha_now();
            }
            peer->beat.storing_until = json_is_true(json_object_get(beat, "storing"))
                                           ? ovnha_deadline_after(ovnha_now(), OVNHA_HUNG_MS)
                                           : 0;
            ovnha_peers_take_sources(r, peer, beat);
            ovnha_peers_take_listeners(peer, json_object_get(beat, "listeners"));
            if (take_streams(peer, streams) && ovnha_synchronous_is_on(r)) {
                ovnha_resident_wake(r);
            }
            if (strcmp(peer->state.node, ovnha_sync_record(r)->active) == 0) {
                take_lateness(r, late);
                ovnha_peers_take_table_tls(r, beat);
                ovnha_periods_hear(r, json_object_get(beat, "writes"));
                r->peers->beat.withdrawal.beats =
                    lag ? 0 : r->peers->beat.withdrawal.beats;
            }
        }
    }
    return true;
}

void ovnha_peers_membership_changed(struct resident *r)
{
    for (size_t i = 0; i < r->peers->n_peers; i++) {
        if (!ovnha_resident_is_cluster_member(r, r->peers->peer[i].nodeid)) {
            r->peers->peer[i].beat.serves = r->peers->peer[i].beat.measures = false;
        }
    }
}
