/* SPDX-License-Identifier: Apache-2.0 */
/* Tells a daemon that waits for a slow disk from one that is hung. */
#include "helper_writes.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "agent/state/bounded_io.h"
#include "helper_lock.h"
#include "libovnha/base/disk_wait.h"

bool ovnha_helper_writes(const struct ovnha_context *context)
{
    char children[OVNHA_PROC_TEXT_SIZE], name[OVNHA_PROC_TEXT_SIZE];
    pid_t pid;
    const int pidfd = ovnha_helper_lock_pin(context, &pid);

    if (pidfd < 0) {
        return false;
    }
    ovnha_proc_read(pid, "children", children);
    close(pidfd);
    for (char *next = children; (pid = (pid_t)strtol(next, &next, 10)) > 0;) {
        ovnha_proc_read(pid, "comm", name);
        if (strcmp(name, OVNHA_IO_PROCESS "\n") == 0) {
            return true;
        }
    }
    return false;
}
