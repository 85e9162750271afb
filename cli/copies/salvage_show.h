/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_COPIES_SALVAGE_SHOW_H
#define OVNHA_CLI_COPIES_SALVAGE_SHOW_H

#include "cli/base/common.h"

/* Prints, previews or applies the lost changes of one preserved database, as `cli` asks.
 * Returns an exit code. */
int ovnha_cli_salvage_show(const struct ovnha_cli *cli, const char *resource,
                           const struct ovnha_aside_store *store,
                           const struct ovnha_aside_entry *entry, bool is_backup);

#endif
