/* SPDX-License-Identifier: Apache-2.0 */
/* Plan steps against the real servers: the order, time and memory of them.
 *
 * A step looks whether it has worked, by the same gathering that facts come from;
 * "the command was accepted" counts for nothing.  What was done is noted in memory
 * at once, so that a plan that breaks off leaves a true one behind. */

#include "execute.h"

#include <string.h>

#include <ovnha/log_line.h>

#include "agent/base/log.h"
#include "agent/base/memory.h"
#include "execute_steps.h"
#include "agent/host/preserve/set_aside.h"

/* Of what is left, for a step that others follow whatever becomes of it: a server that
 * hangs takes no more time from them. */
#define TRY_PERCENT 30

/* What is about the record is not for here (operation.h). */
static step_function *const functions[] = {
    [OVNHA_STEP_NOTE_DOUBT] = ovnha_step_note_doubt,
    [OVNHA_STEP_START_SERVER] = ovnha_step_by_substeps,
    [OVNHA_STEP_STOP_SERVER] = ovnha_step_by_substeps,
    [OVNHA_STEP_START_NORTHD] = ovnha_step_start_northd,
    [OVNHA_STEP_STOP_NORTHD] = ovnha_step_stop_northd,
    [OVNHA_STEP_START_NORTHD_PAUSED] = ovnha_step_start_northd_paused,
    [OVNHA_STEP_PAUSE_NORTHD] = ovnha_step_pause_northd,
    [OVNHA_STEP_RESUME_NORTHD] = ovnha_step_resume_northd,
    [OVNHA_STEP_AWAIT_NORTHD] = ovnha_step_await_northd,
    [OVNHA_STEP_MAKE_WRITABLE] = ovnha_step_by_substeps,
    [OVNHA_STEP_FOLLOW] = ovnha_step_follow,
    [OVNHA_STEP_FOLLOW_OR_HOLD] = ovnha_step_follow_or_hold,
    [OVNHA_STEP_SET_PROBE] = ovnha_step_set_probe,
    [OVNHA_STEP_WRITE_ROWS] = ovnha_step_by_substeps,
    [OVNHA_STEP_OPEN_REPLICAS] = ovnha_step_by_substeps,
    [OVNHA_STEP_CLOSE_REPLICAS] = ovnha_step_close_replicas,
    [OVNHA_STEP_OPEN_CLIENTS] = ovnha_step_by_substeps,
    [OVNHA_STEP_CLOSE_CLIENTS] = ovnha_step_by_substeps,
    [OVNHA_STEP_START_HELPER] = ovnha_step_start_helper,
    [OVNHA_STEP_STOP_HELPER] = ovnha_step_stop_helper,
    [OVNHA_STEP_TELL_HELPER] = ovnha_step_leave_to_helper,
    [OVNHA_STEP_WRITE_MARKER] = ovnha_step_write_marker,
    [OVNHA_STEP_SETTLE_COPIES] = ovnha_step_settle_copies,
    [OVNHA_STEP_PUBLISH_SCORE] = ovnha_step_publish_score,
    [OVNHA_STEP_NOTE_STALL] = ovnha_step_note_stall,
    [OVNHA_STEP_REMEMBER] = ovnha_step_remember,
};

static bool follows(const struct ovnha_step *step)
{
    return step->kind == OVNHA_STEP_FOLLOW || step->kind == OVNHA_STEP_FOLLOW_OR_HOLD;
}

/* Whether more is to come whatever becomes of the step; northd alone has all the time. */
static bool leaves_time(const struct execution *x, const struct ovnha_step *step)
{
    return x->facts->action != OVNHA_KEEP_NORTHD && (step->tolerated || x->run_all);
}

static void run_steps(const struct ovnha_step *steps, size_t n, void *aux,
                      struct ovnha_step_outcome *outcomes)
{
    struct execution *x = aux;
    const struct ovnha_memory before = x->memory;
    struct ovnha_err not_saved; /* the step has worked all the same */

    /* Once, for all databases: what one of them is told may change what is found there.
     */
    for (size_t i = 0; i < n && follows(&steps[i]) && !x->overwrites; i++) {
        if (strcmp(steps[i].text, x->facts->settings.hold) != 0) {
            x->overwrites = true;
            x->populated = ovnha_set_aside_populated(x->context);
        }
    }
    x->deadline = leaves_time(x, steps) ? ovnha_execute_deadline(x, TRY_PERCENT)
                                        : x->context->deadline;
    ovnha_execute_at_once(x, functions[steps->kind], steps, n, outcomes);
    if (memcmp(&before, &x->memory, sizeof before) != 0 &&
        x->facts->action != OVNHA_KEEP_NORTHD &&
        ovnha_memory_save(x->context, &x->memory, &not_saved) != OVNHA_OK) {
        ovnha_log(LOG_WARNING, "%s", not_saved.text);
    }
}

void ovnha_execute_log(enum ovnha_action action, const struct ovnha_settings *settings,
                       const struct ovnha_step *step, enum ovnha_result result,
                       const struct ovnha_err *err)
{
    char text[OVNHA_STEP_TEXT_SIZE];

    ovnha_step_format(step, settings, text);
    if (result == OVNHA_OK) {
        ovnha_log(LOG_INFO, OVNHA_LINE_STEP_DONE, ovnha_action_to_str(action), text);
    } else {
        ovnha_log(LOG_WARNING, OVNHA_LINE_STEP_FAILED, ovnha_action_to_str(action), text,
                  ovnha_result_to_str(result), err->text);
    }
}

static void log_step(const struct ovnha_step *step, enum ovnha_result result,
                     const struct ovnha_err *err, void *aux)
{
    const struct execution *x = aux;

    ovnha_execute_log(x->facts->action, &x->facts->settings, step, result, err);
}

static enum ovnha_result run(struct execution *x, const struct ovnha_plan *plan,
                             struct ovnha_err *err)
{
    x->run_all = plan->run_all;
    x->memory = x->facts->memory;
    return ovnha_plan_run(plan, run_steps, log_step, x, err);
}

enum ovnha_result ovnha_execute(const struct ovnha_context *context,
                                const struct ovnha_facts *facts,
                                const struct ovnha_plan *plan, struct ovnha_err *err)
{
    struct execution x = {.context = context, .facts = facts};

    return run(&x, plan, err);
}

enum ovnha_result ovnha_execute_part(const struct ovnha_context *context,
                                     struct ovnha_facts *facts,
                                     const struct ovnha_plan *part,
                                     const struct ovnha_attempted *attempted,
                                     struct ovnha_err *err)
{
    struct execution x = {.context = context, .facts = facts, .attempted = *attempted};
    const enum ovnha_result result = run(&x, part, err);

    facts->memory = x.memory;
    return result;
}
