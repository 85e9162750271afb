/* SPDX-License-Identifier: Apache-2.0 */
/* Every role change, in the order that keeps data safe.
 *
 * Towards active, a copy is closed to everyone, then writable in every database,
 * then complete, and only then open: first to replicas, then to clients.  Towards
 * backup it turns read-only first, for sessions that are open, too; it is closed when
 * replicas have heard the last writes.  A backup listens on no address at all, so
 * nothing that reconnects by itself can reach one. */

#include <ovnha/convert.h>

#include <stdio.h>
#include <string.h>

#include <ovnha/condition.h>
#include <ovnha/eligibility.h>
#include <ovnha/northd.h>
#include <ovnha/source.h>
#include <ovnha/text.h>

#include "decisions.h"
#include "replica_port.h"

static bool runs(const struct ovnha_server_facts *server)
{
    return server->presence == OVNHA_PRESENCE_RUNNING ||
           server->presence == OVNHA_PRESENCE_UNKNOWN;
}

static void add_text(struct ovnha_plan *plan, enum ovnha_step_kind kind, size_t db,
                     const char *text)
{
    struct ovnha_step *step = ovnha_plan_add(plan, kind, db);

    ovnha_text_copy(step->text, sizeof step->text, text);
}

void ovnha_convert_close(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        if (facts->server[i].clients_open) {
            ovnha_plan_add(plan, OVNHA_STEP_CLOSE_CLIENTS, i);
        }
        if (facts->server[i].replica_port != OVNHA_REPLICA_PORT_CLOSED) {
            ovnha_plan_add(plan, OVNHA_STEP_CLOSE_REPLICAS, i);
        }
    }
}

/* What is there of it then stays as it is: it may be right. */
static bool is_in_doubt(const struct ovnha_facts *facts, const char *listener)
{
    return !listener[0] && ovnha_source_is_doubtful(facts);
}

static void complete_rows(const struct ovnha_facts *facts, struct ovnha_plan *plan,
                          size_t i)
{
    char listener[OVNHA_METHOD_SIZE];

    ovnha_source_replicas_listener(facts, i, listener);
    if (facts->server[i].rows_in_place != OVNHA_YES && !is_in_doubt(facts, listener)) {
        add_text(plan, OVNHA_STEP_WRITE_ROWS, i, listener);
    }
}

static void complete_replicas(const struct ovnha_facts *facts, struct ovnha_plan *plan,
                              size_t i, bool closed)
{
    static const struct ovnha_server_facts without_port;
    const struct ovnha_server_facts *server = closed ? &without_port : &facts->server[i];
    char listener[OVNHA_METHOD_SIZE];

    ovnha_source_replicas_listener(facts, i, listener);
    if (ovnha_replica_port_matches(server, listener) || is_in_doubt(facts, listener)) {
        return;
    }
    if (server->replica_port != OVNHA_REPLICA_PORT_CLOSED) {
        ovnha_plan_add(plan, OVNHA_STEP_CLOSE_REPLICAS, i);
    }
    if (listener[0]) {
        add_text(plan, OVNHA_STEP_OPEN_REPLICAS, i, listener);
    }
}

void ovnha_convert_complete_active(const struct ovnha_facts *facts,
                                   struct ovnha_plan *plan)
{
    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        complete_rows(facts, plan, i);
        complete_replicas(facts, plan, i, false);
        if (!facts->server[i].clients_open) {
            ovnha_plan_add(plan, OVNHA_STEP_OPEN_CLIENTS, i);
        }
    }
    ovnha_northd_activate(facts, plan);
}

void ovnha_convert_close_on_failure(const struct ovnha_facts *facts,
                                    struct ovnha_plan *plan)
{
    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        ovnha_plan_add_failure(plan, OVNHA_STEP_CLOSE_CLIENTS, i);
        ovnha_plan_add_failure(plan, OVNHA_STEP_CLOSE_REPLICAS, i);
    }
    ovnha_plan_add_failure(plan, OVNHA_STEP_PUBLISH_SCORE, 0)->number = OVNHA_SCORE_NEVER;
}

void ovnha_convert_to_held(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        add_text(plan, OVNHA_STEP_FOLLOW, i, facts->settings.hold);
    }
}

