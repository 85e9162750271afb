/* SPDX-License-Identifier: Apache-2.0 */
/* What a saved copy has, and the present one has not. */
#include <ovnha/salvage.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "../ovsdb/ownership.h"
#include "../copies/row_index.h"

/* One comparison: the saved rows' UUIDs mapped to the present ones', and what is left. */
struct comparison {
    const struct ovnha_database *database;
    json_t *schema;
    json_t *saved, *now;
    json_t *present; /* {UUID: ROW}, of all tables */
    json_t *same;    /* {SAVED UUID: PRESENT UUID} */
    json_t *taken;   /* {PRESENT UUID: null}: the same as some saved one */
    json_t *own;     /* {SAVED UUID: null} */
    json_t *ours;    /* {UUID: null}: rows of this project, in either */
    json_t *links;   /* results */
    json_t *changed;
};

json_t *ovnha_salvage_tables(const struct ovnha_database *database, json_t *schema,
                             bool all)
{
    json_t *tables = json_array(), *table;
    const char *name;

    json_object_foreach(json_object_get(schema, "tables"), name, table)
    {
        if (all || ovnha_table_is_users(database, name)) {
            json_array_append_new(tables, json_string(name));
        }
    }
    return tables;
}

/*
 * Values (RFC 7047, 5.1).
 */

static bool is_collection(json_t *value)
{
    return is_tagged(value, "set") || is_tagged(value, "map");
}

/* {TEXT: ELEMENT} of any value: of a set, pairs of a map, or the one atom. */
static json_t *elements(json_t *value)
{
    json_t *list = is_collection(value) ? json_incref(json_array_get(value, 1))
                                        : json_pack("[O]", value);
    json_t *by_text = json_object(), *element;
    size_t i;

    json_array_foreach(list, i, element)
    {
        char *text = json_dumps(element, JSON_COMPACT | JSON_ENCODE_ANY);

        json_object_set(by_text, text, element);
        free(text);
    }
    json_decref(list);
    return by_text;
}

/* The same value with saved UUIDs as the present ones that they stand for. */
static json_t *translate(const struct comparison *c, json_t *value)
{
    const char *uuid = atom_uuid(value);
    json_t *fresh, *element;
    size_t i;

    if (uuid) {
        json_t *present = json_object_get(c->same, uuid);

        return present ? json_pack("[s,O]", "uuid", present) : json_incref(value);
    }
    if (!json_is_array(value)) {
        return json_incref(value);
    }
    fresh = json_array();
    json_array_foreach(value, i, element)
    {
        json_array_append_new(fresh, translate(c, element));
    }
    return fresh;
}

/* The default of an optional column is the empty set: false, 0 and "" are values. */
static bool is_default(const struct comparison *c, const char *table, const char *column,
                       json_t *value)
{
    const char *text = json_string_value(value);
    json_int_t min = 1;

    if (is_collection(value)) {
        return json_array_size(json_array_get(value, 1)) == 0;
    }
    if (json_unpack(c->schema, "{s:{s:{s:{s:{s:{s:I}}}}}}", "tables", table, "columns",
                    column, "type", "min", &min) == 0 &&
        min == 0) {
        return false;
    }
    return json_is_false(value) || (text && !*text) ||
           (json_is_number(value) && json_number_value(value) == 0);
}

static bool is_derived(const struct comparison *c, const char *table, json_t *row,
                       const char *column)
{
    const char *source = ovnha_column_derived_from(table, column);
    json_t *request = source ? json_object_get(row, source) : NULL;

    return column[0] == '_' || ovnha_column_is_derived(c->database, table, column) ||
           (request && !is_default(c, table, source, request));
}

/* All columns that are not the default: a schema of another version has more or less. */
static json_t *content(const struct comparison *c, const char *table, json_t *row)
{
    json_t *columns = json_object(), *value;
    const char *column;

    json_object_foreach(row, column, value)
    {
        if (!is_derived(c, table, row, column) && !is_default(c, table, column, value)) {
            json_object_set_new(columns, column, translate(c, value));
        }
    }
    return columns;
}

