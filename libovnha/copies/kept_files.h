/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_COPIES_KEPT_FILES_H
#define OVNHA_COPIES_KEPT_FILES_H

#include <limits.h>
#include <stdint.h>
#include <time.h>

#include <ovnha/aside_store.h>
#include <ovnha/database.h>
#include <ovnha/record.h>

/* The database files that a node keeps, below the resource's durable directory:
 *
 *   preserved    aside/DB-GENERATION-TIME.db                    (ovnha/aside.h)
 *   previous     previous/DB.SERIES-NUMBER.TIME....db           (previous.h)
 *   quarantine   quarantine/BASENAME.TIME[.REASON].db
 *   conversion   aside/DB-before-conversion-VERSION-TIME.db
 *   undo         undo/nb.NUMBER.db
 *
 * A file that has not reached its store yet is a hard link beside the database file. */

enum ovnha_kept_store {
    OVNHA_KEPT_PRESERVED,
    OVNHA_KEPT_PREVIOUS,
    OVNHA_KEPT_QUARANTINE,
    OVNHA_KEPT_CONVERSION,
    OVNHA_KEPT_UNDO,
    OVNHA_KEPT_N_STORES,
};

/* The undo history has whole Northbound files that a compaction has replaced.  Each
 * begins with a snapshot, so none depends on an older one. */
#define OVNHA_UNDO_DATABASE "nb"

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
    char path[OVNHA_ASIDE_PATH_SIZE];
    char reason[16]; /* one word; "unknown" for a quarantined file of 0.3.0 */
    char name[OVNHA_ASIDE_NAME_SIZE]; /* for "ovnha salvage", or "" */
    time_t time;
    uint64_t size;                    /* in bytes */
    uint64_t marked_size;             /* of a hard link whose file may grow; or 0 */
    unsigned long series, number;     /* order the files even if the clock is set back */
    uint64_t rows;                    /* of a previous file */
    char generation[OVNHA_UUID_SIZE]; /* of a previous file; "" without a marker */
    bool is_retained;                 /* set by the store's `retain` */
};

/* Starts as all zeros. */
struct ovnha_kept_list {
    size_t n;
    struct ovnha_kept_file *file; /* free() */
};

struct ovnha_kept_limits {
    uint64_t budget; /* in bytes */
    time_t now;
    int64_t undo_history_ms;
};

/* A store.  agent/state/kept_directory.h has its directory. */
struct ovnha_kept_kind {
    const char *name;
    /* Fills in `file`, which has a database.  Other names are never deleted. */
    bool (*parse)(const char *name, struct ovnha_kept_file *file);
    /* Sets the path of `file`, which is to follow those in `list`. */
    void (*name_next)(const struct ovnha_kept_list *list, const char *directory,
                      struct ovnha_kept_file *file);
    unsigned share; /* uses at most this fraction of the spare space; 0: no such limit */
    /* Marks the files to keep.  NULL if they are deleted only after a review. */
    void (*retain)(struct ovnha_kept_list *list, const struct ovnha_kept_limits *limits);
};

extern const struct ovnha_kept_kind ovnha_kept_kinds[OVNHA_KEPT_N_STORES];

/* Calls `visit` for each name in `directory` until it returns false, which means that it
 * has no memory.  A directory that does not exist is empty. */
[[nodiscard]] enum ovnha_result
ovnha_kept_read(const char *directory, bool (*visit)(const char *name, void *aux),
                void *aux, struct ovnha_err *err);

/* Adds the files in the `directory` of `store`, which is not that of the preserved
 * databases.  `database` is NULL for all databases. */
[[nodiscard]] enum ovnha_result
ovnha_kept_list_store(enum ovnha_kept_store store, const char *directory,
                      const struct ovnha_database *database, struct ovnha_kept_list *list,
                      struct ovnha_err *err);

/* Inserts `file`, by database and oldest first.  Returns false without memory. */
bool ovnha_kept_insert(struct ovnha_kept_list *list, const struct ovnha_kept_file *file);

/* The same with the size on disk, and the time on disk if `file` has none.  Skips a file
 * that does not exist. */
bool ovnha_kept_insert_found(struct ovnha_kept_list *list, struct ovnha_kept_file *file);

uint64_t ovnha_kept_bytes(const struct ovnha_kept_list *list);

/* Returns the text after a time in a name, or NULL. */
const char *ovnha_kept_parse_time(const char *text, time_t *time);

/* Formats a time for the name of a new file.  It is later than those in 'list', so that
 * names are unique and keep their order if the clock is set back. */
void ovnha_kept_stamp(const struct ovnha_kept_list *list, time_t now,
                      char stamp[OVNHA_ASIDE_TIME_SIZE]);

#endif
