/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_COPIES_RESTORE_LISTENERS_H
#define OVNHA_CLI_COPIES_RESTORE_LISTENERS_H

#include "libovnha/ovsdb/row_store.h"
#include "site.h"

/* Adapts the Connection and SSL rows in `saved`, which is to be restored to `server`, and
 * prints each row that it leaves out or adds.
 *
 * These rows describe a site rather than its data.  A restore therefore closes no
 * listener and changes no key, and opens only listeners that cannot be in the way. */
[[nodiscard]] enum ovnha_result
ovnha_restore_keep_listeners(const struct ovnha_cli_site *site,
                             const struct ovnha_cli_server *server,
                             struct ovnha_row_store *saved, struct ovnha_err *err);

#endif
