/* SPDX-License-Identifier: Apache-2.0 */
/* Measures on the active how far each replica is behind (libovnha/protocol/lag.h).
 *
 * The measurement starts while a replica is in sync, and survives the end of its
 * attachment, a restart in place and a restart of the daemon.  A replica whose lag is
 * unknown leaves the record as soon as its attachment ends.
 *
 * On a lagging replica, makes it the last resort. */

#include "private.h"

#include <string.h>

#include <ovnha/condition.h>
#include <ovnha/recovery.h>
#include <ovnha/text.h>

#include "agent/host/database/database_file.h"
#include "agent/host/database/durable.h"
#include "agent/resident/membership.h"
#include "agent/resident/roles.h"
#include "agent/resident/storage.h"

/* Positions are exchanged once a second, so a replica that keeps up can appear to be two
 * seconds behind. */
#define STALL_MIN_MS 3000

/* For Pacemaker to stop and start an instance, plus several times its load time. */
#define RECOVERY_MS        30000
#define RECOVERY_MS_PER_MB (UINT64_C(5) * OVNHA_LOAD_MS_PER_MB)

ovnha_msec ovnha_resident_stall_limit(const struct resident *r)
{
    const int max_lag = r->context->params.max_lag_ms;

    return max_lag > STALL_MIN_MS ? max_lag : STALL_MIN_MS;
}

static bool is_gated(const struct resident *r, size_t i)
{
    return ovnha_params_is_synchronous(&r->context->params, i);
}

bool ovnha_peers_all_are_gated(const struct resident *r)
{
    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        if (!is_gated(r, i)) {
            return false;
        }
    }
    return ovnha_synchronous_is_on(r);
}

enum ovnha_lag_effect ovnha_peers_lag_effect(const struct resident *r, size_t i)
{
    const struct ovnha_settings *settings = ovnha_instance_settings(r);
    bool northbound_is_gated = false;

    for (size_t k = 0; k < settings->n_dbs; k++) {
        if (strcmp(settings->db[k].database->name, "nb") == 0) {
            northbound_is_gated = is_gated(r, k);
        }
    }
    return ovnha_lag_effect(settings->db[i].database->name, is_gated(r, i),
                            northbound_is_gated);
}

bool ovnha_peers_lag_never_bars(const struct resident *r)
{
    if (!ovnha_synchronous_is_on(r)) {
        return false;
    }
    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        if (ovnha_peers_lag_effect(r, i) == OVNHA_LAG_BARS) {
            return false;
        }
    }
    return true;
}

/* From the opening of a generation until the role is given up, restarts included. */
static bool is_measuring(const struct resident *r)
{
    const bool is_busy = ovnha_instance_condition(r) == OVNHA_COPY_SILENT &&
                         ovnha_instance_facts(r)->memory.role == OVNHA_ROLE_ACTIVE &&
                         !ovnha_roles_barrier(r)[0] && !ovnha_roles_awaits_quorum(r);

    return ovnha_resident_is_recorded(r) &&
           (ovnha_resident_is_serving(r) || is_busy || ovnha_resident_is_restarting(r) ||
            ovnha_resident_is_dying(r) || ovnha_roles_recovery_postponed(r) ||
            ovnha_resident_phase(r) == RESIDENT_PROMOTING);
}

static ovnha_msec lag_with(const struct resident *r, const struct resident_peer *peer,
                           enum ovnha_lag_effect effect)
{
    ovnha_msec ms = 0;

    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        if (peer->lag.db[i].ms > ms && ovnha_peers_lag_effect(r, i) == effect) {
            ms = peer->lag.db[i].ms;
        }
    }
    return ms;
}

/* A replica with an inherited lag reaches the limit with the first write that it lacks.
 */
static ovnha_msec largest_lag(const struct resident *r, const struct resident_peer *peer)
{
    const ovnha_msec ms = lag_with(r, peer, OVNHA_LAG_BARS);

    return ms > 0 && peer->lag.is_inherited ? ms + ovnha_resident_stall_limit(r) : ms;
}

