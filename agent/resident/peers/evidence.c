/* SPDX-License-Identifier: Apache-2.0 */
/* Passes the events that concern other nodes to protocol/liveness, and its result on. */
#include "private.h"

#include <stdio.h>
#include <string.h>

#include <qb/qblog.h>

#include <ovnha/text.h>

#include "agent/resident/membership.h"
#include "agent/resident/view.h"

/* While the fencer has no answer for a node, the pause between questions doubles. */
#define FENCER_FIRST_MS 250
#define FENCER_MAX_MS   8000

/*
 * The nodes that matter.
 */

/* A voter that this daemon has never heard needs an entry too. */
static void add_voters(struct resident *r, const struct ovnha_voters *voters)
{
    const char *own_id = ovnha_membership_voter_id(r);

    for (size_t i = 0; i < voters->n; i++) {
        const struct ovnha_voter *voter = &voters->voter[i];

        if (ovnha_voter_is(voter, ovnha_instance_node(r), own_id)) {
            continue;
        }
        /* The former disk of this node is no peer: the gates would await it by name. */
        if (strcmp(voter->node, ovnha_instance_node(r)) == 0) {
            continue;
        }
        if (ovnha_resident_peer(r, voter->node)) {
            continue;
        }
        struct resident_peer *peer = ovnha_resident_add_peer(r, voter->node);

        if (peer) {
            ovnha_text_copy(peer->state.id, sizeof peer->state.id, voter->id);
        }
    }
}

/* In format 1, and before the first promotion, every node votes. */
static void list_voters(const struct resident *r, struct ovnha_voters *voters)
{
    *voters = ovnha_sync_record(r)->voters;
    if (voters->n == 0) {
        ovnha_resident_all_nodes(r, voters);
    }
}

static void add_all_voters(struct resident *r)
{
    struct ovnha_voters voters;

    list_voters(r, &voters);
    add_voters(r, &voters);
    add_voters(r, &ovnha_sync_record(r)->before);
}

/* Whether a commit or a promotion can depend on the node. */
static bool matters(const struct resident *r, const struct resident_peer *peer)
{
    const struct ovnha_repl_state *record = ovnha_sync_record(r);
    const char *name = peer->state.node;
    struct ovnha_voters voters;

    list_voters(r, &voters);
    return strcmp(record->active, name) == 0 || ovnha_voters_find(&voters, name) ||
           ovnha_voters_find(&record->before, name);
}

/*
 * Corosync.
 */

/* A node whose name is not known yet may be any node. */
static bool all_are_named(const struct ovnha_cluster_nodes *nodes)
{
    for (size_t i = 0; i < nodes->n; i++) {
        const char *name = nodes->node[i].name;

        if (!name[0] || strncmp(name, "nodeid-", strlen("nodeid-")) == 0) {
            return false;
        }
    }
    return nodes->n > 0;
}

static bool is_removed(const struct resident *r, const struct resident_peer *peer)
{
    const struct ovnha_cluster_nodes *nodes = ovnha_membership_nodes(r);

    return all_are_named(nodes) && !ovnha_nodes_find(nodes, peer->state.node);
}

static bool may_be_member(const struct resident *r, const struct resident_peer *peer)
{
    const struct ovnha_cluster_node *node =
        ovnha_nodes_find(ovnha_membership_nodes(r), peer->state.node);

    if (!ovnha_membership_is_known(r)) {
        return true;
    }
    return node ? ovnha_resident_is_cluster_member(r, node->id) : !is_removed(r, peer);
}

/*
 * The result.
 */

static bool is_view_current(const struct resident *r)
{
    return ovnha_view(r)->read_at >= ovnha_membership_changed_at(r);
}

static bool outvotes_peer(const struct resident *r)
{
    return ovnha_membership_quorum_obstacle(r) == OVNHA_FOLLOWS_QUORUM &&
           ovnha_witness_outvotes_peer(ovnha_membership_witness(r));
}

static void judge(const struct resident *r, struct resident_peer *peer)
{
    const struct ovnha_node_membership membership = {
        .is_removed = is_removed(r, peer),
        .is_absent = !may_be_member(r, peer) && is_view_current(r),
        .is_outvoted = outvotes_peer(r)};
    const enum ovnha_evidence evidence =
        ovnha_liveness_judge(&peer->knowledge, &membership);

    if (evidence != peer->state.evidence) {
        qb_log(LOG_INFO, "%s %s", peer->state.node, ovnha_evidence_text(evidence));
    }
    peer->state.evidence = evidence;
    peer->state.removed = !peer->state.present && membership.is_removed;
}

