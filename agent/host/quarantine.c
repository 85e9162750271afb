/* SPDX-License-Identifier: Apache-2.0 */
/* Preserves database files that are about to be repaired or replaced. */
#include "quarantine.h"

#include <errno.h>
#include <fcntl.h>
#include <glob.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "agent/record/record_file.h"
#include "database_file.h"
#include "libovnha/base/atomic_file.h"
#include "libovnha/base/owned_file.h"

#define BLOCK_SIZE 4096
#define CHUNK_SIZE 65536

/* Chooses an unused name, creates the directory and returns its descriptor, or -1 with
 * errno. */
static int prepare(const struct ovnha_context *context, size_t i,
                   char path[OVNHA_QUARANTINE_PATH_SIZE])
{
    time_t now = time(NULL);

    do {
        char stamp[32];
        struct tm utc;

        strftime(stamp, sizeof stamp, "%Y%m%dT%H%M%SZ", gmtime_r(&now, &utc));
        snprintf(path, OVNHA_QUARANTINE_PATH_SIZE, "%s/%s.%s.db",
                 context->paths.quarantine,
                 context->params.settings.db[i].database->basename, stamp);
        now++;
    } while (access(path, F_OK) == 0);
    const int directory = ovnha_durable_directory(path);

    if (directory >= 0) {
        (void)fchmod(directory, 0700);
    }
    return directory;
}

/* Returns false with errno. */
static bool copy_contents(int from, int to, off_t size)
{
    char buffer[CHUNK_SIZE];

    for (off_t at = 0; at < size;) {
        const ssize_t n = pread(from, buffer, sizeof buffer, at);

        if (n == 0) {
            return true;
        }
        if (n < 0 && errno == EIO) {
            at += BLOCK_SIZE - at % BLOCK_SIZE;
            continue;
        }
        const ssize_t written = n > 0 ? pwrite(to, buffer, (size_t)n, at) : -1;

        if (written < 0) {
            return false;
        }
        at += written;
    }
    return true;
}

/* Deletes what interrupted copies have left.  A copy in progress locks its file. */
static void sweep(const char *directory)
{
    char pattern[OVNHA_QUARANTINE_PATH_SIZE];
    glob_t found = {0};

    snprintf(pattern, sizeof pattern, "%s/*.db.tmp", directory);
    if (glob(pattern, 0, NULL, &found) != 0) {
        return;
    }
    for (size_t i = 0; i < found.gl_pathc; i++) {
        const int fd = open(found.gl_pathv[i], O_RDONLY | O_CLOEXEC);

        if (fd >= 0) {
            if (flock(fd, LOCK_EX | LOCK_NB) == 0) {
                unlink(found.gl_pathv[i]);
            }
            close(fd);
        }
    }
    globfree(&found);
}

struct source {
    int fd;
    off_t size;
};

static bool write_copy(int fd, const void *aux)
{
    const struct source *source = aux;

    return copy_contents(source->fd, fd, source->size);
}

/* Returns 0 or an errno value.  The servers may share the disk, and a repair or a resync
 * must still fit afterwards. */
static int copy_file(const char *source, const char *path)
{
    char temporary[OVNHA_QUARANTINE_PATH_SIZE + 8];
    const uint64_t size = ovnha_database_file_size(source);
    int errnum = ovnha_disk_room_lacks(path, 3 * size);

    if (errnum != 0) {
        return errnum;
    }
    snprintf(temporary, sizeof temporary, "%s.tmp", path);
    /* The caller syncs the directory. */
    const struct ovnha_atomic_file file = {.path = path,
                                           .temporary = temporary,
                                           .durability = OVNHA_SYNC_CONTENTS,
                                           .lock = true};
    const struct source from = {.fd = ovnha_owned_file_open(source, O_RDONLY),
                                .size = (off_t)size};

    if (from.fd < 0) {
        return errno;
    }
    errnum = ovnha_atomic_file_replace(&file, write_copy, &from);
    close(from.fd);
    return errnum;
}

static enum ovnha_result preserve(const struct ovnha_context *context, size_t i,
                                  const char *source, bool may_link,
                                  char preserved[OVNHA_QUARANTINE_PATH_SIZE],
                                  struct ovnha_err *err)
{
    const int directory = prepare(context, i, preserved);
    int errnum = directory >= 0 ? 0 : errno;

    if (directory >= 0) {
        sweep(context->paths.quarantine);
        if (!may_link || link(source, preserved) != 0) {
            errnum = copy_file(source, preserved);
        }
        if (errnum == 0 && fsync(directory) != 0) {
            errnum = errno;
        }
        close(directory);
    }
    if (errnum != 0) {
        preserved[0] = '\0';
        return ovnha_fail_errno(err, errnum, "cannot preserve %s in %s", source,
                                context->paths.quarantine);
    }
    return OVNHA_OK;
}

enum ovnha_result ovnha_quarantine_copy(const struct ovnha_context *context, size_t i,
                                        char preserved[OVNHA_QUARANTINE_PATH_SIZE],
                                        struct ovnha_err *err)
{
    return preserve(context, i, context->paths.file[i], false, preserved, err);
}

enum ovnha_result ovnha_quarantine_move(const struct ovnha_context *context, size_t i,
                                        char preserved[OVNHA_QUARANTINE_PATH_SIZE],
                                        struct ovnha_err *err)
{
    const char *path = context->paths.file[i];
    char target[PATH_MAX];

    preserved[0] = '\0';
    const int checked = ovnha_owned_file_open(path, O_PATH);

    if (checked >= 0) {
        close(checked);
    }
    if (checked < 0 || !realpath(path, target)) {
        return errno == ENOENT
                   ? ovnha_fail(err, OVNHA_ERR_MISSING, "%s does not exist", path)
                   : ovnha_fail_errno(err, errno, "cannot find %s", path);
    }
    const enum ovnha_result result = preserve(context, i, target, true, preserved, err);

    if (result == OVNHA_OK && unlink(target) != 0) {
        return ovnha_fail_errno(err, errno, "cannot remove %s", target);
    }
    return result;
}
