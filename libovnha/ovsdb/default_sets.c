/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the sets in a database file that an older ovsdb-server would load wrongly. */
#include "default_sets.h"

#include <string.h>

#include "datum.h"
#include "row_store.h"

#include "libovnha/base/no_memory.h"

/* Each column is checked by itself.  OVN's schemas have at most two. */
struct check {
    const char *table, *column;
    struct ovnha_row_store *rows; /* with only that column */
    json_t *misread;              /* {UUID: {COLUMN: VALUE}} */
    bool is_fatal;
    struct ovnha_record_info info;
};

/* *columns is a new reference: NULL without such a row, and empty for the default. */
static enum ovnha_result get_value(const struct check *c, const char *uuid,
                                   json_t **columns, struct ovnha_err *err)
{
    json_auto_t *empty = json_object();

    return ovnha_row_store_differences(c->rows, c->table, uuid, empty, columns, err);
}

static bool is_default(const json_t *columns)
{
    return columns && json_object_size(columns) == 0;
}

/* After the first misreading, the server's set differs by the default element. */
static enum ovnha_result take_row(void *aux, const char *table, const char *uuid,
                                  json_t *row, struct ovnha_err *err)
{
    struct check *c = aux;
    json_t *value = json_object_get(row, c->column), *before = NULL, *after = NULL;

    if (row && !value && ovnha_row_store_has(c->rows, table, uuid)) {
        return OVNHA_OK;
    }
    json_auto_t *change = row ? json_pack("{s:O*}", c->column, value) : NULL;
    enum ovnha_result result =
        row && !change ? ovnha_fail_memory(err) : get_value(c, uuid, &before, err);

    if (result == OVNHA_OK) {
        result =
            ovnha_row_store_apply(c->rows, table, uuid, change, c->info.is_diff, err);
    }
    result = result ? result : get_value(c, uuid, &after, err);
    if (!after || !c->info.is_diff) {
        json_object_del(c->misread, uuid);
    } else if (is_default(before) || json_object_get(c->misread, uuid)) {
        c->is_fatal |= is_default(after);
        result =
            json_object_set(c->misread, uuid, after) ? ovnha_fail_memory(err) : result;
    }
    json_decref(before);
    json_decref(after);
    return result;
}

static bool mentions(struct ovnha_db_log *log, const struct ovnha_db_record *record,
                     const char *name)
{
    return ovnha_db_log_find(log, record->body, record->end, name, strlen(name)) >= 0;
}

/* Every start reads the file, so rows are parsed only if a record after the first, which
 * has no differences, names the column. */
static bool may_be_misread(struct ovnha_db_log *log, const struct check *c)
{
    struct ovnha_db_record record = {.end = 0};

    for (size_t i = 0;
         ovnha_db_log_read_header(log, record.end, &record) == OVNHA_DB_LOG_OK; i++) {
        if (i > 1 && mentions(log, &record, c->column)) {
            return true;
        }
    }
    return false;
}

static enum ovnha_result read_records(struct ovnha_db_log *log, struct check *c,
                                      struct ovnha_err *err)
{
    const struct ovnha_row_visitor visitor = {
        .row = take_row, .aux = c, .only_table = c->table};
    struct ovnha_db_record record = {.end = 0};
    enum ovnha_result result = OVNHA_OK;

    while (result == OVNHA_OK &&
           ovnha_db_log_read_header(log, record.end, &record) == OVNHA_DB_LOG_OK) {
        if (record.offset > 0 && mentions(log, &record, c->table)) {
            result =
                ovnha_row_stream_record(&record.json, &c->info, &visitor, INT64_MAX, err);
        }
    }
    if (result) {
        ovnha_err_wrap(err, "record at offset %lld", (long long)record.offset);
    }
    return result;
}

struct findings {
    json_t *record;
    bool is_fatal;
};

static enum ovnha_result check_column(struct ovnha_db_log *log, struct check *c,
                                      json_t *definition, struct findings *findings,
                                      struct ovnha_err *err)
{
    json_auto_t *schema = json_pack("{s:{s:{s:{s:O}}}}", "tables", c->table, "columns",
                                    c->column, definition);
    json_auto_t *tables = json_pack("{s:{}}", c->table);
    enum ovnha_result result = schema && tables
                                   ? ovnha_row_store_new(schema, &c->rows, err)
                                   : ovnha_fail_memory(err);

    c->misread = json_object_get(tables, c->table);
    result = result ? result : read_records(log, c, err);
    if (result == OVNHA_OK && json_object_size(c->misread) > 0 &&
        json_object_update_recursive(findings->record, tables) != 0) {
        result = ovnha_fail_memory(err);
    }
    findings->is_fatal |= c->is_fatal;
    ovnha_row_store_free(c->rows);
    return result;
}

static enum ovnha_result check_table(struct ovnha_db_log *log, const char *table,
                                     json_t *columns, struct findings *findings,
                                     struct ovnha_err *err)
{
    enum ovnha_result result = OVNHA_OK;
    struct datum_type type;
    const char *name;
    json_t *column;

    json_object_foreach(columns, name, column)
    {
        struct check c = {.table = table, .column = name};

        if (result == OVNHA_OK &&
            datum_type_parse(json_object_get(column, "type"), &type) &&
            datum_has_default_element(&type) && may_be_misread(log, &c)) {
            result = check_column(log, &c, column, findings, err);
        }
    }
    return result;
}

enum ovnha_result ovnha_default_sets_find(struct ovnha_db_log *log, json_t *schema,
                                          enum ovnha_misreading *misreading,
                                          json_t **correction, struct ovnha_err *err)
{
    struct findings findings = {.record = json_object()};
    enum ovnha_result result = findings.record ? OVNHA_OK : ovnha_fail_memory(err);
    const char *name;
    json_t *table;

    json_object_foreach(json_object_get(schema, "tables"), name, table)
    {
        if (result == OVNHA_OK) {
            result =
                check_table(log, name, json_object_get(table, "columns"), &findings, err);
        }
    }
    *misreading = result                                  ? OVNHA_MISREADS_NOTHING
                  : findings.is_fatal                     ? OVNHA_MISREADS_RECORD
                  : json_object_size(findings.record) > 0 ? OVNHA_MISREADS_VALUES
                                                          : OVNHA_MISREADS_NOTHING;
    if (correction) {
        *correction =
            *misreading == OVNHA_MISREADS_VALUES ? json_incref(findings.record) : NULL;
    }
    json_decref(findings.record);
    return result;
}
