/* SPDX-License-Identifier: Apache-2.0 */
/* Applies lost changes in one transaction that fails if the rows have changed. */
#include "salvage_model.h"

#include <string.h>

#include "../base/json_member.h"
#include "../base/spool.h"
#include "../ovsdb/weak_refs.h"

struct transaction {
    struct salvage *s;
    FILE *spool;
    size_t n;
};

/* Steals the reference to `operation`. */
static void add(struct transaction *t, json_t *operation)
{
    t->s->out_of_memory |= !operation;
    putc(',', t->spool);
    json_dumpf(operation, t->spool, JSON_COMPACT);
    json_decref(operation);
    t->n++;
}

static json_t *where_uuid(const char *uuid)
{
    return json_pack("[[s,s,[s,s]]]", "_uuid", "==", "uuid", uuid);
}

static json_t *on_row(const char *op, struct salvage_row *row)
{
    return json_pack("{s:s,s:s,s:o}", "op", op, "table", row->table->name, "where",
                     where_uuid(salvage_present(row)->uuid));
}

static json_t *with(json_t *operation, const char *member, json_t *value)
{
    if (json_object_set_new(operation, member, value) != 0) {
        json_decref(operation);
        return NULL;
    }
    return operation;
}

/* The server checks a set's size after each mutation, so one that cannot be empty is
 * written as a whole. */
static bool is_replaced(const struct salvage_column *column)
{
    return column->is_scalar || column->is_whole || column->omitted;
}

/* Additions to other sets and removals from them commute with those of other clients. */
static bool needs_guard(const struct salvage_change *first,
                        const struct salvage_column *column)
{
    if (first->kind == SALVAGE_DELETE) {
        return true;
    }
    for (const struct salvage_change *c = first; c && c->row == first->row; c = c->next) {
        if (c->column == column && !c->skipped) {
            return is_replaced(column) || column->is_map;
        }
    }
    return false;
}

/* `until` compares the rows that match `where` with no rows.  Steals `where`. */
static void add_wait(struct transaction *t, const struct salvage_table *table,
                     json_t *where, const char *until)
{
    add(t, json_pack("{s:s,s:i,s:s,s:o,s:[s],s:s,s:[]}", "op", "wait", "timeout", 0,
                     "table", table->name, "where", where, "columns", "_uuid", "until",
                     until, "rows"));
}

/* The row must exist, and the columns must have the values that were compared. */
static void add_guard(struct transaction *t, const struct salvage_change *first)
{
    struct salvage_row *row = salvage_present(first->row);
    json_t *cells = salvage_server_cells(t->s, row), *where = where_uuid(row->uuid);

    SALVAGE_FOREACH_COLUMN(column, row->table)
    {
        if (column->known && !salvage_is_derived(column, cells) &&
            needs_guard(first, column)) {
            json_array_append_new(where, json_pack("[s,s,o]", column->name,
                                                   "==", salvage_value(column, cells)));
        }
    }
    add_wait(t, row->table, where, "!=");
    json_decref(cells);
}

/* The server would silently drop a weak reference that a client has added to a deleted
 * row.  A forced deletion may leave such references, and no condition finds one in a map.
 */
static void guard_weak_references(struct transaction *t,
                                  const struct salvage_table *table)
{
    SALVAGE_FOREACH_COLUMN(column, table)
    {
        if (!column->is_weak || !column->known || column->ignored || column->is_map) {
            continue;
        }
        for (const struct salvage_change *c = t->s->changes; c; c = c->next) {
            if (c->kind == SALVAGE_DELETE && !c->skipped &&
                c->conflict == SALVAGE_NO_CONFLICT && c->row->table == column->target) {
                add_wait(t, table,
                         json_pack("[[s,s,[s,s]]]", column->name, "includes", "uuid",
                                   salvage_present(c->row)->uuid),
                         "==");
            }
        }
    }
}

static void add_insert(struct transaction *t, const struct salvage_row *row)
{
    json_auto_t *cells = salvage_saved_cells(t->s, row);
    json_t *values = salvage_row_value(row->table, cells, true);

    json_object_update(values, row->allocated); /* ignores NULL */
    add(t, json_pack("{s:s,s:s,s:s,s:o}", "op", "insert", "table", row->table->name,
                     "uuid", row->uuid, "row", values));
}

