/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_BASE_DISK_ERROR_H
#define OVNHA_BASE_DISK_ERROR_H

#include <errno.h>

/* Whether an errno value means that a file system needs a repair, not just free space. */
static inline bool ovnha_disk_has_failed(int errnum)
{
    return errnum == EIO || errnum == EROFS || errnum == EUCLEAN || errnum == EBADMSG ||
           errnum == ESTALE || errnum == ENOTCONN || errnum == ENODEV || errnum == ENXIO;
}

#endif
