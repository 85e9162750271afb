/* SPDX-License-Identifier: Apache-2.0 */
/* The table of all checks of `ovnha doctor`. */
#include "doctor.h"

#include <stdlib.h>
#include <string.h>

#define CLUSTER OVNHA_ABOUT_CLUSTER
#define NODE    OVNHA_ABOUT_NODE
#define NODES   OVNHA_ABOUT_NODES

const struct ovnha_check ovnha_checks[] = {
    {"fencing", "Fencing is enabled and configured", CLUSTER, ovnha_check_fencing},
    {"quorum-policy", "no-quorum-policy is safe", CLUSTER, ovnha_check_quorum_policy},
    {"maintenance", "Pacemaker manages the resource", CLUSTER, ovnha_check_maintenance},
    {"pacemaker-versions", "All nodes run the same Pacemaker version", CLUSTER,
     ovnha_check_pacemaker_versions},
    {"promotable", "The resource is a promotable clone", CLUSTER, ovnha_check_promotable},
    {"notify", "Clone notifications are enabled", CLUSTER, ovnha_check_notify},
    {"instances", "One instance runs per node, and one is promoted", CLUSTER,
     ovnha_check_instances},
    {"monitors", "Both roles are monitored", CLUSTER, ovnha_check_monitors},
    {"monitor-intervals", "The two monitor intervals differ", CLUSTER,
     ovnha_check_monitor_intervals},
    {"on-fail", "Failed operations trigger recovery", CLUSTER, ovnha_check_on_fail},
    {"timeouts", "Operation timeouts suit the database size", CLUSTER,
     ovnha_check_timeouts},
    {"vip", "A resource manages the virtual IP", CLUSTER, ovnha_check_vip},
    {"vip-colocation", "The virtual IP is colocated with the active role", CLUSTER,
     ovnha_check_vip_colocation},
    {"vip-colocation-score", "The virtual IP colocation is mandatory", CLUSTER,
     ovnha_check_vip_colocation_score},
    {"vip-order", "The virtual IP is not ordered before the promotion", CLUSTER,
     ovnha_check_vip_order},
    {"order-action", "Any virtual IP ordering refers to promote, not start", CLUSTER,
     ovnha_check_order_action},
    {"parameters", "The resource parameters are valid", CLUSTER, ovnha_check_parameters},
    {"probes", "Inactivity probe intervals are long enough", CLUSTER, ovnha_check_probes},
    {"clashes", "No other resource uses the same directories or ports", CLUSTER,
     ovnha_check_clashes},
    {"members", "No removed node counts toward the majority for a promotion", CLUSTER,
     ovnha_check_members},
    {"mixed-guard", "All instances or none are protected against promoting outdated data",
     CLUSTER, ovnha_check_mixed_guard},
    {"constraints", "No constraints remain from earlier moves or bans", CLUSTER,
     ovnha_check_constraints},
    {"preference", "No location preference makes Pacemaker restart instances", CLUSTER,
     ovnha_check_preferences},
    {"cut-off-move", "No switchover was interrupted", CLUSTER, ovnha_check_cut_off_move},
    {"migration-threshold", "Failures expire if migration-threshold is set", CLUSTER,
     ovnha_check_migration_threshold},
    {"stickiness", "resource-stickiness is not INFINITY", CLUSTER,
     ovnha_check_stickiness},
    {"rbac", "Southbound uses RBAC if it uses TLS", CLUSTER, ovnha_check_rbac},
    {"rbac-northbound", "Chassis cannot bypass RBAC through Northbound", CLUSTER,
     ovnha_check_rbac_northbound},
    {"privileged-port", "Reminder: sb_privileged_port needs a firewall", CLUSTER,
     ovnha_check_privileged_port},
    {"northd-port", "ovn-northd does not use the port that RBAC restricts", CLUSTER,
     ovnha_check_northd_port},
    {"rbac-relay", "No relay bypasses RBAC", CLUSTER, ovnha_check_relay_rbac},
    {"bundle-guard", "A bundle is protected against promoting outdated data", CLUSTER,
     ovnha_check_bundle_guard},
    {"bundle-proxy", "A guarded bundle has a proxy on every host", CLUSTER,
     ovnha_check_bundle_proxy},
    {"bundle-order", "A guarded bundle is ordered after its proxy", CLUSTER,
     ovnha_check_bundle_order},
    {"bundle-mounts", "A guarded bundle keeps its databases and state on the host",
     CLUSTER, ovnha_check_bundle_mounts},
    {"bundle-capabilities", "The containers have what the ovnha daemon needs", CLUSTER,
     ovnha_check_bundle_capabilities},
    {"bundle-options", "The run options suit a guarded container", CLUSTER,
     ovnha_check_bundle_options},
    {"bundle-network", "A guarded bundle uses the host's network", CLUSTER,
     ovnha_check_bundle_network},
    {"bundle-attributes", "A guarded bundle uses the host's node attributes", CLUSTER,
     ovnha_check_bundle_attributes},
    {"bundle-replicas", "A bundle has one replica per host, and one is promoted", CLUSTER,
     ovnha_check_bundle_replicas},
    {"synchronous-guard", "The synchronous parameters can take effect", CLUSTER,
     ovnha_check_synchronous_guard},
    {"synchronous-fencing", "Synchronous mode on two nodes has fencing", CLUSTER,
     ovnha_check_synchronous_fencing},
    {"synchronous-maintenance", "Synchronous databases are managed", CLUSTER,
     ovnha_check_synchronous_maintenance},
    {"synchronous-probes", "Probe intervals outlast the pause after a lost replica",
     CLUSTER, ovnha_check_synchronous_probes},
    {"connections", "Connection rows agree with the parameters", NODE,
     ovnha_check_connections},
    {"rbac-role", "The RBAC role exists", NODE, ovnha_check_rbac_role},
    {"permissions", "Other users cannot access keys, databases and state", NODE,
     ovnha_check_permissions},
    {"files", "ovn-ctl and the TLS files are usable", NODE, ovnha_check_files},
    {"user", "The servers' account exists and can read the TLS files", NODE,
     ovnha_check_user},
    {"certificates", "No certificate has expired or expires soon", NODE,
     ovnha_check_certificates},
    {"units", "No systemd unit starts the databases", NODE, ovnha_check_units},
    {"old-settings", "No ineffective OVN_CTL_OPTS settings remain", NODE,
     ovnha_check_old_settings},
    {"server-version", "The running ovsdb-server is the installed version", NODE,
     ovnha_check_server_version},
    {"clock", "The system clock is synchronized", NODE, ovnha_check_clock},
    {"reachability", "The active node's ports are reachable", NODE,
     ovnha_check_reachability},
    {"token", "The Corosync token timeout is between 300 ms and 10 s", NODE,
     ovnha_check_token},
    {"links", "The Corosync link timeout is long enough", NODE, ovnha_check_links},
    {"two-nodes", "A two-node cluster has safe quorum settings", NODE,
     ovnha_check_two_nodes},
    {"disk", "There is enough free disk space", NODE, ovnha_check_disk},
    {"set-aside", "Old database files with lost writes are not accumulating", NODE,
     ovnha_check_set_aside},
    {"northd-standby", "A paused ovn-northd uses little CPU", NODE,
     ovnha_check_northd_standby},
    {"node-versions", "All nodes run the same software versions", NODES,
     ovnha_check_node_versions},
    {"synchronous", "Synchronous mode is in effect, and no listener bypasses it", NODES,
     ovnha_check_synchronous},
    {"relays", "Many clients of a large Southbound database use relays", NODES,
     ovnha_check_relays},
    {"clock-skew", "The nodes' clocks agree", NODES, ovnha_check_clock_skew},
};

