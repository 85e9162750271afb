/* SPDX-License-Identifier: Apache-2.0 */
/* run_plan ACTION: gathers, decides and executes like the agent, without its checks.
 *
 * The agent refuses synchronous mode without a cluster.  This program lets a test open
 * the listeners of a synchronous database on one host, and take the daemon's place.  The
 * actions "audit", "check-gate", "restart-gate" and "update-sockets" call what the daemon
 * calls, for all databases.  "mark" and "reconnect" do so for the first database of a
 * replica. */

#include <stdio.h>
#include <string.h>

#include "agent/host/operation/execute.h"
#include "agent/host/listeners/gate_check.h"
#include "agent/host/listeners/local_sockets.h"
#include "agent/host/service/gate_process.h"
#include "agent/host/operation/gather.h"
#include "agent/host/operation/operation.h"
#include "agent/host/preserve/previous_files.h"
#include "resident_state.h"

static enum ovnha_result check_gate(const struct ovnha_context *context, size_t i,
                                    struct ovnha_err *err)
{
    static struct ovnha_facts facts;
    bool is_complete;

    ovnha_gather_local(context, OVNHA_MONITOR, &facts);
    ovnha_gather_own_address(context, &facts);
    const enum ovnha_result result =
        ovnha_gate_check(context, &facts, i, &is_complete, context->deadline, err);

    puts(is_complete ? "complete" : "incomplete");
    return result;
}

static enum ovnha_result call_gate(const struct ovnha_context *context, size_t i,
                                   struct ovnha_err *err)
{
    json_t *report;

    if (strcmp(context->invocation->action, "check-gate") == 0) {
        return check_gate(context, i, err);
    }
    if (strcmp(context->invocation->action, "update-sockets") == 0) {
        return ovnha_local_sockets_update(context, i, context->deadline)
                   ? OVNHA_OK
                   : OVNHA_ERR_SYSTEM;
    }
    if (strcmp(context->invocation->action, "audit") != 0) {
        return ovnha_gate_restart(context, i, context->deadline, err);
    }
    const enum ovnha_result result =
        ovnha_gate_audit(context, i, &report, context->deadline, err);

    json_dumpf(report, stdout, JSON_COMPACT);
    json_decref(report);
    return result;
}

static bool reconnect(const struct ovnha_context *context)
{
    static struct resident_instance instance;
    static struct resident_core core;
    static struct resident_base base = {.exit = &core.exit};
    const struct resident r = {
        .context = context, .base = &base, .instance = &instance, .core = &core};

    instance.facts.settings = context->params.settings;
    return ovnha_instance_reconnect(&r, 0, instance.facts.settings.hold, "");
}

static void print_plan(const struct ovnha_plan *plan,
                       const struct ovnha_settings *settings)
{
    char text[OVNHA_STEP_TEXT_SIZE];

    for (size_t i = 0; i < plan->n_steps; i++) {
        ovnha_step_format(&plan->step[i], settings, text);
        puts(text);
    }
    fflush(stdout);
}

static enum ovnha_result run(const struct ovnha_context *context, enum ovnha_ocf *code,
                             struct ovnha_err *err)
{
    static struct ovnha_operation op;
    enum ovnha_result result = OVNHA_OK;

    if (ovnha_operation_init(&op, context->invocation, context->deadline)) {
        ovnha_gather(context, op.action, &op.helper, &op.facts);
        ovnha_gather_schemas(context, context->deadline, &op.facts);
        ovnha_job_decide(&op.facts, &op.plan);
        print_plan(&op.plan, &op.facts.settings);
        *code = ovnha_ocf_from_outcome(op.plan.outcome);
        return ovnha_execute(context, &op.facts, &op.plan, err);
    }
    if (strcmp(context->invocation->action, "mark") == 0) {
        *code = ovnha_previous_files_mark(context, 0, 2) ? *code : OVNHA_OCF_ERR_GENERIC;
        return OVNHA_OK;
    }
    if (strcmp(context->invocation->action, "reconnect") == 0) {
        *code = reconnect(context) ? *code : OVNHA_OCF_ERR_GENERIC;
        return OVNHA_OK;
    }
    for (size_t i = 0; i < context->params.settings.n_dbs && result == OVNHA_OK; i++) {
        if (ovnha_params_is_synchronous(&context->params, i)) {
            result = call_gate(context, i, err);
        }
    }
    return result;
}

int main(int argc, char *argv[])
{
    static struct ovnha_invocation invocation;
    static struct ovnha_context context;
    enum ovnha_ocf code = OVNHA_OCF_SUCCESS;
    struct ovnha_err err;

    ovnha_invocation_read(argc, argv, ovnha_env_variable, NULL, &invocation);
    if (ovnha_context_init(&context, &invocation, &err) != OVNHA_OK ||
        run(&context, &code, &err) != OVNHA_OK) {
        fprintf(stderr, "ocf-exit-reason:%s\n", err.text);
        code = OVNHA_OCF_ERR_GENERIC;
    }
    ovnha_invocation_clear(&invocation);
    return (int)code;
}