static json_t *replacement(struct salvage *s, const struct salvage_change *first,
                           json_t *removed, json_t *added)
{
    json_auto_t *cells = salvage_server_cells(s, salvage_present(first->row));
    json_t *elements = json_copy(added), *element;
    const char *key;

    json_object_foreach(json_object_get(cells, first->column->name), key, element)
    {
        if (!ovnha_json_contains(removed, element)) {
            json_array_append(elements, element);
        }
    }
    return json_pack("{s:o}", first->column->name,
                     salvage_collection(first->column, elements));
}

static json_t *mutation(const struct salvage_column *column, const char *mutator,
                        json_t *elements)
{
    return json_pack("[s,s,o]", column->name, mutator,
                     salvage_collection(column, json_incref(elements)));
}

static void add_update(struct transaction *t, struct salvage_change *first)
{
    const struct salvage_change *end = salvage_column_end(first);
    const struct salvage_column *column = first->column;
    json_t *removed = json_array(), *added = json_array();
    bool any = false;

    for (const struct salvage_change *c = first; c != end; c = c->next) {
        if (!c->skipped) {
            json_array_append(removed, c->now); /* ignores NULL */
            json_array_append(added, c->saved);
            any = true;
        }
    }
    if (any && is_replaced(column)) {
        add(t, with(on_row("update", first->row), "row",
                    replacement(t->s, first, removed, added)));
    } else if (any) {
        add(t, with(on_row("mutate", first->row), "mutations",
                    json_pack("[o,o]", mutation(column, "delete", removed),
                              mutation(column, "insert", added))));
    }
    json_decref(removed);
    json_decref(added);
}

static bool applies_any(const struct salvage_change *first)
{
    for (const struct salvage_change *c = first; c && c->row == first->row; c = c->next) {
        if (!c->skipped) {
            return true;
        }
    }
    return false;
}

static void add_changes(struct transaction *t, const char *comment)
{
    /* Matches no row.  It makes a relay forward the transaction, instead of evaluating
     * the guards against its own replica first. */
    add(t, json_pack("{s:s,s:s,s:[b]}", "op", "delete", "table",
                     t->s->database->root_table, "where", 0));
    for (struct salvage_change *c = t->s->changes; c; c = salvage_column_end(c)) {
        if (c == c->row->change && c->kind != SALVAGE_INSERT && applies_any(c)) {
            add_guard(t, c);
        }
        if (c->kind == SALVAGE_UPDATE) {
            add_update(t, c);
        } else if (c->kind == SALVAGE_INSERT && !c->skipped) {
            add_insert(t, c->row);
        } else if (!c->skipped) {
            add(t, on_row("delete", c->row));
        }
    }
    for (size_t i = 0; i < t->s->n_tables; i++) {
        guard_weak_references(t, &t->s->tables[i]);
    }
    add(t, json_pack("{s:s,s:s}", "op", "comment", "comment", comment));
    add(t, json_pack("{s:s,s:b}", "op", "commit", "durable", 1));
}

/* The errors of RFC 7047 that a concurrent change causes. */
static bool is_concurrent_change(const char *message)
{
    return strstr(message, ": timed out") || strstr(message, ": duplicate uuid") ||
           strstr(message, ": referential integrity violation") ||
           strstr(message, ": constraint violation");
}

enum ovnha_result ovnha_salvage_apply(struct salvage *s, const char *method,
                                      const char *comment, ovnha_msec deadline,
                                      struct ovnha_err *err)
{
    const struct ovnha_row_visitor visitor = {.row = NULL};
    struct transaction t = {.s = s};
    enum ovnha_result result = ovnha_spool_open(&t.spool, err);

    if (result != OVNHA_OK) {
        return result;
    }
    add_changes(&t, comment);
    result = s->out_of_memory
                 ? ovnha_fail(err, OVNHA_ERR_SYSTEM, "out of memory")
                 : ovnha_weak_refs_remove(method, s->server_schema, NULL, deadline, err);
    if (result == OVNHA_OK) {
        result = ovnha_row_stream_transact_after(method, s->database->schema, NULL,
                                                 t.spool, t.n, &visitor, deadline, err);
    }
    fclose(t.spool);
    return result == OVNHA_ERR_REFUSED && err && is_concurrent_change(err->text)
               ? OVNHA_ERR_CONFLICT
               : result;
}
