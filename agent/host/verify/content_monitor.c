/* SPDX-License-Identifier: Apache-2.0 */
/* Follows the content of a local server for `ovnha verify`.
 *
 * One connection monitors all tables, without their initial rows: sending those at once
 * would block the server for as long as a replica's resynchronization does.  Instead the
 * rows are selected in batches on the same connection.  ovsdb-server sends pending
 * updates before each reply, so a row is digested exactly once, and kept up to date from
 * then on. */
#include "content_monitor.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <ovnha/record.h>
#include <ovnha/text.h>

#include "agent/host/database/ask.h"
#include "libovnha/base/cleanup.h"
#include "libovnha/copies/content_digest.h"
#include "libovnha/base/json_member.h"
#include "libovnha/base/wait.h"
#include "libovnha/ovsdb/jsonrpc_reply.h"
#include "libovnha/ovsdb/weak_refs.h"

/* A batch has as many rows as the previous one suggests will fill BATCH_BYTES. */
#define BATCH_BYTES    (256 * (size_t)1024)
#define BATCH_ROWS_MAX 256

#define VALUE_SIZE (OVNHA_UUID_SIZE + 24)

typedef char row_id[OVNHA_UUID_SIZE];

struct table {
    const char *name;
    json_t *columns;
    struct ovnha_digest digest;
};

/* The table whose rows are being selected. */
struct loading {
    row_id *id; /* sorted; the rows that existed when the table was listed */
    size_t n, capacity;
    size_t n_done;
    json_t *unlisted; /* UUIDs of other rows that have been digested */
};

struct ovnha_content_monitor {
    struct jsonrpc_socket sock;
    const struct ovnha_database *database;
    json_t *columns;
    char key[OVNHA_NODE_SIZE + 16]; /* of the barrier, in the root row */
    char session[OVNHA_UUID_SIZE];
    char seen[VALUE_SIZE], reached[VALUE_SIZE]; /* the last barrier of this session */

    /* The weak references and their targets; NULL if the schema has none. */
    struct ovnha_row_store *references;

    struct loading loading; /* of table[n_loaded] */
    size_t n_loaded, n_tables;
    struct table table[];
};

/*
 * The schema.
 */

/* Sorted, because the order in a schema depends on the history of the file. */
static json_t *persistent_columns(json_t *table)
{
    json_t *names = json_array(), *column;
    const char *name;

    json_object_foreach(json_object_get(table, "columns"), name, column)
    {
        size_t at = json_array_size(names);

        while (at > 0 &&
               strcmp(json_string_value(json_array_get(names, at - 1)), name) > 0) {
            at--;
        }
        if (!json_is_true(json_object_get(column, "ephemeral"))) {
            json_array_insert_new(names, at, json_string(name));
        }
    }
    return names;
}

enum ovnha_result ovnha_content_schema(const char *method, const char *database,
                                       json_t **summary, ovnha_msec deadline,
                                       struct ovnha_err *err)
{
    json_t *schema, *table;
    const char *name;
    const enum ovnha_result result =
        ovnha_ask_schema(method, database, &schema, deadline, err);

    *summary = NULL;
    if (result != OVNHA_OK) {
        return result;
    }
    json_t *columns = json_object();

    json_object_foreach(json_object_get(schema, "tables"), name, table)
    {
        json_object_set_new(columns, name, persistent_columns(table));
    }
    /* 1.4.0 compares these summaries as a whole, with "ignores-dangling". */
    *summary = json_pack("{s:O?,s:o,s:b}", "version", json_object_get(schema, "version"),
                         "columns", columns, "ignores-dangling", true);
    json_decref(schema);
    return OVNHA_OK;
}

/*
 * Updates.
 */

static int compare_ids(const void *a, const void *b)
{
    return strcmp(a, b);
}

/* The list comes from another connection, so updates from before it may still arrive. */
static void update_loading(struct loading *loading, struct ovnha_digest *digest,
                           const char *uuid, json_t *old, json_t *row)
{
    row_id *listed =
        loading->n ? bsearch(uuid, loading->id, loading->n, sizeof(row_id), compare_ids)
                   : NULL;

    if (listed) {
        if (listed < loading->id + loading->n_done) {
            ovnha_digest_update(digest, uuid, old, row);
        }
        return;
    }
    const bool is_digested = json_object_get(loading->unlisted, uuid) != NULL;

    ovnha_digest_update(digest, uuid, is_digested ? old : NULL, row);
    if (row) {
        json_object_set_new(loading->unlisted, uuid, json_true());
    } else {
        json_object_del(loading->unlisted, uuid);
    }
}

