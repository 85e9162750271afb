/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_STATE_LAST_BACKUP_H
#define OVNHA_AGENT_STATE_LAST_BACKUP_H

#include <stdint.h>

#include <ovnha/err.h>

/* The time of the last successful `ovnha backup` on this node, in seconds since 1970.  It
 * has a file of its own because a backup can be written anywhere, and is often moved to
 * another host.  `sibling` is the path of any other file in the state directory. */

[[nodiscard]] enum ovnha_result
ovnha_last_backup_write(const char *sibling, int64_t taken, struct ovnha_err *err);

/* Returns -1 if there is no valid file. */
int64_t ovnha_last_backup_read(const char *sibling);

#endif
