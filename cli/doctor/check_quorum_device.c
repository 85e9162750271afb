/* SPDX-License-Identifier: Apache-2.0 */
/* Checks the timers of Corosync, its quorum device and the watchdog against each other.
 */
#include "doctor.h"

#include <string.h>

#include "cli/view/fencing.h"
#include "cli/view/quorum_device.h"
#include "libovnha/base/shell_word.h"

/* The tutorial's settings. */
#define TOKEN_MS        1000LL
#define CONSENSUS_MS    250LL
#define TIMEOUT_MS      1250LL
#define SYNC_TIMEOUT_MS 3000LL
#define INTERVAL_MS     1000LL
#define WATCHDOG_S      5LL

/* The shortest timeout of the device that was tested, in the fast profile. */
#define TIMEOUT_MIN_MS 500

/* sbd feeds the watchdog for up to 4 s after the loss of quorum.  One more is a margin.
 */
#define FEEDING_MS 5000

/* A shorter delay is not worth a finding. */
#define SLACK_MS 500

#define CRM_RELOAD "crm corosync push && crm corosync reload"
#define CRM_RESTART_DEVICE                                                               \
    CRM_RELOAD " && crm cluster run 'systemctl restart corosync-qdevice'"

static long long larger(long long a, long long b)
{
    return a > b ? a : b;
}

bool ovnha_doctor_has_pair_with_device(const struct ovnha_doctor_facts *facts)
{
    return facts->host.n_nodes == 2 && facts->host.qdevice == OVNHA_YES;
}

bool ovnha_doctor_has_watchdog_fencing(const struct ovnha_doctor_facts *facts)
{
    return ovnha_cli_cluster_fencing(facts->cluster) == OVNHA_CLI_FENCED &&
           ovnha_watchdog_wait_ms(facts->cluster) != 0;
}

/* From the loss of a node to Corosync's new membership. */
static long long membership_ms(const struct ovnha_doctor_host *host)
{
    return host->token_ms + host->consensus_ms;
}

/* From the loss of a node to the device's vote for the other one.  corosync-qnetd drops a
 * node after 1.5 heartbeats, and a heartbeat takes 0.8 times the timeout. */
static long long vote_ms(const struct ovnha_doctor_host *host)
{
    return host->device.timeout_ms * 6 / 5;
}

/*
 * Corosync.
 */

/* The device comes first, because a vote that is late for a shorter token prevents the
 * failover.  The cluster is restarted, because a reload with another token can drop the
 * links for longer than that token. */
void ovnha_by_witness_timers(struct ovnha_findings *f,
                             const struct ovnha_doctor_host *host)
{
    char by_pcs[64] = "", by_crm[64] = "";

    if (host->device.timeout_ms > TIMEOUT_MS) {
        snprintf(by_pcs, sizeof by_pcs, "pcs quorum device update timeout=%lld && ",
                 TIMEOUT_MS);
        snprintf(by_crm, sizeof by_crm, "crm corosync set quorum.device.timeout %lld && ",
                 TIMEOUT_MS);
    }
    ovnha_by_pcs(
        f,
        "pcs cluster stop --all && %-spcs cluster config update totem token=%lld "
        "consensus=%lld; pcs cluster start --all",
        by_pcs, TOKEN_MS, CONSENSUS_MS);
    ovnha_by_crm(f,
                 "%-scrm corosync set totem.token %lld && crm corosync set "
                 "totem.consensus %lld && crm corosync push && crm cluster restart --all",
                 by_crm, TOKEN_MS, CONSENSUS_MS);
}

/* The first two rules are those of corosync.conf(5). */
void ovnha_check_consensus(const struct ovnha_doctor_facts *facts,
                           struct ovnha_findings *f)
{
    const struct ovnha_doctor_host *host = &facts->host;
    const bool is_slow = membership_ms(host) > TOKEN_MS + CONSENSUS_MS + SLACK_MS;

