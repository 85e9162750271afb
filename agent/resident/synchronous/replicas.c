/* SPDX-License-Identifier: Apache-2.0 */
/* Ties the sessions of the gates to replicas, and applies the rules for awaiting them. */
#include "private.h"

#include <string.h>

#include <qb/qblog.h>

#include "agent/host/database/database_file.h"
#include "agent/resident/peers.h"
#include "agent/resident/storage.h"

static struct gate_session session_of(const struct resident_gate *gate, size_t p)
{
    return ovnha_gate_status_session(gate->connection.status,
                                     gate->connection.bound.id[p]);
}

static bool is_in_sync(const struct resident *r, size_t p)
{
    return ovnha_repl_is_listed(ovnha_sync_record(r), ovnha_peers_at(r, p)->state.node);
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

/* A gate that has lost its file watch releases nothing, so clients wait all the same. */
static bool lacks_nothing(const struct resident_gate *gate, size_t p)
{
    return ovnha_gate_status_flag(gate->connection.status, "releases") &&
           ovnha_peer_has_stamp(ovnha_peers_at(gate->r, p), gate->i,
                                gate->connection.stamp);
}

static bool owes_only_flush(const struct resident_gate *gate, size_t p)
{
    const uint64_t unflushed = ovnha_peers_at(gate->r, p)->lag.unflushed[gate->i];

    return unflushed && unflushed == gate->connection.stamp;
}

void ovnha_synchronous_sample_stamps(struct resident *r)
{
    for (size_t g = 0; g < r->synchronous->n_gates; g++) {
        struct resident_gate *gate = &r->synchronous->gate[g];

        gate->sampled_stamp = ovnha_peers_stamp(r, gate->i);
    }
}

/* A file grows before the gate is notified, but a server answers only after both. */
void ovnha_gate_settle_stamp(struct resident_gate *gate)
{
    if (ovnha_instance_facts(gate->r)->server[gate->i].answered) {
        gate->settled_stamp = gate->sampled_stamp;
    }
}

/* The epoch in a status covers every write up to the stamp that had settled before the
 * command, and no write beyond the stamp from after the reply. */
void ovnha_gate_take_confirmations(struct resident_gate *gate)
{
    struct gate_connection *connection = &gate->connection;
    const json_int_t epoch = ovnha_gate_status_number(connection->status, "epoch");

    connection->stamp = ovnha_peers_stamp(gate->r, gate->i);
    if (!ovnha_gate_status_flag(connection->status, "releases")) {
        return;
    }
    for (size_t p = 0; p < ovnha_peers_count(gate->r); p++) {
        if (session_of(gate, p).confirmed == epoch) {
            ovnha_peers_note_confirmed(gate->r, p, gate->i, connection->asked_at_stamp);
        }
    }
}

/* A daemon that is absent may be restarting. */
static bool is_returning(const struct resident_peer *peer)
{
    return !peer->beat.stays_away && !(peer->impediments & OVNHA_IS_UNWRITABLE);
}

static int64_t name_round(const struct resident_gate *gate, size_t p)
{
    return session_of(gate, p).confirmed + 1;
}

static int64_t computed_ms(const struct resident_gate *gate, size_t p)
{
    const struct resident_computation *computed =
        &ovnha_peers_at(gate->r, p)->beat.computed[gate->i];

    return computed->round == name_round(gate, p) ? computed->ms : 0;
}

static struct ovnha_session_facts gather_session(const struct resident_gate *gate,
                                                 size_t p)
{
    const struct gate_session session = session_of(gate, p);

    return (struct ovnha_session_facts){
        .is_open = session.id != 0,
        .awaited = session.awaited,
        .caught_up = session.caught_up,
        .has_confirmed = session.confirmed > 0,
        .late_ms = session.late_ms,
        .owed_bytes = session.owed_bytes,
        .computed_ms = computed_ms(gate, p),
        .has_epoch = session.confirmed >=
                     ovnha_gate_status_number(gate->connection.status, "epoch"),
        .is_ordered = gate->connection.sent.awaited.id[p] == session.id,
        .lacks_nothing = lacks_nothing(gate, p),
        .owes_only_flush = owes_only_flush(gate, p)};
}

/*
 * Coverage.
 */

static void gather(const struct resident *r, struct ovnha_gate_coverage_facts *facts)
{
    *facts = (struct ovnha_gate_coverage_facts){
        .now = ovnha_now(),
        .assessed_at = r->synchronous->assessed_at,
        .silent_at = ovnha_peers_silent_at(r),
        .heard_at = ovnha_peers_heard_at(r),
        .max_lag_ms = r->context->params.max_lag_ms,
        .strict = r->context->params.synchronous_strict,
        .is_serving = ovnha_resident_may_acknowledge(r),
        .is_removing =
            r->synchronous->flush.since ||
            ovnha_sync_record(r)->leaving.n > r->synchronous->awaited.released.n,
        .n_in_sync = ovnha_sync_record(r)->in_sync.n,
        .n_replicas = ovnha_peers_count(r),
        .n_gates = r->synchronous->n_gates};
    for (size_t p = 0; p < facts->n_replicas; p++) {
        const struct resident_peer *peer = ovnha_peers_at(r, p);

        facts->in_sync[p] = is_in_sync(r, p);
        facts->is_returning[p] = is_returning(peer);
        facts->is_present[p] = peer->state.present;
        facts->is_heard[p] = ovnha_peer_is_heard(peer);
    }
    for (size_t g = 0; g < facts->n_gates; g++) {
        const struct resident_gate *gate = &r->synchronous->gate[g];

        facts->gate[g].has_status = gate->connection.status != NULL;
        facts->gate[g].file_bytes =
            ovnha_database_file_size(ovnha_storage_file(r, gate->i));
        facts->gate[g].is_holding =
            ovnha_gate_status_flag(gate->connection.status, "holding");
        for (size_t p = 0; p < facts->n_replicas; p++) {
            facts->gate[g].session[p] = gather_session(gate, p);
        }
    }
}

static void report_exclusion(struct resident *r, size_t p,
                             const struct ovnha_replica_coverage *before)
{
    const struct ovnha_replica_coverage *replica = &r->synchronous->replica[p];
    const char *node = ovnha_peers_at(r, p)->state.node;

    if (replica->is_occupied) {
        if (replica->coverage == OVNHA_GATE_STALLED &&
            before->coverage != replica->coverage) {
            qb_log(LOG_NOTICE, "%s is %s: clients continue without it until it is ready",
                   node, replica->is_missing ? "loading" : "busy with other work");
        }
        return;
    }
    if (replica->is_slow && !before->is_slow) {
        r->synchronous->n_exclusions += is_in_sync(r, p);
        qb_log(LOG_WARNING,
               "%s keeps confirming writes later than the other replicas: excluding it "
               "until it is faster",
               node);
    }
    if (replica->is_overdue && !before->is_overdue) {
        qb_log(
            LOG_NOTICE,
            "clients have waited %lld ms for %s to reconnect: excluding it until it has caught up",
            (long long)(ovnha_now() - replica->missed_since), node);
    }
    if (replica->is_late && !before->is_late) {
        const struct resident_gate *gate = &r->synchronous->gate[replica->late_gate];

        r->synchronous->n_exclusions += is_in_sync(r, p);
        qb_log(LOG_WARNING,
               "%s has not confirmed a write to %s for %lld ms: excluding it until it "
               "has caught up",
               node, ovnha_gate_name(gate), (long long)session_of(gate, p).late_ms);
    }
}

static void find_slow_replicas(struct resident_gate *gate)
{
    struct ovnha_confirmations totals[OVNHA_NODES_MAX] = {{0}};

    for (size_t p = 0; p < ovnha_peers_count(gate->r); p++) {
        const struct gate_session session = session_of(gate, p);

        totals[p] = (struct ovnha_confirmations){.session = session.id,
                                                 .rounds = session.rounds,
                                                 .waited_ms = session.waited_ms,
                                                 .lost_packets = session.lost_packets};
    }
    ovnha_slow_replicas_update(&gate->slow, totals, ovnha_now());
}

bool ovnha_synchronous_assess(struct resident *r)
{
    struct ovnha_replica_coverage *replicas = r->synchronous->replica;
    struct ovnha_gate_coverage_facts facts;
    bool changed = false;

    for (size_t g = 0; g < r->synchronous->n_gates; g++) {
        bind_sessions(&r->synchronous->gate[g]);
        find_slow_replicas(&r->synchronous->gate[g]);
    }
    gather(r, &facts);
    r->synchronous->assessed_at = facts.now;
    for (size_t p = 0; p < facts.n_replicas; p++) {
        const struct ovnha_replica_coverage before = replicas[p];

        ovnha_gate_coverage_update(&facts, replicas, p);
        report_exclusion(r, p, &before);
        changed = changed || replicas[p].coverage != before.coverage ||
                  replicas[p].is_missing != before.is_missing ||
                  replicas[p].is_asked != before.is_asked;
    }
    return changed;
}

json_t *ovnha_synchronous_missing_to_json(const struct resident *r)
{
    json_t *nodes = json_object();
    json_int_t pids = 0;

    for (size_t g = 0; g < r->synchronous->n_gates; g++) {
        pids +=
            ovnha_gate_status_number(r->synchronous->gate[g].connection.status, "pid");
    }
    for (size_t p = 0; p < ovnha_peers_count(r); p++) {
        if (r->synchronous->replica[p].is_missing) {
            json_object_set_new(nodes, ovnha_peers_at(r, p)->state.node,
                                json_integer(pids));
        }
    }
    return nodes;
}

/* Returns NULL if no client waits for the replica. */
static json_t *list_late_rounds(const struct resident *r,
                                const struct ovnha_gate_coverage_facts *facts, size_t p)
{
    json_auto_t *rounds = json_array();
    bool is_late = false;

    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        json_array_append_new(rounds, json_integer(0));
    }
    for (size_t g = 0; g < facts->n_gates; g++) {
        const struct resident_gate *gate = &r->synchronous->gate[g];

        if (ovnha_gate_coverage_asks(facts, &facts->gate[g], p)) {
            json_integer_set(json_array_get(rounds, gate->i), name_round(gate, p));
            is_late = true;
        }
    }
    return is_late ? json_incref(rounds) : nullptr;
}

