/* SPDX-License-Identifier: Apache-2.0 */
/* Classifies the difference between two schemas. */
#include "schema_change.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "../base/json_member.h"

#define VERSION_PARTS 3

static bool parse_version(json_t *schema, unsigned long parts[VERSION_PARTS])
{
    const char *text = ovnha_json_string_or_empty(schema, "version");

    for (size_t i = 0; i < VERSION_PARTS; i++) {
        char *end;

        parts[i] = strtoul(text, &end, 10);
        if (*text < '0' || *text > '9' || *end != (i + 1 < VERSION_PARTS ? '.' : '\0')) {
            return false;
        }
        text = end + 1;
    }
    return true;
}

static bool is_later(json_t *schema, json_t *other)
{
    unsigned long a[VERSION_PARTS], b[VERSION_PARTS];

    if (!parse_version(schema, a) || !parse_version(other, b)) {
        return false;
    }
    for (size_t i = 0; i < VERSION_PARTS; i++) {
        if (a[i] != b[i]) {
            return a[i] > b[i];
        }
    }
    return false;
}

static json_t *table_of(json_t *schema, const char *table)
{
    return json_object_get(json_object_get(schema, "tables"), table);
}

static void add_name(char *names, size_t size, const char *table, const char *column)
{
    const size_t used = strlen(names);

    snprintf(names + used, size - used, "%s%s%s%s", used ? ", " : "", table,
             column ? "." : "", column ? column : "");
}

bool ovnha_schema_removed(json_t *from, json_t *to, char *names, size_t size)
{
    json_t *tables = json_object_get(from, "tables"), *before, *definition;
    const char *table, *column;

    names[0] = '\0';
    json_object_foreach(tables, table, before)
    {
        json_t *columns = json_object_get(before, "columns");
        json_t *remaining = json_object_get(table_of(to, table), "columns");

        if (!remaining) {
            add_name(names, size, table, NULL);
            continue;
        }
        json_object_foreach(columns, column, definition)
        {
            if (!json_object_get(remaining, column)) {
                add_name(names, size, table, column);
            }
        }
    }
    return names[0] != '\0';
}

enum ovnha_schema_change ovnha_schema_change(json_t *from, json_t *to)
{
    char names[2];

    if (is_later(to, from)) {
        return OVNHA_SCHEMA_UPGRADED;
    }
    if (is_later(from, to)) {
        return OVNHA_SCHEMA_DOWNGRADED;
    }
    return strcmp(ovnha_json_string_or_empty(from, "version"),
                  ovnha_json_string_or_empty(to, "version")) != 0 ||
                   strcmp(ovnha_json_string_or_empty(from, "cksum"),
                          ovnha_json_string_or_empty(to, "cksum")) != 0 ||
                   ovnha_schema_removed(from, to, names, sizeof names) ||
                   ovnha_schema_removed(to, from, names, sizeof names)
               ? OVNHA_SCHEMA_MODIFIED
               : OVNHA_SCHEMA_UNCHANGED;
}

/* If no table is marked as a root, all tables are. */
bool ovnha_schema_is_root(json_t *schema, const char *table)
{
    json_t *tables = json_object_get(schema, "tables"), *definition;
    const char *name;

    if (json_is_true(json_object_get(table_of(schema, table), "isRoot"))) {
        return true;
    }
    json_object_foreach(tables, name, definition)
    {
        if (json_is_true(json_object_get(definition, "isRoot"))) {
            return false;
        }
    }
    return true;
}
