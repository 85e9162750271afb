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

static bool mark_if_missing(void *aux, const struct feeder_row_id *id)
{
    struct feeder_ledger *ledger = aux;
    struct feeder_row *target = feeder_rows_get(&ledger->rows, id);

    ledger->n_dangled_at += !target->is_present && !target->is_dangled_at;
    target->is_dangled_at |= !target->is_present;
    return !target->is_present;
}

/* Returns whether the row was deleted.  "new" has all columns, even if only one has
 * changed. */
static bool update_row(struct feeder_ledger *ledger, const struct feeder_row_id *id,
                       struct feeder_reader *reader)
{
    struct feeder_text name;
    bool is_present = false;
    uint64_t hash = 0;

    for (size_t n = 0; feeder_reader_member(reader, &n, &name);) {
        const bool is_new = feeder_text_is(name, "new");
        const struct feeder_text text = feeder_reader_value(reader);

        if (is_new) {
            feeder_row_hash_begin(&ledger->hash, id->table);
            feeder_reader_require(reader,
                                  feeder_row_hash_add(&ledger->hash, text, false));
            hash = feeder_row_hash_end(&ledger->hash, id->uuid);
            is_present = true;
        }
    }
    struct feeder_row *row = feeder_rows_get(&ledger->rows, id);

    ledger->n_present += (size_t)is_present - row->is_present;
    row->is_present = is_present;
    row->is_uncertain = is_present && ledger->hash.dangling;
    row->hash = hash;
    return !is_present;
}

/* Returns whether the updates delete a row that weak references can lead to. */
static bool update_rows(struct feeder_ledger *ledger, struct feeder_reader *reader)
{
    struct feeder_tables tables = {0};
    bool deletes_target = false;

    while (feeder_tables_next(&tables, reader, &ledger->schema)) {
        deletes_target |=
            update_row(ledger, &tables.id, reader) && tables.id.table->is_weak_target;
    }
    return deletes_target;
}

/* A relay gets a dangling reference only with the deletion of its target, which may come
 * later in the same updates. */
void feeder_ledger_update(struct feeder_ledger *ledger, struct feeder_reader *reader)
{
    struct feeder_reader again = *reader;

    if (update_rows(ledger, reader)) {
        ledger->hash.dangles = mark_if_missing;
        ledger->hash.aux = ledger;
        (void)update_rows(ledger, &again);
        ledger->hash.dangles = NULL;
    }
    if (ledger->rows.n > 2 * ledger->n_present + ledger->n_dangled_at + SPARE_ROWS) {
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

        if (row->is_present || row->is_dangled_at) {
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
