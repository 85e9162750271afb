/* SPDX-License-Identifier: Apache-2.0 */
/* Decides which replicas keep clients waiting, and which ones may be awaited. */
#include "gate_coverage.h"

#include <string.h>

/* A replica that answers within this time keeps up. */
#define PROMPT_MS 250

/* How long clients wait for a replica that a failover does not need.  TCP repeats a lost
 * packet twice within that time. */
#define SPARE_MS 700

/* A replica that is never late can still slow every write down.  The time beyond
 * PROMPT_MS adds up to this limit, and half of all other time is subtracted. */
#define DEBT_MAX_MS 3000

/* A server that has computed for longer than this is not applying the updates that it
 * owes.  The time for each megabyte is several times what that takes. */
#define OTHER_WORK_MS        150
#define OTHER_WORK_MS_PER_MB 1000

/* A replica needs more than half a second to resume a file of this size. */
#define LONG_LOAD_BYTES 25'000'000

/* A replica that is late again and again is awaited less and less often. */
#define PAUSE_MIN_MS 500
#define PAUSE_MAX_MS 16000
#define FORGIVEN_MS  60000

static bool a_replica_keeps_up(const struct ovnha_gate_coverage_facts *facts,
                               const struct ovnha_gate_facts *gate,
                               const struct ovnha_replica_coverage *replicas)
{
    for (size_t p = 0; p < facts->n_replicas; p++) {
        if (gate->session[p].has_confirmed && gate->session[p].late_ms < PROMPT_MS &&
            facts->in_sync[p] && replicas[p].coverage != OVNHA_GATE_STALLED) {
            return true;
        }
    }
    return false;
}

/* Then this node has kept a part of the cluster. */
static bool has_left_the_others(const struct ovnha_gate_coverage_facts *facts, size_t p)
{
    for (size_t other = 0; other < facts->n_replicas; other++) {
        if (facts->is_present[other]) {
            return !facts->is_present[p];
        }
    }
    return false;
}

/* While Corosync is silent, the fault may be in this node's own cable.  It could not
 * commit a removal then, and the replica would obey it later, when it is needed most. */
static bool has_waited(const struct ovnha_gate_coverage_facts *facts, size_t p,
                       ovnha_msec since)
{
    const int limit_ms =
        facts->max_lag_ms > OVNHA_GATE_LATE_MS ? facts->max_lag_ms : OVNHA_GATE_LATE_MS;

    if (!has_left_the_others(facts, p)) {
        if (facts->heard_at < since) {
            return false;
        }
        since = facts->silent_at > since ? facts->silent_at : since;
    }
    return ovnha_deadline_passed(since + limit_ms, facts->now);
}

static bool holds_clients(const struct ovnha_gate_facts *gate, size_t p)
{
    const struct ovnha_session_facts *session = &gate->session[p];

    return session->awaited && gate->is_holding && !session->lacks_nothing;
}

bool ovnha_gate_coverage_asks(const struct ovnha_gate_coverage_facts *facts,
                              const struct ovnha_gate_facts *gate, size_t p)
{
    return !facts->strict && holds_clients(gate, p) &&
           gate->session[p].late_ms >= PROMPT_MS;
}

static bool does_other_work(const struct ovnha_session_facts *session)
{
    const int64_t applying_ms = session->owed_bytes * OTHER_WORK_MS_PER_MB / 1'000'000;

    return session->owed_bytes > 0 && session->computed_ms >= OTHER_WORK_MS + applying_ms;
}

static bool must_load_long(const struct ovnha_gate_facts *gate, size_t p)
{
    const struct ovnha_session_facts *session = &gate->session[p];

    return gate->file_bytes >= LONG_LOAD_BYTES && !session->has_confirmed &&
           !session->owes_only_flush;
}

/* A replica that is heard can store its removal, and this node's own cable works.  In
 * strict mode, clients would wait for the replica all the same. */
static bool is_occupied(const struct ovnha_gate_coverage_facts *facts,
                        const struct ovnha_gate_facts *gate, size_t p)
{
    if (facts->strict || !facts->is_heard[p]) {
        return false;
    }
    return does_other_work(&gate->session[p]) || must_load_long(gate, p);
}

/* Without the last replica, no failover is possible, so clients wait up to max_lag for
 * it, unless it is occupied.  In strict mode, excluding it would release no client. */
