/* SPDX-License-Identifier: Apache-2.0 */
/* Creates and replaces the files in the runtime and state directories. */
#include "writer.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <ovnha/text.h>

#include "libovnha/base/cleanup.h"
#include "libovnha/base/file_access.h"

static pid_t bounded_process;
static int bound_ms;

static mode_t permissions(enum ovnha_state_file file)
{
    return ovnha_state_kinds[file].mode & 0777;
}

/* Leaves the directory that contains `path` in `directory`.  Returns 0 or an errno value.
 */
static int make_parents(const char *path, char directory[PATH_MAX])
{
    ovnha_text_copy(directory, PATH_MAX, path);
    char *last = strrchr(directory, '/');

    if (!last || last == directory) {
        return errno = ENOENT;
    }
    *last = '\0';
    return ovnha_make_parents(path);
}

int ovnha_state_open_parent(const char *path)
{
    char directory[PATH_MAX];

    return make_parents(path, directory) == 0
               ? open(directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
               : -1;
}

int ovnha_state_make_directory(enum ovnha_state_file file, const char *path)
{
    char parent[PATH_MAX];
    const int errnum = make_parents(path, parent);

    if (errnum != 0) {
        return errnum;
    }
    if (mkdir(path, permissions(file)) != 0) {
        return errno == EEXIST ? 0 : errno;
    }
    return ovnha_state_kinds[file].is_persistent ? ovnha_sync_directory(parent) : 0;
}

int ovnha_state_open(enum ovnha_state_file file, const char *path, int flags)
{
    char parent[PATH_MAX];

    if ((flags & O_CREAT) && make_parents(path, parent) != 0) {
        return -1;
    }
    return open(path, flags | O_CLOEXEC | O_NOFOLLOW, permissions(file));
}

enum ovnha_result ovnha_state_result(int errnum, const char *path, struct ovnha_err *err)
{
    if (errnum == 0) {
        return OVNHA_OK;
    }
    const enum ovnha_result result =
        errnum == ETIMEDOUT || errnum == EINPROGRESS
            ? ovnha_fail(err, OVNHA_ERR_SYSTEM,
                         "cannot write %s: the disk does not respond", path)
            : ovnha_fail_errno(err, errnum, "cannot write %s", path);

    errno = errnum;
    return result;
}

struct contents {
    const char *text;
    mode_t mode;
};

static bool write_contents(int fd, const void *aux)
{
    const struct contents *contents = aux;

    return dprintf(fd, "%s", contents->text) >= 0 && fchmod(fd, contents->mode) == 0;
}

/* A runtime file gets a unique temporary name, because the agent and the daemon may write
 * it at the same time.  A persistent one gets a fixed name, so that none accumulate. */
int ovnha_state_replace(enum ovnha_state_file file, const char *path, const char *text,
                        enum ovnha_durability durability)
{
    const struct ovnha_state_kind *kind = &ovnha_state_kinds[file];
    const struct contents contents = {text, permissions(file)};
    char parent[PATH_MAX], temporary[PATH_MAX];
    const int errnum = make_parents(path, parent);

    if (errnum != 0) {
        return errnum;
    }
    snprintf(temporary, sizeof temporary, "%s" OVNHA_STATE_TEMPORARY, path);
    if (S_ISLNK(kind->mode)) {
        (void)unlink(temporary);
        return symlink(text, temporary) == 0 && rename(temporary, path) == 0 ? 0 : errno;
    }
    const struct ovnha_atomic_file target = {.path = path,
                                             .temporary =
                                                 kind->is_persistent ? temporary : NULL,
                                             .durability = durability};

    return ovnha_atomic_file_replace(&target, write_contents, &contents);
}

struct replacement {
    enum ovnha_state_file file;
    const char *path, *text;
};

static int replace_durably(const void *aux)
{
    const struct replacement *replacement = aux;

    return ovnha_state_replace(replacement->file, replacement->path, replacement->text,
                               OVNHA_SYNC_ALL);
}

static int replace_in_time(enum ovnha_state_file file, const char *path, const char *text)
{
    const struct replacement replacement = {file, path, text};

    if (!ovnha_state_kinds[file].is_persistent) {
        return ovnha_state_replace(file, path, text, OVNHA_SYNC_NONE);
    }
    return bounded_process == getpid()
               ? ovnha_bounded_io(replace_durably, &replacement, bound_ms)
               : replace_durably(&replacement);
}

void ovnha_state_bound_writes(int limit_ms)
{
    bound_ms = limit_ms;
    bounded_process = getpid();
}

enum ovnha_result ovnha_state_write(enum ovnha_state_file file, const char *path,
                                    const char *text, struct ovnha_err *err)
{
    return ovnha_state_result(replace_in_time(file, path, text), path, err);
}

enum ovnha_result ovnha_state_write_json(enum ovnha_state_file file, const char *path,
                                         const json_t *json, size_t flags,
                                         struct ovnha_err *err)
{
    OVNHA_AUTO_FREE char *text = json_dumps(json, flags);
    const int errnum = text ? replace_in_time(file, path, text) : ENOMEM;

    return ovnha_state_result(errnum, path, err);
}

enum ovnha_result ovnha_state_set_flag(enum ovnha_state_file file, const char *path,
                                       bool exists, struct ovnha_err *err)
{
    if (!exists) {
        return unlink(path) == 0 || errno == ENOENT
                   ? OVNHA_OK
                   : ovnha_fail_errno(err, errno, "cannot remove %s", path);
    }
    const int fd = ovnha_state_open(file, path, O_WRONLY | O_CREAT);

    return ovnha_state_result(fd >= 0 && close(fd) == 0 ? 0 : errno, path, err);
}
