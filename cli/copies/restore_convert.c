/* SPDX-License-Identifier: Apache-2.0 */
/* Converts a file that is to be restored to the schema of the running server. */
#include "restore_convert.h"

#include <errno.h>
#include <fcntl.h>
#include <unistd.h>

#include "cli/base/program.h"
#include "cli/base/progress.h"
#include "libovnha/base/close.h"
#include "libovnha/base/json_member.h"
#include "libovnha/base/patience.h"
#include "libovnha/copies/conversion_loss.h"

static enum ovnha_result write_schema(const struct ovnha_cli_scratch *scratch,
                                      json_t *schema, struct ovnha_err *err)
{
    const int fd =
        openat(scratch->fd, "schema", O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    const int errnum = fd >= 0 && json_dumpfd(schema, fd, 0) == 0 ? 0 : errno;

    ovnha_close(fd);
    return errnum == 0
               ? OVNHA_OK
               : ovnha_fail_errno(err, errnum, "cannot write in %s", scratch->path);
}

/* Converts the snapshot that loading has left, because ovsdb-tool can misread a history.
 * ovsdb-tool prints the reason for a failure. */
static enum ovnha_result convert(pid_t container, struct ovnha_cli_scratch *scratch,
                                 json_t *schema, char converted[PATH_MAX],
                                 struct ovnha_err *err)
{
    char from[PATH_MAX], with[PATH_MAX], to[PATH_MAX];
    const char *const argv[] = {"ovsdb-tool", "convert", from, with, to, NULL};
    enum ovnha_result result = write_schema(scratch, schema, err);

    ovnha_cli_scratch_path(scratch, OVNHA_RESTORE_SNAPSHOT, from);
    ovnha_cli_scratch_path(scratch, "schema", with);
    ovnha_cli_scratch_path(scratch, "converted.db", to);
    if (result == OVNHA_OK) {
        result = ovnha_cli_run(container, argv, STDERR_FILENO, "the conversion", err);
    }
    if (result == OVNHA_ERR_REFUSED) {
        return ovnha_fail(err, result,
                          "the data does not fit the server's schema of %s: restore it "
                          "with the OVN version that wrote it",
                          ovnha_json_string_or_empty(schema, "name"));
    }
    return result ? result
                  : ovnha_cli_scratch_hold(scratch, "converted.db", converted, err);
}

static void print_dropped(const struct ovnha_dropped *dropped, const char *noun)
{
    if (dropped->n > 0) {
        printf("             this drops %zu %s%s, the first in %s\n", dropped->n, noun,
               dropped->n == 1 ? "" : "s", dropped->first);
    }
}

static enum ovnha_result report(const struct ovnha_row_store *original,
                                const struct ovnha_row_store *converted,
                                struct ovnha_err *err)
{
    json_t *from = ovnha_row_store_schema(original);
    struct ovnha_conversion_loss loss;
    const enum ovnha_result result =
        ovnha_conversion_loss(original, converted, &loss, OVNHA_NO_DEADLINE, err);

    if (result == OVNHA_OK) {
        ovnha_activity_hide();
        printf("converted    a copy of %s from schema %s to %s\n",
               ovnha_json_string_or_empty(from, "name"),
               ovnha_json_string_or_empty(from, "version"),
               ovnha_json_string_or_empty(ovnha_row_store_schema(converted), "version"));
        print_dropped(&loss.rows, "row");
        print_dropped(&loss.values, "value");
    }
    return result;
}

enum ovnha_result ovnha_cli_restore_convert(const char *path, pid_t container,
                                            struct ovnha_cli_scratch *scratch,
                                            json_t *schema, struct ovnha_row_store **rows,
                                            struct ovnha_err *err)
{
    struct ovnha_row_store *original = NULL;
    char converted[PATH_MAX];
    enum ovnha_result result = ovnha_cli_restore_file_load(
        path, container, scratch, NULL, &original, OVNHA_NO_DEADLINE, err);

    result = result ? result : convert(container, scratch, schema, converted, err);
    if (result == OVNHA_OK) {
        result = ovnha_cli_restore_file_load(converted, container, scratch, schema, rows,
                                             OVNHA_NO_DEADLINE, err);
    }
    result = result ? result : report(original, *rows, err);
    ovnha_row_store_free(original);
    return result;
}
