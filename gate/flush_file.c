/* SPDX-License-Identifier: Apache-2.0 */
/* Flushes a database file that another process writes. */
#include "flush_file.h"

#include <errno.h>
#include <fcntl.h>
#include <libgen.h>
#include <limits.h>
#include <stdlib.h>
#include <sys/fsuid.h>
#include <sys/stat.h>
#include <unistd.h>

/* If a copy is moved over the file, the server still writes to the original.  The kernel
 * grants a read lease only on a file that no process has open for writing.  Without
 * CAP_LEASE, as in a container, only the owner may ask. */
static bool lacks_writer(int fd, uid_t owner)
{
    const int former = setfsuid(owner);
    const bool is_granted = fcntl(fd, F_SETLEASE, F_RDLCK) == 0;

    setfsuid((uid_t)former);
    return is_granted;
}

static int reopen(struct gate_flush_file *file)
{
    const int fd = open(file->path, O_RDONLY | O_NONBLOCK | O_CLOEXEC);
    struct stat status;

    if (fd < 0) {
        return errno;
    }
    if (fstat(fd, &status) != 0 || lacks_writer(fd, status.st_uid)) {
        close(fd);
        return ESTALE;
    }
    if (file->fd >= 0) {
        close(file->fd);
    }
    file->fd = fd;
    file->device = status.st_dev;
    file->inode = status.st_ino;
    file->has_durable_name = false;
    return 0;
}

/* The descriptor stays open, so that it also reports the errors that another process has
 * seen first. */
static int follow_name(struct gate_flush_file *file)
{
    struct stat named;

    if (stat(file->path, &named) != 0) {
        return errno;
    }
    const bool is_open =
        file->fd >= 0 && named.st_dev == file->device && named.st_ino == file->inode;

    return is_open ? 0 : reopen(file);
}

/* After a compaction, ovsdb-server ignores a failure to flush the directory.  Behind a
 * symbolic link, it also flushes the wrong one. */
static int flush_name(struct gate_flush_file *file)
{
    char real[PATH_MAX];

    if (!realpath(file->path, real)) {
        return errno;
    }
    const int directory = open(dirname(real), O_RDONLY | O_DIRECTORY | O_CLOEXEC);

    if (directory < 0) {
        return errno;
    }
    const int errnum = fsync(directory) == 0 ? 0 : errno;

    close(directory);
    if (errnum) {
        ovnha_flush_state_note_failure(file->state, file->fd, errnum);
    }
    file->has_durable_name = errnum == 0;
    return errnum;
}

int gate_flush_file(struct gate_flush_file *file)
{
    int errnum = follow_name(file);

    if (errnum) {
        return errnum;
    }
    if (fdatasync(file->fd) != 0) {
        errnum = errno;
        ovnha_flush_state_note_failure(file->state, file->fd, errnum);
        return errnum;
    }
    if (!file->has_durable_name) {
        errnum = flush_name(file);
    }
    return errnum ? errnum : ovnha_flush_state_find_failure(file->state, file->fd);
}
