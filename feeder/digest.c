/* SPDX-License-Identifier: Apache-2.0 */
/* Hashes the contents of a database as they change. */
#include "digest.h"

#include <stdlib.h>
#include <string.h>

#include "gate/log.h"
#include "store.h"
#include "libovnha/base/cleanup.h"

/* A version that hashes differently needs another key. */
static const uint8_t format[FEEDER_KEY_SIZE] = "ovnha digest 2";

static struct feeder_mac add(struct feeder_digest *digest, struct feeder_mac mac,
                             struct json_text text)
{
    return feeder_mac_add(&digest->cmac, mac, text.bytes, text.length);
}

static void toggle_term(struct feeder_digest *digest, struct feeder_mac term)
{
    for (size_t i = 0; i < sizeof term.block; i++) {
        digest->sum.block[i] ^= term.block[i];
    }
}

void feeder_digest_init(struct feeder_digest *digest, const json_t *schema)
{
    OVNHA_AUTO_FREE char *text =
        gate_check_memory(json_dumps(schema, JSON_COMPACT | JSON_SORT_KEYS));

    cmac_aes128_set_key(&digest->cmac, format);
    digest->sum =
        add(digest, (struct feeder_mac){0}, (struct json_text){text, strlen(text)});
}

static struct feeder_mac term_of_row(struct feeder_digest *digest,
                                     const uint8_t uuid[DATUM_UUID_SIZE],
                                     const struct feeder_table *table)
{
    return feeder_mac_add(&digest->cmac, add(digest, (struct feeder_mac){0}, table->name),
                          uuid, DATUM_UUID_SIZE);
}

static void toggle_value(struct feeder_digest *digest, struct feeder_mac row,
                         const struct feeder_column *column, struct json_text value)
{
    const struct feeder_mac prefix = add(digest, row, column->name);
    struct feeder_elements elements = feeder_elements_of(value);

    for (struct json_text element; feeder_elements_next(&elements, &element);) {
        toggle_term(digest, add(digest, prefix, element));
    }
}

void feeder_digest_toggle(struct feeder_digest *digest,
                          const uint8_t uuid[DATUM_UUID_SIZE],
                          const struct feeder_values *row)
{
    const struct feeder_mac term = term_of_row(digest, uuid, row->table);

    toggle_term(digest, term);
    for (size_t i = 0; i < row->table->n_columns; i++) {
        toggle_value(digest, term, &row->table->columns[i], feeder_values_get(row, i));
    }
}

static bool is_set(const struct feeder_column *column)
{
    return column->type.max > 1 && !column->type.value;
}

bool feeder_digest_needs_old(const struct feeder_values *difference)
{
    for (size_t i = 0; i < difference->table->n_columns; i++) {
        if (difference->given[i].length > 0 && !is_set(&difference->table->columns[i])) {
            return true;
        }
    }
    return false;
}

static void modify_value(struct feeder_digest *digest, struct feeder_mac row,
                         const struct feeder_column *column, struct json_text old,
                         struct json_text change)
{
    struct gate_buffer map = {0};

    if (column->type.max > 1 && column->type.value) {
        (void)feeder_elements_toggle(column, old, change, &map);
        change = feeder_text_of(&map);
    }
    if (!is_set(column)) {
        toggle_value(digest, row, column, old);
    }
    toggle_value(digest, row, column, change);
    gate_buffer_consume(&map, map.length);
}

void feeder_digest_modify(struct feeder_digest *digest,
                          const uint8_t uuid[DATUM_UUID_SIZE],
                          const struct feeder_values *old,
                          const struct feeder_values *difference)
{
    const struct feeder_mac term = term_of_row(digest, uuid, old->table);

    for (size_t i = 0; i < old->table->n_columns; i++) {
        if (difference->given[i].length > 0) {
            modify_value(digest, term, &old->table->columns[i], feeder_values_get(old, i),
                         difference->given[i]);
        }
    }
}
