/* SPDX-License-Identifier: Apache-2.0 */
/* What the agents' programs share: from an action's name to what does it. */
#include "program.h"

#include <stdio.h>
#include <string.h>

#include "agent/base/log.h"
#include "agent/base/log_qb.h"
#include "fallback.h"

/* Rejected parameters are reported until this share of the timeout has passed. */
#define REPORT_PERCENT 95

static void print_usage(FILE *out, const char *agent,
                        const struct ovnha_program_action *actions)
{
    fprintf(out, "usage: %s ", agent);
    for (size_t i = 0; actions[i].name; i++) {
        fprintf(out, "%s|", actions[i].name);
    }
    fputs("usage|help\n\nThis is an OCF 1.1 resource agent. Pacemaker runs it and "
          "passes the parameters in the environment.\n",
          out);
}

static const struct ovnha_program_action *find(const struct ovnha_program_action *actions,
                                               const char *name)
{
    while (actions->name && strcmp(actions->name, name) != 0) {
        actions++;
    }
    return actions->name ? actions : NULL;
}

/* Stops what the failed start has left.  Returns `code` if that fails. */
static enum ovnha_ocf start_with_last_script(struct ovnha_fallback *fallback,
                                             struct ovnha_invocation invocation,
                                             const struct ovnha_program_action *actions,
                                             ovnha_msec deadline, enum ovnha_ocf code)
{
    ovnha_log(LOG_WARNING, "start failed with a new ovn_ctl: trying the last one");
    invocation.action = "stop";
    invocation.timeout_ms = ovnha_deadline_left(deadline, ovnha_now()) / 2;
    if (find(actions, "stop")->run(&invocation) != OVNHA_OCF_SUCCESS) {
        return code;
    }
    ovnha_fallback_use_last_script(fallback);
    invocation.action = "start";
    invocation.timeout_ms = ovnha_deadline_left(deadline, ovnha_now());
    return find(actions, "start")->run(&invocation);
}

static enum ovnha_ocf validate(const struct ovnha_invocation *invocation,
                               ovnha_params_check *check)
{
    struct ovnha_err err;
    const enum ovnha_ocf code = check(invocation, invocation->check_level >= 10, &err);

    return code == OVNHA_OCF_SUCCESS ? code
                                     : ovnha_program_report(invocation, code, err.text);
}

static enum ovnha_ocf run_action(struct ovnha_invocation *invocation,
                                 const struct ovnha_metadata *metadata,
                                 const struct ovnha_program_action *actions,
                                 ovnha_params_check *check)
{
    const struct ovnha_program_action *action = find(actions, invocation->action);
    const ovnha_msec deadline =
        ovnha_deadline_after(ovnha_now(), invocation->timeout_ms * REPORT_PERCENT / 100);
    struct ovnha_retry_facts retry = {.is_start = strcmp(action->name, "start") == 0,
                                      .began_at = ovnha_now(),
                                      .timeout_ms = invocation->timeout_ms};
    struct ovnha_fallback fallback;

    if (!check) {
        return action->run(invocation);
    }
    if (strcmp(action->name, "validate-all") == 0) {
        return action->run ? action->run(invocation) : validate(invocation, check);
    }
    ovnha_fallback_apply(&fallback, invocation, metadata, check);
    enum ovnha_ocf code = action->run(invocation);

    retry.has_failed = code != OVNHA_OCF_SUCCESS;
    retry.has_new_script = ovnha_fallback_has_new_script(&fallback);
    retry.now = ovnha_now();
    if (ovnha_fallback_should_retry(&retry)) {
        code = start_with_last_script(&fallback, *invocation, actions, deadline, code);
    }
    ovnha_fallback_finish(&fallback, invocation, code, deadline);
    return code;
}

static enum ovnha_ocf run(struct ovnha_invocation *invocation,
                          const struct ovnha_metadata *metadata,
                          const struct ovnha_program_action *actions,
                          ovnha_params_check *check)
{
    if (strcmp(invocation->action, "meta-data") == 0) {
        ovnha_metadata_print(stdout, metadata);
        return OVNHA_OCF_SUCCESS;
    }
    if (find(actions, invocation->action)) {
        return run_action(invocation, metadata, actions, check);
    }
    if (strcmp(invocation->action, "usage") == 0 ||
        strcmp(invocation->action, "help") == 0) {
        print_usage(stdout, metadata->name, actions);
        return OVNHA_OCF_SUCCESS;
    }
    print_usage(stderr, metadata->name, actions);
    return OVNHA_OCF_ERR_UNIMPLEMENTED;
}

int ovnha_program_run(int argc, char *argv[], const struct ovnha_metadata *metadata,
                      const struct ovnha_program_action *actions,
                      ovnha_params_check *check)
{
    struct ovnha_invocation invocation;

    ovnha_invocation_read(argc, argv, ovnha_env_variable, NULL, &invocation);
    invocation.agent = metadata->name;
    ovnha_cluster_module_use(&invocation);
    const enum ovnha_ocf code = run(&invocation, metadata, actions, check);

    ovnha_cluster_module_end();
    ovnha_invocation_clear(&invocation);
    return (int)code;
}

enum ovnha_ocf ovnha_program_report(const struct ovnha_invocation *invocation,
                                    enum ovnha_ocf code, const char *reason)
{
    ovnha_ocf_print_reason(stderr, invocation->exit_reason_prefix, reason);
    ovnha_log(LOG_WARNING, OVNHA_LINE_RESULT, invocation->action, ovnha_ocf_to_str(code),
              reason);
    return code;
}
