/* SPDX-License-Identifier: Apache-2.0 */
/* Watches a process that is blocked on a disk, until the disk proves slow or hung. */
#include "disk_watch.h"

#include <poll.h>
#include <stddef.h>

#include "libovnha/base/server_progress.h"
#include "libovnha/rules/disk_rule.h"

#define CHECK_MS 20

static enum ovnha_stall_verdict judge(struct ovnha_disk_watch *watch)
{
    return ovnha_disk_judge(
        &watch->stall, watch->wait.is_killed ? OVNHA_KILLED_HUNG_MS : watch->limit_ms,
        ovnha_now());
}

enum ovnha_stall_verdict ovnha_disk_watch_run(struct ovnha_disk_watch *watch,
                                              ovnha_msec deadline)
{
    watch->wait = ovnha_disk_wait_read(watch->pid);
    if (!watch->wait.is_blocked) {
        return OVNHA_NOT_STALLED;
    }
    (void)ovnha_silence_observe(&watch->stall, watch->pid);
    while (judge(watch) != OVNHA_HUNG) {
        poll(NULL, 0, CHECK_MS);
        const struct ovnha_disk_wait wait = ovnha_disk_wait_read(watch->pid);

        if (!wait.is_blocked || wait.progress != watch->wait.progress ||
            ovnha_deadline_passed(deadline, ovnha_now())) {
            return OVNHA_BUSY;
        }
        watch->wait = wait;
    }
    return OVNHA_HUNG;
}

enum ovnha_result ovnha_disk_watch_fail(pid_t pid, const char *path,
                                        struct ovnha_err *err)
{
    return ovnha_fail(err, OVNHA_ERR_TIMEOUT,
                      "the disk is hung: killed process %d is blocked on %s; restore the "
                      "disk or reset this node",
                      (int)pid, path);
}
