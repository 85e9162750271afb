/* SPDX-License-Identifier: Apache-2.0 */
/* The table of all checks of `ovnha doctor`. */
#include "doctor.h"

#include <string.h>

#define CLUSTER OVNHA_ABOUT_CLUSTER
#define NODE    OVNHA_ABOUT_NODE
#define NODES   OVNHA_ABOUT_NODES

const struct ovnha_check ovnha_checks[] = {
    {"fencing", "nodes can be fenced", CLUSTER, ovnha_check_fencing},
    {"quorum-policy", "what is done without quorum", CLUSTER, ovnha_check_quorum_policy},
    {"maintenance", "Pacemaker may act", CLUSTER, ovnha_check_maintenance},
    {"pacemaker-versions", "all nodes run the same Pacemaker", CLUSTER,
     ovnha_check_pacemaker_versions},
    {"promotable", "the resource is a promotable clone", CLUSTER, ovnha_check_promotable},
    {"notify", "replicas are told of promotions", CLUSTER, ovnha_check_notify},
    {"instances", "one instance on a node, one of them promoted", CLUSTER,
     ovnha_check_instances},
    {"monitors", "both roles are monitored", CLUSTER, ovnha_check_monitors},
    {"monitor-intervals", "at intervals that differ", CLUSTER,
     ovnha_check_monitor_intervals},
    {"on-fail", "failures lead to something", CLUSTER, ovnha_check_on_fail},
    {"timeouts", "operations have the time that databases of this size need", CLUSTER,
     ovnha_check_timeouts},
    {"vip", "something brings up the address of clients", CLUSTER, ovnha_check_vip},
    {"vip-colocation", "it follows the promoted role", CLUSTER,
     ovnha_check_vip_colocation},
    {"vip-colocation-score", "whatever happens", CLUSTER,
     ovnha_check_vip_colocation_score},
    {"vip-order", "no order has it up before the promotion, and gone after the demotion",
     CLUSTER, ovnha_check_vip_order},
    {"order-action", "after the promotion, not after the start", CLUSTER,
     ovnha_check_order_action},
    {"parameters", "values that the agent accepts", CLUSTER, ovnha_check_parameters},
    {"probes", "probe intervals that fit", CLUSTER, ovnha_check_probes},
    {"clashes", "no other resource has the same directories or ports", CLUSTER,
     ovnha_check_clashes},
    {"members", "the record's members are nodes of the cluster", CLUSTER,
     ovnha_check_members},
    {"mixed-guard", "the instances are all guarded or all unguarded", CLUSTER,
     ovnha_check_mixed_guard},
    {"constraints", "nothing is left of earlier moves", CLUSTER, ovnha_check_constraints},
    {"cut-off-move", "no switchover was cut off", CLUSTER, ovnha_check_cut_off_move},
    {"migration-threshold", "failures are forgotten", CLUSTER,
     ovnha_check_migration_threshold},
    {"stickiness", "instances can be moved", CLUSTER, ovnha_check_stickiness},
    {"rbac", "Southbound uses RBAC if it uses TLS", CLUSTER, ovnha_check_rbac},
    {"rbac-northbound", "chassis cannot bypass RBAC through Northbound", CLUSTER,
     ovnha_check_rbac_northbound},
    {"privileged-port", "the privileged port needs a firewall", CLUSTER,
     ovnha_check_privileged_port},
    {"northd-port", "ovn-northd does not use the port that RBAC restricts", CLUSTER,
     ovnha_check_northd_port},
    {"rbac-relay", "no relay bypasses RBAC", CLUSTER, ovnha_check_relay_rbac},
    {"connections", "Connection rows agree with the parameters", NODE,
     ovnha_check_connections},
    {"rbac-role", "the RBAC role exists", NODE, ovnha_check_rbac_role},
    {"permissions", "other users have no access to keys, databases and state", NODE,
     ovnha_check_permissions},
    {"files", "ovn-ctl and the keys are there", NODE, ovnha_check_files},
    {"user", "the servers' account exists and can read the TLS files", NODE,
     ovnha_check_user},
    {"certificates", "certificates last for a while", NODE, ovnha_check_certificates},
    {"units", "no unit of the distribution starts servers of its own", NODE,
     ovnha_check_units},
    {"old-settings", "no settings are left that have no effect", NODE,
     ovnha_check_old_settings},
    {"server-version", "what runs is what is installed", NODE,
     ovnha_check_server_version},
    {"clock", "the clock is synchronised", NODE, ovnha_check_clock},
    {"reachability", "the ports of the active can be reached", NODE,
     ovnha_check_reachability},
    {"token", "corosync's token timeout", NODE, ovnha_check_token},
    {"links", "how soon corosync takes a link for down", NODE, ovnha_check_links},
    {"two-nodes", "two nodes know what to do when one is lost", NODE,
     ovnha_check_two_nodes},
    {"disk", "room for the databases and for copies that are set aside", NODE,
     ovnha_check_disk},
    {"set-aside", "not too many of these copies", NODE, ovnha_check_set_aside},
    {"northd-standby", "ovn-northd waits without costing much", NODE,
     ovnha_check_northd_standby},
    {"node-versions", "nodes run the same versions", NODES, ovnha_check_node_versions},
    {"clock-skew", "their clocks show the same time", NODES, ovnha_check_clock_skew},
};

const size_t ovnha_n_checks = sizeof ovnha_checks / sizeof ovnha_checks[0];

void ovnha_doctor_examine(const struct ovnha_doctor_facts *facts,
                          struct ovnha_findings *findings)
{
    memset(findings, 0, sizeof *findings);
    for (size_t i = 0; i < ovnha_n_checks; i++) {
        const struct ovnha_check *one = &ovnha_checks[i];

        if (facts->host.looked || one->about == OVNHA_ABOUT_CLUSTER) {
            findings->check = one->name;
            one->run(facts, findings);
        }
    }
}
