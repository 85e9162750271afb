/* SPDX-License-Identifier: Apache-2.0 */
/* Corrects a database file that an older ovsdb-server would load wrongly. */
#include "set_correction.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <string.h>
#include <unistd.h>

#include <ovnha/saved_copy.h>
#include <ovnha/spawn.h>

#include "agent/base/log.h"
#include "agent/host/database/database_file.h"
#include "agent/host/preserve/overwrite.h"
#include "libovnha/base/close.h"
#include "libovnha/base/owned_file.h"
#include "libovnha/base/wall_clock.h"
#include "libovnha/ovsdb/row_replay.h"
#include "libovnha/ovsdb/snapshot_file.h"

#define FIXED_VERSION "3.1.3"
#define VERSION_MS    5000

static enum ovnha_result examine(const char *path, off_t size,
                                 enum ovnha_misreading *misreading, json_t **correction,
                                 struct ovnha_err *err)
{
    json_t *schema;
    enum ovnha_result result = ovnha_saved_copy_schema(path, &schema, err);
    struct ovnha_db_log log = {.fd = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC),
                               .size = size};

    if (result == OVNHA_OK) {
        result = ovnha_default_sets_find(&log, schema, misreading, correction, err);
    }
    ovnha_close(log.fd);
    json_decref(schema);
    return result;
}

/* An unknown version counts as affected. */
static bool is_server_affected(void)
{
    const char *const argv[] = {"ovsdb-server", "--version", NULL};
    struct ovnha_spawn_result ran;

    if (ovnha_spawn_run(&(struct ovnha_spawn){.argv = argv}, &ran,
                        ovnha_deadline_after(ovnha_now(), VERSION_MS),
                        NULL) != OVNHA_OK) {
        return true;
    }
    return strverscmp(ran.output + strcspn(ran.output, "0123456789"), FIXED_VERSION) < 0;
}

enum ovnha_misreading ovnha_set_correction_needed(const char *path, off_t size)
{
    enum ovnha_misreading misreading = OVNHA_MISREADS_NOTHING;

    if (size > 0) {
        (void)!examine(path, size, &misreading, NULL, NULL);
    }
    return misreading && is_server_affected() ? misreading : OVNHA_MISREADS_NOTHING;
}

/* Returns 0 or an errno value.  A full disk must not leave a torn record. */
static int append(const char *path, const json_t *record)
{
    const int fd = ovnha_owned_file_open(path, O_WRONLY | O_APPEND);
    int errnum =
        fd < 0 ? errno : ovnha_disk_room_lacks(path, json_dumpb(record, NULL, 0, 0));

    if (!errnum && (!ovnha_db_log_write(fd, record) || fdatasync(fd) != 0)) {
        errnum = errno;
    }
    ovnha_close(fd);
    return errnum;
}

/* Like trimming, this destroys nothing unless a server has the file open.  The record has
 * no comment, which would tell undo that this node was active. */
enum ovnha_result ovnha_set_correction_append(const struct ovnha_context *context,
                                              size_t i, struct ovnha_err *err)
{
    struct ovnha_overwrite overwrite = {.action = OVNHA_OVERWRITE_TRIM};
    const char *path = context->paths.file[i];
    enum ovnha_misreading misreading;
    json_auto_t *record = NULL;
    enum ovnha_result result = ovnha_overwrite_prepare(context, i, &overwrite, err);

    if (result == OVNHA_OK) {
        result = examine(path, (off_t)ovnha_database_file_size(path), &misreading,
                         &record, err);
    }
    if (record) {
        json_object_set_new(record, "_date", json_integer(ovnha_wall_clock_ms()));
        const int errnum = append(path, record);

        result = errnum ? ovnha_fail_errno(err, errnum, "cannot append to %s", path)
                        : OVNHA_OK;
    }
    return result;
}

enum ovnha_result ovnha_set_correction_compact(const struct ovnha_context *context,
                                               size_t i, bool is_replaced,
                                               struct ovnha_err *err)
{
    struct ovnha_overwrite overwrite = {.action = OVNHA_OVERWRITE_TRUNCATE,
                                        .reason = OVNHA_QUARANTINE_REPAIRED};
    struct ovnha_row_store *rows = NULL;
    struct ovnha_db_log_report report;
    char path[PATH_MAX];

    if (ovnha_owned_file_resolve(context->paths.file[i], path) != 0) {
        return ovnha_fail_errno(err, errno, "cannot open %s", context->paths.file[i]);
    }
    enum ovnha_result result =
        ovnha_row_store_load(path, NULL, &rows, &report, context->deadline, err);

    result = result ? result : ovnha_overwrite_prepare(context, i, &overwrite, err);
    if (result == OVNHA_OK) {
        ovnha_log(LOG_NOTICE,
                  "compacting %s, which Open vSwitch before 3.1.3 cannot load; the "
                  "original is kept as %s",
                  path, overwrite.quarantined);
        result = ovnha_snapshot_of_store(
            rows, is_replaced ? OVNHA_SNAPSHOT_COPY : OVNHA_SNAPSHOT_COMPACTION, path,
            err);
    }
    ovnha_row_store_free(rows);
    return result;
}

enum ovnha_result ovnha_reference_correction_compact(const struct ovnha_context *context,
                                                     size_t i, struct ovnha_err *err)
{
    struct ovnha_overwrite overwrite = {.action = OVNHA_OVERWRITE_TRIM};
    struct ovnha_row_store *rows = NULL;
    char path[PATH_MAX];
    enum ovnha_result result =
        ovnha_owned_file_resolve(context->paths.file[i], path) == 0
            ? OVNHA_OK
            : ovnha_fail_errno(err, errno, "cannot open %s", context->paths.file[i]);

    if (result == OVNHA_OK) {
        result = ovnha_row_store_load_literally(path, &rows, context->deadline, err);
    }
    result = result ? result : ovnha_overwrite_prepare(context, i, &overwrite, err);
    if (result == OVNHA_OK) {
        result = ovnha_snapshot_of_store(rows, OVNHA_SNAPSHOT_COMPACTION, path, err);
    }
    ovnha_row_store_free(rows);
    return result;
}
