/* SPDX-License-Identifier: Apache-2.0 */
/* Gathers the daemon's facts about which node can take over. */
#include "private.h"

#include <string.h>

#include "agent/resident/instance.h"
#include "agent/resident/membership.h"
#include "agent/resident/pacemaker.h"
#include "agent/resident/peers.h"
#include "libovnha/protocol/takeover.h"

#define TAKING_OVER_MS 3000

/* This node in particular.  While the whole resource is unmanaged no node is promoted,
 * and afterwards this one is as good a choice as before. */
static bool is_in_maintenance(const struct resident *r, const char *node)
{
    bool here = true, elsewhere = true;
    struct ovnha_err err;

    return r->cluster->ops->is_managed(r->cluster, node, &here, &err) == OVNHA_OK &&
           !here &&
           r->cluster->ops->is_managed(r->cluster, "", &elsewhere, &err) == OVNHA_OK &&
           elsewhere;
}

/* Reads the CIB only if the facts so far show no obstacle. */
static bool cib_permits(const struct resident *r, struct ovnha_takeover_facts facts)
{
    if (ovnha_takeover_obstacles(&facts)) {
        return false;
    }
    json_t *bans = r->cluster->ops->get_bans(r->cluster);

    facts.banned = json_object_get(bans, facts.node) != NULL;
    facts.unmanaged = is_in_maintenance(r, facts.node);
    json_decref(bans);
    return !ovnha_takeover_obstacles(&facts);
}

/* A node has no known score for a moment during and after its promotion. */
static bool is_taking_over(const struct resident *r, const char *node)
{
    const struct ovnha_repl_state *record = &r->sync->record;

    return strcmp(record->attempt_node, node) == 0 ||
           (strcmp(record->active, node) == 0 &&
            !ovnha_deadline_passed(ovnha_pacemaker_generation_seen_at(r) + TAKING_OVER_MS,
                                   ovnha_now()));
}

bool ovnha_sync_can_take_over(const struct resident *r, const struct resident_peer *peer,
                              bool read_cib)
{
    const struct ovnha_takeover_facts facts = {
        .node = peer->state.node,
        .record = &r->sync->record,
        .absent = !peer->state.present,
        .behind = peer->state.late || peer->state.slow,
        .unwritable = peer->unwritable,
        .no_carrier = peer->no_carrier,
        .not_ready = peer->not_ready,
        .no_score = !peer->offered && !is_taking_over(r, peer->state.node),
    };

    return read_cib ? cib_permits(r, facts) : !ovnha_takeover_obstacles(&facts);
}

bool ovnha_sync_peer_can_take_over(const struct resident *r, bool read_cib)
{
    for (size_t i = 0; i < ovnha_peers_count(r); i++) {
        if (ovnha_sync_can_take_over(r, ovnha_peers_at(r, i), read_cib)) {
            return true;
        }
    }
    return false;
}

/* A lagging node of an earlier version would keep waiting for this one. */
static bool may_succeed(const struct resident *r, const struct resident_peer *peer)
{
    const struct ovnha_repl_state *record = &r->sync->record;

    return (ovnha_repl_is_current(record, peer->state.node) ||
            (ovnha_repl_is_lagging(record, peer->state.node) && peer->ranks_lagging)) &&
           !peer->beat.ineligible && (peer->report.unbroken || !r->sync->kept_power) &&
           peer->beat.failed_turn < r->sync->failure.turn;
}

const char *ovnha_sync_find_successor(const struct resident *r)
{
    for (size_t i = 0; i < ovnha_peers_count(r); i++) {
        const struct resident_peer *peer = ovnha_peers_at(r, i);
        const struct ovnha_takeover_facts facts = {.node = peer->state.node,
                                                   .absent = !peer->state.present,
                                                   .stopped = peer->state.leaves,
                                                   .unwritable = peer->unwritable,
                                                   .no_carrier = peer->no_carrier};

        if (may_succeed(r, peer) && cib_permits(r, facts)) {
            return peer->state.node;
        }
    }
    return NULL;
}

bool ovnha_sync_pacemaker_can_promote_self(const struct resident *r)
{
    const struct ovnha_takeover_facts facts = {
        .node = ovnha_instance_node(r),
        .banned = ovnha_membership_is_banned_by_rule(r),
        .unwritable = ovnha_pacemaker_is_unfit(r),
    };

    return cib_permits(r, facts);
}
