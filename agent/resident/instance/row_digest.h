/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_INSTANCE_ROW_DIGEST_H
#define OVNHA_AGENT_RESIDENT_INSTANCE_ROW_DIGEST_H

#include <ovnha/deadline.h>
#include <ovnha/tail.h>

/* The digests by which a switchover compares rows (<ovnha/tail.h>), computed
 * one row at a time. */

/* As the only table of a list of rows: all rows of the database. */
#define OVNHA_ROWS_ALL "*"

struct ovnha_row_digest {
    char exact[OVNHA_TAIL_DIGEST_SIZE]; /* as all versions compute it */
    /* Without weak references to rows that do not exist.  A server can keep such a
     * reference, but its replica drops it in a resync.  "" if unknown. */
    char resolved[OVNHA_TAIL_DIGEST_SIZE];
};

bool ovnha_row_digest_equal(const struct ovnha_row_digest *a,
                            const struct ovnha_row_digest *b);

/* Reads `rows`, which is {TABLE: [UUID, ...]} or OVNHA_ROWS_ALL, from the server at
 * `method`, whose database file is `path`.  `columns` is {TABLE: [COLUMN, ...]}, or NULL
 * for all columns.  The database must not change meanwhile. */
[[nodiscard]] enum ovnha_result
ovnha_row_digest_read(const char *method, const char *path, json_t *rows, json_t *columns,
                      struct ovnha_row_digest *digest, ovnha_msec deadline,
                      struct ovnha_err *err);

#endif