static void look_for_barrier(struct ovnha_content_monitor *monitor, const json_t *root)
{
    const json_t *map = json_object_get(root, monitor->database->marker_column);
    const json_t *pairs = json_array_get(map, 1);

    for (size_t i = 0; i < json_array_size(pairs); i++) {
        const char *key, *value;

        if (json_unpack(json_array_get(pairs, i), "[s,s]", &key, &value) == 0 &&
            strcmp(key, monitor->key) == 0 &&
            strncmp(value, monitor->session, strlen(monitor->session)) == 0) {
            ovnha_text_copy(monitor->seen, sizeof monitor->seen, value);
        }
    }
}

/* `row` has all columns, or is NULL.  Deleting a row that is not loaded yet fails. */
static void note_references(struct ovnha_content_monitor *monitor, const char *table,
                            const char *uuid, const json_t *row)
{
    json_t *schema =
        monitor->references ? ovnha_row_store_schema(monitor->references) : NULL;
    json_t *columns = json_object_get(
        json_object_get(json_object_get(schema, "tables"), table), "columns");
    json_t *values = columns && row ? json_object() : NULL, *column;
    const char *name;

    json_object_foreach(values ? columns : NULL, name, column)
    {
        (void)json_object_set(values, name,
                              json_object_get(row, name)); /* ignores NULL */
    }
    if (columns) {
        (void)ovnha_row_store_apply(monitor->references, table, uuid, values, false,
                                    NULL);
    }
    json_decref(values);
}

static void apply(struct ovnha_content_monitor *monitor, const json_t *tables)
{
    for (size_t i = 0; i < monitor->n_tables && i <= monitor->n_loaded; i++) {
        struct table *table = &monitor->table[i];
        const bool is_root = strcmp(table->name, monitor->database->root_table) == 0;
        const char *uuid;
        json_t *update;

        json_object_foreach(json_object_get(tables, table->name), uuid, update)
        {
            json_t *old = json_object_get(update, "old");
            json_t *row = json_object_get(update, "new");

            note_references(monitor, table->name, uuid, row);
            if (i < monitor->n_loaded) {
                ovnha_digest_update(&table->digest, uuid, old, row);
            } else if (monitor->loading.unlisted) {
                update_loading(&monitor->loading, &table->digest, uuid, old, row);
            }
            if (is_root) {
                look_for_barrier(monitor, row);
            }
        }
    }
}

static void handle_notification(void *monitor, const char *method, const json_t *params)
{
    if (strcmp(method, "update") == 0) {
        apply(monitor, json_array_get(params, 1));
    }
}

static enum ovnha_result receive_update(struct ovnha_content_monitor *monitor,
                                        ovnha_msec deadline, struct ovnha_err *err)
{
    const struct jsonrpc_handler handler = {handle_notification, monitor};

    return jsonrpc_dispatch_next(&monitor->sock, &handler, deadline, err);
}

static enum ovnha_result check_reply(const struct ovnha_content_monitor *monitor,
                                     const json_t *reply, struct ovnha_err *err)
{
    const json_t *results = json_object_get(reply, "result");
    const json_t *error = json_object_get(reply, "error");

    for (size_t i = 0; (!error || json_is_null(error)) && i < json_array_size(results);
         i++) {
        error = json_object_get(json_array_get(results, i), "error");
    }
    if (!error || json_is_null(error)) {
        return OVNHA_OK;
    }
    OVNHA_AUTO_FREE char *text = json_dumps(error, JSON_ENCODE_ANY | JSON_COMPACT);

    ovnha_fail(err, OVNHA_ERR_REFUSED, "%s refused the request: %s", monitor->sock.peer,
               text ? text : "");
    return OVNHA_ERR_REFUSED;
}

