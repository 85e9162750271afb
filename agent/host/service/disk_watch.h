/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_DISK_WATCH_H
#define OVNHA_AGENT_HOST_DISK_WATCH_H

#include <ovnha/stall.h>

#include "libovnha/base/disk_wait.h"

struct ovnha_disk_watch {
    pid_t pid;                   /* may be 0 */
    int limit_ms;                /* without progress, after which the disk is hung */
    struct ovnha_stall stall;    /* from an earlier check, or zeros; it is updated */
    struct ovnha_disk_wait wait; /* the last observation of the blocked process */
};

/* Waits while the process is blocked on a disk without progress.  Returns
 * OVNHA_NOT_STALLED if it was not blocked, and OVNHA_BUSY after progress or at the
 * deadline. */
enum ovnha_stall_verdict ovnha_disk_watch_run(struct ovnha_disk_watch *watch,
                                              ovnha_msec deadline);

/* Returns the error for a killed process that is blocked on `path`. */
[[nodiscard]] enum ovnha_result ovnha_disk_watch_fail(pid_t pid, const char *path,
                                                      struct ovnha_err *err);

#endif
