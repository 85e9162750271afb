/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_COPIES_EXPIRY_H
#define OVNHA_CLI_COPIES_EXPIRY_H

#include <time.h>

#include <ovnha/err.h>

/* Deletes the backups in `directory` that `ovnha backup` has taken before `limit`, and
 * prints their names.  Whatever their age, it keeps the newest seven, and the newest one
 * with each history and schema version of each database.  It never deletes the copy from
 * before a restore or an undo, or a directory that does not match its manifest. */
[[nodiscard]] enum ovnha_result ovnha_expire_backups(const char *directory, time_t limit,
                                                     struct ovnha_err *err);

#endif
