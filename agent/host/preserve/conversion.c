/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps a database file as it was before its schema is converted. */
#include "conversion.h"

#include <errno.h>
#include <fcntl.h>
#include <libgen.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include <jansson.h>
#include <ovnha/saved_copy.h>
#include <ovnha/schema.h>

#include "agent/base/log.h"
#include "agent/host/database/database_file.h"
#include "agent/host/database/file_notes.h"
#include "agent/state/writer.h"
#include "libovnha/base/close.h"
#include "libovnha/base/file_access.h"
#include "libovnha/base/owned_file.h"
#include "libovnha/copies/kept_copy.h"
#include "kept_store.h"
#include "previous_files.h"

/* A copy of the symbolic link to a database.  ovn-ctl removes the link itself if the
 * conversion fails. */
#define SAVED_LINK "%s.ovnha-symlink"

static void name_second(const struct ovnha_context *context, size_t i,
                        char path[PATH_MAX])
{
    snprintf(path, PATH_MAX, "%s" OVNHA_KEPT_BEFORE_START, context->paths.file[i]);
}

static bool have_same_schema(const char *a, const char *b)
{
    json_t *first, *second = NULL;
    const bool same = ovnha_saved_copy_schema(a, &first, NULL) == OVNHA_OK &&
                      ovnha_saved_copy_schema(b, &second, NULL) == OVNHA_OK &&
                      json_equal(first, second);

    json_decref(first);
    json_decref(second);
    return same;
}

/*
 * Copies.
 */

/* Returns 0 or an errno value. */
static int copy(const char *from, const char *to)
{
    const struct ovnha_atomic_file target = {.path = to,
                                             .durability = OVNHA_SYNC_CONTENTS};

    return ovnha_kept_copy_path(from, false, &target);
}

/* Returns 0 or an errno value. */
static int inherit_access(const char *path, const char *original)
{
    const int fd = ovnha_owned_file_open(path, O_RDONLY | O_NONBLOCK);
    const int errnum = fd < 0 ? errno : ovnha_file_access_inherit(fd, original);

    ovnha_close(fd);
    return errnum;
}

static int sync_path(const char *path, int flags)
{
    const int fd = open(path, O_RDONLY | O_CLOEXEC | flags);
    const int errnum = fd >= 0 && fsync(fd) == 0 ? 0 : errno;

    ovnha_close(fd);
    return errnum;
}

/* By another name where that is the same file system, else as a copy. */
static int move(const char *from, const char *to)
{
    if (rename(from, to) == 0) {
        /* The server's user may have put a symbolic link in its place. */
        const int errnum = sync_path(to, O_NOFOLLOW | O_NONBLOCK);

        return errnum == 0 && chmod(to, 0600) != 0 ? errno : errnum;
    }
    const int errnum = errno == EXDEV ? copy(from, to) : errno;

    if (errnum == 0) {
        unlink(from);
    }
    return errnum;
}

static void set_aside(const struct ovnha_context *context, size_t i, const char *second)
{
    const char *directory = context->paths.aside;
    const struct ovnha_database *database = context->params.settings.db[i].database;
    const char *name = database->name;
    struct ovnha_kept_list older = {0};
    char path[PATH_MAX + 128], when[OVNHA_ASIDE_TIME_SIZE];
    int errnum = ovnha_state_make_directory(OVNHA_STATE_PRESERVED, directory);
    json_t *schema;

    (void)!ovnha_saved_copy_schema(second, &schema, NULL);
    const char *version = ovnha_schema_version(schema);

    (void)!ovnha_kept_list_store(OVNHA_KEPT_CONVERSION, directory, database, &older, NULL);
    ovnha_kept_stamp(&older, time(NULL), when);
    snprintf(path, sizeof path, "%s/%s-before-conversion-%s-%s.db", directory, name,
             version[strspn(version, "0123456789.")] ? "unknown" : version, when);
    json_decref(schema);
    errnum = errnum ? errnum : move(second, path);
    errnum = errnum ? errnum : sync_path(directory, O_DIRECTORY);
    if (errnum == 0) {
        ovnha_log(LOG_NOTICE, "%s: converted the schema; the original file is kept as %s",
                  name, path);
        ovnha_kept_store_trim(context, OVNHA_KEPT_CONVERSION, database);
    } else {
        ovnha_log(LOG_ERR,
                  "%s: converted the schema; the original file is kept as %s, but "
                  "cannot be saved as %s: %s",
                  name, second, path, strerror(errnum));
    }
    free(older.file);
}

/* A conversion writes a file anew, as whoever puts another one in its place does.  If
 * what was converted is what this node held, so is what came of it. */
