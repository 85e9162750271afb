/* SPDX-License-Identifier: Apache-2.0 */
/* Sums the hashes in each bucket. */
#include "buckets.h"

#include <endian.h>

#include "gate/log.h"

uint64_t *feeder_buckets_sum(const struct feeder_buckets *set,
                             const struct feeder_rows *rows)
{
    uint64_t *sums = gate_alloc(set->n * sizeof *sums);

    for (size_t i = 0; i < rows->n; i++) {
        const struct feeder_row *row = &rows->row[i];

        if (row->is_present) {
            sums[feeder_bucket_of(set, row->spread)] += row->hash;
        }
    }
    for (size_t i = 0; i < set->n; i++) {
        sums[i] = htole64(sums[i]);
    }
    return sums;
}
