/* SPDX-License-Identifier: Apache-2.0 */
/* Finds out how a process has ended. */
#include "exit_status.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>

#include "libovnha/base/proc.h"

/* From <linux/pidfd.h>, which is older than that on the supported systems. */
struct process_info {
    uint64_t mask, cgroup;
    uint32_t ids[11];
    int32_t exit_code;
};

#define GET_INFO  _IOWR(0xFF, 11, struct process_info)
#define INFO_EXIT (1U << 3)

/* The field "exit_code" of proc_pid_stat(5). */
#define EXIT_CODE_FIELD 52

static int status_of_zombie(pid_t pid)
{
    char text[OVNHA_PROC_TEXT_SIZE];

    ovnha_proc_read(pid, "stat", text);
    const char *field = strrchr(text, ')'); /* ends the second one */

    if (!field || strncmp(field, ") Z ", 4) != 0) {
        return -1;
    }
    for (int i = 2; field && i < EXIT_CODE_FIELD; i++) {
        field = strchr(field + 1, ' ');
    }
    /* A process that may not trace the other one reads 0. */
    const int status = field ? (int)strtol(field, nullptr, 10) : 0;

    return status ? status : -1;
}

int ovnha_exit_status(pid_t pid, int pidfd)
{
    const int status = status_of_zombie(pid);
    struct process_info info = {.mask = INFO_EXIT};
    const bool is_known = ioctl(pidfd, GET_INFO, &info) == 0 && (info.mask & INFO_EXIT);

    return is_known ? info.exit_code : status;
}
