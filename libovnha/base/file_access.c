/* SPDX-License-Identifier: Apache-2.0 */
/* Passes the owner and the mode of a file on to its replacement. */
#include "file_access.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "owned_file.h"

int ovnha_file_access_inherit(int fd, const char *original)
{
    const int model = ovnha_owned_file_open(original, O_PATH);
    struct stat wanted;

    if (model < 0) {
        return errno == ENOENT ? 0 : errno;
    }
    const bool done = fstat(model, &wanted) == 0 &&
                      fchown(fd, wanted.st_uid, wanted.st_gid) == 0 &&
                      fchmod(fd, wanted.st_mode & ACCESSPERMS) == 0;
    const int errnum = done ? 0 : errno;

    close(model);
    errno = errnum;
    return errnum;
}

int ovnha_make_parents(const char *path)
{
    char parent[PATH_MAX];

    for (const char *slash = path; *slash && (slash = strchr(slash + 1, '/'));) {
        snprintf(parent, sizeof parent, "%.*s", (int)(slash - path), path);
        if (mkdir(parent, 0755) != 0 && errno != EEXIST) {
            return errno;
        }
    }
    return 0;
}

bool ovnha_is_same_file(const char *a, const char *b)
{
    struct stat first, second;

    return stat(a, &first) == 0 && stat(b, &second) == 0 &&
           first.st_dev == second.st_dev && first.st_ino == second.st_ino;
}
