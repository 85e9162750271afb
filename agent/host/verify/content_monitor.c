/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps the digests of a local server's content for `ovnha verify`. */
#include "content_monitor.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <ovnha/record.h>
#include <ovnha/text.h>

#include "agent/host/database/ask.h"
#include "libovnha/copies/content_digest.h"
#include "libovnha/base/json_member.h"
#include "libovnha/base/wait.h"
#include "libovnha/ovsdb/row_monitor.h"
#include "libovnha/ovsdb/weak_refs.h"

#define VALUE_SIZE (OVNHA_UUID_SIZE + 24)

struct table {
    const char *name;
    struct ovnha_digest digest;
};

struct ovnha_content_monitor {
    struct ovnha_row_monitor *rows;
    const struct ovnha_database *database;
    json_t *columns;
    char key[OVNHA_NODE_SIZE + 16]; /* of the barrier, in the root row */
    char session[OVNHA_UUID_SIZE];
    char seen[VALUE_SIZE], reached[VALUE_SIZE]; /* the last barrier of this session */

    /* The weak references and their targets; NULL if the schema has none. */
    struct ovnha_row_store *references;

    size_t n_tables;
    struct table table[];
};

/*
 * The schema.
 */

enum ovnha_result ovnha_content_schema(const char *method, const char *database,
                                       json_t **summary, ovnha_msec deadline,
                                       struct ovnha_err *err)
{
    json_t *schema;
    const enum ovnha_result result =
        ovnha_ask_schema(method, database, &schema, deadline, err);

    *summary = NULL;
    if (result != OVNHA_OK) {
        return result;
    }
    /* 1.4.0 compares these summaries as a whole, with "ignores-dangling". */
    *summary =
        json_pack("{s:O?,s:o,s:b}", "version", json_object_get(schema, "version"),
                  "columns", ovnha_persistent_columns(schema), "ignores-dangling", true);
    json_decref(schema);
    return OVNHA_OK;
}

/*
 * Updates.
 */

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

/* `row` has all columns, or is NULL. */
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

static void take_change(void *aux, const char *table, const char *uuid, json_t *old,
                        json_t *row)
{
    struct ovnha_content_monitor *monitor = aux;

    for (size_t i = 0; i < monitor->n_tables; i++) {
        if (strcmp(monitor->table[i].name, table) == 0) {
            ovnha_digest_update(&monitor->table[i].digest, uuid, old, row);
        }
    }
    note_references(monitor, table, uuid, row);
    if (strcmp(table, monitor->database->root_table) == 0) {
        look_for_barrier(monitor, row);
    }
}

/*
 * The initial rows.
 */

static enum ovnha_result prepare_references(struct ovnha_content_monitor *monitor,
                                            json_t *served, struct ovnha_err *err)
{
    json_auto_t *schema = ovnha_weak_refs_schema(served);

    if (json_object_size(json_object_get(schema, "tables")) == 0) {
        return OVNHA_OK;
    }
    return ovnha_row_store_new(schema, &monitor->references, err);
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
        monitor->table[monitor->n_tables++].name = name;
    }
    return monitor;
}

enum ovnha_result ovnha_content_monitor_open(const struct ovnha_content_source *source,
                                             struct ovnha_content_monitor **opened,
                                             ovnha_msec deadline, struct ovnha_err *err)
{
    struct ovnha_content_monitor *monitor = allocate(source);

    *opened = NULL;
    if (!monitor) {
        return ovnha_fail(err, OVNHA_ERR_SYSTEM, "out of memory");
    }
    json_auto_t *schema = nullptr;
    enum ovnha_result result = ovnha_ask_schema(source->method, source->database->schema,
                                                &schema, deadline, err);
    const struct ovnha_row_source rows = {.method = source->method,
                                          .database = source->database->schema,
                                          .schema = schema,
                                          .columns = monitor->columns,
                                          .change = take_change,
                                          .aux = monitor};

    result = result ? result : prepare_references(monitor, schema, err);
    result =
        result ? result : ovnha_row_monitor_open(&rows, &monitor->rows, deadline, err);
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
    ovnha_row_monitor_close(monitor->rows);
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
        const enum ovnha_result result =
            ovnha_row_monitor_receive(monitor->rows, ovnha_now(), err);
        struct pollfd fds[] = {
            {.fd = fd, .events = POLLIN},
            {.fd = ovnha_row_monitor_fd(monitor->rows), .events = POLLIN}};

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
    json_t *mutation =
        json_pack("{s:s,s:s,s:[],s:[[s,s,s],[s,s,[s,[[s,s]]]]]}", "op", "mutate", "table",
                  database->root_table, "where", "mutations", database->marker_column,
                  "delete", monitor->key, database->marker_column, "insert", "map",
                  monitor->key, monitor->reached);

    return ovnha_row_monitor_transact(monitor->rows, mutation, deadline, err);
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
                     : ovnha_row_monitor_receive(monitor->rows, deadline, err);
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
