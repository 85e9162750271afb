/* SPDX-License-Identifier: Apache-2.0 */
/* Temporary files without a name. */
#include "spool.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <unistd.h>

#define DIRECTORY "/var/tmp" /* /tmp is often in memory */

enum ovnha_result ovnha_spool_open(FILE **spool, struct ovnha_err *err)
{
    char path[] = DIRECTORY "/ovnha-spool-XXXXXX";
    const int fd = mkostemp(path, O_CLOEXEC);

    *spool = fd >= 0 ? fdopen(fd, "w+") : NULL;
    const int errnum = errno;

    if (fd >= 0) {
        unlink(path);
    }
    if (fd >= 0 && !*spool) {
        close(fd);
    }
    return *spool ? OVNHA_OK
                  : ovnha_fail_errno(err, errnum,
                                     "cannot create a temporary file in " DIRECTORY);
}

enum ovnha_result ovnha_spool_rewind(FILE *spool, struct ovnha_err *err)
{
    if (fflush(spool) != 0 || ferror(spool) || fseek(spool, 0, SEEK_SET) != 0) {
        return ovnha_fail(err, OVNHA_ERR_SYSTEM,
                          "cannot write a temporary file in " DIRECTORY
                          ": check that its file system has free space");
    }
    return OVNHA_OK;
}
