/* SPDX-License-Identifier: Apache-2.0 */
/* The steps that ask the resident helper, publish the score, and remember what was
 * done. */
#include "execute_steps.h"

#include <stdio.h>

#include <ovnha/spawn.h>
#include <ovnha/text.h>

#include "agent/base/helper_client.h"
#include "agent/cluster/publish.h"

/* Of what is left: a hung helper must leave time for what comes after it, publishing and
 * remembering. */
#define HELPER_PERCENT 50

/* For copies that were overwritten: what is not finished is begun again by the next
 * monitor. */
#define COPIES_PERCENT 50

enum ovnha_result ovnha_step_start_helper(struct execution *x, struct ovnha_err *err)
{
    /* The one that has this operation in hand, if there is one. */
    const enum ovnha_result result =
        x->facts->helper_runs == OVNHA_YES
            ? OVNHA_OK
            : ovnha_helper_start(x->context, x->context->deadline, err);

    if (result == OVNHA_OK) {
        x->memory.guarded = OVNHA_YES;
    }
    return result;
}

enum ovnha_result ovnha_step_stop_helper(struct execution *x, struct ovnha_err *err)
{
    x->memory.guarded = OVNHA_UNKNOWN;
    return ovnha_helper_stop(x->context, ovnha_execute_deadline(x, HELPER_PERCENT), err);
}

/* It looks at what has changed when an operation is over. */
enum ovnha_result ovnha_step_leave_to_helper(struct execution *x, struct ovnha_err *err)
{
    (void)x;
    (void)err;
    return OVNHA_OK;
}

/* By a process of its own, so that a monitor's time does not run out in it. */
enum ovnha_result ovnha_step_settle_copies(struct execution *x, struct ovnha_err *err)
{
    char milliseconds[16];
    const char *const argv[] = {x->context->invocation->helper, "set-aside", milliseconds,
                                NULL};
    struct ovnha_spawn_result result;

    snprintf(milliseconds, sizeof milliseconds, "%d",
             ovnha_deadline_left(ovnha_execute_deadline(x, COPIES_PERCENT), ovnha_now()));
    return ovnha_spawn_run(&(struct ovnha_spawn){.argv = argv}, &result,
                           x->context->deadline, err);
}

enum ovnha_result ovnha_step_publish_score(struct execution *x, struct ovnha_err *err)
{
    const int score = x->step->number;
    const enum ovnha_result result =
        ovnha_publish_score(x->context, score, x->context->deadline, err);

    if (result == OVNHA_OK) {
        x->memory.score_known = true;
        x->memory.score = score;
    }
    return result;
}

enum ovnha_result ovnha_step_remember(struct execution *x, struct ovnha_err *err)
{
    (void)err;
    x->memory.role = x->step->role;
    if (x->step->role == OVNHA_ROLE_ACTIVE) {
        x->memory.northd_paused = false; /* also if the daemon is to resume it */
    }
    ovnha_text_copy(x->memory.promoted, sizeof x->memory.promoted, x->step->text);
    return OVNHA_OK;
}

enum ovnha_result ovnha_step_note_stall(struct execution *x, struct ovnha_err *err)
{
    (void)err;
    for (size_t i = 0; i < x->facts->settings.n_dbs; i++) {
        x->memory.stall[i] = x->facts->server[i].stall;
    }
    return OVNHA_OK;
}
