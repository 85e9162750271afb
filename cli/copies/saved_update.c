/* SPDX-License-Identifier: Apache-2.0 */
/* Replaces one database in a backup directory. */
#include "saved_update.h"

#include <errno.h>
#include <limits.h>
#include <unistd.h>

#include "libovnha/base/atomic_file.h"
#include "saved.h"

#define FILE_PATH_SIZE (OVNHA_CLI_PATH_SIZE + NAME_MAX + 1)

static bool write_json(int fd, const void *json)
{
    return json_dumpfd(json, fd, JSON_INDENT(2)) == 0;
}

/* Replaces the entry with the same "name". */
static enum ovnha_result put_entry(const char *directory, json_t *entry,
                                   struct ovnha_err *err)
{
    char path[FILE_PATH_SIZE];
    const struct ovnha_atomic_file file = {.path = path, .durability = OVNHA_SYNC_ALL};
    json_error_t error;

    snprintf(path, sizeof path, "%s/" OVNHA_CLI_MANIFEST, directory);
    json_t *manifest = json_load_file(path, 0, &error);
    json_t *entries = json_object_get(manifest, "databases");

    if (!manifest) {
        return ovnha_fail(err, OVNHA_ERR_INVALID, "%s: %s", path, error.text);
    }
    for (size_t i = 0; i < json_array_size(entries); i++) {
        if (json_equal(json_object_get(json_array_get(entries, i), "name"),
                       json_object_get(entry, "name"))) {
            json_array_set(entries, i, entry);
        }
    }
    const int errnum = ovnha_atomic_file_replace(&file, write_json, manifest);

    json_decref(manifest);
    return errnum ? ovnha_fail_errno(err, errnum, "cannot write %s", path) : OVNHA_OK;
}

/* The manifest names a temporary file while the usual one is being replaced. */
enum ovnha_result ovnha_cli_saved_update(const char *directory,
                                         const struct ovnha_cli_server *server,
                                         struct ovnha_snapshot *snapshot,
                                         struct ovnha_err *err)
{
    const char *basename = server->database->basename;
    char usual[FILE_PATH_SIZE], temporary[FILE_PATH_SIZE];
    json_auto_t *entries = json_array();

    snprintf(usual, sizeof usual, "%s/%s.db", directory, basename);
    snprintf(temporary, sizeof temporary, "%s/%s.%ld.db", directory, basename,
             (long)getpid());
    enum ovnha_result result = ovnha_snapshot_write(snapshot, temporary, err);

    result = result ? result : ovnha_cli_saved_describe(server, temporary, entries, err);
    json_t *entry = json_array_get(entries, 0);

    result = result ? result : put_entry(directory, entry, err);
    if (!result && ((unlink(usual) != 0 && errno != ENOENT) ||
                    link(temporary, usual) != 0 || ovnha_sync_directory(directory))) {
        result = ovnha_fail_errno(err, errno, "cannot replace %s", usual);
    }
    if (!result) {
        json_object_set_new(entry, "file", json_sprintf("%s.db", basename));
        result = put_entry(directory, entry, err);
    }
    if (!result) {
        (void)unlink(temporary);
    }
    return result;
}