int ovnha_peers_recovery_ms(const struct resident *r)
{
    uint64_t bytes = 0;

    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        bytes += ovnha_database_file_size(ovnha_storage_file(r, i));
    }
    return RECOVERY_MS + (int)(bytes * RECOVERY_MS_PER_MB / 1000000);
}

/* Gates decide for themselves how long clients wait for a replica (gate_coverage.h). */
static bool is_within_limit(const struct resident *r, const struct resident_peer *peer)
{
    const int max_lag = r->context->params.max_lag_ms;
    const ovnha_msec lag = largest_lag(r, peer);

    if (!ovnha_synchronous_is_on(r)) {
        return peer->lag.entry[0] && lag < max_lag;
    }
    if (!ovnha_resident_is_cluster_member(r, peer->nodeid)) {
        return false;
    }
    return ovnha_peers_lag_never_bars(r) ||
           (peer->lag.entry[0] && (lag == 0 || lag < max_lag));
}

void ovnha_peers_note_confirmed(struct resident *r, size_t p, size_t i, uint64_t stamp)
{
    struct ovnha_lag *lag = &r->peers->peer[p].lag.db[i];

    lag->held = stamp > lag->held ? stamp : lag->held;
}

void ovnha_peers_note_flushed(struct resident *r, size_t p)
{
    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        ovnha_peers_note_confirmed(r, p, i, r->peers->peer[p].lag.unflushed[i]);
    }
}

bool ovnha_peer_has_stamp(const struct resident_peer *peer, size_t i, uint64_t stamp)
{
    return peer->lag.entry[0] && peer->lag.db[i].held == stamp;
}

/* `complete`: the replica is known to have every write so far. */
static void begin(const struct resident *r, struct resident_peer *peer, const char *entry,
                  bool complete)
{
    memset(&peer->lag, 0, sizeof peer->lag);
    ovnha_text_copy(peer->lag.entry, sizeof peer->lag.entry, entry);
    peer->lag.stepped_at = ovnha_now();
    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        const uint64_t stamp = complete ? ovnha_peers_stamp(r, i) : 0;
        /* A switchover proves that the replica has written the last transactions, but not
         * that it has flushed them. */
        const bool needs_flush = ovnha_is_durable(r->context, i);

        ovnha_lag_begin(&peer->lag.db[i], needs_flush ? 0 : stamp);
        peer->lag.unflushed[i] = needs_flush ? stamp : 0;
    }
}

/* Through a proxy or address translation the stream is never found; such a replica counts
 * as keeping up while it is attached. */
static struct ovnha_lag_sample sample(const struct resident *r,
                                      struct resident_peer *peer, size_t i, bool attached)
{
    const struct resident_stream *told = &peer->beat.stream[i];
    char *confirmed = peer->lag.stream[i];
    struct ovnha_lag_sample sample = {.stamp = ovnha_peers_stamp(r, i),
                                      .read = told->read};
    struct ovnha_stream_position position = {.found = false};

    if (told->name[0] &&
        ovnha_peers_look_at_stream(r, i, told->name, &position, NULL) != OVNHA_OK) {
        position.found = false;
    }
    if (attached && position.found && !confirmed[0]) {
        ovnha_text_copy(confirmed, OVNHA_STREAM_SIZE, told->name);
    }
    if (!confirmed[0]) {
        sample.on_stream = attached;
        return sample;
    }
    sample.on_stream =
        position.found && !position.unconfirmed && strcmp(confirmed, told->name) == 0 &&
        (!position.backlogged || !ovnha_instance_facts(r)->server[i].answered);
    sample.sent = position.sent;
    return sample;
}

