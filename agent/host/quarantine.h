/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_QUARANTINE_H
#define OVNHA_AGENT_HOST_QUARANTINE_H

#include "agent/base/context.h"

/* Preserves a database file byte for byte, whatever it contains, before it is repaired
 * or replaced.  The files are named like "ovnnb_db.20260131T235959Z.db", in the
 * directory 'paths.quarantine', and only root can read them.
 *
 * These functions block on the disk and do not log.  On success the preserved file is on
 * disk and 'preserved' contains its path. */

#define OVNHA_QUARANTINE_PATH_SIZE (OVNHA_PATH_SIZE + 64)

/* Copies the file of database 'i'.  Blocks that cannot be read become zeros. */
enum ovnha_result ovnha_quarantine_copy(const struct ovnha_context *context, size_t i,
                                        char preserved[OVNHA_QUARANTINE_PATH_SIZE],
                                        struct ovnha_err *err) OVNHA_MUST_USE;

/* Moves it away.  Its server must be stopped.  If the path is a symbolic link, the link
 * stays and its target is moved.  Returns OVNHA_ERR_MISSING if there is no file. */
enum ovnha_result ovnha_quarantine_move(const struct ovnha_context *context, size_t i,
                                        char preserved[OVNHA_QUARANTINE_PATH_SIZE],
                                        struct ovnha_err *err) OVNHA_MUST_USE;

#endif
