/* SPDX-License-Identifier: Apache-2.0 */
#ifndef LIBOVNHA_CONTENT_H
#define LIBOVNHA_CONTENT_H

#include <inttypes.h>
#include <stdio.h>

#include <ovnha/marks.h>

#include "libovnha/base/hash.h"

/* Internal.  As ovnha_content_query(), but for every root table in the schema of the
 * database file at `path`.  Falls back to that function if the schema is unreadable. */
json_t *ovnha_content_query_all(const struct ovnha_database *database, const char *path);

/* The same without columns.  The server merges equal rows, so the reply has at most one
 * for each table, and shows only whether the database is populated. */
static inline json_t *ovnha_content_query_any(const struct ovnha_database *database,
                                              const char *path)
{
    json_t *operations = ovnha_content_query_all(database, path);

    for (size_t i = 0; i < json_array_size(operations); i++) {
        json_array_clear(json_object_get(json_array_get(operations, i), "columns"));
    }
    return operations;
}

/* The summary of ovnha_content_read(), one row at a time.  Initialize with zeros. */
struct ovnha_content_sum {
    size_t n;
    uint64_t sum;
};

static inline void ovnha_content_add(struct ovnha_content_sum *sum, const char *uuid)
{
    sum->n++;
    sum->sum += uuid ? hash_text(HASH_EMPTY, uuid) : 0;
}

static inline void ovnha_content_format(const struct ovnha_content_sum *sum,
                                        char content[OVNHA_CONTENT_SIZE])
{
    snprintf(content, OVNHA_CONTENT_SIZE, "%zu-%016" PRIx64, sum->n, sum->sum);
}

#endif