    if (host->consensus_ms <= 0) {
        return;
    }
    if (host->consensus_ms <= host->join_ms) {
        ovnha_say(f, OVNHA_CRITICAL,
                  "the Corosync consensus timeout of %lld ms does not exceed the join "
                  "timeout of %lld ms: the nodes can fail to form a membership",
                  host->consensus_ms, host->join_ms);
    } else if (host->n_nodes > 2 && host->consensus_ms < host->token_ms) {
        ovnha_say(f, OVNHA_WARNING,
                  "the Corosync consensus timeout of %lld ms is below the token timeout "
                  "of %lld ms, which is safe only on two nodes: a healthy node can be "
                  "declared lost",
                  host->consensus_ms, host->token_ms);
    } else {
        if (is_slow && ovnha_doctor_has_pair_with_device(facts)) {
            ovnha_say(f, OVNHA_FINE,
                      "Corosync takes %lld ms to detect a lost node (token %lld ms, "
                      "consensus %lld ms): that is sound, but slows a failover",
                      membership_ms(host), host->token_ms, host->consensus_ms);
            ovnha_advise(f, "unless the hosts can stall for a second, as virtual "
                            "machines do when they migrate, and while all nodes are "
                            "online; this interrupts the service");
            ovnha_by_witness_timers(f, host);
        }
        return;
    }
    const long long consensus = larger(host->token_ms * 6 / 5, 2 * host->join_ms);

    ovnha_by_pcs(f, "pcs cluster config update totem consensus=%lld", consensus);
    ovnha_by_crm(f, "crm corosync set totem.consensus %lld && " CRM_RELOAD, consensus);
}

/*
 * The device.
 */

/* A node with a bad cable can keep the witness waiting twice: for its new membership, and
 * for its reply to the refusal. */
#define WAITS_FOR_BAD_CABLE 2

static bool has_watchdog(const struct ovnha_doctor_facts *facts)
{
    return ovnha_doctor_has_watchdog_fencing(facts) && facts->host.sbd.file;
}

/* The vote is then ready with the membership, and sync_timeout fits the watchdog. */
static void by_device_timers(struct ovnha_findings *f,
                             const struct ovnha_doctor_facts *facts)
{
    const long long watchdog_ms = facts->host.sbd.timeout_s * 1000;
    long long vote = membership_ms(&facts->host);

    if (has_watchdog(facts) && vote > watchdog_ms / WAITS_FOR_BAD_CABLE) {
        vote = watchdog_ms / WAITS_FOR_BAD_CABLE;
    }
    const long long timeout = larger(TIMEOUT_MS, vote * 5 / 6 / 250 * 250);
    const long long sync_timeout = WAITS_FOR_BAD_CABLE * timeout * 6 / 5;

    ovnha_advise(f, "while all nodes are online");
    ovnha_by_pcs(f, "pcs quorum device update timeout=%lld sync_timeout=%lld", timeout,
                 sync_timeout);
    ovnha_by_crm(f,
                 "crm corosync set quorum.device.timeout %lld && crm corosync set "
                 "quorum.device.sync_timeout %lld && " CRM_RESTART_DEVICE,
                 timeout, sync_timeout);
}

static void check_algorithm(const struct ovnha_doctor_facts *facts,
                            struct ovnha_findings *f)
{
    const char *algorithm = facts->host.device.algorithm;

    if (strcmp(algorithm, "test") == 0) {
        ovnha_say(f, OVNHA_CRITICAL,
                  "the quorum device has the algorithm test, which votes for every "
                  "partition: that risks a split brain");
    } else if (strcmp(algorithm, "ffsplit") != 0 &&
               ovnha_doctor_has_pair_with_device(facts)) {
        ovnha_say(f, OVNHA_WARNING,
                  "the quorum device has the algorithm %s, but two nodes are tested only "
                  "with ffsplit",
                  algorithm);
    } else {
        return;
    }
    ovnha_advise(f, "while all nodes are online");
    ovnha_by_pcs(f, "pcs quorum device update model algorithm=ffsplit");
    ovnha_by_crm(
        f, "crm corosync set quorum.device.net.algorithm ffsplit && " CRM_RESTART_DEVICE);
}

