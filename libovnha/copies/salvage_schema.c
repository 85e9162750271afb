/* SPDX-License-Identifier: Apache-2.0 */
/* The tables and columns to compare, from the file's schema and the server's. */
#include "salvage_model.h"

#include <stdlib.h>
#include <string.h>

#include "../ovsdb/datum.h"
#include "../ovsdb/ownership.h"
#include "../base/json_member.h"

void *salvage_alloc(struct salvage *s, size_t size)
{
    void *memory = calloc(1, size ? size : 1);

    s->out_of_memory = s->out_of_memory || !memory;
    return memory;
}

/* An invalid type has no default element.  A row with such a column is refused. */
static struct datum_type read_type(json_t *column)
{
    struct datum_type type;

    if (!datum_type_parse(json_object_get(column, "type"), &type)) {
        type.min = 0;
    }
    return type;
}

/* The base type (RFC 7047, 3.2) of the column's key or value that refers to a table. */
static json_t *find_reference(json_t *column)
{
    json_t *type = json_object_get(column, "type"), *key = json_object_get(type, "key");

    return ovnha_json_string(key, "refTable") ? key : json_object_get(type, "value");
}

static void read_column(struct salvage *s, struct salvage_table *table, const char *name,
                        json_t *in_file, json_t *on_server)
{
    struct salvage_column *column = &table->columns[table->n_columns];
    const struct datum_type file = read_type(in_file);
    const struct datum_type server = on_server ? read_type(on_server) : file;
    json_t *reference = find_reference(on_server ? on_server : in_file);
    const char *ref_table = ovnha_json_string(reference, "refTable");
    struct salvage_table *target = ref_table ? salvage_table(s, ref_table) : NULL;

    *column = (struct salvage_column){
        .name = name,
        .index = table->n_columns++,
        .initial = datum_default_element(&file),
        .omitted = datum_default_element(&server),
        .derived_from = ovnha_column_derived_from(table->name, name),
        .known = on_server != NULL,
        .ignored = ovnha_column_is_derived(s->database, table->name, name) ||
                   json_is_true(json_object_get(in_file, "ephemeral")) ||
                   json_is_true(json_object_get(on_server, "ephemeral")),
        .is_map = file.value != DATUM_NONE,
        .is_scalar = file.value == DATUM_NONE && file.max == 1 && server.max == 1,
        .diff_is_value = file.max == 1,
        .has_real_key = file.key == DATUM_REAL,
        .has_real_value = file.value == DATUM_REAL,
        .is_reference = target != NULL,
        .is_weak = ref_table &&
                   strcmp(ovnha_json_string_or_empty(reference, "refType"), "weak") == 0,
        .target = target,
    };
    column->is_whole = !column->is_map && !column->is_scalar && !column->is_reference &&
                       !table->merges_sets;
    if (target && !column->is_weak) {
        target->is_referenced = true;
    }
    /* In a database that daemons fill, users own only the global row's references. */
    if (!s->request->all && !ovnha_table_is_users(s->database, table->name) && !target) {
        column->ignored = true;
    }
}

static json_t *definition(json_t *schema, const char *table, const char *member)
{
    return json_object_get(json_object_get(json_object_get(schema, "tables"), table),
                           member);
}

static void read_table(struct salvage *s, struct salvage_table *table)
{
    json_t *in_file = definition(s->file_schema, table->name, "columns"), *column;
    json_t *on_server = definition(s->server_schema, table->name, "columns");
    json_t *schema = on_server ? s->server_schema : s->file_schema;
    const char *name;

    table->known = on_server != NULL;
    table->is_root = json_is_true(definition(schema, table->name, "isRoot"));
    table->indexes = definition(schema, table->name, "indexes");
    table->columns = salvage_alloc(s, json_object_size(in_file) * sizeof *table->columns);
    json_object_foreach(in_file, name, column)
    {
        if (table->columns) {
            read_column(s, table, name, column, json_object_get(on_server, name));
        }
    }
}

void salvage_read_schemas(struct salvage *s)
{
    json_t *tables = json_object_get(s->file_schema, "tables"), *table;
    const char *name;

    s->n_tables = 0;
    s->tables = salvage_alloc(s, json_object_size(tables) * sizeof *s->tables);
    if (!s->tables) {
        return;
    }
    json_object_foreach(tables, name, table)
    {
        if (s->request->all || ovnha_table_is_users(s->database, name) ||
            strcmp(name, s->database->root_table) == 0) {
            s->tables[s->n_tables++] = (struct salvage_table){
                .name = name,
                .merges_sets = strcmp(name, "Address_Set") == 0,
                .is_global = strcmp(name, s->database->root_table) == 0};
        }
    }
    for (size_t i = 0; i < s->n_tables; i++) {
        read_table(s, &s->tables[i]);
    }
}

void salvage_free_schemas(struct salvage *s)
{
    for (size_t i = 0; i < s->n_tables; i++) {
        for (size_t j = 0; j < s->tables[i].n_columns; j++) {
            json_decref(s->tables[i].columns[j].initial);
            json_decref(s->tables[i].columns[j].omitted);
        }
        free(s->tables[i].columns);
    }
    free(s->tables);
    json_decref(s->file_schema);
    json_decref(s->server_schema);
}

struct salvage_table *salvage_table(const struct salvage *s, const char *name)
{
    for (size_t i = 0; i < s->n_tables; i++) {
        if (strcmp(s->tables[i].name, name) == 0) {
            return &s->tables[i];
        }
    }
    return NULL;
}

struct salvage_column *salvage_column(const struct salvage_table *table, const char *name)
{
    for (size_t i = 0; name && i < table->n_columns; i++) {
        if (strcmp(table->columns[i].name, name) == 0) {
            return &table->columns[i];
        }
    }
    return NULL;
}
