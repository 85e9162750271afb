/* SPDX-License-Identifier: Apache-2.0 */
/* Reads and follows the rows of a local server, in batches.
 *
 * One connection monitors all tables, without their initial rows: sending those at once
 * would block the server for as long as a replica's resynchronization does.  Instead the
 * rows are selected in batches on the same connection.  ovsdb-server sends pending
 * updates before each reply, so a row is reported exactly once, and kept up to date from
 * then on. */
#include "row_monitor.h"

#include <stdlib.h>
#include <string.h>

#include <ovnha/record.h>
#include <ovnha/text.h>

#include "../base/cleanup.h"
#include "../base/json_member.h"
#include "jsonrpc_reply.h"

/* A batch has as many rows as the previous one suggests will fill BATCH_BYTES. */
#define BATCH_BYTES    (256 * (size_t)1024)
#define BATCH_ROWS_MAX 256

/* The server scans a table once for each part of its list. */
#define PARTS_MAX 64

typedef char row_id[OVNHA_UUID_SIZE];

struct table {
    const char *name;
    json_t *columns;
};

/* The table whose rows are being selected. */
struct loading {
    row_id *id; /* sorted; the rows that existed when the table was listed */
    size_t n, capacity;
    size_t n_done;
    json_t *unlisted; /* UUIDs of other rows that have been reported */
};

