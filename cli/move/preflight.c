/* SPDX-License-Identifier: Apache-2.0 */
/* Whether the role can be moved, by the state of the cluster, and to which node. */
#include "preflight.h"

#include <stdio.h>
#include <string.h>

#include "cli/view/fencing_doubts.h"
#include "cli/view/judge.h"
#include "cli/view/judge_address.h"
#include "cli/view/judge_synchronous.h"
#include "cli/view/overview.h"
#include "cli/view/own_constraint.h"
#include "cli/view/survival.h"
#include "cli/view/takeover.h"
#include "libovnha/base/shell_word.h"
#include "move.h"

/* From here on, the flushes of a promotion take longer than all the rest of it. */
#define SLOW_MS 500

/*
 * The cluster.
 */

static void check_cluster(const struct ovnha_cli_cluster *cluster,
                          struct ovnha_findings *f)
{
    const struct ovnha_cli_location *other = ovnha_cli_move_of(cluster);

    /* Two at once would each take the other's constraint for a reason to give up. */
    if (other && !other->inactive) {
        ovnha_find_own_constraint(f, OVNHA_CRITICAL, other);
    }
    if (cluster->quorate) {
        ovnha_say(f, OVNHA_FINE, "the cluster has quorum");
    } else {
        ovnha_find_no_quorum(f, cluster);
    }
    if (strcmp(cluster->state, "S_IDLE") == 0) {
        ovnha_say(f, OVNHA_FINE, "Pacemaker is idle");
    } else if (!cluster->state[0]) {
        ovnha_say(f, OVNHA_WARNING, "cannot determine whether Pacemaker is idle");
        ovnha_advise(f, "crmadmin -S %s", OVNHA_SHELL(cluster->dc));
    } else {
        ovnha_say(f, OVNHA_CRITICAL, "a Pacemaker transition is in progress (%s)",
                  cluster->state);
        ovnha_advise(f, "wait for the transition to finish: crm_resource --wait");
    }
    ovnha_find_pending_fencing(f, cluster);
    for (size_t i = 0; i < cluster->n_nodes; i++) {
        const struct ovnha_cli_node *node = &cluster->node[i];

        if (node->unclean) {
            (void)ovnha_find_absence(f, OVNHA_CRITICAL, cluster, node);
        }
        /* A copy there would learn of a move only afterwards. */
        if (cluster->maintenance_mode ||
            (node->maintenance && ovnha_cli_role_runs(node->role))) {
            (void)ovnha_find_unmanaged(
                f, cluster->maintenance_mode ? OVNHA_CRITICAL : OVNHA_WARNING, cluster,
                node);
        }
    }
    if (cluster->mixed_version) {
        ovnha_find_mixed_versions(f);
    }
}

/*
 * Which node.
 */

/* The best of all but `not_this`, and what is to be said of it; "" when there is none,
 * and what is refused of each. */
static const char *choose(const struct ovnha_cli_cluster *cluster, const char *not_this,
                          bool is_leaving, const char *complaint,
                          struct ovnha_findings *f)
{
    const struct ovnha_cli_node *best = NULL;
    struct ovnha_findings of_best = {0}, refused = {0};

    for (size_t i = 0; i < cluster->n_nodes; i++) {
        const struct ovnha_cli_node *node = &cluster->node[i];
        struct ovnha_findings found = {0};

        if (strcmp(node->name, not_this) == 0) {
            continue;
        }
        ovnha_cli_preflight_target(cluster, node, is_leaving ? not_this : NULL, &found);
        if (found.worst == OVNHA_CRITICAL) {
            ovnha_findings_take(&refused, &found, OVNHA_CRITICAL);
        } else if (!best || found.worst < of_best.worst ||
                   (found.worst == of_best.worst &&
                    ovnha_cli_score(node->score) > ovnha_cli_score(best->score))) {
            best = node;
            of_best = found;
        }
    }
    if (!best && !ovnha_findings_include(&refused, OVNHA_FINDING_VIP_HELD)) {
        ovnha_say(f, OVNHA_CRITICAL, "%s", complaint);
    }
    ovnha_findings_take(f, best ? &of_best : &refused, OVNHA_FINE);
    return best ? best->name : "";
}

static const struct ovnha_cli_node *find_active(const struct ovnha_cli_cluster *cluster,
                                                struct ovnha_findings *f)
{
    const struct ovnha_cli_node *active = ovnha_cli_cluster_promoted(cluster);

