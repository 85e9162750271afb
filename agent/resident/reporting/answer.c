/* SPDX-License-Identifier: Apache-2.0 */
/* What a node says of itself when it is asked for `ovnha status`: mostly what the helper
 * knows already.  Only sessions and versions are asked for, of what has answered the last
 * look. */

#include "private.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>

#include <qb/qblog.h>

#include <ovnha/condition.h>
#include <ovnha/source.h>

#include "agent/base/container.h"
#include "agent/base/file_limit.h"
#include "agent/host/checks/sbd_check.h"
#include "agent/host/database/ask.h"
#include "agent/host/database/installed_schema.h"
#include "agent/host/listeners/client_sessions.h"
#include "agent/host/service/run_northd.h"
#include "agent/host/preserve/best_kept.h"
#include "agent/host/preserve/set_aside.h"
#include "agent/resident/instance.h"
#include "agent/resident/membership.h"
#include "agent/resident/peers.h"
#include "agent/resident/reachability.h"
#include "agent/resident/roles.h"
#include "agent/resident/storage.h"
#include "agent/resident/sync.h"
#include "agent/resident/synchronous.h"
#include "agent/resident/takeover.h"
#include "agent/state/last_backup.h"
#include "answer_fields.h"
#include "libovnha/base/json_member.h"
#include "libovnha/base/wall_clock.h"
#include "libovnha/rules/replica_port.h"

/* The loop stands still for it. */
#define ASK_MS 100

/* A row of answer_fields.h, as a struct ovnha_json_member. */
#define MEMBER(type, member, key, value, ...) {key, value},

/* The last word of "ovsdb-server (Open vSwitch) 3.1.0", which may have more lines. */
static void add_version(json_t *to, const char *reply)
{
    const size_t length = reply ? strcspn(reply, "\n") : 0;
    size_t begin = length;

    while (begin > 0 && reply[begin - 1] != ' ') {
        begin--;
    }
    if (begin > 0) {
        json_object_set_new(to, "version", json_stringn(reply + begin, length - begin));
    }
}

/* By the server's own count, which has those from this host in it.  It leaves out what is
 * zero. */
static void add_sessions(json_t *database, const char *reply)
{
    const char *sessions = reply ? strstr(reply, "sessions:") : NULL;

    if (reply) {
        json_object_set_new(
            database, "sessions",
            json_integer(sessions ? strtoll(strchr(sessions, ':') + 1, NULL, 10) : 0));
    }
}

/* What a daemon itself says, if it has answered of late; what it does not say is not
 * added. */
static void ask(const char *control, bool has_sessions, json_t *to)
{
    static const struct ovnha_unixctl_command commands[] = {{.method = "memory/show"},
                                                            {.method = "version"}};
    const size_t first = has_sessions ? 0 : 1;
    const ovnha_msec deadline = ovnha_deadline_after(ovnha_now(), ASK_MS);
    char *reply[2] = {NULL, NULL};

    (void)!ovnha_ask_daemon_all(control, &commands[first], 2 - first, &reply[first],
                                deadline, NULL);
    add_sessions(to, reply[0]);
    add_version(to, reply[1]);
    free(reply[0]);
    free(reply[1]);
}

static json_int_t size_of(const char *path)
{
    struct stat file;

    return stat(path, &file) == 0 ? (json_int_t)file.st_size : -1;
}

/* How far this node's server has read what it replicates, now. */
static void add_position(const struct resident *r, size_t i, json_t *database)
{
    const struct resident_stream *stream = ovnha_peers_own_stream(r, i);
    struct ovnha_stream_position position;

    if (stream->name[0] &&
        ovnha_stream_look(stream->name, false, &position, NULL) == OVNHA_OK &&
        position.found) {
        json_object_set_new(database, "stream", json_string(stream->name));
        json_object_set_new(database, "read", json_integer((json_int_t)position.read));
    }
}

