/* SPDX-License-Identifier: Apache-2.0 */
/* Finds and removes dangling weak references. */
#include "weak_refs.h"

#include "../base/json_member.h"
#include "libovnha/base/no_memory.h"
#include "datum.h"

/*
 * The schema.
 */

static bool parse_weak_type(json_t *column, struct datum_type *type)
{
    return datum_type_parse(json_object_get(column, "type"), type) &&
           (type->weak_key || type->weak_value) &&
           !json_is_true(json_object_get(column, "ephemeral"));
}

/* Returns the columns of table `name`, which is added if it is missing. */
static json_t *add_table(json_t *tables, const char *name)
{
    if (!json_object_get(tables, name)) {
        json_object_set_new(tables, name, json_pack("{s:{}}", "columns"));
    }
    return json_object_get(json_object_get(tables, name), "columns");
}

static bool add_weak_columns(json_t *tables, const char *table, json_t *columns)
{
    struct datum_type type;
    const char *name;
    json_t *column;

    json_object_foreach(columns, name, column)
    {
        if (parse_weak_type(column, &type) &&
            (json_object_set(add_table(tables, table), name, column) != 0 ||
             (type.weak_key && !add_table(tables, type.weak_key)) ||
             (type.weak_value && !add_table(tables, type.weak_value)))) {
            return false;
        }
    }
    return true;
}

json_t *ovnha_weak_refs_schema(json_t *schema)
{
    json_t *tables = json_object(), *table;
    const char *name;

    json_object_foreach(json_object_get(schema, "tables"), name, table)
    {
        if (!add_weak_columns(tables, name, json_object_get(table, "columns"))) {
            json_decref(tables);
            return NULL;
        }
    }
    return json_pack("{s:O*,s:o}", "name", json_object_get(schema, "name"), "tables",
                     tables);
}

/*
 * Finding.
 */

struct search {
    const struct ovnha_row_store *rows;
    json_t *columns; /* the weak ones of the current table */
    json_t *dangling;
    bool out_of_memory;
};

/* `table` is NULL for an atom that is no weak reference. */
static bool note_if_missing(struct search *search, const char *table, json_t *atom,
                            json_t *targets)
{
    const char *uuid = json_string_value(json_array_get(atom, 1));

    if (!table || ovnha_row_store_has(search->rows, table, uuid)) {
        return false;
    }
    search->out_of_memory |=
        json_array_append_new(targets, json_pack("[s,s]", table, uuid)) != 0;
    return true;
}

static bool dangles(struct search *search, const struct datum_type *type, json_t *element,
                    json_t *targets)
{
    if (type->value == DATUM_NONE) {
        return note_if_missing(search, type->weak_key, element, targets);
    }
    const bool by_key =
        note_if_missing(search, type->weak_key, json_array_get(element, 0), targets);

    return note_if_missing(search, type->weak_value, json_array_get(element, 1),
                           targets) ||
           by_key;
}

/* Returns the last three members of an entry, or NULL if no element of `value` dangles.
 */
static json_t *split_value(struct search *search, const struct datum_type *type,
                           json_t *value)
{
    const char *tag = type->value == DATUM_NONE ? "set" : "map";
    json_auto_t *elements = json_is_array(json_array_get(value, 1))
                                ? json_incref(json_array_get(value, 1))
                                : json_pack("[O]", value);
    json_t *gone = json_array(), *rest = json_array(), *targets = json_array();
    json_t *entry = NULL, *element;
    size_t i;

    json_array_foreach(elements, i, element)
    {
        search->out_of_memory |=
            json_array_append(dangles(search, type, element, targets) ? gone : rest,
                              element) != 0;
    }
    if (json_array_size(gone) > 0) {
        entry = json_pack("{s:[s,O],s:[s,O],s:O}", "value", tag, gone, "rest", tag, rest,
                          "targets", targets);
        search->out_of_memory |= !entry;
    }
    search->out_of_memory |= !elements;
    json_decref(gone);
    json_decref(rest);
    json_decref(targets);
    return entry;
}

static enum ovnha_result search_row(void *aux, const char *table, const char *uuid,
                                    json_t *row, struct ovnha_err *err)
{
    struct search *search = aux;
    struct datum_type type;
    const char *name;
    json_t *column;

    json_object_foreach(search->columns, name, column)
    {
        json_t *entry = parse_weak_type(column, &type)
                            ? split_value(search, &type, json_object_get(row, name))
                            : NULL;

        if (entry) {
            search->out_of_memory |=
                json_object_update_new(entry, json_pack("{s:s,s:s,s:s}", "table", table,
                                                        "uuid", uuid, "column", name));
            search->out_of_memory |= json_array_append_new(search->dangling, entry);
        }
    }
    return search->out_of_memory ? ovnha_fail_memory(err) : OVNHA_OK;
}

enum ovnha_result ovnha_weak_refs_find(const struct ovnha_row_store *rows,
                                       json_t **dangling, struct ovnha_err *err)
{
    struct search search = {.rows = rows, .dangling = json_array()};
    const struct ovnha_row_visitor visitor = {.row = search_row, .aux = &search};
    json_t *schema = ovnha_weak_refs_schema(ovnha_row_store_schema(rows)), *table;
    enum ovnha_result result =
        schema && search.dangling ? OVNHA_OK : ovnha_fail_memory(err);
    const char *name;

    json_object_foreach(json_object_get(schema, "tables"), name, table)
    {
        search.columns = json_object_get(table, "columns");
        if (result == OVNHA_OK && json_object_size(search.columns) > 0) {
            result = ovnha_row_store_visit(rows, name, &visitor, err);
        }
    }
    *dangling = result == OVNHA_OK ? json_incref(search.dangling) : NULL;
    json_decref(search.dangling);
    json_decref(schema);
    return result;
}