/* Takes `params`.  The caller frees *reply, whatever the result. */
static enum ovnha_result call(struct ovnha_content_monitor *monitor, const char *method,
                              json_t *params, json_t **reply, ovnha_msec deadline,
                              struct ovnha_err *err)
{
    const struct jsonrpc_handler handler = {handle_notification, monitor};
    const enum ovnha_result result =
        jsonrpc_call(&monitor->sock, 0, method, params, &handler, reply, deadline, err);

    return result == OVNHA_OK ? check_reply(monitor, *reply, err) : result;
}

/*
 * The initial rows.
 */

static json_t *columns_with(const struct table *table, const char *column)
{
    json_t *columns = json_copy(table->columns);

    json_array_append_new(columns, json_string(column));
    return columns;
}

/* With _version, a row that changes and changes back is reported as changed even when the
 * server merges the two transactions. */
static enum ovnha_result subscribe(struct ovnha_content_monitor *monitor,
                                   ovnha_msec deadline, struct ovnha_err *err)
{
    json_t *requests = json_object(), *reply;

    for (size_t i = 0; i < monitor->n_tables; i++) {
        json_object_set_new(requests, monitor->table[i].name,
                            json_pack("{s:o,s:{s:b}}", "columns",
                                      columns_with(&monitor->table[i], "_version"),
                                      "select", "initial", false));
    }
    const enum ovnha_result result = call(
        monitor, "monitor", json_pack("[s,n,o]", monitor->database->schema, requests),
        &reply, deadline, err);

    json_decref(reply);
    return result;
}

static enum ovnha_result list_row(void *aux, const char *table, const char *uuid,
                                  json_t *row, struct ovnha_err *err)
{
    struct loading *loading = aux;

    (void)row;
    if (!uuid) {
        return ovnha_fail(err, OVNHA_ERR_PROTOCOL, "a row of %s has no UUID", table);
    }
    if (loading->n == loading->capacity) {
        const size_t capacity = loading->capacity ? 2 * loading->capacity : 1024;
        row_id *id = reallocarray(loading->id, capacity, sizeof *id);

        if (!id) {
            return ovnha_fail(err, OVNHA_ERR_SYSTEM, "out of memory");
        }
        loading->id = id;
        loading->capacity = capacity;
    }
    ovnha_text_copy(loading->id[loading->n++], sizeof(row_id), uuid);
    return OVNHA_OK;
}

static enum ovnha_result list_rows(struct ovnha_content_monitor *monitor,
                                   const char *method, ovnha_msec deadline,
                                   struct ovnha_err *err)
{
    struct loading *loading = &monitor->loading;
    const struct ovnha_row_visitor visitor = {.row = list_row, .aux = loading};
    json_t *select =
        json_pack("[{s:s,s:s,s:[],s:[s]}]", "op", "select", "table",
                  monitor->table[monitor->n_loaded].name, "where", "columns", "_uuid");
    const enum ovnha_result result = ovnha_row_stream_transact(
        method, monitor->database->schema, select, &visitor, deadline, err);

    json_decref(select);
    if (loading->n) {
        qsort(loading->id, loading->n, sizeof(row_id), compare_ids);
    }
    return result;
}

/* Selects the next *n rows, and sets *n for the next batch. */
static enum ovnha_result load_batch(struct ovnha_content_monitor *monitor, size_t *n,
                                    ovnha_msec deadline, struct ovnha_err *err)
{
    struct table *table = &monitor->table[monitor->n_loaded];
    struct loading *loading = &monitor->loading;
    const size_t left = loading->n - loading->n_done, count = *n < left ? *n : left;
    row_id *id = count > 0 ? loading->id + loading->n_done : NULL;
    json_t *params = json_pack("[s]", monitor->database->schema), *reply;

    for (size_t i = 0; i < count; i++) {
        json_array_append_new(params,
                              json_pack("{s:s,s:s,s:[[s,s,[s,s]]],s:O}", "op", "select",
                                        "table", table->name, "where", "_uuid",
                                        "==", "uuid", id[i], "columns", table->columns));
    }
    const enum ovnha_result result =
        call(monitor, "transact", params, &reply, deadline, err);
    const json_t *results = json_object_get(reply, "result");

    for (size_t i = 0; i < count && result == OVNHA_OK; i++) {
        json_t *row =
            json_array_get(json_object_get(json_array_get(results, i), "rows"), 0);

        if (row) {
            ovnha_digest_update(&table->digest, id[i], NULL, row);
            note_references(monitor, table->name, id[i], row);
        }
    }
    const size_t fitting = count * BATCH_BYTES / (json_dumpb(reply, NULL, 0, 0) + 1) + 1;

    json_decref(reply);
    loading->n_done += count;
    *n = fitting < 4 * count ? fitting : 4 * count;
    *n = *n < BATCH_ROWS_MAX ? *n : BATCH_ROWS_MAX;
    return result;
}

