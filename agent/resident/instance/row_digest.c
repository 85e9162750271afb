/* SPDX-License-Identifier: Apache-2.0 */
/* Digests the rows of a server for a switchover, without storing them. */
#include "row_digest.h"

#include <string.h>

#include <ovnha/saved_copy.h>

#include "libovnha/base/hash.h"
#include "libovnha/base/json_member.h"
#include "libovnha/ovsdb/row_stream.h"
#include "libovnha/ovsdb/row_sum.h"

bool ovnha_row_digest_equal(const struct ovnha_row_digest *a,
                            const struct ovnha_row_digest *b)
{
    return (a->exact[0] && strcmp(a->exact, b->exact) == 0) ||
           (a->resolved[0] && strcmp(a->resolved, b->resolved) == 0);
}

/*
 * The resolved digest.  It is the sum of the hashes of the rows without their weak
 * references, and of those references whose targets exist.
 */

struct reading {
    json_t *schema;
    struct ovnha_row_sum exact, resolved;
    bool has_row;       /* in the result of the current operation */
    json_t *references; /* {TABLE: {UUID: the sum for the weak references to that row}} */
};

/* `base` is the type of a column's keys or values. */
static const char *weak_target(const json_t *base)
{
    const char *type = ovnha_json_string(base, "refType");

    return type && strcmp(type, "weak") == 0 ? ovnha_json_string(base, "refTable") : NULL;
}

static void note_reference(struct reading *reading, const char *table, const json_t *atom,
                           uint64_t hash)
{
    const char *uuid = json_string_value(json_array_get(atom, 1));

    if (!json_object_get(reading->references, table)) {
        json_object_set_new(reading->references, table, json_object());
    }
    json_t *sums = json_object_get(reading->references, table);

    hash += (uint64_t)json_integer_value(json_object_get(sums, uuid));
    json_object_set_new(sums, uuid, json_integer((json_int_t)hash));
}

/* Returns false if a column of this `type` has no weak references. */
static bool note_references(struct reading *reading, const json_t *type,
                            const json_t *value, uint64_t seed)
{
    const char *by_key = weak_target(json_object_get(type, "key"));
    const char *table = by_key ? by_key : weak_target(json_object_get(type, "value"));
    const json_t *elements = json_array_get(value, 1);

    if (table && !json_is_array(elements)) { /* a set of one element */
        note_reference(reading, table, value, ovnha_row_sum_term(seed, value));
    }
    for (size_t i = 0; table && i < json_array_size(elements); i++) {
        const json_t *element = json_array_get(elements, i);

        note_reference(reading, table,
                       json_object_get(type, "value")
                           ? json_array_get(element, by_key ? 0 : 1)
                           : element,
                       ovnha_row_sum_term(seed, element));
    }
    return table != NULL;
}

static enum ovnha_result add_row(void *aux, const char *table, const char *uuid,
                                 json_t *row, struct ovnha_err *err)
{
    struct reading *reading = aux;
    const json_t *columns = json_object_get(
        json_object_get(json_object_get(reading->schema, "tables"), table), "columns");
    const uint64_t seed = hash_text(HASH_EMPTY, uuid ? uuid : "");
    const uint64_t before = reading->exact.sum;
    const char *name;
    json_t *value;
    void *next;

    (void)err;
    reading->has_row = true;
    ovnha_row_sum_add(&reading->exact, table, row);
    const size_t n_columns = json_object_size(row);

    json_object_foreach_safe(row, next, name, value)
    {
        if (note_references(reading,
                            json_object_get(json_object_get(columns, name), "type"),
                            value, hash_text(seed, name))) {
            json_object_del(row, name);
        }
    }
    if (reading->exact.is_all && json_object_size(row) == n_columns) {
        /* The same term, without formatting the row again. */
        reading->resolved.sum += reading->exact.sum - before;
        reading->resolved.n++;
    } else {
        ovnha_row_sum_add(&reading->resolved, table, row);
    }
    return OVNHA_OK;
}

static enum ovnha_result end_operation(void *aux, size_t index, json_t *result,
                                       struct ovnha_err *err)
{
    struct reading *reading = aux;

    (void)index;
    (void)result;
    (void)err;
    if (!reading->has_row && !reading->exact.is_all) {
        ovnha_row_sum_add(&reading->exact, "", NULL);
    }
    reading->has_row = false;
    return OVNHA_OK;
}

static enum ovnha_result add_references_to(void *aux, const char *table, const char *uuid,
                                           json_t *row, struct ovnha_err *err)
{
    struct reading *reading = aux;

    (void)row;
    (void)err;
    reading->resolved.sum += (uint64_t)json_integer_value(
        json_object_get(json_object_get(reading->references, table), uuid));
    return OVNHA_OK;
}

/*
 * The queries.
 */

static json_t *query_rows(json_t *schema, json_t *rows, json_t *columns)
{
    json_t *query = json_object_get(rows, OVNHA_ROWS_ALL) ? ovnha_tail_query_all(schema)
                                                          : ovnha_tail_query(rows);

    for (size_t i = 0; i < json_array_size(query); i++) {
        json_t *select = json_array_get(query, i);
        json_t *names = json_object_get(columns, ovnha_json_string(select, "table"));

        if (names) {
            json_object_set(select, "columns", names);
        }
    }
    return query;
}

static json_t *query_targets(json_t *references)
{
    json_t *query = json_array();

    for (void *i = json_object_iter(references); i;
         i = json_object_iter_next(references, i)) {
        json_array_append_new(query, json_pack("{s:s,s:s,s:[],s:[s]}", "op", "select",
                                               "table", json_object_iter_key(i), "where",
                                               "columns", "_uuid"));
    }
    return query;
}

/* Takes `query`, which may be NULL or empty. */
static enum ovnha_result run(const char *method, const json_t *schema, json_t *query,
                             const struct ovnha_row_visitor *visitor, ovnha_msec deadline,
                             struct ovnha_err *err)
{
    const enum ovnha_result result =
        json_array_size(query) > 0
            ? ovnha_row_stream_transact(method, ovnha_json_string(schema, "name"), query,
                                        visitor, deadline, err)
            : OVNHA_OK;

    json_decref(query);
    return result;
}

enum ovnha_result ovnha_row_digest_read(const char *method, const char *path,
                                        json_t *rows, json_t *columns,
                                        struct ovnha_row_digest *digest,
                                        ovnha_msec deadline, struct ovnha_err *err)
{
    json_t *schema;

    if (ovnha_saved_copy_schema(path, &schema, err) != OVNHA_OK) {
        return OVNHA_ERR_PROTOCOL;
    }
    struct reading reading = {
        .schema = schema,
        .exact = ovnha_row_sum_begin(json_object_get(rows, OVNHA_ROWS_ALL) != NULL),
        .resolved = ovnha_row_sum_begin(true),
        .references = json_object()};
    const struct ovnha_row_visitor of_rows = {
        .row = add_row, .result = end_operation, .aux = &reading};
    const struct ovnha_row_visitor of_targets = {.row = add_references_to,
                                                 .aux = &reading};
    enum ovnha_result result =
        run(method, schema, query_rows(schema, rows, columns), &of_rows, deadline, err);

    if (result == OVNHA_OK) {
        result = run(method, schema, query_targets(reading.references), &of_targets,
                     deadline, err);
    }
    ovnha_row_sum_format(&reading.exact, digest->exact);
    ovnha_row_sum_format(&reading.resolved, digest->resolved);
    json_decref(reading.references);
    json_decref(schema);
    return result;
}
