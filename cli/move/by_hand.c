/* SPDX-License-Identifier: Apache-2.0 */
/* ovnha promote and ovnha demote: by hand, through Pacemaker.
 *
 * demote bars a node from the role, as `crm_resource --ban --promoted` does, and that
 * lasts until promote: whoever else may takes over, or nobody.  promote lifts such bans,
 * and a target-role that bars everybody, and forgets failures; where nobody is the
 * active, it waits until somebody is.  Neither moves the role to a node of choice while
 * another has it: that is a switchover. */

#include <stdio.h>
#include <string.h>

#include "cli/base/progress.h"
#include "cli/view/bundle.h"
#include "cli/view/judge.h"
#include "cleanup.h"
#include "constraint.h"
#include "libovnha/base/shell_word.h"
#include "move.h"
#include "mover.h"
#include "not_ready.h"

#define LOOK_MS 300

/* Until Pacemaker has settled with somebody promoted, or with anyone but `not_this`; its
 * name in `active`, "" for nobody. */
static bool await_role(struct ovnha_cli_work *work, const char *not_this,
                       char active[OVNHA_NODE_SIZE])
{
    bool done = false;

    do {
        struct ovnha_cli_cluster now;

        if (ovnha_cli_look_when_idle(work, &now)) {
            const struct ovnha_cli_node *promoted = ovnha_cli_cluster_promoted(&now);

            snprintf(active, OVNHA_NODE_SIZE, "%s", promoted ? promoted->name : "");
            done = strcmp(now.state, "S_IDLE") == 0 &&
                   (not_this ? strcmp(active, not_this) != 0 : active[0] != '\0');
        }
        ovnha_cli_cluster_free(&now);
    } while (!done && ovnha_cli_pause(work, LOOK_MS));
    return done;
}

/*
 * demote
 */

/* Returns an exit code. */
static int ban(struct ovnha_cli_work *work, const struct ovnha_cli_cluster *cluster,
               const char *node)
{
    char xml[OVNHA_CLI_MOVE_XML_SIZE];
    const char *top = ovnha_cli_top_of(cluster->db);
    const char *const of_clone[] = {"crm_resource", "--ban",  "--promoted", "--resource",
                                    top,            "--node", node,         NULL};

    if (!ovnha_cli_in_bundle(cluster)) {
        return ovnha_cli_tell_pacemaker(work, of_clone);
    }
    return ovnha_cli_put_ban(work, node,
                             ovnha_cli_guest_ban_xml(cluster, node, xml) ? xml : NULL);
}