/* From the kernel, because a server at its limit accepts no connection. */
static void add_open_files(pid_t pid, json_t *database)
{
    int64_t used, limit;

    if (ovnha_file_limit_usage(pid, &used, &limit)) {
        json_object_set_new(database, "open-files", json_integer(used));
        json_object_set_new(database, "open-files-limit", json_integer(limit));
    }
}

static void add_schema_mismatch(const struct resident *r, size_t i, json_t *database)
{
    struct ovnha_schema_mismatch mismatch;

    if (ovnha_installed_schema_differs(r->context, i, &mismatch)) {
        json_object_set_new(database, "schema-mismatch",
                            json_pack("{s:s,s:s,s:b}", "installed", mismatch.installed,
                                      "in-use", mismatch.in_use, "upgrade",
                                      mismatch.change == OVNHA_SCHEMA_UPGRADED));
    }
}

static json_t *database_to_json(const struct resident *r, size_t i, json_t *files)
{
    const char *name = ovnha_instance_settings(r)->db[i].database->name;
    const struct ovnha_server_facts *server = &ovnha_instance_facts(r)->server[i];
    char clients[OVNHA_METHOD_SIZE] = "";

    if (server->clients_open) {
        ovnha_source_clients_listener(ovnha_instance_facts(r), i, clients);
    }
    json_t *database = ovnha_json_object((const struct ovnha_json_member[]){
        OVNHA_DB_FIELDS(MEMBER)
        {"sessions", json_integer(-1)},
        {"file", json_pack("O?", json_object_get(files, name))},
        {"service", ovnha_reachability_describe(r, i)},
        {"resync", ovnha_feeders_to_json(r, i)},
        {NULL, NULL}});

    if (server->answered) {
        ask(r->context->paths.control[i], true, database);
    } else if (server->stalled == OVNHA_BUSY) {
        json_object_update_new(
            database,
            json_pack("{s:I,s:I}", "waiting-clients",
                      (json_int_t)ovnha_client_count(&r->context->params, i),
                      "progress-age-ms",
                      (json_int_t)(ovnha_now() - server->stall.silent_since)));
    }
    add_position(r, i, database);
    add_open_files(server->pid, database);
    add_schema_mismatch(r, i, database);
    return database;
}

/* How far behind a replica is, as the active sees it. */
static void add_replica(const struct resident *r, const struct resident_peer *peer,
                        size_t i, json_t *replicas)
{
    const struct resident_stream *stream = &peer->beat.stream[i];
    struct ovnha_stream_position position;

    if (stream->name[0] &&
        ovnha_stream_look(stream->name, true, &position, NULL) == OVNHA_OK &&
        position.found) {
        json_array_append_new(
            replicas,
            json_pack("{s:s,s:s,s:s,s:I,s:I}", "node", peer->state.node, "database",
                      ovnha_instance_settings(r)->db[i].database->name, "stream",
                      stream->name, "sent", (json_int_t)position.sent, "late-ms",
                      (json_int_t)peer->beat.progress[i].late));
    }
}

static json_t *replicas_to_json(const struct resident *r)
{
    json_t *replicas = json_array();

    for (size_t p = 0; p < ovnha_peers_count(r) && ovnha_resident_is_serving(r); p++) {
        for (size_t i = 0;
             i < ovnha_instance_settings(r)->n_dbs && ovnha_peers_at(r, p)->state.present;
             i++) {
            add_replica(r, ovnha_peers_at(r, p), i, replicas);
        }
    }
    return replicas;
}

/* While another ovn-northd holds the lock, this one is restarted again and again.  Its
 * absence in between does not mean that changes are not applied.  A brief "standby" means
 * nothing either: after a promotion, it can be the last reply before a long recompute. */
static enum ovnha_northd_status northd_status(const struct resident *r)
{
    const enum ovnha_northd_status reply = ovnha_instance_northd_pid(r)
                                               ? ovnha_instance_northd_reply(r)
                                               : OVNHA_NORTHD_ABSENT;

    if (!ovnha_resident_is_serving(r)) {
        return reply;
    }
    if (ovnha_instance_northd_lacks_lock(r)) {
        return OVNHA_NORTHD_STANDBY;
    }
    return reply == OVNHA_NORTHD_STANDBY ? OVNHA_NORTHD_UNKNOWN : reply;
}

