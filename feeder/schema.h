/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_FEEDER_SCHEMA_H
#define OVNHA_FEEDER_SCHEMA_H

#include <jansson.h>

#include "libovnha/ovsdb/datum.h"
#include "libovnha/ovsdb/json_pull.h"
#include "mac.h"

/* The tables and columns of a database file, prepared for hashing with one key. */

struct feeder_column {
    struct json_text name;
    struct datum_type type;
    struct feeder_mac mac; /* of the name */
    /* The tables that its keys and values refer to weakly, or NULL. */
    const struct feeder_table *key_target, *value_target;
    bool is_ephemeral;
    bool is_new;            /* the active server's schema lacks it */
    char default_text[128]; /* as JSON */
};

struct feeder_table {
    struct json_text name;
    struct feeder_mac mac; /* of the name */
    struct feeder_column *columns;
    size_t n_columns;
    bool is_new;        /* the active server's schema lacks it */
    bool has_ephemeral; /* the files do not have all of its values */
    bool is_weak_target;
    bool can_reset; /* a server accepts the default value of each new column */
};

/* The names are null-terminated, and belong to `json`. */
struct feeder_schema {
    json_t *json;
    struct cmac_aes128_ctx *cmac;
    struct feeder_table *tables;
    size_t n_tables;
    bool has_new; /* columns, which the active server lacks */
};

/* `active` is the active server's schema, which is `json` on the active node.  Returns
 * false if `json` is invalid.  Call feeder_schema_free() in either case. */
bool feeder_schema_init(struct feeder_schema *schema, json_t *json, json_t *active,
                        const uint8_t key[FEEDER_KEY_SIZE]);
void feeder_schema_free(struct feeder_schema *schema);

/* These return NULL for an unknown name. */
const struct feeder_table *feeder_schema_table(const struct feeder_schema *schema,
                                               struct json_text name);
const struct feeder_column *feeder_table_column(const struct feeder_table *table,
                                                struct json_text name);

/* Refuses a second member with one name.  A server never writes one, and would load only
 * the last.  `i` is the index of the table or column; OVN's schemas have fewer than 64.
 */
static inline bool feeder_require_new(struct json_pull *reader, uint64_t *seen, size_t i)
{
    const uint64_t before = *seen;

    *seen |= i < 64 ? (uint64_t)1 << i : 0;
    return json_pull_require(reader, i >= 64 || *seen != before);
}

#endif