/*
 * Which rows are the same.
 */

/* The first index of its table, its name, or all of it; malloc'ed, NULL when it has
 * nothing.  Translating changes no present row: its UUIDs stand for themselves. */
static char *key_of(const struct comparison *c, const char *table, json_t *row)
{
    json_t *definition = json_object_get(json_object_get(c->schema, "tables"), table);
    json_t *index = json_array_get(json_object_get(definition, "indexes"), 0), *column;
    json_t *name = json_object_get(json_object_get(definition, "columns"), "name");
    json_t *columns = index ? json_incref(index) : name ? json_pack("[s]", "name") : NULL;
    json_t *key = json_object();
    bool named = false;
    char *text;
    size_t i;

    json_array_foreach(columns, i, column)
    {
        json_t *value = json_object_get(row, json_string_value(column));

        named =
            named || (value && !is_default(c, table, json_string_value(column), value));
        json_object_set_new(key, json_string_value(column), translate(c, value));
    }
    if (!named) {
        json_decref(key);
        key = content(c, table, row);
    }
    text =
        json_object_size(key) > 0 ? json_dumps(key, JSON_COMPACT | JSON_SORT_KEYS) : NULL;
    json_decref(key);
    json_decref(columns);
    return text;
}

static void take_for(struct comparison *c, const char *saved, const char *present)
{
    json_object_set_new(c->same, saved, json_string(present));
    json_object_set_new(c->taken, present, json_null());
}

/* Of those that stand for nothing yet. */
static void match_by_key(struct comparison *c, const char *table)
{
    json_t *present = json_object(), *row; /* {KEY: UUID} */
    size_t i;

    json_array_foreach(json_object_get(c->now, table), i, row)
    {
        const bool taken = json_object_get(c->taken, row_uuid(row));
        char *key = taken ? NULL : key_of(c, table, row);

        if (key) {
            json_object_set_new(present, key, json_string(row_uuid(row)));
        }
        free(key);
    }
    json_array_foreach(json_object_get(c->saved, table), i, row)
    {
        const bool known = json_object_get(c->same, row_uuid(row));
        char *key = known ? NULL : key_of(c, table, row);
        const char *uuid = key ? json_string_value(json_object_get(present, key)) : NULL;

        if (uuid) {
            take_for(c, row_uuid(row), uuid);
            json_object_del(present, key);
        }
        free(key);
    }
    json_decref(present);
}

/* {UUID: ROW} of all tables.  Rows that say that they are ours are noted. */
static json_t *index_rows(struct comparison *c, json_t *tables)
{
    json_t *index = json_object(), *rows, *row;
    const char *table;
    size_t i;

    json_object_foreach(tables, table, rows)
    {
        json_array_foreach(rows, i, row)
        {
            json_object_set(index, row_uuid(row), row);
            if (ovnha_row_is_daemons(row)) {
                json_object_set_new(c->ours, row_uuid(row), json_null());
            }
        }
    }
    return index;
}

/* By key twice: the second time, references of the first are known. */
static void match(struct comparison *c)
{
    json_t *saved = index_rows(c, c->saved), *value;
    const char *name;

    c->present = index_rows(c, c->now);
    json_object_foreach(saved, name, value)
    {
        if (json_object_get(c->present, name)) {
            take_for(c, name, name);
        }
    }
    json_decref(saved);
    for (int round = 0; round < 2; round++) {
        json_object_foreach(c->saved, name, value)
        {
            match_by_key(c, name);
        }
    }
}

/*
 * What is missing.
 */

