/* SPDX-License-Identifier: Apache-2.0 */
/* Records changes of the cluster, the replication state and this host as events. */
#include "journal_state.h"

#include <string.h>

#include <ovnha/text.h>

#include "agent/resident/membership.h"
#include "agent/resident/peers.h"
#include "agent/resident/takeover.h"

/* A node that was last heard earlier had no working daemon when it was lost. */
#define LOSS_MAX_MS 60000

static void note(struct resident *r, enum ovnha_event_kind kind, const char *subject)
{
    ovnha_journal_note(r, (struct ovnha_event){.kind = kind, .subject = subject});
}

/* Returns whether `*was` has changed. */
static bool update(bool *was, bool is)
{
    const bool has_changed = *was != is;

    *was = is;
    return has_changed;
}

/*
 * Other nodes.
 */

/* Corosync reports a loss seconds after the last heartbeat.  An unmanaged instance may
 * have continued without the cluster. */
static int64_t silence_ms(const struct resident_peer *peer)
{
    const int64_t ms = ovnha_now() - (peer->beat.at + BEAT_MS / 2);
    const enum ovnha_evidence evidence = peer->knowledge.evidence;
    const bool had_daemon =
        evidence == OVNHA_EVIDENCE_UNREACHABLE || evidence == OVNHA_EVIDENCE_HEARD;

    if (!had_daemon || peer->beat.is_unmanaged || ms > LOSS_MAX_MS) {
        return 0;
    }
    return ms > 0 ? ms : 1;
}

static bool has_stopped(enum ovnha_evidence evidence)
{
    return evidence == OVNHA_EVIDENCE_STOP_REPORTED ||
           evidence == OVNHA_EVIDENCE_STOP_RECORDED ||
           evidence == OVNHA_EVIDENCE_LEFT_CLUSTER;
}

static void note_departure(struct resident *r, const struct resident_peer *peer,
                           struct journal_peer *seen)
{
    if (has_stopped(peer->knowledge.evidence)) {
        note(r, OVNHA_EVENT_NODE_LEFT, peer->state.node);
    } else {
        ovnha_journal_note(r, (struct ovnha_event){.kind = OVNHA_EVENT_NODE_LOST,
                                                   .subject = peer->state.node,
                                                   .ms = silence_ms(peer)});
    }
    seen->awaits_fencing = true;
    seen->knew_fencing = peer->knowledge.knows_fencing;
    seen->fencing = peer->knowledge.fencing;
}

static void watch_member(struct resident *r, const struct resident_peer *peer,
                         struct journal_peer *seen)
{
    const struct ovnha_cluster_node *node =
        ovnha_nodes_find(ovnha_membership_nodes(r), peer->state.node);
    const enum ovnha_tristate was_member = seen->is_member;

    if (update(&seen->is_removed, peer->state.removed) && seen->is_removed) {
        note(r, OVNHA_EVENT_NODE_REMOVED, peer->state.node);
    }
    if (!node || !ovnha_membership_is_known(r)) {
        return;
    }
    seen->is_member =
        ovnha_resident_is_cluster_member(r, node->id) ? OVNHA_YES : OVNHA_NO;
    if (was_member == OVNHA_YES && seen->is_member == OVNHA_NO) {
        note_departure(r, peer, seen);
    } else if (was_member == OVNHA_NO && seen->is_member == OVNHA_YES) {
        note(r, OVNHA_EVENT_NODE_BACK, peer->state.node);
    }
}

/* A node can return before the CIB has shown its fencing.  The fencer's history, which is
 * read again then, still has it. */
static void watch_fencing(struct resident *r, const struct resident_peer *peer,
                          struct journal_peer *seen)
{
    const struct ovnha_node_knowledge *known = &peer->knowledge;
    const bool has_new_result =
        seen->knew_fencing && known->fencing && known->fencing != seen->fencing;

    if (known->evidence != OVNHA_EVIDENCE_FENCED && !has_new_result) {
        return;
    }
    if (update(&seen->awaits_fencing, false)) {
        note(r, OVNHA_EVENT_NODE_FENCED, peer->state.node);
    }
}

static void watch_daemon(struct resident *r, const struct resident_peer *peer,
                         struct journal_peer *seen)
{
    const enum ovnha_evidence before = seen->evidence;
    const bool was_running =
        before == OVNHA_EVIDENCE_HEARD || before == OVNHA_EVIDENCE_DAEMON_EXITED;

    seen->evidence = peer->knowledge.evidence;
    if (seen->evidence == before) {
        return;
    }
    if (seen->evidence == OVNHA_EVIDENCE_HEARD && update(&seen->lacks_daemon, false)) {
        note(r, OVNHA_EVENT_DAEMON_BACK, peer->state.node);
    } else if (was_running && seen->evidence == OVNHA_EVIDENCE_DAEMON_EXITED) {
        seen->lacks_daemon = true;
        note(r, OVNHA_EVENT_DAEMON_EXITED, peer->state.node);
    } else if (was_running && has_stopped(seen->evidence)) {
        seen->lacks_daemon = true;
        note(r, OVNHA_EVENT_INSTANCE_STOPPED, peer->state.node);
    }
}

/* Each generation begins with an in-sync set of its own. */
static void watch_replica(struct resident *r, const char *node, struct journal_peer *seen,
                          bool is_new_generation)
{
    const struct ovnha_repl_state *record = ovnha_sync_record(r);
    const bool has_joined =
        update(&seen->is_in_sync, ovnha_repl_is_current(record, node));
    const bool has_left = update(&seen->is_listed, ovnha_repl_is_listed(record, node));

    if (!ovnha_resident_is_recorded(r) || is_new_generation) {
        return;
    }
    if (has_joined && seen->is_in_sync) {
        note(r, OVNHA_EVENT_IN_SYNC, node);
    } else if (has_left && !seen->is_listed) {
        note(r, OVNHA_EVENT_OUT_OF_SYNC, node);
    }
}

