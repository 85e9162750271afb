/* SPDX-License-Identifier: Apache-2.0 */
/* Decides whether a service that does not respond is busy or hung. */
#include "hang_check.h"

#include <ovnha/cpu_clock.h>

struct ovnha_hang_check ovnha_hang_check_begin(const struct ovnha_service *service)
{
    struct ovnha_hang_check check = {.name = service->name};
    struct ovnha_daemon process;

    if (ovnha_daemon_look(&service->paths, &process, NULL) == OVNHA_OK &&
        process.pid > 0) {
        check.pid = process.pid;
        (void)ovnha_cpu_clock_used(process.pid, &check.used_ms);
    }
    return check;
}

enum ovnha_ocf ovnha_hang_check_conclude(const struct ovnha_hang_check *check, pid_t pid,
                                         const struct ovnha_invocation *invocation)
{
    struct ovnha_err err;
    uint64_t used_ms;

    if (pid != check->pid ||
        (ovnha_cpu_clock_used(pid, &used_ms) && used_ms > check->used_ms)) {
        return OVNHA_OCF_SUCCESS;
    }
    ovnha_fail(&err, OVNHA_ERR_TIMEOUT, "%s is hung: it does not respond and uses no CPU",
               check->name);
    return ovnha_program_report(invocation, OVNHA_OCF_ERR_GENERIC, err.text);
}
