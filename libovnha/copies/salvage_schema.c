/* SPDX-License-Identifier: Apache-2.0 */
/* The tables and columns to compare, from the file's schema and the server's. */
#include "salvage_model.h"

#include <stdlib.h>
#include <string.h>

#include "../ovsdb/ownership.h"
#include "../base/json_member.h"

/* A column type (RFC 7047, 3.2), with its abbreviations expanded. */
struct type {
    const char *key, *value; /* atomic types; `value` is NULL except for maps */
    const char *ref_table;
    bool is_weak, is_required, is_single;
};

void *salvage_alloc(struct salvage *s, size_t size)
{
    void *memory = calloc(1, size ? size : 1);

    s->out_of_memory = s->out_of_memory || !memory;
    return memory;
}

static const char *read_base_type(json_t *base, struct type *type)
{
    const char *table = ovnha_json_string(base, "refTable");
    const char *strength = ovnha_json_string(base, "refType");

    if (table) {
        type->ref_table = table;
        type->is_weak = strength && strcmp(strength, "weak") == 0;
    }
    return json_string_value(json_is_object(base) ? json_object_get(base, "type") : base);
}

static struct type read_type(json_t *column)
{
    json_t *json = json_object_get(column, "type");
    json_t *min = json_object_get(json, "min"), *max = json_object_get(json, "max");
    struct type type = {.is_required = !min || json_integer_value(min) > 0,
                        .is_single = !max || json_integer_value(max) == 1};

    type.value = read_base_type(json_object_get(json, "value"), &type);
    type.key =
        read_base_type(json_is_object(json) ? json_object_get(json, "key") : json, &type);
    type.key = type.key ? type.key : "";
    return type;
}

static json_t *default_atom(const char *type)
{
    return strcmp(type, "integer") == 0   ? json_integer(0)
           : strcmp(type, "real") == 0    ? json_real(0)
           : strcmp(type, "boolean") == 0 ? json_false()
           : strcmp(type, "uuid") == 0
               ? json_pack("[s,s]", "uuid", "00000000-0000-0000-0000-000000000000")
               : json_string("");
}

static json_t *default_element(const struct type *type)
{
    if (!type->is_required) {
        return NULL;
    }
    return type->value
               ? json_pack("[o,o]", default_atom(type->key), default_atom(type->value))
               : default_atom(type->key);
}

static void read_column(struct salvage *s, struct salvage_table *table, const char *name,
                        json_t *in_file, json_t *on_server)
{
    struct salvage_column *column = &table->columns[table->n_columns];
    const struct type file = read_type(in_file);
    const struct type server = on_server ? read_type(on_server) : file;
    struct salvage_table *target =
        server.ref_table ? salvage_table(s, server.ref_table) : NULL;

    *column = (struct salvage_column){
        .name = name,
        .index = table->n_columns++,
        .initial = default_element(&file),
        .omitted = default_element(&server),
        .derived_from = ovnha_column_derived_from(table->name, name),
        .known = on_server != NULL,
        .ignored = ovnha_column_is_derived(s->database, table->name, name) ||
                   json_is_true(json_object_get(in_file, "ephemeral")) ||
                   json_is_true(json_object_get(on_server, "ephemeral")),
        .is_map = file.value != NULL,
        .is_scalar = !file.value && file.is_single && server.is_single,
        .diff_is_value = file.is_single,
        .has_real_key = strcmp(file.key, "real") == 0,
        .has_real_value = file.value && strcmp(file.value, "real") == 0,
        .is_reference = target != NULL,
        .is_weak = server.is_weak,
        .target = target,
    };
    column->is_whole = !column->is_map && !column->is_scalar && !column->is_reference &&
                       !table->merges_sets;
    if (target && !server.is_weak) {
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
