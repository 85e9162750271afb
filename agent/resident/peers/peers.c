/* SPDX-License-Identifier: Apache-2.0 */
/* The state of the peers module, and access to it. */
#include "private.h"

#include <assert.h>
#include <string.h>

#include "agent/resident/instance.h"
#include "agent/resident/membership.h"
#include "agent/resident/roles.h"
#include "agent/resident/storage.h"
#include "agent/resident/view.h"
#include "libovnha/protocol/majority.h"

/* Longer than the gap between two heartbeats. */
#define HEARD_MS 1600

void ovnha_peers_destroy(struct resident_peers *peers)
{
    json_decref(peers->periods.report);
    ovnha_task_abandon(&peers->periods.task);
    json_decref(peers->beat.told);
    ovnha_task_kill(&peers->fencer.task);
    json_decref(peers->saved_knowledge);
    json_decref(peers->sources.own);
    json_decref(peers->sources.noted);
    json_decref(peers->earlier_lags);
    for (size_t i = 0; i < OVNHA_DB_MAX; i++) {
        json_decref(peers->gate_answer[i].status);
    }
    for (size_t p = 0; p < peers->n_peers; p++) {
        ovnha_resident_tails_clear(&peers->peer[p].tails);
    }
}

size_t ovnha_peers_count(const struct resident *r)
{
    return r->peers->n_peers;
}

const struct resident_peer *ovnha_peers_at(const struct resident *r, size_t i)
{
    assert(i < r->peers->n_peers);
    return &r->peers->peer[i];
}

bool ovnha_peers_has_left(const struct resident *r, const char *node)
{
    const struct resident_peer *peer = ovnha_resident_peer(r, node);

    return peer && peer->nodeid && !ovnha_membership_lacks_corosync(r) &&
           !ovnha_resident_is_cluster_member(r, peer->nodeid);
}

bool ovnha_peers_have_barrier(const struct resident *r, const struct ovnha_members *nodes,
                              const char *barrier)
{
    for (size_t i = 0; i < nodes->n; i++) {
        const char *node = nodes->member[i].node;
        const struct resident_peer *peer = ovnha_resident_peer(r, node);
        const bool has_barrier = peer && strcmp(peer->barrier_seen, barrier) == 0;

        if (!has_barrier && strcmp(node, ovnha_instance_node(r)) != 0) {
            return false;
        }
    }
    return true;
}

bool ovnha_peers_can_commit(const struct resident *r, const struct ovnha_voters *voters)
{
    size_t n = 0;

    for (size_t i = 0; i < ovnha_peers_count(r); i++) {
        const struct resident_peer *peer = ovnha_peers_at(r, i);

        n += peer->state.present && peer->votes &&
             ovnha_voters_find(voters, peer->state.node);
    }
    return 2 * n > voters->n;
}

bool ovnha_peers_can_commit_record(const struct resident *r,
                                   const struct ovnha_repl_state *record)
{
    return ovnha_peers_can_commit(r, &record->voters) &&
           (record->before.n == 0 || ovnha_peers_can_commit(r, &record->before));
}

struct ovnha_group *ovnha_peers_group(const struct resident *r)
{
    return r->peers->group;
}

ovnha_msec ovnha_peers_settled_at(const struct resident *r)
{
    return r->peers->settled_at;
}

bool ovnha_peers_told_serving(const struct resident *r)
{
    return r->peers->told_serving;
}

const struct resident_stream *ovnha_peers_own_stream(const struct resident *r, size_t i)
{
    return &r->peers->beat.stream[i];
}

uint64_t ovnha_peers_stamp(const struct resident *r, size_t i)
{
    const struct ovnha_settings *settings = ovnha_instance_settings(r);

    return ovnha_client_stamp(&r->peers->stamp[i], ovnha_storage_file(r, i),
                              settings->db[i].database, settings->resource);
}

bool ovnha_peers_lacks_stream(const struct resident *r)
{
    return r->peers->beat.sessionless;
}

bool ovnha_peer_was_heard_lately(const struct resident_peer *peer)
{
    return peer->beat.at && !ovnha_deadline_passed(peer->beat.at + HEARD_MS, ovnha_now());
}

/* A node of another history can neither vote nor be promoted in this one. */
void ovnha_peers_set_relation(struct resident *r, size_t i, enum ovnha_relation relation)
{
    assert(i < r->peers->n_peers);
    struct resident_peer *peer = &r->peers->peer[i];
    const bool lacks_state = peer->looked && !ovnha_repl_exists(&peer->state.kept) &&
                             !peer->report.unreadable[0];

    peer->report.relation = relation;
    peer->state.blank =
        peer->state.present && (lacks_state || relation != OVNHA_RELATION_SAME);
}

void ovnha_peers_expect_reports(struct resident *r, int ms)
{
    r->peers->settled_at = ovnha_deadline_after(ovnha_now(), ms);
}

bool ovnha_peers_voter_is_storing(const struct resident *r)
{
    for (size_t i = 0; i < r->peers->n_peers; i++) {
        const struct resident_peer *peer = &r->peers->peer[i];

        if (peer->state.present &&
            ovnha_voters_find_id(&ovnha_sync_record(r)->voters, peer->state.id) &&
            !ovnha_deadline_passed(peer->beat.storing_until, ovnha_now())) {
            return true;
        }
    }
    return false;
}

const char *ovnha_peers_find_claimant(const struct resident *r)
{
    for (size_t i = 0; i < r->peers->n_peers; i++) {
        const struct resident_peer *peer = &r->peers->peer[i];

        if (peer->state.present && peer->beat.claim &&
            peer->beat.claim == ovnha_sync_record(r)->generation.counter) {
            return peer->state.node;
        }
    }
    return NULL;
}

/* A successor's daemon is absent for a moment when a reload replaces it. */
static bool needs_vote(const struct resident *r, const struct ovnha_voters *voters)
{
    struct ovnha_tally tally = {.members = voters->n};
    bool has_successor = false;

    for (size_t i = 0; i < voters->n; i++) {
        const char *node = voters->voter[i].node;
        const struct resident_peer *peer = ovnha_resident_peer(r, node);

        if (peer && !peer->state.leaves &&
            ovnha_resident_is_cluster_member(r, peer->nodeid)) {
            tally.with += peer->state.present;
            has_successor |= ovnha_repl_is_current(ovnha_sync_record(r), node);
        }
    }
    return has_successor && voters->n > 2 && ovnha_tally_is_hopeless(&tally) &&
           ovnha_voters_find(voters, ovnha_instance_node(r));
}

bool ovnha_peers_need_vote(const struct resident *r)
{
    return ovnha_resident_quorum(r) == OVNHA_YES &&
           (needs_vote(r, &ovnha_sync_record(r)->voters) ||
            needs_vote(r, &ovnha_sync_record(r)->before));
}
