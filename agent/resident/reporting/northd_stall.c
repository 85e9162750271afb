/* SPDX-License-Identifier: Apache-2.0 */
/* Watches on the active node whether ovn-northd applies the changes. */
#include "private.h"

#include <qb/qblog.h>

#include "agent/host/service/northd_progress.h"

#define EVERY_MS 5000

/* For an ovn-northd that computes. */
#define REPLY_MS 30000

static enum ovnha_result take_sample(const struct ovnha_task_call *call)
{
    const struct resident *r = call->aux;

    ovnha_northd_take_sample(r->context, REPLY_MS, call->data);
    return OVNHA_OK;
}

static const struct ovnha_task_class sample_task = {
    .name = "ovnha-changes",
    .run = take_sample,
    .data_size = sizeof(struct ovnha_northd_sample)};

static void observe(struct ovnha_northd_stall *stall,
                    const struct ovnha_northd_sample *sample)
{
    bool is_failing;
    const bool was_stalled = ovnha_northd_stall_ms(stall, &is_failing) > 0;

    ovnha_northd_stall_observe(stall, sample);
    if ((ovnha_northd_stall_ms(stall, &is_failing) > 0) != was_stalled) {
        qb_log(was_stalled ? LOG_NOTICE : LOG_WARNING, "ovn-northd %s",
               was_stalled  ? "applies changes again"
               : is_failing ? "cannot commit its changes; see its log"
                            : "has not applied a change for much longer than usual");
    }
}

void ovnha_reporting_watch_northd(struct resident *r)
{
    struct resident_changes *changes = &r->reporting->changes;
    struct ovnha_task_outcome outcome;
    struct ovnha_northd_sample sample;

    if (!ovnha_resident_may_acknowledge(r)) {
        ovnha_task_kill(&changes->task);
        changes->stall = (struct ovnha_northd_stall){.usual_ms = changes->stall.usual_ms};
        changes->due_at = ovnha_deadline_after(ovnha_now(), EVERY_MS);
    } else if (ovnha_task_take(&changes->task, &outcome, &sample)) {
        if (outcome.result == OVNHA_OK) {
            observe(&changes->stall, &sample);
        }
    } else if (!ovnha_task_is_pending(&changes->task) &&
               ovnha_deadline_passed(changes->due_at, ovnha_now())) {
        changes->due_at = ovnha_deadline_after(ovnha_now(), EVERY_MS);
        (void)ovnha_task_start(&changes->task, &sample_task, r, NULL);
    }
}

json_t *ovnha_reporting_northd_stall(const struct resident *r)
{
    bool is_failing;
    const ovnha_msec ms =
        ovnha_northd_stall_ms(&r->reporting->changes.stall, &is_failing);

    return ovnha_resident_may_acknowledge(r)
               ? json_pack("{s:I,s:b}", "ms", (json_int_t)ms, "failing", is_failing)
               : json_null();
}