/* As in sbd, which compares whole seconds. */
static bool sbd_distrusts_quorum(const struct ovnha_doctor_facts *facts)
{
    const struct ovnha_doctor_host *host = &facts->host;

    return has_watchdog(facts) &&
           host->device.sync_timeout_ms / 1000 > host->sbd.timeout_s;
}

static void check_device_timers(const struct ovnha_doctor_facts *facts,
                                struct ovnha_findings *f)
{
    const struct ovnha_doctor_host *host = &facts->host;
    const struct ovnha_device_facts *device = &host->device;
    const long long wait_ms = vote_ms(host) - membership_ms(host);

    if (wait_ms + SLACK_MS > device->sync_timeout_ms) {
        ovnha_say(f, OVNHA_CRITICAL,
                  "with timeout=%lld, the quorum device votes %lld ms after a node is "
                  "lost, but sync_timeout=%lld can end the wait earlier: the remaining "
                  "node then loses quorum too",
                  device->timeout_ms, vote_ms(host), device->sync_timeout_ms);
    } else if (WAITS_FOR_BAD_CABLE * vote_ms(host) > device->sync_timeout_ms) {
        ovnha_say(f, OVNHA_WARNING,
                  "with timeout=%lld, a cable that flaps or loses packets can delay the "
                  "vote beyond sync_timeout=%lld: the healthy node then waits for the "
                  "other one",
                  device->timeout_ms, device->sync_timeout_ms);
    } else if (device->timeout_ms < TIMEOUT_MIN_MS) {
        ovnha_say(f, OVNHA_WARNING,
                  "the quorum device has timeout=%lld, below the tested minimum of %d "
                  "ms: a busy node can lose its vote",
                  device->timeout_ms, TIMEOUT_MIN_MS);
    } else if (wait_ms > SLACK_MS && !sbd_distrusts_quorum(facts)) {
        ovnha_say(f, OVNHA_FINE,
                  "with timeout=%lld, a failover waits up to %lld ms for the vote of the "
                  "quorum device: that is sound, but slow",
                  device->timeout_ms, wait_ms);
    } else {
        return;
    }
    by_device_timers(f, facts);
}

void ovnha_check_quorum_device(const struct ovnha_doctor_facts *facts,
                               struct ovnha_findings *f)
{
    if (!facts->host.device.algorithm[0]) {
        return;
    }
    ovnha_find_missing_device_vote(f, facts->cluster);
    check_algorithm(facts, f);
    if (ovnha_doctor_has_pair_with_device(facts)) {
        check_device_timers(facts, f);
    }
}

void ovnha_check_witness_tls(const struct ovnha_doctor_facts *facts,
                             struct ovnha_findings *f)
{
    const struct ovnha_device_facts *device = &facts->host.device;

    if (device->witness[0] && !device->requires_tls) {
        ovnha_say(f, OVNHA_WARNING,
                  "this node does not require TLS of the witness: any host that takes "
                  "the address of %s can give it a vote",
                  device->witness);
        ovnha_advise(f, "while all nodes are online, and have their certificates for the "
                        "witness");
        ovnha_by_pcs(f, "pcs quorum device update model tls=required --force");
        ovnha_by_crm(
            f, "crm corosync set quorum.device.net.tls required && " CRM_RESTART_DEVICE);
    }
    if (facts->host.witness_is_open) {
        ovnha_say(f, OVNHA_WARNING,
                  "the witness %s admits a node without a certificate: any host that "
                  "reaches it can take this cluster's vote",
                  device->witness);
        ovnha_advise(f,
                     "once the nodes use TLS, and while all are online, add '-s req' to "
                     "COROSYNC_QNETD_OPTIONS in /etc/default/corosync-qnetd on the "
                     "witness, remove any '-c off', and restart corosync-qnetd");
    }
}

/*
 * The heuristic.
 */

