/* SPDX-License-Identifier: Apache-2.0 */
/* Records how much of its parent a new generation has. */
#include "succession.h"

#include <sys/resource.h>

#include <ovnha/marks.h>

#include "agent/base/log.h"
#include "agent/host/database/ask.h"
#include "libovnha/copies/inheritance.h"

/* A server that does not respond must not block the daemon's main loop. */
#define ANSWER_MS 500

/* Limits a background process, which delays no operation. */
#define LIMIT_S 600

/* The servers come first. */
#define NICENESS 10

static enum ovnha_result transact(const struct ovnha_context *context, size_t i,
                                  json_t *operations, json_t **results,
                                  struct ovnha_err *err)
{
    return ovnha_ask_database(ovnha_context_socket(context, i),
                              context->params.settings.db[i].database->schema, operations,
                              results, ovnha_deadline_after(ovnha_now(), ANSWER_MS), err);
}

/* One transaction, so that no replica sees the new generation without the list. */
static enum ovnha_result renew(const struct ovnha_succession *succession, size_t i,
                               struct ovnha_err *err)
{
    const struct ovnha_context *context = succession->context;
    const struct ovnha_database *database = context->params.settings.db[i].database;
    const char *resource = context->params.settings.resource;
    char complete[OVNHA_COMPLETE_SIZE];
    json_t *results;
    enum ovnha_result result =
        transact(context, i, ovnha_marks_query(database), &results, err);

    if (result != OVNHA_OK) {
        return result;
    }
    ovnha_marks_read_complete(database, resource, results, complete);
    json_decref(results);
    ovnha_marks_complete_add(complete, succession->parent);
    json_t *operations = complete[0]
                             ? ovnha_marks_set_complete(database, resource, complete)
                             : json_array();
    json_t *marker = ovnha_marks_set_generation(
        database, resource, succession->generation, succession->parent);

    json_array_extend(operations, marker);
    json_decref(marker);
    result = transact(context, i, operations, &results, err);
    json_decref(results);
    return result;
}

enum ovnha_result ovnha_succession_renew(const struct ovnha_succession *succession,
                                         struct ovnha_err *err)
{
    const size_t n = succession->context->params.settings.n_dbs;
    enum ovnha_result result = OVNHA_OK;

    for (size_t i = 0; i < n && result == OVNHA_OK; i++) {
        result = renew(succession, i, err);
    }
    return result;
}

/* A database that daemons fill is not worth replaying for its listeners. */
static enum ovnha_result publish(const struct ovnha_task_call *call)
{
    const struct ovnha_succession *succession = call->aux;
    const struct ovnha_context *context = succession->context;
    const struct ovnha_settings *settings = &context->params.settings;
    enum ovnha_result result = OVNHA_OK;

    (void)setpriority(PRIO_PROCESS, 0, NICENESS);
    for (size_t i = 0; i < settings->n_dbs && result == OVNHA_OK; i++) {
        const struct ovnha_inheritance_request request = {
            .database = settings->db[i].database,
            .resource = settings->resource,
            .file = context->paths.file[i],
            .socket = ovnha_context_socket(context, i),
            .parent = succession->parent,
            .generation = succession->generation,
            .deadline = ovnha_deadline_after(ovnha_now(), (ovnha_msec)LIMIT_S * 1000)};

        if (!request.database->client_tables[0]) {
            result = ovnha_inheritance_publish(&request, call->err);
        }
    }
    return result;
}

static void log_failure(const struct ovnha_err *err)
{
    ovnha_log(
        LOG_NOTICE,
        "cannot record the content at the promotion, so other nodes may report rows "
        "as lost that clients have changed since: %s",
        err->text);
}

void ovnha_succession_start(struct ovnha_task *task, struct ovnha_succession *succession)
{
    static const struct ovnha_task_class class = {
        .name = "ovnha-inherit", .run = publish, .limit_s = LIMIT_S};
    struct ovnha_err err;

    ovnha_task_abandon(task);
    if (ovnha_task_start(task, &class, succession, &err) != OVNHA_OK) {
        log_failure(&err);
    }
}

void ovnha_succession_check(struct ovnha_task *task)
{
    struct ovnha_task_outcome outcome;

    if (ovnha_task_take(task, &outcome, NULL) && outcome.result != OVNHA_OK) {
        log_failure(&outcome.err);
    }
}
