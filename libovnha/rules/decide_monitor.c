/* SPDX-License-Identifier: Apache-2.0 */
/* What a monitor reports, and what it puts right. */
#include "decisions.h"

#include <string.h>

#include <ovnha/condition.h>
#include <ovnha/convert.h>
#include <ovnha/eligibility.h>
#include <ovnha/northd.h>
#include <ovnha/source.h>

#include "busy_rule.h"

/* The helper publishes for a guarded copy; it is only revived here, also when it runs
 * and does not answer. */
static void keep_helper(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    if (ovnha_facts_guarded(facts) && facts->helper_runs != OVNHA_YES && !facts->probe) {
        plan_try(plan, OVNHA_STEP_START_HELPER);
    }
}

/* For a guarded backup the helper does it, who alone knows the record; and for an active,
 * if it is there.  A probe runs where Pacemaker has come back without what was published:
 * the helper, which has outlived it, cannot know. */
static void publish_if_changed(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    const enum ovnha_condition condition = ovnha_condition(facts);
    const bool helper_runs = facts->helper_runs == OVNHA_YES;
    const int score = ovnha_eligibility(facts).score;

    if (ovnha_facts_guarded(facts) && (condition == OVNHA_COPY_BACKUP ||
                                       (condition == OVNHA_COPY_ACTIVE && helper_runs))) {
        if (facts->probe && helper_runs) {
            plan_tell_helper(facts, plan);
        }
    } else if (!facts->memory.score_known || facts->memory.score != score ||
               facts->probe) {
        plan_publish(plan, score);
    }
}

/* What is open to clients is the one that the cluster has promoted, and no other. */
static bool is_to_serve(const struct ovnha_facts *facts)
{
    return facts->cluster.managed == OVNHA_YES && facts->expected != OVNHA_ROLE_BACKUP &&
           facts->cluster.promoted_known == OVNHA_YES &&
           strcmp(facts->cluster.promoted, facts->self) == 0;
}

/* Servers that another agent left running, or a person started, and that Pacemaker found
 * promoted: no generation, and so no replica in sync, until one is recorded.  Where there
 * is a record, it says nothing of a copy that somebody else made writable since. */
static void adopt(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    if (ovnha_facts_guarded(facts) && facts->helper_runs == OVNHA_YES &&
        !facts->recorded_active[0] && facts->lineage.known && facts->lineage.first &&
        facts->lineage.candidacy == OVNHA_MAY) {
        plan_remember(plan, OVNHA_ROLE_ACTIVE, facts->self);
        plan_try(plan, OVNHA_STEP_ADOPT);
    }
}

static void monitor_active(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    const bool northd =
        !facts->settings.manage_northd || facts->northd == OVNHA_NORTHD_ACTIVE;

    /* /run was cleared, or somebody started a server on another file: the helper takes
     * this copy for nobody's, and records nothing of who lacks what it acknowledges. */
    if (ovnha_facts_guarded(facts) && !facts->probe &&
        facts->memory.role == OVNHA_ROLE_UNKNOWN &&
        strcmp(facts->recorded_active, facts->self) == 0) {
        ovnha_plan_end(plan, OVNHA_OUTCOME_FAILED_PROMOTED,
                       "this node is active, but its state in /run/ovnha is missing, "
                       "so it cannot track which replicas are in sync");
        return;
    }
    if (is_to_serve(facts)) {
        ovnha_convert_complete_active(facts, plan);
        adopt(facts, plan);
    }
    publish_if_changed(facts, plan);
    keep_helper(facts, plan);
    if (!northd && !facts->probe && facts->northd == OVNHA_NORTHD_STANDBY) {
        ovnha_plan_end(plan, OVNHA_OUTCOME_DEGRADED_PROMOTED,
                       "ovn-northd is standby: another ovn-northd holds the lock and is "
                       "active; stop it, or set manage_northd=no");
    } else if (!northd && !facts->probe) {
        ovnha_plan_end(
            plan, OVNHA_OUTCOME_DEGRADED_PROMOTED,
            "ovn-northd is %s: the databases are available, but Northbound changes do "
            "not reach Southbound; see the ovn-northd log",
            ovnha_northd_status_to_str(facts->northd));
    } else if (lacks_listener(facts) && ovnha_source_listener_is_doubtful(facts) &&
               !facts->probe) {
        ovnha_plan_end(plan, OVNHA_OUTCOME_DEGRADED_PROMOTED,
                       "this node is active, but replicas cannot connect: %s; fix "
                       "this, or set node_addresses",
                       facts->nodes_trouble);
    } else {
        ovnha_plan_end(plan, OVNHA_OUTCOME_PROMOTED, "%s", "");
    }
}

/* Whether it follows, or has nobody to follow.  While addresses are in doubt, it may go
 * on with whom it follows. */
static bool keep_following(const struct ovnha_facts *facts, const char *node,
                           struct ovnha_plan *plan)
{
    if (facts->cluster.managed != OVNHA_YES || !node[0]) {
        return true;
    }
    if (!ovnha_convert_to_follower(facts, plan) &&
        !(ovnha_source_is_doubtful(facts) && ovnha_source_is_followed(facts) &&
          strcmp(facts->memory.promoted, node) == 0)) {
        return false;
    }
    plan_remember(plan, OVNHA_ROLE_BACKUP, node);
    ovnha_northd_stand_by(facts, plan);
    return true;
}

