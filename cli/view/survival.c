/* SPDX-License-Identifier: Apache-2.0 */
/* Decides whether the site would survive the loss of a node. */
#include "survival.h"

#include <stdio.h>
#include <string.h>

#include <ovnha/text.h>

#include <ovnha/role.h>
#include "cluster_parts.h"
#include "fencing.h"
#include "judge.h"
#include "libovnha/base/shell_word.h"
#include "quorum_device.h"
#include "quorum_promotion.h"
#include "takeover.h"

static void append(char why[OVNHA_ERR_SIZE], const char *what)
{
    size_t used = strlen(why);

    if (used > 0) {
        ovnha_text_copy(why + used, OVNHA_ERR_SIZE - used, ", ");
        used = strlen(why);
    }
    ovnha_text_copy(why + used, OVNHA_ERR_SIZE - used, what);
}

/* What the daemons know about a node.  That may be nothing. */
static const struct ovnha_overview_node *find_report(const struct ovnha_overview *o,
                                                     const char *name)
{
    static const struct ovnha_overview_node nothing;
    const struct ovnha_overview_node *report = o ? ovnha_overview_node(o, name) : NULL;

    return report ? report : &nothing;
}

/*
 * Data.
 */

/* A start that is in progress, and the score that follows it, deserve no warning.  The
 * last choice is still promoted, and the daemon knows of more bans. */
static unsigned find_impediments(const struct ovnha_cli_cluster *cluster,
                                 const struct ovnha_cli_node *node,
                                 const struct ovnha_overview_node *report)
{
    const unsigned ignored = ovnha_impediment_if(node->pending_op[0], OVNHA_IS_STOPPED) |
                             ovnha_impediment_if(report->in_cluster, OVNHA_IS_BANNED) |
                             OVNHA_LACKS_SCORE | OVNHA_IS_NOT_READY;
    const bool is_unfit = report->not_ready[0] && ovnha_cli_score(node->score) < 0;

    return ovnha_impediments_reduce(
        (ovnha_cli_impediments(cluster, node) & ~ignored) |
        ovnha_impediment_if(report->banned[0], OVNHA_IS_BANNED) |
        ovnha_impediment_if(report->unverified, OVNHA_IS_OUT_OF_SYNC) |
        ovnha_impediment_if(report->has_lost_path, OVNHA_LACKS_PATH) |
        ovnha_impediment_if(is_unfit, OVNHA_IS_NOT_READY));
}

static void explain(const struct ovnha_cli_cluster *cluster,
                    const struct ovnha_cli_node *node,
                    const struct ovnha_overview_node *report, char why[OVNHA_ERR_SIZE])
{
    const unsigned impediments = find_impediments(cluster, node, report);
    struct ovnha_findings found = {0};

    if (impediments & OVNHA_IS_ABSENT) {
        (void)ovnha_find_absence(&found, OVNHA_WARNING, cluster, node);
    } else if (impediments & OVNHA_IS_UNMANAGED) {
        (void)ovnha_find_unmanaged(&found, OVNHA_WARNING, cluster, node);
    } else if (report->banned[0]) {
        ovnha_find_reported_ban(&found, report, cluster->db->id);
    } else if (impediments & OVNHA_IS_STOPPED) {
        ovnha_find_stopped(&found, OVNHA_WARNING, node->name, cluster->db->id);
    } else if (impediments == OVNHA_LACKS_PATH) {
        ovnha_say(&found, OVNHA_WARNING, "%s %s", node->name,
                  ovnha_impediments_describe(impediments));
    } else {
        ovnha_say(&found, OVNHA_WARNING, "%s could not serve clients", node->name);
    }
    append(why, found.finding[0].text);
}

/* The instance depends on a resource that brings its files, such as a file system. */
static bool follows_storage(const struct ovnha_cli_cluster *cluster)
{
    for (size_t i = 0; i < cluster->n_colocations; i++) {
        const struct ovnha_cli_colocation *colocation = &cluster->colocation[i];

        if (ovnha_cli_score(colocation->score) < OVNHA_CLI_INFINITE) {
            continue;
        }
        if (!ovnha_cli_is_named(cluster->db, colocation->resource)) {
            continue;
        }
        if (strcmp(colocation->role, OVNHA_WORD_PROMOTED) != 0) {
            return true;
        }
    }
    return false;
}