/*
 * A server's references.
 */

/* Returns a transaction whose only operation matches no row.  It makes a relay forward
 * the transaction, instead of answering from its own rows. */
static json_t *begin_transaction(const char *table)
{
    return json_pack("[{s:s,s:s,s:[b]}]", "op", "delete", "table", table, "where", 0);
}

/* Returns NULL if out of memory. */
static json_t *select_all(json_t *tables)
{
    json_t *operations =
        begin_transaction(json_object_iter_key(json_object_iter(tables)));
    json_t *table, *column;
    const char *table_name, *name;
    int failed = 0;

    json_object_foreach(tables, table_name, table)
    {
        json_t *columns = json_pack("[s]", "_uuid");

        json_object_foreach(json_object_get(table, "columns"), name, column)
        {
            failed |= json_array_append_new(columns, json_string(name));
        }
        failed |= json_array_append_new(
            operations, json_pack("{s:s,s:s,s:[],s:o}", "op", "select", "table",
                                  table_name, "where", "columns", columns));
    }
    if (failed) {
        json_decref(operations);
    }
    return failed ? NULL : operations;
}

static enum ovnha_result read_server(const char *method, struct ovnha_row_store *rows,
                                     ovnha_msec deadline, struct ovnha_err *err)
{
    const struct ovnha_row_visitor visitor = ovnha_row_store_visitor(rows);
    json_t *schema = ovnha_row_store_schema(rows);
    json_auto_t *operations = select_all(json_object_get(schema, "tables"));

    return operations
               ? ovnha_row_stream_transact(method, ovnha_json_string(schema, "name"),
                                           operations, &visitor, deadline, err)
               : ovnha_fail_memory(err);
}

enum ovnha_result ovnha_weak_refs_query(const char *method, json_t *schema,
                                        json_t **dangling, ovnha_msec deadline,
                                        struct ovnha_err *err)
{
    json_auto_t *reduced = ovnha_weak_refs_schema(schema);
    struct ovnha_row_store *rows = NULL;
    enum ovnha_result result = reduced ? OVNHA_OK : ovnha_fail_memory(err);

    *dangling = NULL;
    if (json_object_size(json_object_get(reduced, "tables")) > 0) {
        result = ovnha_row_store_new(reduced, &rows, err);
        result = result ? result : read_server(method, rows, deadline, err);
        result = result ? result : ovnha_weak_refs_find(rows, dangling, err);
    }
    ovnha_row_store_free(rows);
    return result;
}

/* The removal fails if another client has inserted a target meanwhile.  Returns false if
 * out of memory. */
static bool add_removal(json_t *operations, json_t *entry)
{
    json_t *target;
    int failed = 0;
    size_t i;

    json_array_foreach(json_object_get(entry, "targets"), i, target)
    {
        failed |= json_array_append_new(
            operations,
            json_pack("{s:s,s:i,s:O,s:[[s,s,[s,O]]],s:[s],s:s,s:[]}", "op", "wait",
                      "timeout", 0, "table", json_array_get(target, 0), "where", "_uuid",
                      "==", "uuid", json_array_get(target, 1), "columns", "_uuid",
                      "until", "==", "rows"));
    }
    failed |= json_array_append_new(
        operations, json_pack("{s:s,s:O,s:[[s,s,[s,O]]],s:[[O,s,O]]}", "op", "mutate",
                              "table", json_object_get(entry, "table"), "where", "_uuid",
                              "==", "uuid", json_object_get(entry, "uuid"), "mutations",
                              json_object_get(entry, "column"), "delete",
                              json_object_get(entry, "value")));
    return !failed;
}

static enum ovnha_result send_removals(const char *method, const char *database,
                                       json_t *dangling, ovnha_msec deadline,
                                       struct ovnha_err *err)
{
    const struct ovnha_row_visitor visitor = {.row = NULL};
    json_auto_t *operations = json_pack("[{s:s,s:s}]", "op", "comment", "comment",
                                        "ovnha: remove dangling weak references");
    enum ovnha_result result = OVNHA_OK;

    for (size_t i = 0; i < json_array_size(dangling) && result == OVNHA_OK; i++) {
        result = add_removal(operations, json_array_get(dangling, i))
                     ? OVNHA_OK
                     : ovnha_fail_memory(err);
    }
    if (result == OVNHA_OK) {
        result = ovnha_row_stream_transact(method, database, operations, &visitor,
                                           deadline, err);
    }
    return result;
}

enum ovnha_result ovnha_weak_refs_remove(const char *method, json_t *schema,
                                         json_t **removed, ovnha_msec deadline,
                                         struct ovnha_err *err)
{
    json_t *dangling;
    enum ovnha_result result =
        ovnha_weak_refs_query(method, schema, &dangling, deadline, err);

    if (json_array_size(dangling) > 0) {
        result = send_removals(method, ovnha_json_string(schema, "name"), dangling,
                               deadline, err);
    }
    if (removed) {
        *removed = json_incref(dangling);
    }
    json_decref(dangling);
    return result;
}
