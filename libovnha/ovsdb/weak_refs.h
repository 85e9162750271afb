/* SPDX-License-Identifier: Apache-2.0 */
#ifndef LIBOVNHA_WEAK_REFS_H
#define LIBOVNHA_WEAK_REFS_H

#include "row_store.h"

/* Internal: dangling weak references.
 *
 * If a transaction changes a row and deletes one that it refers to weakly, ovsdb-server
 * may leave the reference in place.  Other servers, and the same one after a restart, may
 * or may not have it.  If a server that has it gets a row with that UUID again, it
 * crashes when the reference is removed, after writing a record that it cannot load.
 *
 * ovnha therefore treats such a reference as absent wherever it reads, and removes it in
 * a transaction of its own before it inserts a row with a known UUID. */

/* Returns the tables and columns of `schema` that decide which references dangle, as a
 * schema, or NULL if out of memory.  Its "tables" may be empty. */
json_t *ovnha_weak_refs_schema(json_t *schema);

/* *dangling is a new array with an object for each column of a row that has dangling
 * references.  The members are "table", "uuid" and "column"; "value" and "rest", the
 * dangling and the other elements as a set or map; and "targets", an array of
 * [TABLE, UUID] of the missing rows. */
[[nodiscard]] enum ovnha_result ovnha_weak_refs_find(const struct ovnha_row_store *rows,
                                                     json_t **dangling,
                                                     struct ovnha_err *err);

/* The same for the database with `schema` on the server at `method`. */
[[nodiscard]] enum ovnha_result ovnha_weak_refs_query(const char *method, json_t *schema,
                                                      json_t **dangling,
                                                      ovnha_msec deadline,
                                                      struct ovnha_err *err);

/* Removes the dangling references on that server, and returns them in *removed unless
 * that is NULL.  No new reference to a missing row can arise, so the rows that were
 * missing before this call can then be inserted. */
[[nodiscard]] enum ovnha_result ovnha_weak_refs_remove(const char *method, json_t *schema,
                                                       json_t **removed,
                                                       ovnha_msec deadline,
                                                       struct ovnha_err *err);

#endif