static void judge_data(const struct ovnha_cli_cluster *cluster,
                       const struct ovnha_overview *o, const struct ovnha_cli_node *lost,
                       char why[OVNHA_ERR_SIZE])
{
    const struct ovnha_members *in_sync = &cluster->record.in_sync;
    /* The only instance of a site with shared storage starts on any node. */
    const bool is_single = o && !o->guarded && o->wanted == 1;
    const bool shares_storage = is_single && follows_storage(cluster);
    const unsigned ignored = ovnha_impediment_if(shares_storage, OVNHA_IS_STOPPED);

    for (size_t i = 0; i < cluster->n_nodes; i++) {
        const struct ovnha_cli_node *node = &cluster->node[i];
        const unsigned impediments =
            find_impediments(cluster, node, find_report(o, node->name));

        if (node != lost && (impediments & ~ignored) == 0) {
            return;
        }
    }
    for (size_t i = 0; i < in_sync->n; i++) {
        const char *name = in_sync->member[i].node;
        const struct ovnha_cli_node *node = ovnha_cli_cluster_node(cluster, name);
        char text[OVNHA_ERR_SIZE];

        if (!node) {
            snprintf(text, sizeof text, "%s is not a cluster node", name);
            append(why, text);
        } else if (node != lost) {
            explain(cluster, node, find_report(o, name), why);
        }
    }
    if (!why[0]) {
        append(why, "no other node is in sync");
    }
}

/*
 * Votes.
 */

static bool can_vote(const struct ovnha_cli_cluster *cluster,
                     const struct ovnha_overview *o, const char *name)
{
    const struct ovnha_cli_node *node = ovnha_cli_cluster_node(cluster, name);
    const enum ovnha_heard heard = find_report(o, name)->heard;

    if (heard == OVNHA_HEARD_ABSENT) {
        return false;
    }
    return node ? node->online : heard != OVNHA_HEARD_NOTHING;
}

/* By the rule of libovnha/protocol/majority.h. */
static void judge_voters(const struct ovnha_cli_cluster *cluster,
                         const struct ovnha_overview *o,
                         const struct ovnha_cli_node *lost, char why[OVNHA_ERR_SIZE])
{
    const struct ovnha_voters *voters = &cluster->record.voters;
    char missing[OVNHA_ERR_SIZE] = "";
    size_t left = 0;

    for (size_t i = 0; i < voters->n; i++) {
        const char *name = voters->voter[i].node;

        if (strcmp(name, lost->name) == 0) {
            continue;
        }
        if (can_vote(cluster, o, name)) {
            left++;
        } else {
            append(missing, name);
        }
    }
    if (2 * left < voters->n) {
        snprintf(
            why, OVNHA_ERR_SIZE,
            "only %zu of %zu database nodes would remain, but a promotion needs %zu%s%.360s",
            left, voters->n, (voters->n + 1) / 2, missing[0] ? "; missing: " : "",
            missing);
    }
}

static void by_restoring_voters(struct ovnha_findings *f,
                                const struct ovnha_cli_cluster *cluster)
{
    for (size_t i = 0; i < cluster->record.voters.n; i++) {
        const char *name = cluster->record.voters.voter[i].node;

        if (!ovnha_cli_cluster_node(cluster, name)) {
            ovnha_advise(f, "%s has left the cluster; " OVNHA_AWAIT_VOTER_REMOVAL, name);
            return;
        }
    }
    ovnha_advise(f, "start the missing database nodes; if one is lost permanently");
    ovnha_run(f, OVNHA_REMOVE_NODE, "NODE");
}

/* A node that has stopped cleanly is no voter, but Corosync still expects its vote. */
static void judge_quorum(const struct ovnha_cli_cluster *cluster,
                         const struct ovnha_cli_node *lost, char why[OVNHA_ERR_SIZE])
{
    const char *policy = ovnha_cli_cluster_property(cluster, "no-quorum-policy", "");

    if (strcmp(policy, "ignore") == 0) {
        return;
    }
    if (ovnha_loss_ends_quorum(cluster, lost)) {
        snprintf(why, OVNHA_ERR_SIZE, "quorum needs %u votes, and only %u would remain",
                 lost->votes.needed, ovnha_votes_without(cluster, lost));
    }
}

/*
 * Fencing.
 */

static void judge_fencing(const struct ovnha_cli_node *lost, char why[OVNHA_ERR_SIZE])
{
    static const char *const problems[] = {
        [OVNHA_GAP_DISABLED] = "is disabled",
        [OVNHA_GAP_BANNED] = "is banned from the other nodes",
        [OVNHA_GAP_FAILED] = "has failed",
        [OVNHA_GAP_HEURISTIC] =
            "would report a success without powering it off, which risks a split brain",
        [OVNHA_GAP_STORAGE] = "cuts off only its storage, which risks a split brain"};
    const struct ovnha_cli_fencing_gap *gap = &lost->fencing_gap;

    if (gap->kind == OVNHA_GAP_NO_DEVICE) {
        snprintf(why, OVNHA_ERR_SIZE, "no fencing device covers %s", lost->name);
    } else if (gap->kind == OVNHA_GAP_NO_SBD) {
        snprintf(why, OVNHA_ERR_SIZE,
                 "sbd is not running on %s, so no watchdog would reset that node, "
                 "although Pacemaker would assume so",
                 lost->name);
    } else if (gap->kind != OVNHA_GAP_NONE) {
        snprintf(why, OVNHA_ERR_SIZE, "the fencing device %s for %s %s", gap->device,
                 lost->name, problems[gap->kind]);
    }
}

