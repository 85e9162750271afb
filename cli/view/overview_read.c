/* SPDX-License-Identifier: Apache-2.0 */
/* What Pacemaker and the helpers say, into one overview. */

#include "overview.h"

#include <stdlib.h>
#include <string.h>

#include <ovnha/candidacy.h>
#include <ovnha/text.h>

#include "bundle.h"
#include "fencing.h"
#include "cli/base/text_codes.h"
#include "libovnha/base/json_member.h"
#include "libovnha/base/printable.h"
#include "relay.h"
#include "vip.h"
#include "waiting.h"

struct ovnha_overview_node *ovnha_overview_node(const struct ovnha_overview *overview,
                                                const char *name)
{
    for (size_t i = 0; i < overview->n_nodes; i++) {
        if (strcmp(overview->node[i].name, name) == 0) {
            return (struct ovnha_overview_node *)&overview->node[i];
        }
    }
    return NULL;
}

struct ovnha_overview_db *ovnha_overview_db(const struct ovnha_overview_node *node,
                                            const char *name)
{
    for (size_t i = 0; node && name && i < node->n_dbs; i++) {
        if (strcmp(node->db[i].name, name) == 0) {
            return (struct ovnha_overview_db *)&node->db[i];
        }
    }
    return NULL;
}

bool ovnha_overview_is_active(const struct ovnha_overview *o,
                              const struct ovnha_overview_node *node)
{
    return o->cluster_known ? node->seen->role == OVNHA_CLI_PROMOTED : node->serving;
}

bool ovnha_overview_runs(const struct ovnha_overview *o,
                         const struct ovnha_overview_node *node)
{
    return o->cluster_known ? ovnha_cli_role_runs(node->seen->role)
                            : node->heard == OVNHA_HEARD_ALL;
}

bool ovnha_overview_awaits(const struct ovnha_overview *o, const char *name)
{
    for (size_t i = 0; i < o->n_awaited; i++) {
        if (strcmp(o->awaited[i], name) == 0) {
            return true;
        }
    }
    return false;
}

static bool serves_synchronously(const struct ovnha_overview_node *node)
{
    return node->synchronous.state[0] && strcmp(node->synchronous.state, "inactive") != 0;
}

const struct ovnha_overview_node *
ovnha_overview_synchronous_node(const struct ovnha_overview *o)
{
    for (size_t i = 0; i < o->n_nodes; i++) {
        if (serves_synchronously(&o->node[i])) {
            return &o->node[i];
        }
    }
    return NULL;
}

int64_t ovnha_overview_held_ms(const struct ovnha_overview *o)
{
    const struct ovnha_overview_node *node = ovnha_overview_synchronous_node(o);
    int64_t oldest = -1;

    for (size_t i = 0; node && i < node->n_dbs; i++) {
        if (node->db[i].gate.running && node->db[i].gate.held_ms > oldest) {
            oldest = node->db[i].gate.held_ms;
        }
    }
    for (size_t i = 0; i < o->n_local_gates; i++) {
        oldest = o->local_gate[i].held_ms > oldest ? o->local_gate[i].held_ms : oldest;
    }
    return oldest;
}

static const struct ovnha_cli_node not_seen = {.name = "",
                                               .id = "",
                                               .container = "",
                                               .managed = true,
                                               .pending_op = "",
                                               .score = "",
                                               .certificate_ends = ""};

static void take_fields(struct ovnha_overview_node *to, const json_t *from);

/* NULL when there are too many. */
static struct ovnha_overview_node *add_node(struct ovnha_overview *overview,
                                            const char *name)
{
    struct ovnha_overview_node *node = ovnha_overview_node(overview, name);

    if (node || overview->n_nodes == OVNHA_NODES_MAX) {
        return node;
    }
    node = &overview->node[overview->n_nodes++];
    *node = (struct ovnha_overview_node){.seen = &not_seen};
    take_fields(node, nullptr); /* all are unknown */
    ovnha_text_copy(node->name, sizeof node->name, name);
    return node;
}

#define COPY(field, text) ovnha_text_copy(field, sizeof(field), text)

/*
 * Pacemaker's part.
 */

/* Many Remote nodes of other resources must not crowd out the nodes of the databases. */
static bool is_shown(const struct ovnha_cli_cluster *cluster,
                     const struct ovnha_cli_node *node)
{
    if (cluster->n_nodes <= OVNHA_NODES_MAX || ovnha_cli_role_runs(node->role)) {
        return true;
    }
    return ovnha_cli_is_corosync_node(cluster, node->name);
}

