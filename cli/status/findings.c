/* SPDX-License-Identifier: Apache-2.0 */
/* What is wrong, and what to do about it: all of it, the worst first.
 *
 * Critical: clients are not served, or will not be much longer.  A warning: they are, but
 * somebody should look before the next failure.  Not known: nobody could be asked. */
#include "cli/view/lockout.h"
#include "cli/view/overview.h"

#include "cli/view/bundle.h"
#include "cli/view/fencing_doubts.h"
#include "cli/view/fencing_race.h"
#include "cli/view/judge.h"
#include "cli/view/judge_address.h"
#include "cli/view/judge_bundle.h"
#include "cli/view/judge_guard.h"
#include "cli/view/judge_listeners.h"
#include "cli/view/judge_readiness.h"
#include "cli/view/judge_synchronous.h"
#include "cli/view/own_constraint.h"
#include "cli/view/quorum_device.h"
#include "cli/view/relay.h"
#include "cli/view/restore_mark.h"
#include "cli/view/survival.h"
#include "cli/view/waiting.h"
#include "libovnha/base/shell_word.h"

#include <stdio.h>
#include <string.h>
#include "cli/view/pending_restart.h"
#include "cli/view/rollout.h"
#include "advice.h"
#include "histories.h"
#include "outage.h"
#include "overload.h"
#include "rejected.h"
#include "relays.h"
#include "service.h"

/* Nodes that started without their volumes look like nodes that have lost their data. */
#define CHECK_MOUNTS                                                                     \
    "first check that the volumes with the databases and /var/lib/ovnha are mounted"

/* The local daemon should have answered. */
static void find_missing_report(const struct ovnha_overview *o,
                                const struct ovnha_overview_node *self,
                                struct ovnha_findings *f)
{
    if (self && o->helper_absent) {
        ovnha_findings_add(f, OVNHA_WARNING, OVNHA_FINDING_NOT_ASKED, o->self,
                           "the ovnha daemon on %s is not running: %s", o->self,
                           o->helper_trouble);
        ovnha_by_daemon_restart(f, &o->cluster, self->seen);
        return;
    }
    ovnha_findings_add(f, OVNHA_WARNING, OVNHA_FINDING_NOT_ASKED, o->self, "%s",
                       o->helper_trouble);
    ovnha_advise(
        f, "try again; if this lasts a minute, check the log of this node: journalctl "
           "-e -u pacemaker -u 'ovnha-*.scope'");
}

/* An online node with an instance, preferably the active one; or NULL. */
static const struct ovnha_overview_node *find_running(const struct ovnha_overview *o)
{
    const struct ovnha_overview_node *found = NULL;

    for (size_t i = 0; i < o->n_nodes; i++) {
        const struct ovnha_overview_node *node = &o->node[i];

        if (node->seen->online && ovnha_overview_runs(o, node) &&
            (!found || ovnha_overview_is_active(o, node))) {
            found = node;
        }
    }
    return found;
}