static bool takes_part(const struct ovnha_facts *facts, size_t i, bool dead_only)
{
    return !dead_only || facts->server[i].presence == OVNHA_PRESENCE_ABSENT;
}

static void for_each(const struct ovnha_facts *facts, bool dead_only,
                     struct ovnha_plan *plan, enum ovnha_step_kind kind)
{
    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        if (takes_part(facts, i, dead_only)) {
            ovnha_plan_add(plan, kind, i);
        }
    }
}

/* By all servers, or by those that have died while the others serve on; a generation is
 * the whole copy's. */
static void open_generation(const struct ovnha_facts *facts, bool dead_only,
                            struct ovnha_plan *plan)
{
    const bool recorded = dead_only || ovnha_facts_guarded(facts);

    if (recorded) {
        ovnha_plan_add(plan, OVNHA_STEP_RECORD_ATTEMPT, 0);
    }
    for_each(facts, dead_only, plan, OVNHA_STEP_MAKE_WRITABLE);
    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        if (takes_part(facts, i, dead_only)) {
            complete_rows(facts, plan, i);
        }
    }
    if (recorded) {
        for_each(facts, false, plan, OVNHA_STEP_WRITE_MARKER);
        ovnha_plan_add(plan, OVNHA_STEP_RECORD_OPEN, 0);
    }
    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        if (takes_part(facts, i, dead_only)) {
            complete_replicas(facts, plan, i, true);
        }
    }
    for_each(facts, dead_only, plan, OVNHA_STEP_OPEN_CLIENTS);
    ovnha_northd_activate(facts, plan);
}

void ovnha_convert_to_active(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    if (ovnha_facts_guarded(facts) && facts->action == OVNHA_PROMOTE &&
        facts->memory.role == OVNHA_ROLE_ACTIVE) {
        /* Otherwise it would count as serving, and remove its replicas, even if a later
         * step fails. */
        plan_remember(plan, OVNHA_ROLE_BACKUP, "");
    }
    ovnha_convert_close(facts, plan);
    if (ovnha_facts_guarded(facts)) {
        /* What the record is asked about it is still true when it turns writable. */
        ovnha_convert_to_held(facts, plan);
    }
    open_generation(facts, false, plan);
    ovnha_convert_close_on_failure(facts, plan);
}

/* The longest step, and the one that fails if any does, comes first: until the attempt is
 * recorded, others may be promoted. */
void ovnha_convert_to_restarted(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    for_each(facts, true, plan, OVNHA_STEP_START_SERVER);
    open_generation(facts, true, plan);
    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        if (takes_part(facts, i, true)) {
            ovnha_plan_add_failure(plan, OVNHA_STEP_STOP_SERVER, i);
        }
    }
}

static void follow_nobody(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        const struct ovnha_server_facts *server = &facts->server[i];

        if (runs(server) && server->sync.state != OVNHA_SYNC_BACKUP) {
            add_text(plan, OVNHA_STEP_FOLLOW, i, facts->settings.hold);
        }
    }
}

/* What a server that does not answer has open is not known.  The gate of a synchronous
 * database is open to clients even if its server is dead. */
static void close_remotes(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        const struct ovnha_server_facts *server = &facts->server[i];

        if (server->clients_open || (runs(server) && !server->answered)) {
            ovnha_plan_add(plan, OVNHA_STEP_CLOSE_CLIENTS, i);
        }
        if (runs(server) &&
            (server->replica_port != OVNHA_REPLICA_PORT_CLOSED || !server->answered)) {
            ovnha_plan_add(plan, OVNHA_STEP_CLOSE_REPLICAS, i);
        }
    }
}

/* Whether clients may have been writing here until now.  One that does not answer is
 * busy, maybe, and writes again before it turns; one that surely hangs is not waited for,
 * and the record stays as it is, for it never turns read-only here. */
static bool hands_over(const struct ovnha_facts *facts)
{
    const enum ovnha_condition condition = ovnha_condition(facts);

    return ovnha_facts_guarded(facts) &&
           (condition == OVNHA_COPY_ACTIVE ||
            ((condition == OVNHA_COPY_SILENT || condition == OVNHA_COPY_MIXED) &&
             facts->memory.role == OVNHA_ROLE_ACTIVE && !ovnha_condition_hangs(facts)));
}

