/* SPDX-License-Identifier: Apache-2.0 */
/* When a replica turns to the active by itself: to load, and to go over to another link.
 *
 * A server that sends a large database to a replica serves no client meanwhile.  So after
 * a promotion the clients come first, and then one replica after the other.  A database
 * that resumes blocks nobody, and does not wait. */
#include "private.h"

#include <string.h>

#include <qb/qblog.h>

#include <ovnha/condition.h>
#include <ovnha/recovery.h>

#include "agent/host/service/feeder_process.h"
#include "agent/resident/membership.h"
#include "agent/resident/pacemaker.h"
#include "agent/resident/peers.h"
#include "agent/resident/view.h"
#include "libovnha/base/socket_diag.h"

/* What is smaller is loaded before a client could notice. */
#define LARGE_BYTES 5000000

/* By then the address has moved, and clients that were told of it are served. */
#define CLIENTS_MS 1000

/* How long a replica waits for each one before it: a fixed time, plus a time for the
 * size. The wait is limited because the first replica may hang. */
#define PATIENCE_MS       1000
#define CONNECT_MS_PER_MB (2 * OVNHA_LOAD_MS_PER_MB)

/* While the first replica loads: three times the CPU time that both ends need for it.  A
 * second request would block the active before it has sent its reply to the first. */
#define RELOAD_MS_PER_MB 1000

/* For the worker: to set aside what will be overwritten, and to connect. */
#define LOAD_MS 20000

/* Who has just begun to follow is not in sync yet; nor is who loads a large database, and
 * that goes on, since a link that works stays. */
#define LACKING_MS 3000

/* For the worker: it tries each link. */
#define CHANGE_MS 10000

/*
 * The order in which replicas load.
 */

/* The total size of the databases that would be reloaded. */
static uint64_t bytes(const struct resident *r)
{
    uint64_t sum = 0;

    for (size_t i = 0; i < r->instance->facts.settings.n_dbs; i++) {
        const struct ovnha_resync_facts facts = ovnha_instance_resync_facts(r, i);

        sum += ovnha_resync_uses_feeder(&facts) ? 0 : facts.bytes;
    }
    return sum;
}

/* Its servers have connected to the active.  It attaches when they have loaded. */
static bool is_loading(const struct resident *r, const struct resident_peer *peer)
{
    for (size_t i = 0; i < r->instance->facts.settings.n_dbs; i++) {
        if (!peer->beat.stream[i].name[0]) {
            return false;
        }
    }
    return !peer->state.attachment[0];
}

/* Replicas that are not in sync with the active yet load in the order of their names. */
static ovnha_msec wait_for_others_ms(const struct resident *r)
{
    const uint64_t size = bytes(r);
    ovnha_msec ms = 0;

    for (size_t i = 0; i < ovnha_peers_count(r); i++) {
        const struct resident_peer *peer = ovnha_peers_at(r, i);
        const char *node = peer->state.node;

        if (peer->state.present && strcmp(node, r->instance->facts.self) < 0 &&
            strcmp(node, ovnha_sync_record(r)->active) != 0 &&
            !ovnha_repl_is_current(ovnha_sync_record(r), node)) {
            const unsigned per_mb =
                is_loading(r, peer) ? RELOAD_MS_PER_MB : CONNECT_MS_PER_MB;

            ms += PATIENCE_MS + (ovnha_msec)(size * per_mb / 1000000);
        }
    }
    return ms;
}

static bool follows_recorded_active(const struct resident *r)
{
    const struct ovnha_memory *memory = &r->instance->facts.memory;

    return memory->role == OVNHA_ROLE_BACKUP &&
           strcmp(memory->promoted, ovnha_sync_record(r)->active) == 0;
}

/* The clients come first, unless they are waiting for this replica. */
static bool is_its_turn(const struct resident *r, ovnha_msec since)
{
    const ovnha_msec clients_ms = ovnha_peers_waiting_gate(r) ? 0 : CLIENTS_MS;

    return follows_recorded_active(r) &&
           ovnha_deadline_passed(since + clients_ms + wait_for_others_ms(r), ovnha_now());
}

bool ovnha_resident_load_later(struct resident *r)
{
    if (bytes(r) < LARGE_BYTES) {
        return false;
    }
    r->instance->loads_since = ovnha_now();
    return true;
}

bool ovnha_resident_waits_to_load(const struct resident *r)
{
    return r->instance->loads_since && !ovnha_pacemaker_is_stopping(r) &&
           r->instance->facts.memory.role == OVNHA_ROLE_BACKUP &&
           strcmp(r->instance->facts.memory.promoted, ovnha_sync_record(r)->active) ==
               0 &&
           ovnha_condition(&r->instance->facts) == OVNHA_COPY_BACKUP;
}

/* feeders.c reconnects a server that has a feeder. */
static void reconnect(const struct resident *r, size_t i)
{
    const struct ovnha_server_facts *server = &r->instance->facts.server[i];
    const struct ovnha_db_settings *db = &r->instance->facts.settings.db[i];
    struct resident_stream stream;
    struct ovnha_stream_position position;

    if (!server->sync.source[0] || ovnha_feeder_is_wanted(r->context, i) ||
        strcmp(server->sync.source, r->instance->facts.settings.hold) == 0 ||
        ovnha_peers_search_stream(r, i, &stream, NULL) != OVNHA_OK) {
        return;
    }
    /* The session may be from before a reboot that this daemon has not seen. */
    if (stream.name[0]) {
        if (ovnha_stream_look(stream.name, false, &position, NULL) == OVNHA_OK) {
            ovnha_socket_keep_alive(server->pid, position.inode);
        }
        return;
    }
    qb_log(LOG_INFO, "%s: reconnecting to the restarted server", db->database->name);
    (void)ovnha_instance_reconnect(r, i, server->sync.source, NULL);
}

