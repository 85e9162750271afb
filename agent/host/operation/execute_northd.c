/* SPDX-License-Identifier: Apache-2.0 */
/* The plan steps for ovn-northd, which record its intended state for the daemon. */
#include "execute_steps.h"

#include "agent/host/service/run_northd.h"

static void remember(struct execution *x, bool runs, bool paused)
{
    x->memory.northd = runs;
    x->memory.northd_paused = paused;
}

enum ovnha_result ovnha_step_start_northd(struct execution *x, struct ovnha_err *err)
{
    remember(x, true, false); /* a start that fails may still leave a process */
    return ovnha_run_northd_start(x->context, x->deadline, err);
}

enum ovnha_result ovnha_step_start_northd_paused(struct execution *x,
                                                 struct ovnha_err *err)
{
    const enum ovnha_result result =
        ovnha_run_northd_start_paused(x->context, x->deadline, err);

    remember(x, result != OVNHA_ERR_REFUSED, result != OVNHA_ERR_REFUSED);
    return result;
}

enum ovnha_result ovnha_step_pause_northd(struct execution *x, struct ovnha_err *err)
{
    const enum ovnha_result result = ovnha_run_northd_pause(x->context, x->deadline, err);

    remember(x, result == OVNHA_OK, result == OVNHA_OK);
    return result;
}

enum ovnha_result ovnha_step_resume_northd(struct execution *x, struct ovnha_err *err)
{
    remember(x, true, false);
    return ovnha_run_northd_resume(x->context, x->deadline, err);
}

enum ovnha_result ovnha_step_stop_northd(struct execution *x, struct ovnha_err *err)
{
    const enum ovnha_result result =
        ovnha_run_northd_stop(x->context, x->context->deadline, err);

    if (result == OVNHA_OK) {
        remember(x, false, false);
    }
    return result;
}

enum ovnha_result ovnha_step_await_northd(struct execution *x, struct ovnha_err *err)
{
    return ovnha_run_northd_await_active(x->context, err);
}
