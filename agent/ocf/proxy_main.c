/* SPDX-License-Identifier: Apache-2.0 */
/* The agent ocf:ovnha:cluster-proxy, which connects a bundle to its host's cluster. */

#include <ctype.h>
#include <string.h>
#include <unistd.h>

#include <ovnha/text.h>

#include "agent/base/log.h"
#include "agent/host/checks/program_check.h"
#include "agent/proxy/control.h"
#include "metadata.h"

/* The resource that the proxy serves. */
struct target {
    struct ovnha_invocation invocation;
    struct ovnha_context context;
};

/* The ID becomes part of paths and XPath expressions. */
static bool is_resource_id(const char *id)
{
    static const char allowed[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
                                  "0123456789_.-";

    return (isalpha((unsigned char)id[0]) || id[0] == '_') && !id[strspn(id, allowed)] &&
           strlen(id) < OVNHA_NODE_SIZE;
}

static bool read_target(const struct ovnha_invocation *invocation, struct target *target,
                        struct ovnha_err *err)
{
    const char *id = ovnha_env_parameter("resource", NULL);

    if (!id || !is_resource_id(id)) {
        ovnha_fail(err, OVNHA_ERR_INVALID,
                   "invalid resource '%.64s': set it to the ID of the ovndb-servers "
                   "primitive in the bundle, which must be in ASCII",
                   id ? id : "");
        return false;
    }
    target->invocation = *invocation;
    ovnha_text_copy(target->invocation.resource, OVNHA_NODE_SIZE, id);
    ovnha_context_init_for_helper(&target->context, &target->invocation);
    return true;
}

static enum ovnha_ocf validate(const struct ovnha_invocation *invocation)
{
    struct target target;
    struct ovnha_err err;

    return read_target(invocation, &target, &err)
               ? OVNHA_OCF_SUCCESS
               : ovnha_program_report(invocation, OVNHA_OCF_ERR_CONFIGURED, err.text);
}

static enum ovnha_ocf start(const struct ovnha_invocation *invocation)
{
    struct target target;
    struct ovnha_err err;

    if (!read_target(invocation, &target, &err)) {
        return ovnha_program_report(invocation, OVNHA_OCF_ERR_CONFIGURED, err.text);
    }
    const enum ovnha_result result = ovnha_proxy_start(&target.context, &err);

    if (result == OVNHA_ERR_UNAVAILABLE) {
        return ovnha_program_report(invocation, OVNHA_OCF_ERR_INSTALLED,
                                    "this node has no Corosync: run the proxy and the "
                                    "bundle on cluster nodes only");
    }
    return result == OVNHA_OK ? OVNHA_OCF_SUCCESS
                              : ovnha_program_report(
                                    invocation, ovnha_ocf_from_result(result), err.text);
}

/* A new listener disturbs no session.  The sessions end with the container. */
static enum ovnha_result renew(const struct ovnha_invocation *invocation,
                               const struct ovnha_context *context, struct ovnha_err *err)
{
    struct ovnha_replaced before = {""}, after = {""};
    char pidfile[OVNHA_WIRE_PATH_SIZE];
    enum ovnha_result result = OVNHA_OK;

    ovnha_proxy_pidfile(context, pidfile);
    ovnha_replaced_check(&before, "ovnha-proxy", pidfile);
    if (before.names[0] && access(invocation->helper, X_OK) == 0 &&
        ovnha_proxy_stop(context, err) == OVNHA_OK) {
        ovnha_log(LOG_NOTICE,
                  "restarting the cluster proxy: its executable was replaced");
        result = ovnha_proxy_start(context, err);
    }
    ovnha_replaced_check(&after, "ovnha-proxy", pidfile);
    ovnha_replaced_search(&after, "ovnha-session");
    ovnha_replaced_report(&after, invocation, pidfile, context->deadline);
    return result;
}

static enum ovnha_ocf monitor(const struct ovnha_invocation *invocation)
{
    struct target target;
    struct ovnha_err err;
    enum ovnha_result result = read_target(invocation, &target, &err)
                                   ? ovnha_proxy_check(&target.context, &err)
                                   : OVNHA_ERR_UNAVAILABLE;

    if (result == OVNHA_ERR_UNAVAILABLE) {
        return OVNHA_OCF_NOT_RUNNING;
    }
    if (result == OVNHA_OK && !invocation->is_probe) {
        result = renew(invocation, &target.context, &err);
    }
    return result == OVNHA_OK
               ? OVNHA_OCF_SUCCESS
               : ovnha_program_report(invocation, OVNHA_OCF_ERR_GENERIC, err.text);
}

/* A proxy that keeps running harms nothing, so a failure must not cause fencing. */
static enum ovnha_ocf stop(const struct ovnha_invocation *invocation)
{
    struct target target;
    struct ovnha_err err;

    if (read_target(invocation, &target, &err) &&
        ovnha_proxy_stop(&target.context, &err) != OVNHA_OK) {
        ovnha_log(LOG_ERR, "cannot stop the cluster proxy: %s", err.text);
    }
    return OVNHA_OCF_SUCCESS;
}

int main(int argc, char *argv[])
{
    static const struct ovnha_program_action actions[] = {
        {"start", start},    {"stop", stop},      {"monitor", monitor},
        {"status", monitor}, {"meta-data", NULL}, {"validate-all", validate},
        {NULL, NULL},
    };

    return ovnha_program_run(argc, argv, &ovnha_proxy_metadata, actions, NULL);
}
