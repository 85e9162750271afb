/* SPDX-License-Identifier: Apache-2.0 */
/* Passes the owner and the mode of a file on to its replacement. */
#include "file_access.h"

#include <errno.h>
#include <fcntl.h>
#include <stdbool.h>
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
