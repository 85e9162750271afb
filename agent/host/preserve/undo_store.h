/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_PRESERVE_UNDO_STORE_H
#define OVNHA_AGENT_HOST_PRESERVE_UNDO_STORE_H

#include "agent/base/context.h"

/* This node's undo history (libovnha/copies/kept_files.h).  It reaches back for the
 * period 'undo_history'.  Errors are only logged. */

/* Whether the files of database 'i' are kept. */
bool ovnha_undo_store_wants(const struct ovnha_context *context, size_t i);

/* Copies 'path', a file that a compaction has replaced, and deletes the files that it
 * displaces.  Blocks on the disk. */
void ovnha_undo_store_add(const struct ovnha_context *context, const char *path);

/* Appends the lines of some periods (libovnha/copies/undo_periods.h), and returns an
 * error instead of logging it.  Blocks on the disk. */
[[nodiscard]] enum ovnha_result
ovnha_undo_store_add_periods(const struct ovnha_context *context, const char *lines,
                             struct ovnha_err *err);

#endif
