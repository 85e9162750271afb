/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_SET_CORRECTION_H
#define OVNHA_AGENT_HOST_SET_CORRECTION_H

#include "agent/base/context.h"
#include "libovnha/ovsdb/default_sets.h"

/* Prepares the file of database 'i' so that every ovsdb-server loads the values that were
 * written (default_sets.h).  The file must have been verified. */

/* Examines the first 'size' bytes.  A file that cannot be examined needs nothing, nor
 * does any file if the installed server is recent. */
enum ovnha_misreading ovnha_set_correction_needed(const char *path, off_t size);

/* For OVNHA_MISREADS_VALUES: appends a record. */
[[nodiscard]] enum ovnha_result
ovnha_set_correction_append(const struct ovnha_context *context, size_t i,
                            struct ovnha_err *err);

/* For OVNHA_MISREADS_RECORD: quarantines the file, and replaces it by a compacted one
 * that belongs to root.  A file that 'is_replaced' remains recognizable as such. */
[[nodiscard]] enum ovnha_result
ovnha_set_correction_compact(const struct ovnha_context *context, size_t i,
                             bool is_replaced, struct ovnha_err *err);

/* Compacts a file whose original is already preserved.  A server that loads the result
 * tracks every weak reference, also one whose target was deleted and inserted again. */
[[nodiscard]] enum ovnha_result
ovnha_reference_correction_compact(const struct ovnha_context *context, size_t i,
                                   struct ovnha_err *err);

#endif
