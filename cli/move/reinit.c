/* SPDX-License-Identifier: Apache-2.0 */
/* ovnha reinit: rebuilds one replica from the active server.
 *
 * A ban makes Pacemaker stop the instance, which leaves the in-sync set as in any clean
 * stop.  Then a node attribute asks the next start to begin with fresh files
 * (agent/host/operation/reinit.h), and the ban is lifted.  The ban expires by itself, and
 * the start repeats the safety checks, so this command can be killed at any point. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <ovnha/spawn.h>

#include "cli/base/progress.h"
#include "cli/base/stamp.h"
#include "cli/base/verify_session.h"
#include "cli/status/histories.h"
#include "cli/view/bundle.h"
#include "cli/view/own_constraint.h"
#include "cli/view/reinit_check.h"
#include "cleanup.h"
#include "constraint.h"
#include "libovnha/protocol/reinit_request.h"
#include "move.h"
#include "mover.h"

#define LOOK_MS     300
#define BAN_MS      (90L * 1000)
#define CLEANUP_MS  10000
#define NAME_SIZE   (2 * OVNHA_NODE_SIZE + 32)
#define VALUE_LIMIT 8192

struct reinit {
    struct ovnha_cli_work *work;
    const struct ovnha_cli_cluster *before;
    const char *node;
    char id[OVNHA_UUID_SIZE];
    char ban[NAME_SIZE], request[NAME_SIZE], result[NAME_SIZE];
};

/*
 * Checks.
 */

static void check_files(const struct reinit *reinit, struct ovnha_verify_session *session,
                        const struct ovnha_cli_node *node,
                        struct ovnha_findings *findings)
{
    const char *active = ovnha_cli_cluster_promoted(reinit->before)->name;
    json_t *answers;
    struct ovnha_err err;

    ovnha_activity_step("Checking the database files on %s", active);
    (void)ovnha_verify_session_step(
        session, json_pack("{s:s,s:[s]}", "op", "files", "nodes", active), &answers,
        ovnha_cli_work_limit(reinit->work).deadline, &err);
    ovnha_verify_session_end(session);
    ovnha_reinit_check_files(reinit->before, node, json_object_get(answers, active),
                             findings);
    json_decref(answers);
}

/* Only the daemons know the history of another node. */
static void check_history(const struct reinit *reinit, struct ovnha_findings *findings)
{
    ovnha_activity_step("Reading the history of %s", reinit->node);

    struct ovnha_overview *overview = ovnha_overview_gather(reinit->before->db->id, NULL);

    ovnha_find_discarded_history(overview, reinit->node, findings);
    ovnha_overview_free(overview);
}

static void check(struct reinit *reinit, const struct ovnha_cli_node *node,
                  struct ovnha_findings *findings)
{
    struct ovnha_verify_session session;

    ovnha_verify_session_init(&session, reinit->before->db->id);
    memcpy(reinit->id, session.id, sizeof reinit->id);
    ovnha_reinit_check(reinit->before, node, findings);
    if (findings->worst != OVNHA_CRITICAL) {
        check_files(reinit, &session, node, findings);
    }
    if (findings->worst != OVNHA_CRITICAL) {
        check_history(reinit, findings);
        ovnha_say(findings, OVNHA_FINE,
                  "%s will be stopped, its database files moved to ovnha's "
                  "quarantine directory, and its databases loaded from %s",
                  node->name, ovnha_cli_cluster_promoted(reinit->before)->name);
    }
}

/*
 * Pacemaker.
 */

/* Also after an interruption or the deadline. */
static bool undo(const char *const *argv)
{
    struct ovnha_spawn_result result;

    return ovnha_spawn_run(&(struct ovnha_spawn){.argv = argv}, &result,
                           ovnha_deadline_after(ovnha_now(), CLEANUP_MS),
                           NULL) == OVNHA_OK;
}

