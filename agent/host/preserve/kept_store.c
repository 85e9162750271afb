/* SPDX-License-Identifier: Apache-2.0 */
/* Writes and deletes kept files within the limits on their number and disk use. */
#include "kept_store.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "agent/base/log.h"
#include "agent/host/database/database_file.h"
#include "agent/state/kept_directory.h"
#include "agent/state/writer.h"
#include "libovnha/base/disk_spare.h"

struct store {
    enum ovnha_kept_store id;
    char directory[OVNHA_PATH_SIZE];
    char temporary[OVNHA_PATH_SIZE + 32];
    struct ovnha_kept_list list;
    struct ovnha_kept_limits limits;
};

static int64_t find_spare(const struct ovnha_context *context, const char *path)
{
    struct statvfs disk;
    uint64_t bytes = 0;

    for (size_t i = 0; i < context->params.settings.n_dbs; i++) {
        bytes += ovnha_database_file_size(context->paths.file[i]);
    }
    return statvfs(path, &disk) == 0 ? ovnha_disk_spare(&disk, OVNHA_DISK_RESERVE(bytes))
                                     : OVNHA_DISK_UNLIMITED;
}

bool ovnha_kept_disk_is_low(const struct ovnha_context *context, const char *path)
{
    return find_spare(context, path) < 0;
}

static struct store locate(const struct ovnha_context *context, enum ovnha_kept_store id)
{
    struct store store = {.id = id};

    ovnha_context_path(context, ovnha_kept_directory(id), store.directory);
    snprintf(store.temporary, sizeof store.temporary, "%s/incomplete", store.directory);
    return store;
}

/* The caller frees `store->list.file` whatever the result. */
static enum ovnha_result load(const struct ovnha_context *context, struct store *store,
                              const struct ovnha_database *database,
                              struct ovnha_err *err)
{
    const unsigned share = ovnha_kept_kinds[store->id].share;
    const enum ovnha_result result =
        ovnha_kept_list_store(store->id, store->directory, database, &store->list, err);
    const int64_t spare =
        find_spare(context, store->directory) + (int64_t)ovnha_kept_bytes(&store->list);

    store->limits = (struct ovnha_kept_limits){
        .budget = share && spare > 0 ? (uint64_t)spare / share : 0,
        .now = time(NULL),
        .undo_history_ms = context->params.undo_history_ms};
    return result;
}

/* Returns whether a file exceeds the limits.  With `path`, only that file counts. */
static bool find_excess(struct store *store, const char *path)
{
    ovnha_kept_kinds[store->id].retain(&store->list, &store->limits);
    for (size_t i = 0; i < store->list.n; i++) {
        const struct ovnha_kept_file *file = &store->list.file[i];

        if (!file->is_retained && (!path || strcmp(file->path, path) == 0)) {
            return true;
        }
    }
    return false;
}

static void delete_excess(const struct store *store)
{
    unlink(store->temporary);
    for (size_t i = 0; i < store->list.n; i++) {
        const struct ovnha_kept_file *file = &store->list.file[i];

        if (!file->is_retained && unlink(file->path) == 0) {
            ovnha_log(LOG_INFO, "%s: deleted the %s file %s (retention limit)",
                      file->database->name, ovnha_kept_kinds[store->id].name, file->path);
        }
    }
}

void ovnha_kept_store_trim(const struct ovnha_context *context, enum ovnha_kept_store id,
                           const struct ovnha_database *database)
{
    struct store store = locate(context, id);

    if (load(context, &store, database, NULL) == OVNHA_OK) {
        (void)find_excess(&store, NULL);
        delete_excess(&store);
    }
    free(store.list.file);
}

static bool needs_trim(const struct ovnha_context *context, enum ovnha_kept_store id)
{
    struct store store = locate(context, id);
    const bool needed = load(context, &store, NULL, NULL) == OVNHA_OK &&
                        (find_excess(&store, NULL) || access(store.temporary, F_OK) == 0);

    free(store.list.file);
    return needed;
}

bool ovnha_kept_stores_need_trim(const struct ovnha_context *context)
{
    return needs_trim(context, OVNHA_KEPT_UNDO) ||
           needs_trim(context, OVNHA_KEPT_PREVIOUS);
}

/* The undo history is worth less, so it makes room first. */
void ovnha_kept_stores_trim(const struct ovnha_context *context)
{
    ovnha_kept_store_trim(context, OVNHA_KEPT_UNDO, NULL);
    ovnha_kept_store_trim(context, OVNHA_KEPT_PREVIOUS, NULL);
}

/* The displaced files are deleted last, so that a failure costs none of them.  The space
 * is there: the budget is at most half of what is free. */
static enum ovnha_result add(struct store *store, const struct ovnha_kept_source *source,
                             struct ovnha_kept_file *file, struct ovnha_err *err)
{
    const struct ovnha_atomic_file target = {
        .path = file->path, .temporary = store->temporary, .durability = OVNHA_SYNC_ALL};

    ovnha_kept_kinds[store->id].name_next(&store->list, store->directory, file);
    if (!ovnha_kept_insert(&store->list, file)) {
        return ovnha_fail(err, OVNHA_ERR_SYSTEM, "out of memory");
    }
    if (find_excess(store, file->path)) {
        return ovnha_fail(err, OVNHA_ERR_REFUSED,
                          "%" PRIu64 " bytes exceed the disk limit of %s", file->size,
                          store->directory);
    }
    const int errnum = ovnha_kept_copy(source, &target);

    if (errnum != 0) {
        return ovnha_fail_errno(err, errnum, "cannot write %s", file->path);
    }
    delete_excess(store);
    return OVNHA_OK;
}

enum ovnha_result ovnha_kept_store_add(const struct ovnha_context *context,
                                       const struct ovnha_kept_source *source,
                                       struct ovnha_kept_file *file,
                                       struct ovnha_err *err)
{
    struct store store = locate(context, file->store);
    const int errnum =
        ovnha_state_make_directory(ovnha_kept_directory(store.id), store.directory);
    enum ovnha_result result =
        errnum != 0 ? ovnha_fail_errno(err, errnum, "cannot create %s", store.directory)
                    : load(context, &store, NULL, err);

    if (result == OVNHA_OK) {
        result = add(&store, source, file, err);
    }
    free(store.list.file);
    return result;
}
