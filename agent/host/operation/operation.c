/* SPDX-License-Identifier: Apache-2.0 */
/* What every operation does: gather, decide, execute. */
#include "operation.h"

#include <string.h>

#include <ovnha/condition.h>
#include <ovnha/spawn.h>
#include <ovnha/text.h>

#include "agent/base/database_directory.h"
#include "agent/base/log.h"
#include "agent/base/memory.h"
#include "gather_job.h"
#include "agent/host/service/gate_process.h"
#include "agent/host/checks/guard_check.h"
#include "agent/host/checks/option_check.h"
#include "agent/host/listeners/port_check.h"
#include "prepare.h"
#include "agent/host/database/served.h"
#include "agent/host/checks/tls_check.h"
#include "agent/host/checks/units.h"

/* That this node was promoted is no news here, and the clients' address may wait for the
 * end of all notifications. */
static bool is_to_be_done(const struct ovnha_invocation *invocation,
                          enum ovnha_action action)
{
    const struct ovnha_notification *notify = &invocation->notify;

    return action != OVNHA_POST_PROMOTE ||
           (notify->type == OVNHA_NOTIFY_POST &&
            strcmp(notify->operation, "promote") == 0 &&
            !ovnha_names_contain(&notify->promote, invocation->node));
}

bool ovnha_operation_init(struct ovnha_operation *operation,
                          const struct ovnha_invocation *invocation, ovnha_msec deadline)
{
    static const struct {
        const char *name;
        enum ovnha_action action;
    } actions[] = {
        {"start", OVNHA_START},         {"stop", OVNHA_STOP},
        {"monitor", OVNHA_MONITOR},     {"status", OVNHA_MONITOR},
        {"promote", OVNHA_PROMOTE},     {"demote", OVNHA_DEMOTE},
        {"reload-agent", OVNHA_RELOAD}, {"notify", OVNHA_POST_PROMOTE},
    };

    memset(operation, 0, sizeof *operation);
    operation->deadline = deadline;
    ovnha_text_copy(operation->name, sizeof operation->name, invocation->action);
    for (size_t i = 0; i < sizeof actions / sizeof actions[0]; i++) {
        if (strcmp(invocation->action, actions[i].name) == 0) {
            operation->action = actions[i].action;
            return is_to_be_done(invocation, actions[i].action);
        }
    }
    return false;
}

/*
 * Before it begins.
 */

/* Servers that serve for somebody else. */
static bool others_serve(const struct ovnha_context *context)
{
    struct ovnha_facts facts;

    ovnha_gather_local(context, OVNHA_START, &facts);
    return ovnha_condition_is_of_others(&facts);
}

static bool is_ascii(const char *text)
{
    while (*text && (unsigned char)*text < 0x80) {
        text++;
    }
    return !*text;
}

/* Without attrd_updater, no node gets a promotion score.  Whether it accepts other
 * characters than ASCII depends on its build and its environment. */
static bool tools_accept(const struct ovnha_context *context, const char *what,
                         const char *name, struct ovnha_err *err)
{
    const char *const argv[] = {"attrd_updater", "--name", name, "--version", NULL};
    const struct ovnha_spawn spawn = {.argv = argv};
    struct ovnha_spawn_result output;

    if (is_ascii(name)) {
        return true;
    }
    if (ovnha_spawn_run(&spawn, &output, context->deadline, NULL) != OVNHA_ERR_REFUSED) {
        return true;
    }
    ovnha_fail(err, OVNHA_ERR_INVALID,
               "Pacemaker's tools reject the %s '%s': use only ASCII characters", what,
               name);
    return false;
}

static bool has_usable_names(const struct ovnha_context *context, struct ovnha_err *err)
{
    const struct ovnha_invocation *invocation = context->invocation;

    return tools_accept(context, "resource ID", invocation->resource, err) &&
           tools_accept(context, "node name", invocation->attribute_node, err);
}

/* The plan refuses to start beside others.  Nobody is advised to mask their units before:
 * that would end them. */
static enum ovnha_ocf check_start(const struct ovnha_context *context,
                                  struct ovnha_err *err)
{
    const char *node = context->invocation->node;
    enum ovnha_ocf code = OVNHA_OCF_SUCCESS;