static json_t *northd_to_json(const struct resident *r)
{
    char control[OVNHA_PATH_SIZE];
    json_t *northd = json_pack(
        "{s:b,s:s,s:b}", "managed", ovnha_instance_settings(r)->manage_northd, "status",
        ovnha_northd_status_to_str(northd_status(r)), "costly", false);

    if (ovnha_instance_northd_pid(r) && !ovnha_instance_northd_unanswered(r)) {
        ovnha_run_northd_control(r->context, ovnha_instance_northd_pid(r), control);
        ask(control, false, northd);
    }
    return northd;
}

/* The search blocks the loop, so it must not delay a promotion or touch a hung disk. */
static bool may_search_kept(const struct resident *r)
{
    if (ovnha_resident_is_serving(r) || ovnha_resident_serving_peer(r)) {
        return false;
    }
    if (ovnha_decision(r)->verdict.candidacy == OVNHA_MAY) {
        return false;
    }
    for (size_t p = 0; p < ovnha_peers_count(r); p++) {
        if (ovnha_peers_at(r, p)->state.present && ovnha_peers_at(r, p)->offered) {
            return false;
        }
    }
    return !*ovnha_instance_hung_disk(r) && !*ovnha_storage_hung_disk(r) &&
           !*ovnha_storage_state_failure(r);
}

static bool is_unverified(const struct resident *r)
{
    return !ovnha_resident_is_serving(r) &&
           ovnha_promotion_is_unverified(ovnha_sync_judgement(r));
}

json_t *ovnha_resident_answer_to_json(const struct resident *r)
{
    const struct ovnha_role_decision *decision = ovnha_decision(r);
    const struct ovnha_published_score *score = ovnha_pacemaker_published(r);
    const bool is_judged = ovnha_instance_facts(r)->lineage.known;
    const bool in_bundle = r->context->invocation->proxied;
    char trouble[OVNHA_ERR_SIZE];
    size_t in_doubt = 0;
    const size_t set_aside = ovnha_set_aside_waiting(r->context, &in_doubt);
    json_t *databases = json_array(), *files = ovnha_resident_files_to_json(r);

    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        json_array_append_new(databases, database_to_json(r, i, files));
    }
    json_decref(files);
    ovnha_condition_explain(ovnha_instance_facts(r), trouble);
    json_t *answer = ovnha_json_object((const struct ovnha_json_member[]){
        OVNHA_NODE_FIELDS(MEMBER)
        {"quorate", json_string(ovnha_tristate_to_str(ovnha_membership_quorate(r)))},
        {"kept", may_search_kept(r) ? ovnha_best_kept_to_json(r->context) : NULL},
        {"master-ip", json_string(ovnha_instance_settings(r)->master_ip)},
        {"northd", northd_to_json(r)},
        {"databases", databases},
        {"replicas", replicas_to_json(r)},
        {"tls", ovnha_instance_describe_tls(r)},
        {"certificate-ends", json_pack("s?", ovnha_instance_certificate_end(r))},
        {"northd-stall", ovnha_reporting_northd_stall(r)},
        {"gave-way", ovnha_reachability_describe_trial(r)},
        {"client-path", ovnha_reachability_describe_path(r)},
        {"unknown-nodes", ovnha_peers_unknown_to_json(r)},
        {"witness", ovnha_reporting_witness(r)},
        {"change", json_incref(r->reporting->change)},
        {"role-change", ovnha_role_history_to_json(r)},
        {"history", ovnha_reporting_own_history(r)},
        {"waits", ovnha_reporting_waits(r)},
        {"decision", ovnha_reporting_deciding_rows(r)},
        {"reason-code", is_judged ? json_string(ovnha_reason_name(decision->code)) : NULL},
        {"container", in_bundle ? ovnha_container_to_json(r->context) : NULL},
        {"score", score->is_known ? json_integer(score->score) : NULL},
        {NULL, NULL}});

    if (ovnha_synchronous_is_on(r)) {
        json_object_set_new(answer, "synchronous", ovnha_synchronous_to_json(r));
        if (*ovnha_takeover_gate_obstacle(r)) {
            json_object_set_new(json_object_get(answer, "synchronous"), "obstacle",
                                json_string(ovnha_takeover_gate_obstacle(r)));
        }
    }
    return answer;
}

