/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_COPIES_SAVED_UPDATE_H
#define OVNHA_CLI_COPIES_SAVED_UPDATE_H

#include "libovnha/ovsdb/snapshot_file.h"
#include "site.h"

/* Replaces the file of one database in a backup that this node has taken.  The backup
 * matches its manifest at every moment. */
[[nodiscard]] enum ovnha_result
ovnha_cli_saved_update(const char *directory, const struct ovnha_cli_server *server,
                       struct ovnha_snapshot *snapshot, struct ovnha_err *err);

#endif
