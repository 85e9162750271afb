/* SPDX-License-Identifier: Apache-2.0 */
/* Carries out the steps of `ovnha verify` on this node's files and servers. */
#include "verify_steps.h"

#include <errno.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <ovnha/text.h>

#include "content_monitor.h"
#include "agent/host/database/damage_report.h"
#include "agent/host/database/database_file.h"
#include "libovnha/ovsdb/jsonrpc_socket.h"
#include "agent/host/preserve/quarantine.h"
#include "libovnha/base/json_member.h"

/* For a disk that does not answer, beyond a step's own time limit. */
#define GRACE_S 5

/* The daemon ends this process much sooner, unless it hangs itself. */
#define IDLE_MS (24L * 60 * 60 * 1000)

/* A server that hangs must leave time for the files. */
#define SCHEMA_PERCENT 25

struct verifier {
    const struct ovnha_context *context;
    const char *node;
    struct ovnha_content_monitor *monitor; /* NULL: no database is loaded */
    struct ovnha_err lost;                 /* ... and why not */
    ovnha_msec deadline;                   /* of the current step */
};

/* Error texts quote file names, which need not be UTF-8. */
static void set_text(json_t *object, const char *key, const char *text)
{
    char valid[OVNHA_ERR_SIZE];

    ovnha_text_copy_utf8(valid, sizeof valid, text);
    json_object_set_new(object, key, json_string(valid));
}

static const struct ovnha_database *database_of(const struct verifier *v, size_t i)
{
    return v->context->params.settings.db[i].database;
}

static void check_file(const struct verifier *v, size_t i, json_t *checked)
{
    const char *path = v->context->paths.file[i];
    struct ovnha_db_log log = {.fd = -1};
    struct ovnha_err problem;

    if (access(path, R_OK) != 0) {
        ovnha_fail_errno(&problem, errno, "cannot read %s", path);
        set_text(checked, "file", "unreadable");
        set_text(checked, "problem", problem.text);
        return;
    }
    struct ovnha_integrity_verdict verdict;
    const bool is_damaged = ovnha_integrity_check_running(v->context, i, &log, &verdict);

    set_text(checked, "file", is_damaged ? "damaged" : "ok");
    if (is_damaged) {
        ovnha_damage_describe(path, &verdict, problem.text);
        set_text(checked, "problem", problem.text);
    }
}

static json_t *check_database(const struct verifier *v, size_t i)
{
    const ovnha_msec soon = ovnha_deadline_part(v->deadline, ovnha_now(), SCHEMA_PERCENT);
    json_t *checked = json_object(), *schema;

    if (ovnha_content_schema(ovnha_context_socket(v->context, i),
                             database_of(v, i)->schema, &schema, soon,
                             NULL) == OVNHA_OK) {
        json_object_set_new(checked, "schema", schema);
    }
    json_object_set_new(
        checked, "bytes",
        json_integer((json_int_t)ovnha_database_file_size(v->context->paths.file[i])));
    check_file(v, i, checked);
    return checked;
}

static enum ovnha_result check_files(struct verifier *v, json_t *step, json_t *answer,
                                     struct ovnha_err *err)
{
    json_t *databases = json_object();

    (void)step;
    (void)err;
    for (size_t i = 0; i < v->context->params.settings.n_dbs; i++) {
        json_object_set_new(databases, database_of(v, i)->name, check_database(v, i));
    }
    json_object_set_new(answer, "databases", databases);
    return OVNHA_OK;
}

static void unload(struct verifier *v, const struct ovnha_err *why)
{
    ovnha_content_monitor_close(v->monitor);
    v->monitor = NULL;
    v->lost = *why;
}

static enum ovnha_result load(struct verifier *v, json_t *step, json_t *answer,
                              struct ovnha_err *err)
{
    const struct ovnha_settings *settings = &v->context->params.settings;

    (void)answer;
    ovnha_fail(err, OVNHA_ERR_INVALID, "database '%s' is not loaded on this node",
               ovnha_json_string_or_empty(step, "db"));
    unload(v, err);
    for (size_t i = 0; i < settings->n_dbs; i++) {
        const struct ovnha_content_source source = {
            .method = ovnha_context_socket(v->context, i),
            .database = database_of(v, i),
            .resource = settings->resource,
            .session = ovnha_json_string_or_empty(step, "session"),
            .columns = json_object_get(step, "columns"),
        };

        if (strcmp(source.database->name, ovnha_json_string_or_empty(step, "db")) == 0) {
            return ovnha_content_monitor_open(&source, &v->monitor, v->deadline, err);
        }
    }
    return OVNHA_ERR_INVALID;
}

