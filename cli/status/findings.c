/* SPDX-License-Identifier: Apache-2.0 */
/* What is wrong, and what to do about it: all of it, the worst first.
 *
 * Critical: clients are not served, or will not be much longer.  A warning: they are, but
 * somebody should look before the next failure.  Not known: nobody could be asked. */
#include "cli/view/overview.h"

#include "cli/view/judge.h"
#include "cli/view/judge_listeners.h"

#include <stdio.h>
#include <string.h>

/* Less is seen without one of them, which is wrong only where more should be. */
static void judge_sources(const struct ovnha_overview *o, struct ovnha_findings *f)
{
    const struct ovnha_overview_node *self = ovnha_overview_node(o, o->self);
    const struct ovnha_overview_node *other = NULL; /* where more is seen */

    for (size_t i = 0; i < o->n_nodes; i++) {
        const struct ovnha_overview_node *node = &o->node[i];

        if (node->seen->online && ovnha_overview_runs(o, node) &&
            (!other || (ovnha_overview_is_active(o, node) &&
                        !ovnha_overview_is_active(o, other)))) {
            other = node;
        }
    }
    if (!o->cluster_known) {
        ovnha_findings_add(f, OVNHA_NOT_KNOWN, "no-cluster", "",
                           "Pacemaker cannot be asked: %s", o->cluster_trouble);
    }
    if (o->helper_known) {
        return;
    }
    if (!o->cluster_known) {
        ovnha_findings_add(f, OVNHA_NOT_KNOWN, "not-asked", "", "%s", o->helper_trouble);
    } else if (!o->guarded) {
        ovnha_findings_add(
            f, OVNHA_FINE, "not-guarded", "",
            "there are no resident helpers (%s): only Pacemaker can be asked",
            o->in_bundle ? "a bundle" : "guard=no");
    } else if (o->helper_older || (self && ovnha_overview_runs(o, self) && o->may_ask)) {
        ovnha_findings_add(f, OVNHA_WARNING, "not-asked", o->self, "%s",
                           o->helper_trouble);
    } else if (!o->may_ask) {
        ovnha_findings_add(f, OVNHA_FINE, "not-asked", "",
                           "only what Pacemaker knows is shown: %s", o->helper_trouble);
    } else {
        ovnha_findings_add(
            f, OVNHA_FINE, "not-asked", "",
            "%s does not run on this node, so only what Pacemaker knows is shown",
            o->resource);
        if (other) {
            ovnha_advise(f, "ask on %s%s: ovnha status", other->name,
                         ovnha_overview_is_active(o, other) ? ", the active" : "");
        }
    }
}

