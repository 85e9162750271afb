/* SPDX-License-Identifier: Apache-2.0 */
/* Ties the sessions of the gates to replicas, and decides which ones to await. */
#include "private.h"

#include <string.h>

#include <qb/qblog.h>

#include "agent/resident/core.h"
#include "agent/resident/instance.h"
#include "agent/resident/peers.h"
#include "agent/resident/sync.h"

/* A replica that answers within this time keeps up. */
#define PROMPT_MS 250

/* One that is never late can still slow every write down.  The time beyond PROMPT_MS adds
 * up to this limit, and half of all other time is subtracted. */
#define DEBT_MAX_MS 3000

/* A replica that is late again and again is awaited less and less often. */
#define PAUSE_MIN_MS 500
#define PAUSE_MAX_MS 16000
#define FORGIVEN_MS  60000

static struct gate_session session_of(const struct resident_gate *gate, size_t p)
{
    return ovnha_gate_status_session(gate->connection.status,
                                     gate->connection.bound.id[p]);
}

static bool is_in_sync(const struct resident *r, size_t p)
{
    return ovnha_members_find(&ovnha_sync_record(r)->in_sync,
                              ovnha_peers_at(r, p)->state.node);
}

/* A session stays bound while it is open, because it still confirms when the replica's
 * daemon is not running. */
static void bind_sessions(struct resident_gate *gate)
{
    for (size_t p = 0; p < ovnha_peers_count(gate->r); p++) {
        const json_int_t reported =
            ovnha_gate_status_find(gate->connection.status,
                                   ovnha_peers_at(gate->r, p)->beat.stream[gate->i].name);

        gate->connection.bound.id[p] = reported ? reported : session_of(gate, p).id;
    }
}

/*
 * Replicas that keep clients waiting.
 */

static bool a_replica_keeps_up(const struct resident_gate *gate)
{
    for (size_t p = 0; p < ovnha_peers_count(gate->r); p++) {
        const struct gate_session session = session_of(gate, p);

        if (session.id && session.late_ms < PROMPT_MS && is_in_sync(gate->r, p) &&
            gate->r->synchronous->replica[p].standing != OVNHA_GATE_STALLED) {
            return true;
        }
    }
    return false;
}

/* Without the last replica, no failover is possible, so clients wait up to max_lag for
 * it.  In strict mode, excluding it would release no client. */
static bool is_late(const struct resident_gate *gate, size_t p)
{
    const struct gate_session session = session_of(gate, p);
    const struct ovnha_params *params = &gate->r->context->params;

    if (!session.awaited || session.late_ms < GATE_LATE_MS ||
        !ovnha_gate_status_flag(gate->connection.status, "holding")) {
        return false;
    }
    return !is_in_sync(gate->r, p) || a_replica_keeps_up(gate) ||
           (session.late_ms >= params->max_lag_ms && !params->synchronous_strict);
}

static bool delays_clients(const struct resident_gate *gate, size_t p)
{
    const struct gate_session session = session_of(gate, p);

    return session.late_ms >= PROMPT_MS &&
           (gate->r->synchronous->replica[p].is_slow ||
            (session.awaited && a_replica_keeps_up(gate) &&
             ovnha_gate_status_flag(gate->connection.status, "holding")));
}

static void note_slowness(struct resident *r, size_t p, ovnha_msec passed)
{
    struct resident_replica *replica = &r->synchronous->replica[p];
    bool delays = false;

    for (size_t g = 0; g < r->synchronous->n_gates; g++) {
        delays = delays || delays_clients(&r->synchronous->gate[g], p);
    }
    replica->debt_ms += delays ? passed : -(passed + 1) / 2;
    if (ovnha_sync_record(r)->in_sync.n < 2) {
        /* A slow replica is better than none. */
        replica->debt_ms = 0;
    }
    if (replica->debt_ms >= DEBT_MAX_MS && !replica->is_slow) {
        r->synchronous->n_exclusions += is_in_sync(r, p);
        qb_log(LOG_WARNING,
               "%s keeps confirming writes later than the other replicas: excluding it "
               "until it is faster",
               ovnha_peers_at(r, p)->state.node);
    }
    if (replica->debt_ms >= DEBT_MAX_MS || replica->debt_ms <= 0) {
        replica->is_slow = replica->debt_ms > 0;
        replica->debt_ms = replica->is_slow ? DEBT_MAX_MS : 0;
    }
}

static void note_lateness(struct resident *r, size_t p)
{
    struct resident_replica *replica = &r->synchronous->replica[p];
    const struct resident_gate *late = NULL;

    for (size_t g = 0; g < r->synchronous->n_gates && !late; g++) {
        late = is_late(&r->synchronous->gate[g], p) ? &r->synchronous->gate[g] : NULL;
    }
    if (late && !replica->is_late) {
        const bool is_repeated =
            replica->late_at &&
            !ovnha_deadline_passed(replica->late_at + FORGIVEN_MS, ovnha_now());
        const int pause_ms = is_repeated ? 2 * replica->pause_ms : PAUSE_MIN_MS;

        replica->pause_ms = pause_ms < PAUSE_MAX_MS ? pause_ms : PAUSE_MAX_MS;
        replica->late_at = ovnha_now();
        r->synchronous->n_exclusions += is_in_sync(r, p);
        qb_log(LOG_WARNING,
               "%s has not confirmed a write to %s for %lld ms: excluding it until it "
               "has caught up",
               ovnha_peers_at(r, p)->state.node, ovnha_gate_name(late),
               (long long)session_of(late, p).late_ms);
    }
    replica->is_late = late != NULL;
}