static void by_heuristic(struct ovnha_findings *f, const struct ovnha_doctor_host *host)
{
    const char *path =
        host->device.heuristic[0] ? host->device.heuristic : OVNHA_HEURISTIC_PATH;
    char pcs[320] = "", crm[360] = "";

    if (!host->device.heuristic[0]) {
        ovnha_shell_format(pcs, sizeof pcs, " exec_ovnha=%s", path);
        ovnha_shell_format(crm, sizeof crm,
                           "crm corosync set quorum.device.heuristics.exec_ovnha %s && ",
                           path);
    }
    ovnha_advise(f, "while all nodes are online");
    ovnha_by_pcs(f, "pcs quorum device update heuristics mode=on interval=%lld%-s",
                 INTERVAL_MS, pcs);
    ovnha_by_crm(f,
                 "%-scrm corosync set quorum.device.heuristics.mode on && crm corosync "
                 "set quorum.device.heuristics.interval %lld && " CRM_RESTART_DEVICE,
                 crm, INTERVAL_MS);
}

void ovnha_check_heuristic(const struct ovnha_doctor_facts *facts,
                           struct ovnha_findings *f)
{
    const struct ovnha_doctor_host *host = &facts->host;
    const struct ovnha_device_facts *device = &host->device;
    const bool is_used =
        device->heuristic[0] && strcmp(device->heuristics_mode, "off") != 0;

    if (!device->algorithm[0] || !ovnha_doctor_has_pair_with_device(facts)) {
        return;
    }
    if (host->lacks_heuristic) {
        ovnha_say(f, OVNHA_WARNING,
                  "the heuristic %s is not executable on this node, which can therefore "
                  "lose a tie while it is active",
                  device->heuristic);
        ovnha_advise(f, "install ovnha there, or correct the path in corosync.conf");
    }
    if (!is_used) {
        ovnha_say(f, OVNHA_WARNING,
                  "the quorum device does not run " OVNHA_HEURISTIC_NAME
                  ": if the nodes lose contact, it can vote for one that cannot serve, "
                  "such as a node in standby");
    } else if (strcmp(device->heuristics_mode, "sync") == 0) {
        ovnha_say(f, OVNHA_WARNING,
                  "with mode=sync, the quorum device does not learn of a promotion: a "
                  "paused node that wakes can take the vote from its successor");
    } else if (device->heuristics_interval_ms > larger(INTERVAL_MS, host->token_ms)) {
        ovnha_say(f, OVNHA_WARNING,
                  "the heuristic runs only every %lld ms: for that long after a "
                  "promotion, a paused node that wakes can take the vote from its "
                  "successor",
                  device->heuristics_interval_ms);
    } else {
        return;
    }
    by_heuristic(f, host);
}

/*
 * The watchdog.
 */

/* Pacemaker exits if its property is below sbd's timeout, so pcs deletes the property. */
static void by_watchdog_timeout(struct ovnha_findings *f,
                                const struct ovnha_doctor_facts *facts, long long seconds)
{
    const struct ovnha_sbd_facts *sbd = &facts->host.sbd;
    const char *property = ovnha_watchdog_property(facts->cluster);
    const char *watchdog = sbd->watchdog[0] ? sbd->watchdog : "/dev/watchdog";
    char setting[OVNHA_REMEDY_TEXT];

    ovnha_shell_format(setting, sizeof setting,
                       "(echo SBD_WATCHDOG_DEV=%s; echo SBD_WATCHDOG_TIMEOUT=%lld) >>%s",
                       watchdog, seconds, sbd->file);
    ovnha_advise(f, "these commands interrupt the service");
    ovnha_by_pcs(f,
                 "pcs cluster stop --all && pcs stonith sbd enable watchdog=%s "
                 "SBD_WATCHDOG_TIMEOUT=%lld && pcs cluster start --all --wait && pcs "
                 "property set %s=%llds",
                 watchdog, seconds, property, 2 * seconds);
    ovnha_by_crm(f,
                 "crm configure property %s=%llds && crm cluster run %s && crm cluster "
                 "restart --all",
                 property, 2 * seconds, setting);
}