/* Less is seen without one of them, which is wrong only where more should be. */
static void judge_sources(const struct ovnha_overview *o, struct ovnha_findings *f)
{
    const struct ovnha_overview_node *self = ovnha_overview_node(o, o->self);
    const struct ovnha_overview_node *other = find_running(o); /* where more is seen */

    if (!o->cluster_known) {
        ovnha_findings_add(f, OVNHA_NOT_KNOWN, OVNHA_FINDING_NO_CLUSTER, "",
                           "the cluster state is unknown: %s", o->cluster_trouble);
        if (!ovnha_by_ending_lockout(f, o, "this node")) {
            ovnha_advise(f, "if Pacemaker is stopped on this node");
            ovnha_run(f, OVNHA_START_CLUSTER);
        }
    }
    if (o->helper_known) {
        return;
    }
    if (!o->cluster_known) {
        ovnha_findings_add(f, OVNHA_NOT_KNOWN, OVNHA_FINDING_NOT_ASKED, "", "%s",
                           o->helper_trouble);
    } else if (!o->guarded) {
        ovnha_findings_add(
            f, OVNHA_FINE, OVNHA_FINDING_NOT_GUARDED, "",
            "only Pacemaker's view is shown: the resource runs without the ovnha daemon "
            "(%s)",
            o->in_bundle ? "bundle" : "guard=no");
    } else if (self && ovnha_overview_runs(o, self) && o->may_ask) {
        find_missing_report(o, self, f);
    } else if (!o->may_ask) {
        ovnha_findings_add(f, OVNHA_FINE, OVNHA_FINDING_NOT_ASKED, "",
                           "only Pacemaker's view is shown: %s", o->helper_trouble);
    } else {
        ovnha_findings_add(
            f, OVNHA_FINE, OVNHA_FINDING_NOT_ASKED, "",
            "only Pacemaker's view is shown: %s is not running on this node",
            o->resource);
        if (other) {
            ovnha_advise(f, "for details, run on %s%s: ovnha status", other->name,
                         ovnha_overview_is_active(o, other) ? ", the active node" : "");
        }
    }
}

static void judge_quorum(const struct ovnha_overview *o, struct ovnha_findings *f)
{
    const char *policy = ovnha_cli_cluster_property(&o->cluster, "no-quorum-policy", "");

    if (!o->cluster.quorate && strcmp(policy, "ignore") == 0) {
        ovnha_findings_add(f, OVNHA_FINE, OVNHA_FINDING_QUORUM_IGNORED, "",
                           "there is no quorum, and no-quorum-policy is ignore: a "
                           "network partition can cause a split brain");
    } else if (!o->cluster.quorate) {
        ovnha_find_no_quorum(f, &o->cluster);
    }
    if (!o->cluster.dc[0]) {
        ovnha_findings_add(f, OVNHA_WARNING, OVNHA_FINDING_NO_DC, "",
                           "Pacemaker has not elected a DC");
        ovnha_by_waiting(
            f, &o->cluster, OVNHA_WAIT_LONG_S, "the election",
            "repair the network (corosync-cfgtool -n), and start Pacemaker everywhere");
        ovnha_run(f, OVNHA_START_CLUSTER, "--all");
    }
    ovnha_find_missing_device_vote(f, &o->cluster);
    ovnha_find_unusable_device_vote(f, o);
    /* Doctor's check raises the note unless a majority protects the writes.  A quorum
     * device is easily mistaken for a replacement. */
    ovnha_find_no_fencing(
        f, ovnha_has_quorum_device(&o->cluster) ? OVNHA_WARNING : OVNHA_FINE,
        &o->cluster);
}

/* A clean stop removes a node from the voters.  Without a voter set, that is unknown. */
static bool may_have_vanished(const struct ovnha_overview *o,
                              const struct ovnha_overview_node *node)
{
    const struct ovnha_cli_node *seen = node->seen;
    const struct ovnha_voters *voters = &o->cluster.record.voters;
    const bool is_voter = voters->n == 0 || ovnha_voters_find(voters, node->name);

    return is_voter && node->in_cluster && !seen->online && !seen->unclean &&
           !seen->pending && !seen->shutdown && !seen->standby && !node->excluded;
}

/* Without fencing, Pacemaker calls a node offline that is only cut off.  If one of two
 * nodes has quorum alone, so may the other.  "no-quorum" has its own warning. */
