/* SPDX-License-Identifier: Apache-2.0 */
/* Writes and deletes previous files within the limits on their number and disk use. */
#include "previous_store.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include <ovnha/text.h>

#include "agent/base/log.h"
#include "agent/host/database/database_file.h"
#include "agent/state/writer.h"
#include "libovnha/ovsdb/db_log.h"

#define RESERVE_BYTES (UINT64_C(64) * 1024 * 1024)

struct store {
    char directory[OVNHA_PATH_SIZE];
    char temporary[OVNHA_PATH_SIZE + 32];
    struct ovnha_previous_list list;
};

static enum ovnha_result load(const struct ovnha_context *context, struct store *store,
                              struct ovnha_err *err)
{
    ovnha_context_path(context, OVNHA_STATE_PREVIOUS, store->directory);
    snprintf(store->temporary, sizeof store->temporary, "%s/incomplete",
             store->directory);
    return ovnha_previous_list(store->directory, &store->list, err);
}

/*
 * Disk space.
 */

static uint64_t reserve(const struct ovnha_context *context)
{
    uint64_t bytes = RESERVE_BYTES;

    for (size_t i = 0; i < context->params.settings.n_dbs; i++) {
        bytes += 2 * ovnha_database_file_size(context->paths.file[i]);
    }
    return bytes;
}

static bool get_available(const char *path, uint64_t *bytes)
{
    struct statvfs disk;

    if (statvfs(path, &disk) != 0 || disk.f_blocks == 0) {
        return false;
    }
    *bytes = (uint64_t)disk.f_bavail * disk.f_frsize;
    return true;
}

bool ovnha_previous_store_is_low(const struct ovnha_context *context, const char *path)
{
    uint64_t available;

    return get_available(path, &available) && available < reserve(context);
}

uint64_t ovnha_previous_store_spare(const struct ovnha_context *context, const char *path,
                                    uint64_t used)
{
    const uint64_t reserved = reserve(context);
    uint64_t available;

    if (!get_available(path, &available)) {
        return UINT64_MAX;
    }
    return available + used > reserved ? available + used - reserved : 0;
}

/* If the free space is unknown, only the number of files is limited. */
static uint64_t budget(const struct ovnha_context *context, const struct store *store)
{
    uint64_t used = 0;

    for (size_t i = 0; i < store->list.n; i++) {
        used += store->list.file[i].size;
    }
    return ovnha_previous_store_spare(context, store->directory, used) / 2;
}

/*
 * Deleting.
 */

static void delete_others(const struct ovnha_previous_list *list, const bool *keep)
{
    for (size_t i = 0; i < list->n; i++) {
        if (!keep[i] && unlink(list->file[i].path) == 0) {
            ovnha_log(LOG_INFO,
                      "%s: deleted the previous file %s, a copy from before a resync "
                      "(retention limit)",
                      list->file[i].db, list->file[i].path);
        }
    }
}

bool ovnha_previous_store_needs_trim(const struct ovnha_context *context)
{
    bool keep[OVNHA_PREVIOUS_ENTRIES_MAX];
    struct store store;

    if (load(context, &store, NULL) != OVNHA_OK) {
        return false;
    }
    ovnha_previous_select(&store.list, budget(context, &store), time(NULL), keep);
    for (size_t i = 0; i < store.list.n; i++) {
        if (!keep[i]) {
            return true;
        }
    }
    return access(store.temporary, F_OK) == 0;
}

void ovnha_previous_store_trim(const struct ovnha_context *context)
{
    bool keep[OVNHA_PREVIOUS_ENTRIES_MAX];
    struct store store;

    if (load(context, &store, NULL) == OVNHA_OK) {
        unlink(store.temporary);
        ovnha_previous_select(&store.list, budget(context, &store), time(NULL), keep);
        delete_others(&store.list, keep);
    }
}

/*
 * Adding.
 */

bool ovnha_previous_store_has(const struct ovnha_context *context, const char *db,
                              time_t time, uint64_t rows, uint64_t size)
{
    struct store store;

    if (load(context, &store, NULL) != OVNHA_OK) {
        return false;
    }
    for (size_t i = 0; i < store.list.n; i++) {
        const struct ovnha_previous_file *file = &store.list.file[i];

        if (strcmp(file->db, db) == 0 && file->time == time && file->rows == rows &&
            (size == 0 || file->size == size)) {
            return true;
        }
    }
    return false;
}

/* The displaced files are deleted last, so that a failure costs none of them.  The space
 * is there: the budget is only half of what is free. */
static enum ovnha_result add(const struct ovnha_context *context,
                             const struct ovnha_kept_source *source,
                             struct ovnha_previous_file *file, struct ovnha_err *err)
{
    bool keep[OVNHA_PREVIOUS_ENTRIES_MAX];
    struct store store;
    const enum ovnha_result result = load(context, &store, err);

    if (result != OVNHA_OK) {
        return result;
    }
    int errnum = ovnha_state_make_directory(OVNHA_STATE_PREVIOUS, store.directory);

    if (errnum != 0) {
        return ovnha_fail_errno(err, errnum, "cannot create %s", store.directory);
    }
    const uint64_t bytes = budget(context, &store);

    if (!ovnha_previous_append(&store.list, store.directory, file)) {
        return ovnha_fail(err, OVNHA_ERR_REFUSED, "too many files in %s",
                          store.directory);
    }
    ovnha_previous_select(&store.list, bytes, time(NULL), keep);
    for (size_t i = 0; i < store.list.n; i++) {
        if (!keep[i] && strcmp(store.list.file[i].path, file->path) == 0) {
            return ovnha_fail(err, OVNHA_ERR_REFUSED,
                              "not enough free space for %" PRIu64 " bytes in %s",
                              file->size, store.directory);
        }
    }
    const struct ovnha_atomic_file target = {
        .path = file->path, .temporary = store.temporary, .durability = OVNHA_SYNC_ALL};

    errnum = ovnha_kept_copy(source, &target);
    if (errnum != 0) {
        return ovnha_fail_errno(err, errnum, "cannot write %s", file->path);
    }
    delete_others(&store.list, keep);
    return OVNHA_OK;
}

bool ovnha_previous_store_add(const struct ovnha_context *context,
                              const struct ovnha_kept_source *source,
                              struct ovnha_previous_file *file)
{
    struct ovnha_db_log_report report;
    struct ovnha_err err;

    if (add(context, source, file, &err) != OVNHA_OK) {
        ovnha_log(LOG_WARNING, "%s: the contents before a resync were not kept: %s",
                  file->db, err.text);
        return false;
    }
    ovnha_log(LOG_INFO, "%s: kept the contents before a resync (%" PRIu64 " rows) as %s",
              file->db, file->rows, file->path);
    if (ovnha_db_log_check(file->path, &report, &err) != OVNHA_OK) {
        ovnha_log(LOG_WARNING, "%s", err.text);
    }
    return true;
}
