/* SPDX-License-Identifier: Apache-2.0 */
#ifndef LIBOVNHA_ROW_REPLAY_H
#define LIBOVNHA_ROW_REPLAY_H

#include "row_store.h"

/* Internal: applies the records of a file to a store, without dangling weak references
 * (weak_refs.h).
 *
 * A record has the difference from its writer's memory, which lacks a dangling reference
 * once the writer has loaded the file.  A reference that is added again would then look
 * like its removal, so the store drops such references before their target returns. */

/* Initialize to zero.  It serves one store. */
struct ovnha_row_replay {
    json_t *weak; /* ovnha_weak_refs_schema() */
    /* The rows that a dangling reference may refer to, as {UUID: null}: those that were
     * deleted since the last search, and the targets of the references that were dropped,
     * which a writer's removal adds again. */
    json_t *deleted, *dropped;
    size_t n_records;
    bool is_literal; /* keeps a reference whose target returns, as a server does */
};

/* Call this before the rows of each record are applied to `rows`. */
[[nodiscard]] enum ovnha_result
ovnha_row_replay_prepare(struct ovnha_row_replay *replay, struct ovnha_row_store *rows,
                         const struct ovnha_record_body *body, ovnha_msec deadline,
                         struct ovnha_err *err);

/* The same, followed by ovnha_row_store_apply_record(). */
[[nodiscard]] enum ovnha_result
ovnha_row_replay_apply(struct ovnha_row_replay *replay, struct ovnha_row_store *rows,
                       const struct ovnha_record_body *body, ovnha_msec deadline,
                       struct ovnha_err *err);

/* Leaves `replay` ready for another store. */
void ovnha_row_replay_clear(struct ovnha_row_replay *replay);

/* Checks a row of a record against `schema` without applying it, and rewrites its values
 * in the form that a server writes.  `row` is NULL for a deletion. */
[[nodiscard]] enum ovnha_result ovnha_row_normalize(json_t *schema, const char *table,
                                                    const char *uuid, json_t *row,
                                                    bool is_diff, struct ovnha_err *err);

/* A new store with the contents of a file, which is read by ovnha_row_stream_file().
 * `schema` is NULL for the file's own. */
[[nodiscard]] enum ovnha_result ovnha_row_store_load(const char *path, json_t *schema,
                                                     struct ovnha_row_store **store,
                                                     struct ovnha_db_log_report *report,
                                                     ovnha_msec deadline,
                                                     struct ovnha_err *err);

/* The same with the file's own schema, but with the references of a server that loads the
 * file: see `is_literal`. */
[[nodiscard]] enum ovnha_result
ovnha_row_store_load_literally(const char *path, struct ovnha_row_store **store,
                               ovnha_msec deadline, struct ovnha_err *err);

#endif
