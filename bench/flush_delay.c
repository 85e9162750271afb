/* SPDX-License-Identifier: Apache-2.0 */
/* flush_delay - delays every flush of a host, which loads this through
 * /etc/ld.so.preload.
 *
 * The size of DELAY_FILE is the delay in milliseconds. */
#include <poll.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#define DELAY_FILE "/run/flush-delay"

static int delay_and_call(long call, int fd)
{
    struct stat delay;

    if (stat(DELAY_FILE, &delay) == 0) {
        poll(NULL, 0, (int)delay.st_size);
    }
    return (int)syscall(call, fd);
}

int fsync(int fd)
{
    return delay_and_call(SYS_fsync, fd);
}

int fdatasync(int fildes)
{
    return delay_and_call(SYS_fdatasync, fildes);
}
