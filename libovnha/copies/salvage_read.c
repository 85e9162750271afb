/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the two sides of a comparison: the server's rows and the preserved log. */
#include "salvage_model.h"

#include <stdlib.h>
#include <string.h>

#include "../ovsdb/ownership.h"
#include "../ovsdb/row_replay.h"
#include "../base/patience.h"
#include "libovnha/base/no_memory.h"
#include "libovnha/ovsdb/ask_once.h"

struct reader {
    struct salvage *s;
    struct ovnha_record_info info;
    struct ovnha_record_body reset; /* that awaits the next record */
    json_t *markers; /* {KEY: VALUE} on the server, until the log mentions them */
    uint32_t time;
    size_t n_allocated; /* records */
};

/*
 * The server.
 */

static enum ovnha_result take_server_row(void *aux, const char *name, const char *uuid,
                                         json_t *values, struct ovnha_err *err)
{
    struct salvage *s = aux;
    struct salvage_row *row =
        uuid ? salvage_add_row(s, salvage_table(s, name), uuid) : NULL;

    if (!row) {
        return ovnha_fail_memory(err);
    }
    const struct ovnha_row_visitor store = ovnha_row_store_visitor(s->server);

    row->on_server = true;
    row->is_daemons = ovnha_row_is_daemons(values);
    return store.row(store.aux, name, uuid, values, err);
}

static json_t *select_table(const struct salvage *s, const struct salvage_table *table)
{
    json_t *columns = json_pack("[s]", "_uuid");

    SALVAGE_FOREACH_COLUMN(column, table)
    {
        if (column->known &&
            (!column->ignored || strcmp(column->name, s->database->marker_column) == 0 ||
             strcmp(column->name, SALVAGE_ALLOCATED) == 0)) {
            json_array_append_new(columns, json_string(column->name));
        }
    }
    return json_pack("{s:s,s:s,s:[],s:o}", "op", "select", "table", table->name, "where",
                     "columns", columns);
}

/* In one transaction, so that references between the rows are consistent. */
enum ovnha_result salvage_read_server(struct salvage *s, const char *socket,
                                      struct ovnha_err *err)
{
    const struct ovnha_row_visitor visitor = {.row = take_server_row, .aux = s};
    const ovnha_msec deadline = ovnha_wait_deadline(s->request->deadline);
    const char *name = s->database->schema;
    enum ovnha_result result =
        ovnha_ask_schema(socket, name, &s->server_schema, deadline, err);

    if (result == OVNHA_OK) {
        result = ovnha_row_store_new(s->server_schema, &s->server, err);
    }
    if (result != OVNHA_OK) {
        return result;
    }
    json_auto_t *operations = json_array();

    if (!s->file_schema) {
        s->file_schema = json_incref(s->server_schema);
    }
    salvage_read_schemas(s);
    for (size_t i = 0; i < s->n_tables; i++) {
        if (s->tables[i].known) {
            json_array_append_new(operations, select_table(s, &s->tables[i]));
        }
    }
    result = ovnha_row_stream_transact(socket, name, operations, &visitor,
                                       s->request->deadline, err);
    return result;
}

/*
 * Markers.
 */

static json_t *marker_pairs(const struct salvage *s, json_t *values)
{
    return json_array_get(json_object_get(values, s->database->marker_column), 1);
}

/* Generations, tokens and barriers are random, and each is written once.  The other keys
 * name earlier generations, which proves nothing about the data. */
static bool is_unique_marker(const char *key)
{
    const char *suffix = strrchr(key, '-');

    return suffix && strcmp(suffix, "-parent") != 0 && strcmp(suffix, "-complete") != 0 &&
           strcmp(suffix, OVNHA_INHERITED_SUFFIX) != 0;
}

