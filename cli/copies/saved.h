/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_COPIES_SAVED_H
#define OVNHA_CLI_COPIES_SAVED_H

#include <jansson.h>

#include "site.h"

/* Saved copies: a directory with an ordinary standalone file of each database, under its
 * usual name, and a manifest that says what they are.
 *
 * Each file is one transaction's view of its database; NB and SB are two databases, and
 * two views of about the same time. */

#define OVNHA_CLI_MANIFEST "manifest.json"

/* Whether `directory` has a manifest. */
bool ovnha_cli_is_backup(const char *directory);

/* Takes a backup of this node's databases: complete and on disk, or not at all.  It is
 * named after `prefix` and the time, in the usual directory; `path` gets its place. */
enum ovnha_result ovnha_cli_save(const struct ovnha_cli_site *site, const char *prefix,
                                 char path[OVNHA_CLI_PATH_SIZE],
                                 struct ovnha_err *err) OVNHA_MUST_USE;

/* The same as the new directory `given`.  With a final slash, an existing directory that
 * is not a backup gets the backup inside, under the usual name. */
enum ovnha_result ovnha_cli_save_at(const struct ovnha_cli_site *site, const char *given,
                                    char path[OVNHA_CLI_PATH_SIZE],
                                    struct ovnha_err *err) OVNHA_MUST_USE;

/* The manifest of the copy at `directory`, when its files are as it says. */
enum ovnha_result ovnha_cli_saved_read(const char *directory, json_t **manifest,
                                       struct ovnha_err *err) OVNHA_MUST_USE;

/* Writes a consistent snapshot of the server's database to disk.  The server serves its
 * clients meanwhile. */
[[nodiscard]] enum ovnha_result ovnha_cli_snapshot(const struct ovnha_cli_server *server,
                                                   const char *path, struct ovnha_err *err);

/* Verifies a backup file of the server's database, and appends its manifest entry. */
enum ovnha_result ovnha_cli_saved_describe(const struct ovnha_cli_server *server,
                                           const char *path, json_t *entries,
                                           struct ovnha_err *err) OVNHA_MUST_USE;

/* The schema of a server's database; a new reference. */
enum ovnha_result ovnha_cli_read_schema(const struct ovnha_cli_server *server,
                                        json_t **schema,
                                        struct ovnha_err *err) OVNHA_MUST_USE;

#endif
