/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_FILE_INTEGRITY_H
#define OVNHA_AGENT_HOST_FILE_INTEGRITY_H

#include "agent/base/context.h"
#include "database_file.h"
#include "file_notes.h"

/* Decides whether a database file is damaged.
 *
 * The file alone cannot tell a torn last write from a truncation, or show that a whole
 * record is gone.  The notes (file_notes.h) can: they name the last record that was
 * verified on disk, and everything up to it must still be readable. */

enum ovnha_integrity {
    OVNHA_INTEGRITY_INTACT,
    OVNHA_INTEGRITY_TORN,    /* only writes that were never synced can be missing */
    OVNHA_INTEGRITY_DAMAGED, /* ovsdb-server would lose data that was on disk */
};

struct ovnha_integrity_verdict {
    enum ovnha_integrity integrity;
    off_t offset;        /* ovsdb-server reads no further than this */
    bool tail_has_data;  /* what follows is more than an incomplete record */
    bool is_outdated;    /* it is readable, but lacks the noted record */
    bool is_replaced;    /* it is not known to continue the noted file */
    bool ends_as_noted;  /* the checkpoint covers its last record */
    bool is_unreadable;  /* the disk reported an error, which may be transient */
    const char *problem; /* static string, such as "checksum mismatch" */
};

/* Pure.  'file', which has 'inode', was scanned for 'note->last' and 'noted->chain'.  An
 * outdated or replaced file can be intact. */
struct ovnha_integrity_verdict
ovnha_integrity_judge(const struct ovnha_database_file *file, uint64_t inode,
                      const struct ovnha_file_note *note,
                      const struct ovnha_file_identity *noted);

/* Reads the notes and then the file of database 'i' through 'log', whose 'fd' and 'size'
 * are set here.  A file that does not exist is intact.  Does not log. */
struct ovnha_integrity_verdict ovnha_integrity_check(const struct ovnha_context *context,
                                                     size_t i, struct ovnha_db_log *log);

/* The same while the server runs, when only its latest write can be unfinished and an
 * outdated file is damaged too.  Returns whether it is damaged, after a second check. */
bool ovnha_integrity_check_running(const struct ovnha_context *context, size_t i,
                                   struct ovnha_db_log *log,
                                   struct ovnha_integrity_verdict *verdict);

#endif
