/* SPDX-License-Identifier: Apache-2.0 */
/* ovnha maintenance: take a node out of service, and back.
 *
 * Out of service is standby: Pacemaker stops or moves all that runs there, and the host
 * may be upgraded or switched off.  (Pacemaker's own "maintenance" is the opposite:
 * everything goes on running, and nobody looks after it.) */

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "cli/view/judge_preference.h"
#include "cli/base/progress.h"
#include "cli/view/judge_synchronous.h"
#include "cleanup.h"
#include "libovnha/base/shell_word.h"
#include "mover.h"

#define LOOK_MS      300
#define BOOT_LOOK_MS 1000

/* An exit code. */
static int set_standby(struct ovnha_cli_work *work, const char *node, bool on)
{
    const char *const argv[] = {
        "crm_attribute",  "--node",     node,      "--name",
        "standby",        "--lifetime", "forever", on ? "--update" : "--delete",
        on ? "on" : NULL, NULL};
    const char *const until_reboot[] = {"crm_attribute", "--node",   node,
                                        "--name",        "standby",  "--lifetime",
                                        "reboot",        "--delete", NULL};
    const int told = ovnha_cli_tell_pacemaker(work, argv);

    return told == EXIT_OK && !on ? ovnha_cli_tell_pacemaker(work, until_reboot) : told;
}

/* Until nothing of Pacemaker's runs on the node. */
static bool await_stop(struct ovnha_cli_work *work, const char *node)
{
    bool done;

    ovnha_activity_step("Waiting for the resources on %s to stop", node);
    do {
        struct ovnha_cli_cluster now = {0};

        done = ovnha_cli_glance(work, &now);
        for (size_t i = 0; i < now.n_resources; i++) {
            for (size_t on = 0; on < now.resource[i].n_on; on++) {
                done = done && strcmp(now.resource[i].on[on], node) != 0;
            }
        }
        ovnha_cli_cluster_free(&now);
    } while (!done && ovnha_cli_pause(work, LOOK_MS));
    return done;
}

struct departure {
    const char *node;
    bool is_requested; /* Pacemaker was told to put the node in standby */
};

/* `code` is that of the switchover, if there was one. */
static int leave(struct ovnha_cli_work *work, int code, void *aux)
{
    struct departure *departure = aux;
    const char *node = departure->node;

    if (ovnha_cli_interrupted()) {
        return EXIT_UNKNOWN;
    }
    if (code != EXIT_OK && code != EXIT_WARNING) {
        return code;
    }
    departure->is_requested = true;
    const int set = set_standby(work, node, true);

    if (set != EXIT_OK) {
        return set;
    }
    ovnha_cli_tell(work, "%s is in standby: Pacemaker is stopping its resources", node);
    if (!await_stop(work, node)) {
        ovnha_cli_complain(work,
                           "%s is in standby, but resources are still running on it: "
                           "check 'crm_mon -1', or undo with 'ovnha unstandby %s'",
                           node, OVNHA_SHELL(node));
        return ovnha_cli_interrupted() ? EXIT_UNKNOWN : EXIT_WARNING;
    }
    ovnha_cli_tell(work,
                   "all resources on %s have stopped; to return the node to service: "
                   "ovnha unstandby %s",
                   node, OVNHA_SHELL(node));
    return code;
}

/* A script, which cannot answer, gets only the warning. */
static bool accepts_on_terminal(struct ovnha_cli_work *work,
                                const struct ovnha_findings *findings)
{
    return work->cli->dry_run || work->json || !isatty(STDIN_FILENO) ||
           !isatty(STDOUT_FILENO) || ovnha_cli_accepts(work, findings);
}

static const char no_node[] =
    "the cluster has no node '%s': 'crm_mon -1' lists the nodes";