static void by_restoring_fencing(struct ovnha_findings *f,
                                 const struct ovnha_cli_node *lost)
{
    const char *device = lost->fencing_gap.device;

    switch (lost->fencing_gap.kind) {
    case OVNHA_GAP_DISABLED:
        ovnha_by(f, OVNHA_ENABLE_DEVICE, device);
        break;
    case OVNHA_GAP_BANNED:
        ovnha_advise(
            f,
            "delete the constraint that bans %s; to find it: crm_mon -1 --include=bans",
            device);
        break;
    case OVNHA_GAP_FAILED:
        ovnha_advise(f, "check the device's address and credentials, then");
        ovnha_by(f, OVNHA_CLEAN_UP_DEVICE, device);
        break;
    case OVNHA_GAP_HEURISTIC:
        ovnha_advise(f, "disable it until it shares a fencing level with a real device");
        ovnha_by_pcs(f, "pcs stonith disable %s", device);
        ovnha_by_crm(f, "crm resource stop %s", device);
        break;
    case OVNHA_GAP_STORAGE:
        ovnha_advise(f,
                     "put %s only in fencing levels that also have a device that powers "
                     "%s off; see \"Fencing\" in doc/pacemaker.md",
                     device, lost->name);
        break;
    case OVNHA_GAP_NO_DEVICE:
        ovnha_advise(
            f,
            "create a device with pcmk_host_list=%s; if that node has fencing levels, add the device to one that has no delay; see \"Fencing\" in doc/pacemaker.md",
            OVNHA_SHELL(lost->name));
        break;
    case OVNHA_GAP_NO_SBD:
        /* sbd starts only with Corosync, and Pacemaker does not exit without it. */
        ovnha_run(f, OVNHA_BEGIN_STANDBY, lost->name);
        ovnha_then(f, "on that node: systemctl reboot --force; once it has joined");
        ovnha_run(f, OVNHA_END_STANDBY, lost->name);
        break;
    case OVNHA_GAP_NONE:
        break;
    }
}

/*
 * Together.
 */

struct ovnha_survival ovnha_judge_loss(const struct ovnha_cli_cluster *cluster,
                                       const struct ovnha_overview *overview,
                                       const struct ovnha_cli_node *lost)
{
    struct ovnha_survival survival = {.data = ""};

    if (lost->role == OVNHA_CLI_PROMOTED) {
        judge_data(cluster, overview, lost, survival.data);
        judge_voters(cluster, overview, lost, survival.voters);
    }
    judge_quorum(cluster, lost, survival.quorum);
    judge_fencing(lost, survival.fencing);
    return survival;
}

const char *ovnha_survival_obstacle(const struct ovnha_survival *survival)
{
    const char *const reasons[] = {survival->data, survival->voters, survival->quorum,
                                   survival->fencing};

    for (size_t i = 0; i < sizeof reasons / sizeof reasons[0]; i++) {
        if (reasons[i][0]) {
            return reasons[i];
        }
    }
    return NULL;
}

void ovnha_by_restoring_survival(struct ovnha_findings *f,
                                 const struct ovnha_cli_cluster *cluster,
                                 const struct ovnha_cli_node *lost,
                                 const struct ovnha_survival *survival)
{
    if (survival->data[0]) {
        ovnha_advise(f, "make a replica eligible for promotion; for the state of each "
                        "node: ovnha status --all");
    } else if (survival->voters[0]) {
        by_restoring_voters(f, cluster);
    } else if (survival->quorum[0]) {
        ovnha_advise(f, OVNHA_RESTORE_VOTES);
    } else {
        by_restoring_fencing(f, lost);
    }
}

static void find_fencing_gap(struct ovnha_findings *f, enum ovnha_severity severity,
                             const struct ovnha_cli_node *node)
{
    char why[OVNHA_ERR_SIZE] = "";

    judge_fencing(node, why);
    if (why[0]) {
        ovnha_findings_add(f, severity, OVNHA_FINDING_CANNOT_FENCE, node->name,
                           "if %s fails, it cannot be fenced: %s", node->name, why);
        by_restoring_fencing(f, node);
    }
}

static void find_configured_gaps(struct ovnha_findings *f, enum ovnha_severity severity,
                                 const struct ovnha_cli_cluster *cluster)
{
    for (size_t i = 0; i < ovnha_cli_count_cluster_nodes(cluster); i++) {
        struct ovnha_cli_node node = {.name = cluster->documents->config.node[i].name};

        node.fencing_gap = ovnha_find_fencing_gap(cluster, node.name);
        find_fencing_gap(f, severity, &node);
    }
}

void ovnha_find_fencing_gaps(struct ovnha_findings *f, enum ovnha_severity severity,
                             const struct ovnha_cli_cluster *cluster)
{
    if (!ovnha_cli_has_status(cluster)) {
        find_configured_gaps(f, severity, cluster);
    }
    for (size_t i = 0; i < cluster->n_nodes; i++) {
        if (cluster->node[i].online) {
            find_fencing_gap(f, severity, &cluster->node[i]);
        }
    }
}