static int demote(struct ovnha_cli_work *work, const struct ovnha_cli_cluster *cluster,
                  const char *wanted)
{
    const struct ovnha_cli_node *node = ovnha_cli_cluster_promoted(cluster);
    struct ovnha_findings findings = {0};
    char active[OVNHA_NODE_SIZE] = "", statement[2 * OVNHA_NODE_SIZE + 160];

    if (!node) {
        return ovnha_cli_complain(work, "not done: there is no active node to demote");
    }
    if (wanted && strcmp(node->name, wanted) != 0) {
        return ovnha_cli_complain(work, "not done: the active node is %s, not %s",
                                  node->name, wanted);
    }
    ovnha_cli_preflight_leave(cluster, node->name, &findings);
    const bool served = findings.worst != OVNHA_CRITICAL;
    const bool is_for_choice = !served && work->cli->force &&
                               !ovnha_cli_preflight_successor(cluster, node->name)[0] &&
                               ovnha_holds_other_history(cluster->db->id);

    if (is_for_choice) {
        findings = (struct ovnha_findings){0};
        ovnha_cli_preflight_choice(cluster, &findings);
    }
    (void)ovnha_cli_tell_findings(work, &findings);
    if (!served && !work->cli->force) {
        return ovnha_cli_complain(
            work,
            "not done: the preliminary checks failed; fix the errors or use --force");
    }
    snprintf(statement, sizeof statement,
             "%s will be demoted and banned from promotion until 'ovnha clear %s', and %s",
             node->name, OVNHA_SHELL(node->name),
             served ? "another node will take over"
                    : "the databases may be left WITHOUT AN ACTIVE NODE");
    if (!ovnha_cli_confirm(work, statement)) {
        return EXIT_CRITICAL;
    }
    /* Pacemaker chooses the successor, so each candidate counts as a target. */
    for (size_t i = 0; i < cluster->record.in_sync.n; i++) {
        const char *to = cluster->record.in_sync.member[i].node;

        if (strcmp(to, node->name) != 0 && ovnha_lacks_log(cluster->db->id, to) &&
            ovnha_cli_verify_target(work, cluster->db->id, to) != EXIT_OK) {
            return ovnha_cli_interrupted() ? EXIT_UNKNOWN : EXIT_CRITICAL;
        }
    }
    const int told = ban(work, cluster, node->name);

    if (told != EXIT_OK) {
        return told;
    }
    ovnha_cli_tell(work, "%s is banned from promotion; to remove the ban: ovnha clear %s",
                   node->name, OVNHA_SHELL(node->name));
    ovnha_activity_step("Waiting for Pacemaker to demote %s", node->name);
    if (!await_role(work, node->name, active)) {
        ovnha_cli_complain(work,
                           "Pacemaker has not finished the demotion: check 'crm_mon -1'");
        return ovnha_cli_interrupted() ? EXIT_UNKNOWN : EXIT_WARNING;
    }
    if (!active[0]) {
        ovnha_cli_tell(work, "there is no active node");
        return is_for_choice ? EXIT_OK : EXIT_WARNING;
    }
    ovnha_cli_tell(work, "%s is the active node", active);
    return EXIT_OK;
}

/*
 * promote
 */

static int clear_bans(struct ovnha_cli_work *work, const struct ovnha_cli_resource *db,
                      const char *node)
{
    const char *const argv[] = {
        "crm_resource",         "--clear", "--resource", ovnha_cli_top_of(db),
        node ? "--node" : NULL, node,      NULL};

    return ovnha_cli_tell_pacemaker(work, argv);
}

/* Bans and failures; an exit code. */
static int lift(struct ovnha_cli_work *work, const struct ovnha_cli_cluster *cluster,
                const char *node)
{
    const char *guest = node ? ovnha_cli_name_in_rules(cluster, node) : NULL;
    int told = clear_bans(work, cluster->db, node);

    if (told == EXIT_OK && node && strcmp(guest, node) != 0) {
        told = clear_bans(work, cluster->db, guest);
    }
    if (told == EXIT_OK) {
        told = ovnha_cli_clean_up(work, cluster, node);
    }
    if (told == EXIT_OK) {
        ovnha_cli_tell(work, "cleared the bans and recorded failures on %s",
                       node ? node : "all nodes");
    }
    return told;
}

/* A target-role that somebody has left would keep Pacemaker from promoting anybody; an
 * exit code. */
static int lift_target_role(struct ovnha_cli_work *work, const char *resource,
                            const struct ovnha_cli_pairs *meta)
{
    const char *role = ovnha_cli_pairs_get(meta, "target-role");
    const char *const argv[] = {"crm_resource",       "--resource",  resource, "--meta",
                                "--delete-parameter", "target-role", NULL};

    if (!ovnha_cli_bars_promotion(role)) {
        return EXIT_OK;
    }
    const int told = ovnha_cli_tell_pacemaker(work, argv);

    if (told == EXIT_OK) {
        ovnha_cli_tell(work, "removed target-role=%s from %s", role, resource);
    }
    return told;
}

/* An administrator may have disabled the resource to replace its files, and may want only
 * to clear a failure.  Servers that start then would load a part of those files. */
