/* SPDX-License-Identifier: Apache-2.0 */
/* Replays a node's history, and keeps the transactions from the start of the window on.
 *
 * A compaction and a resync both write the whole database again.  Only its difference
 * from the preceding contents is a transaction, and it is a merged one. */

#include "undo_model.h"

#include <stdlib.h>
#include <string.h>

#include <ovnha/text.h>

#include "libovnha/base/no_memory.h"
#include "libovnha/ovsdb/row_replay.h"
#include "resync.h"

struct reader {
    const struct ovnha_undo_request *request;
    struct ovnha_undo *undo;
    struct salvage *s;
    size_t n_allocated; /* transactions */

    struct ovnha_row_store *rows;
    struct ovnha_row_replay replay;
    struct ovnha_row_store *before; /* until the database is loaded again; or NULL */
    char root[OVNHA_UUID_SIZE];     /* the global row, which identifies the database */
    json_t *owners;                 /* for undo_allocations.c */

    struct ovnha_record_info info; /* of the current record */
    int64_t previous;              /* the date of the one before */
    bool is_snapshot; /* a compaction wrote the record, perhaps without replication */
};

/*
 * Transactions and their rows.
 */

/* Once it has begun, the record of transactions continues if the clock was set back. */
static bool is_wanted(const struct reader *r)
{
    return r->undo->earliest <= r->request->since &&
           (r->undo->n_transactions > 0 || r->info.date >= r->request->since);
}

static enum ovnha_result begin_transaction(struct reader *r,
                                           const struct ovnha_db_record *record,
                                           bool is_merged, struct ovnha_err *err)
{
    struct ovnha_undo *undo = r->undo;

    if (undo->n_transactions == r->n_allocated) {
        void *all = reallocarray(undo->transactions, 2 * r->n_allocated + 16,
                                 sizeof *undo->transactions);

        if (!all) {
            return ovnha_fail_memory(err);
        }
        undo->transactions = all;
        r->n_allocated = 2 * r->n_allocated + 16;
    }
    struct ovnha_undo_transaction *t = &undo->transactions[undo->n_transactions++];

    *t = (struct ovnha_undo_transaction){
        .time = r->info.date,
        .previous = r->previous < r->info.date ? r->previous : r->info.date,
        .is_merged = is_merged,
        .comment = r->info.comment[0] && !is_merged ? strdup(r->info.comment) : NULL};
    memcpy(t->id, record->sha1, sizeof t->id - 1);
    return OVNHA_OK;
}

/* The row as it was before the current transaction; a new reference, or NULL. */
static json_t *old_values(struct reader *r, const struct salvage_row *row)
{
    return salvage_stored_values(r->s, r->before ? r->before : r->rows, row);
}

static void add_origin(struct reader *r, struct salvage_row *row)
{
    const struct salvage_fragment kind = {.is_insert = true};
    json_auto_t *values = old_values(r, row);

    row->in_file = values && salvage_add_fragment(r->s, row, values, &kind);
    row->born = row->in_file ? 0 : (uint32_t)r->undo->n_transactions;
    row->is_daemons = row->is_daemons || ovnha_row_is_daemons(values);
}

/* `values` is a whole row if the database was loaded again. */
static enum ovnha_result note_row(struct reader *r, const char *name, const char *uuid,
                                  json_t *values, struct ovnha_err *err)
{
    struct salvage_table *table = salvage_table(r->s, name);
    struct salvage_row *row = NULL;
    const enum ovnha_result result =
        table ? salvage_logged_row(r->s, table, uuid, &row, err) : OVNHA_OK;

    if (result != OVNHA_OK || !row) {
        return result;
    }
    if (!row->first) {
        add_origin(r, row);
    }
    if (values) {
        undo_note_allocations(r->owners, row, values);
    } else {
        json_t *last = old_values(r, row);

        undo_save_allocations(row, last);
        json_decref(last);
    }
    const struct salvage_fragment kind = {.time = (uint32_t)r->undo->n_transactions,
                                          .is_diff = r->info.is_diff,
                                          .is_insert =
                                              values && (!row->in_file || r->before)};

    row->in_file = values != NULL;
    row->is_daemons = row->is_daemons || ovnha_row_is_daemons(values);
    return salvage_add_fragment(r->s, row, values, &kind) ? OVNHA_OK
                                                          : ovnha_fail_memory(err);
}