/* After a restart in place, ovsdb-server would wait for up to 8 s before it tries again.
 */
static void skip_backoff(struct resident *r)
{
    /* Also during a job: a later disconnection has another cause, such as new ports. */
    if (ovnha_repl_is_current(ovnha_sync_record(r), r->instance->facts.self)) {
        r->instance->reconnected_for = ovnha_decision_memory(r)->generation_seen_at;
    }
    if (r->instance->reconnected_for == ovnha_decision_memory(r)->generation_seen_at ||
        ovnha_pacemaker_job(r) != RESIDENT_IDLE ||
        r->instance->facts.memory.role != OVNHA_ROLE_BACKUP ||
        ovnha_condition(&r->instance->facts) != OVNHA_COPY_BACKUP) {
        return;
    }
    if (is_its_turn(r, ovnha_decision_memory(r)->generation_seen_at) &&
        ovnha_view_await(r) != OVNHA_UNKNOWN) {
        r->instance->reconnected_for = ovnha_decision_memory(r)->generation_seen_at;
        for (size_t i = 0;
             i < r->instance->facts.settings.n_dbs && ovnha_resident_is_managed(r); i++) {
            reconnect(r, i);
        }
    }
}

/* Clients wait for this replica, so its synchronous databases do not wait for their turn.
 */
static void return_to_gate(struct resident *r)
{
    const int64_t gate = ovnha_peers_waiting_gate(r);
    const struct ovnha_facts *facts = &r->instance->facts;

    if (!gate || gate == r->instance->reconnected_to_gate) {
        r->instance->reconnected_to_gate = gate;
        return;
    }
    if (ovnha_pacemaker_job(r) != RESIDENT_IDLE || !follows_recorded_active(r)) {
        return;
    }
    if (ovnha_view_await(r) == OVNHA_UNKNOWN) {
        return;
    }
    r->instance->reconnected_to_gate = gate;
    for (size_t i = 0; i < facts->settings.n_dbs && ovnha_resident_is_managed(r); i++) {
        if (ovnha_params_is_synchronous(&r->context->params, i) &&
            facts->server[i].answered) {
            reconnect(r, i);
        }
    }
}

void ovnha_resident_keep_load_order(struct resident *r)
{
    const enum resident_phase phase = ovnha_resident_phase(r);

    return_to_gate(r);
    if (!r->instance->loads_since) {
        skip_backoff(r);
        return;
    }
    if (phase != RESIDENT_HELD && phase != RESIDENT_FOLLOWING) {
        r->instance->loads_since = 0; /* it was promoted itself, or goes */
    } else if (is_its_turn(r, r->instance->loads_since) &&
               ovnha_resident_begin_own_job(r, RESIDENT_FOLLOW, OVNHA_FOLLOW, LOAD_MS,
                                            NULL)) {
        qb_log(LOG_INFO, "starting the deferred resync from the active node");
        r->instance->loads_since = 0;
        r->instance->reconnected_for = ovnha_decision_memory(r)->generation_seen_at;
    }
}

/*
 * Links.
 */

/* Each announcement is tried once, because replication may be paused on purpose. */
static bool has_untried_listeners(const struct resident *r)
{
    const struct ovnha_announced *announced = ovnha_peers_active_listeners(r);
    const struct ovnha_facts *facts = &r->instance->facts;
    char method[OVNHA_METHOD_SIZE];

    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        ovnha_method_active(method, facts->settings.db[i].protocol, announced->addr,
                            announced->port[i]);
        if (announced->port[i] && strcmp(method, facts->memory.remote[i]) != 0) {
            return memcmp(announced, &r->instance->tried, sizeof *announced) != 0;
        }
    }
    return false;
}

static bool is_lacking(const struct resident *r)
{
    const char *active = ovnha_sync_record(r)->active;
    const struct resident_peer *peer = ovnha_resident_peer(r, active);
    const struct ovnha_cluster_node *node =
        ovnha_nodes_find(ovnha_membership_nodes(r), active);

    return !r->instance->loads_since &&
           r->instance->facts.memory.role == OVNHA_ROLE_BACKUP && peer &&
           peer->state.present &&
           strcmp(r->instance->facts.memory.promoted, active) == 0 &&
           !ovnha_repl_is_current(ovnha_sync_record(r), r->instance->facts.self) &&
           ((node && node->n_links > 1) || has_untried_listeners(r)) &&
           ovnha_pacemaker_job(r) == RESIDENT_IDLE;
}

void ovnha_resident_keep_link(struct resident *r)
{
    ovnha_instance_guard_unflushed_rows(r);
    if (ovnha_repl_is_current(ovnha_sync_record(r), r->instance->facts.self)) {
        memset(&r->instance->tried, 0, sizeof r->instance->tried);
    }
    if (ovnha_resident_lasts(&r->instance->lacking_since, is_lacking(r), LACKING_MS) &&
        ovnha_resident_is_managed(r) &&
        ovnha_resident_begin_own_job(r, RESIDENT_FOLLOW, OVNHA_FOLLOW, CHANGE_MS, NULL)) {
        r->instance->lacking_since = 0; /* it begins to follow anew */
        r->instance->tried = *ovnha_peers_active_listeners(r);
    }
}
