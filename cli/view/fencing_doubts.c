/* SPDX-License-Identifier: Apache-2.0 */
/* Finds fencing devices that lack evidence from the node that would use them. */
#include "fencing_doubts.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include <glib.h>

#include "cluster_parts.h"
#include "libovnha/base/shell_word.h"
#include "vip.h"

/* ipmitool waits longer than this if a controller ignores its question for the ciphers.
 */
#define CIPHER_WAIT_MS 8000

/* One device in the plan of one node. */
struct subject {
    const struct ovnha_cli_cluster *cluster;
    const struct ovnha_fencing_level *level;
    const struct ovnha_cli_resource *device;
    const char *target;
};

#define DOUBT(F, SUBJECT, FORMAT, ...)                                                   \
    ovnha_findings_add(F, OVNHA_WARNING, OVNHA_FINDING_DOUBTFUL_FENCING,                 \
                       (SUBJECT)->target, "the fencing device %s for %s " FORMAT,        \
                       (SUBJECT)->device->id, (SUBJECT)->target, __VA_ARGS__)

bool ovnha_by_speeding_up(struct ovnha_findings *f,
                          const struct ovnha_cli_resource *device,
                          const struct ovnha_fencing_times *times)
{
    if (!ovnha_uses_ipmitool(device) || times->monitor < CIPHER_WAIT_MS) {
        return false;
    }
    if (ovnha_cli_pairs_get(&device->params, "cipher")) {
        return false;
    }
    ovnha_advise(f,
                 "the controller may ignore the question for its ciphers; find one that "
                 "works with ipmitool -C (usually 3 or 17), then: pcs stonith update %s "
                 "cipher=NUMBER",
                 OVNHA_SHELL(device->id));
    return true;
}

static bool can_run_resources(const struct ovnha_cli_cluster *cluster,
                              const struct ovnha_cli_node *node)
{
    const bool is_busy = node->pending || node->shutdown;
    const bool is_set_aside = node->standby || node->maintenance;

    if (!node->online || is_busy || is_set_aside) {
        return false;
    }
    return ovnha_cli_is_corosync_node(cluster, node->name);
}

/* Another node that could monitor the device now, or NULL.  The other findings explain
 * why there is none.  One from which the device is banned is the last choice. */
static const char *find_possible_user(const struct subject *s)
{
    const char *user = NULL;

    for (size_t i = 0; i < s->cluster->n_nodes; i++) {
        const struct ovnha_cli_node *node = &s->cluster->node[i];

        if (strcmp(node->name, s->target) == 0) {
            continue;
        }
        if (!can_run_resources(s->cluster, node)) {
            continue;
        }
        user = node->name;
        if (!ovnha_is_device_banned(s->cluster, s->device, user)) {
            break;
        }
    }
    return user;
}

static bool uses(const struct ovnha_fencing_plan *plan,
                 const struct ovnha_cli_resource *device)
{
    for (size_t i = 0; i < plan->n; i++) {
        for (size_t d = 0; d < plan->level[i].n; d++) {
            if (plan->level[i].device[d] == device) {
                return true;
            }
        }
    }
    return false;
}

static bool is_shared(const struct subject *s)
{
    for (size_t i = 0; i < s->cluster->n_nodes; i++) {
        const char *name = s->cluster->node[i].name;

        if (strcmp(name, s->target) == 0 || !ovnha_device_covers(s->device, name)) {
            continue;
        }
        const struct ovnha_fencing_plan plan = ovnha_fencing_plan_for(s->cluster, name);

        if (uses(&plan, s->device)) {
            return true;
        }
    }
    return false;
}

/* pcs 0.12 does not clone fencing devices.  The pipe keeps the password out of sight. */
static void by_cloning(struct ovnha_findings *f, const char *id)
{
    g_autofree char *clone = g_markup_printf_escaped("<clone id=\"%s-clone\">", id);
    g_autofree char *path = g_markup_printf_escaped("//primitive[@id=\"%s\"]", id);

    ovnha_advise(f, "create one device for each node, or clone this one");
    ovnha_by_pcs(f,
                 "{ echo %s; cibadmin --query --xpath %s; echo '</clone>'; } | cibadmin "
                 "--replace --xpath %s --xml-pipe",
                 clone, path, path);
    ovnha_by_crm(f, "crm configure clone %s-clone %s", id, id);
}

