/* SPDX-License-Identifier: Apache-2.0 */
/* A hash table of rows. */
#include "rows.h"

#include <stdlib.h>
#include <string.h>

#include "gate/log.h"

#define FIRST_SLOTS 64

/* Clients can choose UUIDs, so this needs the key as well. */
uint32_t feeder_rows_spread(const struct feeder_rows *rows,
                            const struct feeder_row_id *id)
{
    return (uint32_t)feeder_mac_value(
        feeder_mac_add(rows->schema->cmac, id->table->mac, id->uuid, sizeof id->uuid));
}

/* A bucket is chosen by the low bits, and a table may hold the rows of only one. */
static uint32_t *find_slot(const struct feeder_rows *rows,
                           const struct feeder_row *wanted)
{
    for (size_t i = (size_t)((uint64_t)wanted->spread * rows->n_slots >> 32);; i++) {
        uint32_t *slot = &rows->slots[i & (rows->n_slots - 1)];
        const struct feeder_row *row = *slot ? &rows->row[*slot - 1] : NULL;

        if (!row || (row->table == wanted->table &&
                     memcmp(row->uuid, wanted->uuid, sizeof row->uuid) == 0)) {
            return slot;
        }
    }
}

static void grow(struct feeder_rows *rows)
{
    free(rows->slots);
    for (rows->n_slots = FIRST_SLOTS; rows->n >= rows->n_slots / 2;) {
        rows->n_slots *= 2;
    }
    rows->slots = gate_alloc(rows->n_slots * sizeof *rows->slots);
    for (size_t i = 0; i < rows->n; i++) {
        *find_slot(rows, &rows->row[i]) = (uint32_t)i + 1;
    }
}

static struct feeder_row new_row(const struct feeder_rows *rows,
                                 const struct feeder_row_id *id)
{
    struct feeder_row row = {.spread = feeder_rows_spread(rows, id),
                             .table = (uint16_t)(id->table - rows->schema->tables)};

    memcpy(row.uuid, id->uuid, sizeof row.uuid);
    return row;
}

const struct feeder_row *feeder_rows_find(const struct feeder_rows *rows,
                                          const struct feeder_row_id *id)
{
    const struct feeder_row row = new_row(rows, id);
    const uint32_t slot = rows->n_slots > 0 ? *find_slot(rows, &row) : 0;

    return slot ? &rows->row[slot - 1] : NULL;
}

struct feeder_row *feeder_rows_get(struct feeder_rows *rows,
                                   const struct feeder_row_id *id)
{
    const struct feeder_row row = new_row(rows, id);

    if (rows->n >= rows->n_slots / 2) {
        grow(rows);
    }
    uint32_t *slot = find_slot(rows, &row);

    if (!*slot) {
        rows->row = gate_reserve(rows->row, &rows->capacity, rows->n + 1, sizeof row);
        rows->row[rows->n++] = row;
        *slot = (uint32_t)rows->n;
    }
    return &rows->row[*slot - 1];
}

void feeder_rows_free(struct feeder_rows *rows)
{
    free(rows->row);
    free(rows->slots);
    *rows = (struct feeder_rows){.schema = rows->schema};
}