static void judge_unfenced(const struct ovnha_overview *o, struct ovnha_findings *f)
{
    const char *policy = ovnha_cli_cluster_property(&o->cluster, "no-quorum-policy", "");
    const bool each_has_quorum =
        o->cluster.n_nodes == 2 && !ovnha_has_quorum_device(&o->cluster);
    const bool other_side_can_serve =
        strcmp(policy, "ignore") == 0 ||
        (o->cluster.quorate && (each_has_quorum || strcmp(policy, "freeze") == 0));

    if (!other_side_can_serve ||
        ovnha_cli_cluster_fencing(&o->cluster) != OVNHA_CLI_FENCING_OFF) {
        return;
    }
    for (size_t i = 0; i < o->n_nodes; i++) {
        const char *name = o->node[i].name;

        if (!may_have_vanished(o, &o->node[i])) {
            continue;
        }
        ovnha_findings_add(f, OVNHA_WARNING, OVNHA_FINDING_NOT_FENCED, name,
                           "%s was not fenced and may still be running and accepting "
                           "writes (possible split brain)",
                           name);
        ovnha_advise(f, "run on %s: ovnha status; if it is down, boot the host, then",
                     name);
        ovnha_run(f, OVNHA_START_CLUSTER, name);
    }
}

static bool all_in_sync_are_banned(const struct ovnha_overview *o)
{
    size_t in_sync = 0, banned = 0;

    for (size_t i = 0; i < o->n_nodes; i++) {
        in_sync += o->node[i].in_sync;
        banned += o->node[i].in_sync && o->node[i].banned[0];
    }
    return in_sync > 0 && banned == in_sync;
}

/* Where nobody is promoted, it is why. */
static void judge_bans(const struct ovnha_overview *o, struct ovnha_findings *f)
{
    const char *constraint = ""; /* one that bars a copy in sync */

    for (size_t i = 0; i < o->n_nodes; i++) {
        const struct ovnha_overview_node *node = &o->node[i];

        ovnha_find_reported_ban(f, node, o->resource);
        if (node->in_sync && !ovnha_is_left_behind(constraint) &&
            (!constraint[0] || ovnha_is_left_behind(node->banned))) {
            constraint = node->banned;
        }
    }
    if (!o->cluster.record_known || !all_in_sync_are_banned(o)) {
        return;
    }
    ovnha_findings_add(f,
                       o->cluster_known &&
                               ovnha_cli_cluster_count_promoted(&o->cluster) == 0
                           ? OVNHA_CRITICAL
                           : OVNHA_WARNING,
                       OVNHA_FINDING_ALL_BANNED, "",
                       "constraints ban every in-sync node from promotion");
    ovnha_advise(f, "remove at least one ban");
    ovnha_by(f, OVNHA_DELETE_CONSTRAINT, constraint);
}

/* Whether the node's daemon has answered, or Pacemaker runs there. */
static bool is_up(const struct ovnha_overview *o, const char *name)
{
    const struct ovnha_overview_node *node = ovnha_overview_node(o, name);

    return node && (node->heard == OVNHA_HEARD_ALL || node->seen->online);
}

static bool has_failed_instance(const struct ovnha_overview_node *node)
{
    for (size_t i = 0; i < node->n_dbs; i++) {
        if (!node->db[i].answered) {
            return true;
        }
    }
    return node->heard != OVNHA_HEARD_ALL;
}

/* Adds the last step, which advice.h replaces if no node would accept the loss. */
static void by_accepting_loss(struct ovnha_findings *f, const char *condition)
{
    ovnha_then(f, "%s", condition);
    ovnha_run(f, OVNHA_ACCEPT_LOSS);
}

/* Returns false if nothing is known that keeps this running node from being promoted. */
static bool advise_on_awaited(const struct ovnha_overview *o,
                              const struct ovnha_overview_node *node,
                              struct ovnha_findings *f)
{
    if (node->banned[0]) {
        ovnha_advise(f, "remove the ban of %s, which may have the latest writes",
                     node->name);
        ovnha_by(f, OVNHA_DELETE_CONSTRAINT, node->banned);
        return true;
    }
    if (node->seen->standby) {
        ovnha_advise(f, "end the standby");
        ovnha_run(f, OVNHA_END_STANDBY, node->name);
    } else if (has_failed_instance(node)) {
        ovnha_by_waiting_since(f, &o->cluster, ovnha_promotion_progress_at(o),
                               OVNHA_WAIT_LONG_S, "the recovery of the instance",
                               "fix its failure on %s (crm_mon -1 -rf), and run",
                               node->name);
        ovnha_run(f, OVNHA_CLEAN_UP, o->resource);
    } else {
        return false;
    }
    by_accepting_loss(f, "to continue without its writes");
    return true;
}