static enum ovnha_result pass_on_note(const struct ovnha_context *context, size_t i,
                                      const char *second, struct ovnha_err *err)
{
    const char *name = context->params.settings.db[i].database->name;
    const char *notes = context->paths.files, *path = context->paths.file[i];
    struct ovnha_database_file file;
    struct ovnha_file_note note;
    enum ovnha_result result = ovnha_file_notes_read(notes, &name, &note, NULL, 1, err);

    if (result != OVNHA_OK || !note.last[0] ||
        ovnha_database_file_read_named(second, note.last, &file, NULL) != OVNHA_OK ||
        ovnha_continuity(&note, &file.look) == OVNHA_FILE_REPLACED) {
        return result;
    }
    const int errnum = sync_path(path, 0);

    if (errnum != 0) {
        return ovnha_fail_errno(err, errnum, "cannot sync %s", path);
    }
    result = ovnha_database_file_read_named(path, "", &file, err);
    if (result == OVNHA_OK) {
        note = ovnha_database_file_note(&file);
        result = ovnha_file_notes_write(notes, &name, &note, NULL, 1, err);
    }
    return result;
}

/*
 * Before and after.
 */

/* A converted file always has a transaction after its schema, even if it has no rows. */
bool ovnha_conversion_failed(const struct ovnha_context *context, size_t i)
{
    char second[PATH_MAX];

    name_second(context, i, second);
    return ovnha_database_file_has_data(second) == OVNHA_YES &&
           ovnha_database_file_has_data(context->paths.file[i]) == OVNHA_NO;
}

enum ovnha_result ovnha_conversion_undo(const struct ovnha_context *context, size_t i,
                                        struct ovnha_err *err)
{
    const char *path = context->paths.file[i];
    char second[PATH_MAX], saved[PATH_MAX], target[PATH_MAX];

    name_second(context, i, second);
    snprintf(saved, sizeof saved, SAVED_LINK, path);
    if (rename(saved, path) != 0 && errno != ENOENT) {
        return ovnha_fail_errno(err, errno, "cannot rename %s to %s", saved, path);
    }
    if (ovnha_owned_file_resolve(path, target) != 0) {
        snprintf(target, sizeof target, "%s", path);
    }
    int errnum = sync_path(context->database_dir, O_DIRECTORY);

    if (errnum == 0 && rename(second, target) != 0) {
        errnum = errno == EXDEV ? copy(second, target) : errno;
        errnum = errnum ? errnum : inherit_access(target, second);
    }
    errnum = errnum ? errnum : sync_path(dirname(target), O_DIRECTORY);
    if (errnum != 0) {
        return ovnha_fail_errno(err, errnum, "cannot restore %s from %s", path, second);
    }
    unlink(second);
    return OVNHA_OK;
}

void ovnha_conversion_end(const struct ovnha_context *context, size_t i)
{
    const char *path = context->paths.file[i];
    struct stat before;
    struct ovnha_err err;
    char second[PATH_MAX], saved[PATH_MAX];

    if (ovnha_conversion_failed(context, i)) {
        return;
    }
    snprintf(saved, sizeof saved, SAVED_LINK, path);
    if (lstat(saved, &before) == 0) {
        unlink(saved);
    }
    name_second(context, i, second);
    if (access(second, F_OK) != 0) {
        return;
    }
    if (ovnha_is_same_file(path, second) || have_same_schema(path, second)) {
        unlink(second);
        return;
    }
    const int errnum = inherit_access(path, second);

    if (errnum != 0) {
        ovnha_log(LOG_WARNING, "cannot give %s its former owner and mode: %s", path,
                  strerror(errnum));
    }
    if (pass_on_note(context, i, second, &err) != OVNHA_OK) {
        ovnha_log(LOG_WARNING, "%s: %s", context->params.settings.db[i].database->name,
                  err.text);
    }
    ovnha_previous_files_unpin(context, i, second);
    set_aside(context, i, second);
}

enum ovnha_result ovnha_conversion_begin(const struct ovnha_context *context, size_t i,
                                         struct ovnha_err *err)
{
    const char *file = context->paths.file[i];
    char second[PATH_MAX], saved[PATH_MAX], target[PATH_MAX] = "";
    int errnum;

    ovnha_conversion_end(context, i);
    name_second(context, i, second);
    if (access(file, F_OK) != 0 && errno == ENOENT) {
        return OVNHA_OK;
    }
    snprintf(saved, sizeof saved, SAVED_LINK, file);
    if (readlink(file, target, sizeof target - 1) > 0 && symlink(target, saved) != 0) {
        return ovnha_fail_errno(err, errno, "cannot create %s", saved);
    }
    if (ovnha_owned_file_link(file, second) == 0) {
        return OVNHA_OK;
    }
    errnum = errno == EEXIST ? EEXIST : copy(file, second);
    /* The copy replaces the file if the conversion fails. */
    errnum = errnum ? errnum : inherit_access(second, file);
    return errnum == 0 ? OVNHA_OK
                       : ovnha_fail_errno(
                             err, errnum,
                             "cannot back up %s before a possible schema conversion: %s",
                             file, second);
}
