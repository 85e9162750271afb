/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_FILE_NOTES_H
#define OVNHA_AGENT_HOST_FILE_NOTES_H

#include <stddef.h>

#include <ovnha/continuity.h>
#include <ovnha/err.h>

/* What was last seen on disk of each database file, beside the record: JSON,
 * {DATABASE: {first, last, date, chain, inode, written}}.  One file, so that one write a second
 * does for all. */

/* A file from before 0.3.0 lacks these members.  0 stands for
 * unknown.  In the functions below, 'identities' may be NULL. */
struct ovnha_file_identity {
    uint64_t chain; /* see database_file.h */
    uint64_t inode;
    int64_t written; /* the date of the last record, not counting a compaction */
};

/* A file that is absent, or does not name a database, leaves its note blank.  One that
 * cannot be understood is an error: what it said must not be taken for nothing. */
enum ovnha_result ovnha_file_notes_read(const char *path, const char *const *names,
                                        struct ovnha_file_note *notes,
                                        struct ovnha_file_identity *identities, size_t n,
                                        struct ovnha_err *err) OVNHA_MUST_USE;

/* Durably.  Notes that are blank, and of other databases, stay as they are in the file.
 * Blocks for the disk, and for a second at most while another process writes it. */
enum ovnha_result ovnha_file_notes_write(const char *path, const char *const *names,
                                         const struct ovnha_file_note *notes,
                                         const struct ovnha_file_identity *identities,
                                         size_t n, struct ovnha_err *err) OVNHA_MUST_USE;

/* Replaces an invalid file with these notes.  A valid or missing file is left alone. */
enum ovnha_result ovnha_file_notes_repair(const char *path, const char *const *names,
                                          const struct ovnha_file_note *notes,
                                          const struct ovnha_file_identity *identities,
                                          size_t n, struct ovnha_err *err) OVNHA_MUST_USE;

/* All of them, so that whatever is there will be as good as any. */
enum ovnha_result ovnha_file_notes_forget(const char *path,
                                          struct ovnha_err *err) OVNHA_MUST_USE;

#endif