/* A planned move loses nothing: the replicas are waited for before no client can write
 * any more, so that little is left to wait for afterwards.  Sessions outlive the turn to
 * read-only, those of the replicas, too: what was written up to it still gets through.
 * Closing the clients' remote would cut replicas off, from OVS 3.3 on: it changes the
 * options of the remote that is theirs. */
void ovnha_convert_to_backup(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    const bool over = hands_over(facts);

    ovnha_northd_retire(facts, plan);
    if (over && facts->helper_runs != OVNHA_YES) {
        plan_try(plan, OVNHA_STEP_START_HELPER); /* to record who lacks something */
    }
    if (over && ovnha_condition(facts) != OVNHA_COPY_MIXED) {
        plan_try(plan, OVNHA_STEP_AWAIT_BARRIER); /* what is read-only takes none */
    }
    follow_nobody(facts, plan);
    if (over) {
        plan_try(plan, OVNHA_STEP_RECORD_HANDOVER);
    }
    close_remotes(facts, plan);
}

/* Clients are acknowledged until every database has turned: northd that does not end, or
 * one server that hangs, must not hold up another. */
void ovnha_convert_to_backup_at_once(const struct ovnha_facts *facts,
                                     struct ovnha_plan *plan)
{
    plan->run_all = true;
    follow_nobody(facts, plan);
    close_remotes(facts, plan);
    ovnha_northd_stop(facts, plan);
}

static void follow_one(const struct ovnha_facts *facts, struct ovnha_plan *plan, size_t i,
                       const char *method)
{
    const struct ovnha_settings *settings = &facts->settings;
    const struct ovnha_sync_status *sync = &facts->server[i].sync;
    const bool unfit = facts->server[i].unfit[0] != '\0';
    /* A session that comes about stays when a monitor finds it: told once more, a replica
     * begins anew, and one that reads a database for longer than until the next monitor
     * would never end.  OVS tries again by itself. */
    const bool has_session =
        sync->link == OVNHA_LINK_REPLICATING ||
        (sync->link == OVNHA_LINK_CONNECTING && facts->action == OVNHA_MONITOR && !unfit);

    if (has_session && strcmp(sync->source, method) == 0) {
        if (facts->memory.probe_ms != settings->replica_probe_ms) {
            ovnha_plan_add(plan, OVNHA_STEP_SET_PROBE, i)->number =
                settings->replica_probe_ms;
        }
    } else if (facts->action == OVNHA_START) {
        /* Of a server that start has yet to start, nothing is known of what it holds, so
         * the step itself has to look whether it may follow. */
        add_text(plan, OVNHA_STEP_FOLLOW_OR_HOLD, i, method);
    } else if (!unfit) {
        add_text(plan, OVNHA_STEP_FOLLOW, i, method);
    } else if (strcmp(sync->source, settings->hold) != 0) {
        add_text(plan, OVNHA_STEP_FOLLOW, i, settings->hold);
    }
}

bool ovnha_convert_to_follower(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    const char *node = ovnha_source_node(facts);
    char method[OVNHA_DB_MAX][OVNHA_METHOD_SIZE];

    if (!node[0] || ovnha_source_is_doubtful(facts)) {
        return false;
    }
    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        ovnha_source_method(facts, i, node, method[i]);
        if (!method[i][0]) {
            return false;
        }
    }
    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        follow_one(facts, plan, i, method[i]);
    }
    return true;
}

void ovnha_convert_to_stopped(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    const struct ovnha_settings *settings = &facts->settings;

    plan->run_all = true;
    for (size_t i = 0; i < settings->n_dbs; i++) {
        if (facts->server[i].clients_open) {
            ovnha_plan_add(plan, OVNHA_STEP_CLOSE_CLIENTS, i)->tolerated = true;
        }
    }
    ovnha_northd_stop(facts, plan);
    for (size_t i = 0; i < settings->n_dbs; i++) {
        if (runs(&facts->server[i]) || facts->server[i].stale_pidfile) {
            ovnha_plan_add(plan, OVNHA_STEP_STOP_SERVER, i);
        }
    }
}
