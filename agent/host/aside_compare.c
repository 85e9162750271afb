/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the changes that only a preserved database contains. */
#include "aside_compare.h"

#include <stdio.h>
#include <unistd.h>

#include <ovnha/salvage.h>
#include <ovnha/saved_copy.h>

#include "agent/base/log.h"

enum ovnha_result ovnha_aside_compare(const struct ovnha_database *database,
                                      const struct ovnha_aside_store *store,
                                      const struct ovnha_aside_entry *entry,
                                      ovnha_msec deadline, size_t *n_changes,
                                      struct ovnha_err *err)
{
    const char *socket = ovnha_aside_store_place(store, entry->mark.db)->socket;
    char path[OVNHA_ASIDE_PATH_SIZE + sizeof OVNHA_ASIDE_LOST];
    json_t *difference;
    const enum ovnha_result result = ovnha_saved_copy_compare(
        database, entry->path, socket, false, deadline, &difference, err);

    if (result != OVNHA_OK) {
        return result;
    }
    *n_changes = ovnha_salvage_count(difference);
    snprintf(path, sizeof path, "%s/%s" OVNHA_ASIDE_LOST, store->directory, entry->name);
    if (*n_changes > 0 && json_dump_file(difference, path, JSON_COMPACT) != 0) {
        ovnha_log(LOG_WARNING, "cannot write %s", path);
        unlink(path);
    }
    json_decref(difference);
    return OVNHA_OK;
}
