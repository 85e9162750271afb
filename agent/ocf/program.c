/* SPDX-License-Identifier: Apache-2.0 */
/* What the agents' programs share: from an action's name to what does it. */
#include "program.h"

#include <stdio.h>
#include <string.h>

#include "agent/base/log.h"
#include "agent/base/log_qb.h"
#include "fallback.h"

/* Of the timeout: rejected parameters are reported until then. */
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

static enum ovnha_ocf run_action(struct ovnha_invocation *invocation,
                                 const struct ovnha_metadata *metadata,
                                 const struct ovnha_program_action *action,
                                 ovnha_params_check *check)
{
    const ovnha_msec deadline =
        ovnha_deadline_after(ovnha_now(), invocation->timeout_ms * REPORT_PERCENT / 100);
    struct ovnha_fallback fallback;

    if (!check || strcmp(action->name, "validate-all") == 0) {
        return action->run(invocation);
    }
    ovnha_fallback_apply(&fallback, invocation, metadata, check);
    const enum ovnha_ocf code = action->run(invocation);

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
    for (size_t i = 0; actions[i].name; i++) {
        if (strcmp(actions[i].name, invocation->action) == 0) {
            return run_action(invocation, metadata, &actions[i], check);
        }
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
