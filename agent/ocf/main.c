/* SPDX-License-Identifier: Apache-2.0 */
/* ocf:ovnha:ovndb-servers: has the resident helper do what Pacemaker calls for, or does
 * it here. */

#include <stdio.h>
#include <string.h>

#include "agent/base/context.h"
#include "agent/base/helper_client.h"
#include "agent/base/log.h"
#include "agent/base/memory.h"
#include "agent/host/operation/hung_disk.h"
#include "agent/host/operation/operation.h"
#include "agent/host/operation/change_check.h"
#include "agent/host/checks/condition.h"
#include "agent/host/checks/option_check.h"
#include "agent/host/checks/program_check.h"
#include "agent/host/listeners/replica_listeners.h"
#include "agent/host/service/log_levels.h"
#include "agent/host/service/start_mode.h"
#include "agent/host/service/start_settings.h"
#include "agent/host/checks/tls_monitor.h"
#include "agent/host/checks/units.h"
#include "agent/proxy/guest.h"
#include "agent/proxy/outage.h"
#include "metadata.h"
#include "notify.h"
#include "omitted_demote.h"

/* Of the timeout of a stop, for the demote before it. */
#define DEMOTE_PERCENT 40

/* Whether this copy had a helper, which has died since.  Only Pacemaker's probe starts it:
 * no other operation follows a restart of the cluster during maintenance. */
static bool lacks_helper(const struct ovnha_invocation *invocation)
{
    struct ovnha_context context;
    struct ovnha_memory memory;

    if ((invocation->is_probe && !ovnha_env_variable(OVNHA_ORDER_VARIABLE, NULL)) ||
        strcmp(invocation->action, "start") == 0) {
        return false;
    }
    ovnha_context_init_leniently(&context, invocation);
    ovnha_memory_load(&context, &memory);
    return context.params.settings.guard && memory.guarded == OVNHA_YES &&
           memory.role != OVNHA_ROLE_STOPPED;
}

static bool has_helper(const struct ovnha_context *context)
{
    struct ovnha_err err;
    enum ovnha_result result = ovnha_helper_find(context, context->deadline, &err);

    if (result == OVNHA_ERR_UNAVAILABLE && !lacks_helper(context->invocation)) {
        ovnha_log(LOG_DEBUG, "the ovnha daemon is not running");
        return false;
    }
    if (result == OVNHA_ERR_MISSING || result == OVNHA_ERR_UNAVAILABLE) {
        result = ovnha_helper_start(context, context->deadline, &err);
    }
    if (result != OVNHA_OK) {
        ovnha_log(LOG_WARNING, "%s continues without the ovnha daemon: %s",
                  context->invocation->action, err.text);
    }
    return result == OVNHA_OK;
}

/* What the helper may still be at is not done beside it; but a monitor can look when the
 * helper says nothing. */
static bool is_done(const struct ovnha_context *context,
                    struct ovnha_operation *operation)
{
    enum ovnha_result result = OVNHA_ERR_LOST;
    struct ovnha_err err;

    /* One that dies in the midst of it is replaced once: the next one begins by what
     * there is then. */
    for (int i = 0; i < 2 && result == OVNHA_ERR_LOST; i++) {
        if (!has_helper(context)) {
            ovnha_helper_let_go(context); /* a dead one may have left a worker */
            return false;
        }
        result = ovnha_helper_operate(context, &operation->answer, &err);
        if (result != OVNHA_OK) {
            ovnha_log(LOG_WARNING, "request to the ovnha daemon failed: %s", err.text);
        }
    }
    if (result == OVNHA_OK || result == OVNHA_ERR_UNAVAILABLE ||
        result == OVNHA_ERR_REFUSED) {
        return result == OVNHA_OK;
    }
    ovnha_operation_break_off(operation, err.text);
    return operation->action != OVNHA_MONITOR;
}

static bool is_done_by_daemon(const struct ovnha_context *context,
                              struct ovnha_operation *operation)
{
    const bool is_proxied = context->invocation->proxied;

    while (!is_done(context, operation)) {
        if (!is_proxied || operation->action != OVNHA_DEMOTE ||
            !lacks_helper(context->invocation) || !ovnha_guest_awaits_daemon(context)) {
            return false;
        }
    }
    if (is_proxied) {
        ovnha_outage_end(context);
    }
    return true;
}

/* Neither Pacemaker nor an administrator always demotes first.  Without the handover the
 * replicas could lack the last writes.  The stop follows whatever the result is. */
static void demote_before_stop(const struct ovnha_invocation *stop, bool is_manual)
{
    static struct ovnha_operation operation;
    struct ovnha_invocation demote = *stop;
    struct ovnha_context context;
    struct ovnha_memory memory;

    demote.action = "demote";
    demote.timeout_ms = stop->timeout_ms * DEMOTE_PERCENT / 100;
    ovnha_context_init_leniently(&context, &demote);
    ovnha_memory_load(&context, &memory);
    if (memory.role == OVNHA_ROLE_ACTIVE &&
        (is_manual || ovnha_stop_needs_demote(&context)) &&
        ovnha_operation_init(&operation, &demote, context.deadline)) {
        (void)is_done(&context, &operation);
    }
}

