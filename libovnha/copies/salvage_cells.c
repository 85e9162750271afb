/* SPDX-License-Identifier: Apache-2.0 */
/* Rows as cells: from the log, from the server, and back to OVSDB values. */
#include "salvage_model.h"

#include <search.h>
#include <stdlib.h>
#include <string.h>

#include "row_index.h"

static int compare_uuids(const void *a, const void *b)
{
    return strcmp(a, b);
}

struct salvage_row *salvage_row(const struct salvage *s,
                                const struct salvage_table *table, const char *uuid)
{
    struct salvage_row **found = uuid ? tfind(uuid, &s->tree, compare_uuids) : NULL;

    if (!found) {
        return NULL;
    }
    struct salvage_row *row = *found;

    while (row->table != table && row->namesake != *found) {
        row = row->namesake;
    }
    return row->table == table ? row : NULL;
}

bool salvage_shares_uuid(const struct salvage_row *row)
{
    for (const struct salvage_row *other = row->namesake; other != row;
         other = other->namesake) {
        if (other->born) {
            return true;
        }
    }
    return false;
}

/* The tree has the first row with each UUID. */
static void index_row(struct salvage *s, struct salvage_row *row)
{
    struct salvage_row **first = tsearch(row, &s->tree, compare_uuids);

    row->namesake = row;
    s->out_of_memory |= !first;
    if (first) {
        row->namesake = (*first)->namesake;
        (*first)->namesake = row;
    }
}

struct salvage_row *salvage_add_row(struct salvage *s, struct salvage_table *table,
                                    const char *uuid)
{
    struct salvage_row *row = salvage_alloc(s, sizeof *row);

    if (!row) {
        return NULL;
    }
    snprintf(row->uuid, sizeof row->uuid, "%s", uuid);
    row->table = table;
    *(s->last_row ? &s->last_row->next : &s->rows) = row;
    s->last_row = row;
    index_row(s, row);
    return row;
}

enum ovnha_result salvage_logged_row(struct salvage *s, struct salvage_table *table,
                                     const char *uuid, struct salvage_row **row,
                                     struct ovnha_err *err)
{
    *row = salvage_row(s, table, uuid);
    *row = *row ? *row : salvage_add_row(s, table, uuid);
    return *row ? OVNHA_OK : ovnha_fail(err, OVNHA_ERR_SYSTEM, "out of memory");
}

bool salvage_add_fragment(struct salvage *s, struct salvage_row *row, json_t *values,
                          const struct salvage_fragment *kind)
{
    char *text = values ? json_dumps(values, JSON_COMPACT) : strdup("");
    const size_t size = text ? strlen(text) + 1 : 0;
    struct salvage_fragment *fragment =
        text ? salvage_alloc(s, sizeof *fragment + size) : NULL;

    if (fragment) {
        fragment->time = kind->time;
        fragment->is_diff = kind->is_diff;
        fragment->is_insert = kind->is_insert;
        memcpy(fragment->text, text, size);
        *(row->last ? &row->last->next : &row->first) = fragment;
        row->last = fragment;
    }
    free(text);
    s->out_of_memory |= !fragment;
    return fragment != NULL;
}

void salvage_drop_fragments(struct salvage_row *row)
{
    for (struct salvage_fragment *f = row->first, *next; f; f = next) {
        next = f->next;
        free(f);
    }
    row->first = row->last = NULL;
}

json_t *salvage_stored_values(struct salvage *s, const struct ovnha_row_store *store,
                              const struct salvage_row *row)
{
    json_t *values;

    s->out_of_memory |= ovnha_row_store_get(store, row->table->name, row->uuid, &values,
                                            NULL) != OVNHA_OK;
    return values;
}

json_t *salvage_member(struct salvage *s, json_t *parent, const char *key)
{
    if (!json_object_get(parent, key) &&
        json_object_set_new_nocheck(parent, key, json_object()) != 0) {
        s->out_of_memory = true;
    }
    return json_object_get(parent, key);
}

struct salvage_row *salvage_present(struct salvage_row *row)
{
    return !row->on_server && row->twin ? row->twin : row;
}

const char *salvage_target_uuid(const struct salvage_column *column, json_t *element)
{
    if (!column->is_reference) {
        return NULL;
    }
    if (!column->is_map) {
        return atom_uuid(element);
    }
    const char *key = atom_uuid(json_array_get(element, 0));

    return key ? key : atom_uuid(json_array_get(element, 1));
}

struct salvage_row *salvage_target(const struct salvage *s,
                                   const struct salvage_column *column, json_t *element)
{
    return salvage_row(s, column->target, salvage_target_uuid(column, element));
}