static void take_nodes(struct ovnha_overview *o, const struct ovnha_cli_cluster *cluster)
{
    for (size_t i = 0; i < cluster->n_nodes; i++) {
        if (!is_shown(cluster, &cluster->node[i])) {
            continue;
        }
        struct ovnha_overview_node *node = add_node(o, cluster->node[i].name);

        if (node) {
            node->in_cluster = true;
            node->seen = &cluster->node[i];
        }
    }
    for (size_t i = 0; i < cluster->n_bans; i++) {
        const struct ovnha_cli_ban *ban = &cluster->ban[i];
        struct ovnha_overview_node *node = ovnha_overview_node(o, ban->node);

        if (node && ban->never &&
            (strcmp(ban->resource, cluster->db->id) == 0 ||
             strcmp(ban->resource, cluster->db->top) == 0)) {
            if (!node->excluded) {
                COPY(node->banned, ban->constraint);
            }
            node->excluded = node->excluded || !ban->promoted_only;
        }
    }
}

static bool is_service(const struct ovnha_cli_cluster *cluster, const char *id)
{
    const struct ovnha_cli_resource *one = ovnha_cli_cluster_resource(cluster, id);

    if (ovnha_cli_in_bundle(cluster) && strcmp(id, cluster->bundle.id) == 0) {
        return true;
    }
    return one && (one == ovnha_cli_proxy(cluster) || ovnha_cli_is_service(one));
}

static void take_service_failures(struct ovnha_overview *o)
{
    size_t n = 0;

    for (size_t i = 0; i < o->cluster.n_failures && n < OVNHA_OVERVIEW_SERVICE_FAILURES;
         i++) {
        if (is_service(&o->cluster, o->cluster.failure[i].resource)) {
            o->service_failure[n++] = o->cluster.failure[i];
        }
    }
    o->n_service_failures = n;
}

/* More than so many are as bad as these. */
#define FAILURES_MAX 16

static void keep_own_failures(struct ovnha_overview *overview)
{
    struct ovnha_cli_failure *failure = overview->cluster.failure;
    size_t n = 0;

    for (size_t i = 0; i < overview->cluster.n_failures && n < FAILURES_MAX; i++) {
        if (strcmp(failure[i].resource, overview->resource) == 0 ||
            strcmp(failure[i].resource, overview->vip) == 0) {
            failure[n++] = failure[i];
        }
    }
    overview->cluster.n_failures = n;
}

static void take_mode(struct ovnha_overview *o, const struct ovnha_cli_resource *db)
{
    const unsigned synchronous = ovnha_cli_synchronous_databases(db);

    for (size_t i = 0; i < ovnha_n_databases; i++) {
        if (synchronous & 1U << i) {
            COPY(o->synchronous[o->n_synchronous], ovnha_databases[i].name);
            o->n_synchronous++;
        }
    }
    o->synchronous_strict = ovnha_cli_is_strict(db);
    o->synchronous_durable = ovnha_cli_params_of(db).synchronous_durable;
}

void ovnha_overview_take_cluster(struct ovnha_overview *o,
                                 const struct ovnha_cli_cluster *cluster)
{
    const struct ovnha_cli_resource *db = cluster->db, *vip = ovnha_cli_vip(cluster);
    const char *clone_max = ovnha_cli_pairs_get(&db->top_meta, "clone-max");

    o->cluster_known = true;
    o->cluster = *cluster;
    o->wanted = clone_max && *clone_max ? strtoll(clone_max, NULL, 10) : -1;
    o->in_bundle = ovnha_cli_in_bundle(cluster);
    o->guarded = ovnha_cli_is_guarded(cluster);
    COPY(o->resource, db->id);
    COPY(o->top, ovnha_cli_top_of(db));
    if (vip) {
        COPY(o->vip, vip->id);
        COPY(o->vip_address, ovnha_cli_pairs_get(&vip->params, "ip"));
        COPY(o->vip_node, vip->n_on > 0 ? vip->on[0] : "");
    }
    take_mode(o, db);
    take_nodes(o, cluster);
    take_service_failures(o);
    keep_own_failures(o);
}

/*
 * The daemons' part.  What an answer lacks is not known.
 */

