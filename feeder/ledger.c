/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps a hash of each row of a relay. */
#include "ledger.h"

#include <string.h>

#include "tables.h"

/* Deleted rows are forgotten when they outnumber the others by this many. */
#define SPARE_ROWS 100

bool feeder_ledger_init(struct feeder_ledger *ledger, json_t *schema)
{
    feeder_mac_new_key(ledger->key);
    ledger->rows.schema = ledger->hash.schema = &ledger->schema;
    return feeder_schema_init(&ledger->schema, schema, schema, ledger->key);
}

/* "new" has all columns, even if only one has changed. */
static void update_row(struct feeder_ledger *ledger, const struct feeder_row_id *id,
                       struct feeder_reader *reader)
{
    struct feeder_row *row = feeder_rows_get(&ledger->rows, id);
    struct feeder_text name;

    ledger->n_present -= row->is_present;
    row->is_present = false;
    for (size_t n = 0; feeder_reader_member(reader, &n, &name);) {
        const bool is_new = feeder_text_is(name, "new");
        const struct feeder_text text = feeder_reader_value(reader);

        if (is_new) {
            feeder_row_hash_begin(&ledger->hash, id->table);
            feeder_reader_require(reader,
                                  feeder_row_hash_add(&ledger->hash, text, false));
            row->hash = feeder_row_hash_end(&ledger->hash, row->uuid);
            row->is_present = true;
        }
    }
    ledger->n_present += row->is_present;
}

void feeder_ledger_update(struct feeder_ledger *ledger, struct feeder_reader *reader)
{
    struct feeder_tables tables = {0};

    while (feeder_tables_next(&tables, reader, &ledger->schema)) {
        update_row(ledger, &tables.id, reader);
    }
    if (ledger->rows.n > 2 * ledger->n_present + SPARE_ROWS) {
        const struct feeder_rows present = feeder_ledger_copy(ledger);

        feeder_rows_free(&ledger->rows);
        ledger->rows = present;
    }
}

struct feeder_rows feeder_ledger_copy(const struct feeder_ledger *ledger)
{
    struct feeder_rows copy = {.schema = &ledger->schema};

    for (size_t i = 0; i < ledger->rows.n; i++) {
        const struct feeder_row *row = &ledger->rows.row[i];
        struct feeder_row_id id = {.table = feeder_rows_table(&ledger->rows, row)};

        if (row->is_present) {
            memcpy(id.uuid, row->uuid, sizeof id.uuid);
            *feeder_rows_get(&copy, &id) = *row;
        }
    }
    return copy;
}

void feeder_ledger_free(struct feeder_ledger *ledger)
{
    feeder_row_hash_free(&ledger->hash);
    feeder_rows_free(&ledger->rows);
    feeder_schema_free(&ledger->schema);
    *ledger = (struct feeder_ledger){0};
}