static void advise_on_running(const struct ovnha_overview *o, struct ovnha_findings *f)
{
    for (size_t i = 0; i < o->n_nodes; i++) {
        if (ovnha_overview_awaits(o, o->node[i].name) &&
            advise_on_awaited(o, &o->node[i], f)) {
            return;
        }
    }
    ovnha_advise(f, "all nodes that the promotion waits for are running; " CHECK_MOUNTS);
    by_accepting_loss(f, "if they are");
}

static void advise_on_promotion(const struct ovnha_overview *o, enum ovnha_reason code,
                                const struct ovnha_cli_failure *failure,
                                struct ovnha_findings *f)
{
    const char *absent[OVNHA_NODES_MAX + 1] = {};
    size_t n_absent = 0;
    const struct ovnha_members *listed = &o->cluster.record.in_sync;
    /* A node that has withdrawn or stopped awaits nobody, but needs the writes. */
    const bool needs_listed =
        o->n_awaited == 0 && !ovnha_has_candidate(o) &&
        (code == OVNHA_REASON_MAY_LACK_WRITES || code == OVNHA_REASON_DIVERGED ||
         !(failure || find_running(o)));

    for (size_t i = 0; i < (needs_listed ? listed->n : o->n_awaited); i++) {
        const char *name = needs_listed ? listed->member[i].node : o->awaited[i];

        if (!is_up(o, name)) {
            absent[n_absent++] = name;
        }
    }
    if (n_absent > 0) {
        ovnha_remedy_add_action(OVNHA_LAST_REMEDY(f), OVNHA_START_CLUSTER, absent);
        ovnha_then(f, OVNHA_IF_UNREACHABLE);
        by_accepting_loss(f, n_absent > 1 ? "if the nodes are lost permanently"
                                          : "if the node is lost permanently");
    } else if (o->n_awaited > 0) {
        advise_on_running(o, f);
    } else if (code == OVNHA_REASON_SPLIT_BRAIN) {
        by_accepting_loss(f, "to compare the nodes and choose the data to keep");
    } else if (ovnha_reason_command(code) == OVNHA_BY_ACCEPT_LOSS) {
        ovnha_advise(f, CHECK_MOUNTS);
        by_accepting_loss(f, "to compare the databases of all nodes");
    } else if (failure) {
        ovnha_by_recovery(f, &o->cluster, failure);
    } else if (!o->helper_known && o->guarded && find_running(o)) {
        ovnha_advise(f, "for the reason, run as root on %s: ovnha status",
                     find_running(o)->name);
    } else {
        ovnha_by_waiting_since(
            f, &o->cluster, ovnha_promotion_progress_at(o), OVNHA_WAIT_S, "the promotion",
            "fix what 'ovnha doctor' and 'crm_mon -1 -Arf' show, and run");
        ovnha_run(f, OVNHA_CLEAN_UP, o->resource);
    }
}

