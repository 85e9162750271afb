/* SPDX-License-Identifier: Apache-2.0 */
#ifndef LIBOVNHA_SCHEMA_BRIDGE_H
#define LIBOVNHA_SCHEMA_BRIDGE_H

#include <jansson.h>

#include <ovnha/err.h>

/* Internal: whether a replica can hold every state of an active server that has another
 * schema.  ovsdb-server replicates only if the common columns have equal types.  Through
 * a feeder, it is enough that the replica's types accept every value of the active's. */

/* Both schemas must be normalized, as a server or a database file has them.  Returns
 * OVNHA_ERR_REFUSED, naming the first obstacle, if the replica lacks a table or column,
 * has a type that is not equal or wider, or adds a constraint to a table.
 *
 * On success, *presented is NULL if the replica can replicate directly.  Otherwise it is
 * a new reference to the schema that the feeder presents in place of `active`.
 * `presented` may be NULL. */
[[nodiscard]] enum ovnha_result ovnha_schema_bridge(json_t *replica, json_t *active,
                                                    json_t **presented,
                                                    struct ovnha_err *err);

#endif