/* Time in which this daemon did not run counts in full: the servers went on. */
static void step(const struct resident *r, struct resident_peer *peer, bool attached)
{
    const ovnha_msec now = ovnha_now(), passed = now - peer->lag.stepped_at;

    peer->lag.stepped_at = now;
    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        if (is_gated(r, i)) {
            continue; /* a gate may hold data that the stream does not show */
        }
        const struct ovnha_lag_sample taken = sample(r, peer, i, attached);

        ovnha_lag_step(&peer->lag.db[i], &taken, passed);
    }
}

static void measure(const struct resident *r, struct resident_peer *peer, bool is_beat)
{
    const char *entry = ovnha_repl_entry(ovnha_sync_record(r), peer->state.node);
    const bool is_lagging = ovnha_repl_is_lagging(ovnha_sync_record(r), peer->state.node);

    peer->state.provisional =
        peer->state.provisional && is_lagging && ovnha_resident_is_recorded(r);
    if (!entry || !ovnha_resident_is_cluster_member(r, peer->nodeid) ||
        !is_measuring(r)) {
        peer->lag.entry[0] = '\0';
        return;
    }
    const bool attached = strcmp(entry, peer->state.attachment) == 0;

    if (!ovnha_lag_same_id(peer->lag.entry, entry) &&
        !ovnha_peers_recall_lag(r, peer, entry)) {
        peer->lag.entry[0] = '\0';
        if (!attached || !ovnha_resident_may_acknowledge(r)) {
            return;
        }
        begin(r, peer, entry, false);
    }
    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        if (ovnha_instance_facts(r)->server[i].presence == OVNHA_PRESENCE_ABSENT) {
            ovnha_lag_pause(&peer->lag.db[i], ovnha_peers_stamp(r, i));
        }
    }
    if (is_beat) {
        step(r, peer, attached);
    }
}

void ovnha_resident_measure_lag(struct resident *r, bool is_beat)
{
    for (size_t i = 0; i < r->peers->n_peers; i++) {
        measure(r, &r->peers->peer[i], is_beat);
        r->peers->peer[i].state.within_lag = is_within_limit(r, &r->peers->peer[i]);
    }
}

void ovnha_peers_report_lags(const struct resident *r, json_t *beat)
{
    json_t *late = json_object(), *lags = json_object(), *outdated = json_object();

    for (size_t i = 0; i < r->peers->n_peers; i++) {
        const struct resident_peer *peer = &r->peers->peer[i];
        const char *node = peer->state.node;

        if (peer->state.late) {
            json_object_set_new(late, node, json_string(peer->state.attachment));
        }
        if (peer->lag.entry[0]) {
            json_object_set_new(lags, node, json_integer(largest_lag(r, peer)));
            if (lag_with(r, peer, OVNHA_LAG_LOWERS) >= ovnha_resident_stall_limit(r)) {
                json_object_set_new(outdated, node, json_true());
            }
        }
    }
    json_object_set_new(beat, "late", late);
    json_object_set_new(beat, "lag", lags);
    json_object_set_new(beat, "outdated", outdated);
}

/*
 * A new generation.
 */

static bool survives_restart(const struct resident *r, struct resident_peer *peer,
                             const char *entry)
{
    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        struct ovnha_lag *lag = &peer->lag.db[i];

        if (lag->paused) {
            ovnha_lag_resume(lag, ovnha_peers_stamp(r, i));
        }
    }
    return ovnha_lag_same_id(peer->lag.entry, entry) && is_within_limit(r, peer);
}

/* The former active, and the replicas that completed the same handover as this node, have
 * every write of the generation before.  A new daemon knows the barrier from its file. */
static bool completed_switchover(const struct resident *r,
                                 const struct resident_peer *peer, const char *barrier)
{
    if (!barrier[0] || !peer->report.unbroken) {
        return false;
    }
    return strcmp(ovnha_roles_promotion(r)->active, peer->state.node) == 0 ||
           strcmp(peer->completed, barrier) == 0 ||
           strcmp(peer->report.final_barrier, barrier) == 0;
}

