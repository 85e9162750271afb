/* SPDX-License-Identifier: Apache-2.0 */
/* Reads a schema. */
#include "schema.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "gate/log.h"

static const char *default_atom(enum datum_atom atom)
{
    switch (atom) {
    case DATUM_STRING:
        return "\"\"";
    case DATUM_BOOLEAN:
        return "false";
    case DATUM_UUID:
        return "[\"uuid\",\"00000000-0000-0000-0000-000000000000\"]";
    case DATUM_NONE:
    case DATUM_INTEGER:
    case DATUM_REAL:
        break;
    }
    return "0";
}

static void write_default(struct feeder_column *column)
{
    const struct datum_type *type = &column->type;
    const size_t size = sizeof column->default_text;

    if (type->min == 0) {
        snprintf(column->default_text, size, "[\"%s\",[]]", type->value ? "map" : "set");
    } else if (type->value) {
        snprintf(column->default_text, size, "[\"map\",[[%s,%s]]]",
                 default_atom(type->key), default_atom(type->value));
    } else {
        snprintf(column->default_text, size, "%s", default_atom(type->key));
    }
}

static struct feeder_mac mac_of(const struct feeder_schema *schema, const char *kind,
                                const char *name)
{
    const struct feeder_mac start =
        feeder_mac_add(schema->cmac, (struct feeder_mac){0}, kind, strlen(kind));

    return feeder_mac_add(schema->cmac, start, name, strlen(name));
}

/* A replica gives an inserted row a default that violates a constraint, but does not
 * accept that value in a message. */
static bool accepts_default(json_t *type, const struct feeder_column *column)
{
    return column->type.min == 0 ||
           (json_object_size(json_object_get(type, "key")) <= 1 &&
            json_object_size(json_object_get(type, "value")) <= 1);
}

static bool add_column(struct feeder_schema *schema, struct feeder_table *table,
                       const char *name, json_t *json, json_t *active)
{
    struct feeder_column *column = &table->columns[table->n_columns++];
    json_t *type = json_object_get(json, "type");

    *column = (struct feeder_column){
        .name = {name, strlen(name)},
        .mac = mac_of(schema, "column", name),
        .is_ephemeral = json_is_true(json_object_get(json, "ephemeral")),
        .is_new = !active,
    };
    if (!datum_type_parse(type, &column->type)) {
        return false;
    }
    write_default(column);
    schema->has_new |= column->is_new;
    table->has_ephemeral |= column->is_ephemeral;
    table->can_reset &= !column->is_new || accepts_default(type, column);
    return true;
}

static bool add_table(struct feeder_schema *schema, const char *name, json_t *json,
                      json_t *active)
{
    struct feeder_table *table = &schema->tables[schema->n_tables++];
    json_t *columns = json_object_get(json, "columns"), *column;
    const char *key;

    *table = (struct feeder_table){
        .name = {name, strlen(name)},
        .mac = mac_of(schema, "table", name),
        .columns = gate_alloc((json_object_size(columns) + 1) * sizeof *table->columns),
        .is_new = !active,
        .can_reset = true,
    };
    json_object_foreach(columns, key, column)
    {
        if (!add_column(schema, table, key, column,
                        json_object_get(json_object_get(active, "columns"), key))) {
            return false;
        }
    }
    return table->n_columns > 0;
}

static const struct feeder_table *mark_weak_target(struct feeder_schema *schema,
                                                   const char *name)
{
    const struct feeder_table *table =
        name ? feeder_schema_table(schema, (struct json_text){name, strlen(name)}) : NULL;

    if (table) {
        schema->tables[table - schema->tables].is_weak_target = true;
    }
    return table;
}

static void find_weak_targets(struct feeder_schema *schema)
{
    for (size_t i = 0; i < schema->n_tables; i++) {
        for (size_t k = 0; k < schema->tables[i].n_columns; k++) {
            struct feeder_column *column = &schema->tables[i].columns[k];

            column->key_target = mark_weak_target(schema, column->type.weak_key);
            column->value_target = mark_weak_target(schema, column->type.weak_value);
        }
    }
}

bool feeder_schema_init(struct feeder_schema *schema, json_t *json, json_t *active,
                        const uint8_t key[FEEDER_KEY_SIZE])
{
    json_t *tables = json_object_get(json, "tables"), *table;
    const char *name;

    *schema = (struct feeder_schema){
        .json = json_incref(json),
        .cmac = gate_alloc(sizeof *schema->cmac),
        .tables = gate_alloc((json_object_size(tables) + 1) * sizeof *schema->tables),
    };
    cmac_aes128_set_key(schema->cmac, key);
    json_object_foreach(tables, name, table)
    {
        if (!add_table(schema, name, table,
                       json_object_get(json_object_get(active, "tables"), name))) {
            return false;
        }
    }
    find_weak_targets(schema);
    return schema->n_tables > 0 && schema->n_tables <= UINT16_MAX &&
           json_is_string(json_object_get(json, "name"));
}

void feeder_schema_free(struct feeder_schema *schema)
{
    for (size_t i = 0; i < schema->n_tables; i++) {
        free(schema->tables[i].columns);
    }
    free(schema->tables);
    free(schema->cmac);
    json_decref(schema->json);
    *schema = (struct feeder_schema){0};
}

static bool is_equal(struct json_text a, struct json_text b)
{
    return a.length == b.length && memcmp(a.bytes, b.bytes, a.length) == 0;
}

const struct feeder_table *feeder_schema_table(const struct feeder_schema *schema,
                                               struct json_text name)
{
    for (size_t i = 0; i < schema->n_tables; i++) {
        if (is_equal(schema->tables[i].name, name)) {
            return &schema->tables[i];
        }
    }
    return NULL;
}

const struct feeder_column *feeder_table_column(const struct feeder_table *table,
                                                struct json_text name)
{
    for (size_t i = 0; i < table->n_columns; i++) {
        if (is_equal(table->columns[i].name, name)) {
            return &table->columns[i];
        }
    }
    return NULL;
}
