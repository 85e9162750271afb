/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_FEEDER_ROW_HASH_H
#define OVNHA_FEEDER_ROW_HASH_H

#include "rows.h"

/* The hash of a row depends on its values, and not on how the records of a file express
 * them.  It is built from a sum with one term for each element of each column, so that
 * differences can be applied without building the values.
 *
 * Ephemeral columns do not count.  Nor does a column that the active server lacks, as
 * long as it has its default value.  Nor does a weak reference that `dangles` rejects. */

typedef bool feeder_dangles_fn(void *aux, const struct feeder_row_id *target);

/* Initialize `schema`, and optionally the next two members, and leave the rest zero.  The
 * memory is kept from row to row. */
struct feeder_row_hash {
    const struct feeder_schema *schema;
    feeder_dangles_fn *dangles;
    void *aux;

    bool has_weak_refs;
    uint64_t dangling; /* not 0 if the history has left a rejected reference in place */
    bool changes_default; /* a difference meets a set that has had its default element */

    const struct feeder_table *table;
    uint64_t sum, new_sum; /* of the common columns, and of the new ones */
    uint8_t *columns;      /* what is known about each */
    size_t columns_capacity;
    struct feeder_element *elements; /* of the columns that have differences */
    size_t n_elements, elements_capacity;
};

void feeder_row_hash_begin(struct feeder_row_hash *hash,
                           const struct feeder_table *table);

/* Adds the row as one record or message has it, the newest first.  `is_diff` is as for
 * "_is_diff" in ovsdb(5).  Returns false if the text is invalid. */
bool feeder_row_hash_add(struct feeder_row_hash *hash, struct json_text row,
                         bool is_diff);

/* Afterwards, `new_sum` is 0 if the new columns have their default values. */
uint64_t feeder_row_hash_end(struct feeder_row_hash *hash,
                             const uint8_t uuid[DATUM_UUID_SIZE]);

void feeder_row_hash_free(struct feeder_row_hash *hash);

#endif
