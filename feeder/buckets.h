/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_FEEDER_BUCKETS_H
#define OVNHA_FEEDER_BUCKETS_H

#include <limits.h>

#include "rows.h"

/* Rows are compared in buckets first: only those of a bucket whose sums of hashes differ
 * are compared one by one. */

#define FEEDER_MAX_BUCKETS 16384

/* A set of buckets. */
struct feeder_buckets {
    size_t n; /* the number of all buckets: a power of 2, at least CHAR_BIT */
    uint8_t bits[FEEDER_MAX_BUCKETS / CHAR_BIT];
};

static inline size_t feeder_bucket_of(const struct feeder_buckets *set, uint32_t spread)
{
    return spread & (set->n - 1);
}

static inline bool feeder_buckets_have(const struct feeder_buckets *set, size_t bucket)
{
    return set->bits[bucket / CHAR_BIT] >> bucket % CHAR_BIT & 1;
}

static inline void feeder_buckets_put(struct feeder_buckets *set, size_t bucket, bool in)
{
    const unsigned bit = 1U << bucket % CHAR_BIT;
    uint8_t *byte = &set->bits[bucket / CHAR_BIT];

    *byte = (uint8_t)(in ? *byte | bit : *byte & ~bit);
}

/* Returns `n` sums of the hashes of the rows in the file, in little-endian byte order.
 * The caller frees them. */
uint64_t *feeder_buckets_sum(const struct feeder_buckets *set,
                             const struct feeder_rows *rows);

#endif
