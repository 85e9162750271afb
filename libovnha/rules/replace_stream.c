/* SPDX-License-Identifier: Apache-2.0 */
/* Replaces the contents of a database, one row at a time. */
#include "replace_stream.h"

#include <stdlib.h>
#include <string.h>

#include <ovnha/replace.h>

#include "../base/spool.h"
#include "../ovsdb/datum.h"
#include "../ovsdb/weak_refs.h"
#include "libovnha/base/cleanup.h"
#include "libovnha/base/no_memory.h"

/* The root table and Connection mix our data with the user's.  They are small, so they
 * are collected whole and left to ovnha_replace_operations().  For all other tables, each
 * row of the server is deleted or updated as it arrives, and the saved rows that did not
 * arrive are inserted afterwards. */
enum { ROOT, CONNECTION, N_MIXED };

struct comparison {
    const struct ovnha_replacement *replacement;
    const char *mixed[N_MIXED];
    json_t *mixed_saved, *mixed_present; /* as the results of selects */
    struct ovnha_row_store *seen;        /* UUIDs of saved rows that the server has */
    FILE *operations;
    struct datum_buffer is_update; /* a byte for each operation */
    size_t n_selects;              /* that precede the operations */
    bool complete;
};

/* Takes over the reference.  Write errors are found when the spool is sent. */
static enum ovnha_result emit(struct comparison *c, json_t *operation,
                              struct ovnha_err *err)
{
    OVNHA_AUTO_FREE char *text = operation ? json_dumps(operation, JSON_COMPACT) : NULL;

    if (text) {
        const char *op = json_string_value(json_object_get(operation, "op"));
        const char is_update = (char)(strcmp(op, "update") == 0);

        fprintf(c->operations, ",%s", text);
        datum_buffer_put(&c->is_update, &is_update, 1);
    }
    const bool emitted = text && !c->is_update.out_of_memory;

    json_decref(operation);
    return emitted ? OVNHA_OK : ovnha_fail_memory(err);
}

/* The rows of `table` in `results`, or NULL if it is not a mixed table. */
static json_t *mixed_rows(const struct comparison *c, json_t *results, const char *table)
{
    for (size_t i = 0; i < N_MIXED; i++) {
        if (strcmp(table, c->mixed[i]) == 0) {
            return json_object_get(json_array_get(results, i), "rows");
        }
    }
    return NULL;
}

static enum ovnha_result append_row(void *rows, const char *table, const char *uuid,
                                    json_t *row, struct ovnha_err *err)
{
    (void)table;
    (void)uuid;
    return json_array_append(rows, row) == 0 ? OVNHA_OK : ovnha_fail_memory(err);
}

/* Deletes the row if `columns` is NULL. */
static json_t *change_row(const char *table, const char *uuid, json_t *columns)
{
    return json_pack("{s:s,s:s,s:[[s,s,[s,s]]],s:O*}", "op",
                     columns ? "update" : "delete", "table", table, "where", "_uuid",
                     "==", "uuid", uuid, "row", columns);
}

static enum ovnha_result compare_present(void *aux, const char *table, const char *uuid,
                                         json_t *row, struct ovnha_err *err)
{
    struct comparison *c = aux;
    json_t *mixed = mixed_rows(c, c->mixed_present, table), *columns;

    if (mixed) {
        return append_row(mixed, table, uuid, row, err);
    }
    enum ovnha_result result = ovnha_row_store_differences(c->replacement->saved, table,
                                                           uuid, row, &columns, err);

    if (!result && (!columns || json_object_size(columns) > 0)) {
        result = emit(c, change_row(table, uuid, columns), err);
    }
    if (!result && columns) {
        json_object_clear(columns);
        result = ovnha_row_store_apply(c->seen, table, uuid, columns, false, err);
    }
    json_decref(columns);
    return result;
}

/* `empty` has no columns, so the differences from it are all but the defaults. */
static enum ovnha_result insert_missing(void *aux, const char *table, const char *uuid,
                                        json_t *empty, struct ovnha_err *err)
{
    struct comparison *c = aux;
    json_t *columns;

    if (mixed_rows(c, c->mixed_saved, table) ||
        ovnha_row_store_has(c->seen, table, uuid)) {
        return OVNHA_OK;
    }
    const enum ovnha_result result = ovnha_row_store_differences(
        c->replacement->saved, table, uuid, empty, &columns, err);

    return result ? result
                  : emit(c,
                         json_pack("{s:s,s:s,s:s,s:o}", "op", "insert", "table", table,
                                   "uuid", uuid, "row", columns),
                         err);
}

static enum ovnha_result compare_mixed(struct comparison *c, struct ovnha_err *err)
{
    const struct ovnha_replacement *r = c->replacement;
    json_auto_t *schema =
        json_pack("{s:{s:{},s:{}}}", "tables", c->mixed[ROOT], c->mixed[CONNECTION]);
    json_auto_t *operations = NULL;
    enum ovnha_result result = OVNHA_OK;

    for (size_t i = 0; i < N_MIXED && !result; i++) {
        const struct ovnha_row_visitor visitor = {
            .row = append_row, .aux = mixed_rows(c, c->mixed_saved, c->mixed[i])};

        result = ovnha_row_store_visit(r->saved, c->mixed[i], &visitor, err);
    }
    if (!result) {
        result =
            ovnha_replace_operations(r->database, r->resource, schema, c->mixed_saved,
                                     c->mixed_present, &operations, err);
    }
    for (size_t i = 0; i < json_array_size(operations) && !result; i++) {
        result = emit(c, json_incref(json_array_get(operations, i)), err);
    }
    return result;
}

