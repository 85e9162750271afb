/* SPDX-License-Identifier: Apache-2.0 */
/* Gathers the impediments of this node and of its peers. */
#include "private.h"

#include <string.h>

#include <ovnha/recovery.h>
#include <ovnha/text.h>

#include "agent/resident/instance.h"
#include "agent/resident/peers.h"
#include "agent/resident/reachability.h"
#include "agent/resident/storage.h"
#include "agent/resident/sync.h"
#include "agent/resident/synchronous.h"
#include "agent/resident/view.h"

#define TAKING_OVER_MS 3000

/* For a replica to find that it has lost its path to the clients, and to say so. */
#define UNHURRIED_MS 25000

/* The CIB changes during a move, which a forecast would slow down. */
#define PREPARE_MS 3000

/*
 * The CIB.
 */

/* While the whole resource is unmanaged no node is promoted, and afterwards each is as
 * good a choice as before. */
static unsigned in_cib(const struct resident *r, const char *node)
{
    return ovnha_impediment_if(ovnha_view_node(r, node).ban[0], OVNHA_IS_BANNED) |
           ovnha_impediment_if(ovnha_view_is_in_maintenance(r, node), OVNHA_IS_UNMANAGED);
}

/*
 * What the daemons know.
 */

/* A node has no known score for a moment during and after its promotion. */
static bool is_taking_over(const struct resident *r, const char *node)
{
    const struct ovnha_repl_state *record = ovnha_sync_record(r);
    const struct ovnha_role_memory *memory = ovnha_decision_memory(r);

    return strcmp(record->attempt_node, node) == 0 ||
           (strcmp(record->active, node) == 0 &&
            (strcmp(memory->generation, record->generation.uuid) != 0 ||
             !ovnha_deadline_passed(memory->generation_seen_at + TAKING_OVER_MS,
                                    ovnha_now())));
}

static unsigned of_data(const struct resident *r, const struct resident_peer *peer)
{
    const struct ovnha_repl_state *record = ovnha_sync_record(r);
    const char *node = peer->state.node;
    const bool is_lagging = ovnha_repl_is_lagging(record, node);
    const bool has_lost_more = !peer->report.unbroken && ovnha_sync_has_kept_power(r);
    /* A switchover without the gate would leave every replica out of the in-sync set. */
    const bool awaits_gate =
        ovnha_resident_is_serving(r) && ovnha_synchronous_is_recovering(r);

    return ovnha_impediment_if(!ovnha_repl_is_current(record, node),
                               is_lagging ? OVNHA_IS_LAGGING : OVNHA_IS_OUT_OF_SYNC) |
           ovnha_impediment_if(peer->state.late || peer->state.slow || awaits_gate,
                               OVNHA_IS_SLOW) |
           ovnha_impediment_if(peer->beat.ineligible || has_lost_more,
                               OVNHA_IS_INELIGIBLE);
}

/* A node that withholds its score has one again when it learns that it is the best. */
static struct ovnha_contender of_peer(const struct resident *r, size_t p)
{
    const struct resident_peer *peer = ovnha_peers_at(r, p);
    const bool has_score = peer->offered || is_taking_over(r, peer->state.node) ||
                           ovnha_reachability_is_withheld(r, p);

    return (struct ovnha_contender){
        .impediments =
            ovnha_impediment_if(!peer->state.present, OVNHA_IS_ABSENT) |
            ovnha_impediment_if(peer->state.leaves, OVNHA_IS_STOPPED) |
            ovnha_impediment_if(!has_score, OVNHA_LACKS_SCORE) | of_data(r, peer) |
            ovnha_impediment_if(peer->beat.failed_turn > 0, OVNHA_FAILED_PROMOTION) |
            ovnha_peers_failure_impediments(r, p) | peer->impediments |
            ovnha_reachability_peer_impediments(r, p),
        .failed_turn = peer->beat.failed_turn,
        .trial = ovnha_reachability_peer_trial(r, p)};
}

static bool serves_writes(const struct resident *r)
{
    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        if (*ovnha_storage_write_trouble(r, i)) {
            return false;
        }
    }
    return ovnha_resident_may_acknowledge(r);
}

/* A node that still serves is in no hurry, and the role could not return to it.  It lets
 * the replicas find the faults that have begun at the same time. */
static bool is_unwritable(const struct resident *r)
{
    const ovnha_msec since = r->takeover->unwritable_since;

    if (!*ovnha_resident_write_trouble(r)) {
        return false;
    }
    if (!serves_writes(r)) {
        return true;
    }
    return since && ovnha_deadline_passed(since + UNHURRIED_MS, ovnha_now());
}

static struct ovnha_contender of_self(const struct resident *r)
{
    const uint32_t failed_turn = ovnha_sync_failed_turn(r);

    return (struct ovnha_contender){
        .impediments =
            ovnha_impediment_if(failed_turn > 0, OVNHA_FAILED_PROMOTION) |
            ovnha_impediment_if(ovnha_peers_is_outdated(r), OVNHA_IS_OUTDATED) |
            ovnha_impediment_if(is_unwritable(r), OVNHA_IS_UNWRITABLE) |
            ovnha_impediment_if(ovnha_synchronous_has_failed(r), OVNHA_FAILED_GATE) |
            ovnha_impediment_if(ovnha_takeover_lacks_carrier(r), OVNHA_LACKS_CARRIER) |
            ovnha_takeover_readiness(r) | ovnha_reachability_impediments(r),
        .failed_turn = failed_turn,
        .trial = ovnha_reachability_trial(r),
        .has_failed_every_port = ovnha_reachability_has_failed_every_port(r),
        .serves_writes = serves_writes(r)};
}

