/* SPDX-License-Identifier: Apache-2.0 */
/* Opens and links files without following links that another user has planted. */
#include "owned_file.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "close.h"

#define FD_PATH_SIZE 32

static int close_and_return(int fd, int result)
{
    ovnha_close(fd);
    return result;
}

static bool may_follow(const char *link, const struct stat *target)
{
    const char *slash = strrchr(link, '/');
    char parent[PATH_MAX];
    struct stat directory;

    snprintf(parent, sizeof parent, "%.*s.", slash ? (int)(slash - link) + 1 : 0, link);
    return stat(parent, &directory) == 0 &&
           (directory.st_uid == 0 || directory.st_uid == target->st_uid);
}

/* Returns an O_PATH descriptor and its name in /proc, so that the file that is checked is
 * the one that is used. */
static int pin(const char *path, char name[FD_PATH_SIZE])
{
    int fd = open(path, O_PATH | O_NOFOLLOW | O_CLOEXEC);
    struct stat file;

    if (fd >= 0 && (fstat(fd, &file) != 0 || S_ISLNK(file.st_mode))) {
        close(fd);
        fd = open(path, O_PATH | O_CLOEXEC);
        if (fd >= 0 && fstat(fd, &file) != 0) {
            return close_and_return(fd, -1);
        }
        if (fd >= 0 && !may_follow(path, &file)) {
            errno = ELOOP;
            return close_and_return(fd, -1);
        }
    }
    snprintf(name, FD_PATH_SIZE, "/proc/self/fd/%d", fd);
    return fd;
}

int ovnha_owned_file_open(const char *path, int flags)
{
    char name[FD_PATH_SIZE];
    const int fd = pin(path, name);

    return fd < 0 ? -1 : close_and_return(fd, open(name, flags | O_CLOEXEC));
}

int ovnha_owned_file_link(const char *from, const char *to)
{
    char name[FD_PATH_SIZE];
    const int fd = pin(from, name);

    return fd < 0 ? -1
                  : close_and_return(
                        fd, linkat(AT_FDCWD, name, AT_FDCWD, to, AT_SYMLINK_FOLLOW));
}

int ovnha_owned_file_resolve(const char *path, char *target)
{
    char name[FD_PATH_SIZE];
    const int fd = pin(path, name);

    return fd < 0 ? -1 : close_and_return(fd, realpath(name, target) ? 0 : -1);
}
