/* SPDX-License-Identifier: Apache-2.0 */
/* Finds out from /proc whether a process waits for a disk, and on which file. */
#include "disk_wait.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <ovnha/process_stat.h>

#include "proc.h"

#define PROC_PATH_SIZE 64

static bool writes(long call)
{
    return call == SYS_write || call == SYS_writev || call == SYS_pwrite64;
}

static bool takes_descriptor(long call)
{
    return writes(call) || call == SYS_read || call == SYS_pread64 || call == SYS_fsync ||
           call == SYS_fdatasync || call == SYS_ftruncate || call == SYS_fallocate;
}

/* Returns the number of the system call, or -1.  Reading it needs the right to trace the
 * process.  Sockets, pipes and devices are not on a disk. */
static long find_file(pid_t pid, char file[OVNHA_DISK_PATH_SIZE])
{
    char text[OVNHA_PROC_TEXT_SIZE], link[PROC_PATH_SIZE], *end;

    ovnha_proc_read(pid, "syscall", text);
    const long call = strtol(text, &end, 10);

    if (end == text || !takes_descriptor(call)) {
        return -1;
    }
    snprintf(link, sizeof link, "/proc/%d/fd/%ld", (int)pid, strtol(end, NULL, 16));
    const ssize_t length = readlink(link, file, OVNHA_DISK_PATH_SIZE - 1);

    file[length > 0 ? length : 0] = '\0';
    if (file[0] != '/' || strncmp(file, "/dev/", strlen("/dev/")) == 0) {
        file[0] = '\0';
    }
    return call;
}

/* A flush wakes up whenever a part of it has completed.  A write does not count that way,
 * because the kernel wakes a throttled writer periodically, even if the disk is dead. */
static void add_status(pid_t pid, long call, struct ovnha_disk_wait *wait)
{
    char text[OVNHA_PROC_TEXT_SIZE];

    ovnha_proc_read(pid, "status", text);
    wait->is_killed =
        (ovnha_proc_field(text, "\nShdPnd:", 16) >> (SIGKILL - 1) & 1U) != 0;
    if (!writes(call)) {
        wait->progress += ovnha_proc_field(text, "\nvoluntary_ctxt_switches:", 10);
    }
}

struct ovnha_disk_wait ovnha_disk_wait_read(pid_t pid)
{
    struct ovnha_disk_wait wait = {.progress = 0};
    struct ovnha_process_stat stat;
    char text[OVNHA_PROC_TEXT_SIZE];

    if (pid <= 0 || ovnha_process_stat_read_main_thread(pid, &stat, NULL) != OVNHA_OK) {
        return wait;
    }
    /* FUSE waits in interruptible sleep. */
    const long call =
        stat.state == 'D' || stat.state == 'S' ? find_file(pid, wait.path) : -1;

    ovnha_proc_read(pid, "io", text);
    wait.progress = stat.ticks + ovnha_proc_field(text, "\nsyscw:", 10);
    wait.is_stopped = stat.state == 'T';
    wait.is_blocked = stat.state == 'D' || wait.path[0];
    if (wait.is_blocked) {
        add_status(pid, call, &wait);
    }
    return wait;
}