static void lift_ban(const struct reinit *reinit)
{
    char xml[NAME_SIZE + 32];
    const char *const argv[] = {"cibadmin",   "--delete", "--scope", "constraints",
                                "--xml-text", xml,        NULL};

    ovnha_activity_step("Removing constraint %s", reinit->ban);
    snprintf(xml, sizeof xml, "<rsc_location id=\"%s\"/>", reinit->ban);
    if (!undo(argv)) {
        ovnha_cli_tell(reinit->work,
                       "cannot remove the constraint %s: it expires within %ld s",
                       reinit->ban, BAN_MS / 1000);
    }
}

/* Replaces one that an interrupted run has left. */
static int ban(const struct reinit *reinit)
{
    char one[OVNHA_CLI_MOVE_XML_SIZE], xml[sizeof one + 32], rule[NAME_SIZE + 8];
    char until[OVNHA_STAMP_SIZE];

    ovnha_cli_expiry(reinit->work, reinit->before, BAN_MS, until);
    snprintf(rule, sizeof rule, "%s-rule", reinit->ban);
    if (!ovnha_cli_stop_xml(reinit->before, reinit->ban, rule, reinit->node, until,
                            one)) {
        return ovnha_cli_put_ban(reinit->work, reinit->node, NULL);
    }
    snprintf(xml, sizeof xml, "<constraints>%s</constraints>", one);
    return ovnha_cli_put_ban(reinit->work, reinit->node, xml);
}

/* The cleanup makes Pacemaker forget a failed start, and try again. */
static int request(const struct reinit *reinit)
{
    const char *const set[] = {"crm_attribute", "--type", "nodes",         "--node",
                               reinit->node,    "--name", reinit->request, "--update",
                               reinit->id,      NULL};
    const int told = ovnha_cli_tell_pacemaker(reinit->work, set);

    return told == EXIT_OK
               ? ovnha_cli_clean_up(reinit->work, reinit->before, reinit->node)
               : told;
}

static void cancel_request(const struct reinit *reinit)
{
    const char *const argv[] = {"crm_attribute", "--type",     "nodes",
                                "--node",        reinit->node, "--name",
                                reinit->request, "--delete",   NULL};

    if (!undo(argv)) {
        ovnha_cli_tell(reinit->work,
                       "cannot delete the node attribute %s: %s will be reinitialized at "
                       "its next start",
                       reinit->request, reinit->node);
    }
}

/* The agent's answer to this request, or NULL; free(). */
static char *read_result(const struct reinit *reinit)
{
    const char *const argv[] = {"crm_attribute", "--type",  "status",  "--node",
                                reinit->node,    "--query", "--quiet", "--name",
                                reinit->result,  NULL};
    const struct ovnha_cli_limit limit = ovnha_cli_work_limit(reinit->work);
    const struct ovnha_spawn spawn = {.argv = argv, .stop_fd = limit.stop_fd};
    char *value, *result = NULL;

    if (ovnha_spawn_capture(&spawn, &value, VALUE_LIMIT, limit.deadline, NULL) ==
            OVNHA_OK &&
        strncmp(value, reinit->id, strlen(reinit->id)) == 0) {
        const char *text = value + strlen(reinit->id);

        text += strspn(text, " ");
        result = strndup(text, strcspn(text, "\n"));
    }
    free(value);
    return result;
}

/*
 * Waiting.
 */

static int give_up(const struct reinit *reinit, const char *state, const char *why)
{
    const bool interrupted = ovnha_cli_interrupted();

    ovnha_cli_complain(reinit->work, "%s: %s; see 'ovnha status'", state,
                       interrupted ? "interrupted" : why);
    return interrupted ? EXIT_UNKNOWN : EXIT_CRITICAL;
}