static void by_monitoring(struct ovnha_findings *f, const struct subject *s,
                          const char *user)
{
    const char *id = s->device->id;
    const bool is_on_target = s->device->n_on > 0 && !s->device->top[0];

    if (!is_on_target) {
        ovnha_advise(f, "if it does not start on %s by itself, find the cause", user);
        ovnha_by_command(f, "crm_resource --resource %s --why", id);
    } else if (is_shared(s)) {
        by_cloning(f, id);
    } else {
        ovnha_by(f, OVNHA_AVOID_NODE, s->device->id, s->target);
    }
}

static bool has_failed_on(const struct subject *s, const char *node)
{
    char id[OVNHA_NODE_SIZE + 32];

    snprintf(id, sizeof id, "%s_last_failure_0", s->device->id);
    return ovnha_xml_child_by_id(ovnha_cli_history_of(s->cluster, s->device->id, node),
                                 "lrm_rsc_op", id) != NULL;
}

static void find_missing_user(struct ovnha_findings *f, const struct subject *s)
{
    const char *user = find_possible_user(s), *id = s->device->id;

    if (!user || !s->device->managed) {
        return;
    }
    if (ovnha_is_device_banned(s->cluster, s->device, user)) {
        DOUBT(f, s, "is banned from %s, which would use it", user);
        ovnha_advise(f, "delete that constraint; to find it: crm_mon -1 --include=bans");
        return;
    }
    if (!has_failed_on(s, user)) {
        DOUBT(f, s, "is not monitored on %s, which would use it", user);
        by_monitoring(f, s, user);
        return;
    }
    DOUBT(f, s, "has failed on %s", user);
    if (ovnha_is_delay(s->device)) {
        const char *neighbors = ovnha_cli_pairs_get(&s->device->params, "neighbors");

        ovnha_advise(
            f,
            "for the cause, run on %s: %s -o monitor --neighbors=%s; once that succeeds",
            user, OVNHA_SHELL(s->device->type), OVNHA_SHELL(neighbors ? neighbors : ""));
    } else {
        ovnha_advise(f, "check that %s has the agent %s and reaches its addresses, then",
                     user, s->device->type);
    }
    ovnha_by(f, OVNHA_CLEAN_UP_DEVICE, id);
}

static bool has_recurring_monitor(const struct ovnha_cli_resource *device)
{
    for (size_t i = 0; i < device->n_ops; i++) {
        const struct ovnha_cli_op *op = &device->op[i];
        const bool is_recurring = strcmp(op->name, "monitor") == 0 && op->interval_ms > 0;

        if (is_recurring && ovnha_boolean_or(op->enabled, true)) {
            return true;
        }
    }
    return false;
}

static void find_short_limit(struct ovnha_findings *f, const struct subject *s,
                             const char *user)
{
    const struct ovnha_fencing_times times =
        ovnha_fencing_times(s->cluster, s->level, s->device, s->target, user);

    if (times.whole <= times.limit) {
        return;
    }
    DOUBT(f, s, "can take %lld s from %s, but its time limit is %lld s",
          times.whole / 1000, user, times.limit / 1000);
    if (!ovnha_by_speeding_up(f, s->device, &times)) {
        char limit[32];

        snprintf(limit, sizeof limit, "%llds", 2 * times.whole / 1000);
        ovnha_by(f, OVNHA_SET_DEVICE_PARAMETER, s->device->id, times.limit_name, limit);
    }
}

static bool has_virtual_ip_as_neighbor(const struct subject *s)
{
    const char *address = ovnha_cli_vip_address(s->cluster);
    const char *list = ovnha_cli_pairs_get(&s->device->params, "neighbors");

    while (ovnha_is_delay(s->device) && list && *list) {
        const size_t length = strcspn(list, ", ");

        if (length > 0 && length == strlen(address) &&
            strncasecmp(list, address, length) == 0) {
            return true;
        }
        list += length + strspn(list + length, ", ");
    }
    return false;
}

