/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_COPIES_RESTORE_TRANSACTION_H
#define OVNHA_CLI_COPIES_RESTORE_TRANSACTION_H

#include "libovnha/ovsdb/row_store.h"
#include "restore_progress.h"

/* Restores a database without losing a write.
 *
 * The transaction first selects all rows, and these replace the database's file in the
 * backup that was taken before.  A write is thus either in that backup, or follows the
 * restore.  A child process sends the transaction, and outlives the command from then on.
 *
 * If the child or the server dies too, only the server's file has the last writes.  A
 * hard link, FILE.before-restore-..., protects it from a compaction until the backup is
 * up to date. */

/* Waits for any other restore on this node, excludes later ones until the process exits,
 * and updates the backups for which a link remains. */
[[nodiscard]] enum ovnha_result ovnha_restore_take_over(const struct ovnha_cli_site *site,
                                                        struct ovnha_err *err);

/* Replaces the server's rows with `rows`, and prints the result. */
[[nodiscard]] enum ovnha_result
ovnha_restore_transact(struct ovnha_restore_progress *progress,
                       const struct ovnha_cli_server *server,
                       const struct ovnha_row_store *rows, struct ovnha_err *err);

#endif
