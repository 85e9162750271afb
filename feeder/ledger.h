/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_FEEDER_LEDGER_H
#define OVNHA_FEEDER_LEDGER_H

#include "digest.h"
#include "row_hash.h"
#include "store.h"

/* The rows of a relay, which has no database file, and their hashes for a resume.  The
 * changes of any number of updates collect here, until they are sealed and then sent to
 * the relay as one transaction. */

/* A version of a row is an extent.  If its offset is negative, it is the result of
 * `patches[-offset - 1]`, and its length is that of the row's last whole text. */
struct feeder_patch {
    off_t older; /* the offset of the version that it changes */
    struct json_extent difference;
    size_t cost; /* of it and the older patches, in bytes */
};

/* A row that has changed since the last transaction. */
struct feeder_change {
    uint32_t row; /* its index */
    uint16_t table;
    struct json_extent old;        /* the relay's version; empty if it has none */
    struct json_extent difference; /* if that is the only change, or else empty */
};

/* All zeros is a ledger without a schema.  Must not be copied. */
struct feeder_ledger {
    uint8_t key[FEEDER_KEY_SIZE];
    struct feeder_schema schema;
    struct feeder_store store;
    struct feeder_patch *patches;
    size_t n_patches, patches_capacity;
    struct gate_buffer patched; /* the text of the last patched version that was loaded */
    /* Including some that were deleted.  `text` is a version, and `history` is an index
     * into `changes` plus 1, or 0. */
    struct feeder_rows rows;
    size_t n_present, n_dangled_at, n_uncertain;
    size_t n_bytes; /* of the present rows */
    struct feeder_row_hash hash;
    bool has_digest;
    struct feeder_digest digest;

    struct feeder_change *changes;
    size_t n_changes, changes_capacity;

    const char *problem; /* if not NULL, the ledger can no longer be used */
};

/* Returns false if `schema` is invalid.  Call feeder_ledger_free() in either case. */
bool feeder_ledger_init(struct feeder_ledger *ledger, json_t *schema, bool has_digest);

/* Reads <table-updates> or <table-updates2>. */
void feeder_ledger_update(struct feeder_ledger *ledger, struct json_pull *reader);

/* Inserts or replaces a row.  An empty text deletes it. */
void feeder_ledger_put(struct feeder_ledger *ledger, const struct feeder_row_id *id,
                       struct json_text text);

/* Hashes the changes, and sorts them by table.  No more may be made until
 * feeder_ledger_forget_changes(). */
void feeder_ledger_seal(struct feeder_ledger *ledger);

/* Appends the <row-update2> of a sealed change. */
void feeder_ledger_format(struct feeder_ledger *ledger,
                          const struct feeder_change *change, struct gate_buffer *output);

/* Also frees the space of old texts if the ledger is wasteful. */
void feeder_ledger_forget_changes(struct feeder_ledger *ledger);
bool feeder_ledger_is_wasteful(const struct feeder_ledger *ledger);

/* Call this before a resume: large rows are not hashed after each change. */
void feeder_ledger_finish_hashes(struct feeder_ledger *ledger);

/* Returns the rows that the relay has or may refer to, without their texts.  The caller
 * frees them, before the ledger. */
struct feeder_rows feeder_ledger_copy(const struct feeder_ledger *ledger);

void feeder_ledger_free(struct feeder_ledger *ledger);

#endif