/* Why the request cannot be made yet, or NULL. */
static const char *why_not_ready(const struct reinit *reinit,
                                 const struct ovnha_cli_cluster *now)
{
    const struct ovnha_cli_node *node = ovnha_cli_cluster_node(now, reinit->node);
    const struct ovnha_cli_node *active = ovnha_cli_cluster_promoted(now);

    if (!node || node->pending_op[0] ||
        (node->role != OVNHA_CLI_NOTHING && node->role != OVNHA_CLI_STOPPED)) {
        return "the resource has not stopped on the node";
    }
    return ovnha_reinit_objection(reinit->node, active ? active->name : "",
                                  ovnha_repl_exists(&now->record) ? &now->record : NULL);
}

static int await_stop(const struct reinit *reinit)
{
    const ovnha_msec ban_ends = ovnha_deadline_after(ovnha_now(), BAN_MS - CLEANUP_MS);
    const char *why = "Pacemaker is not responding";

    ovnha_activity_step("Waiting for the resource to stop on %s", reinit->node);
    do {
        struct ovnha_cli_cluster now;

        if (ovnha_cli_glance(reinit->work, &now)) {
            why = why_not_ready(reinit, &now);
        }
        ovnha_cli_cluster_free(&now);
    } while (why && !ovnha_deadline_passed(ban_ends, ovnha_now()) &&
             ovnha_cli_pause(reinit->work, LOOK_MS));
    return why ? give_up(reinit, "not done, and the files are unchanged", why) : EXIT_OK;
}

/* Whether Pacemaker is idle after a start; `why` says how that start ended. */
static bool has_started(const struct reinit *reinit, char why[OVNHA_ERR_SIZE])
{
    struct ovnha_cli_cluster now;
    bool started = false;

    if (ovnha_cli_glance(reinit->work, &now)) {
        const struct ovnha_cli_node *node = ovnha_cli_cluster_node(&now, reinit->node);

        if (node && ovnha_cli_role_runs(node->role) && !node->pending_op[0]) {
            started = true;
            snprintf(why, OVNHA_ERR_SIZE,
                     "the node's resource agent ignored the request");
        }
        for (size_t i = 0; i < now.n_failures; i++) {
            const struct ovnha_cli_failure *failure = &now.failure[i];

            if (strcmp(failure->node, reinit->node) == 0 &&
                !ovnha_cli_is_connection_failure(failure) &&
                ovnha_cli_is_named(now.db, failure->resource)) {
                started = true;
                snprintf(why, OVNHA_ERR_SIZE, "%s failed: %s", failure->task,
                         failure->reason);
            }
        }
        ovnha_cli_cluster_state(now.dc, ovnha_cli_work_limit(reinit->work), now.state);
        started = started && strcmp(now.state, "S_IDLE") == 0;
    }
    ovnha_cli_cluster_free(&now);
    return started;
}

static int report_result(const struct reinit *reinit, const char *result)
{
    const size_t length = strlen(OVNHA_REINIT_DONE);
    json_t *preserved = json_array();

    if (strncmp(result, OVNHA_REINIT_DONE, length) != 0) {
        json_decref(preserved);
        return give_up(reinit, "not done, and the files are unchanged", result);
    }
    for (const char *at = result + length; (at = strstr(at, " /")) != NULL;) {
        const char *path = ++at, *next = strstr(path, " /");
        const size_t n = next ? (size_t)(next - path) : strlen(path);

        ovnha_cli_tell(reinit->work, "quarantined on %s: %.*s", reinit->node, (int)n,
                       path);
        json_array_append_new(preserved, json_stringn(path, n));
    }
    if (json_array_size(preserved) == 0) {
        ovnha_cli_tell(reinit->work, "%s had no database files to quarantine",
                       reinit->node);
    }
    json_object_set_new(reinit->work->json, "preserved", preserved);
    return EXIT_OK;
}

