/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_FEEDER_ROWS_H
#define OVNHA_FEEDER_ROWS_H

#include "schema.h"

/* What is known about each row.  The values stay in files. */

struct feeder_row_id {
    const struct feeder_table *table;
    uint8_t uuid[DATUM_UUID_SIZE];
};

/* What a resume has found out. */
struct feeder_findings {
    bool is_listed : 1;  /* the active server's file had the same hash */
    bool is_wanted : 1;  /* it must be fetched */
    bool is_fetched : 1; /* `text` is the active server's row, or empty if it has none */
    bool differs : 1;    /* from the row in the file */
    bool is_written : 1; /* the replica has written it */
    bool has_weak_refs : 1; /* in `text` */
    bool has_dangling : 1;  /* so the replica may or may not write it */
};

struct feeder_row {
    uint8_t uuid[DATUM_UUID_SIZE];
    uint64_t hash;
    union {
        struct json_extent text; /* in the spool, or in the ledger */
        off_t inserted_at;       /* while the file is read: the offset of that record */
    };
    uint32_t spread;  /* a hash of the UUID, which selects the bucket */
    uint32_t history; /* used while the file is read, and by the ledger */
    uint16_t table;
    bool is_present : 1;     /* in the file, or in the ledger */
    bool has_new_values : 1; /* in columns that the active server lacks */
    bool is_uncertain : 1;   /* servers can load different values from the file */
    bool is_dangled_at : 1;  /* the replica may have a dangling weak reference to it */
    bool is_unhashed : 1;    /* in the ledger: `hash` is out of date */
    struct feeder_findings found;
};

/* Initialize `schema` and leave the rest zero. */
struct feeder_rows {
    const struct feeder_schema *schema;
    struct feeder_row *row; /* moves when a row is added */
    size_t n, capacity;
    uint32_t *slots; /* an index into `row` plus 1, or 0 */
    size_t n_slots;
};

uint32_t feeder_rows_spread(const struct feeder_rows *rows,
                            const struct feeder_row_id *id);

/* Adds the row if it is unknown. */
struct feeder_row *feeder_rows_get(struct feeder_rows *rows,
                                   const struct feeder_row_id *id);

/* Returns NULL if it is unknown. */
const struct feeder_row *feeder_rows_find(const struct feeder_rows *rows,
                                          const struct feeder_row_id *id);

void feeder_rows_free(struct feeder_rows *rows);

/* Whether the active server has the row, once the differences are final. */
static inline bool feeder_row_will_exist(const struct feeder_row *row)
{
    return row->found.is_fetched ? row->text.length > 0 : row->is_present;
}

static inline const struct feeder_table *feeder_rows_table(const struct feeder_rows *rows,
                                                           const struct feeder_row *row)
{
    return &rows->schema->tables[row->table];
}

#endif