static void judge_quorum(const struct ovnha_overview *o, struct ovnha_findings *f)
{
    const char *policy = ovnha_cli_cluster_property(&o->cluster, "no-quorum-policy", "");

    if (!o->cluster.quorate && strcmp(policy, "ignore") == 0) {
        ovnha_findings_add(f, OVNHA_FINE, "quorum-ignored", "",
                           "there is no quorum, and no-quorum-policy is ignore: nodes "
                           "that are cut off from here may take writes, too");
    } else if (!o->cluster.quorate) {
        ovnha_find_no_quorum(f, &o->cluster);
    }
    if (!o->cluster.dc[0]) {
        ovnha_findings_add(f, OVNHA_WARNING, "no-dc", "",
                           "Pacemaker has no coordinator at the moment");
    }
    /* A word at most, or it would be all that monitoring sees of a cluster that goes
     * without it knowingly. */
    ovnha_find_no_fencing(f, OVNHA_FINE, &o->cluster);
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

static bool find_ban(const struct ovnha_overview *o,
                     const struct ovnha_overview_node *node, struct ovnha_findings *f)
{
    const struct ovnha_cli_ban ban = {.constraint = node->banned,
                                      .node = node->name,
                                      .promoted_only = !node->excluded,
                                      .never = true};

    if (node->banned[0]) {
        ovnha_find_ban(f, OVNHA_FINE, &ban, o->resource);
    }
    return node->banned[0];
}

/* Where nobody is promoted, it is why. */
static void judge_bans(const struct ovnha_overview *o, struct ovnha_findings *f)
{
    const char *constraint = ""; /* one that bars a copy in sync */

    for (size_t i = 0; i < o->n_nodes; i++) {
        const struct ovnha_overview_node *node = &o->node[i];

        (void)find_ban(o, node, f);
        if (node->in_sync && !ovnha_is_left_behind(constraint) &&
            (!constraint[0] || ovnha_is_left_behind(node->banned))) {
            constraint = node->banned;
        }
    }
    if (!o->cluster.record_known || !all_in_sync_are_banned(o)) {
        return;
    }
    ovnha_findings_add(
        f,
        o->cluster_known && ovnha_cli_cluster_count_promoted(&o->cluster) == 0
            ? OVNHA_CRITICAL
            : OVNHA_WARNING,
        "all-banned", "", "nobody in sync may be promoted: constraints bar all of them");
    ovnha_by_remedy(f, "one that is gone is enough", OVNHA_DELETE_CONSTRAINT, constraint);
}

static bool has_answered(const struct ovnha_overview *o, const char *name)
{
    for (size_t i = 0; i < o->n_nodes; i++) {
        if (strcmp(o->node[i].name, name) == 0) {
            return o->node[i].heard == OVNHA_HEARD_ALL;
        }
    }
    return false;
}

/* What is known of the cause is in the same sentence. */
static void say_nobody(const struct ovnha_overview *o, struct ovnha_findings *f)
{
    static const char code[] = "nobody-promoted";
    const struct ovnha_cli_failure *failure = NULL; /* of a start or a promotion */
    char awaited[OVNHA_FINDING_TEXT] = "";
    size_t n_absent = 0;

    for (size_t i = 0; i < o->cluster.n_failures && !failure; i++) {
        const struct ovnha_cli_failure *one = &o->cluster.failure[i];

        if (strcmp(one->resource, o->resource) == 0 &&
            (strcmp(one->task, "start") == 0 || strcmp(one->task, "promote") == 0)) {
            failure = one;
        }
    }
    for (size_t i = 0; i < o->n_awaited; i++) {
        const size_t length = strlen(awaited);

        if (!has_answered(o, o->awaited[i])) {
            snprintf(awaited + length, sizeof awaited - length, "%s %s",
                     n_absent++ ? "," : "", o->awaited[i]);
        }
    }
    if (o->reason[0]) {
        ovnha_findings_add(f, OVNHA_CRITICAL, code, "", "nobody is promoted: %s%s %s",
                           o->self, ovnha_reason_lacks_subject(o->reason) ? "" : ":",
                           o->reason);
    } else if (failure) {
        ovnha_findings_add(f, OVNHA_CRITICAL, code, "",
                           "nobody is promoted: %s failed on %s: %s", failure->task,
                           failure->node, failure->reason);
    } else {
        ovnha_findings_add(f, OVNHA_CRITICAL, code, "", "nobody is promoted");
    }
    if (n_absent > 0) {
        ovnha_advise(f, "start%s; if %s lost for good, see: ovnha accept-loss", awaited,
                     n_absent > 1 ? "they are" : "it is");
    } else if (o->n_awaited > 0) {
        ovnha_advise(f, "all awaited nodes are running; if this lasts, see the reason "
                        "above and: ovnha accept-loss");
    } else if (failure) {
        ovnha_by_remedy(f, "mend what has failed; then", OVNHA_CLEAN_UP, o->resource);
    } else {
        ovnha_advise(f, "see: crm_mon -1 -Arf");
    }
}

static void judge_roles(const struct ovnha_overview *o, struct ovnha_findings *f)
{
    const size_t n = ovnha_cli_cluster_count_promoted(&o->cluster);
    const char *target_role = ovnha_cli_meta(o->cluster.db, "target-role");
    int64_t running = 0, hosts = 0;
    bool changing = false;

    for (size_t i = 0; i < o->n_nodes; i++) {
        const struct ovnha_cli_node *seen = o->node[i].seen;

        running += ovnha_overview_runs(o, &o->node[i]);
        hosts += seen->online && !seen->pending && !seen->standby;
        changing = changing || seen->pending_op[0];
    }
    (void)ovnha_find_several_promoted(f, &o->cluster);
    if (n == 0 && changing) {
        ovnha_findings_add(f, OVNHA_CRITICAL, "role-moves", "",
                           "nobody is promoted yet: Pacemaker is at it");
    } else if (n == 0 && ovnha_cli_bars_promotion(target_role)) {
        ovnha_findings_add(f, OVNHA_CRITICAL, "target-role", "",
                           "nobody is promoted: somebody has set target-role=%s for %s",
                           target_role, o->top);
        ovnha_by_remedy(f, "to let it serve again", OVNHA_ENABLE, o->top);
    } else if (n == 0 && (!all_in_sync_are_banned(o) || o->n_awaited > 0)) {
        say_nobody(o, f);
    }
    /* As many as there are hosts for: what is wrong with the others is said of them. */
    if (o->in_bundle && running < o->wanted && running < hosts) {
        ovnha_findings_add(f, OVNHA_WARNING, "stopped", "",
                           "%s runs in %lld of %lld containers", o->resource,
                           (long long)running, (long long)o->wanted);
        ovnha_advise(f, "see why: crm_mon -1 -rf");
    }
}

static void judge_vip(const struct ovnha_overview *o, struct ovnha_findings *f)
{
    const struct ovnha_cli_node *promoted = ovnha_cli_cluster_promoted(&o->cluster);

    if (!o->vip[0] || !promoted) {
        return;
    }
    if (!o->vip_node[0]) {
        ovnha_findings_add(f, OVNHA_CRITICAL, "vip-down", "",
                           "the virtual address %s is nowhere", o->vip_address);
        ovnha_advise(f, "see why resource %s does not run: crm_mon -1 -rf", o->vip);
    } else if (strcmp(o->vip_node, promoted->name) != 0) {
        ovnha_findings_add(f, OVNHA_CRITICAL, "vip-elsewhere", o->vip_node,
                           "the virtual address %s is on %s, and %s is promoted",
                           o->vip_address, o->vip_node, promoted->name);
        ovnha_advise(f, "ovnha doctor says whether %s follows the promoted role", o->vip);
    }
}

static void judge_record(const struct ovnha_overview *o, struct ovnha_findings *f)
{
    const struct ovnha_record *record = &o->cluster.record;

    if (!o->cluster.record_known) {
        return;
    }
    if (!record->generation.uuid[0]) {
        ovnha_findings_add(f, OVNHA_WARNING, "no-generation", "",
                           "nobody has ever been promoted");
    } else if (record->in_sync.n == 0) {
        ovnha_findings_add(f, OVNHA_CRITICAL, "none-in-sync", "", "no copy is in sync");
    } else if (record->in_sync.n == 1) {
        ovnha_findings_add(
            f, OVNHA_WARNING, "one-in-sync", "",
            "only %s has all of the data: if it is lost, nobody may take over",
            record->in_sync.member[0].node);
        ovnha_advise(f, "see below what keeps the others from following");
    }
}

/*
 * Whether another node could take over if the active were lost now.
 */

static void append(char why[OVNHA_ERR_SIZE], const char *what)
{
    const size_t used = strlen(why);

    snprintf(why + used, OVNHA_ERR_SIZE - used, "%s%s", used ? ", " : "", what);
}

/* Adds what keeps it from being promoted; false when nothing does. */
static bool object(const struct ovnha_overview *o, const struct ovnha_overview_node *node,
                   char why[OVNHA_ERR_SIZE])
{
    const struct ovnha_cli_node *seen = node->seen;
    struct ovnha_findings found = {0};

    if (!node->in_cluster) {
        ovnha_say(&found, OVNHA_WARNING, "%s is no node of the cluster", node->name);
    } else if (!ovnha_find_absence(&found, OVNHA_WARNING, &o->cluster, seen) &&
               !ovnha_find_unmanaged(&found, OVNHA_WARNING, &o->cluster, seen) &&
               !find_ban(o, node, &found) && seen->role != OVNHA_CLI_UNPROMOTED &&
               !seen->pending_op[0]) {
        ovnha_find_stopped(&found, OVNHA_WARNING, node->name, o->resource);
    }
    if (found.n > 0) {
        append(why, found.finding[0].text);
    }
    return found.n > 0;
}

/* As the record's rule for who is promoted has it (agent/record/majority.h). */
static bool leaves_enough_members(const struct ovnha_overview *o, const char *active,
                                  char why[OVNHA_ERR_SIZE])
{
    char missing[OVNHA_ERR_SIZE] = "";
    size_t left = 0;

    for (size_t i = 0; i < o->cluster.n_members; i++) {
        const struct ovnha_overview_node *node =
            ovnha_overview_node(o, o->cluster.member[i]);

        if (strcmp(o->cluster.member[i], active) == 0) {
            continue;
        }
        if (node && node->heard != OVNHA_HEARD_ABSENT &&
            (!node->in_cluster || node->seen->online)) {
            left++;
        } else {
            append(missing, o->cluster.member[i]);
        }
    }
    snprintf(why, OVNHA_ERR_SIZE,
             "%zu of %zu members of the record would be left, and %zu are needed%s%s",
             left, o->cluster.n_members, (o->cluster.n_members + 1) / 2,
             missing[0] ? "; missing: " : "", missing);
    return 2 * left >= o->cluster.n_members;
}

/* Before the loss, there is time for it.  That only one copy is in sync is a finding of
 * its own. */
static void judge_succession(const struct ovnha_overview *o, struct ovnha_findings *f)
{
    const struct ovnha_cli_node *active = ovnha_cli_cluster_promoted(&o->cluster);
    char why[OVNHA_ERR_SIZE] = "";

    if (!o->cluster_known || !o->cluster.record_known || !active ||
        o->cluster.maintenance_mode || all_in_sync_are_banned(o)) {
        return;
    }
    for (size_t i = 0; i < o->n_nodes; i++) {
        const struct ovnha_overview_node *node = &o->node[i];

        if (node->seen == active || !node->in_sync || object(o, node, why)) {
            continue;
        }
        if (leaves_enough_members(o, active->name, why)) {
            return;
        }
        break;
    }
    if (why[0]) {
        ovnha_findings_add(f, OVNHA_WARNING, "no-successor", "",
                           "if %s were lost now, nobody could take over: %.200s",
                           active->name, why);
        ovnha_advise(f,
                     "mend that; a host that is gone for good: pcs cluster node remove");
    }
}

/* Pacemaker keeps the entry until a cleanup, so the resource may have recovered. */
static void judge_services(const struct ovnha_overview *o, struct ovnha_findings *f)
{
    for (size_t i = 0; i < o->n_service_failures; i++) {
        const struct ovnha_cli_failure *one = &o->service_failure[i];

        ovnha_findings_add(f, OVNHA_WARNING, "recorded-failure", one->node,
                           "Pacemaker recorded a failed %s of %s on %s (%s): %s",
                           one->task, one->resource, one->node, one->when, one->reason);
        ovnha_by_remedy(f, "fix the cause if it persists, then clear the entry",
                        OVNHA_CLEAN_UP, one->resource);
    }
}

/*
 * All of it.
 */

/* Of those that are as bad, the order stays. */
static void put_worst_first(struct ovnha_findings *findings)
{
    struct ovnha_finding *list = findings->finding;

    for (size_t i = 1; i < findings->n; i++) {
        const struct ovnha_finding one = list[i];
        size_t at = i;

        for (; at > 0 && list[at - 1].severity < one.severity; at--) {
            list[at] = list[at - 1];
        }
        list[at] = one;
    }
}

void ovnha_overview_judge(const struct ovnha_overview *o, struct ovnha_findings *f)
{
    memset(f, 0, sizeof *f);
    judge_sources(o, f);
    if (o->cluster_known) {
        judge_quorum(o, f);
    }
    judge_bans(o, f);
    if (o->cluster_known) {
        judge_roles(o, f);
        judge_vip(o, f);
    }
    judge_record(o, f);
    judge_succession(o, f);
    for (size_t i = 0; i < o->n_nodes; i++) {
        ovnha_overview_judge_node(o, &o->node[i], f);
    }
    ovnha_find_listener_mismatches(f, o);
    for (size_t i = 0; i < o->cluster.n_failures; i++) {
        ovnha_find_failed_action(f, &o->cluster.failure[i]);
    }
    judge_services(o, f);
    put_worst_first(f);
}