static json_t *server_markers(struct salvage *s)
{
    json_t *markers = json_object(), *pair;
    const struct salvage_row *row = s->rows;
    size_t i;

    while (row && !row->table->is_global) {
        row = row->next;
    }
    json_auto_t *values = row ? salvage_stored_values(s, s->server, row) : NULL;
    json_array_foreach(marker_pairs(s, values), i, pair)
    {
        const char *key = json_string_value(json_array_get(pair, 0));

        if (key &&
            ovnha_key_owner(s->database, s->database->root_table,
                            s->database->marker_column, key) == OVNHA_OWNER_DAEMON) {
            json_object_set(markers, key, json_array_get(pair, 1));
        }
    }
    return markers;
}

/* The generation's ID may be abbreviated. */
static bool begins_generation(const struct salvage *s, const char *key, const char *value)
{
    const char *id = s->request->entry->mark.generation;
    const char *suffix = key ? strrchr(key, '-') : NULL;

    return !s->begun && id[0] && suffix && strcmp(suffix, "-generation") == 0 && value &&
           strncmp(value, id, strlen(id)) == 0;
}

/* Only the first mention counts: a diff repeats a pair to remove it. */
static void note_markers(struct reader *r, json_t *values)
{
    json_t *pair;
    size_t i;

    json_array_foreach(marker_pairs(r->s, values), i, pair)
    {
        const char *key = json_string_value(json_array_get(pair, 0));
        struct ovnha_inherited own;

        if (begins_generation(r->s, key, json_string_value(json_array_get(pair, 1)))) {
            r->s->begun = r->time;
        }
        if (salvage_read_inherited(r->s, key, json_array_get(pair, 1), &own) &&
            own.position > r->s->position) {
            r->s->position = own.position;
            r->s->is_confirmed = own.is_confirmed;
        }
        if (key && is_unique_marker(key) &&
            json_equal(json_object_get(r->markers, key), json_array_get(pair, 1))) {
            r->s->records[r->time].proven = true;
            json_object_del(r->markers, key);
        }
    }
}

/*
 * The log.
 */

/* A shortcut for most rows of a snapshot, which then need not be expanded. */
static bool is_on_server(const struct salvage *s, const struct salvage_row *row,
                         json_t *values)
{
    json_t *differences = NULL, *value;
    const char *name;
    bool equal = ovnha_row_store_differences(s->server, row->table->name, row->uuid,
                                             values, &differences, NULL) == OVNHA_OK &&
                 differences;

    json_object_foreach(differences, name, value)
    {
        const struct salvage_column *column = salvage_column(row->table, name);

        equal = equal && (!column || column->ignored);
    }
    json_decref(differences);
    return equal;
}

static enum ovnha_result take_file_row(void *aux, const char *name, const char *uuid,
                                       json_t *values, struct ovnha_err *err)
{
    struct reader *r = aux;
    struct salvage_table *table = salvage_table(r->s, name);
    struct salvage_row *row = NULL;
    enum ovnha_result result =
        table ? salvage_logged_row(r->s, table, uuid, &row, err) : OVNHA_OK;

    if (result == OVNHA_OK) {
        result = ovnha_row_normalize(r->s->file_schema, name, uuid, values,
                                     r->info.is_diff && (!row || row->in_file), err);
    }
    if (result != OVNHA_OK || !row) {
        return result;
    }
    if (!values && !row->in_file) {
        return ovnha_fail(err, OVNHA_ERR_PROTOCOL,
                          "deleted row %s does not exist in table %s", uuid, name);
    }
    const struct salvage_fragment kind = {.time = r->time,
                                          .is_diff = r->info.is_diff,
                                          .is_insert = values && !row->in_file};

    if (!salvage_add_fragment(r->s, row, values, &kind)) {
        return ovnha_fail_memory(err);
    }
    row->is_equal = !row->born && values && row->on_server &&
                    r->s->records[r->time].kind == SALVAGE_SNAPSHOT &&
                    is_on_server(r->s, row, values);
    if (!row->born) {
        row->born = r->time;
        r->s->records[r->time].has_trace |= row->on_server;
    }
    row->in_file = values != NULL;
    row->died = values ? 0 : r->time;
    row->is_daemons = row->is_daemons || ovnha_row_is_daemons(values);
    if (table->is_global) {
        note_markers(r, values);
    }
    return OVNHA_OK;
}