/*
 * When this node was promoted last, and why.  In a file, too, which outlives the helper,
 * not the host.
 */

/* What other nodes cannot observe. */
static enum ovnha_role_cause own_cause(const struct resident *r)
{
    if (ovnha_resident_is_restarting(r)) {
        return ovnha_roles_is_resuming(r) ? OVNHA_CAUSE_QUORUM : OVNHA_CAUSE_RESTART;
    }
    return ovnha_resident_is_promoting(r) && ovnha_pacemaker_operation(r)->is_manual
               ? OVNHA_CAUSE_MANUAL
               : OVNHA_CAUSE_UNKNOWN;
}

static enum ovnha_former_state former_state(const struct resident *r)
{
    const struct ovnha_repl_state *attempt = ovnha_roles_promotion(r);
    const struct resident_peer *peer = ovnha_resident_peer(r, attempt->active);

    if (strcmp(ovnha_roles_completed_in(r), attempt->generation.uuid) == 0) {
        return OVNHA_FORMER_HANDED_OVER;
    }
    return peer && (peer->state.present || peer->stopped) ? OVNHA_FORMER_STOPPED
                                                          : OVNHA_FORMER_LOST;
}

/* Describes the attempt that is being opened, whose state still names the former active
 * node. */
static json_t *explain(const struct resident *r)
{
    const char *former = ovnha_roles_promotion(r)->active;
    const struct resident_peer *peer = ovnha_resident_peer(r, former);
    enum ovnha_role_cause cause = ovnha_role_history_expected_cause(r);

    if (cause == OVNHA_CAUSE_UNKNOWN) {
        cause = ovnha_role_cause_classify(former, ovnha_instance_node(r), former_state(r));
    }
    switch ((int)cause) { /* the others have no wording of their own */
    case OVNHA_CAUSE_QUORUM:
        return json_string("quorum was lost and regained");
    case OVNHA_CAUSE_RESTART:
        return json_string("restart in place after a server crash");
    case OVNHA_CAUSE_RESTORE:
        return json_string("the databases were restored from a backup");
    case OVNHA_CAUSE_NO_ACTIVE:
        return json_string("no node was active");
    case OVNHA_CAUSE_REPROMOTION:
        return json_string("the former active node was promoted again");
    case OVNHA_CAUSE_SWITCHOVER:
        return json_sprintf("switchover from %s%s", former,
                            ovnha_reachability_has_given_way(r, former)
                                ? ", which did not serve its clients"
                            : peer && (peer->impediments & OVNHA_IS_UNWRITABLE)
                                ? ", which could not write to its disk"
                                : "");
    case OVNHA_CAUSE_SERVER_FAILURE:
        return json_sprintf("%s failed or was demoted without a switchover", former);
    case OVNHA_CAUSE_HOST_LOSS:
        return json_sprintf("%s was lost", former);
    default:
        return json_string(ovnha_role_cause_describe(cause));
    }
}

void ovnha_resident_note_change(struct resident *r)
{
    ovnha_role_history_expect(r, ovnha_roles_promotion(r)->attempt.uuid, own_cause(r));
    json_decref(r->reporting->change);
    r->reporting->change =
        json_pack("{s:I,s:o}", "at", (json_int_t)time(NULL), "why", explain(r));
    if (ovnha_context_store(r->context, OVNHA_STATE_LAST_CHANGE,
                            json_incref(r->reporting->change), JSON_COMPACT,
                            NULL) != OVNHA_OK) {
        qb_log(LOG_DEBUG, "cannot save the time and cause of the last role change");
    }
}

void ovnha_resident_load_change(struct resident *r)
{
    r->reporting->change = ovnha_context_load(r->context, OVNHA_STATE_LAST_CHANGE);
}
