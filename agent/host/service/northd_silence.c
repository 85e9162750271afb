/* SPDX-License-Identifier: Apache-2.0 */
/* Decides whether an ovn-northd that does not respond is busy or hung. */
#include "northd_silence.h"

#include <stdio.h>

#include <ovnha/cpu_clock.h>

#include "hang_check.h"
#include "libovnha/base/server_progress.h"
#include "ovn_services.h"

/* One computation of all flows shows no progress, and takes far longer than any request
 * of a server of the same size.  It gets at least the ten minutes of this much memory. */
#define LEAST_GIB 10

enum ovnha_stall_verdict ovnha_northd_silence_observe(struct ovnha_stall *stall,
                                                      pid_t pid)
{
    const struct ovnha_stall before = *stall;
    struct ovnha_progress_sample sample = ovnha_server_progress_read(pid);
    const ovnha_msec now = ovnha_now();
    uint64_t used_ms = 0;

    (void)ovnha_cpu_clock_used(pid, &used_ms);
    sample.activity = (sample.activity + used_ms / 10) & 0xffff;
    if (sample.memory_gib < LEAST_GIB) {
        sample.memory_gib = LEAST_GIB;
    }
    *stall = ovnha_silence_begin(pid, sample, now);
    return ovnha_silence_continue(stall, &before, now);
}

enum ovnha_northd_status ovnha_northd_monitor(const struct ovnha_context *context,
                                              pid_t *pid,
                                              enum ovnha_stall_verdict *verdict)
{
    const struct ovnha_service service = ovnha_northd_service(context);
    char path[OVNHA_PATH_SIZE];
    struct ovnha_hang_check hang = {.path = path,
                                    .observe = ovnha_northd_silence_observe};

    snprintf(path, sizeof path, "%s/ovn-northd.silence", context->params.ovn_rundir);
    ovnha_hang_check_begin(&hang, &service);
    const enum ovnha_northd_status status = ovnha_run_northd_look(
        context,
        ovnha_deadline_part(context->deadline, ovnha_now(), OVNHA_RESPONSE_PERCENT), pid);

    *verdict = ovnha_hang_check_end(&hang, status == OVNHA_NORTHD_SILENT ? *pid : 0);
    return status;
}