    if (active) {
        (void)ovnha_find_unmanaged(f, OVNHA_CRITICAL, cluster, active);
        if (active->hold.effect != OVNHA_HOLD_NONE) {
            ovnha_find_hold(f, OVNHA_WARNING, active);
        }
    } else if (!ovnha_find_several_promoted(f, cluster)) {
        ovnha_say(f, OVNHA_CRITICAL, "there is no active node to switch over from");
        ovnha_advise(f, "find the cause: ovnha status");
    }
    return active;
}

/* A move must not make the next failure fatal.  The former active node keeps the data. */
static void check_next_loss(const struct ovnha_cli_cluster *cluster,
                            const struct ovnha_cli_node *from,
                            const struct ovnha_cli_node *to, struct ovnha_findings *f)
{
    const struct ovnha_survival now = ovnha_judge_loss(cluster, NULL, from);
    const struct ovnha_survival then = ovnha_judge_loss(cluster, NULL, to);
    const char *obstacle = ovnha_survival_obstacle(&then);

    if (obstacle && from != to) {
        ovnha_say(f, ovnha_survival_obstacle(&now) ? OVNHA_FINE : OVNHA_WARNING,
                  "no failover would be possible if %s fails: %s", to->name, obstacle);
        ovnha_by_restoring_survival(f, cluster, to, &then);
    }
}

/* Last, because a finding that is added again replaces the earlier one. */
static void offer_manual_promotion(struct ovnha_findings *f)
{
    for (size_t i = 0; i < f->n; i++) {
        struct ovnha_finding *one = &f->finding[i];

        if (one->kind == OVNHA_FINDING_MAINTENANCE_MODE) {
            ovnha_remedy_advise(&one->remedy,
                                "to move the role now, %s; or end maintenance mode",
                                OVNHA_SEE("Manual promotion during maintenance"));
        }
    }
}

void ovnha_cli_preflight(const struct ovnha_cli_cluster *cluster, const char *wanted,
                         struct ovnha_cli_preflight *preflight)
{
    struct ovnha_findings *f = &preflight->findings;
    const struct ovnha_cli_node *target =
        wanted ? ovnha_cli_cluster_node(cluster, wanted) : NULL;

    preflight->from = preflight->to = "";
    memset(f, 0, sizeof *f);
    if (wanted && !target) {
        char names[OVNHA_FINDING_TEXT] = "";

        for (size_t i = 0; i < cluster->n_nodes; i++) {
            const size_t length = strlen(names);

            snprintf(names + length, sizeof names - length, " %s", cluster->node[i].name);
        }
        ovnha_say(f, OVNHA_CRITICAL, "the cluster has no node '%s'", wanted);
        ovnha_advise(f, "specify one of:%.680s", names);
    }
    const struct ovnha_cli_node *active = find_active(cluster, f);

    check_cluster(cluster, f);
    preflight->from = active ? active->name : "";
    if (target) {
        preflight->to = target->name;
        if (target != active) {
            ovnha_cli_preflight_target(cluster, target, NULL, f);
        }
    } else if (!wanted && active) {
        preflight->to =
            choose(cluster, active->name, false, "no other node can be promoted", f);
    }
    if (active && preflight->to[0]) {
        check_next_loss(cluster, active, ovnha_cli_cluster_node(cluster, preflight->to),
                        f);
    }
    offer_manual_promotion(f);
}

static void check_disk(const struct ovnha_overview *overview, const char *name,
                       struct ovnha_findings *f)
{
    const struct ovnha_overview_node *node = ovnha_overview_node(overview, name);

    if (node && node->flush_ms >= SLOW_MS) {
        ovnha_say(f, OVNHA_WARNING,
                  "the disk of %s is slow: a flush takes %.1f s, and writes pause for at "
                  "least five flushes",
                  name, (double)node->flush_ms / 1000);
        ovnha_advise(f, "wait until the disk is fast again, or %s",
                     OVNHA_SEE("Hung or slow disk"));
    }
}

void ovnha_cli_preflight_hosts(const struct ovnha_overview *overview,
                               struct ovnha_cli_preflight *preflight)
{
    check_disk(overview, preflight->from, &preflight->findings);
    check_disk(overview, preflight->to, &preflight->findings);
    ovnha_find_address_conflict(&preflight->findings, OVNHA_WARNING, &overview->cluster);
}