/* What is known of the cause is in the same sentence. */
static void say_nobody(const struct ovnha_overview *o, struct ovnha_findings *f)
{
    const enum ovnha_finding_kind kind = OVNHA_FINDING_NOBODY_PROMOTED;
    const struct ovnha_cli_failure *failure = NULL; /* of a start or a promotion */

    for (size_t i = 0; i < o->cluster.n_failures && !failure; i++) {
        const struct ovnha_cli_failure *one = &o->cluster.failure[i];

        if (strcmp(one->resource, o->resource) == 0 &&
            (strcmp(one->task, "start") == 0 || strcmp(one->task, "promote") == 0)) {
            failure = one;
        }
    }
    const char *node = o->self, *reason = o->reason;
    enum ovnha_reason code = o->reason_code;

    /* The reason of a held node says nothing about the site. */
    if (code == OVNHA_REASON_OTHER_HISTORY || code == OVNHA_REASON_HISTORIES_DIFFER) {
        reason = "";
        code = OVNHA_REASON_NONE;
    }
    /* Why the only in-sync node is refused says more than that this one is not in sync.
     */
    for (size_t i = 0; i < o->n_nodes && code == OVNHA_REASON_NOT_IN_SYNC; i++) {
        if (o->cluster.record.in_sync.n == 1 &&
            ovnha_repl_is_listed(&o->cluster.record, o->node[i].name) &&
            ovnha_reason_command(o->node[i].reason_code) == OVNHA_BY_ACCEPT_LOSS) {
            node = o->node[i].name;
            reason = o->node[i].reason;
            code = o->node[i].reason_code;
        }
    }
    if (reason[0]) {
        ovnha_findings_add(f, OVNHA_CRITICAL, kind, "", "no node is promoted: %s%s %s",
                           node, ovnha_reason_lacks_subject(code) ? "" : ":", reason);
    } else if (failure) {
        ovnha_findings_add(f, OVNHA_CRITICAL, kind, "",
                           "no node is promoted: %s failed on %s: %s", failure->task,
                           failure->node, failure->reason);
    } else {
        ovnha_findings_add(f, OVNHA_CRITICAL, kind, "", "no node is promoted");
    }
    advise_on_promotion(o, code, failure, f);
}

static void judge_roles(const struct ovnha_overview *o, struct ovnha_findings *f)
{
    const size_t n = ovnha_cli_cluster_count_promoted(&o->cluster);
    const char *target_role = ovnha_cli_meta(o->cluster.db, "target-role");
    int64_t running = 0, hosts = 0;
    bool changing = false, moving = false;

    for (size_t i = 0; i < o->n_nodes; i++) {
        const struct ovnha_cli_node *seen = o->node[i].seen;

        running += ovnha_overview_runs(o, &o->node[i]);
        hosts += seen->online && !seen->pending && !seen->standby;
        changing = changing || (seen->online && seen->pending_op[0]);
        moving = moving || (seen->online && (strcmp(seen->pending_op, "Promoting") == 0 ||
                                             strcmp(seen->pending_op, "Demoting") == 0));
    }
    ovnha_find_promoted_max(f, &o->cluster);
    (void)ovnha_find_several_promoted(f, &o->cluster);
    if (n == 0 && moving) {
        ovnha_findings_add(
            f, OVNHA_CRITICAL, OVNHA_FINDING_ROLE_MOVES, "",
            "no node is promoted yet: a Pacemaker transition is in progress");
        ovnha_by_waiting_since(
            f, &o->cluster, ovnha_promotion_progress_at(o), OVNHA_WAIT_LONG_S,
            "the end of the transition",
            "relieve the disk or the CPUs of the node that has the pending action (crm_mon -1)");
    } else if (n == 0 && ovnha_cli_bars_promotion(target_role)) {
        ovnha_findings_add(f, OVNHA_CRITICAL, OVNHA_FINDING_TARGET_ROLE, "",
                           "no node is promoted: target-role=%s is set for %s",
                           target_role, o->top);
        ovnha_advise(f, "to enable the resource");
        ovnha_by(f, OVNHA_ENABLE, o->top);
    } else if (o->holder_untracked && (n == 0 || !o->holder_serves)) {
        ovnha_findings_add(
            f, OVNHA_CRITICAL, OVNHA_FINDING_NOBODY_PROMOTED, "",
            "no node is promoted: %s may still accept writes outside the cluster",
            o->cluster.record.active);
        ovnha_advise(f,
                     "start the cluster on %s, after adding that node again if it was "
                     "removed; or stop its clients and power it off",
                     o->cluster.record.active);
    } else if (ovnha_histories_are_undecided(o)) {
        return; /* that has its own finding */
    } else if (n == 0 && (!all_in_sync_are_banned(o) || o->n_awaited > 0)) {
        say_nobody(o, f);
    }
    /* As many as there are hosts for: what is wrong with the others is said of them. */
    if (o->in_bundle && !changing && running < o->wanted && running < hosts) {
        ovnha_findings_add(f, OVNHA_WARNING, OVNHA_FINDING_STOPPED, "",
                           "%s runs in %lld of %lld container%s", o->resource,
                           (long long)running, (long long)o->wanted,
                           o->wanted == 1 ? "" : "s");
        ovnha_advise(f, "to find the cause: crm_mon -1 -rf");
    }
}

