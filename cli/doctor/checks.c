/* SPDX-License-Identifier: Apache-2.0 */
/* The table of all checks of `ovnha doctor`. */
#include "doctor.h"

#include <stdlib.h>
#include <string.h>

#define CLUSTER OVNHA_ABOUT_CLUSTER
#define NODE    OVNHA_ABOUT_NODE
#define NODES   OVNHA_ABOUT_NODES

const struct ovnha_check ovnha_checks[] = {
    {"fencing",
     "Fencing is disabled (fencing-enabled=false, or the older stonith-enabled=false) "
     "or has no usable device for a node, or sbd is not running on a node that relies on "
     "its watchdog.",
     CLUSTER, ovnha_check_fencing},
    {"fencing-race",
     "When two nodes lose contact, both could be fenced, or the only one that can serve.",
     CLUSTER, ovnha_check_fencing_race},
    {"quorum-policy", "no-quorum-policy is ignore or freeze.", CLUSTER,
     ovnha_check_quorum_policy},
    {"maintenance",
     "The cluster is in maintenance mode, or a resource is unmanaged or blocked by a "
     "failed stop.",
     CLUSTER, ovnha_check_maintenance},
    {"pacemaker-versions", "The nodes run different versions of Pacemaker.", CLUSTER,
     ovnha_check_pacemaker_versions},
    {"promotable", "The resource is not a promotable clone.", CLUSTER,
     ovnha_check_promotable},
    {"notify",
     "notify is not enabled on the clone; or it is enabled although the promotion follows "
     "the quorum.",
     CLUSTER, ovnha_check_notify},
    {"requires",
     "The resource has requires=nothing, or requires=quorum on a site where that is not "
     "safe, or the virtual IP differs from it. Or two nodes with a quorum device and a "
     "watchdog could use requires=quorum (info).",
     CLUSTER, ovnha_check_requires},
    {"transition-delay",
     "The promotion follows the quorum, and transition-delay is above 1 s, or is missing "
     "before Pacemaker 3.0.2 (info).",
     CLUSTER, ovnha_check_transition_delay},
    {"throttling",
     "The promotion follows the quorum, and load-threshold is below 1000%, or "
     "batch-limit is 1 (info).",
     CLUSTER, ovnha_check_throttling},
    {"instances", "promoted-max or clone-node-max is not 1, or globally-unique is set.",
     CLUSTER, ovnha_check_instances},
    {"monitors", "One of the two roles has no monitor operation.", CLUSTER,
     ovnha_check_monitors},
    {"monitor-intervals",
     "Both monitors have the same interval, so Pacemaker runs only one of them.", CLUSTER,
     ovnha_check_monitor_intervals},
    {"on-fail", "on-fail ignores failures or only blocks the resource.", CLUSTER,
     ovnha_check_on_fail},
    {"timeouts",
     "An operation timeout is below 20 s, or too short to load this node's databases. "
     "The check allows 180 ms per megabyte, which is three times the CPU time, for a "
     "busy machine.",
     CLUSTER, ovnha_check_timeouts},
    {"vip", "No resource provides master_ip.", CLUSTER, ovnha_check_vip},
    {"vip-colocation", "The virtual IP is not colocated with the active role.", CLUSTER,
     ovnha_check_vip_colocation},
    {"vip-colocation-score", "The colocation of the virtual IP is not mandatory.",
     CLUSTER, ovnha_check_vip_colocation_score},
    {"vip-held",
     "A constraint, a setting such as shutdown-lock, or another machine keeps the "
     "virtual IP from following the active role.",
     CLUSTER, ovnha_check_vip_held},
    {"vip-order",
     "An order of the virtual IP demotes the active node, or waits for fencing.", CLUSTER,
     ovnha_check_vip_order},
    {"order-action",
     "The virtual IP is ordered after the start instead of the promotion.", CLUSTER,
     ovnha_check_order_action},
    {"vip-restart",
     "A mandatory order stops the virtual IP whenever a parameter changes.", CLUSTER,
     ovnha_check_vip_restart},
    {"address-agent",
     "With this node's IPaddr2, an address stays stopped after all nodes have lost their "
     "carrier, or a floating IPv6 address becomes the source of replication.",
     NODE, ovnha_check_address_agent},
    {"parameters",
     "The agent would reject a parameter value, for example a port that is used "
     "twice.",
     CLUSTER, ovnha_check_parameters},
    {"probes",
     "An inactivity probe is disabled or too short: below 10 s for replicas, below 5 "
     "s for clients, or shorter than a Python client needs to load this node's "
     "databases (250 ms per megabyte).",
     CLUSTER, ovnha_check_probes},
    {"clashes",
     "A second resource, of this agent or the stock agent, uses the same directories "
     "or replication ports.",
     CLUSTER, ovnha_check_clashes},
    {"members",
     "A node that has left the cluster still counts toward the majority that a "
     "promotion needs (it is still a voter). An active node removes such a voter "
     "within seconds.",
     CLUSTER, ovnha_check_members},
    {"mixed-guard",
     "An instance can be placed on a Pacemaker Remote node without guard=no, or guard "
     "differs between the nodes. Such an instance refuses to start.",
     CLUSTER, ovnha_check_mixed_guard},
    {"constraints", "An earlier move has left a location constraint behind.", CLUSTER,
     ovnha_check_constraints},
    {"preference",
     "A location constraint prefers a node for the instances instead of the active "
     "role.",
     CLUSTER, ovnha_check_preferences},
    {"cut-off-move",
     "A temporary constraint of a switchover, restart or reinit exists. The command is "
     "still running, or its host was lost.",
     CLUSTER, ovnha_check_cut_off_move},
    {"migration-threshold",
     "Failures count towards migration-threshold and never expire.", CLUSTER,
     ovnha_check_migration_threshold},
    {"stickiness", "The resource stickiness is INFINITY.", CLUSTER,
     ovnha_check_stickiness},
    {"plain-ports", "A client port uses plain TCP (info).", CLUSTER,
     ovnha_check_plain_ports},
    {"rbac", "Southbound uses TLS without RBAC (info).", CLUSTER, ovnha_check_rbac},
    {"rbac-northbound",
     "A chassis can write to Northbound, which trusts every CA that Southbound trusts, "
     "or accepts plain TCP although RBAC is enabled.",
     CLUSTER, ovnha_check_rbac_northbound},
    {"privileged-port", "sb_privileged_port cannot tell chassis from the control plane.",
     CLUSTER, ovnha_check_privileged_port},
    {"northd-port",
     "The sb_db of an ovn-northd resource is the port that RBAC restricts.", CLUSTER,
     ovnha_check_northd_port},
    {"rbac-relay",
     "RBAC is enabled, but a Southbound relay has no rbac_role or bypasses the "
     "restricted port.",
     CLUSTER, ovnha_check_relay_rbac},
    {"relay-tls", "A relay of a database with TLS admits plain clients from other hosts.",
     CLUSTER, ovnha_check_relay_tls},
    {"bundle-guard", "A bundle is unguarded, and guard=no is not set.", CLUSTER,
     ovnha_check_bundle_guard},
    {"bundle-proxy",
     "The proxy of a guarded bundle is missing, is not a clone, is disabled, has too "
     "few instances, is not monitored at least every 10 s, or is stopped on a host "
     "that has a container.",
     CLUSTER, ovnha_check_bundle_proxy},
    {"bundle-order",
     "The bundle is not ordered after the proxy, or the ordering is mandatory.", CLUSTER,
     ovnha_check_bundle_order},
    {"bundle-mounts",
     "/run/ovnha, /var/lib/ovnha or the database directory is not mounted, is "
     "read-only, or uses source-dir-root. The first two must have the same path on "
     "the host. Or the run directory is mounted from a directory in /run that nothing "
     "creates after a reboot.",
     CLUSTER, ovnha_check_bundle_mounts},
    {"bundle-capabilities",
     "The containers lack a capability or a mount, according to their daemons. If no "
     "daemon reports, the bundle's options are checked for the capabilities.",
     CLUSTER, ovnha_check_bundle_capabilities},
    {"bundle-options",
     "The options of a guarded bundle have --pid=host, or lack --stop-signal (info).",
     CLUSTER, ovnha_check_bundle_options},
    {"bundle-network", "A guarded bundle does not have network=host.", CLUSTER,
     ovnha_check_bundle_network},
    {"bundle-attributes", "container-attribute-target of a guarded bundle is not host.",
     CLUSTER, ovnha_check_bundle_attributes},
    {"bundle-replicas",
     "promoted-max of the bundle is not 1, or a guarded bundle has replicas-per-host "
     "above 1.",
     CLUSTER, ovnha_check_bundle_replicas},
    {"synchronous-guard",
     "synchronous_strict or synchronous_durable is set, but no database is synchronous.",
     CLUSTER, ovnha_check_synchronous_guard},
    {"synchronous-durable", "synchronous_durable is off (info).", CLUSTER,
     ovnha_check_synchronous_durable},
    {"synchronous-maintenance",
     "Pacemaker does not manage a synchronous resource, so stopping "
     "the cluster on the active node would leave the gate without its daemon.",
     CLUSTER, ovnha_check_synchronous_maintenance},
    {"synchronous-probes",
     "inactive_probe_interval is shorter than the pause after the loss of a replica: "
     "2.2 times the Corosync token timeout, at least 5 s, plus the fencing timeout on "
     "two nodes without a quorum device. Also proposes an interval for the clients of "
     "the synchronous databases (info).",
     CLUSTER, ovnha_check_synchronous_probes},
    {"connections",
     "A Connection row contradicts the parameters, or a replication listener is "
     "writable. ovnha status reports the same findings.",
     NODE, ovnha_check_connections},
    {"rbac-role", "The role of a Connection row is not in the RBAC_Role table.", NODE,
     ovnha_check_rbac_role},
    {"permissions",
     "Keys, certificates, database files, server sockets, or the database or state "
     "directories are world-writable. Or keys, database files or saved databases are "
     "world-readable (info for databases without TLS).",
     NODE, ovnha_check_permissions},
    {"files", "ovn_ctl, a key or a certificate is missing, or a key is unusable.", NODE,
     ovnha_check_files},
    {"user",
     "The ovn_user account does not exist, or the servers' account cannot read a TLS "
     "file. The second check needs root, and is skipped if files has a finding.",
     NODE, ovnha_check_user},
    {"certificates",
     "Replicas could not use the TLS files, or a certificate in use or its CA expires "
     "within 30 days or the last third of its lifetime, whichever is shorter.",
     NODE, ovnha_check_certificates},
    {"units", "The distribution's systemd units would start their own servers.", NODE,
     ovnha_check_units},
    {"old-settings",
     "/etc/default/ovn-central or /etc/sysconfig/ovn contains options, which ovnha "
     "ignores.",
     NODE, ovnha_check_old_settings},
    {"server-version", "The running ovsdb-server is not the installed version.", NODE,
     ovnha_check_server_version},
    {"clock", "The clock is not synchronized.", NODE, ovnha_check_clock},
    {"reachability",
     "The replication ports (6643, 6644) or the client ports of the active node are "
     "unreachable from this node.",
     NODE, ovnha_check_reachability},
    {"token", "The Corosync token timeout is below 300 ms or above 10 s.", NODE,
     ovnha_check_token},
    {"links",
     "Corosync marks a link as down after less than 250 ms, which happens with a "
     "short token timeout.",
     NODE, ovnha_check_links},
    {"two-nodes",
     "A two-node cluster without a quorum device lacks two_node or wait_for_all.", NODE,
     ovnha_check_two_nodes},
    {"consensus",
     "The Corosync consensus timeout does not exceed the join timeout, or is below the "
     "token timeout on more than two nodes. Or two nodes with a quorum device take more "
     "than 2.1 s to detect a loss (info).",
     NODE, ovnha_check_consensus},
    {"quorum-device",
     "The quorum device does not vote, or its algorithm is test. On two nodes: that is "
     "not ffsplit, timeout is below 500 ms, or sync_timeout can end before the device "
     "votes; or that vote delays a failover (info).",
     NODE, ovnha_check_quorum_device},
    {"witness-tls", "The witness or this node does not require TLS with certificates.",
     NODE, ovnha_check_witness_tls},
    {"heuristic",
     "The quorum device of two nodes does not run ovnha-heuristic with mode=on, at least "
     "once in each second or token timeout.",
     NODE, ovnha_check_heuristic},
    {"watchdog",
     "With watchdog fencing, sbd has no watchdog or ignores Pacemaker, or "
     "SBD_WATCHDOG_TIMEOUT is below the token timeout or the quorum device's "
     "sync_timeout. Or stonith-watchdog-timeout does not exceed it by 5 s and by that "
     "sync_timeout.",
     NODE, ovnha_check_watchdog},
    {"disk",
     "There is too little disk space for the databases or for preserved databases.", NODE,
     ovnha_check_disk},
    {"set-aside", "Six or more preserved databases have not been reviewed.", NODE,
     ovnha_check_set_aside},
    {"node-versions",
     "The nodes run different versions of ovnha-helper, ovsdb-server or ovn-northd.",
     NODES, ovnha_check_node_versions},
    {"synchronous",
     "A node ignores the parameter synchronous or runs an Open vSwitch that fails the "
     "probe, a remote bypasses the gate, or a Connection row is not served.",
     NODES, ovnha_check_synchronous},
    {"readiness",
     "The daemon of a node finds a port in use, unusable TLS files, a directory that "
     "it cannot write to, or a relay that could not serve. ovnha status reports the same findings.",
     NODES, ovnha_check_readiness},
    {"relays",
     "So many clients connect directly to so large a Southbound database that relays "
     "would shorten a failover (info).",
     NODES, ovnha_check_relays},
    {"clock-skew",
     "The clocks of two nodes differ by a second or more. A difference below 2.2 s "
     "may go undetected.",
     NODES, ovnha_check_clock_skew},
};

const size_t ovnha_n_checks = sizeof ovnha_checks / sizeof ovnha_checks[0];

/* The cluster with the parameters of one node, and what the current check finds in it. */
struct node_view {
    const char *name;
    struct ovnha_cli_cluster cluster;
    struct ovnha_findings findings;
};

static bool is_found_on_all(const struct node_view *views, size_t n,
                            const struct ovnha_finding *finding)
{
    for (size_t i = 0; i < n; i++) {
        if (!ovnha_findings_contain(&views[i].findings, finding)) {
            return false;
        }
    }
    return true;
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
    *OVNHA_LAST_REMEDY(findings) = found->remedy;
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
                        is_found_on_all(views, n, found) ? NULL : views[i].name);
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
