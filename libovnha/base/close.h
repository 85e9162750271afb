/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_BASE_CLOSE_H
#define OVNHA_BASE_CLOSE_H

#include <errno.h>
#include <unistd.h>

/* Closes `fd` unless it is negative, and preserves errno. */
static inline void ovnha_close(int fd)
{
    const int errnum = errno;

    if (fd >= 0) {
        close(fd);
    }
    errno = errnum;
}

#endif
