/* SPDX-License-Identifier: Apache-2.0 */
/* Adds up rows to the digest of a switchover. */
#include "row_sum.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "libovnha/base/cleanup.h"
#include "libovnha/base/hash.h"

/* The finalizer of MurmurHash3.  Without it, two rows that swap their last values could
 * have the same sum. */
static uint64_t mix(uint64_t hash)
{
    hash = (hash ^ (hash >> 33U)) * UINT64_C(0xff51afd7ed558ccd);
    hash = (hash ^ (hash >> 33U)) * UINT64_C(0xc4ceb9fe1a85ec53);
    return hash ^ (hash >> 33U);
}

static uint64_t hash_json(uint64_t seed, const json_t *json)
{
    OVNHA_AUTO_FREE char *text =
        json_dumps(json, JSON_COMPACT | JSON_SORT_KEYS | JSON_ENCODE_ANY);
    const uint64_t hash = hash_text(seed, text ? text : "");

    return hash;
}

uint64_t ovnha_row_sum_term(uint64_t seed, const json_t *json)
{
    return mix(hash_json(seed, json));
}

struct ovnha_row_sum ovnha_row_sum_begin(bool is_all)
{
    return (struct ovnha_row_sum){.is_all = is_all, .sum = is_all ? 0 : HASH_EMPTY};
}

/* Each server has its own _version, and its own state of each Connection. */
void ovnha_row_sum_add(struct ovnha_row_sum *sum, const char *table, json_t *row)
{
    json_object_del(row, "_version");
    if (strcmp(table, "Connection") == 0) {
        json_object_del(row, "is_connected");
        json_object_del(row, "status");
    }
    if (sum->is_all) {
        sum->sum += ovnha_row_sum_term(hash_text(HASH_EMPTY, table), row);
    } else {
        sum->sum =
            hash_text(row ? hash_json(sum->sum, row) : hash_text(sum->sum, "gone"), "\n");
    }
    sum->n++;
}

void ovnha_row_sum_format(const struct ovnha_row_sum *sum,
                          char digest[OVNHA_TAIL_DIGEST_SIZE])
{
    snprintf(digest, OVNHA_TAIL_DIGEST_SIZE, "%s%zu-%016" PRIx64,
             sum->is_all ? "all " : "", sum->n, sum->sum);
}
