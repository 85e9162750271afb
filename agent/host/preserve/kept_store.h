/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_KEPT_STORE_H
#define OVNHA_AGENT_HOST_KEPT_STORE_H

#include "agent/base/context.h"
#include "libovnha/copies/kept_copy.h"
#include "libovnha/copies/kept_files.h"

/* This node's stores that have a retention rule (libovnha/copies/kept_files.h).
 *
 * A store with a share uses only space beyond the reserve for the live databases, and its
 * files are deleted as other data fills the disk. */

/* Whether the file system of 'path' has less than the reserve available. */
bool ovnha_kept_disk_is_low(const struct ovnha_context *context, const char *path);

/* Stores 'source' as 'file', which has its store, database, time and size, and deletes
 * the files that it displaces.  Sets its path.  Blocks on the disk. */
[[nodiscard]] enum ovnha_result
ovnha_kept_store_add(const struct ovnha_context *context,
                     const struct ovnha_kept_source *source, struct ovnha_kept_file *file,
                     struct ovnha_err *err);

/* Deletes the files that exceed the limits.  'database' is NULL for all databases. */
void ovnha_kept_store_trim(const struct ovnha_context *context, enum ovnha_kept_store id,
                           const struct ovnha_database *database);

/* Whether a store with a share exceeds its limits, and trims all of those stores. */
bool ovnha_kept_stores_need_trim(const struct ovnha_context *context);
void ovnha_kept_stores_trim(const struct ovnha_context *context);

#endif
