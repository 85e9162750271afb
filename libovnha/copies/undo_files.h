/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_COPIES_UNDO_FILES_H
#define OVNHA_COPIES_UNDO_FILES_H

#include <stddef.h>
#include <stdint.h>
#include <time.h>

#include <ovnha/err.h>

/* The undo history of a node: whole Northbound files that a compaction has replaced,
 * named nb.NUMBER.db.  Each begins with a snapshot, so none depends on an older one. */

#define OVNHA_UNDO_DATABASE  "nb"
#define OVNHA_UNDO_NAME      OVNHA_UNDO_DATABASE ".%08lu.db"
#define OVNHA_UNDO_FILES_MAX 256
#define OVNHA_UNDO_BYTES_MAX (UINT64_C(1) << 30)

struct ovnha_undo_file {
    unsigned long number;
    time_t time;   /* when it was stored, which is after its last transaction */
    uint64_t size; /* in bytes */
};

struct ovnha_undo_files {
    size_t n;
    struct ovnha_undo_file *file; /* oldest first; free() */
};

/* A directory that does not exist is empty. */
enum ovnha_result ovnha_undo_files_list(const char *directory,
                                        struct ovnha_undo_files *list,
                                        struct ovnha_err *err) OVNHA_MUST_USE;

/* How many of the oldest files must go, so that the others are no older than `oldest` and
 * fit into `budget` bytes and the limits above. */
size_t ovnha_undo_files_excess(const struct ovnha_undo_files *list, time_t oldest,
                               uint64_t budget);

#endif
