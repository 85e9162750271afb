/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_FEEDER_LEDGER_H
#define OVNHA_FEEDER_LEDGER_H

#include "row_hash.h"
#include "rows.h"

/* The hashes of the rows that a relay has been sent.  A relay has no database file, so a
 * resume compares these instead. */

/* All zeros is a ledger without a schema.  Must not be copied. */
struct feeder_ledger {
    uint8_t key[FEEDER_KEY_SIZE];
    struct feeder_schema schema;
    struct feeder_rows rows; /* including some that were deleted */
    size_t n_present, n_dangled_at;
    struct feeder_row_hash hash;
};

/* Returns false if `schema` is invalid.  Call feeder_ledger_free() in either case. */
bool feeder_ledger_init(struct feeder_ledger *ledger, json_t *schema);

/* Reads the <table-updates> of RFC 7047 from memory.  The reader fails if they are
 * invalid. */
void feeder_ledger_update(struct feeder_ledger *ledger, struct feeder_reader *reader);

/* Returns the rows that the relay has or may refer to.  The caller frees them, before the
 * ledger. */
struct feeder_rows feeder_ledger_copy(const struct feeder_ledger *ledger);

void feeder_ledger_free(struct feeder_ledger *ledger);

#endif