static enum ovnha_result load_table(struct ovnha_content_monitor *monitor,
                                    const char *method, ovnha_msec deadline,
                                    struct ovnha_err *err)
{
    struct loading *loading = &monitor->loading;
    enum ovnha_result result = list_rows(monitor, method, deadline, err);
    size_t n = 1;

    loading->unlisted = json_object();
    /* At least once: the reply comes after all updates that are older than the list. */
    for (bool first = true; result == OVNHA_OK && (first || loading->n_done < loading->n);
         first = false) {
        result = load_batch(monitor, &n, deadline, err);
    }
    free(loading->id);
    json_decref(loading->unlisted);
    memset(loading, 0, sizeof *loading);
    monitor->n_loaded++;
    return result;
}

static enum ovnha_result prepare_references(struct ovnha_content_monitor *monitor,
                                            ovnha_msec deadline, struct ovnha_err *err)
{
    json_t *reply;
    enum ovnha_result result =
        call(monitor, "get_schema", json_pack("[s]", monitor->database->schema), &reply,
             deadline, err);
    json_auto_t *schema = ovnha_weak_refs_schema(json_object_get(reply, "result"));

    if (result == OVNHA_OK && json_object_size(json_object_get(schema, "tables")) > 0) {
        result = ovnha_row_store_new(schema, &monitor->references, err);
    }
    json_decref(reply);
    return result;
}

static struct ovnha_content_monitor *allocate(const struct ovnha_content_source *source)
{
    const size_t n = json_object_size(source->columns);
    struct ovnha_content_monitor *monitor =
        calloc(1, sizeof *monitor + n * sizeof monitor->table[0]);
    const char *name;
    json_t *columns;

    if (!monitor) {
        return NULL;
    }
    monitor->database = source->database;
    monitor->columns = json_incref(source->columns);
    snprintf(monitor->key, sizeof monitor->key, "ovnha-%s-verify", source->resource);
    ovnha_text_copy(monitor->session, sizeof monitor->session, source->session);
    json_object_foreach(monitor->columns, name, columns)
    {
        monitor->table[monitor->n_tables].name = name;
        monitor->table[monitor->n_tables++].columns = columns;
    }
    return monitor;
}

enum ovnha_result ovnha_content_monitor_open(const struct ovnha_content_source *source,
                                             struct ovnha_content_monitor **opened,
                                             ovnha_msec deadline, struct ovnha_err *err)
{
    struct jsonrpc_socket sock;
    enum ovnha_result result =
        jsonrpc_connect_unix(source->method + strlen("unix:"), deadline, &sock, err);

    *opened = NULL;
    if (result != OVNHA_OK) {
        return result;
    }
    struct ovnha_content_monitor *monitor = allocate(source);

    if (!monitor) {
        jsonrpc_close(&sock);
        return ovnha_fail(err, OVNHA_ERR_SYSTEM, "out of memory");
    }
    monitor->sock = sock;
    result = prepare_references(monitor, deadline, err);
    result = result ? result : subscribe(monitor, deadline, err);
    while (result == OVNHA_OK && monitor->n_loaded < monitor->n_tables) {
        result = load_table(monitor, source->method, deadline, err);
    }
    if (result == OVNHA_OK) {
        *opened = monitor;
    } else {
        ovnha_content_monitor_close(monitor);
    }
    return result;
}

void ovnha_content_monitor_close(struct ovnha_content_monitor *monitor)
{
    if (!monitor) {
        return;
    }
    for (size_t i = 0; i < monitor->n_tables; i++) {
        ovnha_digest_begin_window(&monitor->table[i].digest);
    }
    jsonrpc_close(&monitor->sock);
    ovnha_row_store_free(monitor->references);
    json_decref(monitor->columns);
    free(monitor);
}