/* As during a restart in place of another database. */
static bool acknowledges_without_gate(const struct resident *r)
{
    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        if (ovnha_instance_facts(r)->server[i].clients_open &&
            ovnha_peers_lag_effect(r, i) == OVNHA_LAG_BARS) {
            return true;
        }
    }
    return false;
}

/* Until this node serves, every node that could be promoted before still can.  Those
 * that may lack an acknowledged write, or are not running, are provisional. */
static void carry(struct resident *r, struct resident_peer *peer, bool continues,
                  const char *barrier, struct ovnha_repl_state *opened)
{
    const struct ovnha_repl_state *parent = ovnha_roles_promotion(r);
    const char *entry = ovnha_repl_entry(parent, peer->state.node);
    const bool is_running = peer->state.present && !peer->state.leaves;
    const bool is_known = entry && is_running &&
                          (continues ? survives_restart(r, peer, entry)
                                     : completed_switchover(r, peer, barrier));
    const bool stays = ovnha_synchronous_is_on(r)
                           ? is_running && peer->state.may_be_awaited
                           : is_known && r->context->params.max_lag_ms > 0;
    const bool is_refused = peer->state.evidence == OVNHA_EVIDENCE_UNSUPPORTED;
    const bool may_miss_writes = !is_known && acknowledges_without_gate(r);

    peer->state.provisional = false;
    if (!entry || is_refused || may_miss_writes) {
        peer->lag.entry[0] = '\0';
        return;
    }
    ovnha_repl_carry(opened, parent, peer->state.node);
    peer->state.provisional = !stays;
    if (!is_known || !continues) {
        begin(r, peer, ovnha_repl_entry(opened, peer->state.node), true);
        peer->lag.is_inherited = !is_known;
    }
    /* It may lack writes that the previous gate had not released. */
    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs && !is_known; i++) {
        if (is_gated(r, i)) {
            ovnha_lag_begin(&peer->lag.db[i], 0);
            peer->lag.unflushed[i] = 0;
        }
    }
}

void ovnha_resident_carry_replicas(struct resident *r, bool continues,
                                   const char *barrier, struct ovnha_repl_state *opened)
{
    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        r->peers->opened_stamp[i] = ovnha_peers_stamp(r, i);
    }
    for (size_t i = 0; i < r->peers->n_peers; i++) {
        carry(r, &r->peers->peer[i], continues, barrier, opened);
    }
}

static bool has_provisional_replica(const struct resident *r)
{
    for (size_t i = 0; i < r->peers->n_peers; i++) {
        if (r->peers->peer[i].state.provisional) {
            return true;
        }
    }
    return false;
}

/* A revision would cancel a promotion that still waits for its voters. */
bool ovnha_peers_has_acknowledged(const struct resident *r)
{
    const struct ovnha_repl_state *record = ovnha_sync_record(r);

    if (!has_provisional_replica(r) || ovnha_roles_promotion_pending(r) ||
        record->attempt_node[0] || strcmp(record->active, ovnha_instance_node(r)) != 0) {
        return false;
    }
    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        if (!is_gated(r, i) && ovnha_peers_stamp(r, i) != r->peers->opened_stamp[i]) {
            return true;
        }
    }
    return false;
}

/*
 * On a lagging replica.
 */

bool ovnha_peers_has_completed(const struct resident *r)
{
    return strcmp(ovnha_roles_completed_in(r), ovnha_sync_record(r)->generation.uuid) ==
           0;
}

/* The last heartbeat of the active node still counts when that node is lost. */
bool ovnha_peers_is_outdated(const struct resident *r)
{
    const struct ovnha_repl_state *record = ovnha_sync_record(r);
    const struct resident_peer *active = ovnha_resident_peer(r, record->active);

    return active && active->beat.outdated &&
           active->beat.counter == record->generation.counter;
}