static enum ovnha_result take_row(void *aux, const char *table, const char *uuid,
                                  json_t *values, struct ovnha_err *err)
{
    struct reader *r = aux;
    enum ovnha_result result = ovnha_row_normalize(
        r->s->server_schema, table, uuid, values,
        r->info.is_diff && ovnha_row_store_has(r->rows, table, uuid), err);

    result = result ? result : note_row(r, table, uuid, values, err);
    return result ? result
                  : ovnha_row_store_apply(r->rows, table, uuid, values, r->info.is_diff,
                                          err);
}

static enum ovnha_result store_row(void *aux, const char *table, const char *uuid,
                                   json_t *values, struct ovnha_err *err)
{
    const struct reader *r = aux;

    return ovnha_row_store_apply(r->rows, table, uuid, values, r->info.is_diff, err);
}

/*
 * A database that is loaded again.
 */

static enum ovnha_result note_if_changed(void *aux, const char *table, const char *uuid,
                                         json_t *values, struct ovnha_err *err)
{
    struct reader *r = aux;
    json_auto_t *columns = NULL;
    const enum ovnha_result result =
        ovnha_row_store_differences(r->before, table, uuid, values, &columns, err);
    const bool is_same = columns && json_object_size(columns) == 0;

    return result || is_same ? result : note_row(r, table, uuid, values, err);
}

static enum ovnha_result note_if_deleted(void *aux, const char *table, const char *uuid,
                                         json_t *values, struct ovnha_err *err)
{
    struct reader *r = aux;

    (void)values;
    return ovnha_row_store_has(r->rows, table, uuid)
               ? OVNHA_OK
               : note_row(r, table, uuid, NULL, err);
}

static enum ovnha_result note_differences(struct reader *r,
                                          const struct ovnha_db_record *record,
                                          struct ovnha_err *err)
{
    const struct ovnha_row_visitor changed = {.row = note_if_changed, .aux = r};
    const struct ovnha_row_visitor deleted = {
        .row = note_if_deleted, .aux = r, .skip_columns = true};
    enum ovnha_result result = begin_transaction(r, record, true, err);

    result = result ? result : ovnha_row_store_visit(r->rows, NULL, &changed, err);
    return result ? result : ovnha_row_store_visit(r->before, NULL, &deleted, err);
}

static bool is_loaded(const struct reader *r)
{
    return r->rows && ovnha_row_store_count(r->rows, r->s->database->root_table) > 0;
}

static enum ovnha_result begin_load(struct reader *r, struct ovnha_err *err)
{
    if (is_loaded(r)) {
        r->before = r->rows;
    } else {
        ovnha_row_store_free(r->rows);
    }
    ovnha_row_replay_clear(&r->replay);
    return ovnha_row_store_new(r->s->server_schema, &r->rows, err);
}

static enum ovnha_result take_root(void *aux, const char *table, const char *uuid,
                                   json_t *values, struct ovnha_err *err)
{
    struct reader *r = aux;

    (void)table;
    (void)values;
    (void)err;
    ovnha_text_copy(r->root, sizeof r->root, uuid);
    return OVNHA_OK;
}

/* What precedes another database, or the first one, cannot be reverted. */
static enum ovnha_result restart_history(struct reader *r, bool has_predecessor,
                                         struct ovnha_err *err)
{
    const struct ovnha_row_visitor visitor = {
        .row = take_root, .aux = r, .skip_columns = true};
    const int64_t since = r->request->since;

    r->undo->earliest = r->undo->n_transactions > 0 && r->info.date <= since
                            ? since + 1
                            : r->info.date + has_predecessor;
    return ovnha_row_store_visit(r->rows, r->s->database->root_table, &visitor, err);
}

/*
 * Records.
 */

static enum ovnha_result end_record(struct reader *r,
                                    const struct ovnha_db_record *record, bool was_loaded,
                                    struct ovnha_err *err)
{
    enum ovnha_result result = OVNHA_OK;

    if (!ovnha_row_store_has(r->rows, r->s->database->root_table, r->root) ||
        (!was_loaded && !r->before)) {
        result = restart_history(r, was_loaded || r->before, err);
    } else if (r->before && is_wanted(r)) {
        result = note_differences(r, record, err);
    }
    ovnha_row_store_free(r->before);
    r->before = NULL;
    if (!r->is_snapshot) {
        r->previous = r->info.date;
    }
    r->is_snapshot = false;
    return result;
}

