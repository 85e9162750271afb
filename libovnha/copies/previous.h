/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_COPIES_PREVIOUS_H
#define OVNHA_COPIES_PREVIOUS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <time.h>

#include <ovnha/err.h>
#include <ovnha/record.h>

/* Previous files: what a database held before each of its last resyncs.
 *
 * They are kept regardless of the replication record and of any comparison, as a defence
 * against errors in either.  Each is a standalone database file in RESOURCE/previous
 * below the durable directory.  Its name holds all of its metadata:
 *
 *   DB.SERIES-NUMBER.TIME.ROWS.GENERATION.db
 *
 * A series is a run of resyncs less than OVNHA_PREVIOUS_SERIES_GAP seconds apart.  Series
 * and number order the files even if the clock is set back. */

#define OVNHA_PREVIOUS_MAX         5                            /* files per database */
#define OVNHA_PREVIOUS_BYTES       (UINT64_C(64) * 1024 * 1024) /* per database */
#define OVNHA_PREVIOUS_SERIES_GAP  300
#define OVNHA_PREVIOUS_PROTECTED   604800 /* seconds: one week */
#define OVNHA_PREVIOUS_PATH_SIZE   512
#define OVNHA_PREVIOUS_ENTRIES_MAX 64

struct ovnha_previous_file {
    char db[16]; /* short name, such as "nb" */
    char path[OVNHA_PREVIOUS_PATH_SIZE];
    uint64_t size; /* in bytes */
    uint64_t rows;
    time_t time;                      /* of the resync that replaced these contents */
    char generation[OVNHA_UUID_SIZE]; /* "" if the database had no marker */
    unsigned series, number;
};

struct ovnha_previous_list {
    size_t n;
    struct ovnha_previous_file file[OVNHA_PREVIOUS_ENTRIES_MAX];
};

/* Lists the files in 'directory' by database, oldest first.  A directory that does not
 * exist is empty. */
enum ovnha_result ovnha_previous_list(const char *directory,
                                      struct ovnha_previous_list *list,
                                      struct ovnha_err *err) OVNHA_MUST_USE;

/* Adds 'file' to 'list' as the newest of its database and fills in its series, number
 * and path.  Does not touch the disk.  Returns false if the list is full. */
bool ovnha_previous_append(struct ovnha_previous_list *list, const char *directory,
                           struct ovnha_previous_file *file);

/* Sets 'keep[i]' for the files that are retained within 'budget' bytes.  A database
 * has at most OVNHA_PREVIOUS_MAX files, which take at most OVNHA_PREVIOUS_BYTES or twice
 * the size of its largest one.  In order of priority:
 *
 *   1. the file with the most rows, if the newest file has over 10% fewer;
 *   2. the newest file;
 *   3. the file that was followed by the largest drop in the number of rows;
 *   4. the first file of each series, latest series first;
 *   5. the other files, latest series first and oldest first within a series.
 *
 * Rules 1 and 3 apply for OVNHA_PREVIOUS_PROTECTED seconds. */
void ovnha_previous_select(const struct ovnha_previous_list *list, uint64_t budget,
                           time_t now, bool keep[OVNHA_PREVIOUS_ENTRIES_MAX]);

#endif
