/* SPDX-License-Identifier: Apache-2.0 */
#ifndef LIBOVNHA_ROW_STREAM_H
#define LIBOVNHA_ROW_STREAM_H

#include <stdint.h>
#include <stdio.h>

#include <jansson.h>
#include <ovnha/deadline.h>
#include <ovnha/err.h>

#include "db_log.h"

/* Internal: the rows of a database, one at a time.  Memory use depends on the largest
 * row, not on the number of rows.  Rows are delivered before the end of the input is
 * seen, so after a failure the caller must discard what it has received. */

/* The arguments are borrowed.  A result other than OVNHA_OK ends the stream. */
struct ovnha_row_visitor {
    /* `row` is NULL for a deletion.  `uuid` is NULL for a select without "_uuid". */
    enum ovnha_result (*row)(void *aux, const char *table, const char *uuid, json_t *row,
                             struct ovnha_err *err);
    /* Optional: the result of operation `index`, without its "rows". */
    enum ovnha_result (*result)(void *aux, size_t index, json_t *result,
                                struct ovnha_err *err);
    void *aux;
    bool skip_columns;      /* records only: rows are not parsed, and arrive empty */
    const char *only_table; /* records only: if not NULL, other tables are skipped */
};

/*
 * From a record of a standalone database file (ovsdb(5)); row_stream_record.c.
 */

struct ovnha_record_info {
    bool is_diff;
    int64_t date;      /* milliseconds since the epoch; 0 if absent */
    char comment[512]; /* truncated; "" if absent */
};

typedef enum ovnha_result ovnha_record_fn(void *aux, size_t index,
                                          const struct ovnha_record_body *body,
                                          struct ovnha_err *err);

/* Verifies a file with ovnha_db_log_check(), and then calls `visit` for each record; the
 * first is the schema.  A torn tail is no error: see *report.  Errors name the file and
 * the offset of the record. */
[[nodiscard]] enum ovnha_result ovnha_row_stream_file(const char *path,
                                                      ovnha_record_fn *visit, void *aux,
                                                      struct ovnha_db_log_report *report,
                                                      struct ovnha_err *err);

/* Parses a whole record, such as the schema; a new reference. */
[[nodiscard]] enum ovnha_result
ovnha_row_stream_record_json(const struct ovnha_record_body *body, json_t **json,
                             ovnha_msec deadline, struct ovnha_err *err);

/* Reads a transaction record.  `info` and `visitor` may each be NULL.  With both, the
 * record is read twice, so that *info is complete before the first row. */
[[nodiscard]] enum ovnha_result ovnha_row_stream_record(
    const struct ovnha_record_body *body, struct ovnha_record_info *info,
    const struct ovnha_row_visitor *visitor, ovnha_msec deadline, struct ovnha_err *err);

/*
 * From the results of a transaction; row_stream_results.c.  Errors are those of
 * ovnha_ovsdb_transact().  Each call uses a connection of its own to `method`.  With
 * OVNHA_NO_DEADLINE (base/patience.h), it fails only after OVNHA_SILENCE_MS without a
 * byte, and not while a local server makes progress.
 */

/* Runs `operations` (a borrowed array), of which any may be a select. */
[[nodiscard]] enum ovnha_result
ovnha_row_stream_transact(const char *method, const char *database, json_t *operations,
                          const struct ovnha_row_visitor *visitor, ovnha_msec deadline,
                          struct ovnha_err *err);

/* Runs a transaction of any size.  It begins with `first` (a borrowed array, or NULL),
 * which may have selects.  `operations` is a spool (spool.h), or NULL, to which `n`
 * further operations without selects were written, each preceded by a comma. */
[[nodiscard]] enum ovnha_result ovnha_row_stream_transact_after(
    const char *method, const char *database, json_t *first, FILE *operations, size_t n,
    const struct ovnha_row_visitor *visitor, ovnha_msec deadline, struct ovnha_err *err);

/* Runs `operations` on a file with `ovsdb-tool query`.  The tool fails on a damaged
 * record or a torn tail, but silently stops at a record that violates a constraint.
 * `tool` is the command line that runs ovsdb-tool, or NULL for the one in PATH. */
[[nodiscard]] enum ovnha_result
ovnha_row_stream_query(const char *const *tool, const char *path, const char *database,
                       json_t *operations, const struct ovnha_row_visitor *visitor,
                       ovnha_msec deadline, struct ovnha_err *err);

#endif