void ovnha_cli_preflight_again(const struct ovnha_cli_cluster *before,
                               const struct ovnha_cli_cluster *now, const char *to,
                               const char *leaving, struct ovnha_findings *f)
{
    struct ovnha_cli_preflight accepted, current;

    ovnha_cli_preflight(before, to, &accepted);
    ovnha_cli_preflight(now, to, &current);
    if (strcmp(accepted.from, current.from) != 0) {
        ovnha_say(f, OVNHA_CRITICAL, "the active node has changed from %s to %s",
                  accepted.from[0] ? accepted.from : "(none)",
                  current.from[0] ? current.from : "(none)");
        ovnha_advise(f, "find the cause: ovnha status");
    }
    if (leaving[0]) {
        ovnha_find_strict_hold(f, OVNHA_CRITICAL, now, leaving);
    }
    for (size_t i = 0; i < current.findings.n; i++) {
        struct ovnha_finding *one = &current.findings.finding[i];

        if (ovnha_findings_contain(&accepted.findings, one)) {
            one->severity = OVNHA_FINE;
        }
    }
    ovnha_findings_take(f, &current.findings, OVNHA_WARNING);
}

const char *ovnha_cli_preflight_successor(const struct ovnha_cli_cluster *cluster,
                                          const char *leaving)
{
    struct ovnha_findings ignored = {0};

    return choose(cluster, leaving, true, "", &ignored);
}

void ovnha_cli_preflight_redundancy(const struct ovnha_cli_cluster *cluster,
                                    const char *node, struct ovnha_findings *f)
{
    const struct ovnha_cli_node *leaving = ovnha_cli_cluster_node(cluster, node);
    size_t n = 0;

    for (size_t i = 0; i < cluster->n_nodes; i++) {
        const struct ovnha_cli_node *other = &cluster->node[i];
        const bool is_fit =
            !ovnha_cli_impediments(cluster, other) && other->path != OVNHA_PATH_LOST;

        n += other != leaving && (other->role == OVNHA_CLI_PROMOTED || is_fit);
    }
    if (n <= 1 && leaving && ovnha_cli_role_runs(leaving->role)) {
        ovnha_say(f, OVNHA_WARNING,
                  "no failover will be possible while %s is stopped: no replica remains "
                  "that can take over",
                  node);
    }
    ovnha_find_fencing_gaps(f, OVNHA_WARNING, cluster);
}

void ovnha_cli_preflight_leave(const struct ovnha_cli_cluster *cluster, const char *node,
                               struct ovnha_findings *f)
{
    const struct ovnha_cli_node *active = ovnha_cli_cluster_promoted(cluster);
    const struct ovnha_cli_node *leaving = ovnha_cli_cluster_node(cluster, node);
    const char *server = active ? active->name : node;
    size_t left = 0;

    check_cluster(cluster, f);
    /* Who serves already, or could: then with all that is to be said of that, and of the
     * node that hands over. */
    if (strcmp(server, node) == 0) {
        char complaint[OVNHA_FINDING_TEXT];

        if (leaving && leaving->role == OVNHA_CLI_PROMOTED) {
            (void)find_active(cluster, f);
        }
        snprintf(complaint, sizeof complaint, "no node other than %s can serve clients",
                 node);
        server = choose(cluster, node, true, complaint, f);
    }
    for (size_t i = 0; i < cluster->n_nodes; i++) {
        const struct ovnha_cli_node *other = &cluster->node[i];

        left += strcmp(other->name, node) != 0 && other->online &&
                ovnha_repl_is_listed(&cluster->record, other->name);
    }
    const struct ovnha_cli_node *remaining = ovnha_cli_cluster_node(cluster, server);
    const bool has_path = remaining && remaining->path == OVNHA_PATH_PRESUMED;

    if (has_path && f->worst != OVNHA_CRITICAL) {
        ovnha_say(f, OVNHA_FINE,
                  "%s can serve clients without %s; remaining nodes in sync: %zu", server,
                  node, left);
    }
}

void ovnha_cli_preflight_choice(const struct ovnha_cli_cluster *cluster,
                                struct ovnha_findings *f)
{
    check_cluster(cluster, f);
    (void)find_active(cluster, f);
    ovnha_say(f, OVNHA_WARNING,
              "clients will not be served until a history is chosen, or the ban is "
              "removed");
    ovnha_advise(f, "on the node whose history you keep");
    ovnha_run(f, OVNHA_ACCEPT_LOSS);
    ovnha_then(f, "then: ovnha clear");
}

void ovnha_cli_preflight_shutdown(const struct ovnha_cli_cluster *cluster,
                                  const struct ovnha_cli_node *node,
                                  struct ovnha_findings *f)
{
    const struct ovnha_survival survival = ovnha_judge_loss(cluster, NULL, node);

    if (survival.quorum[0]) {
        ovnha_say(f, OVNHA_CRITICAL, "a reboot of %s would end the service: %s",
                  node->name, survival.quorum);
        ovnha_advise(f, OVNHA_RESTORE_VOTES);
    }
    ovnha_cli_preflight_leave(cluster, node->name, f);
}