static int turn_on(struct ovnha_cli_work *work, const struct ovnha_cli_cluster *cluster,
                   const char *name)
{
    const struct ovnha_cli_node *node = ovnha_cli_cluster_node(cluster, name);
    struct ovnha_findings findings = {0}, redundancy = {0};

    if (!node) {
        return ovnha_cli_complain(work, no_node, name);
    }
    if (node->standby) {
        ovnha_cli_tell(work, "%s is already in standby", node->name);
        return EXIT_OK;
    }
    ovnha_cli_preflight_shutdown(cluster, node, &findings);
    ovnha_find_strict_hold(&findings, OVNHA_CRITICAL, cluster, node->name);
    ovnha_cli_preflight_redundancy(cluster, node->name, &redundancy);
    const bool fine = ovnha_cli_tell_findings(work, &findings);

    (void)ovnha_cli_tell_findings(work, &redundancy);
    if (work->cli->dry_run) {
        return ovnha_severities[findings.worst].code;
    }
    if (!fine && !work->cli->force) {
        return ovnha_cli_complain(
            work,
            "not done: the preliminary checks failed; fix the errors or use --force");
    }
    if (findings.worst == OVNHA_FINE ? !accepts_on_terminal(work, &redundancy)
                                     : fine && !ovnha_cli_accepts(work, &findings)) {
        return EXIT_CRITICAL;
    }
    struct departure departure = {.node = node->name};
    const struct ovnha_cli_sequel sequel = {leave, &departure};
    const int code = node->role == OVNHA_CLI_PROMOTED
                         ? ovnha_cli_move_away(work, cluster, node->name, &sequel)
                         : leave(work, EXIT_OK, &departure);

    if (!departure.is_requested) {
        ovnha_cli_tell(work, "%s%s was not put in standby",
                       ovnha_cli_interrupted() ? "interrupted: " : "", node->name);
    }
    return code;
}

static bool accepts_preferences(struct ovnha_cli_work *work,
                                const struct ovnha_cli_cluster *cluster, const char *node)
{
    struct ovnha_findings findings = {.n = 0};

    ovnha_find_instance_preferences(&findings, cluster, node);
    (void)ovnha_cli_tell_findings(work, &findings);
    return accepts_on_terminal(work, &findings);
}

static bool await_online(struct ovnha_cli_work *work, const char *name)
{
    bool online = false;

    ovnha_cli_tell(work, "%s is offline: waiting for it to join the cluster", name);
    ovnha_activity_step("Waiting for %s to join the cluster", name);
    while (!online && ovnha_cli_pause(work, BOOT_LOOK_MS)) {
        struct ovnha_cli_cluster now = {0};
        const struct ovnha_cli_node *node =
            ovnha_cli_glance(work, &now) ? ovnha_cli_cluster_node(&now, name) : NULL;

        online = node && node->online;
        ovnha_cli_cluster_free(&now);
    }
    return online;
}

static int turn_off(struct ovnha_cli_work *work, const struct ovnha_cli_cluster *cluster,
                    const char *name)
{
    const struct ovnha_cli_node *node = ovnha_cli_cluster_node(cluster, name);
    char why[300];

    if (!node) {
        return ovnha_cli_complain(work, no_node, name);
    }
    if (node->standby && !accepts_preferences(work, cluster, node->name)) {
        return EXIT_CRITICAL;
    }
    if (work->cli->dry_run) {
        ovnha_cli_tell(work, "%s is %s", node->name,
                       node->standby ? "in standby and would return to service"
                                     : "not in standby");
        return EXIT_OK;
    }
    const int cleaned = ovnha_cli_clean_up_schema_conflict(work, cluster, node->name);
    const int set = cleaned == EXIT_OK ? set_standby(work, node->name, false) : cleaned;

    if (set != EXIT_OK) {
        return set;
    }
    ovnha_cli_tell(work, "%s %s in standby", node->name,
                   node->standby ? "is no longer" : "was not");
    if (!node->online && !await_online(work, node->name)) {
        ovnha_cli_complain(work, "%s is offline: start the cluster services on that node",
                           node->name);
        return ovnha_cli_interrupted() ? EXIT_UNKNOWN : EXIT_WARNING;
    }
    if (!ovnha_cli_await_sync(work, cluster, NULL, &node->name, 1, why)) {
        ovnha_cli_complain(work, "%s: run 'ovnha status' on %s", why, node->name);
        return ovnha_cli_interrupted() ? EXIT_UNKNOWN : EXIT_WARNING;
    }
    ovnha_cli_tell(work, "%s is in sync", node->name);
    return EXIT_OK;
}

int ovnha_cli_maintenance(const struct ovnha_cli *cli)
{
    const bool on = strcmp(cli->operand[0], "on") == 0;
    struct ovnha_cli of_node = *cli;

    if (!on && strcmp(cli->operand[0], "off") != 0) {
        fprintf(stderr, "usage: ovnha maintenance on|off NODE\n");
        return EXIT_UNKNOWN;
    }
    of_node.operand++;
    of_node.n_operands--;
    return on ? ovnha_cli_standby(&of_node) : ovnha_cli_unstandby(&of_node);
}

int ovnha_cli_standby(const struct ovnha_cli *cli)
{
    return ovnha_cli_work_on(cli, turn_on);
}

int ovnha_cli_unstandby(const struct ovnha_cli *cli)
{
    return ovnha_cli_work_after_boot(cli, turn_off);
}
