/* SPDX-License-Identifier: Apache-2.0 */
/* Times how long the local ovn-northd needs to catch up after a role change. */
#include "northd_timer.h"

#include <unistd.h>

#include "agent/host/service/northd_progress.h"
#include "agent/host/service/run_northd.h"
#include "agent/resident/instance.h"

/* The daemon replaces an ovn-northd that computes for this long. */
#define LIMIT_MS 600000

struct request {
    const struct ovnha_context *context;
    const struct ovnha_northd_timer *timer;
};

static enum ovnha_result await_progress(const struct ovnha_task_call *call)
{
    const struct request *request = call->aux;

    return ovnha_northd_await_progress(request->context, request->timer->pid,
                                       request->timer->deadline, call->data, call->err);
}

static const struct ovnha_task_class task_class = {
    .name = "ovnha-catch-up", .run = await_progress, .data_size = sizeof(ovnha_msec)};

void ovnha_northd_timer_start(const struct resident *r, struct ovnha_northd_timer *timer)
{
    ovnha_northd_timer_stop(timer);
    if (ovnha_instance_settings(r)->manage_northd) {
        timer->deadline = ovnha_deadline_after(ovnha_now(), LIMIT_MS);
    }
}

void ovnha_northd_timer_stop(struct ovnha_northd_timer *timer)
{
    ovnha_task_kill(&timer->task);
    *timer = (struct ovnha_northd_timer){0};
}

static void follow_process(struct resident *r, struct ovnha_northd_timer *timer)
{
    const pid_t pid = ovnha_instance_northd_pid(r);
    struct request request = {.context = r->context, .timer = timer};
    char control[OVNHA_PATH_SIZE];

    ovnha_run_northd_control(r->context, pid, control);
    if (pid > 0 && pid != timer->pid && access(control, F_OK) == 0) {
        ovnha_task_kill(&timer->task);
        timer->pid = pid;
        (void)!ovnha_task_start(&timer->task, &task_class, &request, NULL);
    }
}

ovnha_msec ovnha_northd_timer_run(struct resident *r, struct ovnha_northd_timer *timer)
{
    struct ovnha_task_outcome outcome;
    ovnha_msec at;

    if (ovnha_task_take(&timer->task, &outcome, &at) && outcome.result == OVNHA_OK) {
        ovnha_northd_timer_stop(timer);
        return at;
    }
    if (timer->deadline && !ovnha_deadline_passed(timer->deadline, ovnha_now())) {
        follow_process(r, timer);
    }
    return 0;
}
