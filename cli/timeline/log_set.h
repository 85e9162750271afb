/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_TIMELINE_LOG_SET_H
#define OVNHA_CLI_TIMELINE_LOG_SET_H

#include <sys/types.h>

#include <ovnha/err.h>

#include "events.h"

/* The logs of one timeline.  They are collected first and read oldest first, because an
 * operation may begin in one file and end in the next.
 *
 * A file may be plain text, UTF-16, compressed (gzip, xz, bzip2, zstd, lz4) or a journal
 * file; its content decides, not its name.  Of each log, including its rotated files, the
 * last 256 MiB are read. */

/* Begins as {0}. */
struct ovnha_log_set {
    size_t n;
    struct ovnha_log_source *source;
    off_t limit; /* of each log, in bytes; 0: 256 MiB */
};

/* Adds one file.  Warns on stderr if it has content but no log line. */
enum ovnha_result ovnha_log_set_add_file(struct ovnha_log_set *set, const char *path,
                                         struct ovnha_err *err) OVNHA_MUST_USE;

/* Adds the log at the absolute `path` and its rotated files ("PATH.1",
 * "PATH-20260131.gz"), and warns on stderr about those that cannot be read.  Returns the
 * time of the first line, or INT64_MAX if there is none. */
int64_t ovnha_log_set_add_rotated(struct ovnha_log_set *set, const char *path);

/* Adds the last week of this host's journal, up to the time `until`.  False if it has no
 * such lines or cannot be read. */
bool ovnha_log_set_add_journal(struct ovnha_log_set *set, int64_t until);

/* Calls `visit` for each line, oldest file first.  A line that is too long is empty.
 * `written` is when its file was last changed. */
typedef void ovnha_log_visitor(void *aux, char *line, time_t written);
void ovnha_log_set_visit(struct ovnha_log_set *set, ovnha_log_visitor *visit, void *aux);

void ovnha_log_set_clear(struct ovnha_log_set *set);

#endif