static enum ovnha_result reach_barrier(struct verifier *v, json_t *step, json_t *answer,
                                       struct ovnha_err *err)
{
    if (!v->monitor) {
        *err = v->lost;
        return OVNHA_ERR_LOST;
    }
    const enum ovnha_result result = ovnha_content_monitor_reach(
        v->monitor, json_integer_value(json_object_get(step, "step")),
        strcmp(ovnha_json_string_or_empty(step, "writer"), v->node) == 0, v->deadline,
        err);

    if (result != OVNHA_OK) {
        unload(v, err);
        return result;
    }
    json_object_update_new(answer, ovnha_content_monitor_report(
                                       v->monitor, json_object_get(step, "detailed")));
    return OVNHA_OK;
}

/* A copy, not a link: a resynchronization appends to the same file. */
static enum ovnha_result preserve(struct verifier *v, json_t *step, json_t *answer,
                                  struct ovnha_err *err)
{
    const json_t *diverged = json_object_get(json_object_get(step, "tables"), v->node);
    enum ovnha_result result = OVNHA_OK;
    json_t *preserved = json_object();

    for (size_t i = 0; i < v->context->params.settings.n_dbs; i++) {
        char path[OVNHA_QUARANTINE_PATH_SIZE];

        if (!json_object_get(diverged, database_of(v, i)->name)) {
            continue;
        }
        const enum ovnha_result copied =
            ovnha_quarantine_add(v->context, i, v->context->paths.file[i],
                                 OVNHA_QUARANTINE_DIVERGED, false, path, err);

        if (copied == OVNHA_OK) {
            set_text(preserved, database_of(v, i)->name, path);
        } else {
            result = copied;
        }
    }
    json_object_set_new(answer, "preserved", preserved);
    return result;
}

static json_t *carry_out(struct verifier *v, json_t *step)
{
    static const struct {
        const char *op;
        enum ovnha_result (*run)(struct verifier *v, json_t *step, json_t *answer,
                                 struct ovnha_err *err);
    } ops[] = {{"files", check_files},
               {"load", load},
               {"barrier", reach_barrier},
               {"exclude", preserve}};
    const json_int_t ms = json_integer_value(json_object_get(step, "ms"));
    json_t *answer = json_pack("{s:O?}", "step", json_object_get(step, "step"));
    struct ovnha_err err;
    enum ovnha_result result = ovnha_fail(&err, OVNHA_ERR_INVALID, "unknown step '%s'",
                                          ovnha_json_string_or_empty(step, "op"));

    v->deadline = ovnha_deadline_after(ovnha_now(), ms);
    alarm((unsigned)(ms / 1000) + GRACE_S);
    for (size_t i = 0; i < sizeof ops / sizeof ops[0]; i++) {
        if (strcmp(ops[i].op, ovnha_json_string_or_empty(step, "op")) == 0) {
            result = ops[i].run(v, step, answer, &err);
        }
    }
    alarm(0);
    if (result != OVNHA_OK) {
        set_text(answer, "error", err.text);
    }
    return answer;
}

/* Updates are applied meanwhile, or they would pile up into one large message. */
static enum ovnha_result next_step(struct verifier *v, struct jsonrpc_socket *daemon,
                                   json_t **step)
{
    const ovnha_msec deadline = ovnha_deadline_after(ovnha_now(), IDLE_MS);
    const enum ovnha_result result = jsonrpc_receive(daemon, step, ovnha_now(), NULL);
    struct ovnha_err err;

    if (result != OVNHA_ERR_TIMEOUT) {
        return result;
    }
    if (v->monitor &&
        ovnha_content_monitor_idle(v->monitor, daemon->fd, deadline, &err) != OVNHA_OK) {
        unload(v, &err);
    }
    return jsonrpc_receive(daemon, step, deadline, NULL);
}

void ovnha_verify_steps_serve(int fd, const struct ovnha_context *context,
                              const char *node)
{
    struct verifier v = {
        .context = context, .node = node, .lost = {"no database is loaded"}};
    struct jsonrpc_socket daemon = {.fd = fd, .stream = ovnha_json_stream_new()};
    enum ovnha_result result = daemon.stream ? OVNHA_OK : OVNHA_ERR_SYSTEM;
    json_t *step;

    signal(SIGALRM, SIG_DFL);
    while (result == OVNHA_OK && next_step(&v, &daemon, &step) == OVNHA_OK) {
        char *text = NULL;

        result = jsonrpc_append(&text, carry_out(&v, step), NULL);
        if (result == OVNHA_OK) {
            result = jsonrpc_send(&daemon, text,
                                  ovnha_deadline_after(ovnha_now(), IDLE_MS), NULL);
        }
        free(text);
        json_decref(step);
    }
    ovnha_content_monitor_close(v.monitor);
    jsonrpc_close(&daemon);
}
