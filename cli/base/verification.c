/* SPDX-License-Identifier: Apache-2.0 */
/* Decides, step by step, whether the files are intact and the replicas equal. */
#include "verification.h"

#include <stdlib.h>
#include <string.h>

#include <ovnha/database.h>

#include "libovnha/copies/content_digest.h"
#include "cli/base/common.h"
#include "cli/base/progress.h"
#include "libovnha/base/earlier.h"
#include "libovnha/base/json_member.h"

/* A replica that lags this much has left the in-sync set anyway. */
#define BARRIER_MS 15000
/* Each barrier is a write that clients see. */
#define BARRIERS_MAX 50
/* Tables that are reported bucket by bucket at one barrier, at 8 kB each. */
#define DETAILED_MAX 4
/* A divergence is acted on even if the comparison has used up its time. */
#define EXCLUDE_MS 60000

struct replica {
    const char *node;
    json_t *result;
    const json_t *schema;
    bool is_open;                           /* its result is still to be found */
    struct ovnha_digest_comparison *tables; /* in the order of `columns` */
};

/* The comparison of one database. */
struct comparison {
    struct ovnha_verify_session *session;
    ovnha_msec deadline;
    const char *db;
    const char *active; /* NULL: none */
    json_t *active_result;
    const json_t *active_schema;
    json_t *columns; /* {TABLE: [COLUMN...]} that all schemas have */
    size_t n_replicas;
    struct replica replica[OVNHA_NODES_MAX];
};

static bool says(const json_t *object, const char *key, const char *value)
{
    const char *text = ovnha_json_string(object, key);

    return text && strcmp(text, value) == 0;
}

static const char *failure_in(const json_t *answer)
{
    const char *skipped = ovnha_json_string(answer, "skipped");

    return !answer   ? "the node did not respond"
           : skipped ? skipped
                     : ovnha_json_string(answer, "error");
}

static void set_content(json_t *result, const char *content, const char *reason)
{
    json_object_set_new(result, "content", json_string(content));
    json_object_set_new(result, "reason", json_string(reason ? reason : ""));
}

/*
 * Files, and which nodes can be compared.
 */

static const char *find_active(json_t *checked)
{
    const char *node, *active = NULL;
    size_t n = 0;
    json_t *answer;

    json_object_foreach(checked, node, answer)
    {
        if (json_is_true(json_object_get(answer, "serving"))) {
            active = node;
            n++;
        }
    }
    return n == 1 ? active : NULL;
}

static const json_t *database_in(const json_t *answer, const char *db)
{
    return json_object_get(json_object_get(answer, "databases"), db);
}

static json_t *new_result(const char *node, const char *db, const json_t *answer)
{
    const json_t *database = database_in(answer, db);
    const char *file = ovnha_json_string(database, "file"),
               *problem = ovnha_json_string(database, "problem");

    if (!file) {
        file = ovnha_json_string(answer, "error") ? "unknown" : "not checked";
    }
    return json_pack("{s:s,s:s,s:s,s:s,s:s,s:s,s:n,s:[],s:n}", "node", node, "database",
                     db, "file", file, "file_problem", problem ? problem : "", "content",
                     "", "reason", "", "rows", "tables", "preserved");
}

static void add_node(struct comparison *c, const char *node, const json_t *answer,
                     json_t *result)
{
    const json_t *schema = json_object_get(database_in(answer, c->db), "schema");
    json_t *earlier = json_object_get(json_object_get(answer, "diverged"), c->db);
    const char *attachment = ovnha_json_string(answer, "attachment");

    if (earlier) {
        set_content(result, "diverged",
                    json_object_get(earlier, "logged")
                        ? "its server has logged a consistency violation"
                        : "found by an earlier verification");
        json_object_update_existing(result, earlier);
    } else if (failure_in(answer)) {
        set_content(result,
                    ovnha_json_string(answer, "skipped") ? "not checked" : "inconclusive",
                    failure_in(answer));
    } else if (!schema) {
        set_content(result, "inconclusive", "the node's ovsdb-server is not responding");
    } else if (!c->active) {
        set_content(result, "inconclusive", "there is no active server to compare with");
    } else if (strcmp(node, c->active) == 0) {
        set_content(result, "reference", NULL);
        c->active_result = result;
        c->active_schema = schema;
    } else if (!attachment || !attachment[0]) {
        set_content(result, "not checked", "the node is out of sync: see 'ovnha status'");
    } else if (c->n_replicas < OVNHA_NODES_MAX) {
        c->replica[c->n_replicas++] = (struct replica){
            .node = node, .result = result, .schema = schema, .is_open = true};
    }
}

