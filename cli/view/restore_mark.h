/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_VIEW_RESTORE_MARK_H
#define OVNHA_CLI_VIEW_RESTORE_MARK_H

#include <limits.h>

#include <jansson.h>

#include "overview.h"

/* The record of an unfinished `ovnha restore`.
 *
 * The transaction that restores a database also sets the key ovnha-RESOURCE-restore in
 * its root row, so the record is exact, and survives a failover.  A restore that finishes
 * removes the keys of all databases.  The value is a JSON object:
 *
 *     "databases"  the names of the databases to restore, in that order
 *     "node"       the node that has the following paths
 *     "source"     the backup or file that is being restored
 *     "saved"      the backup that this run has taken, which identifies the run
 *     "rollback"   the backup from before the first run that did not finish */

#define OVNHA_RESTORE_KEY "ovnha-%s-restore"

/* The record in a root row, as a new reference.  NULL unless the restore began with this
 * database: its key is set first and removed first. */
json_t *ovnha_restore_mark_read(const struct ovnha_database *database,
                                const char *resource, json_t *root);

void ovnha_find_unfinished_restore(struct ovnha_findings *findings,
                                   const struct ovnha_overview *overview);

#endif
