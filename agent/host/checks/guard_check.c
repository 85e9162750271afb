/* SPDX-License-Identifier: Apache-2.0 */
/* Refuses to run an instance unguarded, unless all nodes have guard=no. */
#include "guard_check.h"

#include <stdio.h>
#include <stdlib.h>

#include <jansson.h>

#include <ovnha/spawn.h>

#include "agent/base/container.h"
#include "agent/base/log.h"
#include "agent/base/memory.h"
#include "agent/cluster/nodes.h"

constexpr int LOOK_UP_MS = 2000;

/* Shares of the operation's time.  The helper must end cibadmin before it is killed. */
constexpr int CIBADMIN_PERCENT = 30;
constexpr int HELPER_PERCENT = 40;

/* Such as under ocf-tester.  There are then no other instances, and no CIB to ask. */
static bool may_lack_cluster(const struct ovnha_context *context)
{
    return !context->params.settings.guard &&
           !ovnha_env_variable(OVNHA_ORDER_VARIABLE, nullptr);
}

/* A member of the output of guard_setting.h.  It is unknown if the CIB cannot be read. */
static enum ovnha_tristate ask_cib(const struct ovnha_context *context,
                                   const char *member)
{
    const struct ovnha_invocation *invocation = context->invocation;
    const ovnha_msec now = ovnha_now();
    const ovnha_msec limit =
        ovnha_deadline_part(context->deadline, now, CIBADMIN_PERCENT);
    char ms[16], *output = nullptr;
    const char *const argv[] = {invocation->helper, "guard-setting", invocation->resource,
                                ms, nullptr};
    struct ovnha_err err;

    snprintf(ms, sizeof ms, "%d", ovnha_deadline_left(limit, now));
    if (ovnha_spawn_capture(&(struct ovnha_spawn){.argv = argv}, &output, 4096,
                            ovnha_deadline_part(context->deadline, now, HELPER_PERCENT),
                            &err) != OVNHA_OK) {
        free(output);
        ovnha_log(LOG_WARNING, "cannot check whether all nodes have guard=no: %s",
                  err.text);
        const bool is_silent = ovnha_deadline_passed(limit, ovnha_now());

        return may_lack_cluster(context) && !is_silent ? OVNHA_NO : OVNHA_UNKNOWN;
    }
    json_auto_t *json = json_loads(output, 0, nullptr);

    free(output);
    return json_is_false(json_object_get(json, member)) ? OVNHA_NO : OVNHA_YES;
}

/* A slow Corosync does not prevent the start. */
static bool can_be_guarded(const struct ovnha_context *context)
{
    struct ovnha_err err;

    return context->invocation->proxied ||
           ovnha_nodes_run_lookup(context, LOOK_UP_MS, &err) != OVNHA_ERR_UNAVAILABLE;
}

/* Pacemaker truncates an exit reason to 128 characters. */
enum ovnha_ocf ovnha_guard_check_start(const struct ovnha_context *context,
                                       struct ovnha_err *err)
{
    const bool guard = context->params.settings.guard;

    if (guard && !can_be_guarded(context)) {
        ovnha_container_warn_unguarded(context);
        ovnha_fail(err, OVNHA_ERR_MISSING,
                   "the guard needs a cluster node, or a bundle with the cluster proxy: "
                   "use one, or set guard=no and accept that writes can be lost");
        return OVNHA_OCF_ERR_INSTALLED;
    }
    if (!guard && ask_cib(context, "varies") == OVNHA_YES) {
        ovnha_fail(err, OVNHA_ERR_INVALID,
                   "guard must be the same on all nodes: remove the rule that sets it");
        return OVNHA_OCF_ERR_ARGS;
    }
    return OVNHA_OCF_SUCCESS;
}

bool ovnha_guard_check_finds_guarded(const struct ovnha_context *context)
{
    return ask_cib(context, "in-use") == OVNHA_YES;
}

enum ovnha_ocf ovnha_guard_check_promote(const struct ovnha_context *context,
                                         struct ovnha_err *err)
{
    struct ovnha_memory memory;

    ovnha_memory_load(context, &memory);
    if (context->params.settings.guard && memory.guarded != OVNHA_NO) {
        return OVNHA_OCF_SUCCESS;
    }
    const enum ovnha_tristate is_in_use = ask_cib(context, "in-use");

    if (is_in_use == OVNHA_NO) {
        return OVNHA_OCF_SUCCESS;
    }
    ovnha_fail(err, OVNHA_ERR_CONFLICT, "%s",
               is_in_use == OVNHA_YES
                   ? "an unguarded instance cannot be promoted beside guarded ones: see "
                     "'ovnha doctor'"
                   : "cannot check whether other instances are guarded, because the CIB "
                     "cannot be read: check Pacemaker on this node");
    return OVNHA_OCF_ERR_GENERIC;
}
