/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the backup that a path stands for. */
#include "backup_source.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>

#include <ovnha/text.h>

#include "libovnha/base/glob_prefix.h"
#include "libovnha/base/shell_word.h"
#include "saved.h"

/* Unpacking an archive, or "backup --to DIR/", leaves the backups one level down. */
static enum ovnha_result check_directory(const char *path, const char *command,
                                         struct ovnha_err *err)
{
    enum ovnha_result result = OVNHA_OK;
    glob_t found;

    if (ovnha_cli_is_backup(path)) {
        return OVNHA_OK;
    }
    if (ovnha_glob_prefix(path, "/*/" OVNHA_CLI_MANIFEST, 0, &found)) {
        char *last = found.gl_pathv[found.gl_pathc - 1];

        last[basename(last) - 1 - last] = '\0';
        result = ovnha_fail(err, OVNHA_ERR_INVALID,
                            "%s is not a backup, but contains %zu: select one, as in "
                            "'ovnha %s %s'",
                            path, found.gl_pathc, command, OVNHA_SHELL(last));
    }
    globfree(&found);
    return result;
}

enum ovnha_result ovnha_backup_source_find(const char *given, const char *command,
                                           struct ovnha_backup_source *source,
                                           struct ovnha_err *err)
{
    const char *name = basename(given);
    struct stat status;

    if (stat(given, &status) != 0) {
        return ovnha_fail_errno(err, errno, "cannot access %s", given);
    }
    ovnha_text_copy(source->path, sizeof source->path, given);
    source->is_directory = S_ISDIR(status.st_mode);
    if (source->is_directory) {
        return check_directory(given, command, err);
    }
    if (strcmp(name, OVNHA_CLI_MANIFEST) != 0) {
        return OVNHA_OK;
    }
    if (name > given + 1) {
        source->path[name - given - 1] = '\0';
    } else {
        ovnha_text_copy(source->path, sizeof source->path, name == given ? "." : "/");
    }
    source->is_directory = true;
    return OVNHA_OK;
}