static void check_distrust(const struct ovnha_doctor_facts *facts,
                           struct ovnha_findings *f)
{
    const struct ovnha_doctor_host *host = &facts->host;

    ovnha_say(f, OVNHA_CRITICAL,
              "sync_timeout=%lld of the quorum device exceeds SBD_WATCHDOG_TIMEOUT=%lld: "
              "sbd then distrusts the quorum, and cannot fence reliably",
              host->device.sync_timeout_ms, host->sbd.timeout_s);
    if (host->sbd.timeout_s * 1000 >= SYNC_TIMEOUT_MS) {
        by_device_timers(f, facts);
    } else {
        by_watchdog_timeout(f, facts, WATCHDOG_S);
    }
}

/* An isolated node can wait for the device while the other one already counts the time.
 */
static void check_wait(const struct ovnha_doctor_facts *facts, struct ovnha_findings *f)
{
    const struct ovnha_doctor_host *host = &facts->host;
    const char *property = ovnha_watchdog_property(facts->cluster);
    const long long timeout_ms = host->sbd.timeout_s * 1000;
    const long long configured_ms = ovnha_watchdog_wait_ms(facts->cluster);
    const long long wait_ms = configured_ms < 0 ? 2 * timeout_ms : configured_ms;
    const long long reset_ms =
        timeout_ms + larger(FEEDING_MS, host->device.sync_timeout_ms);
    const long long proposed_s = (larger(reset_ms, 2 * timeout_ms) + 999) / 1000;

    if (wait_ms >= reset_ms) {
        return;
    }
    ovnha_say(f, OVNHA_CRITICAL,
              "Pacemaker counts a node as fenced after %lld s (%s), but with "
              "SBD_WATCHDOG_TIMEOUT=%lld its reset can take %lld s: the node may still "
              "be running",
              wait_ms / 1000, property, host->sbd.timeout_s, (reset_ms + 999) / 1000);
    ovnha_by_pcs(f, "pcs property set %s=%llds", property, proposed_s);
    ovnha_by_crm(f, "crm configure property %s=%llds", property, proposed_s);
}

/* With a shared disk, the timeouts are on that disk. */
void ovnha_check_watchdog(const struct ovnha_doctor_facts *facts,
                          struct ovnha_findings *f)
{
    const struct ovnha_doctor_host *host = &facts->host;
    const struct ovnha_sbd_facts *sbd = &host->sbd;
    const long long token_s = (host->token_ms + 999) / 1000;

    if (!ovnha_doctor_has_watchdog_fencing(facts)) {
        return;
    }
    if (sbd->ignores_pacemaker) {
        ovnha_say(f, OVNHA_CRITICAL,
                  "%s makes sbd ignore Pacemaker: a node without quorum would count as "
                  "fenced, although nothing resets it",
                  sbd->file);
        ovnha_advise(f,
                     "on each node in turn, set SBD_PACEMAKER=yes there, remove any -P "
                     "from SBD_OPTS, and restart the cluster");
        return;
    }
    if (!sbd->file || sbd->has_disk) {
        return;
    }
    if (!sbd->watchdog[0] || sbd->timeout_s <= 0) {
        ovnha_say(f, OVNHA_CRITICAL,
                  "%s turns the watchdog off: Pacemaker would count a hung node as "
                  "fenced, although nothing resets it",
                  sbd->file);
        by_watchdog_timeout(f, facts, larger(WATCHDOG_S, sbd->timeout_s));
        return;
    }
    if (sbd_distrusts_quorum(facts)) {
        check_distrust(facts, f);
        return;
    }
    check_wait(facts, f);
    if (token_s > sbd->timeout_s) {
        ovnha_say(f, OVNHA_WARNING,
                  "SBD_WATCHDOG_TIMEOUT=%lld is below the Corosync token timeout of %lld "
                  "ms: a stall that Corosync tolerates can reset the node",
                  sbd->timeout_s, host->token_ms);
        by_watchdog_timeout(f, facts, larger(WATCHDOG_S, 2 * token_s));
    }
}
