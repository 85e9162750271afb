/* SPDX-License-Identifier: Apache-2.0 */
/* Writes and deletes the files of the undo history within its limits. */
#include "undo_store.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "agent/base/log.h"
#include "agent/host/database/database_file.h"
#include "agent/state/writer.h"
#include "libovnha/copies/undo_files.h"
#include "libovnha/copies/undo_periods.h"
#include "previous_store.h"

#define FILE_PATH_SIZE (OVNHA_PATH_SIZE + 32)

/* The server's own file reaches back about this far, whatever `undo_history` is. */
#define DAY_MS (INT64_C(24) * 3600 * 1000)

struct store {
    char directory[OVNHA_PATH_SIZE];
    char temporary[FILE_PATH_SIZE];
    struct ovnha_undo_files list;
};

bool ovnha_undo_store_wants(const struct ovnha_context *context, size_t i)
{
    return context->params.undo_history_ms > 0 &&
           strcmp(context->params.settings.db[i].database->name, OVNHA_UNDO_DATABASE) ==
               0;
}

/* The caller frees `store->list.file` whatever the result. */
static enum ovnha_result load(const struct ovnha_context *context, struct store *store,
                              struct ovnha_err *err)
{
    ovnha_context_path(context, OVNHA_STATE_UNDO, store->directory);
    snprintf(store->temporary, sizeof store->temporary, "%s/incomplete",
             store->directory);
    return ovnha_undo_files_list(store->directory, &store->list, err);
}

static void name_file(const struct store *store, unsigned long number,
                      char path[FILE_PATH_SIZE])
{
    snprintf(path, FILE_PATH_SIZE, "%s/" OVNHA_UNDO_NAME, store->directory, number);
}

static uint64_t budget(const struct ovnha_context *context, const struct store *store)
{
    uint64_t used = 0;

    for (size_t i = 0; i < store->list.n; i++) {
        used += store->list.file[i].size;
    }
    const uint64_t bytes =
        ovnha_previous_store_spare(context, store->directory, used) / 4;

    return context->params.undo_history_ms == 0 ? 0
           : bytes < OVNHA_UNDO_BYTES_MAX       ? bytes
                                                : OVNHA_UNDO_BYTES_MAX;
}

static size_t count_excess(const struct ovnha_context *context, const struct store *store)
{
    const time_t oldest = time(NULL) - context->params.undo_history_ms / 1000;

    return ovnha_undo_files_excess(&store->list, oldest, budget(context, store));
}

bool ovnha_undo_store_needs_trim(const struct ovnha_context *context)
{
    struct store store;
    const bool needed =
        load(context, &store, NULL) == OVNHA_OK && count_excess(context, &store) > 0;

    free(store.list.file);
    return needed;
}

void ovnha_undo_store_trim(const struct ovnha_context *context)
{
    char path[FILE_PATH_SIZE];
    struct store store;

    if (load(context, &store, NULL) == OVNHA_OK) {
        const size_t n = count_excess(context, &store);

        unlink(store.temporary);
        for (size_t i = 0; i < n; i++) {
            name_file(&store, store.list.file[i].number, path);
            unlink(path);
        }
    }
    free(store.list.file);
}

static enum ovnha_result copy_file(const struct ovnha_context *context,
                                   const struct store *store, const char *source,
                                   struct ovnha_err *err)
{
    const struct ovnha_undo_files *list = &store->list;
    const uint64_t size = ovnha_database_file_size(source);
    char path[FILE_PATH_SIZE];
    int errnum = ovnha_state_make_directory(OVNHA_STATE_UNDO, store->directory);

    if (errnum != 0) {
        return ovnha_fail_errno(err, errnum, "cannot create %s", store->directory);
    }
    if (size > budget(context, store)) {
        return ovnha_fail(err, OVNHA_ERR_REFUSED,
                          "%" PRIu64 " bytes exceed the disk limit of %s", size,
                          store->directory);
    }
    name_file(store, list->n > 0 ? list->file[list->n - 1].number + 1 : 1, path);
    const struct ovnha_atomic_file target = {
        .path = path, .temporary = store->temporary, .durability = OVNHA_SYNC_ALL};

    errnum = ovnha_kept_copy_path(source, false, &target);
    return errnum == 0 ? OVNHA_OK
                       : ovnha_fail_errno(err, errnum, "cannot write %s", path);
}

void ovnha_undo_store_add(const struct ovnha_context *context, const char *path)
{
    struct ovnha_err err;
    struct store store;

    if (load(context, &store, &err) != OVNHA_OK ||
        copy_file(context, &store, path, &err) != OVNHA_OK) {
        ovnha_log(LOG_WARNING,
                  "%s: the transactions before a compaction were not kept for 'ovnha "
                  "undo': %s",
                  OVNHA_UNDO_DATABASE, err.text);
    }
    free(store.list.file);
    ovnha_undo_store_trim(context);
}

static bool are_periods_old(const struct ovnha_context *context, const char *path)
{
    const int64_t kept_ms = context->params.undo_history_ms;
    char line[OVNHA_UNDO_PERIOD_SIZE];
    struct ovnha_undo_period first;
    FILE *file = fopen(path, "re");
    bool found = false;

    while (file && !found && fgets(line, sizeof line, file)) {
        found = ovnha_undo_period_parse(line, &first);
    }
    if (file) {
        fclose(file);
    }
    return found && (int64_t)time(NULL) * 1000 - first.ends >
                        (kept_ms > DAY_MS ? kept_ms : DAY_MS);
}

/* A line that a power failure takes leaves a gap, so nothing is synced. */
enum ovnha_result ovnha_undo_store_add_periods(const struct ovnha_context *context,
                                               const char *lines, struct ovnha_err *err)
{
    char directory[OVNHA_PATH_SIZE], path[FILE_PATH_SIZE], old[FILE_PATH_SIZE];

    ovnha_context_path(context, OVNHA_STATE_UNDO, directory);
    snprintf(path, sizeof path, "%s/" OVNHA_UNDO_PERIODS, directory);
    snprintf(old, sizeof old, "%s/" OVNHA_UNDO_PERIODS_OLD, directory);
    int errnum = ovnha_state_make_directory(OVNHA_STATE_UNDO, directory);

    if (errnum == 0 && are_periods_old(context, path) && rename(path, old) != 0) {
        errnum = errno;
    }
    if (errnum == 0) {
        const int fd =
            open(path, O_WRONLY | O_APPEND | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0600);

        errnum = fd < 0 || dprintf(fd, "%s", lines) < 0 ? errno : 0;
        if (fd >= 0) {
            close(fd);
        }
    }
    return errnum == 0 ? OVNHA_OK
                       : ovnha_fail_errno(err, errnum, "cannot write %s", path);
}