static bool is_late(const struct ovnha_gate_coverage_facts *facts,
                    const struct ovnha_gate_facts *gate,
                    const struct ovnha_replica_coverage *replicas, size_t p)
{
    const struct ovnha_session_facts *session = &gate->session[p];

    if (!holds_clients(gate, p)) {
        return false;
    }
    if (is_occupied(facts, gate, p)) {
        return session->late_ms >= PROMPT_MS;
    }
    if (session->late_ms < SPARE_MS) {
        return false;
    }
    if (a_replica_keeps_up(facts, gate, replicas)) {
        return true;
    }
    if (session->late_ms < OVNHA_GATE_LATE_MS) {
        return false;
    }
    return !facts->in_sync[p] ||
           (!facts->strict && has_waited(facts, p, facts->now - session->late_ms));
}

/* Then its delays count even while it is not awaited, or each return would cost a pause.
 */
static bool is_suspect(const struct ovnha_replica_coverage *replica, ovnha_msec now)
{
    if (replica->is_slow) {
        return true;
    }
    return replica->pause_ms > PAUSE_MIN_MS &&
           !ovnha_deadline_passed(replica->late_at + FORGIVEN_MS, now);
}

static bool delays_clients(const struct ovnha_gate_coverage_facts *facts,
                           const struct ovnha_replica_coverage *replicas, size_t p)
{
    for (size_t g = 0; g < facts->n_gates; g++) {
        const struct ovnha_gate_facts *gate = &facts->gate[g];

        if (gate->session[p].late_ms >= PROMPT_MS &&
            (is_suspect(&replicas[p], facts->now) ||
             (gate->session[p].awaited && gate->is_holding &&
              a_replica_keeps_up(facts, gate, replicas)))) {
            return true;
        }
    }
    return false;
}

/* Strict mode keeps the last replica although it has failed. */
static bool has_working_replica(const struct ovnha_gate_coverage_facts *facts)
{
    for (size_t p = 0; p < facts->n_replicas; p++) {
        bool works = facts->in_sync[p];

        for (size_t g = 0; g < facts->n_gates; g++) {
            const struct ovnha_session_facts *session = &facts->gate[g].session[p];

            works = works && session->is_open && session->late_ms < DEBT_MAX_MS;
        }
        if (works) {
            return true;
        }
    }
    return false;
}

static void update_slowness(const struct ovnha_gate_coverage_facts *facts,
                            struct ovnha_replica_coverage *replicas, size_t p)
{
    struct ovnha_replica_coverage *replica = &replicas[p];
    const ovnha_msec elapsed = facts->now - facts->assessed_at;
    const ovnha_msec passed = elapsed < PROMPT_MS ? elapsed : PROMPT_MS;

    replica->debt_ms += delays_clients(facts, replicas, p) ? passed : -(passed + 1) / 2;
    if (facts->n_in_sync < 2 || (facts->strict && !has_working_replica(facts))) {
        /* A slow replica is better than none. */
        replica->debt_ms = 0;
    }
    if (replica->debt_ms >= DEBT_MAX_MS || replica->debt_ms <= 0) {
        replica->is_slow = replica->debt_ms > 0;
        replica->debt_ms = replica->is_slow ? DEBT_MAX_MS : 0;
    }
}

static void update_lateness(const struct ovnha_gate_coverage_facts *facts,
                            struct ovnha_replica_coverage *replicas, size_t p)
{
    struct ovnha_replica_coverage *replica = &replicas[p];
    size_t g = 0;

    while (g < facts->n_gates && !is_late(facts, &facts->gate[g], replicas, p)) {
        g++;
    }
    if (g < facts->n_gates && !replica->is_late) {
        const bool is_repeated =
            replica->late_at &&
            !ovnha_deadline_passed(replica->late_at + FORGIVEN_MS, facts->now);
        const int pause_ms = is_repeated ? 2 * replica->pause_ms : PAUSE_MIN_MS;

        replica->pause_ms = pause_ms < PAUSE_MAX_MS ? pause_ms : PAUSE_MAX_MS;
        replica->late_at = facts->now;
        replica->late_gate = g;
    }
    replica->is_late = g < facts->n_gates;
}