static bool may_enable(struct ovnha_cli_work *work, const struct ovnha_cli_resource *db)
{
    const char *role = ovnha_cli_pairs_get(&db->meta, "target-role");
    const char *resource = db->id;
    char statement[2 * OVNHA_NODE_SIZE + 160];

    if (!ovnha_cli_bars_promotion(role)) {
        role = ovnha_cli_pairs_get(&db->top_meta, "target-role");
        resource = db->top;
    }
    if (!ovnha_cli_bars_promotion(role)) {
        return true;
    }
    snprintf(statement, sizeof statement,
             "%s has target-role=%s, which will be removed, so the databases will start and "
             "serve clients",
             resource, role);
    return ovnha_cli_confirm(work, statement);
}

/* Of nodes that could all be promoted, this one is to be. */
static int promote_node(struct ovnha_cli_work *work, const char *name)
{
    struct ovnha_cli_cluster cluster;
    struct ovnha_findings findings = {0};
    int code = EXIT_UNKNOWN;

    ovnha_activity_step("Waiting for Pacemaker to become idle");
    if (ovnha_cli_look_when_idle(work, &cluster)) {
        const struct ovnha_cli_node *node = ovnha_cli_cluster_node(&cluster, name);
        const struct ovnha_cli_node *active = ovnha_cli_cluster_promoted(&cluster);

        code = EXIT_CRITICAL;
        if (node && node->role == OVNHA_CLI_PROMOTED) {
            ovnha_cli_tell(work, "%s is the active node", name);
            code = EXIT_OK;
        } else if (node && active) {
            ovnha_cli_tell(work,
                           "%s remains the active node; to move the active role: ovnha "
                           "switchover %s",
                           active->name, OVNHA_SHELL(name));
            code = EXIT_OK;
        } else if (node) {
            ovnha_cli_preflight_target(&cluster, node, NULL, &findings);
            ovnha_cli_tell_findings(work, &findings);
            code = ovnha_cli_accepts(work, &findings)
                       ? ovnha_cli_move(work, &cluster, name)
                       : EXIT_CRITICAL;
        }
    }
    ovnha_cli_cluster_free(&cluster);
    return code;
}

static int promote(struct ovnha_cli_work *work, const struct ovnha_cli_cluster *cluster,
                   const char *wanted)
{
    const struct ovnha_cli_resource *db = cluster->db;
    struct ovnha_findings findings = {0};
    char active[OVNHA_NODE_SIZE] = "";

    if (wanted && !ovnha_cli_cluster_node(cluster, wanted)) {
        return ovnha_cli_complain(
            work, "the cluster has no node '%s': 'crm_mon -1' lists the nodes", wanted);
    }
    if (cluster->maintenance_mode) {
        (void)ovnha_find_unmanaged(&findings, OVNHA_CRITICAL, cluster, NULL);
        ovnha_cli_tell_findings(work, &findings);
        (void)ovnha_cli_accepts(work, &findings);
        return EXIT_CRITICAL;
    }
    if (!may_enable(work, db)) {
        return EXIT_CRITICAL;
    }
    int lifted = lift_target_role(work, db->id, &db->meta);

    if (lifted == EXIT_OK && db->top[0]) {
        lifted = lift_target_role(work, db->top, &db->top_meta);
    }
    if (lifted == EXIT_OK) {
        lifted = lift(work, cluster, wanted);
    }
    if (lifted != EXIT_OK || wanted) {
        return lifted == EXIT_OK ? promote_node(work, wanted) : lifted;
    }
    ovnha_activity_step("Waiting for Pacemaker to promote a node");
    if (await_role(work, NULL, active)) {
        ovnha_cli_tell(work, "%s is the active node", active);
        return EXIT_OK;
    }
    ovnha_cli_complain(work,
                       "no node has been promoted: run 'ovnha status' for the cause");
    return ovnha_cli_interrupted() ? EXIT_UNKNOWN : EXIT_CRITICAL;
}

int ovnha_cli_clear(const struct ovnha_cli *cli)
{
    return ovnha_cli_work_on(cli, promote);
}

int ovnha_cli_ban(const struct ovnha_cli *cli)
{
    return ovnha_cli_work_on(cli, demote);
}