/* Pacemaker neither starts nor moves the virtual IP in maintenance mode. */
static void by_manual_vip_move(const struct ovnha_overview *o, const char *promoted,
                               struct ovnha_findings *f)
{
    const char *vip = OVNHA_SHELL(o->vip);

    if (o->vip_node[0]) {
        ovnha_advise(
            f,
            "to restore service now, run on %s: crm_resource --resource %s --force-stop; then on %s: crm_resource --resource %s --force-start; then",
            o->vip_node, vip, promoted, vip);
        ovnha_run(f, OVNHA_REFRESH, o->vip);
    } else {
        ovnha_advise(
            f,
            "to restore service now, run on %s: crm_resource --resource %s --force-start; then",
            promoted, vip);
        /* A refresh waits a minute for a node whose Pacemaker is stopped. */
        ovnha_run(f, OVNHA_REFRESH, o->vip, "--node", promoted);
    }
    ovnha_then(f, "or end maintenance mode");
    ovnha_by(f, OVNHA_SET_PROPERTY, "maintenance-mode", "false");
}

static void judge_vip(const struct ovnha_overview *o, struct ovnha_findings *f)
{
    const struct ovnha_cli_node *promoted = ovnha_cli_cluster_promoted(&o->cluster);

    /* Pacemaker does not see the address of a node that serves outside the cluster. */
    if (!o->vip[0] || !promoted ||
        (!o->vip_node[0] && !promoted->online && !promoted->unclean)) {
        return;
    }
    if (!o->vip_node[0]) {
        ovnha_findings_add(f, OVNHA_CRITICAL, OVNHA_FINDING_VIP_DOWN, "",
                           "the virtual IP %s is not running on any node: clients are "
                           "not served",
                           o->vip_address);
        ovnha_advise(f, "to find out why resource %s is stopped: crm_mon -1 -rf", o->vip);
    } else if (strcmp(o->vip_node, promoted->name) != 0) {
        ovnha_findings_add(f, OVNHA_CRITICAL, OVNHA_FINDING_VIP_ELSEWHERE, o->vip_node,
                           "the virtual IP %s is on %s, but %s is promoted: clients are "
                           "not served",
                           o->vip_address, o->vip_node, promoted->name);
        ovnha_by_vip_elsewhere(f, &o->cluster, o->vip, o->vip_node);
    } else {
        return;
    }
    ovnha_by_lifting_hold(f, promoted);
    if (o->cluster.maintenance_mode && promoted->online) {
        by_manual_vip_move(o, promoted->name, f);
    }
}

static void judge_carriers(const struct ovnha_overview *o, struct ovnha_findings *f)
{
    for (size_t i = 0; i < o->n_nodes; i++) {
        const struct ovnha_overview_node *node = &o->node[i];

        if (node->down_interface[0]) {
            ovnha_findings_add(
                f, node->serving ? OVNHA_CRITICAL : OVNHA_WARNING,
                OVNHA_FINDING_NO_CARRIER, node->name,
                "%s on %s, the interface of the virtual IP, has no carrier: %s",
                node->down_interface, node->name,
                node->serving ? "clients are not served"
                              : "clients could not reach this node");
            ovnha_advise(f, "check the cable and the switch port; on %s: ip link show %s",
                         node->name, OVNHA_SHELL(node->down_interface));
        }
    }
}