static void keep_common(json_t *columns, const json_t *schema)
{
    const char *table;
    json_t *names;
    void *next;

    json_object_foreach_safe(columns, next, table, names)
    {
        const json_t *other = json_object_get(json_object_get(schema, "columns"), table);

        for (size_t i = json_array_size(names); i-- > 0;) {
            if (!ovnha_json_contains(other, json_array_get(names, i))) {
                json_array_remove(names, i);
            }
        }
        if (!other) {
            json_object_del(columns, table);
        }
    }
}

/*
 * Results.
 */

static json_t *tables_with(const struct comparison *c, const struct replica *replica,
                           enum ovnha_digest_verdict verdict)
{
    json_t *tables = json_array();
    size_t t = 0;

    for (void *i = json_object_iter(c->columns); i && replica->tables;
         i = json_object_iter_next(c->columns, i)) {
        if (replica->tables[t++].verdict == verdict) {
            json_array_append_new(tables, json_string(json_object_iter_key(i)));
        }
    }
    return tables;
}

/* `why` explains whatever is still undecided.  A schema of another version may keep or
 * drop rows by other rules, so a difference then proves no divergence. */
static void conclude(const struct comparison *c, struct replica *replica, const char *why)
{
    const bool same_schema = json_equal(replica->schema, c->active_schema);
    json_auto_t *different = tables_with(c, replica, OVNHA_DIGEST_DIFFERENT);
    json_auto_t *undecided = tables_with(c, replica, OVNHA_DIGEST_UNDECIDED);

    if (json_array_size(different) > 0) {
        set_content(
            replica->result, same_schema ? "diverged" : "inconclusive",
            same_schema
                ? NULL
                : "tables differ, but so do the schemas or the versions of ovnha: verify again "
                  "after the upgrade");
        json_object_set(replica->result, "tables", different);
    } else if (json_array_size(undecided) > 0 || json_object_size(c->columns) == 0 ||
               !replica->tables) {
        set_content(replica->result, "inconclusive", why);
        if (json_is_integer(json_object_get(replica->result, "rows"))) {
            json_object_set(replica->result, "tables", undecided);
        }
    } else {
        set_content(
            replica->result, "equal",
            json_equal(json_object_get(replica->schema, "columns"), c->columns) &&
                    same_schema
                ? NULL
                : "the schemas or the versions of ovnha differ: only common columns were compared");
    }
    replica->is_open = false;
}

static void conclude_all(struct comparison *c, const char *why)
{
    for (size_t i = 0; i < c->n_replicas; i++) {
        if (c->replica[i].is_open) {
            conclude(c, &c->replica[i], why);
        }
    }
}

/*
 * Steps.
 */

/* Runs `step` on the active and the open replicas, and closes those on which it fails.
 * Returns the answers, or NULL if there is nothing left to compare. */
static json_t *take_step(struct comparison *c, json_t *step, ovnha_msec deadline)
{
    json_t *nodes = json_pack("[s]", c->active), *answers = NULL;
    struct ovnha_err err = {"the time limit was reached: use a longer --timeout"};

    for (size_t i = 0; i < c->n_replicas; i++) {
        if (c->replica[i].is_open) {
            json_array_append_new(nodes, json_string(c->replica[i].node));
        }
    }
    json_object_set_new(step, "nodes", nodes);
    if (json_array_size(nodes) == 1 || ovnha_deadline_passed(deadline, ovnha_now())) {
        json_decref(step);
    } else if (ovnha_verify_session_step(c->session, step, &answers, deadline, &err) ==
                   OVNHA_OK &&
               failure_in(json_object_get(answers, c->active))) {
        ovnha_fail(&err, OVNHA_ERR_LOST, "on the active node %s: %s", c->active,
                   failure_in(json_object_get(answers, c->active)));
        json_decref(answers);
        answers = NULL;
    }
    for (size_t i = 0; i < c->n_replicas; i++) {
        const char *failure =
            answers ? failure_in(json_object_get(answers, c->replica[i].node)) : err.text;

        if (c->replica[i].is_open && failure) {
            conclude(c, &c->replica[i], failure);
        }
    }
    return answers;
}

/* Undecided tables take turns, so that some that stay undecided do not block the rest. */
static json_t *choose_detailed(const struct comparison *c, size_t n_barriers)
{
    json_t *undecided = json_array(), *detailed = json_object();

    for (size_t i = 0; i < c->n_replicas && n_barriers > 0; i++) {
        json_t *tables = tables_with(c, &c->replica[i], OVNHA_DIGEST_UNDECIDED);

        for (size_t t = 0; t < json_array_size(tables) && c->replica[i].is_open; t++) {
            if (!ovnha_json_contains(undecided, json_array_get(tables, t))) {
                json_array_append(undecided, json_array_get(tables, t));
            }
        }
        json_decref(tables);
    }
    for (size_t t = 0; t < DETAILED_MAX && t < json_array_size(undecided); t++) {
        const size_t turn = (n_barriers * DETAILED_MAX + t) % json_array_size(undecided);

        json_object_set_new(detailed, json_string_value(json_array_get(undecided, turn)),
                            json_true());
    }
    json_decref(undecided);
    return detailed;
}