/*
 * Standings.
 */

/* The status is older than the last gate/await, so both must have the session. */
static bool is_covered(const struct resident_gate *gate, size_t p)
{
    const struct gate_session session = session_of(gate, p);

    return session.awaited && session.caught_up &&
           gate->connection.sent.awaited.id[p] == session.id;
}

/* Sessions also end when a server of this node crashes.  The replicas then have every
 * acknowledged write, and must stay promotable. */
static bool has_lost_session(const struct resident_gate *gate, size_t p)
{
    return gate->connection.status && !gate->connection.bound.id[p] &&
           is_in_sync(gate->r, p) && ovnha_resident_is_serving(gate->r);
}

static enum ovnha_gate_standing find_standing(const struct resident *r, size_t p)
{
    const struct resident_replica *replica = &r->synchronous->replica[p];
    bool stalled = replica->is_late || replica->is_slow, covered = true;

    for (size_t g = 0; g < r->synchronous->n_gates; g++) {
        stalled = stalled || has_lost_session(&r->synchronous->gate[g], p);
        covered = covered && is_covered(&r->synchronous->gate[g], p);
    }
    return stalled   ? OVNHA_GATE_STALLED
           : covered ? OVNHA_GATE_COVERED
                     : OVNHA_GATE_UNCOVERED;
}

bool ovnha_synchronous_assess(struct resident *r)
{
    const ovnha_msec now = ovnha_now(), passed = now - r->synchronous->assessed_at;
    bool changed = false;

    r->synchronous->assessed_at = now;
    for (size_t g = 0; g < r->synchronous->n_gates; g++) {
        bind_sessions(&r->synchronous->gate[g]);
    }
    for (size_t p = 0; p < ovnha_peers_count(r); p++) {
        struct resident_replica *replica = &r->synchronous->replica[p];
        const enum ovnha_gate_standing before = replica->standing;

        note_slowness(r, p, passed < PROMPT_MS ? passed : PROMPT_MS);
        note_lateness(r, p);
        replica->standing = find_standing(r, p);
        changed = changed || replica->standing != before;
    }
    return changed;
}

/*
 * Orders.
 */

/* A replica has read back its token only when it has loaded every database.  One that
 * cannot write could not store its next removal, for which clients would wait. */
static bool joins(const struct resident_gate *gate, size_t p)
{
    const struct ovnha_partner *peer = &ovnha_peers_at(gate->r, p)->state;
    const struct resident_replica *replica = &gate->r->synchronous->replica[p];
    const struct gate_session session = session_of(gate, p);

    return peer->present && !peer->late && !peer->leaves && peer->attachment[0] &&
           strcmp(peer->attachment, peer->confirmed) == 0 && !replica->is_late &&
           !replica->is_slow && !ovnha_peers_at(gate->r, p)->unwritable &&
           ovnha_deadline_passed(replica->late_at + replica->pause_ms, ovnha_now()) &&
           (session.awaited || (session.confirmed > 0 && session.late_ms < PROMPT_MS));
}

bool ovnha_gate_choose_orders(const struct resident_gate *gate,
                              struct gate_orders *orders)
{
    const struct resident *r = gate->r;
    const struct ovnha_awaited *awaited = &r->synchronous->awaited;
    const struct gate_sessions *bound = &gate->connection.bound;
    struct ovnha_gate_replica replicas[OVNHA_NODES_MAX];
    size_t peer[OVNHA_NODES_MAX], n = 0;

    memset(orders, 0, sizeof *orders);
    if (!ovnha_synchronous_leads(r)) {
        orders->hold = true;
        return true;
    }
    for (size_t p = 0; p < ovnha_peers_count(r); p++) {
        if (bound->id[p]) {
            peer[n] = p;
            replicas[n++] = (struct ovnha_gate_replica){
                .node = ovnha_peers_at(r, p)->state.node, .joins = joins(gate, p)};
        }
    }
    const bool lacks_session = ovnha_awaited_select(
        awaited, ovnha_sync_record(r), ovnha_instance_node(r), false, replicas, n);

    orders->hold =
        ovnha_awaited_select(awaited, ovnha_sync_record(r), ovnha_instance_node(r),
                             r->context->params.synchronous_strict, replicas, n);
    orders->hold = orders->hold || r->synchronous->flush.since;
    orders->tracked = *bound;
    for (size_t k = 0; k < n; k++) {
        orders->awaited.id[peer[k]] = replicas[k].awaited ? bound->id[peer[k]] : 0;
    }
    /* An adopted gate already awaits every required replica, and a new one holds. */
    return gate->connection.has_awaited || !lacks_session || r->synchronous->flush.since;
}
