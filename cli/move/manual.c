/* SPDX-License-Identifier: Apache-2.0 */
/* ovnha manual: promotes or demotes the local instance without Pacemaker.
 *
 * This is "crm_resource --force-promote" and "--force-demote", which Pacemaker does not
 * support for bundles.  The daemon applies the same rules as for those commands. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "agent/base/ocf.h"
#include "cli/base/common.h"
#include "cli/base/container.h"
#include "cli/base/progress.h"
#include "cli/view/cluster.h"
#include "libovnha/base/cleanup.h"
#include "libovnha/base/shell_word.h"
#include "libovnha/base/text_match.h"

#define DEFAULT_WAIT_MS 180000
#define CLUSTER_MS      15000
#define ANSWER_MS       5000 /* for the reply, after the operation's deadline */

#define META "OCF_RESKEY_CRM_meta_"

/* Pacemaker would take the new role of a managed instance for a failure. */
static bool check_unmanaged(const char *resource)
{
    const struct ovnha_cli_limit limit = {
        .deadline = ovnha_deadline_after(ovnha_now(), CLUSTER_MS)};
    struct ovnha_cli_cluster cluster;
    struct ovnha_err err;
    const bool known =
        ovnha_cli_cluster_read(resource, limit, &cluster, &err) == OVNHA_OK;
    const bool unmanaged = known && (cluster.maintenance_mode || cluster.db->left_alone);

    ovnha_activity_hide();
    if (!known) {
        fprintf(stderr, "ovnha: not done: %s; to continue anyway, use --force\n",
                err.text);
    } else if (!unmanaged) {
        fprintf(stderr,
                "ovnha: not done: Pacemaker manages %s; use 'ovnha switchover', or first "
                "run 'pcs resource unmanage %s'\n",
                resource, OVNHA_SHELL(ovnha_cli_top_of(cluster.db)));
    }
    ovnha_cli_cluster_free(&cluster);
    return unmanaged;
}

/* The variables that describe one operation of Pacemaker.  The daemon takes an operation
 * that names no node for a manual one. */
static bool is_of_operation(const char *variable)
{
    static const char *const prefixes[] = {
        META "on_node", META "notify_",    META "name", META "interval",
        META "role",    "OCF_CHECK_LEVEL", NULL};

    return ovnha_starts_with_any(variable, prefixes);
}

/* An operation carries the resource's parameters.  The daemon's environment has those
 * that are in effect, with the rules in the CIB evaluated. */
static enum ovnha_result read_environment(const char *resource, json_t *environment,
                                          struct ovnha_err *err)
{
    const pid_t pid = ovnha_cli_daemon_pid(resource);
    char path[64], *variable = NULL;
    size_t size = 0;

    snprintf(path, sizeof path, "/proc/%d/environ", (int)pid);
    FILE *file = pid > 0 ? fopen(path, "re") : NULL;

    if (!file) {
        return ovnha_fail(err, OVNHA_ERR_UNAVAILABLE,
                          "cannot reach the ovnha daemon of %s: run this command as root "
                          "on a node with a guarded instance",
                          resource);
    }
    while (getdelim(&variable, &size, '\0', file) > 0) {
        char *value = variable;
        const char *name = strsep(&value, "=");

        if (value && !is_of_operation(name)) {
            json_object_set_new(environment, name, json_string(value));
        }
    }
    free(variable);
    fclose(file);
    return OVNHA_OK;
}

static enum ovnha_result operate(const char *resource, const char *action, long wait_ms,
                                 char **reply, struct ovnha_err *err)
{
    const ovnha_msec deadline = ovnha_deadline_after(ovnha_now(), wait_ms);
    json_t *environment = json_object();
    json_auto_t *json = json_pack("{s:s,s:I,s:o}", "action", action, "deadline",
                                  (json_int_t)deadline, "environment", environment);
    enum ovnha_result result = read_environment(resource, environment, err);

    json_object_set_new(environment, META "timeout", json_sprintf("%ld", wait_ms));
    OVNHA_AUTO_FREE char *request = json_dumps(json, JSON_COMPACT);

    if (result == OVNHA_OK) {
        result = ovnha_cli_ask_with(resource, "ovnha/operate", request, reply,
                                    ovnha_deadline_after(deadline, ANSWER_MS), err);
    }
    return result;
}

static int report(const char *resource, const char *action, const char *reply)
{
    json_auto_t *json = json_loads(reply, 0, NULL);
    const char *reason = "the ovnha daemon sent an invalid reply";
    int code = OVNHA_OCF_ERR_GENERIC;

    (void)json_unpack(json, "{s:i,s:s}", "code", &code, "reason", &reason);
    if (code == OVNHA_OCF_SUCCESS) {
        printf("%s is %sd on this node. Before Pacemaker manages it again, run:\n"
               "    crm_resource --refresh --force --resource %s\n",
               resource, action, OVNHA_SHELL(resource));
    } else {
        fprintf(stderr, "ovnha: cannot %s %s: %s\n", action, resource, reason);
    }
    return code == OVNHA_OCF_SUCCESS ? EXIT_OK : EXIT_CRITICAL;
}

int ovnha_cli_manual(const struct ovnha_cli *cli)
{
    const char *action = cli->operand[0];
    char resource[OVNHA_NODE_SIZE], *reply = NULL;
    struct ovnha_err err;

    if (strcmp(action, "promote") != 0 && strcmp(action, "demote") != 0) {
        fprintf(stderr, "usage: ovnha manual promote|demote\n");
        return EXIT_UNKNOWN;
    }
    if (!ovnha_cli_choose_resource(cli, resource)) {
        return EXIT_UNKNOWN;
    }
    ovnha_activity_begin(cli);
    if (!cli->force && !check_unmanaged(resource)) {
        return EXIT_CRITICAL;
    }
    ovnha_activity_step("Waiting for the ovnha daemon to %s %s", action, resource);
    const enum ovnha_result result =
        operate(resource, action, cli->timeout_ms ? cli->timeout_ms : DEFAULT_WAIT_MS,
                &reply, &err);

    ovnha_activity_hide();
    if (result != OVNHA_OK) {
        fprintf(stderr, "ovnha: %s; 'ovnha status' shows the current role\n", err.text);
        return EXIT_UNKNOWN;
    }
    const int code = report(resource, action, reply);

    free(reply);
    return code;
}
