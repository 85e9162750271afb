/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_COPIES_UNDO_MODEL_H
#define OVNHA_COPIES_UNDO_MODEL_H

#include "libovnha/ovsdb/ownership.h"
#include "salvage_model.h"
#include "undo_periods.h"
#include "undo_plan.h"

/* Internal to undo_*.c, which fill the model of salvage_model.h from the history.
 *
 * "Time" N is transactions[N - 1].  A row that any of them touches has a fragment for
 * each, preceded by one of time 0 if the row is older.  `born` is 0 for such a row. */
#pragma GCC visibility push(hidden)

/* undo_sources.c */

struct undo_source {
    int fd;
    off_t size;
    int64_t begins;                    /* the date of its first transaction */
    char sha1[OVNHA_DB_LOG_SHA1_SIZE]; /* of that transaction */
};

struct undo_sources {
    size_t n;
    struct undo_source *source; /* oldest first; the last one is the server's file */
};

/* Opens the files of the history that have the server's `schema`, from the last one that
 * begins before the window.  Close them whatever the result. */
enum ovnha_result undo_sources_open(const struct ovnha_undo_request *request,
                                    json_t *schema, struct undo_sources *sources,
                                    struct ovnha_err *err);
void undo_sources_close(struct undo_sources *sources);

/* undo_log.c */

/* Sets `earliest`, and adds the transactions and the fragments of their rows. */
enum ovnha_result undo_read_history(const struct ovnha_undo_request *request,
                                    struct ovnha_undo *undo, struct ovnha_err *err);

/* undo_allocations.c: addresses and VLAN tags that ovn-northd has given to ports.  A
 * restored port would otherwise get others than its workload is using. */

/* Notes in `owners`, {VALUE: UUID}, the allocations in a row's new `values`. */
void undo_note_allocations(json_t *owners, const struct salvage_row *row, json_t *values);

/* Stores in `row->allocated` those of its last `values`, before it is deleted. */
void undo_save_allocations(struct salvage_row *row, json_t *values);

/* Removes from `row->allocated` what another port has received since. */
void undo_release_allocations(json_t *owners, struct salvage_row *row);

/* undo_times.c */

/* Sets `previous` and `is_merged` of the transactions. */
enum ovnha_result undo_find_times(const struct ovnha_undo_request *request,
                                  struct ovnha_undo *undo, struct ovnha_err *err);

/* undo_select.c */

/* Whether a daemon has changed a cell from `before` to `after`; either may be NULL. */
bool undo_is_daemons_change(const struct salvage *s, const struct salvage_row *row,
                            const struct salvage_column *column, const char *key,
                            json_t *before, json_t *after);

/* Lists and selects the transactions. */
enum ovnha_result undo_select(const struct ovnha_undo_request *request,
                              struct ovnha_undo *undo, struct ovnha_err *err);

/* undo_changes.c */

/* Adds the changes.  The saved cells of a changed row are then those to restore. */
void undo_find_changes(const struct ovnha_undo *undo);

#pragma GCC visibility pop
#endif
