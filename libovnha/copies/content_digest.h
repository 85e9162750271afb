/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_COPIES_CONTENT_DIGEST_H
#define OVNHA_COPIES_CONTENT_DIGEST_H

#include <stdint.h>

#include <jansson.h>

/* An order-independent digest of one table, and the comparison of two of them.  No I/O.
 *
 * Rows fall into buckets by UUID.  A bucket's digest is the sum of the hashes of its
 * values, so an update changes it without the rows being stored.  The hash detects
 * accidents, not attacks.
 *
 * A window is the time from one barrier to the next.  doc/development/protocol.md
 * explains why a bucket that did not change in a window must be equal on all servers. */

#define OVNHA_DIGEST_BUCKETS 256

/* Initialize to zero; release with ovnha_digest_begin_window(). */
struct ovnha_digest {
    uint64_t sum[OVNHA_DIGEST_BUCKETS];
    uint64_t rewritten[OVNHA_DIGEST_BUCKETS]; /* the part that `rewritten_rows` add */
    bool changed[OVNHA_DIGEST_BUCKETS];       /* during this window */
    json_t *rewritten_rows;                   /* UUIDs modified during this window */
    int64_t n_rows;
};

/* Applies a <row-update> of RFC 7047, 4.1.6: `old` is NULL for an insertion, `row` for a
 * deletion.  Columns that start with an underscore count as a change but are not hashed.
 */
void ovnha_digest_update(struct ovnha_digest *digest, const char *uuid, json_t *old,
                         json_t *row);

/* Takes some `elements` of a row's set or map out of the sums, without a change. */
void ovnha_digest_exclude(struct ovnha_digest *digest, const char *uuid,
                          const char *column, const json_t *elements);

void ovnha_digest_begin_window(struct ovnha_digest *digest);

/* A JSON string that describes every bucket if `detailed`, otherwise the whole table. */
json_t *ovnha_digest_to_json(const struct ovnha_digest *digest, bool detailed);

enum ovnha_digest_verdict {
    OVNHA_DIGEST_UNDECIDED,
    OVNHA_DIGEST_EQUAL,
    OVNHA_DIGEST_DIFFERENT,
};

/* What the barriers so far have shown about one table.  Initialize to zero. */
struct ovnha_digest_comparison {
    enum ovnha_digest_verdict verdict;
    bool equal[OVNHA_DIGEST_BUCKETS];
};

/* Takes in the strings that two servers produced at the same barrier.  `whole_window` is
 * false at the first barrier, where a difference proves nothing.  Strings that are NULL
 * or malformed decide nothing. */
void ovnha_digest_compare(struct ovnha_digest_comparison *comparison, const char *active,
                          const char *replica, bool whole_window);

#endif