/* The value at a `path` of keys such as "file.damage", or nullptr. */
static json_t *value_at(const json_t *object, const char *path)
{
    const char *dot = strchr(path, '.');
    char key[OVNHA_OVERVIEW_TEXT];

    if (!dot) {
        return json_object_get(object, path);
    }
    snprintf(key, sizeof key, "%.*s", (int)(dot - path), path);
    return value_at(json_object_get(object, key), dot + 1);
}

static void word(const json_t *object, const char *path, char *text, size_t size)
{
    const char *value = json_string_value(value_at(object, path));

    ovnha_text_copy(text, size, value ? value : "");
    ovnha_make_printable(text);
}

static int64_t number(const json_t *object, const char *path)
{
    const json_t *value = value_at(object, path);

    return json_is_integer(value) ? (int64_t)json_integer_value(value) : -1;
}

static bool flag(const json_t *object, const char *path)
{
    return json_is_true(value_at(object, path));
}

static void take_list(struct ovnha_overview_list *list, const json_t *from)
{
    for (size_t i = 0; i < json_array_size(from) && i < OVNHA_OVERVIEW_ITEMS; i++) {
        const char *item = json_string_value(json_array_get(from, i));

        COPY(list->item[i], item ? item : "");
        list->n = i + 1;
    }
}

#define WORD(object, key, field) word(object, key, field, sizeof(field))

/* Copies a row of answer_fields.h from the object `from` to the structure `to`. */
#define TAKE(type, member, key, ...) TAKE_##type(to->member, key);
#define TAKE_WORD(member, key)       WORD(from, key, member)
#define TAKE_TEXT                    TAKE_WORD
#define TAKE_MESSAGE                 TAKE_WORD
#define TAKE_METHOD                  TAKE_WORD
#define TAKE_FLAG(member, key)       member = flag(from, key)
#define TAKE_NUMBER(member, key)     member = number(from, key)
#define TAKE_MS                      TAKE_NUMBER
#define TAKE_LIST(member, key)       take_list(&(member), value_at(from, key))

static enum ovnha_reason reason_code(const json_t *from)
{
    return ovnha_reason_parse(ovnha_json_string_or_empty(from, "reason-code"));
}

static void take_package(struct ovnha_overview_package *to, const json_t *from)
{
    OVNHA_PACKAGE_FIELDS(TAKE)
}

static void take_service(struct ovnha_overview_service *to, const json_t *from)
{
    OVNHA_SERVICE_FIELDS(TAKE)
}

static void take_damage(struct ovnha_overview_damage *to, const json_t *from)
{
    OVNHA_DAMAGE_FIELDS(TAKE)
    if (!json_object_get(from, "replaced")) { /* a stored report can lack this key */
        to->replaced = ovnha_problem_is_replacement(to->problem);
    }
    if (to->replaced) {
        to->offset = -1;
    }
}

static void take_db(struct ovnha_overview_db *to, const json_t *from)
{
    *to = (struct ovnha_overview_db){.lag_bytes = -1, .lag_ms = -1};
    OVNHA_DB_FIELDS(TAKE)
    to->unwritable = json_is_false(value_at(from, "file.writable"));
    take_damage(&to->damage, value_at(from, "file.damage"));
    take_package(&to->package, value_at(from, "schema-mismatch"));
    take_service(&to->service, value_at(from, "service"));
}

static void take_gate(struct ovnha_overview_gate *to, const json_t *from)
{
    const json_t *slow = json_object_get(from, "slow");

    *to = (struct ovnha_overview_gate){.configured = true};
    OVNHA_GATE_FIELDS(TAKE)
    for (size_t i = 0; i < json_array_size(slow) && i < OVNHA_OVERVIEW_ITEMS; i++) {
        const json_t *one = json_array_get(slow, i);

        WORD(one, "node", to->slow[i].node);
        to->slow[i].mean_us = number(one, "mean-us");
        to->slow[i].loses_packets = flag(one, "loses-packets");
        to->n_slow = i + 1;
    }
}

static void take_synchronous(struct ovnha_overview_synchronous *to, const json_t *from)
{
    OVNHA_SYNCHRONOUS_FIELDS(TAKE)
}

static void take_row(struct ovnha_overview_row *row, json_t *from)
{
    WORD(from, "row", row->name);
    WORD(from, "reason", row->reason);
}

