/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_PREVIOUS_STORE_H
#define OVNHA_AGENT_HOST_PREVIOUS_STORE_H

#include "agent/base/context.h"
#include "libovnha/copies/kept_copy.h"
#include "libovnha/copies/previous.h"

/* This node's directory of previous files (libovnha/copies/previous.h).
 *
 * The reserve of a file system is 64 MiB plus twice the size of the live databases, which
 * covers a resync and a compaction.  Previous files use at most half of the space beyond
 * the reserve, and are deleted as other data fills the disk. */

/* Whether the file system of 'path' has less than the reserve available. */
bool ovnha_previous_store_is_low(const struct ovnha_context *context, const char *path);

/* The bytes beyond the reserve on the file system of 'path', counting 'used' more as
 * available.  UINT64_MAX if that is unknown. */
uint64_t ovnha_previous_store_spare(const struct ovnha_context *context, const char *path,
                                    uint64_t used);

/* Stores 'source' as 'file' and deletes the files that it displaces.  Logs the outcome,
 * including a failure, and returns whether the file was stored. */
bool ovnha_previous_store_add(const struct ovnha_context *context,
                              const struct ovnha_kept_source *source,
                              struct ovnha_previous_file *file);

/* Whether there is a file of database 'db' with this time, number of rows and size.  A
 * size of 0 matches any. */
bool ovnha_previous_store_has(const struct ovnha_context *context, const char *db,
                              time_t time, uint64_t rows, uint64_t size);

/* Whether the files exceed their limits, and deletes those that do. */
bool ovnha_previous_store_needs_trim(const struct ovnha_context *context);
void ovnha_previous_store_trim(const struct ovnha_context *context);

#endif
