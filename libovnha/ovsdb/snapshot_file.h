/* SPDX-License-Identifier: Apache-2.0 */
#ifndef LIBOVNHA_SNAPSHOT_FILE_H
#define LIBOVNHA_SNAPSHOT_FILE_H

#include "row_store.h"

/* Internal: writes a standalone database file as `ovsdb-client backup` does, with the
 * schema and one transaction.  The rows are collected in a temporary file. */

/* The comments of that transaction.  Salvage recognizes a snapshot by their first word,
 * and file verification accepts the second one as a successor of a server's file. */
#define OVNHA_SNAPSHOT_COPY       "produced by ovnha"
#define OVNHA_SNAPSHOT_COMPACTION "compacted by ovnha"

struct ovnha_snapshot {
    json_t *schema;
    const char *comment;
    FILE *rows;
    char table[256]; /* of the last row */
};

/* Borrows `schema`.  Call ovnha_snapshot_close() even after a failure. */
[[nodiscard]] enum ovnha_result ovnha_snapshot_open(struct ovnha_snapshot *snapshot,
                                                    json_t *schema,
                                                    struct ovnha_err *err);
void ovnha_snapshot_close(struct ovnha_snapshot *snapshot);

/* Adds the rows that it visits.  Those of one table must arrive together. */
struct ovnha_row_visitor ovnha_snapshot_visitor(struct ovnha_snapshot *snapshot);

/* Creates or replaces the file, atomically and durably, and keeps its owner and mode.
 * Call it only once. */
[[nodiscard]] enum ovnha_result ovnha_snapshot_write(struct ovnha_snapshot *snapshot,
                                                     const char *path,
                                                     struct ovnha_err *err);

/* All of the above for the rows of a store. */
[[nodiscard]] enum ovnha_result
ovnha_snapshot_of_store(const struct ovnha_row_store *rows, const char *comment,
                        const char *path, struct ovnha_err *err);

#endif
