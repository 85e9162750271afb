/* SPDX-License-Identifier: Apache-2.0 */
#ifndef LIBOVNHA_ROW_STORE_H
#define LIBOVNHA_ROW_STORE_H

#include "row_stream.h"

/* Internal: the current rows of a database, packed to less than the size of their JSON
 * text.  Ephemeral columns are not stored.
 *
 * Rows come out as a select returns them: "_uuid" and every persistent column, sets and
 * maps in the server's order, a set of one element as an atom.  Equal rows are therefore
 * json_equal(), wherever they were read from. */
struct ovnha_row_store;

/* An empty store; it keeps a reference to `schema` (RFC 7047, 3.2). */
[[nodiscard]] enum ovnha_result ovnha_row_store_new(json_t *schema,
                                                    struct ovnha_row_store **store,
                                                    struct ovnha_err *err);
void ovnha_row_store_free(struct ovnha_row_store *store);
json_t *ovnha_row_store_schema(const struct ovnha_row_store *store); /* borrowed */

/* Applies a row of a record or of a select as ovsdb(5) describes: NULL deletes, an
 * unknown UUID inserts, and a known one modifies the given columns.  OVNHA_ERR_PROTOCOL
 * for an unknown table or column, a value of the wrong type or size, or the deletion of a
 * row that does not exist.  References, indexes and value ranges are not checked. */
[[nodiscard]] enum ovnha_result ovnha_row_store_apply(struct ovnha_row_store *store,
                                                      const char *table, const char *uuid,
                                                      json_t *row, bool is_diff,
                                                      struct ovnha_err *err);

/* The same for all rows of a transaction record. */
[[nodiscard]] enum ovnha_result
ovnha_row_store_apply_record(struct ovnha_row_store *store,
                             const struct ovnha_record_body *body, ovnha_msec deadline,
                             struct ovnha_err *err);

/* A visitor that stores the rows of selects, which must include "_uuid". */
struct ovnha_row_visitor ovnha_row_store_visitor(struct ovnha_row_store *store);

size_t ovnha_row_store_count(const struct ovnha_row_store *store, const char *table);
bool ovnha_row_store_has(const struct ovnha_row_store *store, const char *table,
                         const char *uuid);

/* *row is a new reference, or NULL if there is no such row. */
[[nodiscard]] enum ovnha_result ovnha_row_store_get(const struct ovnha_row_store *store,
                                                    const char *table, const char *uuid,
                                                    json_t **row, struct ovnha_err *err);

/* The stored values of the columns in which `row` differs from the stored row.  Columns
 * that `row` lacks count as defaults.  *columns is a new reference, or NULL if there is
 * no such row. */
[[nodiscard]] enum ovnha_result
ovnha_row_store_differences(const struct ovnha_row_store *store, const char *table,
                            const char *uuid, json_t *row, json_t **columns,
                            struct ovnha_err *err);

/* Visits the rows of `table`, or of all tables if it is NULL, in UUID order within each
 * table; `skip_columns` is honored.  The visitor must not change the store. */
[[nodiscard]] enum ovnha_result
ovnha_row_store_visit(const struct ovnha_row_store *store, const char *table,
                      const struct ovnha_row_visitor *visitor, struct ovnha_err *err);

#endif
