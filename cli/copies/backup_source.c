/* SPDX-License-Identifier: Apache-2.0 */
/* Recognizes the files that users give in place of a backup's directory. */
#include "backup_source.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>

#include <ovnha/text.h>

#include "libovnha/base/glob_prefix.h"
#include "saved.h"
#include "saved_file.h"
#include "libovnha/base/shell_word.h"

/* "x.tar.gz", "x.tgz", "x.txz" and so on. */
static bool is_named_like_tar(const char *path)
{
    const char *name = basename(path), *suffix = strrchr(name, '.');

    return strstr(name, ".tar") || (suffix && suffix[1] == 't');
}

static enum ovnha_result refuse(const char *path, const struct ovnha_packing *format,
                                const char *command, struct ovnha_err *err)
{
    const bool is_archive = !format->suffix;

    if (is_archive || is_named_like_tar(path)) {
        return ovnha_fail(err, OVNHA_ERR_INVALID,
                          "%s is a %s%s archive: unpack it (%s %s), then run 'ovnha "
                          "%s DIR' with the directory that contains " OVNHA_CLI_MANIFEST,
                          path, format->name, is_archive ? "" : "-compressed tar",
                          is_archive ? format->tool : "tar -xf", OVNHA_SHELL(path),
                          command);
    }
    return ovnha_fail(
        err, OVNHA_ERR_INVALID,
        "%s is compressed with %s: run '%s -dc %s >unpacked', then 'ovnha %s "
        "./unpacked'",
        path, format->name, format->tool, OVNHA_SHELL(path), command);
}

static enum ovnha_result check_format(const char *path, const char *command,
                                      struct ovnha_err *err)
{
    char head[OVNHA_SAVED_HEAD_SIZE];
    const struct ovnha_packing *packing = ovnha_saved_file_peek(path, head);

    if (packing) {
        return refuse(path, packing, command, err);
    }
    /* Anything else may be a database file whose start is damaged. */
    return head[0] == '{'
               ? ovnha_fail(err, OVNHA_ERR_INVALID,
                            "%s is a JSON document, not a database file: run 'ovnha %s "
                            "DIR' with the directory that 'ovnha backup' has created",
                            path, command)
               : ovnha_saved_file_check(path, err);
}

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
        return check_format(given, command, err);
    }
    if (name > given + 1) {
        source->path[name - given - 1] = '\0';
    } else {
        ovnha_text_copy(source->path, sizeof source->path, name == given ? "." : "/");
    }
    source->is_directory = true;
    return OVNHA_OK;
}