struct salvage_change *salvage_row_change(const struct salvage_row *row,
                                          enum salvage_kind kind)
{
    return row && row->change && row->change->kind == kind ? row->change : NULL;
}

/* After the deadline every row reads as empty, which ends the comparison quickly. */
static bool has_time(struct salvage *s)
{
    s->timed_out =
        s->timed_out ||
        (s->comparing && ovnha_deadline_passed(s->request->deadline, ovnha_now()));
    return !s->timed_out;
}

/*
 * From values to cells.
 */

/* OVSDB writes a real without a fraction as an integer. */
static json_t *normalize_atom(json_t *atom, bool is_real)
{
    return is_real ? json_real(json_number_value(atom)) : json_incref(atom);
}

static json_t *normalize(const struct salvage_column *column, json_t *element)
{
    if (column->is_map && (column->has_real_key || column->has_real_value)) {
        return json_pack(
            "[o,o]", normalize_atom(json_array_get(element, 0), column->has_real_key),
            normalize_atom(json_array_get(element, 1), column->has_real_value));
    }
    return normalize_atom(element, column->has_real_key);
}

static void add_element(struct salvage *s, const struct salvage_column *column,
                        json_t *cells, json_t *given)
{
    json_t *element = normalize(column, given);
    json_t *atom = column->is_map ? json_array_get(element, 0) : element;
    const char *key = json_is_string(atom) ? json_string_value(atom) : atom_uuid(atom);
    char number[64] = "";

    if (column->is_scalar) {
        key = "";
    } else if (!key) {
        json_dumpb(atom, number, sizeof number - 1, JSON_ENCODE_ANY);
        key = number;
    }
    if (json_object_set_new_nocheck(cells, key, element) != 0) {
        s->out_of_memory = true;
    }
}

/* {KEY: ELEMENT} of a value; NULL stands for the default in the file's schema. */
static json_t *split(struct salvage *s, const struct salvage_column *column,
                     json_t *value)
{
    json_t *cells = json_object(), *element;
    size_t i;

    if (is_tagged(value, "set") || is_tagged(value, "map")) {
        json_array_foreach(json_array_get(value, 1), i, element)
        {
            add_element(s, column, cells, element);
        }
    } else if (value || column->initial) {
        add_element(s, column, cells, value ? value : column->initial);
    }
    return cells;
}

/* Leaves out dangling weak references (ovsdb/weak_refs.h). */
static json_t *split_server_value(struct salvage *s, const struct salvage_column *column,
                                  json_t *value)
{
    json_t *cells = split(s, column, value), *element;
    const char *key;
    void *next;

    json_object_foreach_safe(column->is_weak ? cells : NULL, next, key, element)
    {
        const struct salvage_row *target = salvage_target(s, column, element);

        if (column->is_reference && !(target && target->on_server)) {
            json_object_del(cells, key);
        }
    }
    return cells;
}

json_t *salvage_server_cells(struct salvage *s, const struct salvage_row *row)
{
    json_t *cells = json_object();
    json_auto_t *values =
        row->on_server && has_time(s) ? salvage_stored_values(s, s->server, row) : NULL;

    SALVAGE_FOREACH_COLUMN(column, row->table)
    {
        if (values && !column->ignored) {
            json_object_set_new_nocheck(
                cells, column->name,
                split_server_value(s, column, json_object_get(values, column->name)));
        }
    }
    return cells;
}

/*
 * Replaying the log of one row.
 */

struct replay {
    struct salvage *s;
    json_t *cells;
    salvage_observer *observe;
    void *aux;
    uint32_t time;
};

static void set_cell(struct replay *r, const struct salvage_column *column, json_t *cells,
                     const char *key, json_t *element)
{
    json_t *before = json_object_get(cells, key);

    if (r->observe && !json_equal(before, element)) {
        r->observe(r->aux, column, key, before, element, r->time);
    }
    if (!element) {
        json_object_del(cells, key);
    } else if (json_object_set_nocheck(cells, key, element) != 0) {
        r->s->out_of_memory = true;
    }
}

/* ovsdb(5): in a diff, an element that is already there removes it. */
static void apply_value(struct replay *r, const struct salvage_column *column,
                        json_t *value, bool is_diff)
{
    json_t *cells = salvage_member(r->s, r->cells, column->name), *element;
    json_auto_t *given = split(r->s, column, value);
    const char *key;
    void *next;

    is_diff = is_diff && !column->diff_is_value;
    json_object_foreach_safe(is_diff ? NULL : cells, next, key, element)
    {
        if (!json_object_get(given, key)) {
            set_cell(r, column, cells, key, NULL);
        }
    }
    json_object_foreach(given, key, element)
    {
        const bool removes = is_diff && json_equal(json_object_get(cells, key), element);

        set_cell(r, column, cells, key, removes ? NULL : element);
    }
}