static void report_backup(const struct ovnha_facts *facts, const char *node, bool follows,
                          struct ovnha_plan *plan)
{
    const bool doubtful = ovnha_source_is_doubtful(facts);

    if (facts->memory.aside_full) {
        ovnha_plan_end(plan, OVNHA_OUTCOME_DEGRADED,
                       "cannot replicate from %s: not enough disk space on this node; "
                       "free some, and see 'ovnha kept'",
                       node[0] ? node : "any node");
    } else if (!follows && strcmp(node, facts->self) != 0) {
        ovnha_plan_end(plan, OVNHA_OUTCOME_DEGRADED, "cannot replicate from %s: %s; %s",
                       node, doubtful ? facts->nodes_trouble : "its address is unknown",
                       doubtful ? "fix this, or set node_addresses"
                                : "set node_addresses or master_ip");
    } else if (ovnha_northd_fails_to_stand_by(facts)) {
        ovnha_plan_end(
            plan, OVNHA_OUTCOME_DEGRADED,
            "ovn-northd is %s: it must be started if this node is promoted; see the "
            "ovn-northd log",
            ovnha_northd_status_to_str(facts->northd));
    }
}

static void monitor_backup(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    const char *node = ovnha_source_node(facts);
    char unfit[OVNHA_ERR_SIZE];

    if (facts->expected == OVNHA_ROLE_ACTIVE) {
        plan_publish(plan, OVNHA_SCORE_NEVER);
        ovnha_plan_end(
            plan, OVNHA_OUTCOME_FAILED_PROMOTED,
            "the promoted instance is read-only, after a loss of quorum or a manual "
            "change; see the ovnha daemon's log on this node");
        return;
    }
    /* Left open by a demote that broke off, or opened by someone. */
    if (facts->cluster.managed == OVNHA_YES) {
        ovnha_convert_close(facts, plan);
    }
    /* What cannot replicate stays as it is, held: to connect would make it active. */
    ovnha_condition_unfit(facts, unfit);
    const bool follows = !unfit[0] && keep_following(facts, node, plan);

    publish_if_changed(facts, plan);
    keep_helper(facts, plan);
    if (unfit[0]) {
        ovnha_plan_end(plan, OVNHA_OUTCOME_DEGRADED,
                       "%s; complete the upgrade on the nodes with the older schema",
                       unfit);
    } else if (!facts->probe) {
        report_backup(facts, node, follows, plan);
    }
}

/* A busy server is not disturbed, because its work would begin again elsewhere.  A probe
 * may follow the loss of the score.  It does not accept a replica without a daemon, whose
 * score nothing would correct later. */
static bool monitor_busy(const struct ovnha_facts *facts, const char *text,
                         struct ovnha_plan *plan)
{
    const enum ovnha_role role = ovnha_busy_role(facts);
    const bool is_active = role == OVNHA_ROLE_ACTIVE;

    if (role == OVNHA_ROLE_UNKNOWN ||
        (facts->probe && !is_active && facts->helper_runs != OVNHA_YES)) {
        return false;
    }
    if (facts->probe) {
        plan_publish(plan, is_active ? OVNHA_SCORE_ACTIVE : OVNHA_SCORE_NEVER);
    }
    keep_helper(facts, plan);
    ovnha_plan_end(plan, is_active ? OVNHA_OUTCOME_PROMOTED : OVNHA_OUTCOME_SUCCESS, "%s",
                   text);
    return true;
}

static void monitor_other(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    const bool was_active = facts->memory.role == OVNHA_ROLE_ACTIVE;
    char text[OVNHA_ERR_SIZE];

    ovnha_condition_explain(facts, text);
    if (ovnha_condition(facts) == OVNHA_COPY_STOPPED) {
        if (!facts->probe) {
            publish_if_changed(facts, plan);
        }
        ovnha_plan_end(plan, OVNHA_OUTCOME_STOPPED, "%s", facts->probe ? "" : text);
    } else if (!monitor_busy(facts, text, plan)) {
        /* A failure that may leave a server writable is one of the promoted role, so that
         * Pacemaker demotes before it stops. */
        const bool promoted = was_active || facts->expected == OVNHA_ROLE_ACTIVE ||
                              (facts->probe && ovnha_condition_may_write(facts));

        publish_if_changed(facts, plan);
        ovnha_plan_end(plan,
                       promoted ? OVNHA_OUTCOME_FAILED_PROMOTED : OVNHA_OUTCOME_FAILED,
                       "%s", text);
    }
}

void decide_monitor(const struct ovnha_facts *facts, struct ovnha_plan *plan)
{
    const enum ovnha_condition condition = ovnha_condition(facts);
    bool stalled = false;

    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        stalled = stalled || facts->memory.stall[i].pid || facts->server[i].stall.pid;
    }
    if (stalled && !facts->probe) { /* since when, the next one has to know */
        plan_try(plan, OVNHA_STEP_NOTE_STALL);
    }
    if (condition == OVNHA_COPY_ACTIVE) {
        monitor_active(facts, plan);
    } else if (condition == OVNHA_COPY_BACKUP) {
        monitor_backup(facts, plan);
    } else {
        monitor_other(facts, plan);
    }
    if (facts->aside_pending) {
        plan_try(plan, OVNHA_STEP_SETTLE_COPIES);
    }
    /* Whatever it cannot put right, a monitor reports what there is. */
    for (size_t i = 0; i < plan->n_steps; i++) {
        plan->step[i].tolerated = true;
    }
}
