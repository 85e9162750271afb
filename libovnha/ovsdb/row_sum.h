/* SPDX-License-Identifier: Apache-2.0 */
#ifndef LIBOVNHA_ROW_SUM_H
#define LIBOVNHA_ROW_SUM_H

#include <stdint.h>

#include <ovnha/tail.h>

/* Internal: the digests of <ovnha/tail.h>, one row at a time.  Daemons of all versions
 * compare them, so they must not change. */

struct ovnha_row_sum {
    bool is_all; /* otherwise the order of the rows counts */
    size_t n;
    uint64_t sum;
};

struct ovnha_row_sum ovnha_row_sum_begin(bool is_all);
/* `row` is NULL for a listed row that does not exist.  Removes the columns of `row` that
 * differ between servers. */
void ovnha_row_sum_add(struct ovnha_row_sum *sum, const char *table, json_t *row);
void ovnha_row_sum_format(const struct ovnha_row_sum *sum,
                          char digest[OVNHA_TAIL_DIGEST_SIZE]);

/* A hash that can be added to others. */
uint64_t ovnha_row_sum_term(uint64_t seed, const json_t *json);

#endif