static void take_decision(struct ovnha_overview_decision *decision, json_t *from)
{
    take_row(&decision->verdict, json_object_get(from, "verdict"));
    take_row(&decision->service, json_object_get(from, "service"));
    take_row(&decision->score, json_object_get(from, "score"));
    take_row(&decision->publication, json_object_get(from, "publication"));
    take_row(&decision->response, json_object_get(from, "response"));
    WORD(from, "verdict.condition", decision->condition);
    WORD(from, "score.value", decision->score_value);
    WORD(from, "response.operation", decision->operation);
}

static void take_fields(struct ovnha_overview_node *to, const json_t *from)
{
    OVNHA_NODE_FIELDS(TAKE)
}

static void take_answer(struct ovnha_overview_node *node, json_t *from)
{
    const char *obstacle = json_string_value(value_at(from, "witness.obstacle"));
    const bool follows_quorum = obstacle && !obstacle[0];
    json_t *one;
    size_t i;

    node->heard = OVNHA_HEARD_ALL;
    take_fields(node, from);
    node->reason_code = reason_code(from);
    node->has_lost_path = ovnha_client_path_parse(ovnha_json_string(
                              from, "client-path")) == OVNHA_PATH_LOST;
    node->doubts_witness = follows_quorum && !flag(from, "witness.shared");
    node->doubts_peer = follows_quorum && !flag(from, "witness.peer-follows");
    node->in_container = json_is_object(json_object_get(from, "container"));
    take_decision(&node->decision, json_object_get(from, "decision"));
    take_synchronous(&node->synchronous, json_object_get(from, "synchronous"));
    json_array_foreach(json_object_get(from, "databases"), i, one)
    {
        if (node->n_dbs < OVNHA_DB_MAX) {
            take_db(&node->db[node->n_dbs++], one);
        }
    }
    json_array_foreach(value_at(from, "synchronous.databases"), i, one)
    {
        struct ovnha_overview_db *db =
            ovnha_overview_db(node, ovnha_json_string(one, "name"));

        if (db) {
            take_gate(&db->gate, one);
        }
    }
}

static void take_confirming(struct ovnha_overview *o, json_t *answer)
{
    json_t *awaited = value_at(answer, "synchronous.awaited");

    o->n_confirming = 0;
    for (size_t i = 0; i < json_array_size(awaited) && i < OVNHA_NODES_MAX; i++) {
        const char *name = json_string_value(json_array_get(awaited, i));

        COPY(o->confirming[i], name ? name : "");
        o->n_confirming++;
    }
}

/* The mode in effect is that of the active node, which can differ from the parameters.
 * Without Pacemaker, any daemon shows it. */
static void take_reported_mode(struct ovnha_overview *o,
                               const struct ovnha_overview_node *node)
{
    const bool is_known = o->cluster_known || o->n_synchronous > 0;

    if (node->heard != OVNHA_HEARD_ALL || (is_known && !node->serving)) {
        return;
    }
    o->n_synchronous = 0;
    for (size_t i = 0; i < node->n_dbs; i++) {
        if (node->db[i].gate.configured) {
            COPY(o->synchronous[o->n_synchronous], node->db[i].name);
            o->n_synchronous++;
        }
    }
    if (!o->cluster_known) {
        o->synchronous_strict = node->synchronous.strict;
    }
    o->synchronous_durable = node->synchronous.durable;
}

/* What a replica lacks of what the active has sent to it, where both speak of the same
 * stream.  Both looked at nearly the same time: one that seems to have read more than was
 * sent has read all of it. */
static void take_lag(struct ovnha_overview *overview, json_t *replica)
{
    const char *name, *database, *stream;
    json_int_t sent, late;

    if (json_unpack(replica, "{s:s,s:s,s:s,s:I,s:I}", "node", &name, "database",
                    &database, "stream", &stream, "sent", &sent, "late-ms", &late) != 0) {
        return;
    }
    struct ovnha_overview_db *db =
        ovnha_overview_db(ovnha_overview_node(overview, name), database);

    if (db && strcmp(db->stream, stream) == 0 && db->read >= 0) {
        db->lag_bytes = sent > db->read ? sent - db->read : 0;
        db->lag_ms = late;
    }
}

/* The node attribute follows a renewal only after some seconds. */
static void take_certificate_end(struct ovnha_overview *overview,
                                 struct ovnha_overview_node *node, json_t *answer)
{
    const char *ends = json_string_value(json_object_get(answer, "certificate-ends"));

