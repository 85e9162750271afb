/* SPDX-License-Identifier: Apache-2.0 */
/* Waits for a server for as long as it makes progress. */
#include "patience.h"

#include <stddef.h>

#include <ovnha/process_stat.h>

#include "disk_wait.h"
#include "wait.h"

ovnha_msec ovnha_patience_step(const struct ovnha_patience *patience, ovnha_msec deadline)
{
    const ovnha_msec step = ovnha_now() + OVNHA_PATIENCE_STEP_MS;
    const ovnha_msec end = patience->limit > deadline ? patience->limit : deadline;

    return patience->limit && end < step ? end : step;
}

/* A server that has time to sleep is not delayed by work, so its progress with other
 * clients is no reason to wait. */
bool ovnha_patience_lasts(const struct ovnha_patience *patience,
                          struct ovnha_patient_wait *wait)
{
    const ovnha_msec now = ovnha_now();
    struct ovnha_process_stat stat;

    if (patience->pid <= 0 ||
        (patience->limit && ovnha_deadline_passed(patience->limit, now)) ||
        ovnha_process_stat_read_main_thread(patience->pid, &stat, NULL) != OVNHA_OK ||
        stat.state == 'Z') {
        return false;
    }
    if (stat.state == 'S' && wait->checked_at && !patience->works_in_thread &&
        !ovnha_disk_wait_read(patience->pid).is_blocked) {
        wait->idle_ms += now - wait->checked_at;
    }
    wait->checked_at = now;
    if (patience->on_wait) {
        patience->on_wait(patience->aux);
    }
    return ovnha_silence_observe(&wait->stall, patience->pid) != OVNHA_HUNG &&
           wait->idle_ms < OVNHA_HUNG_MS;
}

int ovnha_patience_poll(const struct ovnha_patience *patience, int fd, short events,
                        ovnha_msec deadline)
{
    struct ovnha_patient_wait wait = {.idle_ms = 0};
    int ready;

    if (patience->pid <= 0) {
        return wait_for_fd(fd, events, deadline);
    }
    do {
        ready = wait_for_fd(fd, events, ovnha_patience_step(patience, deadline));
    } while (ready == 0 && (ovnha_patience_lasts(patience, &wait) ||
                            !ovnha_deadline_passed(deadline, ovnha_now())));
    return ready;
}
