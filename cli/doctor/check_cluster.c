/* SPDX-License-Identifier: Apache-2.0 */
/* Checks of the cluster: fencing, quorum, maintenance, versions, and of corosync. */
#include "doctor.h"

#include "cli/view/fencing_doubts.h"
#include "cli/view/judge.h"
#include "cli/view/survival.h"

/* A majority protects the writes of guarded instances without fencing: the minority can
 * neither confirm a write nor exclude the replicas that it misses.  A file does not show
 * how Corosync counts the votes. */
static bool is_protected_by_majority(const struct ovnha_doctor_facts *facts)
{
    if (!facts->host.looked || facts->host.quorum.has_exception) {
        return false;
    }
    if (ovnha_doctor_count_nodes(facts) == 2) {
        return false;
    }
    return ovnha_cli_is_true(ovnha_doctor_parameter(facts->cluster->db, "guard"));
}

void ovnha_check_fencing(const struct ovnha_doctor_facts *facts,
                         struct ovnha_findings *findings)
{
    const enum ovnha_cli_fencing fencing = ovnha_cli_cluster_fencing(facts->cluster);
    const bool is_safe =
        fencing == OVNHA_CLI_FENCING_OFF && is_protected_by_majority(facts);

    ovnha_find_no_fencing(findings, is_safe ? OVNHA_WARNING : OVNHA_CRITICAL,
                          facts->cluster);
    if (fencing == OVNHA_CLI_FENCED) {
        ovnha_find_fencing_gaps(findings, OVNHA_CRITICAL, facts->cluster);
        ovnha_find_fencing_doubts(findings, facts->cluster);
        ovnha_find_movable_devices(findings, facts->cluster);
    }
}

void ovnha_check_quorum_policy(const struct ovnha_doctor_facts *facts,
                               struct ovnha_findings *findings)
{
    const char *policy =
        ovnha_cli_cluster_property(facts->cluster, "no-quorum-policy", "stop");

    if (ovnha_is(policy, "ignore")) {
        ovnha_say(findings, OVNHA_CRITICAL,
                  "no-quorum-policy is ignore: in a network partition, Pacemaker tries "
                  "to promote a node on each side, which risks a split brain");
    } else if (ovnha_is(policy, "freeze")) {
        ovnha_say(
            findings, OVNHA_WARNING,
            "no-quorum-policy is freeze: an active node that loses quorum keeps the active role and the virtual IP and can still accept writes, so clients do not fail over, and those writes are lost if another partition promotes a node");
    } else {
        return;
    }
    ovnha_by(findings, OVNHA_SET_PROPERTY, "no-quorum-policy", "stop");
}

void ovnha_check_maintenance(const struct ovnha_doctor_facts *facts,
                             struct ovnha_findings *findings)
{
    const struct ovnha_cli_cluster *cluster = facts->cluster;

    for (size_t i = 0; i < cluster->n_nodes; i++) {
        (void)ovnha_find_unmanaged(findings, OVNHA_WARNING, cluster, &cluster->node[i]);
    }
    if (cluster->n_nodes == 0) { /* of a file */
        (void)ovnha_find_unmanaged(findings, OVNHA_WARNING, cluster, NULL);
    }
}

void ovnha_check_pacemaker_versions(const struct ovnha_doctor_facts *facts,
                                    struct ovnha_findings *findings)
{
    if (facts->cluster->mixed_version) {
        ovnha_find_mixed_versions(findings);
    }
}

/*
 * Corosync on this host: timeouts, and the votes of two nodes.
 */

void ovnha_check_token(const struct ovnha_doctor_facts *facts,
                       struct ovnha_findings *findings)
{
    const long long token = facts->host.token_ms;

    if (token > 10000) {
        ovnha_say(findings, OVNHA_WARNING,
                  "the Corosync token timeout is %lld ms: a node failure goes undetected "
                  "for that long, which delays the failover",
                  token);
    } else if (token > 0 && token < 300) {
        ovnha_say(findings, OVNHA_WARNING,
                  "the Corosync token timeout is %lld ms, below the tested minimum of "
                  "300 ms: a busy node can be declared lost",
                  token);
    } else {
        return;
    }
    /* A reload with another token can drop the links, and a node is then fenced. */
    ovnha_advise(findings, "while all nodes are online; this interrupts the service");
    if (ovnha_doctor_has_pair_with_device(facts)) {
        ovnha_by_witness_timers(findings, &facts->host);
        return;
    }
    ovnha_by_pcs(findings, "pcs cluster stop --all && pcs cluster config update totem "
                           "token=3000; pcs cluster start --all");
    ovnha_by_crm(findings, "crm corosync set totem.token 3000 && crm corosync push && "
                           "crm cluster restart --all");
}

/* Half of 300 ms was too short, half of 1000 ms was not: doc/pacemaker.md. */
#define PING_TIMEOUT_MIN_MS 250

void ovnha_check_links(const struct ovnha_doctor_facts *facts,
                       struct ovnha_findings *findings)
{
    const long long timeout = facts->host.ping_timeout_ms;

    if (timeout <= 0 || timeout >= PING_TIMEOUT_MIN_MS) {
        return;
    }
    ovnha_say(findings, OVNHA_WARNING,
              "the Corosync link timeout (knet_ping_timeout, by default half the token "
              "timeout) is only %lld ms: after a node failure, the remaining nodes also "
              "lose contact with each other every few seconds",
              timeout);
    ovnha_by_pcs(findings,
                 "pcs cluster stop --all; pcs cluster link update 0 options "
                 "ping_interval=200 ping_timeout=1000; pcs cluster start --all");
    ovnha_by_crm(findings,
                 "crm corosync edit (set knet_ping_interval: 200 and knet_ping_timeout: "
                 "1000 in the interface section of totem); crm cluster restart --all");
}

void ovnha_check_two_nodes(const struct ovnha_doctor_facts *facts,
                           struct ovnha_findings *findings)
{
    const struct ovnha_doctor_host *host = &facts->host;

    if (host->n_nodes != 2 || host->qdevice == OVNHA_YES) {
        return;
    }
    if (host->wait_for_all == OVNHA_NO) {
        ovnha_say(findings, OVNHA_WARNING,
                  "this two-node cluster has neither wait_for_all nor a quorum device: a "
                  "node that boots alone has quorum, and can fence the other node or "
                  "cause a split brain");
        ovnha_by_pcs(findings,
                     "pcs quorum update wait_for_all=1 (with the cluster stopped)");
        ovnha_by_crm(findings,
                     "crm corosync set quorum.wait_for_all 1 (with the cluster stopped)");
    }
    if (host->two_node == OVNHA_NO) {
        ovnha_say(findings, OVNHA_CRITICAL,
                  "this two-node cluster has neither two_node: 1 nor a quorum device: if "
                  "one node fails, the other loses quorum and stops the databases");
        ovnha_by_pcs(findings,
                     "pcs quorum device add model net host=... algorithm=ffsplit, or set "
                     "two_node: 1 in corosync.conf");
        ovnha_by_crm(findings,
                     "crm cluster init qdevice --qnetd-hostname=..., or crm corosync set "
                     "quorum.two_node 1");
    }
}
