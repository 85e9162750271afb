/* SPDX-License-Identifier: Apache-2.0 */
/* Hashes a row from its history. */
#include "row_hash.h"

#include <endian.h>
#include <stdlib.h>
#include <string.h>

#include "gate/log.h"
#include "libovnha/base/cleanup.h"
#include "libovnha/ovsdb/db_json.h"

enum column_state {
    UNSEEN,
    CHANGED, /* only differences have been added, which need an older value */
    KNOWN,
};

struct feeder_element {
    uint64_t key, term;
    uint32_t column;
    uint32_t age; /* a higher number is older */
};

/*
 * Atoms.
 */

static bool parse_uuid(struct json_text text, uint8_t uuid[DATUM_UUID_SIZE])
{
    char copy[DATUM_UUID_TEXT_SIZE] = "";

    if (text.length == sizeof copy - 1) {
        memcpy(copy, text.bytes, text.length);
    }
    return datum_uuid_parse(copy, uuid);
}

/* Steps into [TAG, ...], up to the second value. */
static bool open_tagged(struct json_pull *reader, const char *tag)
{
    size_t n = 0;

    return json_pull_require(reader, json_pull_element(reader, &n) &&
                                         json_text_is(json_pull_text(reader), tag) &&
                                         json_pull_element(reader, &n));
}

static bool close_array(struct json_pull *reader)
{
    size_t n = 1;

    return json_pull_require(reader, !json_pull_element(reader, &n));
}

/* Reads ["uuid", "..."]. */
static bool feeder_uuid_read(struct json_pull *reader, uint8_t uuid[DATUM_UUID_SIZE])
{
    open_tagged(reader, "\"uuid\"");
    const struct json_text text = json_pull_text(reader);

    return json_pull_require(
               reader, text.length > 2 && text.bytes[0] == '"' &&
                           parse_uuid((struct json_text){text.bytes + 1, text.length - 2},
                                      uuid)) &&
           close_array(reader);
}

/* Every other escape is the only spelling that a JSON library uses for its character. */
static bool has_optional_escape(struct json_text text)
{
    const char *at = text.bytes, *end = at + text.length;

    for (; at < end && (at = memchr(at, '\\', (size_t)(end - at))); at += 2) {
        if (at + 1 < end && (at[1] == 'u' || at[1] == '/')) {
            return true;
        }
    }
    return false;
}

/* The caller frees the result, which is NULL for invalid JSON. */
static char *respell(struct json_text text)
{
    json_auto_t *json = ovnha_db_json_parse(text.bytes, text.length, OVNHA_DB_ROW, NULL);
    char *normal = json_dumps(json, JSON_ENCODE_ANY | JSON_COMPACT);

    return normal;
}

static struct feeder_mac add_integer(struct cmac_aes128_ctx *cmac, struct feeder_mac mac,
                                     struct json_text text)
{
    size_t digits = 0;

    while (digits < text.length && text.bytes[digits] >= '0' &&
           text.bytes[digits] <= '9') {
        digits++;
    }
    OVNHA_AUTO_FREE char *normal = digits < text.length ? respell(text) : NULL;

    mac = normal ? feeder_mac_add(cmac, mac, normal, strlen(normal))
                 : feeder_mac_add(cmac, mac, text.bytes, text.length);
    return mac;
}

/* ovsdb-server prints 15 digits, so a replica never has more of a real than that. */
static struct feeder_mac add_real(struct cmac_aes128_ctx *cmac, struct feeder_mac mac,
                                  struct json_text text)
{
    char number[64];

    snprintf(number, sizeof number, "%.*s", (int)text.length, text.bytes);
    snprintf(number, sizeof number, "%.15g", strtod(number, NULL) + 0.0);
    return feeder_mac_add(cmac, mac, number, strlen(number));
}

/* Also stores a UUID in `uuid`. */
static struct feeder_mac add_atom(struct cmac_aes128_ctx *cmac, struct feeder_mac mac,
                                  enum datum_atom type, struct json_pull *reader,
                                  uint8_t uuid[DATUM_UUID_SIZE])
{
    if (type == DATUM_UUID) {
        feeder_uuid_read(reader, uuid);
        return feeder_mac_add(cmac, mac, uuid, DATUM_UUID_SIZE);
    }
    const int first = json_pull_peek(reader);

    json_pull_require(reader, first != '[' && first != '{' &&
                                  (first == '"') == (type == DATUM_STRING));
    const struct json_text text = json_pull_text(reader);

    return type == DATUM_INTEGER ? add_integer(cmac, mac, text)
           : type == DATUM_REAL  ? add_real(cmac, mac, text)
                                 : feeder_mac_add(cmac, mac, text.bytes, text.length);
}