static void watch_peers(struct resident *r, struct journal_watch *watch)
{
    const uint64_t generation = ovnha_sync_record(r)->generation.counter;

    for (size_t p = 0; p < ovnha_peers_count(r); p++) {
        const struct resident_peer *peer = ovnha_peers_at(r, p);

        watch_member(r, peer, &watch->peer[p]);
        watch_fencing(r, peer, &watch->peer[p]);
        watch_daemon(r, peer, &watch->peer[p]);
        watch_replica(r, peer->state.node, &watch->peer[p],
                      generation != watch->generation);
    }
    watch->generation = generation;
}

/*
 * This node.
 */

static void watch_quorum(struct resident *r, struct journal_watch *watch)
{
    if (update(&watch->lacks_quorum, ovnha_membership_quorate(r) == OVNHA_NO)) {
        note(r, watch->lacks_quorum ? OVNHA_EVENT_QUORUM_LOST : OVNHA_EVENT_QUORUM_BACK,
             "");
    }
}

/* The membership module tracks the session only where a promotion depends on it. */
static uint64_t find_witness_session(const struct resident *r)
{
    const uint64_t tracked = ovnha_membership_witness_session(r);
    const uint16_t port = ovnha_membership_nodes(r)->quorum.port;

    return tracked ? tracked
                   : r->cluster->ops->witness_session(r->cluster,
                                                      port ? port : OVNHA_WITNESS_PORT);
}

static void watch_witness(struct resident *r, struct journal_watch *watch)
{
    if (!ovnha_membership_nodes(r)->quorum.has_device ||
        !r->cluster->ops->witness_session) {
        return;
    }
    if (!ovnha_deadline_passed(watch->witness_due, ovnha_now())) {
        return;
    }
    const uint64_t before = watch->witness_session;

    watch->witness_due = ovnha_deadline_after(ovnha_now(), BEAT_MS);
    watch->witness_session = find_witness_session(r);
    const bool has_ended = before ? watch->witness_session != before
                                  : !watch->witness_session && !watch->lacks_witness;

    if (has_ended) {
        watch->lacks_witness = true;
        note(r, OVNHA_EVENT_WITNESS_LOST, "");
    }
    if (watch->witness_session && update(&watch->lacks_witness, false)) {
        note(r, OVNHA_EVENT_WITNESS_BACK, "");
    }
}

static void watch_carrier(struct resident *r, struct journal_watch *watch)
{
    const char *interface = ovnha_takeover_down_interface(r);

    if (update(&watch->lacks_carrier, interface[0])) {
        ovnha_journal_note(r, (struct ovnha_event){.kind = watch->lacks_carrier
                                                               ? OVNHA_EVENT_CARRIER_LOST
                                                               : OVNHA_EVENT_CARRIER_BACK,
                                                   .detail = interface});
    }
}

static void watch_servers(struct resident *r, struct journal_watch *watch)
{
    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        const bool is_hung = ovnha_instance_facts(r)->server[i].stalled == OVNHA_HUNG;

        if (update(&watch->is_hung[i], is_hung) && is_hung) {
            note(r, OVNHA_EVENT_SERVER_HUNG,
                 ovnha_instance_settings(r)->db[i].database->name);
        }
    }
}

static void watch_attempt(struct resident *r, struct journal_watch *watch)
{
    const struct ovnha_repl_state *record = ovnha_sync_record(r);

    if (strcmp(record->attempt_node, ovnha_instance_node(r)) != 0) {
        return;
    }
    if (strcmp(record->attempt.uuid, watch->attempt) != 0) {
        ovnha_text_copy(watch->attempt, sizeof watch->attempt, record->attempt.uuid);
        note(r, OVNHA_EVENT_ATTEMPT, "");
    }
}

/* The verdict explains why an outage lasts. */
static void watch_verdict(struct resident *r, struct journal_watch *watch)
{
    const struct ovnha_candidacy_verdict *verdict = &ovnha_decision(r)->verdict;
    const bool is_served = ovnha_resident_may_write(r) || ovnha_resident_serving_peer(r);
    const bool has_changed =
        verdict->candidacy != watch->candidacy || verdict->n_awaited != watch->n_awaited;

    if (is_served || !verdict->reason[0] || !has_changed) {
        return;
    }
    if (!ovnha_deadline_passed(ovnha_peers_settled_at(r), ovnha_now())) {
        return; /* the other daemons are about to report */
    }
    watch->candidacy = verdict->candidacy;
    watch->n_awaited = verdict->n_awaited;
    ovnha_journal_note(r, (struct ovnha_event){.kind = OVNHA_EVENT_VERDICT,
                                               .subject = verdict->candidacy == OVNHA_MAY
                                                              ? "can"
                                                              : "cannot",
                                               .detail = verdict->reason});
}

void ovnha_journal_watch(struct resident *r)
{
    if (!r->reporting->journal) {
        return;
    }
    struct journal_watch *watch = &r->reporting->journal->watch;

    if (update(&watch->lacks_corosync, ovnha_membership_lacks_corosync(r))) {
        note(r, OVNHA_EVENT_COROSYNC_LOST, "");
    }
    if (watch->lacks_corosync) {
        return;
    }
    watch_carrier(r, watch);
    watch_witness(r, watch);
    watch_peers(r, watch);
    watch_quorum(r, watch);
    watch_servers(r, watch);
    watch_verdict(r, watch);
    watch_attempt(r, watch);
}
