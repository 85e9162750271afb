/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps the current rows of a database in packed form. */
#include "row_store.h"

#include <search.h>
#include <stdlib.h>
#include <string.h>

#include "datum.h"

#include "libovnha/base/no_memory.h"

struct column {
    const char *name;
    struct datum_type type;
};

struct table {
    const char *name;
    json_t *schema_columns; /* including the ephemeral ones */
    struct column *columns;
    size_t n_columns;
    void *rows; /* tsearch(3) tree of struct row */
    size_t n_rows;
};

struct ovnha_row_store {
    json_t *schema; /* owns all names */
    struct table *tables;
    size_t n_tables;
};

/* `fields` has a struct field and a packed value for each column that does not have its
 * default value, in column order. */
struct row {
    unsigned char uuid[DATUM_UUID_SIZE]; /* first, so that a UUID can be a search key */
    size_t size;
    char fields[];
};

struct field {
    uint32_t column, size;
};

/*
 * The schema.
 */

static enum ovnha_result parse_table(struct table *table, const char *name, json_t *json,
                                     struct ovnha_err *err)
{
    const char *column_name;
    json_t *column;

    table->name = name;
    table->schema_columns = json_object_get(json, "columns");
    table->columns =
        calloc(json_object_size(table->schema_columns) + 1, sizeof *table->columns);
    if (!table->columns) {
        return ovnha_fail_memory(err);
    }
    json_object_foreach(table->schema_columns, column_name, column)
    {
        struct column *next = &table->columns[table->n_columns];

        next->name = column_name;
        if (!datum_type_parse(json_object_get(column, "type"), &next->type)) {
            return ovnha_fail(err, OVNHA_ERR_PROTOCOL,
                              "invalid schema: column %s of table %s has an invalid type",
                              column_name, name);
        }
        table->n_columns += !json_is_true(json_object_get(column, "ephemeral"));
    }
    return OVNHA_OK;
}

enum ovnha_result ovnha_row_store_new(json_t *schema, struct ovnha_row_store **store,
                                      struct ovnha_err *err)
{
    json_t *tables = json_object_get(schema, "tables"), *table;
    const char *name;

    *store = NULL;
    if (json_object_size(tables) == 0) {
        return ovnha_fail(err, OVNHA_ERR_PROTOCOL, "invalid schema: it has no tables");
    }
    struct ovnha_row_store *new = calloc(1, sizeof *new);

    if (!new || !(new->tables = calloc(json_object_size(tables), sizeof *new->tables))) {
        free(new);
        return ovnha_fail_memory(err);
    }
    new->schema = json_incref(schema);
    json_object_foreach(tables, name, table)
    {
        const enum ovnha_result result =
            parse_table(&new->tables[new->n_tables++], name, table, err);

        if (result) {
            ovnha_row_store_free(new);
            return result;
        }
    }
    *store = new;
    return OVNHA_OK;
}

void ovnha_row_store_free(struct ovnha_row_store *store)
{
    if (store) {
        for (size_t i = 0; i < store->n_tables; i++) {
            tdestroy(store->tables[i].rows, free);
            free(store->tables[i].columns);
        }
        free(store->tables);
        json_decref(store->schema);
        free(store);
    }
}

json_t *ovnha_row_store_schema(const struct ovnha_row_store *store)
{
    return store->schema;
}

/*
 * Lookup.
 */

static struct table *find_table(const struct ovnha_row_store *store, const char *name)
{
    for (size_t i = 0; i < store->n_tables; i++) {
        if (strcmp(store->tables[i].name, name) == 0) {
            return &store->tables[i];
        }
    }
    return NULL;
}

static int compare_rows(const void *a, const void *b)
{
    return memcmp(a, b, DATUM_UUID_SIZE);
}

static const struct row *find_row(const struct table *table, const char *uuid)
{
    unsigned char key[DATUM_UUID_SIZE];
    struct row **node = table && datum_uuid_parse(uuid, key)
                            ? tfind(key, &table->rows, compare_rows)
                            : NULL;

    return node ? *node : NULL;
}

/* Call it for each column in order, with *at 0 at first.  A NULL row has defaults. */
static struct datum next_value(const struct table *table, const struct row *row,
                               size_t column, size_t *at)
{
    struct field field;

    if (row && *at < row->size) {
        memcpy(&field, row->fields + *at, sizeof field);
        if (field.column == column) {
            const struct datum value = {row->fields + *at + sizeof field, field.size};

            *at += sizeof field + field.size;
            return value;
        }
    }
    return datum_default(&table->columns[column].type);
}

size_t ovnha_row_store_count(const struct ovnha_row_store *store, const char *table)
{
    const struct table *found = find_table(store, table);

    return found ? found->n_rows : 0;
}

bool ovnha_row_store_has(const struct ovnha_row_store *store, const char *table,
                         const char *uuid)
{
    return find_row(find_table(store, table), uuid) != NULL;
}