static void judge_record(const struct ovnha_overview *o, struct ovnha_findings *f)
{
    const struct ovnha_repl_state *record = &o->cluster.record;

    if (!o->cluster.record_known || ovnha_histories_are_undecided(o)) {
        return;
    }
    if (!record->generation.uuid[0]) {
        ovnha_findings_add(f, OVNHA_WARNING, OVNHA_FINDING_NO_GENERATION, "",
                           "no node has been promoted since the resource was created");
    } else if (record->in_sync.n == 0) {
        ovnha_findings_add(f, OVNHA_CRITICAL, OVNHA_FINDING_NONE_IN_SYNC, "",
                           "no node is in sync: none is known to have the latest data");
        by_accepting_loss(f, "to compare the databases of all nodes");
    } else if (record->in_sync.n == 1) {
        ovnha_findings_add(f, OVNHA_WARNING, OVNHA_FINDING_ONE_IN_SYNC, "",
                           "only %s is in sync: no failover is possible",
                           record->in_sync.member[0].node);
        ovnha_advise(f, "restore a replica, or add a node to the cluster");
    }
}

/*
 * Whether the next failure would be survived.
 */

static bool lacks_successor_evidently(const struct ovnha_overview *o)
{
    size_t n_in_sync = 0;

    for (size_t i = 0; i < o->n_nodes; i++) {
        n_in_sync += o->node[i].in_sync && o->node[i].seen->role != OVNHA_CLI_PROMOTED;
    }
    return !o->cluster.record_known || n_in_sync == 0 || o->cluster.maintenance_mode ||
           all_in_sync_are_banned(o);
}

static void say_no_successor(const struct ovnha_overview *o,
                             const struct ovnha_cli_node *node,
                             const struct ovnha_survival *survival,
                             struct ovnha_findings *f)
{
    ovnha_findings_add(f, OVNHA_WARNING, OVNHA_FINDING_NO_SUCCESSOR, "",
                       "no failover is possible if %s fails: %.200s", node->name,
                       ovnha_survival_obstacle(survival));
    ovnha_by_restoring_survival(f, &o->cluster, node, survival);
}

/* Returns false if the loss would be survived.  Some obstacles have their own findings.
 */
static bool find_fatal_loss(const struct ovnha_overview *o,
                            const struct ovnha_cli_node *node, struct ovnha_findings *f)
{
    const struct ovnha_survival survival = ovnha_judge_loss(&o->cluster, o, node);
    const char *obstacle = ovnha_survival_obstacle(&survival);

    if (!obstacle || obstacle == survival.fencing) {
        return false;
    }
    if (obstacle != survival.data || !lacks_successor_evidently(o)) {
        say_no_successor(o, node, &survival, f);
    }
    return true;
}

/* The status is never OK without a successor, even if the cause is only a note. */
static void require_successor(const struct ovnha_overview *o, struct ovnha_findings *f)
{
    const struct ovnha_cli_node *active = ovnha_cli_cluster_promoted(&o->cluster);

    if (!active || f->worst != OVNHA_FINE) {
        return;
    }
    const struct ovnha_survival survival = ovnha_judge_loss(&o->cluster, o, active);

    if (ovnha_survival_obstacle(&survival)) {
        say_no_successor(o, active, &survival, f);
    }
}