static void judge_all(struct resident *r)
{
    for (size_t i = 0; i < r->peers->n_peers; i++) {
        judge(r, &r->peers->peer[i]);
    }
    ovnha_peers_save_knowledge(r);
}

bool ovnha_peers_instance_is_off(const struct resident *r, const char *node)
{
    const struct resident_peer *peer = ovnha_resident_peer(r, node);

    /* An unmanaged instance keeps serving without quorum, so it must be fenced. */
    if (!peer || peer->state.evidence == OVNHA_EVIDENCE_OUTVOTED) {
        return false;
    }
    return ovnha_evidence_liveness(peer->state.evidence) == OVNHA_LIVENESS_OFF;
}

const char *ovnha_peers_find_unsupported(const struct resident *r)
{
    for (size_t i = 0; i < r->peers->n_peers; i++) {
        const struct resident_peer *peer = &r->peers->peer[i];

        if (peer->state.evidence == OVNHA_EVIDENCE_UNSUPPORTED &&
            may_be_member(r, peer)) {
            return peer->state.node;
        }
    }
    return nullptr;
}

static bool is_unknown_voter(const struct resident *r, const struct resident_peer *peer)
{
    return ovnha_evidence_liveness(peer->state.evidence) == OVNHA_LIVENESS_UNKNOWN &&
           matters(r, peer);
}

json_t *ovnha_peers_unknown_to_json(const struct resident *r)
{
    json_t *nodes = json_object();

    for (size_t i = 0; i < r->peers->n_peers; i++) {
        const struct ovnha_partner *state = &r->peers->peer[i].state;

        if (is_unknown_voter(r, &r->peers->peer[i])) {
            json_object_set_new(nodes, state->node,
                                json_string(ovnha_evidence_text(state->evidence)));
        }
    }
    return nodes;
}

/*
 * The fencer.
 */

/* The peers only grow in number, so their indexes are the same in the parent. */
static enum ovnha_result ask_fencer(const struct ovnha_task_call *call)
{
    const struct resident *r = call->aux;
    struct resident_fencings *answer = call->data;
    json_t *fencings = r->cluster->ops->get_fencings(r->cluster, call->err);

    if (!fencings) {
        return OVNHA_ERR_UNAVAILABLE;
    }
    answer->n = r->peers->n_peers;
    for (size_t i = 0; i < answer->n; i++) {
        const char *name = r->peers->peer[i].state.node;
        char key[OVNHA_NODE_SIZE + sizeof OVNHA_CONFIRMED_SUFFIX];

        snprintf(key, sizeof key, "%s" OVNHA_CONFIRMED_SUFFIX, name);
        answer->id[i] = (uint32_t)json_integer_value(json_object_get(fencings, name));
        answer->is_confirmed[i] = json_is_true(json_object_get(fencings, key));
    }
    json_decref(fencings);
    return OVNHA_OK;
}

static void pause_fencer(struct resident_fencer *fencer)
{
    const int doubled = fencer->pause_ms ? 2 * fencer->pause_ms : FENCER_FIRST_MS;

    fencer->pause_ms = doubled < FENCER_MAX_MS ? doubled : FENCER_MAX_MS;
    fencer->again_at = ovnha_deadline_after(ovnha_now(), fencer->pause_ms);
}

static void take_fencing(struct resident *r, struct resident_peer *peer, uint32_t id)
{
    if (id != peer->knowledge.fencing) {
        peer->status_since = ovnha_now();
        (void)ovnha_view_await_since(r, peer->status_since);
    }
    ovnha_liveness_fencing_read(&peer->knowledge, id);
}

static void take_fencings(void *aux)
{
    struct resident *r = aux;
    struct resident_fencer *fencer = &r->peers->fencer;
    struct ovnha_task_outcome outcome;
    struct resident_fencings answer;

    if (!ovnha_task_take(&fencer->task, &outcome, &answer)) {
        return;
    }
    const bool has_failed = outcome.result != OVNHA_OK;

    if (has_failed && !fencer->has_failed) {
        qb_log(LOG_WARNING, "cannot read the fencing history: %s", outcome.err.text);
    }
    fencer->has_failed = has_failed;
    pause_fencer(fencer);
    for (size_t i = 0; i < answer.n && !has_failed; i++) {
        take_fencing(r, &r->peers->peer[i], answer.id[i]);
        ovnha_liveness_confirmation_read(&r->peers->peer[i].knowledge,
                                         answer.is_confirmed[i]);
    }
    ovnha_resident_wake(r);
}

static bool wants_fencings(const struct resident *r)
{
    for (size_t i = 0; i < r->peers->n_peers; i++) {
        const struct resident_peer *peer = &r->peers->peer[i];

        if (ovnha_liveness_wants_fencing(&peer->knowledge) && matters(r, peer)) {
            return true;
        }
    }
    return false;
}

