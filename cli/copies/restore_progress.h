/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_COPIES_RESTORE_PROGRESS_H
#define OVNHA_CLI_COPIES_RESTORE_PROGRESS_H

#include <jansson.h>

#include "site.h"

/* How far a restore has come: its record in the databases (cli/view/restore_mark.h), and
 * its messages.  Initialize with zeros. */
struct ovnha_restore_progress {
    size_t n_servers;
    const struct ovnha_cli_server *server[OVNHA_DB_MAX]; /* to restore, in this order */
    size_t n_restored;                                   /* known to be committed */

    const struct ovnha_cli_site *site;
    const char *source; /* as the user has named it */
    const char *saved;  /* the backup that this run has taken */
    json_t *mark;
};

void ovnha_restore_progress_add(struct ovnha_restore_progress *progress,
                                const struct ovnha_cli_server *server);

/* Prepares the record, and changes nothing.  The arguments must outlive `progress`. */
[[nodiscard]] enum ovnha_result
ovnha_restore_progress_begin(struct ovnha_restore_progress *progress,
                             const struct ovnha_cli_site *site, const char *source,
                             const char *saved, struct ovnha_err *err);

/* The operation that writes the record; a new reference. */
json_t *ovnha_restore_progress_operation(const struct ovnha_restore_progress *progress,
                                         const struct ovnha_database *database);

/* Removes the record of this restore, and of any earlier one. */
[[nodiscard]] enum ovnha_result
ovnha_restore_progress_end(const struct ovnha_restore_progress *progress,
                           struct ovnha_err *err);

void ovnha_restore_progress_free(struct ovnha_restore_progress *progress);

void ovnha_restore_print_preview(const struct ovnha_restore_progress *progress,
                                 bool converts);
void ovnha_restore_print_success(const struct ovnha_restore_progress *progress);
void ovnha_restore_print_failure(const struct ovnha_restore_progress *progress,
                                 const struct ovnha_err *err);

#endif
