/* SPDX-License-Identifier: Apache-2.0 */
/* Flushes that never return, in processes that can still be killed, as on a hard NFS
 * mount.
 *
 * Loaded into every process of a host (/etc/ld.so.preload).  Once the file SWITCH
 * exists, fsync() and fdatasync() hang in /var/lib/ovn and /var/lib/ovnha. */
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

#define SWITCH "/run/hung-flush"
#define PREFIX "/var/lib/ovn"

static bool hangs(int fd)
{
    char link[32], path[PATH_MAX] = "";

    if (access(SWITCH, F_OK) != 0) {
        return false;
    }
    snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
    return readlink(link, path, sizeof path - 1) > 0 &&
           strncmp(path, PREFIX, strlen(PREFIX)) == 0;
}

static int flush(long call, int fd)
{
    while (hangs(fd)) {
        pause(); /* a process that polled would appear to make progress */
    }
    return (int)syscall(call, fd);
}

int fsync(int fd)
{
    return flush(SYS_fsync, fd);
}

int fdatasync(int fd)
{
    return flush(SYS_fdatasync, fd);
}
