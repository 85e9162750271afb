/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_FEEDER_SCAN_H
#define OVNHA_FEEDER_SCAN_H

#include "buckets.h"
#include "file.h"
#include "row_hash.h"

/* A weak reference that a row has or once had, as indexes of rows. */
struct feeder_reference {
    uint32_t from, to;
};

struct feeder_references {
    struct feeder_reference *item;
    size_t n, capacity;
};

/* Hashes the rows of a database file, in small steps.  It first finds the history of each
 * row, and then hashes the rows that still exist. */
struct feeder_scan {
    struct feeder_file *file;
    struct feeder_rows *rows;
    const struct feeder_buckets *only;    /* or NULL for all rows */
    size_t n_rows;                        /* that have been hashed */
    struct feeder_references *references; /* to collect, or NULL */

    struct feeder_version *versions;
    size_t n_versions, capacity, n_before_record;
    bool is_hashing;
    size_t next;        /* the row to hash */
    off_t version_at;   /* of the version that is being hashed */
    bool marks_targets; /* of the dangling references that it meets */
    struct json_pull inserts, changes;
    struct feeder_row_hash hash;
};

/* `rows` must be empty.  The arguments must remain valid. */
void feeder_scan_init(struct feeder_scan *scan, struct feeder_file *file,
                      struct feeder_rows *rows, const struct feeder_buckets *only);

/* Returns false at the end, or after a failure: see the file's `result`. */
bool feeder_scan_step(struct feeder_scan *scan);

/* Keeps `n_rows`.  May be called again. */
void feeder_scan_free(struct feeder_scan *scan);

#endif