/*
 * Columns.
 */

static bool dangles(struct feeder_row_hash *hash, const struct feeder_row_id *target)
{
    hash->has_weak_refs |= target->table != NULL;
    return target->table && hash->dangles && hash->dangles(hash->aux, target);
}

/* Returns false if the element does not count. */
static bool read_element(struct feeder_row_hash *hash, size_t i, struct json_pull *reader,
                         struct feeder_element *element)
{
    const struct feeder_column *column = &hash->table->columns[i];
    struct cmac_aes128_ctx *cmac = hash->schema->cmac;
    struct feeder_row_id by_key = {.table = column->key_target};
    struct feeder_row_id by_value = {.table = column->value_target};
    size_t n = 0;

    json_pull_require(reader, !column->type.value || json_pull_element(reader, &n));
    const struct feeder_mac of_key =
        add_atom(cmac, column->mac, column->type.key, reader, by_key.uuid);
    struct feeder_mac term = of_key;

    if (column->type.value) {
        json_pull_require(reader, json_pull_element(reader, &n));
        term = add_atom(cmac, of_key, column->type.value, reader, by_value.uuid);
        close_array(reader);
    }
    *element = (struct feeder_element){feeder_mac_value(of_key), feeder_mac_value(term),
                                       (uint32_t)i, (uint32_t)hash->n_elements};
    return !dangles(hash, &by_key) && !dangles(hash, &by_value);
}

static uint64_t *sum_of(struct feeder_row_hash *hash, size_t column)
{
    return hash->table->columns[column].is_new ? &hash->new_sum : &hash->sum;
}

/* The default of such a map is not a bare pair, so any of its elements counts. */
static bool is_default_element(struct feeder_row_hash *hash, size_t i,
                               const struct feeder_element *element)
{
    const struct feeder_column *column = &hash->table->columns[i];
    struct feeder_element other;

    if (!datum_has_default_element(&column->type)) {
        return false;
    }
    struct json_pull reader = json_pull_of_text(
        (struct json_text){column->default_text, strlen(column->default_text)});

    return column->type.value ||
           (read_element(hash, i, &reader, &other) && other.term == element->term);
}

static void add_element(struct feeder_row_hash *hash, size_t i, struct json_pull *reader)
{
    struct feeder_element element;

    if (!read_element(hash, i, reader, &element)) {
        hash->dangling ^= element.term;
        return;
    }
    if (hash->columns[i] != CHANGED) {
        *sum_of(hash, i) += element.term;
        return;
    }
    hash->changes_default |= is_default_element(hash, i, &element);
    hash->elements = gate_reserve(hash->elements, &hash->elements_capacity,
                                  hash->n_elements + 1, sizeof element);
    hash->elements[hash->n_elements++] = element;
}

/* `reader` must read from memory. */
static bool is_set(const struct json_pull *reader)
{
    struct json_pull ahead = *reader;
    size_t n = 0;

    return json_pull_peek(&ahead) == '[' && json_pull_element(&ahead, &n) &&
           json_text_is(json_pull_text(&ahead), "\"set\"");
}

static void add_value(struct feeder_row_hash *hash, size_t i, struct json_pull *reader)
{
    const bool is_map = hash->table->columns[i].type.value != DATUM_NONE;

    if (!is_map && !is_set(reader)) {
        add_element(hash, i, reader);
        return;
    }
    open_tagged(reader, is_map ? "\"map\"" : "\"set\"");
    for (size_t n = 0; json_pull_element(reader, &n);) {
        add_element(hash, i, reader);
    }
    close_array(reader);
}

/* The difference for a column of at most one element is its new value. */
static void add_column(struct feeder_row_hash *hash, size_t i, struct json_pull *reader,
                       bool is_diff)
{
    const bool needs_older = is_diff && hash->table->columns[i].type.max > 1;

    if (needs_older) {
        hash->columns[i] = CHANGED;
    }
    add_value(hash, i, reader);
    if (!needs_older) {
        hash->columns[i] = KNOWN;
    }
}