static enum ovnha_result
read_record(struct reader *r, const struct ovnha_db_record *record, struct ovnha_err *err)
{
    const ovnha_msec deadline = r->request->deadline;
    const bool was_loaded = is_loaded(r);
    struct ovnha_row_visitor visitor = {.row = store_row, .aux = r};
    enum ovnha_result result =
        ovnha_row_stream_record(&record->json, &r->info, NULL, deadline, err);

    if (result == OVNHA_OK) {
        result =
            ovnha_row_replay_prepare(&r->replay, r->rows, &record->json, deadline, err);
    }
    if (result == OVNHA_OK && was_loaded && is_wanted(r)) {
        visitor.row = take_row;
        result = begin_transaction(r, record, false, err);
    }
    result = result
                 ? result
                 : ovnha_row_stream_record(&record->json, NULL, &visitor, deadline, err);
    return result || !is_loaded(r) ? result : end_record(r, record, was_loaded, err);
}

/* A client that deletes the global row leaves other rows in place. */
static bool empties_database(const struct reader *r, const struct ovnha_resync *resync)
{
    json_t *tables = json_object_get(r->s->server_schema, "tables"), *table;
    const char *name;
    uint64_t n = 0;

    json_object_foreach(tables, name, table)
    {
        n += ovnha_row_store_count(r->rows, name);
    }
    return n == resync->rows;
}

/* Damage ends an older file.  In the server's file, it would hide the latest changes. */
static enum ovnha_result read_source(struct reader *r, const struct undo_source *source,
                                     bool is_last, struct ovnha_err *err)
{
    struct ovnha_db_log log = {.fd = source->fd, .size = source->size};
    struct ovnha_db_record record = {.end = 0}, searched = {.end = 0};
    struct ovnha_resync reset = {.offset = 0};
    enum ovnha_db_log_status status = OVNHA_DB_LOG_OK;
    enum ovnha_result result = begin_load(r, err);

    r->is_snapshot = r->before != NULL;
    while (result == OVNHA_OK &&
           (status = ovnha_db_log_read(&log, record.end, &record)) == OVNHA_DB_LOG_OK) {
        if (record.offset == reset.offset) {
            const bool is_reset = record.offset > 0 && empties_database(r, &reset);

            if (!ovnha_resync_next(&log, r->s->database->root_table, &searched, &reset)) {
                reset.offset = -1;
            }
            if (is_reset) {
                result = begin_load(r, err);
                continue;
            }
        }
        result = record.offset > 0 ? read_record(r, &record, err) : OVNHA_OK;
    }
    if (result == OVNHA_ERR_PROTOCOL) {
        ovnha_err_wrap(err, "%s%s, record at offset %lld",
                       is_last ? "" : "a predecessor of ", r->request->file,
                       (long long)record.offset);
    }
    if (result == OVNHA_OK && is_last && status != OVNHA_DB_LOG_END &&
        status != OVNHA_DB_LOG_INCOMPLETE) {
        return ovnha_fail(
            err, OVNHA_ERR_PROTOCOL,
            "%s is damaged at offset %lld (%s): run this command on another "
            "node",
            r->request->file, (long long)record.offset,
            ovnha_db_log_status_to_str(status));
    }
    return result;
}

enum ovnha_result undo_read_history(const struct ovnha_undo_request *request,
                                    struct ovnha_undo *undo, struct ovnha_err *err)
{
    struct reader r = {
        .request = request, .undo = undo, .s = undo->changes, .owners = json_object()};
    struct undo_sources sources;
    enum ovnha_result result =
        undo_sources_open(request, r.s->server_schema, &sources, err);

    for (size_t i = 0; i < sources.n && result == OVNHA_OK; i++) {
        result = read_source(&r, &sources.source[i], i + 1 == sources.n, err);
    }
    if (result == OVNHA_OK && !is_loaded(&r)) {
        result =
            ovnha_fail(err, OVNHA_ERR_UNAVAILABLE,
                       "%s has no %s row, as during a resync: try again, or run this "
                       "command on the active node",
                       request->file, request->database->root_table);
    }
    for (struct salvage_row *row = r.s->rows; row; row = row->next) {
        undo_release_allocations(r.owners, row);
    }
    salvage_repair_weak_refs(r.s);
    undo_sources_close(&sources);
    ovnha_row_replay_clear(&r.replay);
    ovnha_row_store_free(r.rows);
    ovnha_row_store_free(r.before);
    json_decref(r.owners);
    return result;
}