/* Whether clients should no longer wait for a replica that has not returned to `gate`. */
static bool is_overdue(const struct ovnha_gate_coverage_facts *facts,
                       const struct ovnha_gate_facts *gate,
                       const struct ovnha_replica_coverage *replicas, size_t p)
{
    /* The replica's last heartbeat may be from before this node lost its cable. */
    const bool has_cable = facts->heard_at >= replicas[p].missed_since;

    if (has_cable && is_occupied(facts, gate, p)) {
        return true;
    }
    if (a_replica_keeps_up(facts, gate, replicas)) {
        return true;
    }
    if (facts->strict) {
        return false;
    }
    return !facts->is_returning[p] || has_waited(facts, p, replicas[p].missed_since);
}

/* A replica without a session keeps its place until a client waits for a write that it
 * lacks.  The time continues if that client gives up, or the next would wait again. */
static void update_absence(const struct ovnha_gate_coverage_facts *facts,
                           struct ovnha_replica_coverage *replicas, size_t p)
{
    struct ovnha_replica_coverage *replica = &replicas[p];
    bool lacks_write = false;

    replica->is_missing = replica->is_overdue = false;
    for (size_t g = 0; g < facts->n_gates && facts->in_sync[p]; g++) {
        const struct ovnha_gate_facts *gate = &facts->gate[g];

        if (!gate->has_status || gate->session[p].has_confirmed) {
            continue;
        }
        replica->is_missing = true;
        if (gate->session[p].lacks_nothing || !facts->is_serving) {
            continue;
        }
        lacks_write = true;
        if (gate->is_holding) {
            replica->missed_since =
                replica->missed_since ? replica->missed_since : facts->now;
            replica->is_overdue |= is_overdue(facts, gate, replicas, p);
        }
    }
    if (!lacks_write) {
        replica->missed_since = 0;
    }
}

/* The status is older than the last gate/await, so both must have the session. */
static bool is_covered(const struct ovnha_session_facts *session)
{
    return session->awaited && session->caught_up && session->is_ordered;
}

void ovnha_gate_coverage_update(const struct ovnha_gate_coverage_facts *facts,
                                struct ovnha_replica_coverage *replicas, size_t p)
{
    update_slowness(facts, replicas, p);
    update_lateness(facts, replicas, p);
    update_absence(facts, replicas, p);

    const bool stalled =
        replicas[p].is_late || replicas[p].is_slow || replicas[p].is_overdue;
    bool covered = true;

    replicas[p].is_asked = replicas[p].is_occupied = false;
    for (size_t g = 0; g < facts->n_gates; g++) {
        replicas[p].is_asked |= ovnha_gate_coverage_asks(facts, &facts->gate[g], p);
        replicas[p].is_occupied |= is_occupied(facts, &facts->gate[g], p);
        covered = covered && is_covered(&facts->gate[g].session[p]);
    }
    replicas[p].coverage = stalled   ? OVNHA_GATE_STALLED
                           : covered ? OVNHA_GATE_COVERED
                                     : OVNHA_GATE_UNCOVERED;
}

bool ovnha_gate_coverage_releases(const struct ovnha_gate_coverage_facts *facts,
                                  const struct ovnha_gate_facts *gate)
{
    size_t n_complete = 1; /* this node */
    bool is_needed = false;

    if (!facts->is_serving || facts->is_removing) {
        return false;
    }
    for (size_t p = 0; p < facts->n_replicas; p++) {
        const struct ovnha_session_facts *session = &gate->session[p];

        if (facts->in_sync[p]) {
            n_complete += session->lacks_nothing;
            is_needed |= !session->has_epoch;
        } else if (session->awaited && !session->has_epoch) {
            return false; /* it may be about to join */
        }
    }
    return is_needed && n_complete == facts->n_in_sync;
}

/* A replica has read back its token only when it has loaded every database.  One that
 * cannot write could not store its next removal, for which clients would wait, so it is
 * unready, like one whose ovn-northd is about to block its server. */
bool ovnha_gate_coverage_joins(const struct ovnha_replica_coverage *replica,
                               const struct ovnha_session_facts *session,
                               const struct ovnha_partner *peer, bool is_unready,
                               ovnha_msec now)
{
    return peer->present && !peer->late && !peer->leaves && peer->attachment[0] &&
           strcmp(peer->attachment, peer->confirmed) == 0 && !replica->is_late &&
           !replica->is_slow && !is_unready &&
           ovnha_deadline_passed(replica->late_at + replica->pause_ms, now) &&
           (session->awaited || (session->has_confirmed && session->late_ms < PROMPT_MS));
}