/* A daemon that is blocked on a hung disk can be neither asked nor replaced. */
static void perform(const struct ovnha_context *context, struct ovnha_operation *operation)
{
    const struct ovnha_invocation *invocation = context->invocation;
    const bool is_blocked = ovnha_hung_disk_kill_daemon(context);

    if (operation->action == OVNHA_STOP && !is_blocked) {
        demote_before_stop(invocation, operation->is_manual);
        ovnha_helper_let_go(context);
    }
    if (is_blocked || operation->action == OVNHA_STOP ||
        !is_done_by_daemon(context, operation)) {
        ovnha_operation_run(operation, invocation);
        if (operation->action == OVNHA_MONITOR && !is_blocked) {
            struct ovnha_context full;

            ovnha_context_init_leniently(&full, invocation);
            ovnha_tls_monitor_databases(&full);
            ovnha_replica_listeners_enlarge_buffers(&full);
        }
        if (invocation->proxied) {
            ovnha_guest_conclude(invocation, &operation->answer);
        }
    }
}

/* Every action that has to do with servers: ask for it, wait, and say what it came to. */
static enum ovnha_ocf call(const struct ovnha_invocation *invocation)
{
    static struct ovnha_operation operation;
    const char *reason = operation.answer.reason;
    struct ovnha_context context;
    struct ovnha_err err;

    ovnha_start_settings_keep_directories(invocation);
    ovnha_start_mode_keep(invocation);
    ovnha_context_init_for_helper(&context, invocation);
    if (!ovnha_operation_init(&operation, invocation, context.deadline)) {
        return OVNHA_OCF_SUCCESS;
    }
    const enum ovnha_ocf prepared =
        invocation->proxied ? ovnha_guest_prepare(invocation, &err) : OVNHA_OCF_SUCCESS;

    if (prepared != OVNHA_OCF_SUCCESS) {
        return ovnha_program_report(invocation, prepared, err.text);
    }
    operation.is_manual = !ovnha_env_variable(OVNHA_NODE_VARIABLE, NULL);
    if (operation.action == OVNHA_POST_PROMOTE) {
        ovnha_notify_unless_blocked(&context, &operation, perform);
    } else {
        perform(&context, &operation);
    }
    ovnha_log_levels_apply(invocation, context.deadline);
    if (operation.action == OVNHA_MONITOR || operation.action == OVNHA_STOP) {
        ovnha_replaced_report_databases(invocation, context.deadline);
    }
    if (operation.action == OVNHA_MONITOR || operation.action == OVNHA_START ||
        operation.action == OVNHA_STOP) {
        operation.answer.code =
            ovnha_condition_report_result(invocation, context.paths.state_dir,
                                          operation.answer.code, reason, context.deadline);
    }
    if (reason[0]) {
        ovnha_ocf_print_reason(stderr, invocation->exit_reason_prefix, reason);
    }
    /* Pacemaker ignores what a notification returns, and shows it as a failure: so
     * nothing but 0. */
    return operation.action == OVNHA_POST_PROMOTE ? OVNHA_OCF_SUCCESS
                                                  : operation.answer.code;
}

static enum ovnha_ocf notify(const struct ovnha_invocation *invocation)
{
    struct ovnha_invocation demote = *invocation;

    if (!ovnha_notification_needs_demote(invocation)) {
        return call(invocation);
    }
    ovnha_log(LOG_NOTICE, "demoting: Pacemaker is about to promote %s",
              invocation->notify.promote.name[0]);
    demote.action = "demote";
    (void)call(&demote);
    return OVNHA_OCF_SUCCESS;
}

/* A failure makes Pacemaker restart servers that run with outdated parameters. */
static enum ovnha_ocf call_if_current(const struct ovnha_invocation *invocation)
{
    struct ovnha_err err;

    if (invocation->is_probe || ovnha_start_settings_check(invocation, &err) == OVNHA_OK) {
        return call(invocation);
    }
    ovnha_ocf_print_reason(stderr, invocation->exit_reason_prefix, err.text);
    return strcmp(invocation->action, "monitor") == 0 && invocation->expected == OVNHA_ROLE_ACTIVE
               ? OVNHA_OCF_FAILED_PROMOTED
               : OVNHA_OCF_ERR_GENERIC;
}

/* Level 0 looks at nothing but the parameters. */
static enum ovnha_ocf validate_all(const struct ovnha_invocation *invocation)
{
    struct ovnha_params params;
    struct ovnha_err err;
    enum ovnha_ocf code = ovnha_ocf_from_result(
        ovnha_params_parse(ovnha_env_parameter, NULL, &params, &err));

    if (code == OVNHA_OCF_SUCCESS && invocation->check_level >= 10) {
        code = ovnha_params_check_host(&params, &err);
    }
    if (code == OVNHA_OCF_SUCCESS && invocation->check_level >= 10) {
        struct ovnha_context context;

        ovnha_context_init_leniently(&context, invocation);
        code = ovnha_option_check_databases(&context, &err);
    }
    if (code == OVNHA_OCF_SUCCESS && invocation->check_level >= 10) {
        code = ovnha_units_check(
            &params.settings, ovnha_deadline_after(ovnha_now(), invocation->timeout_ms),
            &err);
    }
    if (code != OVNHA_OCF_SUCCESS) {
        ovnha_ocf_print_reason(stderr, invocation->exit_reason_prefix, err.text);
    }
    return code;
}

int main(int argc, char *argv[])
{
    static const struct ovnha_program_action actions[] = {
        {"start", call},     {"stop", call},
        {"status", call},    {"monitor", call_if_current},
        {"demote", call},    {"promote", call_if_current},
        {"notify", notify},  {"reload-agent", call},
        {"meta-data", NULL}, {"validate-all", validate_all},
        {NULL, NULL},
    };
    const struct ovnha_metadata metadata = ovnha_databases_metadata();

    return ovnha_program_run(argc, argv, &metadata, actions, ovnha_change_check);
}
