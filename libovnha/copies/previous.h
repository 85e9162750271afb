/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_COPIES_PREVIOUS_H
#define OVNHA_COPIES_PREVIOUS_H

#include "kept_files.h"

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

#define OVNHA_PREVIOUS_MAX        5                            /* files per database */
#define OVNHA_PREVIOUS_BYTES      (UINT64_C(64) * 1024 * 1024) /* per database */
#define OVNHA_PREVIOUS_SERIES_GAP 300
#define OVNHA_PREVIOUS_PROTECTED  604800 /* seconds: one week */

/* The functions of their row in kept_files.h.  The time of a file is that of the resync
 * that replaced its contents. */
bool ovnha_previous_parse(const char *name, struct ovnha_kept_file *file);
void ovnha_previous_name_next(const struct ovnha_kept_list *list, const char *directory,
                              struct ovnha_kept_file *file);

/* Marks the files that are retained within the budget.  A database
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
void ovnha_previous_retain(struct ovnha_kept_list *list,
                           const struct ovnha_kept_limits *limits);

#endif