const size_t ovnha_n_checks = sizeof ovnha_checks / sizeof ovnha_checks[0];

/* The cluster with the parameters of one node, and what the current check finds in it. */
struct node_view {
    const char *name;
    struct ovnha_cli_cluster cluster;
    struct ovnha_findings findings;
};

static bool is_found_on_all(const struct node_view *views, size_t n, const char *text)
{
    size_t count = 0;

    for (size_t i = 0; i < n; i++) {
        for (size_t k = 0; k < views[i].findings.n; k++) {
            count += strcmp(views[i].findings.finding[k].text, text) == 0;
        }
    }
    return count == n;
}

static void add_finding(struct ovnha_findings *findings,
                        const struct ovnha_finding *found, const char *only_on)
{
    if (only_on) {
        ovnha_findings_add(findings, found->severity, found->kind, only_on, "on %s, %s",
                           only_on, found->text);
    } else {
        ovnha_findings_add(findings, found->severity, found->kind, found->node, "%s",
                           found->text);
    }
    ovnha_advise(findings, "%s", found->advice);
    ovnha_by_pcs(findings, "%s", found->pcs);
    ovnha_by_crm(findings, "%s", found->crm);
}

/* Rules can give each node other parameters.  A finding names its node unless all have
 * it.
 */
static void run_on_each_node(const struct ovnha_check *check,
                             const struct ovnha_doctor_facts *facts,
                             struct node_view *views, size_t n,
                             struct ovnha_findings *findings)
{
    struct ovnha_doctor_facts on_node = *facts;

    for (size_t i = 0; i < n; i++) {
        on_node.cluster = &views[i].cluster;
        views[i].findings.n = 0;
        check->run(&on_node, &views[i].findings);
    }
    for (size_t i = 0; i < n; i++) {
        for (size_t k = 0; k < views[i].findings.n; k++) {
            const struct ovnha_finding *found = &views[i].findings.finding[k];

            add_finding(findings, found,
                        is_found_on_all(views, n, found->text) ? NULL : views[i].name);
        }
    }
}

void ovnha_doctor_examine(const struct ovnha_doctor_facts *facts,
                          struct ovnha_findings *findings)
{
    const char *names[OVNHA_NODES_MAX];
    const size_t n = ovnha_cli_cluster_placeable(facts->cluster, names, OVNHA_NODES_MAX);
    struct node_view *views = n > 0 ? calloc(n, sizeof *views) : NULL;

    memset(findings, 0, sizeof *findings);
    for (size_t i = 0; views && i < n; i++) {
        views[i].name = names[i];
        ovnha_cli_cluster_view_on(facts->cluster, names[i], &views[i].cluster);
    }
    for (size_t i = 0; i < ovnha_n_checks; i++) {
        const struct ovnha_check *one = &ovnha_checks[i];

        findings->check = one->name;
        if (one->about == OVNHA_ABOUT_CLUSTER && views) {
            run_on_each_node(one, facts, views, n, findings);
        } else if (one->about == OVNHA_ABOUT_CLUSTER || facts->host.looked) {
            one->run(facts, findings);
        }
    }
    for (size_t i = 0; views && i < n; i++) {
        ovnha_cli_cluster_free_view(&views[i].cluster);
    }
    free(views);
}
