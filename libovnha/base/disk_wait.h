/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_BASE_DISK_WAIT_H
#define OVNHA_BASE_DISK_WAIT_H

#include <stdint.h>
#include <sys/types.h>

#include <ovnha/stall.h>

/* Whether a process waits for a disk.  Only /proc is read, so a hung disk cannot block
 * the caller. */

struct ovnha_disk_wait {
    bool is_blocked; /* in uninterruptible sleep, or asleep in a call on a file */
    bool is_killed;  /* SIGKILL is pending, so it runs no more code of its own */
    bool is_stopped; /* by a signal */
    /* Changes when the main thread uses CPU time or completes I/O.  It does not change
     * when an idle process merely wakes up. */
    uint64_t progress;
    char path[OVNHA_DISK_PATH_SIZE]; /* the file that it is blocked on; "" if unknown */
};

/* Returns zeros for a process that does not exist or cannot be inspected. */
struct ovnha_disk_wait ovnha_disk_wait_read(pid_t pid);

#endif
