/* SPDX-License-Identifier: Apache-2.0 */
/* Writes the files of the undo history. */
#include "undo_store.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>

#include "agent/base/log.h"
#include "agent/host/database/database_file.h"
#include "agent/state/writer.h"
#include "kept_store.h"
#include "libovnha/base/close.h"
#include "libovnha/base/owned_file.h"
#include "libovnha/copies/undo_periods.h"

#define FILE_PATH_SIZE (OVNHA_PATH_SIZE + 32)

/* The server's own file reaches back about this far, whatever `undo_history` is. */
#define DAY_MS (INT64_C(24) * 3600 * 1000)

bool ovnha_undo_store_wants(const struct ovnha_context *context, size_t i)
{
    return context->params.undo_history_ms > 0 &&
           strcmp(context->params.settings.db[i].database->name, OVNHA_UNDO_DATABASE) ==
               0;
}

void ovnha_undo_store_add(const struct ovnha_context *context, const char *path)
{
    struct ovnha_kept_file file = {.store = OVNHA_KEPT_UNDO,
                                   .database = ovnha_database_find(OVNHA_UNDO_DATABASE),
                                   .time = time(NULL),
                                   .size = ovnha_database_file_size(path)};
    const struct ovnha_kept_source source = {.fd = ovnha_owned_file_open(path, O_RDONLY),
                                             .size = (off_t)file.size};
    struct ovnha_err err;
    const enum ovnha_result result =
        source.fd < 0 ? ovnha_fail_errno(&err, errno, "cannot read %s", path)
                      : ovnha_kept_store_add(context, &source, &file, &err);

    if (result != OVNHA_OK) {
        ovnha_log(LOG_WARNING,
                  "%s: the transactions before a compaction were not kept for 'ovnha "
                  "undo': %s",
                  OVNHA_UNDO_DATABASE, err.text);
    }
    ovnha_close(source.fd);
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
        ovnha_close(fd);
    }
    return errnum == 0 ? OVNHA_OK
                       : ovnha_fail_errno(err, errnum, "cannot write %s", path);
}
