/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_CONVERSION_HISTORY_H
#define OVNHA_AGENT_HOST_CONVERSION_HISTORY_H

#include "agent/base/context.h"

/* A schema conversion merges all transactions of a file into one.  Salvage can then no
 * longer tell which of them were replicated, and takes every later change on the active
 * node for a lost one.  The original file still has them. */

/* Whether the file consists of its schema and the one transaction of a conversion. */
bool ovnha_conversion_is_unused(const char *path);

/* If the preserved database at `path` is such a file, replaces it with the kept original
 * that has all of its rows and values.  Otherwise, or after a failure, it stays. */
void ovnha_conversion_restore_history(const struct ovnha_context *context, size_t i,
                                      const char *path);

#endif