static void compare_tables(const struct comparison *c, struct replica *replica,
                           const json_t *answers, bool whole_window)
{
    const json_t *active = json_object_get(answers, c->active);
    const json_t *own = json_object_get(answers, replica->node);
    bool decided = true;
    size_t t = 0;

    for (void *i = json_object_iter(c->columns); i;
         i = json_object_iter_next(c->columns, i), t++) {
        const char *table = json_object_iter_key(i);

        ovnha_digest_compare(&replica->tables[t],
                             ovnha_json_string(json_object_get(active, "tables"), table),
                             ovnha_json_string(json_object_get(own, "tables"), table),
                             whole_window);
        decided = decided && replica->tables[t].verdict != OVNHA_DIGEST_UNDECIDED;
    }
    json_object_set(c->active_result, "rows", json_object_get(active, "rows"));
    json_object_set(replica->result, "rows", json_object_get(own, "rows"));
    if (decided) {
        conclude(c, replica, "the schemas have no table in common");
    }
}

static void compare_at_barriers(struct comparison *c)
{
    ovnha_activity_step("Reading %s on all nodes", c->db);
    json_t *answers = take_step(
        c, json_pack("{s:s,s:s,s:O}", "op", "load", "db", c->db, "columns", c->columns),
        c->deadline);

    for (size_t n = 0; answers && n < BARRIERS_MAX; n++) {
        const ovnha_msec soon = ovnha_deadline_after(ovnha_now(), BARRIER_MS);

        ovnha_activity_step("Comparing %s (round %zu)", c->db, n + 1);
        json_decref(answers);
        answers = take_step(c,
                            json_pack("{s:s,s:s,s:o}", "op", "barrier", "writer",
                                      c->active, "detailed", choose_detailed(c, n)),
                            ovnha_deadline_earlier(soon, c->deadline));
        for (size_t i = 0; answers && i < c->n_replicas; i++) {
            if (c->replica[i].is_open) {
                compare_tables(c, &c->replica[i], answers, n > 0);
            }
        }
    }
    json_decref(answers);
    conclude_all(c, "rows changed during every comparison: verify again under less load");
}

static void compare(struct comparison *c)
{
    if (!c->active_schema) {
        conclude_all(c, "the active server is not responding");
        return;
    }
    c->columns = json_deep_copy(json_object_get(c->active_schema, "columns"));
    for (size_t i = 0; i < c->n_replicas; i++) {
        keep_common(c->columns, c->replica[i].schema);
    }
    for (size_t i = 0; i < c->n_replicas; i++) {
        c->replica[i].tables =
            calloc(json_object_size(c->columns) + 1, sizeof *c->replica[i].tables);
        if (!c->replica[i].tables) {
            conclude(c, &c->replica[i], "out of memory");
        }
    }
    compare_at_barriers(c);
    for (size_t i = 0; i < c->n_replicas; i++) {
        free(c->replica[i].tables);
    }
    json_decref(c->columns);
}

/*
 * Diverged replicas.
 */

static bool is_new_divergence(const json_t *result, const json_t *checked)
{
    return says(result, "content", "diverged") &&
           !json_object_get(json_object_get(checked, ovnha_json_string(result, "node")),
                            "diverged");
}

static json_t *exclusion_step(const json_t *results, const json_t *checked)
{
    json_t *nodes = json_array(), *tables = json_object(), *attachments = json_object();

    for (size_t i = 0; i < json_array_size(results); i++) {
        const json_t *result = json_array_get(results, i);
        const char *node = ovnha_json_string(result, "node");

        if (!is_new_divergence(result, checked)) {
            continue;
        }
        if (!json_object_get(tables, node)) {
            json_array_append_new(nodes, json_string(node));
            json_object_set_new(tables, node, json_object());
            json_object_set(
                attachments, node,
                json_object_get(json_object_get(checked, node), "attachment"));
        }
        json_object_set(json_object_get(tables, node),
                        ovnha_json_string(result, "database"),
                        json_object_get(result, "tables"));
    }
    return json_pack("{s:s,s:o,s:o,s:o}", "op", "exclude", "nodes", nodes, "tables",
                     tables, "attachments", attachments);
}