struct reset_search {
    const char *table;
    bool deleted, written;
};

static enum ovnha_result find_reset(void *aux, const char *table, const char *uuid,
                                    json_t *values, struct ovnha_err *err)
{
    struct reset_search *search = aux;

    (void)uuid;
    (void)err;
    search->deleted |= !values && strcmp(table, search->table) == 0;
    search->written |= values != NULL;
    return OVNHA_OK;
}

static bool is_compaction(const char *comment)
{
    static const char *const prefixes[] = {"compact", "convert", "produced by"};

    for (size_t i = 0; i < sizeof prefixes / sizeof prefixes[0]; i++) {
        if (strncmp(comment, prefixes[i], strlen(prefixes[i])) == 0) {
            return true;
        }
    }
    return false;
}

/* Only clients and tools write comments; replication does not. */
static bool begin_record(struct reader *r, bool after_reset)
{
    struct salvage *s = r->s;
    const bool commented = r->info.comment[0] != '\0';

    r->time = ++s->n_records;
    if (r->time >= r->n_allocated) {
        void *records = reallocarray(s->records, 2 * (size_t)r->time, sizeof *s->records);

        if (!records) {
            return false;
        }
        s->records = records;
        r->n_allocated = 2 * (size_t)r->time;
    }
    if (r->time == 1) {
        s->compacted = is_compaction(r->info.comment);
    }
    s->records[r->time] = (struct salvage_record){
        .date = r->info.date,
        .kind = after_reset || (r->time == 1 && (s->compacted || !commented))
                    ? SALVAGE_SNAPSHOT
                : commented || s->request->entry->mark.kind == OVNHA_ASIDE_ACTIVE
                    ? SALVAGE_ATOMIC
                    : SALVAGE_BATCH};
    return true;
}

/* A resync is a record that deletes every row and one that loads the new content.  The
 * two count as one.  A reset at the end of the file is no deletion by a user, and is
 * ignored. */
static enum ovnha_result read_record(void *aux, size_t index,
                                     const struct ovnha_record_body *body,
                                     struct ovnha_err *err)
{
    struct reader *r = aux;
    struct ovnha_record_body *reset = &r->reset;
    struct reset_search search = {.table = r->s->database->root_table};
    const struct ovnha_row_visitor look = {
        .row = find_reset, .aux = &search, .skip_columns = true};
    const struct ovnha_row_visitor take = {.row = take_file_row, .aux = r};
    const ovnha_msec deadline = r->s->request->deadline;
    enum ovnha_result result =
        index ? ovnha_row_stream_record(body, &r->info, &look, deadline, err) : OVNHA_OK;

    if (result != OVNHA_OK || index == 0) {
        return result;
    }
    if (search.deleted && !search.written) {
        *reset = *body;
        return OVNHA_OK;
    }
    if (!begin_record(r, reset->length > 0 || search.deleted)) {
        return ovnha_fail_memory(err);
    }
    if (reset->length > 0) {
        result = ovnha_row_stream_record(reset, NULL, &take, deadline, err);
        reset->length = 0;
    }
    return result ? result : ovnha_row_stream_record(body, NULL, &take, deadline, err);
}

/* Damage is an error: the records after it may be the ones that were lost. */
enum ovnha_result salvage_read_log(struct salvage *s, struct ovnha_err *err)
{
    s->markers = s->markers ? s->markers : server_markers(s);
    struct reader r = {.s = s, .markers = json_copy(s->markers)};
    struct ovnha_db_log_report report;
    const enum ovnha_result result =
        ovnha_row_stream_file(s->request->entry->path, read_record, &r, &report, err);

    s->file_size = (uint64_t)report.size;
    json_decref(r.markers);
    return result;
}
