/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_COPIES_SALVAGE_BACKUP_H
#define OVNHA_CLI_COPIES_SALVAGE_BACKUP_H

#include "cli/base/common.h"

/* Prints or applies what the backup or database file at `path` has and the server lacks.
 * Returns an exit code. */
int ovnha_cli_salvage_backup(const struct ovnha_cli *cli, const char *path);

#endif