    /* Pacemaker's tools would take the name for options, its lists of nodes are separated
     * by spaces, and the daemon puts the name in XPath strings. */
    if (node[0] == '-' ||
        strpbrk(node, context->params.settings.guard ? " \t\n'" : " \t\n")) {
        ovnha_fail(err, OVNHA_ERR_INVALID,
                   "the node name '%s' begins with '-', or has a space or an apostrophe: "
                   "rename the node",
                   node);
        return OVNHA_OCF_ERR_ARGS;
    }
    if (!has_usable_names(context, err)) {
        return OVNHA_OCF_ERR_ARGS;
    }
    if (others_serve(context)) {
        return code;
    }
    code = ovnha_units_check(&context->params.settings, context->deadline, err);
    if (code == OVNHA_OCF_SUCCESS) {
        code = ovnha_ocf_from_result(ovnha_database_directory_check(context, err));
    }
    if (code == OVNHA_OCF_SUCCESS) {
        code = ovnha_served_note(context, err) == OVNHA_OK ? OVNHA_OCF_SUCCESS
                                                           : OVNHA_OCF_ERR_ARGS;
    }
    if (code == OVNHA_OCF_SUCCESS) {
        code = ovnha_ocf_from_result(ovnha_port_check(context, false, err));
    }
    if (code == OVNHA_OCF_SUCCESS &&
        ovnha_gate_check_installed(context, err) != OVNHA_OK) {
        code = OVNHA_OCF_ERR_INSTALLED;
    }
    if (code == OVNHA_OCF_SUCCESS) {
        code = ovnha_option_check_databases(context, err);
    }
    if (code == OVNHA_OCF_SUCCESS) {
        code = ovnha_tls_check(&context->params, err);
    }
    return code == OVNHA_OCF_SUCCESS ? ovnha_guard_check_start(context, err) : code;
}

/* What brings something up is strict about parameters; what looks or takes down does its
 * work whatever was configured. */
static enum ovnha_ocf check(struct ovnha_context *context,
                            const struct ovnha_invocation *invocation,
                            enum ovnha_action action, struct ovnha_err *err)
{
    if (action != OVNHA_START && action != OVNHA_PROMOTE && action != OVNHA_RELOAD) {
        ovnha_context_init_leniently(context, invocation);
        return OVNHA_OCF_SUCCESS;
    }
    const enum ovnha_result result = ovnha_context_init(context, invocation, err);

    if (result != OVNHA_OK) {
        return ovnha_ocf_from_result(result);
    }
    const enum ovnha_ocf code = ovnha_params_check_host(&context->params, err);

    if (code != OVNHA_OCF_SUCCESS || action == OVNHA_RELOAD) {
        return code;
    }
    return action == OVNHA_START ? check_start(context, err)
                                 : ovnha_guard_check_promote(context, err);
}

/*
 * The answer.
 */

static void end(struct ovnha_operation *operation,
                const struct ovnha_invocation *invocation, enum ovnha_ocf code,
                const char *reason)
{
    struct ovnha_answer *answer = &operation->answer;

    operation->is_over = true;
    answer->code = code;
    ovnha_text_copy(answer->reason, sizeof answer->reason, reason);
    if (reason[0]) {
        ovnha_log(LOG_WARNING, OVNHA_LINE_RESULT, invocation->action,
                  ovnha_ocf_to_str(code), reason);
    }
}

/*
 * The plan.
 */

static bool begin(struct ovnha_operation *operation,
                  const struct ovnha_invocation *invocation,
                  struct ovnha_context *context)
{
    struct ovnha_err err = {""};
    const enum ovnha_ocf code = check(context, invocation, operation->action, &err);

    context->deadline = operation->deadline;
    if (code != OVNHA_OCF_SUCCESS) {
        end(operation, invocation, code, err.text);
        return false;
    }
    ovnha_gather_job(context, operation->action, &operation->helper, operation->is_manual,
                     &operation->facts);
    ovnha_job_decide(&operation->facts, &operation->plan);
    if (ovnha_job_wants_readiness(&operation->facts, &operation->plan)) {
        ovnha_readiness_check(
            context, &operation->facts,
            ovnha_deadline_part(context->deadline, ovnha_now(), OVNHA_GATHER_PERCENT),
            &operation->readiness);
    }
    operation->is_planned = true;
    operation->begins_again = operation->is_over = operation->plan.awaits_daemon;
    if (ovnha_prepare(context, &operation->facts, &operation->plan, &err) != OVNHA_OK) {
        end(operation, invocation, OVNHA_OCF_ERR_GENERIC, err.text);
    }
    return !operation->is_over;
}

/*
 * From part to part.
 */

bool ovnha_step_records(enum ovnha_step_kind kind)
{
    return kind == OVNHA_STEP_RECORD_ATTEMPT || kind == OVNHA_STEP_AWAIT_BARRIER ||
           kind == OVNHA_STEP_RECORD_HANDOVER || kind == OVNHA_STEP_RECORD_OPEN ||
           kind == OVNHA_STEP_ADOPT;
}

/* The number of steps to execute next: those before the next one that changes the
 * replication state, or that one alone.  After a failure it is 0, unless the plan tries
 * all steps. */
static size_t count_next(const struct ovnha_operation *operation)
{
    const struct ovnha_plan *plan = &operation->plan;
    const size_t begin = operation->parts.n_done;
    size_t end = begin;

    if (operation->parts.result != OVNHA_OK && !plan->run_all) {
        return 0;
    }
    while (end < plan->n_steps && !ovnha_step_records(plan->step[end].kind)) {
        end++;
    }
    return end == begin && end < plan->n_steps ? 1 : end - begin;
}