/*
 * Barriers.
 */

enum ovnha_result ovnha_content_monitor_idle(struct ovnha_content_monitor *monitor,
                                             int fd, ovnha_msec deadline,
                                             struct ovnha_err *err)
{
    while (strcmp(monitor->seen, monitor->reached) == 0) {
        const enum ovnha_result result = receive_update(monitor, ovnha_now(), err);
        struct pollfd fds[] = {{.fd = fd, .events = POLLIN},
                               {.fd = monitor->sock.fd, .events = POLLIN}};

        if (result != OVNHA_OK && result != OVNHA_ERR_TIMEOUT) {
            return result;
        }
        /* After a message, more may be buffered. */
        if (wait_for_fds(fds, 2, result == OVNHA_OK ? ovnha_now() : deadline) < 0) {
            return ovnha_fail_errno(err, errno, "cannot wait for updates");
        }
        if (fds[0].revents || ovnha_deadline_passed(deadline, ovnha_now())) {
            break;
        }
    }
    return OVNHA_OK;
}

/* On the monitor's connection, so that no later transaction is merged with it. */
static enum ovnha_result write_barrier(struct ovnha_content_monitor *monitor,
                                       ovnha_msec deadline, struct ovnha_err *err)
{
    const struct ovnha_database *database = monitor->database;
    json_t *reply;
    const enum ovnha_result result =
        call(monitor, "transact",
             json_pack("[s,{s:s,s:s,s:[],s:[[s,s,s],[s,s,[s,[[s,s]]]]]}]",
                       database->schema, "op", "mutate", "table", database->root_table,
                       "where", "mutations", database->marker_column, "delete",
                       monitor->key, database->marker_column, "insert", "map",
                       monitor->key, monitor->reached),
             &reply, deadline, err);

    json_decref(reply);
    return result;
}

enum ovnha_result ovnha_content_monitor_reach(struct ovnha_content_monitor *monitor,
                                              long long number, bool writes,
                                              ovnha_msec deadline, struct ovnha_err *err)
{
    snprintf(monitor->reached, sizeof monitor->reached, "%s:%lld", monitor->session,
             number);
    enum ovnha_result result = writes ? write_barrier(monitor, deadline, err) : OVNHA_OK;

    while (result == OVNHA_OK && strcmp(monitor->seen, monitor->reached) != 0) {
        result = ovnha_deadline_passed(deadline, ovnha_now())
                     ? OVNHA_ERR_TIMEOUT
                     : receive_update(monitor, deadline, err);
    }
    return result == OVNHA_ERR_TIMEOUT
               ? ovnha_fail(err, result,
                            "the marker that 'ovnha verify' wrote on the active node did "
                            "not arrive in time")
               : result;
}

/* Servers with equal contents can differ in their dangling references. */
static json_t *report_table(const struct table *table, const json_t *dangling,
                            bool in_detail)
{
    struct ovnha_digest digest = table->digest;

    for (size_t i = 0; i < json_array_size(dangling); i++) {
        const json_t *entry = json_array_get(dangling, i);

        if (strcmp(ovnha_json_string(entry, "table"), table->name) == 0) {
            ovnha_digest_exclude(&digest, ovnha_json_string(entry, "uuid"),
                                 ovnha_json_string(entry, "column"),
                                 json_object_get(entry, "value"));
        }
    }
    return ovnha_digest_to_json(&digest, in_detail);
}

json_t *ovnha_content_monitor_report(struct ovnha_content_monitor *monitor,
                                     const json_t *detailed)
{
    json_t *tables = json_object(), *dangling = NULL;
    json_int_t n_rows = 0;

    if (monitor->references) {
        (void)ovnha_weak_refs_find(monitor->references, &dangling, NULL);
    }
    for (size_t i = 0; i < monitor->n_tables; i++) {
        struct table *table = &monitor->table[i];
        const bool in_detail = json_object_get(detailed, table->name) != NULL;

        json_object_set_new(tables, table->name,
                            report_table(table, dangling, in_detail));
        n_rows += table->digest.n_rows;
        ovnha_digest_begin_window(&table->digest);
    }
    json_decref(dangling);
    return json_pack("{s:I,s:o}", "rows", n_rows, "tables", tables);
}
