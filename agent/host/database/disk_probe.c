/* SPDX-License-Identifier: Apache-2.0 */
/* Tests a file system with a real write. */
#include "disk_probe.h"

#include <errno.h>
#include <fcntl.h>
#include <libgen.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "libovnha/base/close.h"

/* A lack of descriptors, memory or permissions says nothing about the disk. */
static int verdict(int errnum)
{
    return ovnha_disk_has_failed(errnum) || errnum == ENOSPC || errnum == EDQUOT ? errnum
                                                                                 : 0;
}

/* NFS cannot create a file without a name. */
static int create_unnamed(const char *directory)
{
    char path[PATH_MAX];
    int fd = open(directory, O_TMPFILE | O_WRONLY | O_CLOEXEC, 0600);

    if (fd < 0 && errno == EOPNOTSUPP) {
        snprintf(path, sizeof path, "%s/.ovnha-probe.XXXXXX", directory);
        fd = mkostemp(path, O_CLOEXEC);
        if (fd >= 0) {
            (void)unlink(path);
        }
    }
    return fd;
}

int ovnha_disk_probe(const char *directory, bool flush)
{
    const int fd = create_unnamed(directory);
    const int errnum =
        fd >= 0 && write(fd, "", 1) == 1 && (!flush || fdatasync(fd) == 0) ? 0 : errno;

    ovnha_close(fd);
    return verdict(errnum);
}

int ovnha_disk_probe_beside(const char *path, struct ovnha_disk_round *round)
{
    char resolved[PATH_MAX];
    struct stat status;

    if (!realpath(path, resolved)) {
        if (verdict(errno)) {
            return errno;
        }
        snprintf(resolved, sizeof resolved, "%s", path);
    }
    const char *directory = dirname(resolved);

    if (stat(directory, &status) != 0) {
        return verdict(errno);
    }
    if (!round->has_probed || round->device != status.st_dev) {
        *round = (struct ovnha_disk_round){true, status.st_dev,
                                           ovnha_disk_probe(directory, true)};
    }
    return round->errnum;
}