static int await_start(const struct reinit *reinit)
{
    /* The result and the cleanup reach the CIB a moment after they happen. */
    enum { LOOKS_AFTER_START = 10 };
    char why[OVNHA_ERR_SIZE] = "the resource has not started on the node", *result;
    int n_started = 0;

    ovnha_activity_step("Waiting for the resource to start on %s", reinit->node);
    while (!(result = read_result(reinit)) && n_started < LOOKS_AFTER_START &&
           ovnha_cli_pause(reinit->work, LOOK_MS)) {
        n_started = has_started(reinit, why) ? n_started + 1 : 0;
    }
    if (!result) {
        cancel_request(reinit);
        return give_up(reinit, "not finished", why);
    }
    const int code = report_result(reinit, result);

    free(result);
    return code;
}

/*
 * The command.
 */

static int stop_and_request(const struct reinit *reinit)
{
    int code = ban(reinit);

    if (code == EXIT_OK) {
        code = await_stop(reinit);
    }
    if (code == EXIT_OK) {
        ovnha_cli_tell(reinit->work,
                       "%s is stopped and out of the in-sync set, so it cannot be "
                       "promoted until it has resynced",
                       reinit->node);
        code = request(reinit);
        if (code != EXIT_OK) {
            cancel_request(reinit);
        }
    }
    lift_ban(reinit);
    return code;
}

static int rebuild(const struct reinit *reinit, const struct ovnha_cli_node *node)
{
    const char *obstacle = ovnha_reinit_obstacle(reinit->before, node, reinit->ban);
    int code = stop_and_request(reinit);
    char why[300];

    if (code == EXIT_OK && obstacle) {
        ovnha_cli_tell(
            reinit->work,
            "%s cannot start, because %s: it will be reinitialized at its next "
            "start",
            reinit->node, obstacle);
        return EXIT_WARNING;
    }
    if (code == EXIT_OK) {
        code = await_start(reinit);
    }
    if (code != EXIT_OK) {
        return code;
    }
    if (!ovnha_cli_await_sync(reinit->work, reinit->before, NULL, &reinit->node, 1,
                              why)) {
        code = give_up(reinit,
                       "the files were replaced, and loading continues from the active "
                       "node",
                       why);
        return code == EXIT_UNKNOWN ? code : EXIT_WARNING;
    }
    ovnha_cli_tell(reinit->work, "%s is in sync", reinit->node);
    return EXIT_OK;
}

static int reinitialize(struct ovnha_cli_work *work,
                        const struct ovnha_cli_cluster *cluster, const char *name)
{
    const struct ovnha_cli_node *node = ovnha_cli_cluster_node(cluster, name);
    struct reinit reinit = {.work = work, .before = cluster, .node = name};
    struct ovnha_findings findings = {0};
    const char *resource = cluster->db->id;
    char statement[NAME_SIZE];

    if (!node || strpbrk(name, "<>&\"")) {
        return ovnha_cli_complain(
            work, "the cluster has no node '%s': 'crm_mon -1' lists the nodes", name);
    }
    reinit.node = node->name;
    snprintf(reinit.ban, NAME_SIZE, OVNHA_CLI_REINIT_BAN, resource, node->name);
    snprintf(reinit.request, NAME_SIZE, "ovnha-%s-" OVNHA_REINIT_REQUEST, resource);
    snprintf(reinit.result, NAME_SIZE, "ovnha-%s-" OVNHA_REINIT_RESULT, resource);
    json_object_set_new(work->json, "node", json_string(node->name));
    check(&reinit, node, &findings);

    const bool allowed = ovnha_cli_tell_findings(work, &findings);

    if (work->cli->dry_run) {
        return ovnha_severities[findings.worst].code;
    }
    if (!allowed) {
        return ovnha_cli_complain(work, "not done: the preliminary checks failed");
    }
    snprintf(statement, sizeof statement, "%s will be reinitialized", node->name);
    return ovnha_cli_confirm(work, statement) ? rebuild(&reinit, node) : EXIT_CRITICAL;
}

int ovnha_cli_reinit(const struct ovnha_cli *cli)
{
    return ovnha_cli_work_on(cli, reinitialize);
}