/* A deletion leaves the cells as they are.  An insertion after it, as in a resync, then
 * changes only those that differ. */
json_t *salvage_replay(struct salvage *s, const struct salvage_row *row,
                       salvage_observer *observe, void *aux)
{
    struct replay r = {.s = s, .cells = json_object(), .observe = observe, .aux = aux};

    for (const struct salvage_fragment *f = has_time(s) ? row->first : NULL; f;
         f = f->next) {
        json_t *values = f->text[0] ? json_loads(f->text, 0, NULL) : NULL;

        s->out_of_memory = s->out_of_memory || (f->text[0] && !values);
        r.time = f->time;
        SALVAGE_FOREACH_COLUMN(column, row->table)
        {
            json_t *value = json_object_get(values, column->name);

            if (!column->ignored && (value || f->is_insert)) {
                apply_value(&r, column, value, f->is_diff && !f->is_insert);
            }
        }
        json_decref(values);
    }
    return r.cells;
}

static json_t *translate_element(const struct salvage *s,
                                 const struct salvage_column *column, json_t *element)
{
    struct salvage_row *target = salvage_target(s, column, element);

    if (!target || salvage_present(target) == target) {
        return json_incref(element);
    }
    json_t *atom = json_pack("[s,s]", "uuid", target->twin->uuid);

    if (!column->is_map) {
        return atom;
    }
    return atom_uuid(json_array_get(element, 0))
               ? json_pack("[o,O]", atom, json_array_get(element, 1))
               : json_pack("[O,o]", json_array_get(element, 0), atom);
}

/* The daemon creates the row and the reference again. */
static bool is_obsolete(const struct salvage *s, const struct salvage_column *column,
                        json_t *element)
{
    const struct salvage_row *target = salvage_target(s, column, element);

    return target && target->is_daemons && !target->on_server && !column->omitted;
}

json_t *salvage_translate(struct salvage *s, const struct salvage_table *table,
                          json_t *cells)
{
    SALVAGE_FOREACH_COLUMN(column, table)
    {
        json_t *before = json_object_get(cells, column->name), *element;
        const char *key;

        if (!column->is_reference || json_object_size(before) == 0) {
            continue;
        }
        json_t *after = json_object();

        json_object_foreach(before, key, element)
        {
            json_t *translated = translate_element(s, column, element);

            if (!is_obsolete(s, column, element)) {
                add_element(s, column, after, translated);
            }
            json_decref(translated);
        }
        json_object_set_new_nocheck(cells, column->name, after);
    }
    return cells;
}

bool salvage_is_derived(const struct salvage_column *column, json_t *cells)
{
    return column->ignored ||
           (column->derived_from &&
            json_object_size(json_object_get(cells, column->derived_from)) > 0);
}

json_t *salvage_saved_cells(struct salvage *s, const struct salvage_row *row)
{
    return salvage_translate(s, row->table, salvage_replay(s, row, NULL, NULL));
}

/*
 * From cells to values.
 */

json_t *salvage_collection(const struct salvage_column *column, json_t *elements)
{
    return json_pack("[s,o]", column->is_map ? "map" : "set", elements);
}

json_t *salvage_value(const struct salvage_column *column, json_t *cells)
{
    json_t *own = json_object_get(cells, column->name), *element;
    const char *key;

    if (!column->is_map && json_object_size(own) == 1) {
        return json_incref(json_object_iter_value(json_object_iter(own)));
    }
    json_t *elements = json_array();

    json_object_foreach(own, key, element)
    {
        json_array_append(elements, element);
    }
    return salvage_collection(column, elements);
}

bool salvage_is_default(const struct salvage_column *column, json_t *cells)
{
    json_t *own = json_object_get(cells, column->name);

    return json_object_size(own) == 0 ||
           (json_object_size(own) == 1 &&
            json_equal(json_object_iter_value(json_object_iter(own)), column->omitted));
}

json_t *salvage_row_value(const struct salvage_table *table, json_t *cells,
                          bool known_only)
{
    json_t *row = json_object();

    SALVAGE_FOREACH_COLUMN(column, table)
    {
        if (!salvage_is_derived(column, cells) && !salvage_is_default(column, cells) &&
            (column->known || !known_only)) {
            json_object_set_new(row, column->name, salvage_value(column, cells));
        }
    }
    return row;
}
