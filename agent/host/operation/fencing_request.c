/* SPDX-License-Identifier: Apache-2.0 */
/* Tells the next stop that this node must be fenced. */
#include "fencing_request.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "agent/base/log.h"
#include "agent/state/writer.h"

/* The size of the file is the request.  Changing it takes neither a block nor an inode,
 * so it works when the runtime directory has filled up since the daemon started. */
void ovnha_fencing_request_set(const struct ovnha_context *context, bool exists)
{
    char path[OVNHA_PATH_SIZE];
    struct ovnha_err err;

    ovnha_context_path(context, OVNHA_STATE_NEEDS_FENCING, path);
    const int fd = ovnha_state_open(OVNHA_STATE_NEEDS_FENCING, path, O_WRONLY | O_CREAT);
    const int errnum = fd >= 0 && ftruncate(fd, exists) == 0 ? 0 : errno;

    if (fd >= 0) {
        close(fd);
    }
    if (ovnha_state_result(errnum, path, &err) != OVNHA_OK) {
        ovnha_log(LOG_WARNING, "%s", err.text);
    }
}

bool ovnha_fencing_request_exists(const struct ovnha_context *context)
{
    char path[OVNHA_PATH_SIZE];
    struct stat status;

    ovnha_context_path(context, OVNHA_STATE_NEEDS_FENCING, path);
    return stat(path, &status) == 0 && status.st_size > 0;
}