static void note_exclusion(json_t *result, const json_t *answer, const char *failure)
{
    json_t *path = json_object_get(json_object_get(answer, "preserved"),
                                   ovnha_json_string(result, "database"));
    struct ovnha_err reason = {"removed from the in-sync set"};

    if (!json_is_true(json_object_get(answer, "excluded"))) {
        ovnha_fail(&reason, OVNHA_OK, "the node may still be in the in-sync set: %s",
                   failure ? failure : "verify again");
    } else if (!path) {
        ovnha_fail(&reason, OVNHA_OK,
                   "removed from the in-sync set, but its file was not quarantined: %s",
                   failure ? failure : "see the node's log");
    }
    json_object_set(result, "preserved", path ? path : json_null());
    set_content(result, "diverged", reason.text);
}

static void exclude_diverged(struct ovnha_verify_session *session, json_t *results,
                             const json_t *checked)
{
    json_t *step = exclusion_step(results, checked), *answers;
    struct ovnha_err err;

    if (json_array_size(json_object_get(step, "nodes")) == 0) {
        json_decref(step);
        return;
    }
    ovnha_activity_step("Removing diverged replicas from the in-sync set");
    const enum ovnha_result delivered = ovnha_verify_session_step(
        session, step, &answers, ovnha_deadline_after(ovnha_now(), EXCLUDE_MS), &err);

    for (size_t i = 0; i < json_array_size(results); i++) {
        json_t *result = json_array_get(results, i);
        const json_t *answer =
            json_object_get(answers, ovnha_json_string(result, "node"));

        if (is_new_divergence(result, checked)) {
            note_exclusion(result, answer,
                           delivered == OVNHA_OK ? failure_in(answer) : err.text);
        }
    }
    json_decref(answers);
}

/*
 * The whole.
 */

static bool is_served(json_t *checked, const char *db)
{
    for (void *i = json_object_iter(checked); i; i = json_object_iter_next(checked, i)) {
        if (database_in(json_object_iter_value(i), db)) {
            return true;
        }
    }
    return false;
}

static json_int_t largest_file_mb(json_t *checked, const char *db)
{
    json_int_t largest = 0;
    const char *node;
    json_t *answer;

    json_object_foreach(checked, node, answer)
    {
        const json_int_t bytes =
            json_integer_value(json_object_get(database_in(answer, db), "bytes"));

        largest = bytes > largest ? bytes : largest;
    }
    return largest / 1000000;
}

enum ovnha_result ovnha_verification_run(struct ovnha_verify_session *session,
                                         json_t **results, ovnha_msec deadline,
                                         struct ovnha_err *err)
{
    json_t *checked, *answer;
    const char *node;

    ovnha_activity_step("Checking the database files on all nodes");
    /* A node that hangs must leave time for the comparison of the others. */
    enum ovnha_result result =
        ovnha_verify_session_step(session, json_pack("{s:s}", "op", "files"), &checked,
                                  ovnha_deadline_part(deadline, ovnha_now(), 50), err);

    *results = result == OVNHA_OK ? json_array() : NULL;
    for (size_t i = 0; i < ovnha_n_databases && result == OVNHA_OK; i++) {
        struct comparison c = {.session = session,
                               .db = ovnha_databases[i].name,
                               .active = find_active(checked)};

        if (!is_served(checked, c.db)) {
            continue;
        }
        json_object_foreach(checked, node, answer)
        {
            json_t *one = new_result(node, c.db, answer);

            add_node(&c, node, answer, one);
            json_array_append_new(*results, one);
        }
        deadline += largest_file_mb(checked, c.db) * session->ms_per_mb;
        c.deadline = deadline;
        compare(&c);
    }
    exclude_diverged(session, *results, checked);
    ovnha_verify_session_end(session);
    if (result == OVNHA_OK && json_array_size(*results) == 0) {
        json_decref(*results);
        *results = NULL;
        result =
            ovnha_fail(err, OVNHA_ERR_TIMEOUT,
                       "no node has checked its files: retry with a longer --timeout");
    }
    json_decref(checked);
    return result;
}

int ovnha_verification_exit_code(const json_t *results)
{
    bool unknown = json_array_size(results) == 0, unchecked = false;

    for (size_t i = 0; i < json_array_size(results); i++) {
        const json_t *result = json_array_get(results, i);

        if (says(result, "file", "damaged") || says(result, "file", "unreadable") ||
            says(result, "content", "diverged")) {
            return EXIT_CRITICAL;
        }
        unknown = unknown || says(result, "content", "inconclusive");
        unchecked = unchecked || says(result, "content", "not checked");
    }
    return unknown ? EXIT_UNKNOWN : unchecked ? EXIT_WARNING : EXIT_OK;
}