json_t *ovnha_synchronous_late_rounds_to_json(const struct resident *r)
{
    struct ovnha_gate_coverage_facts facts;
    json_t *nodes = json_object();

    gather(r, &facts);
    for (size_t p = 0; p < facts.n_replicas; p++) {
        json_t *rounds = list_late_rounds(r, &facts, p);

        if (rounds) {
            json_object_set_new(nodes, ovnha_peers_at(r, p)->state.node, rounds);
        }
    }
    return nodes;
}

/*
 * Orders.
 */

json_int_t ovnha_gate_find_release(const struct resident_gate *gate)
{
    const struct resident_synchronous *synchronous = gate->r->synchronous;
    const json_int_t epoch = ovnha_gate_status_number(gate->connection.status, "epoch");
    struct ovnha_gate_coverage_facts facts;

    if (epoch <= gate->connection.released) {
        return 0;
    }
    gather(gate->r, &facts);
    return ovnha_gate_coverage_releases(&facts, &facts.gate[gate - synchronous->gate])
               ? epoch
               : 0;
}

static bool joins(const struct resident_gate *gate, size_t p)
{
    const struct ovnha_session_facts session = gather_session(gate, p);
    const struct resident_peer *peer = ovnha_peers_at(gate->r, p);
    const bool is_unready =
        peer->beat.is_loading || (peer->impediments & OVNHA_IS_UNWRITABLE);

    return ovnha_gate_coverage_joins(&gate->r->synchronous->replica[p], &session,
                                     &peer->state, is_unready, ovnha_now());
}

/* While the mode changes, a replica can run without durable mode.  Its copy in memory is
 * better than none, and the status says that writes are not durable. */
static bool needs_exemption(const struct resident_gate *gate, size_t p)
{
    const bool is_durable = ovnha_peers_at(gate->r, p)->beat.durable & 1U << gate->i;

    return !is_durable && session_of(gate, p).owes_flush;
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
    if (!ovnha_resident_is_recorded(r)) {
        orders->hold = true;
        return true;
    }
    for (size_t p = 0; p < ovnha_peers_count(r); p++) {
        if (bound->id[p]) {
            orders->exempt.id[p] = needs_exemption(gate, p) ? bound->id[p] : 0;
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