/*
 * Changes.
 */

struct builder {
    struct datum_buffer fields, given, merged;
};

static struct datum contents(const struct datum_buffer *buffer)
{
    return (struct datum){buffer->bytes, buffer->size};
}

/* Replaces *value by the result of the change, which is valid until the next call. */
static bool change_value(struct builder *builder, const struct datum_type *type,
                         json_t *json, bool is_diff, struct datum *value)
{
    builder->given.size = builder->merged.size = 0;
    if (!datum_pack(type, json, &builder->given) || builder->given.out_of_memory) {
        return false;
    }
    if (is_diff) {
        datum_apply_diff(type, *value, contents(&builder->given), &builder->merged);
    }
    *value = contents(is_diff ? &builder->merged : &builder->given);
    return !builder->merged.out_of_memory && value->size <= UINT32_MAX &&
           datum_fits(type, *value);
}

/* Returns the name of the column that is invalid, or NULL. */
static const char *build_fields(struct builder *builder, const struct table *table,
                                const struct row *old, json_t *json, bool is_diff)
{
    const char *name;
    json_t *given;
    size_t at = 0;

    json_object_foreach(json, name, given)
    {
        if (!json_object_get(table->schema_columns, name) && strcmp(name, "_uuid") != 0 &&
            strcmp(name, "_version") != 0) {
            return name;
        }
    }
    for (size_t i = 0; i < table->n_columns; i++) {
        const struct column *column = &table->columns[i];
        struct datum value = next_value(table, old, i, &at);

        given = json_object_get(json, column->name);
        if (given && !change_value(builder, &column->type, given, is_diff, &value)) {
            return column->name;
        }
        if (!datum_equal(value, datum_default(&column->type))) {
            const struct field field = {(uint32_t)i, (uint32_t)value.size};

            datum_buffer_put(&builder->fields, &field, sizeof field);
            datum_buffer_put(&builder->fields, value.bytes, value.size);
        }
    }
    return NULL;
}

/* `old`, which may be NULL, with the changes in `json`.  NULL and *result on failure. */
static struct row *build_row(const struct table *table, const struct row *old,
                             json_t *json, bool is_diff, enum ovnha_result *result,
                             struct ovnha_err *err)
{
    struct builder builder = {0};
    const char *invalid = build_fields(&builder, table, old, json, is_diff);
    const bool exhausted = builder.fields.out_of_memory || builder.given.out_of_memory ||
                           builder.merged.out_of_memory;
    struct row *row =
        invalid || exhausted ? NULL : calloc(1, sizeof *row + builder.fields.size);

    if (row) {
        row->size = builder.fields.size;
        if (builder.fields.bytes) {
            memcpy(row->fields, builder.fields.bytes, row->size);
        }
    } else if (invalid && !exhausted) {
        *result = ovnha_fail(err, OVNHA_ERR_PROTOCOL,
                             "column %s of table %s does not match the schema", invalid,
                             table->name);
    } else {
        *result = ovnha_fail_memory(err);
    }
    free(builder.fields.bytes);
    free(builder.given.bytes);
    free(builder.merged.bytes);
    return row;
}

static enum ovnha_result put_row(struct table *table, const unsigned char *key,
                                 json_t *json, bool is_diff, struct ovnha_err *err)
{
    struct row **node = tfind(key, &table->rows, compare_rows);
    enum ovnha_result result = OVNHA_OK;
    /* The columns of a new row are values even in a record of differences. */
    struct row *row =
        build_row(table, node ? *node : NULL, json, node && is_diff, &result, err);

    if (!row) {
        return result;
    }
    memcpy(row->uuid, key, sizeof row->uuid);
    if (node) {
        free(*node);
        *node = row;
    } else if (tsearch(row, &table->rows, compare_rows)) {
        table->n_rows++;
    } else {
        free(row);
        return ovnha_fail_memory(err);
    }
    return OVNHA_OK;
}

enum ovnha_result ovnha_row_store_apply(struct ovnha_row_store *store, const char *table,
                                        const char *uuid, json_t *row, bool is_diff,
                                        struct ovnha_err *err)
{
    struct table *found = find_table(store, table);
    unsigned char key[DATUM_UUID_SIZE];

    if (!found) {
        return ovnha_fail(err, OVNHA_ERR_PROTOCOL, "table %s is not in the schema",
                          table);
    }
    if (!datum_uuid_parse(uuid, key)) {
        return ovnha_fail(err, OVNHA_ERR_PROTOCOL, "invalid UUID '%s' in table %s",
                          uuid ? uuid : "", table);
    }
    if (row) {
        return put_row(found, key, row, is_diff, err);
    }
    struct row **node = tfind(key, &found->rows, compare_rows);

    if (!node) {
        return ovnha_fail(err, OVNHA_ERR_PROTOCOL,
                          "deleted row %s does not exist in table %s", uuid, table);
    }
    struct row *old = *node;