static enum ovnha_result compare(struct comparison *c, ovnha_msec deadline,
                                 struct ovnha_err *err)
{
    const struct ovnha_replacement *r = c->replacement;
    const struct ovnha_row_visitor present = {.row = compare_present, .aux = c};
    const struct ovnha_row_visitor saved = {
        .row = insert_missing, .aux = c, .skip_columns = true};
    json_t *schema = ovnha_row_store_schema(r->saved),
           *query = ovnha_replace_query(schema);
    enum ovnha_result result = query && c->mixed_saved && c->mixed_present
                                   ? ovnha_row_store_new(schema, &c->seen, err)
                                   : ovnha_fail_memory(err);

    if (!result) {
        result = ovnha_row_stream_transact(r->method, r->database->schema, query,
                                           &present, deadline, err);
    }
    if (!result) {
        result = ovnha_row_store_visit(r->saved, NULL, &saved, err);
    }
    ovnha_row_store_free(c->seen);
    json_decref(query);
    return result ? result : compare_mixed(c, err);
}

static enum ovnha_result check_result(void *aux, size_t index, json_t *result,
                                      struct ovnha_err *err)
{
    struct comparison *c = aux;

    (void)err;
    if (index >= c->n_selects && c->is_update.bytes[index - c->n_selects] &&
        json_integer_value(json_object_get(result, "count")) != 1) {
        c->complete = false;
    }
    return OVNHA_OK;
}

static enum ovnha_result pass_replaced(void *aux, const char *table, const char *uuid,
                                       json_t *row, struct ovnha_err *err)
{
    const struct comparison *c = aux;
    const struct ovnha_row_visitor *replaced = &c->replacement->replaced;

    return replaced->row(replaced->aux, table, uuid, row, err);
}

/* Clients may have written since the comparison.  Only selects in the same transaction
 * see everything that it overwrites. */
static enum ovnha_result commit(struct comparison *c, ovnha_msec deadline,
                                struct ovnha_err *err)
{
    const struct ovnha_replacement *r = c->replacement;
    const struct ovnha_row_visitor visitor = {
        .row = pass_replaced, .result = check_result, .aux = c};
    json_auto_t *selects =
        r->replaced.row ? ovnha_replace_query(ovnha_row_store_schema(r->saved)) : NULL;
    enum ovnha_result result =
        r->replaced.row && !selects ? ovnha_fail_memory(err) : OVNHA_OK;

    c->n_selects = json_array_size(selects);
    for (size_t i = 0; i < json_array_size(r->trailer) && !result; i++) {
        result = emit(c, json_incref(json_array_get(r->trailer, i)), err);
    }
    if (!result && r->sending) {
        r->sending(r->aux);
    }
    if (!result) {
        result = ovnha_row_stream_transact_after(r->method, r->database->schema, selects,
                                                 c->operations, c->is_update.size,
                                                 &visitor, deadline, err);
    }
    return result;
}

static bool refers_to_saved_row(const struct ovnha_replacement *r, const json_t *entry)
{
    const json_t *targets = json_object_get(entry, "targets");

    for (size_t i = 0; i < json_array_size(targets); i++) {
        const json_t *target = json_array_get(targets, i);

        if (ovnha_row_store_has(r->saved, json_string_value(json_array_get(target, 0)),
                                json_string_value(json_array_get(target, 1)))) {
            return true;
        }
    }
    return false;
}

/* After a comparison, removing a reference to a saved row makes that comparison void. */
static enum ovnha_result remove_dangling(const struct ovnha_replacement *r,
                                         bool has_compared, ovnha_msec deadline,
                                         struct ovnha_err *err)
{
    json_t *removed;
    enum ovnha_result result = ovnha_weak_refs_remove(
        r->method, ovnha_row_store_schema(r->saved), &removed, deadline, err);

    for (size_t i = 0; has_compared && !result && i < json_array_size(removed); i++) {
        if (refers_to_saved_row(r, json_array_get(removed, i))) {
            result = ovnha_fail(err, OVNHA_ERR_REFUSED,
                                "a client has deleted a row that is being restored");
        }
    }
    json_decref(removed);
    return result;
}

enum ovnha_result ovnha_replace_stream(const struct ovnha_replacement *replacement,
                                       struct ovnha_replacement_outcome *outcome,
                                       ovnha_msec deadline, struct ovnha_err *err)
{
    struct comparison c = {
        .replacement = replacement,
        .mixed = {[ROOT] = replacement->database->root_table,
                  [CONNECTION] = "Connection"},
        .mixed_saved = json_pack("[{s:[]},{s:[]}]", "rows", "rows"),
        .mixed_present = json_pack("[{s:[]},{s:[]}]", "rows", "rows"),
        .complete = true,
    };
    enum ovnha_result result = ovnha_spool_open(&c.operations, err);

    result = result ? result : remove_dangling(replacement, false, deadline, err);
    result = result ? result : compare(&c, deadline, err);
    result = result ? result : remove_dangling(replacement, true, deadline, err);
    outcome->n_operations = c.is_update.size;
    if (!result) {
        result = commit(&c, deadline, err);
    }
    outcome->complete = !result && c.complete;
    if (c.operations) {
        fclose(c.operations);
    }
    free(c.is_update.bytes);
    json_decref(c.mixed_present);
    json_decref(c.mixed_saved);
    return result;
}
