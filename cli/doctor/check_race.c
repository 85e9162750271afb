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

static void drop_unusable_levels(struct ovnha_fencing_plan *plan)
{
    const size_t n = plan->n;

    plan->n = 0;
    for (size_t i = 0; i < n; i++) {
        if (!plan->level[i].is_incomplete &&
            !ovnha_is_disabled(plan->level[i].device[0])) {
            plan->level[plan->n++] = plan->level[i];
        }
    }
}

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
        drop_unusable_levels(&site->plan[n++]);
    }
    return n == 2 && site->plan[0].n > 0 && site->plan[1].n > 0;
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

/* Whether a node passes the level only if it reaches another host. */
static bool needs_network(const struct ovnha_fencing_level *level)
{
    const char *targets = ovnha_cli_pairs_get(&level->device[0]->params, "ping_targets");

    return targets && strcmp(targets, "127.0.0.1") != 0;
}

static bool is_delayed(const struct site *site, const struct ovnha_fencing_level *level)
{
    const char *delay = ovnha_cli_pairs_get(&level->device[0]->params, "pcmk_delay_base");

    return delay && ovnha_cli_msec(delay) > priority_delay_ms(site->cluster);
}

/* The first level that an isolated node would pass, or NULL. */
static const struct ovnha_fencing_level *
find_fallback(const struct ovnha_fencing_plan *plan)
{
    for (size_t i = 0; i < plan->n; i++) {
        if (!needs_network(&plan->level[i])) {
            return &plan->level[i];
        }
    }
    return NULL;
}

/* Adds a level for both nodes, in which `heuristic` precedes their devices.  A heuristic
 * without a level would fence by itself, so it is disabled until then. */
static void by_level(const struct site *site, int index, const char *heuristic,
                     const char *parameters, struct ovnha_findings *f)
{
    const char *a = site->node[0], *b = site->node[1];
    const char *of_a = site->plan[0].level[0].device[0]->id;
    const char *of_b = site->plan[1].level[0].device[0]->id;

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
    static const char lacks_ping[] =
        "a node that has lost its network can reset the other one, and then no node serves";
    static const char lacks_fallback[] =
        "no delayed fencing level takes over while the target of the ping is down";
    const char *problem = NULL;
    bool is_simple = true;

    for (size_t i = 0; i < 2; i++) {
        const struct ovnha_fencing_plan *plan = &site->plan[i];
        const struct ovnha_fencing_level *fallback = find_fallback(plan);

        if (!fallback) {
            problem = lacks_fallback;
        } else if (fallback == plan->level || !is_delayed(site, fallback)) {
            problem = lacks_ping;
        }
        is_simple &= plan->n == 1 && !plan->has_topology && !plan->has_watchdog;
    }
    if (!problem) {
        return;
    }
    ovnha_say(f, OVNHA_WARNING, "%s", problem);
    if (!is_simple) {
        ovnha_advise(
            f,
            "enable all devices, and arrange them as in \"Fencing delay for two nodes\" in doc/pacemaker.md");
        return;
    }
    ovnha_advise(
        f,
        "install fence_heuristics_ping on both nodes, and replace ROUTER with an address on the clients' network");
    by_level(site, 1, "fence-ping", "ping_targets=ROUTER ping_count=2 ping_good_count=1",
             f);
    ovnha_say(f, OVNHA_WARNING, "%s", lacks_fallback);
    by_level(site, 2, "fence-wait",
             "ping_targets=127.0.0.1 ping_count=1 ping_good_count=1 pcmk_delay_base=30s",
             f);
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
            if (!ovnha_is_heuristic(first->device[d])) {
                check_delays(site.cluster, first->device[d], findings);
            }
        }
    }
    /* A level with two devices powers off and then on, which SBD cannot do. */
    if (strcmp(site.plan[0].level[0].device[0]->type, "fence_sbd") != 0) {
        check_levels(&site, findings);
    }
}
