/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_QUARANTINE_H
#define OVNHA_AGENT_HOST_QUARANTINE_H

#include "agent/base/context.h"

/* Keeps database files byte for byte, whatever they contain, in 'paths.quarantine'.  Only
 * root can read them.
 *
 * A quarantined file may be the only one with its data, so only an administrator deletes
 * it.  The exception is a file that its own server rewrote from memory: only the latest
 * of those is kept. */

#define OVNHA_QUARANTINE_PATH_SIZE (OVNHA_PATH_SIZE + 64)

/* Part of the file's name. */
enum ovnha_quarantine_reason {
    OVNHA_QUARANTINE_DAMAGED,  /* found at a start */
    OVNHA_QUARANTINE_REPAIRED, /* damaged while its own server had all of its data */
    OVNHA_QUARANTINE_REPLACED, /* not written by the running server */
    OVNHA_QUARANTINE_DIVERGED,
    OVNHA_QUARANTINE_REINIT,
};

/* Keeps the file 'source' of database 'i', and stores the path of the result in 'kept',
 * or "" after a failure.  Blocks that cannot be read become zeros.  With 'may_link', the
 * caller guarantees that the contents are not overwritten in place.  Blocks on the disk,
 * and does not log. */
[[nodiscard]] enum ovnha_result
ovnha_quarantine_add(const struct ovnha_context *context, size_t i, const char *source,
                     enum ovnha_quarantine_reason reason, bool may_link,
                     char kept[OVNHA_QUARANTINE_PATH_SIZE], struct ovnha_err *err);

#endif
