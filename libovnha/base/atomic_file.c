/* SPDX-License-Identifier: Apache-2.0 */
/* Replaces a file atomically, by writing a temporary file and renaming it. */
#include "atomic_file.h"

#include <errno.h>
#include <fcntl.h>
#include <libgen.h>
#include <limits.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/file.h>
#include <unistd.h>

#include <ovnha/text.h>

#include "close.h"

int ovnha_sync_directory(const char *path)
{
    const int fd = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    const int errnum = fd >= 0 && fsync(fd) == 0 ? 0 : errno;

    ovnha_close(fd);
    errno = errnum;
    return errnum;
}

struct parent {
    char path[PATH_MAX];
    int errnum;
};

static void *sync_parent(void *aux)
{
    struct parent *parent = aux;

    parent->errnum = ovnha_sync_directory(dirname(parent->path));
    return NULL;
}

/* Syncs the contents and the temporary name at the same time.  The blocks are written
 * first, so that one commit of the file system's journal serves both. */
static bool sync_with_name(const struct ovnha_atomic_file *file, int fd)
{
    struct parent parent;
    pthread_t thread;
    const unsigned write_and_wait = SYNC_FILE_RANGE_WRITE | SYNC_FILE_RANGE_WAIT_AFTER;

    if (sync_file_range(fd, 0, 0, write_and_wait) != 0 && errno != ENOSYS) {
        return false;
    }
    ovnha_text_copy(parent.path, sizeof parent.path, file->path);
    const bool has_thread = pthread_create(&thread, NULL, sync_parent, &parent) == 0;
    const int errnum = fsync(fd) == 0 ? 0 : errno;

    if (has_thread) {
        pthread_join(thread, NULL);
    } else {
        sync_parent(&parent);
    }
    errno = errnum ? errnum : parent.errnum;
    return errno == 0;
}

static bool sync_contents(const struct ovnha_atomic_file *file, int fd)
{
    return file->durability == OVNHA_SYNC_AHEAD
               ? sync_with_name(file, fd)
               : file->durability == OVNHA_SYNC_NONE || fsync(fd) == 0;
}

/* Returns 0 or an errno value. */
static int write_contents(const struct ovnha_atomic_file *file, int fd,
                          ovnha_atomic_file_writer *writer, const void *aux)
{
    errno = 0;
    if ((!file->lock || flock(fd, LOCK_EX | LOCK_NB) == 0) && writer(fd, aux) &&
        sync_contents(file, fd)) {
        return 0;
    }
    /* A short write does not set errno. */
    return errno != 0 ? errno : EIO;
}

static int write_and_rename(const struct ovnha_atomic_file *file,
                            ovnha_atomic_file_writer *writer, const void *aux)
{
    char unique[PATH_MAX + sizeof ".XXXXXX"];
    const char *temporary = file->temporary;
    int fd;

    if (temporary) {
        fd = open(temporary, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
    } else {
        snprintf(unique, sizeof unique, "%s.XXXXXX", file->path);
        fd = mkostemp(unique, O_CLOEXEC);
        if (fd < 0) {
            return errno;
        }
        temporary = unique;
    }
    int errnum = fd < 0 ? errno : write_contents(file, fd, writer, aux);

    /* close() can report a delayed write error, but it also releases the lock. */
    if (fd >= 0 && !file->lock && close(fd) != 0 && errnum == 0) {
        errnum = errno;
    }
    if (errnum == 0 && rename(temporary, file->path) != 0) {
        errnum = errno;
    }
    if (errnum != 0) {
        unlink(temporary);
    }
    if (fd >= 0 && file->lock) {
        close(fd);
    }
    return errnum;
}

int ovnha_atomic_file_replace(const struct ovnha_atomic_file *file,
                              ovnha_atomic_file_writer *writer, const void *aux)
{
    char copy[PATH_MAX];

    if (file->durability != OVNHA_SYNC_ALL) {
        return write_and_rename(file, writer, aux);
    }
    /* Open the directory first, so that a failure to do so leaves the old file. */
    ovnha_text_copy(copy, sizeof copy, file->path);
    const int directory = open(dirname(copy), O_RDONLY | O_DIRECTORY | O_CLOEXEC);

    if (directory < 0) {
        return errno;
    }
    int errnum = write_and_rename(file, writer, aux);

    if (errnum == 0 && fsync(directory) != 0) {
        errnum = errno;
    }
    close(directory);
    return errnum;
}