    tdelete(key, &found->rows, compare_rows);
    free(old);
    found->n_rows--;
    return OVNHA_OK;
}

static enum ovnha_result apply_values(void *store, const char *table, const char *uuid,
                                      json_t *row, struct ovnha_err *err)
{
    return ovnha_row_store_apply(store, table, uuid, row, false, err);
}

struct ovnha_row_visitor ovnha_row_store_visitor(struct ovnha_row_store *store)
{
    return (struct ovnha_row_visitor){.row = apply_values, .aux = store};
}

struct replay {
    struct ovnha_row_store *store;
    struct ovnha_record_info info;
};

static enum ovnha_result replay_row(void *aux, const char *table, const char *uuid,
                                    json_t *row, struct ovnha_err *err)
{
    struct replay *replay = aux;

    return ovnha_row_store_apply(replay->store, table, uuid, row, replay->info.is_diff,
                                 err);
}

enum ovnha_result ovnha_row_store_apply_record(struct ovnha_row_store *store,
                                               const struct ovnha_record_body *body,
                                               ovnha_msec deadline, struct ovnha_err *err)
{
    struct replay replay = {.store = store};
    const struct ovnha_row_visitor visitor = {.row = replay_row, .aux = &replay};

    return ovnha_row_stream_record(body, &replay.info, &visitor, deadline, err);
}

/*
 * Reading.
 */

/* The columns of `row`; with `other`, only those that differ.  NULL if out of memory. */
static json_t *unpack_columns(const struct table *table, const struct row *row,
                              const struct row *other)
{
    json_t *json = json_object();
    size_t at = 0, other_at = 0;

    for (size_t i = 0; json && i < table->n_columns; i++) {
        const struct column *column = &table->columns[i];
        const struct datum value = next_value(table, row, i, &at);

        if (other && datum_equal(value, next_value(table, other, i, &other_at))) {
            continue;
        }
        if (json_object_set_new_nocheck(json, column->name,
                                        datum_unpack(&column->type, value)) != 0) {
            json_decref(json);
            json = NULL;
        }
    }
    return json;
}

static json_t *unpack_row(const struct table *table, const struct row *row)
{
    json_t *json = unpack_columns(table, row, NULL);
    char uuid[DATUM_UUID_TEXT_SIZE];

    datum_uuid_format(row->uuid, uuid);
    if (json_object_set_new(json, "_uuid", json_pack("[s,s]", "uuid", uuid)) != 0) {
        json_decref(json);
        return NULL;
    }
    return json;
}

enum ovnha_result ovnha_row_store_get(const struct ovnha_row_store *store,
                                      const char *table, const char *uuid, json_t **row,
                                      struct ovnha_err *err)
{
    const struct table *found = find_table(store, table);
    const struct row *stored = find_row(found, uuid);

    *row = stored ? unpack_row(found, stored) : NULL;
    return stored && !*row ? ovnha_fail_memory(err) : OVNHA_OK;
}

enum ovnha_result ovnha_row_store_differences(const struct ovnha_row_store *store,
                                              const char *table, const char *uuid,
                                              json_t *row, json_t **columns,
                                              struct ovnha_err *err)
{
    const struct table *found = find_table(store, table);
    const struct row *stored = find_row(found, uuid);
    enum ovnha_result result = OVNHA_OK;
    struct row *other = stored ? build_row(found, NULL, row, false, &result, err) : NULL;

    *columns = other ? unpack_columns(found, stored, other) : NULL;
    if (other && !*columns) {
        result = ovnha_fail_memory(err);
    }
    free(other);
    return result;
}

struct walk {
    const struct table *table;
    const struct ovnha_row_visitor *visitor;
    enum ovnha_result result;
    struct ovnha_err *err;
};

static void visit_node(const void *node, VISIT which, void *aux)
{
    struct walk *walk = aux;
    const struct ovnha_row_visitor *visitor = walk->visitor;
    const struct row *row = *(const struct row *const *)node;
    char uuid[DATUM_UUID_TEXT_SIZE];

    if (walk->result || (which != postorder && which != leaf)) {
        return;
    }
    json_auto_t *json =
        visitor->skip_columns ? json_object() : unpack_row(walk->table, row);

    datum_uuid_format(row->uuid, uuid);
    walk->result =
        json ? visitor->row(visitor->aux, walk->table->name, uuid, json, walk->err)
             : ovnha_fail_memory(walk->err);
}

enum ovnha_result ovnha_row_store_visit(const struct ovnha_row_store *store,
                                        const char *table,
                                        const struct ovnha_row_visitor *visitor,
                                        struct ovnha_err *err)
{
    struct walk walk = {.visitor = visitor, .err = err};

    for (size_t i = 0; i < store->n_tables && !walk.result; i++) {
        walk.table = &store->tables[i];
        if (!table || strcmp(table, walk.table->name) == 0) {
            twalk_r(walk.table->rows, visit_node, &walk);
        }
    }
    return walk.result;
}