static void add_default(struct feeder_row_hash *hash, size_t i)
{
    const struct feeder_column *column = &hash->table->columns[i];

    if (column->type.min > 0) {
        struct json_pull reader = json_pull_of_text(
            (struct json_text){column->default_text, strlen(column->default_text)});

        add_value(hash, i, &reader);
    }
}

static void subtract_default(struct feeder_row_hash *hash, size_t i)
{
    const uint64_t before = hash->new_sum;

    hash->columns[i] = KNOWN;
    hash->new_sum = 0;
    add_default(hash, i);
    hash->new_sum = before - hash->new_sum;
}

/*
 * Rows.
 */

void feeder_row_hash_begin(struct feeder_row_hash *hash, const struct feeder_table *table)
{
    hash->table = table;
    hash->sum = hash->new_sum = hash->dangling = 0;
    hash->has_weak_refs = hash->changes_default = false;
    hash->n_elements = 0;
    hash->columns =
        gate_reserve(hash->columns, &hash->columns_capacity, table->n_columns, 1);
    memset(hash->columns, UNSEEN, table->n_columns);
}

bool feeder_row_hash_add(struct feeder_row_hash *hash, struct json_text row, bool is_diff)
{
    OVNHA_AUTO_FREE char *normal = has_optional_escape(row) ? respell(row) : NULL;
    struct json_pull reader =
        json_pull_of_text(normal ? (struct json_text){normal, strlen(normal)} : row);
    struct json_text name;
    uint64_t seen = 0;

    for (size_t n = 0; json_pull_raw_member(&reader, &n, &name);) {
        const struct feeder_column *column = feeder_table_column(hash->table, name);
        const size_t i = column ? (size_t)(column - hash->table->columns) : 0;

        feeder_require_new(&reader, &seen, column ? i : SIZE_MAX);
        if (column && !column->is_ephemeral && hash->columns[i] != KNOWN) {
            add_column(hash, i, &reader, is_diff);
        } else {
            json_pull_require(&reader, column || json_text_is(name, "_uuid") ||
                                           json_text_is(name, "_version"));
            json_pull_text(&reader);
        }
    }
    return !reader.result;
}

static int by_key_then_oldest(const void *a_, const void *b_)
{
    const struct feeder_element *a = a_, *b = b_;

    if (a->key != b->key) {
        return a->key < b->key ? -1 : 1;
    }
    return (a->age < b->age) - (a->age > b->age);
}

/* An element removes an equal one, and otherwise replaces or adds its key. */
static void apply_differences(struct feeder_row_hash *hash)
{
    const struct feeder_element *current = NULL;

    qsort(hash->elements, hash->n_elements, sizeof *hash->elements, by_key_then_oldest);
    for (size_t i = 0; i < hash->n_elements; i++) {
        const struct feeder_element *element = &hash->elements[i];

        current = current && current->term == element->term ? NULL : element;
        if (current && (i + 1 == hash->n_elements || element[1].key != element->key)) {
            *sum_of(hash, current->column) += current->term;
            current = NULL;
        }
    }
}

uint64_t feeder_row_hash_end(struct feeder_row_hash *hash,
                             const uint8_t uuid[DATUM_UUID_SIZE])
{
    const struct feeder_table *table = hash->table;
    uint8_t field[DATUM_UUID_SIZE + sizeof hash->sum];

    for (size_t i = 0; i < table->n_columns; i++) {
        if (hash->columns[i] != KNOWN && !table->columns[i].is_ephemeral) {
            add_default(hash, i);
        }
        if (table->columns[i].is_new && !table->columns[i].is_ephemeral) {
            subtract_default(hash, i);
        }
    }
    if (hash->n_elements > 0) {
        apply_differences(hash);
    }
    const uint64_t sum = htole64(hash->sum + hash->new_sum);

    memcpy(field, uuid, DATUM_UUID_SIZE);
    memcpy(field + DATUM_UUID_SIZE, &sum, sizeof sum);
    return feeder_mac_value(
        feeder_mac_add(hash->schema->cmac, table->mac, field, sizeof field));
}

void feeder_row_hash_free(struct feeder_row_hash *hash)
{
    free(hash->columns);
    free(hash->elements);
    *hash = (struct feeder_row_hash){.schema = hash->schema};
}