/* An older schema can rarely replicate from a newer one.  The data comes first, so a peer
 * counts only if it could take over, and has not lost power. */
static bool would_leave_behind(const struct resident *r,
                               const struct ovnha_role_facts *facts, size_t p)
{
    const struct resident_peer *peer = ovnha_peers_at(r, p);

    return ovnha_peers_has_older_schema(r, peer) && peer->report.unbroken &&
           !ovnha_takeover_obstacles(OVNHA_IS_UPGRADED, &facts->self,
                                     &facts->peer[p].contender);
}

void ovnha_takeover_add_facts(const struct resident *r, struct ovnha_role_facts *facts)
{
    facts->self = of_self(r);
    facts->awaits_check = !r->takeover->readiness.is_known;
    facts->interface = r->takeover->carrier.interface.name;
    facts->gate_obstacle = ovnha_takeover_gate_obstacle(r);
    facts->hindrance = ovnha_takeover_hindrance(r);
    facts->is_barred = ovnha_peers_is_banned_by_rule(r) ||
                       facts->self.impediments & OVNHA_IS_UNFIT ||
                       in_cib(r, ovnha_instance_node(r));
    for (size_t p = 0; p < facts->n_peers; p++) {
        facts->peer[p].contender = of_peer(r, p);
        facts->self.impediments |=
            ovnha_impediment_if(would_leave_behind(r, facts, p), OVNHA_IS_UPGRADED);
        facts->peer[p].in_cib =
            in_cib(r, facts->peer[p].name) |
            ovnha_impediment_if(!ovnha_view(r)->is_known, OVNHA_LACKS_FORECAST);
        facts->peer[p].has_forecast = ovnha_takeover_has_fresh_forecast(r, p);
        facts->peer[p].in_forecast = r->takeover->prospect[p].in_forecast;
    }
}

/*
 * Questions.
 */

/* `more`: the impediments that Pacemaker has reported. */
static bool is_impeded(const struct resident *r, size_t p, enum ovnha_impediment motive,
                       unsigned more)
{
    const struct ovnha_contender self = of_self(r);
    struct ovnha_contender peer = of_peer(r, p);

    peer.impediments |= more;
    return ovnha_takeover_obstacles(motive, &self, &peer);
}

enum resident_successor ovnha_takeover_find(struct resident *r,
                                            enum ovnha_impediment motive)
{
    const bool has_role = ovnha_instance_facts(r)->memory.role == OVNHA_ROLE_ACTIVE;
    enum resident_successor found = SUCCESSOR_NONE;

    for (size_t p = 0; p < ovnha_peers_count(r); p++) {
        if (is_impeded(r, p, motive, 0)) {
            continue;
        }
        const unsigned known = in_cib(r, ovnha_peers_at(r, p)->state.node);
        const unsigned more =
            known || !has_role ? known : ovnha_takeover_forecast(r, p, FORECAST_KEPT);

        if (!is_impeded(r, p, motive, more)) {
            return SUCCESSOR_FOUND;
        }
        /* A promotion cannot wait, so the objection at the time of the crash stands. */
        const bool stands = motive == OVNHA_IS_NOT_READY &&
                            r->takeover->prospect[p].in_forecast == OVNHA_LACKS_ADDRESS;

        const bool is_pending =
            ovnha_task_is_pending(&r->takeover->forecast) ||
            ovnha_view(r)->read_at < r->takeover->prospect[p].ended_at;

        found = has_role && !stands && is_pending ? SUCCESSOR_PENDING : SUCCESSOR_REFUSED;
    }
    return found;
}

/* Otherwise the server is restarted in place, whether or not there is a successor. */
static bool crash_may_move(const struct resident *r)
{
    const enum ovnha_on_crash on_crash = ovnha_instance_settings(r)->on_crash;

    return on_crash == OVNHA_ON_CRASH_MOVE ||
           ovnha_takeover_readiness(r) & OVNHA_IS_NOT_READY ||
           (on_crash != OVNHA_ON_CRASH_RESTART &&
            ovnha_instance_database_bytes(r) * OVNHA_LOAD_MS_PER_MB / 1000000 >=
                OVNHA_MOVE_MS - OVNHA_RESTART_MS);
}

void ovnha_takeover_prepare(struct resident *r)
{
    struct resident_takeover *self = r->takeover;
    const struct cib_version before = self->version;

    if (!ovnha_resident_is_serving(r) ||
        !ovnha_deadline_passed(self->prepare_due, ovnha_now())) {
        return;
    }
    self->prepare_due = ovnha_deadline_after(ovnha_now(), PREPARE_MS);
    if (!crash_may_move(r)) {
        return;
    }
    ovnha_text_copy(self->version.text, sizeof self->version.text,
                    ovnha_view(r)->version);
    const bool is_steady = before.text[0] && strcmp(before.text, self->version.text) == 0;

    for (size_t p = 0; is_steady && p < ovnha_peers_count(r); p++) {
        if (!is_impeded(r, p, OVNHA_IS_STOPPED, 0) &&
            !ovnha_takeover_forecast(r, p, FORECAST_ADVANCE)) {
            return;
        }
    }
}