static void take(struct ovnha_plan *part, const struct ovnha_step *steps, size_t n,
                 bool run_all)
{
    ovnha_plan_init(part);
    memcpy(part->step, steps, n * sizeof *steps);
    part->n_steps = n;
    part->run_all = run_all;
}

bool ovnha_operation_next(const struct ovnha_operation *operation,
                          struct ovnha_plan *part)
{
    const struct ovnha_parts *parts = &operation->parts;
    const struct ovnha_plan *plan = &operation->plan;
    const size_t n = count_next(operation);

    if (n > 0) {
        take(part, plan->step + parts->n_done, n, plan->run_all);
        return true;
    }
    if (parts->result != OVNHA_OK && !parts->has_undone && plan->n_failure_steps > 0) {
        take(part, plan->failure_step, plan->n_failure_steps, true);
        return true;
    }
    return false;
}

static void end_part(struct ovnha_operation *operation, enum ovnha_result result,
                     const struct ovnha_err *err)
{
    struct ovnha_parts *parts = &operation->parts;
    const size_t n = count_next(operation);

    if (n == 0) {
        parts->has_undone = true;
        return; /* the first failure is the one to tell */
    }
    if (result != OVNHA_OK && parts->result == OVNHA_OK) {
        parts->result = result;
        parts->err = *err;
    }
    parts->n_done += n;
}

/* What a worker has remembered that was ended is in its file only. */
static void resume(struct ovnha_operation *operation,
                   const struct ovnha_invocation *invocation,
                   struct ovnha_context *context)
{
    ovnha_context_init_leniently(context, invocation);
    context->deadline = operation->deadline;
    if (operation->parts.result != OVNHA_OK) {
        ovnha_memory_load(context, &operation->facts.memory);
    }
}

/* Whether a step has failed because the time ran out.  The daemon then executes the rest
 * of the plan with more time. */
static bool lacks_time(const struct ovnha_operation *operation)
{
    return operation->parts.result != OVNHA_OK && operation->helper.runs &&
           ovnha_deadline_passed(operation->deadline, ovnha_now());
}

void ovnha_operation_go_on(struct ovnha_operation *operation,
                           const struct ovnha_invocation *invocation)
{
    struct ovnha_context context;
    struct ovnha_plan part;
    struct ovnha_err err = {""};

    if (operation->is_planned) {
        resume(operation, invocation, &context);
    } else if (!begin(operation, invocation, &context)) {
        return;
    }
    while (ovnha_operation_next(operation, &part)) {
        if (ovnha_step_records(part.step[0].kind) || lacks_time(operation)) {
            return;
        }
        const enum ovnha_result result = ovnha_execute_part(
            &context, &operation->facts, &part, &operation->attempted, &err);

        end_part(operation, result, &err);
    }
    if (operation->parts.result == OVNHA_OK) {
        end(operation, invocation, ovnha_ocf_from_outcome(operation->plan.outcome),
            operation->plan.reason);
    } else {
        end(operation, invocation, ovnha_ocf_from_result(operation->parts.result),
            operation->parts.err.text);
    }
}

void ovnha_operation_break_off(struct ovnha_operation *operation, const char *reason)
{
    operation->is_over = true;
    operation->begins_again = false;
    operation->answer.code = OVNHA_OCF_ERR_GENERIC;
    ovnha_text_copy(operation->answer.reason, sizeof operation->answer.reason, reason);
}

void ovnha_operation_fail(struct ovnha_operation *operation, enum ovnha_result result,
                          const struct ovnha_err *err)
{
    struct ovnha_plan part;

    if (operation->is_planned && ovnha_operation_next(operation, &part)) {
        end_part(operation, result, err);
    } else if (!operation->is_over) {
        ovnha_operation_break_off(operation, err->text);
    }
}

void ovnha_operation_end_record(struct ovnha_operation *operation,
                                enum ovnha_result result, const struct ovnha_err *err)
{
    struct ovnha_plan part;

    if (ovnha_operation_next(operation, &part)) {
        ovnha_execute_log(operation->action, &operation->facts.settings, &part.step[0],
                          result, err);
        end_part(operation, part.step[0].tolerated ? OVNHA_OK : result, err);
    }
}

/*
 * Without a helper.
 */

void ovnha_operation_run(struct ovnha_operation *operation,
                         const struct ovnha_invocation *invocation)
{
    struct ovnha_err err;
    const enum ovnha_result result =
        ovnha_fail(&err, OVNHA_ERR_UNAVAILABLE, "the ovnha daemon is not running");

    ovnha_operation_go_on(operation, invocation);
    while (!operation->is_over) {
        ovnha_operation_end_record(operation, result, &err);
        ovnha_operation_go_on(operation, invocation);
    }
}