struct ovnha_row_monitor {
    struct ovnha_row_source source;
    struct jsonrpc_socket sock;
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

json_t *ovnha_persistent_columns(json_t *schema)
{
    json_t *columns = json_object(), *table;
    const char *name;

    json_object_foreach(json_object_get(schema, "tables"), name, table)
    {
        json_object_set_new(columns, name, persistent_columns(table));
    }
    return columns;
}

/*
 * Updates.
 */

static int compare_ids(const void *a, const void *b)
{
    return strcmp(a, b);
}

static void report(const struct ovnha_row_monitor *monitor, size_t i, const char *uuid,
                   json_t *old, json_t *row)
{
    if (old || row) {
        monitor->source.change(monitor->source.aux, monitor->table[i].name, uuid, old,
                               row);
    }
}

/* The list comes from another connection, so updates from before it may still arrive. */
static void update_loading(struct ovnha_row_monitor *monitor, const char *uuid,
                           json_t *old, json_t *row)
{
    struct loading *loading = &monitor->loading;
    row_id *listed =
        loading->n ? bsearch(uuid, loading->id, loading->n, sizeof(row_id), compare_ids)
                   : NULL;

    if (listed) {
        if (listed < loading->id + loading->n_done) {
            report(monitor, monitor->n_loaded, uuid, old, row);
        }
        return;
    }
    const bool is_reported = json_object_get(loading->unlisted, uuid) != NULL;

    report(monitor, monitor->n_loaded, uuid, is_reported ? old : NULL, row);
    if (row) {
        json_object_set_new(loading->unlisted, uuid, json_true());
    } else {
        json_object_del(loading->unlisted, uuid);
    }
}

static void apply(struct ovnha_row_monitor *monitor, const json_t *tables)
{
    for (size_t i = 0; i < monitor->n_tables && i <= monitor->n_loaded; i++) {
        const char *uuid;
        json_t *update;

        json_object_foreach(json_object_get(tables, monitor->table[i].name), uuid, update)
        {
            json_t *old = json_object_get(update, "old");
            json_t *row = json_object_get(update, "new");

            if (i < monitor->n_loaded) {
                report(monitor, i, uuid, old, row);
            } else if (monitor->loading.unlisted) {
                update_loading(monitor, uuid, old, row);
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

enum ovnha_result ovnha_row_monitor_receive(struct ovnha_row_monitor *monitor,
                                            ovnha_msec deadline, struct ovnha_err *err)
{
    const struct jsonrpc_handler handler = {handle_notification, monitor};

    return jsonrpc_dispatch_next(&monitor->sock, &handler, ovnha_wait_deadline(deadline),
                                 err);
}

static enum ovnha_result check_reply(const struct ovnha_row_monitor *monitor,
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
static enum ovnha_result call(struct ovnha_row_monitor *monitor, const char *method,
                              json_t *params, json_t **reply, ovnha_msec deadline,
                              struct ovnha_err *err)
{
    const struct jsonrpc_handler handler = {handle_notification, monitor};
    const enum ovnha_result result =
        jsonrpc_call(&monitor->sock, 0, method, params, &handler, reply,
                     ovnha_wait_deadline(deadline), err);

    return result == OVNHA_OK ? check_reply(monitor, *reply, err) : result;
}

enum ovnha_result ovnha_row_monitor_transact(struct ovnha_row_monitor *monitor,
                                             json_t *operation, ovnha_msec deadline,
                                             struct ovnha_err *err)
{
    json_auto_t *reply = nullptr;

    return call(monitor, "transact",
                json_pack("[s,o]", monitor->source.database, operation), &reply, deadline,
                err);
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
static enum ovnha_result subscribe(struct ovnha_row_monitor *monitor, ovnha_msec deadline,
                                   struct ovnha_err *err)
{
    json_t *requests = json_object(), *reply;

    for (size_t i = 0; i < monitor->n_tables; i++) {
        json_object_set_new(requests, monitor->table[i].name,
                            json_pack("{s:o,s:{s:b}}", "columns",
                                      columns_with(&monitor->table[i], "_version"),
                                      "select", "initial", false));
    }
    const enum ovnha_result result =
        call(monitor, "monitor", json_pack("[s,n,o]", monitor->source.database, requests),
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

/* Returns the conditions of selects that together cover the table.  A server cannot
 * select a range of UUIDs, so only a column with few values divides a table.
 * Logical_Flow, which has most of OVN's rows, has one. */
static json_t *divide_table(json_t *table)
{
    json_t *parts = json_array(), *column;
    const char *name;

    json_object_foreach(json_object_get(table, "columns"), name, column)
    {
        json_t *type = json_object_get(column, "type");
        const bool is_scalar =
            !json_object_get(type, "min") && !json_object_get(type, "max");
        json_int_t first, last;

        if (json_unpack(type, "{s:{s:I,s:I}}", "key", "minInteger", &first, "maxInteger",
                        &last) != 0) {
            continue;
        }
        if (is_scalar && first >= 0 && last < PARTS_MAX) {
            for (json_int_t value = first; value <= last; value++) {
                json_array_append_new(parts, json_pack("[[s,s,I]]", name, "==", value));
            }
            return parts;
        }
    }
    json_array_append_new(parts, json_array());
    return parts;
}

/* A row that moves to another part meanwhile can be listed twice.  If it is not listed at
 * all, its update reports it. */
static void sort_list(struct loading *loading)
{
    size_t n = 0;

    if (loading->n) {
        qsort(loading->id, loading->n, sizeof(row_id), compare_ids);
    }
    for (size_t i = 0; i < loading->n; i++) {
        if (n == 0 || compare_ids(loading->id[n - 1], loading->id[i]) != 0) {
            memmove(loading->id[n++], loading->id[i], sizeof(row_id));
        }
    }
    loading->n = n;
}

static enum ovnha_result list_rows(struct ovnha_row_monitor *monitor, ovnha_msec deadline,
                                   struct ovnha_err *err)
{
    const struct ovnha_row_source *source = &monitor->source;
    const struct ovnha_row_visitor visitor = {.row = list_row, .aux = &monitor->loading};
    const char *table = monitor->table[monitor->n_loaded].name;
    json_auto_t *parts =
        divide_table(json_object_get(json_object_get(source->schema, "tables"), table));
    enum ovnha_result result = OVNHA_OK;

    for (size_t i = 0; i < json_array_size(parts) && result == OVNHA_OK; i++) {
        json_auto_t *select =
            json_pack("[{s:s,s:s,s:O,s:[s]}]", "op", "select", "table", table, "where",
                      json_array_get(parts, i), "columns", "_uuid");

        result = ovnha_row_stream_transact(source->method, source->database, select,
                                           &visitor, deadline, err);
    }
    sort_list(&monitor->loading);
    return result;
}

/* Selects the next *n rows, and sets *n for the next batch. */
static enum ovnha_result load_batch(struct ovnha_row_monitor *monitor, size_t *n,
                                    ovnha_msec deadline, struct ovnha_err *err)
{
    struct table *table = &monitor->table[monitor->n_loaded];
    struct loading *loading = &monitor->loading;
    const size_t left = loading->n - loading->n_done, count = *n < left ? *n : left;
    row_id *id = count > 0 ? loading->id + loading->n_done : NULL;
    json_t *params = json_pack("[s]", monitor->source.database), *reply;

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

        report(monitor, monitor->n_loaded, id[i], nullptr, row);
    }
    const size_t fitting = count * BATCH_BYTES / (json_dumpb(reply, NULL, 0, 0) + 1) + 1;

    json_decref(reply);
    loading->n_done += count;
    *n = fitting < 4 * count ? fitting : 4 * count;
    *n = *n < BATCH_ROWS_MAX ? *n : BATCH_ROWS_MAX;
    return result;
}

static enum ovnha_result load_table(struct ovnha_row_monitor *monitor,
                                    ovnha_msec deadline, struct ovnha_err *err)
{
    struct loading *loading = &monitor->loading;
    enum ovnha_result result = list_rows(monitor, deadline, err);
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

static struct ovnha_row_monitor *allocate(const struct ovnha_row_source *source)
{
    const size_t n = json_object_size(source->columns);
    struct ovnha_row_monitor *monitor =
        calloc(1, sizeof *monitor + n * sizeof monitor->table[0]);
    const char *name;
    json_t *columns;

    if (!monitor) {
        return nullptr;
    }
    monitor->source = *source;
    json_object_foreach(source->columns, name, columns)
    {
        monitor->table[monitor->n_tables++] = (struct table){name, columns};
    }
    return monitor;
}

enum ovnha_result ovnha_row_monitor_open(const struct ovnha_row_source *source,
                                         struct ovnha_row_monitor **opened,
                                         ovnha_msec deadline, struct ovnha_err *err)
{
    struct jsonrpc_socket sock;
    enum ovnha_result result = jsonrpc_connect_unix(
        source->method + strlen("unix:"), ovnha_wait_deadline(deadline), &sock, err);

    *opened = NULL;
    if (result != OVNHA_OK) {
        return result;
    }
    struct ovnha_row_monitor *monitor = allocate(source);

    if (!monitor) {
        jsonrpc_close(&sock);
        return ovnha_fail(err, OVNHA_ERR_SYSTEM, "out of memory");
    }
    monitor->sock = sock;
    if (deadline == OVNHA_NO_DEADLINE) {
        monitor->sock.patience.pid = jsonrpc_peer_pid(&sock);
    }
    result = subscribe(monitor, deadline, err);
    while (result == OVNHA_OK && monitor->n_loaded < monitor->n_tables) {
        result = load_table(monitor, deadline, err);
    }
    if (result == OVNHA_OK) {
        *opened = monitor;
    } else {
        ovnha_row_monitor_close(monitor);
    }
    return result;
}

void ovnha_row_monitor_close(struct ovnha_row_monitor *monitor)
{
    if (monitor) {
        jsonrpc_close(&monitor->sock);
        free(monitor);
    }
}

int ovnha_row_monitor_fd(const struct ovnha_row_monitor *monitor)
{
    return monitor->sock.fd;
}

/*
 * A snapshot.
 */

struct copy {
    struct ovnha_row_store *rows;
    enum ovnha_result result;
    struct ovnha_err *err;
};

static void store_change(void *aux, const char *table, const char *uuid, json_t *,
                         json_t *row)
{
    struct copy *copy = aux;

    if (copy->result == OVNHA_OK) {
        copy->result =
            ovnha_row_store_apply(copy->rows, table, uuid, row, false, copy->err);
    }
}

enum ovnha_result ovnha_row_monitor_copy(const char *method, struct ovnha_row_store *rows,
                                         struct ovnha_err *err)
{
    json_t *schema = ovnha_row_store_schema(rows);
    json_auto_t *columns = ovnha_persistent_columns(schema);
    struct copy copy = {.rows = rows, .err = err};
    const struct ovnha_row_source source = {.method = method,
                                            .database = ovnha_json_string(schema, "name"),
                                            .schema = schema,
                                            .columns = columns,
                                            .change = store_change,
                                            .aux = &copy};
    struct ovnha_row_monitor *monitor;
    const enum ovnha_result result =
        ovnha_row_monitor_open(&source, &monitor, OVNHA_NO_DEADLINE, err);

    ovnha_row_monitor_close(monitor);
    return result ? result : copy.result;
}