static void judge_evidence(struct ovnha_findings *f, const struct subject *s)
{
    const char *user = ovnha_device_user(s->cluster, s->device, s->target);
    const char *id = s->device->id;

    if (ovnha_is_disabled(s->device) || strcmp(s->device->type, "fence_watchdog") == 0) {
        return;
    }
    if (ovnha_is_heuristic(s->device)) {
        DOUBT(f, s,
              "is not shown to work on any other node: the monitor of %s tests nothing",
              s->device->type);
        ovnha_advise(
            f, "remove it with the commands of the check fencing-race in: ovnha doctor");
    } else if (has_virtual_ip_as_neighbor(s)) {
        DOUBT(f, s, "has the virtual IP %s as a neighbor, which is lost with its node",
              ovnha_cli_vip_address(s->cluster));
        ovnha_advise(f, "set its parameter neighbors to the address of a router");
    } else if (!user) {
        find_missing_user(f, s);
    } else if (!has_recurring_monitor(s->device)) {
        DOUBT(f, s, "has no recurring monitor, so its failure on %s would go unnoticed",
              user);
        ovnha_by_pcs(f, "pcs stonith update %s op monitor interval=60s", id);
        ovnha_by_crm(f, "crm configure monitor %s 60s", id);
    } else {
        find_short_limit(f, s, user);
    }
}

/* A device stays where it is, so it would move in the next standby, and not return. */
static void judge_placement(struct ovnha_findings *f, const struct subject *s)
{
    if (s->device->top[0] || is_shared(s)) {
        return;
    }
    if (!ovnha_device_user(s->cluster, s->device, s->target)) {
        return;
    }
    if (!ovnha_is_device_banned(s->cluster, s->device, s->target)) {
        DOUBT(f, s, "can move to %s, where its monitor would prove nothing", s->target);
        ovnha_by(f, OVNHA_AVOID_NODE, s->device->id, s->target);
    }
}

typedef void judgment(struct ovnha_findings *f, const struct subject *s);

static void judge_plan(struct ovnha_findings *f, const struct ovnha_cli_cluster *cluster,
                       const char *target, judgment *judge)
{
    const struct ovnha_fencing_plan plan = ovnha_fencing_plan_for(cluster, target);

    for (size_t i = 0; i < plan.n; i++) {
        const struct ovnha_fencing_level *level = &plan.level[i];

        for (size_t d = 0; d < level->n && !level->is_incomplete; d++) {
            judge(f, &(struct subject){cluster, level, level->device[d], target});
        }
    }
}

static void judge_plans(struct ovnha_findings *f, const struct ovnha_cli_cluster *cluster,
                        judgment *judge)
{
    if (!cluster->documents || ovnha_cli_cluster_fencing(cluster) != OVNHA_CLI_FENCED) {
        return;
    }
    for (size_t i = 0; i < cluster->n_nodes; i++) {
        const struct ovnha_cli_node *node = &cluster->node[i];
        const bool has_gap = node->fencing_gap.kind != OVNHA_GAP_NONE;

        if (node->online && !has_gap && ovnha_cli_is_corosync_node(cluster, node->name)) {
            judge_plan(f, cluster, node->name, judge);
        }
    }
}

void ovnha_find_fencing_doubts(struct ovnha_findings *f,
                               const struct ovnha_cli_cluster *cluster)
{
    judge_plans(f, cluster, judge_evidence);
}

void ovnha_find_movable_devices(struct ovnha_findings *f,
                                const struct ovnha_cli_cluster *cluster)
{
    judge_plans(f, cluster, judge_placement);
}

void ovnha_find_pending_fencing(struct ovnha_findings *f,
                                const struct ovnha_cli_cluster *cluster)
{
    for (size_t i = 0; i < cluster->n_nodes; i++) {
        const struct ovnha_cli_node *node = &cluster->node[i];

        if (!node->online || node->unclean) {
            continue;
        }
        if (ovnha_is_fencing_pending(cluster, node->name)) {
            ovnha_findings_add(f, OVNHA_WARNING, OVNHA_FINDING_FENCING_PENDING,
                               node->name, "%s is online, but its fencing is under way",
                               node->name);
            ovnha_advise(
                f,
                "move no role to it, and expect its reset: stonith_admin --history '*'");
        }
    }
}
