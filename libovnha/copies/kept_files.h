/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_COPIES_KEPT_FILES_H
#define OVNHA_COPIES_KEPT_FILES_H

#include <limits.h>
#include <stdint.h>
#include <time.h>

#include <ovnha/aside_store.h>
#include <ovnha/database.h>

/* The database files that a node keeps, below the resource's durable directory:
 *
 *   preserved    aside/DB-GENERATION-TIME.db                    (ovnha/aside.h)
 *   previous     previous/DB.SERIES-NUMBER.TIME....db           (previous.h)
 *   quarantine   quarantine/BASENAME.TIME[.REASON].db
 *   conversion   aside/DB-before-conversion-VERSION-TIME.db
 *
 * A file that has not reached its store yet is a hard link beside the database file. */

enum ovnha_kept_store {
    OVNHA_KEPT_PRESERVED,
    OVNHA_KEPT_PREVIOUS,
    OVNHA_KEPT_QUARANTINE,
    OVNHA_KEPT_CONVERSION,
};

/* Suffixes of the database's path: its file before a possible conversion, and a file that
 * has appeared there under a running server. */
#define OVNHA_KEPT_BEFORE_START ".ovnha-before"
#define OVNHA_KEPT_FOREIGN      ".ovnha-foreign"

/* The start of the name of a hard link that retains a database's file beyond a
 * compaction; a format for the name of the database. */
#define OVNHA_KEPT_PIN_PREFIX "ovnha-previous.%s."

#define OVNHA_KEPT_TIME_FORMAT "%Y%m%dT%H%M%SZ"

struct ovnha_kept_file {
    enum ovnha_kept_store store;
    const struct ovnha_database *database;
    char path[PATH_MAX];
    char reason[16]; /* one word; "unknown" for a quarantined file of 0.3.0 */
    char name[OVNHA_ASIDE_NAME_SIZE]; /* for "ovnha salvage", or "" */
    time_t time;
    uint64_t size; /* in bytes */
};

struct ovnha_kept_list {
    size_t n;
    struct ovnha_kept_file *file; /* oldest first; free() */
};

const char *ovnha_kept_store_to_str(enum ovnha_kept_store store);

/* Adds the files of all stores to 'list', which starts as all zeros.  'aside' names the
 * resource's directory "aside" and its database files; 'previous' and 'quarantine' are
 * directories.  After a failure, 'list' has the files of the stores that could be read.
 */
enum ovnha_result ovnha_kept_list_all(const struct ovnha_aside_store *aside,
                                      const char *previous, const char *quarantine,
                                      struct ovnha_kept_list *list,
                                      struct ovnha_err *err) OVNHA_MUST_USE;

/* Adds the files of 'database' in the 'directory' of the quarantine or conversion store.
 * A directory that does not exist is empty. */
enum ovnha_result ovnha_kept_list_store(enum ovnha_kept_store store,
                                        const char *directory,
                                        const struct ovnha_database *database,
                                        struct ovnha_kept_list *list,
                                        struct ovnha_err *err) OVNHA_MUST_USE;

/* Formats a time for the name of a new file.  It is later than those in 'list', so that
 * names are unique and keep their order if the clock is set back. */
void ovnha_kept_stamp(const struct ovnha_kept_list *list, time_t now,
                      char stamp[OVNHA_ASIDE_TIME_SIZE]);

#endif