    for (size_t i = 0; ends && i < overview->cluster.n_nodes; i++) {
        if (&overview->cluster.node[i] == node->seen) {
            COPY(node->certificate_ends, ends);
            overview->cluster.node[i].certificate_ends = node->certificate_ends;
        }
    }
}

static void take_answers(struct ovnha_overview *overview, json_t *nodes)
{
    const char *name;
    json_t *answer, *replica;
    size_t i;

    json_object_foreach(nodes, name, answer)
    {
        struct ovnha_overview_node *node = add_node(overview, name);

        if (node && json_is_object(answer)) {
            take_answer(node, answer);
            take_certificate_end(overview, node, answer);
            ovnha_take_waits(&overview->cluster, node, json_object_get(answer, "waits"));
            take_reported_mode(overview, node);
            if (node == ovnha_overview_synchronous_node(overview)) {
                take_confirming(overview, answer);
            }
        } else if (node) {
            node->heard = OVNHA_HEARD_SILENT;
        }
    }
    json_object_foreach(nodes, name, answer)
    {
        json_t *change = json_object_get(answer, "change");
        struct ovnha_overview_node *node = ovnha_overview_node(overview, name);

        if (node) {
            ovnha_take_history(overview, node, json_object_get(answer, "history"));
        }
        if (flag(answer, "serving") && change) { /* what others remember is older */
            json_t *times = json_object_get(answer, "role-change");

            overview->changed_at = number(change, "at");
            overview->changed_duration_ms = number(times, "duration_ms");
            overview->changed_northd_ms = number(times, "northd_ms");
            overview->changed_in_sync_ms = number(times, "in_sync_ms");
            WORD(change, "why", overview->changed_why);
            COPY(overview->changed_to, name);
        }
        json_array_foreach(json_object_get(answer, "replicas"), i, replica)
        {
            take_lag(overview, replica);
        }
        for (i = 0; i < overview->n_nodes; i++) {
            const json_t *unknown = json_object_get(answer, "unknown-nodes");
            const char *why = json_string_value(json_object_get(unknown, overview->node[i].name));

            if (why) {
                COPY(overview->node[i].may_run, why);
            }
        }
    }
}

static enum ovnha_result take_judgement(struct ovnha_overview *overview, json_t *judged,
                                        struct ovnha_err *err)
{
    const char *name;
    json_t *one;
    size_t i;

    if (!ovnha_cli_take_daemon_record(&overview->cluster, judged)) {
        return ovnha_fail(
            err, OVNHA_ERR_PROTOCOL,
            "invalid reply from the ovnha daemon: check that it has the same version as "
            "this command");
    }
    overview->serving = flag(judged, "serving");
    if (!json_object_get(judged, "dispute")) { /* else another history's active node */
        overview->holder_serves = flag(judged, "holder-serves");
        overview->holder_untracked = flag(judged, "holder-untracked");
    }
    WORD(judged, "candidacy", overview->candidacy);
    WORD(judged, "reason", overview->reason);
    overview->reason_code = reason_code(judged);
    WORD(judged, "node", overview->self);
    json_array_foreach(json_object_get(judged, "awaited"), i, one)
    {
        /* A daemon can name a node twice. */
        if (overview->n_awaited < OVNHA_NODES_MAX && json_is_string(one) &&
            !ovnha_overview_awaits(overview, json_string_value(one))) {
            ovnha_text_copy(overview->awaited[overview->n_awaited++], OVNHA_NODE_SIZE,
                            json_string_value(one));
        }
    }
    json_object_foreach(json_object_get(judged, "nodes"), name, one)
    {
        struct ovnha_overview_node *node = add_node(overview, name);

        if (node) {
            node->heard = json_is_true(one) ? OVNHA_HEARD_PRESENT : OVNHA_HEARD_ABSENT;
        }
    }
    return OVNHA_OK;
}

/* Pacemaker was asked first, and learns of a lost host later than the daemon does.  Until
 * then, it reports the node as online; its next state is "unclean". */
static void take_unreachable(struct ovnha_cli_cluster *cluster, json_t *names)
{
    for (size_t i = 0; i < json_array_size(names); i++) {
        const char *name = json_string_value(json_array_get(names, i));

        for (size_t k = 0; name && k < cluster->n_nodes; k++) {
            struct ovnha_cli_node *node = &cluster->node[k];

            if (strcmp(node->name, name) == 0 && node->online && !node->shutdown) {
                node->online = false;
                node->unclean = true;
            }
        }
    }
}

