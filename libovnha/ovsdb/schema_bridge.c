/* SPDX-License-Identifier: Apache-2.0 */
/* Decides whether a replica's schema accepts everything that the active's does. */
#include "schema_bridge.h"

#include <string.h>

#include <ovnha/schema.h>

#include "datum.h"
#include "libovnha/base/json_member.h"

/*
 * Column types.
 */

static bool contains_all(json_t *array, json_t *wanted)
{
    for (size_t i = 0; i < json_array_size(wanted); i++) {
        if (!ovnha_json_contains(array, json_array_get(wanted, i))) {
            return false;
        }
    }
    return true;
}

/* The elements of a set, or NULL if it is written as its only element. */
static json_t *elements_of(json_t *set)
{
    json_t *elements = json_array_get(set, 1);

    return json_is_array(elements) ? elements : NULL;
}

static bool enum_covers(json_t *wide, json_t *narrow)
{
    return elements_of(narrow) ? contains_all(elements_of(wide), elements_of(narrow))
                               : ovnha_json_contains(elements_of(wide), narrow);
}

static bool is_less(json_t *a, json_t *b)
{
    return json_is_integer(a) && json_is_integer(b)
               ? json_integer_value(a) < json_integer_value(b)
               : json_number_value(a) < json_number_value(b);
}

static bool is_lower_bound(const char *name)
{
    return !strcmp(name, "minInteger") || !strcmp(name, "minReal") ||
           !strcmp(name, "minLength");
}

static bool is_upper_bound(const char *name)
{
    return !strcmp(name, "maxInteger") || !strcmp(name, "maxReal") ||
           !strcmp(name, "maxLength");
}

/* Compares one member of two base types; NULL is an absent member.  References must stay
 * as they are, because they decide which rows and elements a server removes. */
static bool member_covers(const char *name, json_t *wide, json_t *narrow)
{
    if (!strcmp(name, "type") || json_equal(wide, narrow)) {
        return true;
    }
    if (!strcmp(name, "enum")) {
        return !wide || (narrow && enum_covers(wide, narrow));
    }
    if (is_lower_bound(name)) {
        return !wide || (narrow && is_less(wide, narrow));
    }
    return is_upper_bound(name) && (!wide || (narrow && is_less(narrow, wide)));
}

static bool base_covers(json_t *wide, json_t *narrow)
{
    const char *name;
    json_t *member;

    json_object_foreach(wide, name, member)
    {
        if (!member_covers(name, member, json_object_get(narrow, name))) {
            return false;
        }
    }
    json_object_foreach(narrow, name, member)
    {
        if (!member_covers(name, json_object_get(wide, name), member)) {
            return false;
        }
    }
    return true;
}

static bool type_covers(json_t *wide, json_t *narrow)
{
    struct datum_type a, b;

    return datum_type_parse(wide, &a) && datum_type_parse(narrow, &b) && a.key == b.key &&
           a.value == b.value && a.min <= b.min && a.max >= b.max &&
           base_covers(json_object_get(wide, "key"), json_object_get(narrow, "key")) &&
           base_covers(json_object_get(wide, "value"), json_object_get(narrow, "value"));
}

/* Gives each column of `table` the replica's type where that is wider. */
static void widen_table(json_t *table, json_t *replica_table)
{
    json_t *columns = json_object_get(table, "columns"), *column;
    const char *name;

    json_object_foreach(columns, name, column)
    {
        json_t *own = json_object_get(json_object_get(replica_table, "columns"), name);
        json_t *type = json_object_get(own, "type");

        if (type_covers(type, json_object_get(column, "type"))) {
            json_object_set(column, "type", type);
        }
    }
}

/*
 * Table constraints.  A replica that meets a violation makes itself active and writable.
 */

/* Rows that differ in the columns of one index also differ in any superset of them. */
static bool is_unique_in(json_t *table, json_t *columns)
{
    json_t *indexes = json_object_get(table, "indexes");

    for (size_t i = 0; i < json_array_size(indexes); i++) {
        if (contains_all(columns, json_array_get(indexes, i))) {
            return true;
        }
    }
    return json_integer_value(json_object_get(table, "maxRows")) == 1;
}

static const char *added_constraint(json_t *replica_table, json_t *active_table)
{
    json_t *indexes = json_object_get(replica_table, "indexes");
    json_t *own_limit = json_object_get(replica_table, "maxRows");
    json_t *limit = json_object_get(active_table, "maxRows");

    for (size_t i = 0; i < json_array_size(indexes); i++) {
        if (!is_unique_in(active_table, json_array_get(indexes, i))) {
            return "an index";
        }
    }
    return own_limit && (!limit || is_less(own_limit, limit)) ? "a row limit" : NULL;
}

static enum ovnha_result widen(json_t *schema, json_t *replica, struct ovnha_err *err)
{
    json_t *tables = json_object_get(schema, "tables"), *table;
    const char *name;

    json_object_foreach(tables, name, table)
    {
        json_t *own = json_object_get(json_object_get(replica, "tables"), name);
        const char *constraint = added_constraint(own, table);

        if (constraint) {
            return ovnha_fail(err, OVNHA_ERR_REFUSED,
                              "%s has %s in the local schema (%s) that the active node's "
                              "schema (%s) lacks",
                              name, constraint, ovnha_schema_version(replica),
                              ovnha_schema_version(schema));
        }
        widen_table(table, own);
    }
    return ovnha_schema_replicates(replica, schema, err);
}

enum ovnha_result ovnha_schema_bridge(json_t *replica, json_t *active, json_t **presented,
                                      struct ovnha_err *err)
{
    json_auto_t *copy = json_deep_copy(active);
    const enum ovnha_result result = widen(copy, replica, err);

    if (presented) {
        *presented =
            result == OVNHA_OK && !json_equal(copy, active) ? json_incref(copy) : NULL;
    }
    return result;
}
