/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the process that has locked a file. */
#include "file_lock.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "../base/disk_error.h"

enum ovnha_result ovnha_file_lock_query(const char *path, struct ovnha_file_lock *lock,
                                        struct ovnha_err *err)
{
    struct flock found = {.l_type = F_WRLCK, .l_whence = SEEK_SET};
    const int fd = open(path, O_RDONLY | O_CLOEXEC | O_NOCTTY | O_NONBLOCK);

    *lock =
        (struct ovnha_file_lock){.file_exists = fd >= 0, .errnum = fd < 0 ? errno : 0};
    if (fd < 0) {
        return errno == ENOENT || errno == ENOTDIR
                   ? OVNHA_OK
                   : ovnha_fail_errno(err, errno, "cannot open %s", path);
    }
    const int errnum = fcntl(fd, F_GETLK, &found) == 0 ? 0 : errno;

    close(fd);
    if (errnum != 0) {
        return ovnha_fail_errno(err, errnum, "cannot query the lock on %s", path);
    }
    lock->is_held = found.l_type != F_UNLCK;
    lock->pid = lock->is_held && found.l_pid > 0 ? found.l_pid : 0;
    return OVNHA_OK;
}

/* The lock is `.NAME.~lock~` beside the file, after symbolic links are followed. */
enum ovnha_result ovnha_database_lock_query(const char *database,
                                            struct ovnha_file_lock *lock,
                                            struct ovnha_err *err)
{
    char real[PATH_MAX], path[PATH_MAX + 16];

    if (!realpath(database, real)) {
        if (errno != ENOENT && errno != ENOTDIR && !ovnha_disk_has_failed(errno)) {
            *lock = (struct ovnha_file_lock){.errnum = errno};
            return ovnha_fail_errno(err, errno, "cannot find %s", database);
        }
        snprintf(real, sizeof real, "%.*s", (int)sizeof real - 1, database);
    }
    const char *slash = strrchr(real, '/');

    snprintf(path, sizeof path, "%.*s.%s.~lock~", slash ? (int)(slash - real) + 1 : 0,
             real, slash ? slash + 1 : real);
    return ovnha_file_lock_query(path, lock, err);
}

pid_t ovnha_pidfile_holder(const char *pidfile)
{
    struct ovnha_file_lock lock;

    return ovnha_file_lock_query(pidfile, &lock, NULL) == OVNHA_OK ? lock.pid : 0;
}