static json_t *own_rows(struct comparison *c)
{
    json_t *own = json_array(), *rows, *row;
    const char *table;
    size_t i;

    json_object_foreach(c->saved, table, rows)
    {
        json_array_foreach(rows, i, row)
        {
            const char *uuid = row_uuid(row);

            if (!json_object_get(c->same, uuid) && !json_object_get(c->ours, uuid) &&
                strcmp(table, c->database->root_table) != 0) {
                json_object_set_new(c->own, uuid, json_null());
                json_array_append_new(own,
                                      json_pack("{s:s,s:s,s:o}", "table", table, "uuid",
                                                uuid, "row", content(c, table, row)));
            }
        }
    }
    return own;
}

static bool is_our_element(const struct comparison *c, const char *table,
                           const char *column, json_t *element)
{
    const char *key = json_string_value(json_array_get(element, 0));
    const char *uuid = atom_uuid(element);

    if (uuid) {
        return json_object_get(c->ours, uuid) != NULL;
    }
    return key && ovnha_key_owner(c->database, table, column, key) == OVNHA_OWNER_DAEMON;
}

/* Whether the saved value has something that the present one has not; links to rows that
 * are missing themselves are noted apart. */
static bool has_more(struct comparison *c, const char *table, json_t *now,
                     const char *column, json_t *value)
{
    json_t *translated = translate(c, value), *saved = elements(translated), *element;
    json_t *present = elements(json_object_get(now, column));
    const char *text;
    bool more = false;

    json_object_foreach(saved, text, element)
    {
        const char *uuid = atom_uuid(element);

        if (uuid && json_object_get(c->own, uuid)) {
            json_array_append_new(c->links,
                                  json_pack("{s:s,s:s,s:s,s:s}", "table", table, "uuid",
                                            row_uuid(now), "column", column, "to", uuid));
        } else if (!is_our_element(c, table, column, element) &&
                   !json_object_get(present, text)) {
            more = true;
        }
    }
    json_decref(translated);
    json_decref(saved);
    json_decref(present);
    return more;
}

static void compare_row(struct comparison *c, const char *table, json_t *saved,
                        json_t *now)
{
    json_t *value;
    const char *column;

    json_object_foreach(saved, column, value)
    {
        json_t *present = json_object_get(now, column);

        if (present && !is_derived(c, table, saved, column) &&
            !is_default(c, table, column, value) &&
            has_more(c, table, now, column, value)) {
            json_array_append_new(c->changed,
                                  json_pack("{s:s,s:s,s:s,s:O,s:O}", "table", table,
                                            "uuid", row_uuid(now), "column", column,
                                            "saved", value, "now", present));
        }
    }
}

json_t *ovnha_salvage_compare(const struct ovnha_database *database, json_t *schema,
                              json_t *saved, json_t *now)
{
    struct comparison c = {.database = database,
                           .schema = schema,
                           .saved = saved,
                           .now = now,
                           .same = json_object(),
                           .taken = json_object(),
                           .own = json_object(),
                           .ours = json_object(),
                           .links = json_array(),
                           .changed = json_array()};
    json_t *own, *rows, *row;
    const char *table;
    size_t i;

    match(&c);
    own = own_rows(&c);
    json_object_foreach(saved, table, rows)
    {
        json_array_foreach(rows, i, row)
        {
            json_t *same = json_object_get(c.same, row_uuid(row));

            if (same && !json_object_get(c.ours, row_uuid(row))) {
                compare_row(&c, table, row,
                            json_object_get(c.present, json_string_value(same)));
            }
        }
    }
    json_decref(c.present);
    json_decref(c.same);
    json_decref(c.taken);
    json_decref(c.own);
    json_decref(c.ours);
    return json_pack("{s:o,s:o,s:o}", "rows", own, "links", c.links, "changed",
                     c.changed);
}

size_t ovnha_salvage_count(json_t *difference)
{
    json_t *rows = json_object(), *change;
    size_t n = json_array_size(json_object_get(difference, "rows")), i;

    json_array_foreach(json_object_get(difference, "changed"), i, change)
    {
        json_object_set_new(rows, json_string_value(json_object_get(change, "uuid")),
                            json_null());
    }
    n += json_object_size(rows);
    json_decref(rows);
    return n;
}