static void keep_asking_fencer(struct resident *r)
{
    static const struct ovnha_task_class task = {.name = "ovnha-fencings",
                                                 .run = ask_fencer,
                                                 .data_size =
                                                     sizeof(struct resident_fencings)};
    struct resident_fencer *fencer = &r->peers->fencer;

    if (!wants_fencings(r)) {
        fencer->again_at = fencer->pause_ms = 0;
        return;
    }
    if (ovnha_view_has_failed(r) || ovnha_task_is_pending(&fencer->task)) {
        return;
    }
    if (!ovnha_deadline_passed(fencer->again_at, ovnha_now())) {
        return;
    }
    if (ovnha_task_start_watched(&fencer->task, &task, r, r->loop, QB_LOOP_HIGH,
                                 take_fencings, NULL) != OVNHA_OK) {
        pause_fencer(fencer);
    }
}

bool ovnha_peers_awaits_evidence(const struct resident *r)
{
    if (ovnha_view(r)->is_slow) {
        return true;
    }
    for (size_t i = 0; i < r->peers->n_peers; i++) {
        const struct resident_peer *peer = &r->peers->peer[i];

        if (is_unknown_voter(r, peer) && ovnha_liveness_wants_fencing(&peer->knowledge)) {
            return true;
        }
    }
    return false;
}

/*
 * Events.
 */

void ovnha_peers_note_heard(struct resident *r, struct resident_peer *peer)
{
    ovnha_liveness_heard(&peer->knowledge, peer->state.leaves);
    judge_all(r);
}

void ovnha_peers_note_refused(struct resident *r, struct resident_peer *peer)
{
    ovnha_liveness_refused(&peer->knowledge);
    judge_all(r);
}

void ovnha_peers_note_lost(struct resident *r, struct resident_peer *peer,
                           bool has_exited)
{
    ovnha_liveness_lost(&peer->knowledge, has_exited);
    peer->status_since = ovnha_now();
    judge_all(r);
}

void ovnha_peers_note_probe(struct resident *r, bool has_answered)
{
    const struct resident_peer *active = ovnha_peers_active(r);

    if (!active) {
        return;
    }
    struct ovnha_node_knowledge *knowledge =
        &r->peers->peer[active - r->peers->peer].knowledge;

    if (has_answered) {
        ovnha_liveness_answered(knowledge);
    } else {
        ovnha_liveness_found_closed(knowledge);
    }
    judge_all(r);
}

const char *ovnha_peers_falsely_fenced(const struct resident *r)
{
    const struct resident_peer *active = ovnha_peers_active(r);

    if (!active || active->knowledge.evidence != OVNHA_EVIDENCE_FALSE_FENCING) {
        return "";
    }
    return ovnha_evidence_is_final(active->state.evidence) ? "" : active->state.node;
}

/* A read that began before the node was lost may describe an earlier absence. */
static void take_status(const struct resident *r, struct resident_peer *peer)
{
    const ovnha_msec read_at = ovnha_view(r)->read_at;
    const char *name = peer->state.node;
    const struct resident_view_node node = ovnha_view_node(r, name);

    if (ovnha_view_has_failed(r)) {
        ovnha_liveness_status_failed(&peer->knowledge);
        return;
    }
    if (!node.name[0] || read_at < peer->status_since) {
        return;
    }
    enum ovnha_tristate is_member = OVNHA_UNKNOWN;

    if (is_view_current(r)) {
        is_member = may_be_member(r, peer) ? OVNHA_YES : OVNHA_NO;
    }
    peer->status_since = read_at + 1;
    ovnha_liveness_status_read(&peer->knowledge, &node.status, is_member,
                               strcmp(ovnha_sync_record(r)->active, name) == 0);
}

static bool has_unknown_voter(const struct resident *r)
{
    for (size_t i = 0; i < r->peers->n_peers; i++) {
        if (is_unknown_voter(r, &r->peers->peer[i])) {
            return true;
        }
    }
    return false;
}

void ovnha_peers_gather_evidence(struct resident *r)
{
    add_all_voters(r);
    for (size_t i = 0; i < r->peers->n_peers; i++) {
        struct resident_peer *peer = &r->peers->peer[i];

        ovnha_liveness_record_stored(&peer->knowledge, peer->state.node,
                                     ovnha_sync_record(r));
        take_status(r, peer);
    }
    judge_all(r);
    keep_asking_fencer(r);
    if (has_unknown_voter(r)) {
        ovnha_view_refresh(r);
    }
}

void ovnha_peers_recall_evidence(struct resident *r)
{
    add_all_voters(r);
    ovnha_peers_load_knowledge(r);
}
