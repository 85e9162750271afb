/* SPDX-License-Identifier: Apache-2.0 */
/* Checks that, of two nodes that lose contact, the one that can serve fences first. */
#include "doctor.h"

#include <string.h>

#include "cli/view/fencing.h"

struct site {
    const struct ovnha_cli_cluster *cluster;
    const char *node[2];
    struct ovnha_fencing_plan plan[2];
};

/* Returns false unless the cluster has two nodes, each with a device. */
static bool read_site(const struct ovnha_cli_cluster *cluster, struct site *site)
{
    size_t n = 0;

    site->cluster = cluster;
    for (size_t i = 0; i < cluster->n_nodes; i++) {
        if (!ovnha_cli_is_corosync_node(cluster, cluster->node[i].name)) {
            continue;
        }
        if (n == 2) {
            return false;
        }
        site->node[n] = cluster->node[i].name;
        site->plan[n] = ovnha_fencing_plan_for(cluster, site->node[n]);
        n++;
    }
    return n == 2 && site->plan[0].level[0].n > 0 && site->plan[1].level[0].n > 0;
}

static long long priority_delay_ms(const struct ovnha_cli_cluster *cluster)
{
    return ovnha_cli_msec(
        ovnha_cli_cluster_property(cluster, "priority-fencing-delay", "0"));
}

static void check_priority(const struct ovnha_cli_cluster *cluster,
                           struct ovnha_findings *f)
{
    const char *priority = ovnha_cli_meta(cluster->db, "priority");
    const char *top = ovnha_cli_top_of(cluster->db);
    const bool has_priority = priority && ovnha_cli_score(priority) > 0;

    if (has_priority && priority_delay_ms(cluster) > 0) {
        return;
    }
    ovnha_say(
        f, OVNHA_WARNING,
        "the race to fence ignores the data: a replica, or a node in standby, can reset the active node");
    ovnha_by_pcs(
        f, "pcs resource meta %s priority=1; pcs property set priority-fencing-delay=5s",
        top);
    ovnha_by_crm(
        f,
        "crm resource meta %s set priority 1; crm configure property priority-fencing-delay=5s",
        top);
}

/* A delay for each node, as in "node1:0s;node2:5s", is not a duration, and is reported.
 */
static void check_delays(const struct ovnha_cli_cluster *cluster,
                         const struct ovnha_cli_resource *device,
                         struct ovnha_findings *f)
{
    static const char *const names[] = {"pcmk_delay_base", "pcmk_delay_max", "delay"};

    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        const char *value = ovnha_cli_pairs_get(&device->params, names[i]);
        const long long ms = value ? ovnha_cli_msec(value) : 0;

        if (ms < 0 || 2 * ms > priority_delay_ms(cluster)) {
            ovnha_say(f, OVNHA_WARNING,
                      "%s=%s of %s can decide the race to fence against the active node",
                      names[i], value, device->id);
            ovnha_advise(f, "once priority-fencing-delay is set");
            ovnha_by_command(f, "crm_resource --resource %s --delete-parameter %s",
                             device->id, names[i]);
        }
    }
}

static bool needs_network(const struct ovnha_fencing_level *level)
{
    for (size_t i = 0; i < level->n; i++) {
        const char *targets =
            ovnha_cli_pairs_get(&level->device[i]->params, "ping_targets");

        if (targets && strcmp(targets, "127.0.0.1") != 0) {
            return true;
        }
    }
    return false;
}

/* The devices of the first level that cut the power, separated by spaces. */
static void list_switches(const struct ovnha_fencing_plan *plan, char *list, size_t size)
{
    const struct ovnha_fencing_level *level = &plan->level[0];

    list[0] = '\0';
    for (size_t i = 0; i < level->n; i++) {
        const size_t used = strlen(list);

        if (!ovnha_is_heuristic(level->device[i])) {
            snprintf(list + used, size - used, "%s%s", used ? " " : "",
                     level->device[i]->id);
        }
    }
}

/* Adds a level for both nodes, in which `heuristic` precedes their devices.  A heuristic
 * without a level would fence by itself, so it is disabled until then. */
static void by_level(const struct site *site, int index, const char *heuristic,
                     const char *parameters, struct ovnha_findings *f)
{
    const char *a = site->node[0], *b = site->node[1];
    char of_a[64], of_b[64];

    list_switches(&site->plan[0], of_a, sizeof of_a);
    list_switches(&site->plan[1], of_b, sizeof of_b);
    ovnha_by_pcs(
        f,
        "pcs stonith create %s fence_heuristics_ping %s pcmk_host_list=%s,%s --disabled && "
        "pcs stonith level add %d %s %s %s && pcs stonith level add %d %s %s %s && pcs stonith enable %s",
        heuristic, parameters, a, b, index, a, heuristic, of_a, index, b, heuristic, of_b,
        heuristic);
    ovnha_by_crm(
        f,
        "crm configure load update two-nodes-fencing.crm (from crm-examples, with your names)");
}

static void check_levels(const struct site *site, struct ovnha_findings *f)
{
    bool has_ping = true, has_fallback = true;

    for (size_t i = 0; i < 2; i++) {
        const struct ovnha_fencing_plan *plan = &site->plan[i];

        has_ping &= needs_network(&plan->level[0]);
        has_fallback &= !needs_network(&plan->level[plan->n - 1]);
    }
    if (!has_ping) {
        ovnha_say(
            f, OVNHA_WARNING,
            "a node that has lost its network can reset the other one, and then no node serves");
        ovnha_advise(
            f,
            "install fence_heuristics_ping on both nodes, and replace ROUTER with an address on the clients' network");
        by_level(site, 1, "fence-ping",
                 "ping_targets=ROUTER ping_count=2 ping_good_count=1", f);
    }
    if (!has_ping || !has_fallback) {
        ovnha_say(
            f, OVNHA_WARNING,
            "no delayed fencing level takes over while the target of the ping is down");
        by_level(
            site, OVNHA_FENCING_LEVELS, "fence-wait",
            "ping_targets=127.0.0.1 ping_count=1 ping_good_count=1 pcmk_delay_base=30s",
            f);
    }
}

void ovnha_check_fencing_race(const struct ovnha_doctor_facts *facts,
                              struct ovnha_findings *findings)
{
    struct site site;

    if (facts->host.qdevice == OVNHA_YES) {
        return;
    }
    if (ovnha_cli_cluster_fencing(facts->cluster) != OVNHA_CLI_FENCED) {
        return;
    }
    if (!read_site(facts->cluster, &site)) {
        return;
    }
    check_priority(site.cluster, findings);
    for (size_t i = 0; i < 2; i++) {
        const struct ovnha_fencing_level *first = &site.plan[i].level[0];

        for (size_t d = 0; d < first->n; d++) {
            check_delays(site.cluster, first->device[d], findings);
        }
    }
    check_levels(&site, findings);
}
