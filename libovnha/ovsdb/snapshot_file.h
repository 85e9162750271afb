/* SPDX-License-Identifier: Apache-2.0 */
#ifndef LIBOVNHA_SNAPSHOT_FILE_H
#define LIBOVNHA_SNAPSHOT_FILE_H

#include "row_stream.h"

/* Internal: writes a standalone database file as `ovsdb-client backup` does, with the
 * schema and one transaction.  The rows are collected in a temporary file. */

struct ovnha_snapshot {
    FILE *rows;
    char table[256]; /* of the last row */
};

/* Call ovnha_snapshot_close() even after a failure. */
enum ovnha_result ovnha_snapshot_open(struct ovnha_snapshot *snapshot,
                                      struct ovnha_err *err) OVNHA_MUST_USE;
void ovnha_snapshot_close(struct ovnha_snapshot *snapshot);

/* Adds the rows that it visits.  Those of one table must arrive together. */
struct ovnha_row_visitor ovnha_snapshot_visitor(struct ovnha_snapshot *snapshot);

/* Creates or replaces the file, atomically and durably.  Call it only once. */
enum ovnha_result ovnha_snapshot_write(struct ovnha_snapshot *snapshot, json_t *schema,
                                       const char *path,
                                       struct ovnha_err *err) OVNHA_MUST_USE;

#endif