static void judge_survival(const struct ovnha_overview *o, struct ovnha_findings *f)
{
    const struct ovnha_cli_node *active = ovnha_cli_cluster_promoted(&o->cluster);

    if (!o->cluster_known || !active) {
        return;
    }
    bool has_found = find_fatal_loss(o, active, f);

    for (size_t i = 0; i < o->cluster.n_nodes && !has_found; i++) {
        has_found = find_fatal_loss(o, &o->cluster.node[i], f);
    }
    ovnha_find_fencing_gaps(f, OVNHA_WARNING, &o->cluster);
    ovnha_find_fencing_doubts(f, &o->cluster);
    ovnha_find_close_race(f, &o->cluster);
    ovnha_find_pending_fencing(f, &o->cluster);
}

/* Pacemaker keeps the entry until a cleanup, so the resource may have recovered. */
static void judge_services(const struct ovnha_overview *o, struct ovnha_findings *f)
{
    for (size_t i = 0; i < o->n_service_failures; i++) {
        const struct ovnha_cli_failure *one = &o->service_failure[i];
        const char *id = one->replica ? one->replica : one->resource;

        if (ovnha_cli_is_cut_off(&o->cluster, one->resource, one->node)) {
            continue; /* that has its own finding, and a cleanup would not help */
        }
        if (one->is_degraded) {
            ovnha_find_degraded(f, OVNHA_FINDING_RECORDED_FAILURE, one);
            continue;
        }
        ovnha_findings_add(f, OVNHA_WARNING, OVNHA_FINDING_RECORDED_FAILURE, one->node,
                           "Pacemaker recorded a failed %s of %s on %s (%s): %s",
                           one->task, id, one->node, one->when, one->reason);
        ovnha_by_cleanup(f,
                         ovnha_cli_is_connection_failure(one)
                             ? "clearing this entry can restart the container, so do it "
                               "while that node is a replica"
                             : "fix the cause if it persists, then clear the entry",
                         id, one->in_bundle, one->guest);
    }
}

/*
 * All of it.
 */

void ovnha_overview_judge(const struct ovnha_overview *o, struct ovnha_findings *f)
{
    memset(f, 0, sizeof *f);
    judge_sources(o, f);
    if (o->cluster_known) {
        judge_unfenced(o, f);
        judge_quorum(o, f);
    }
    ovnha_find_other_histories(o, f);
    judge_bans(o, f);
    if (o->cluster_known) {
        judge_roles(o, f);
        judge_vip(o, f);
        ovnha_find_holds(f, &o->cluster);
        ovnha_find_address_conflict(f, OVNHA_CRITICAL, &o->cluster);
        ovnha_find_unguarded(f, &o->cluster);
        ovnha_find_stopped_proxies(f, &o->cluster);
    }
    judge_carriers(o, f);
    ovnha_find_unserved_clients(f, o);
    judge_record(o, f);
    judge_survival(o, f);
    ovnha_find_synchronous_state(f, o);
    ovnha_find_synchronous_mistakes(f, o);
    ovnha_find_container_defects(f, o);
    for (size_t i = 0; i < o->n_nodes; i++) {
        ovnha_overview_judge_node(o, &o->node[i], f);
        ovnha_explain_overload(&o->node[i], f);
    }
    ovnha_find_listener_mismatches(f, o);
    for (size_t i = 0; i < o->cluster.n_failures; i++) {
        ovnha_find_failed_action(f, &o->cluster, &o->cluster.failure[i]);
    }
    ovnha_find_lost_relays(f, o);
    ovnha_find_service_tls_trouble(f, &o->cluster);
    judge_services(o, f);
    ovnha_find_rejected_parameters(f, &o->cluster);
    ovnha_find_unfinished_rollout(f, &o->cluster);
    ovnha_find_pending_restarts(f, o);
    ovnha_find_replaced_programs(f, &o->cluster);
    ovnha_find_unfinished_restore(f, o);
    ovnha_find_unfinished_commands(f, &o->cluster);
    require_successor(o, f);
    ovnha_advise_on_outages(o, f);
    ovnha_check_advice(o, f);
    ovnha_findings_sort(f);
}