static void take_unsupported(struct ovnha_overview *overview, json_t *versions)
{
    const char *name;
    json_t *version;

    json_object_foreach(versions, name, version)
    {
        struct ovnha_overview_node *node = ovnha_overview_node(overview, name);

        if (node && json_is_string(version)) {
            node->is_unsupported = true;
            COPY(node->version, json_string_value(version));
        }
    }
}

enum ovnha_result ovnha_overview_take_report(struct ovnha_overview *overview,
                                             const char *text, struct ovnha_err *err)
{
    json_t *report = json_loads(text, 0, NULL), *constraint;
    json_t *of_all = json_object_get(report, "judged");
    json_t *judged = of_all ? of_all : report;
    const enum ovnha_result result = take_judgement(overview, judged, err);
    const char *name;

    overview->helper_known = result == OVNHA_OK;
    if (result == OVNHA_OK && of_all) {
        take_answers(overview, json_object_get(report, "nodes"));
        take_unreachable(&overview->cluster, json_object_get(report, "unreachable"));
        take_unsupported(overview, json_object_get(report, "unsupported"));
    }
    /* The same as Pacemaker's, when that was asked; and it knows what a rule comes to. */
    json_object_foreach(json_object_get(judged, "banned"), name, constraint)
    {
        struct ovnha_overview_node *node = ovnha_overview_node(overview, name);

        if (node && !node->excluded && json_is_string(constraint)) {
            COPY(node->banned, json_string_value(constraint));
        }
    }
    /* Its daemon ends with Corosync, but its servers may still answer the replicas. */
    struct ovnha_overview_node *active =
        ovnha_overview_node(overview, overview->cluster.record.active);

    if (active && active->heard == OVNHA_HEARD_ABSENT) {
        active->serving = overview->holder_serves;
    }
    /* Pacemaker can forget the role of a node that serves. */
    if (active && active->serving && active->in_cluster && overview->cluster.quorate &&
        ovnha_cli_cluster_count_promoted(&overview->cluster) == 0) {
        overview->cluster.node[active->seen - overview->cluster.node].role =
            OVNHA_CLI_PROMOTED;
    }
    json_decref(report);
    return result;
}

void ovnha_overview_take_local_gate(struct ovnha_overview *overview, const char *db,
                                    const char *text)
{
    json_t *status = json_loads(text, 0, NULL), *session;
    size_t i, n_open = 0;

    json_array_foreach(json_object_get(status, "replicas"), i, session)
    {
        n_open += flag(session, "awaited");
    }
    if (status && overview->n_local_gates < OVNHA_DB_MAX) {
        overview->local_gate[overview->n_local_gates++] = (struct ovnha_overview_local_gate){
            .db = db,
            .held_ms = number(status, "held_ms"),
            .is_shut = flag(status, "hold") ||
                       n_open < json_array_size(json_object_get(status, "awaited"))};
    }
    json_decref(status);
}

void ovnha_overview_complete(struct ovnha_overview *overview)
{
    const struct ovnha_repl_state *record = &overview->cluster.record;

    if (!overview->top[0]) {
        COPY(overview->top, overview->resource);
    }
    for (size_t i = 0; i < record->in_sync.n; i++) {
        (void)add_node(overview, record->in_sync.member[i].node);
    }
    for (size_t i = 0; i < overview->n_nodes; i++) {
        struct ovnha_overview_node *node = &overview->node[i];

        node->in_sync = ovnha_repl_is_listed(record, node->name);
        node->leaving = ovnha_repl_is_leaving(record, node->name);
        if (node->lacks_sbd && node->seen->needs_sbd) {
            overview->cluster.node[node->seen - overview->cluster.node].fencing_gap.kind =
                OVNHA_GAP_NO_SBD;
        }
    }
    ovnha_group_histories(overview);
}

void ovnha_overview_free(struct ovnha_overview *overview)
{
    if (overview) {
        for (size_t i = 0; i < OVNHA_DB_MAX; i++) {
            ovnha_cli_listeners_free(&overview->listeners[i]);
        }
        ovnha_cli_cluster_free(&overview->cluster);
        free(overview);
    }
}

void ovnha_overview_explain_refusal(struct ovnha_err *err)
{
    const struct ovnha_err refusal = *err;
    const char *detail = ovnha_refusal_detail(refusal.text);

    if (detail) {
        ovnha_fail(err, OVNHA_ERR_REFUSED, "the ovnha daemon cannot report its state: %s",
                   detail);
    }
}
