/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_STATE_FILE_SUMMARY_H
#define OVNHA_AGENT_STATE_FILE_SUMMARY_H

#include <jansson.h>

#include "libovnha/copies/kept_files.h"

/* What a database file holds, as far as its first and last bytes show.  That is enough to
 * point an administrator to a file, but no rule may discard a file because of it. */

struct ovnha_file_summary {
    char path[OVNHA_ASIDE_PATH_SIZE]; /* "": there is no such file */
    int64_t size;                     /* of the database, in bytes */
    bool is_prefix;                   /* the file has later records, which do not count */
    int64_t data;                     /* the bytes after the schema */
    int64_t written_at;               /* the last record, in s since 1970; 0: unknown */
};

/* Summarizes the first `size` bytes of `path`, or all if `size` is 0.  Searches about the
 * last `search_max` of them for a date.  An unreadable file has no data. */
void ovnha_file_summarize(const char *path, int64_t size, int64_t search_max,
                          struct ovnha_file_summary *summary);

/* Whether `a` is clearly better than `b`: many times larger, or later and not much
 * smaller.  Pure. */
bool ovnha_file_summary_is_better(const struct ovnha_file_summary *a,
                                  const struct ovnha_file_summary *b);

json_t *ovnha_file_summary_to_json(const struct ovnha_file_summary *summary);

/* Anything but a summary gives one without a path and without data. */
void ovnha_file_summary_from_json(const json_t *json, struct ovnha_file_summary *summary);

#endif
