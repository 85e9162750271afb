/* SPDX-License-Identifier: Apache-2.0 */
/* What more than one command asks of the cluster. */
#include "judge.h"

#include <errno.h>
#include <string.h>

#include "bundle.h"
#include "fencing.h"
#include "judge_bundle.h"
#include "overview.h"
#include "quorum_device.h"
#include "waiting.h"
#include "cli/base/stamp.h"
#include "cli/base/text_codes.h"
#include "libovnha/base/shell_word.h"

/* Why `node` stays writable without quorum, or NULL if it does not. */
static const char *why_writable(const struct ovnha_cli_cluster *cluster,
                                const struct ovnha_cli_node *node)
{
    const char *policy = ovnha_cli_cluster_property(cluster, "no-quorum-policy", "");

    if (!node->online || node->role != OVNHA_CLI_PROMOTED) {
        return NULL;
    }
    if (strcmp(policy, "freeze") == 0) {
        return "no-quorum-policy=freeze";
    }
    if (strcmp(policy, "ignore") == 0) {
        return "no-quorum-policy=ignore";
    }
    return node->managed || node->blocked ? NULL : "the resource is unmanaged";
}

void ovnha_find_no_quorum(struct ovnha_findings *f,
                          const struct ovnha_cli_cluster *cluster)
{
    for (size_t i = 0; i < cluster->n_nodes; i++) {
        const char *name = cluster->node[i].name;
        const char *why = why_writable(cluster, &cluster->node[i]);

        if (why) {
            ovnha_findings_add(f, OVNHA_CRITICAL, OVNHA_FINDING_NO_QUORUM, "",
                               "there is no quorum, but %s can still accept writes (%s): "
                               "split brain if another partition promotes a node",
                               name, why);
            ovnha_advise(f,
                         "start the other nodes or repair the network; if another node "
                         "is promoted, keep clients away from %s",
                         name);
            return;
        }
    }
    ovnha_findings_add(
        f, OVNHA_CRITICAL, OVNHA_FINDING_NO_QUORUM, "",
        "there is no quorum: too few nodes are reachable, so this node serves no "
        "database");
    ovnha_advise(f, "repair the network%s, or start the other nodes",
                 ovnha_has_quorum_device(cluster) ? " or the quorum device" : "");
    ovnha_run(f, OVNHA_START_CLUSTER, "--all");
    ovnha_then(f, "if they are lost permanently, " OVNHA_SEE("No quorum"));
}

/* Pacemaker exits on a node that has no sbd when the property is set. */
static void by_watchdog(struct ovnha_findings *f, const struct ovnha_cli_cluster *cluster,
                        const char *enabled)
{
    const char *timeout = ovnha_watchdog_property(cluster);

    ovnha_advise(f, "install sbd on all nodes; these commands interrupt the service");
    ovnha_by_pcs(f,
                 "pcs quorum device update timeout=1250 sync_timeout=3000 && pcs stonith "
                 "sbd enable && pcs cluster stop --all && pcs cluster start --all --wait "
                 "&& pcs property set %s=10s %s=true",
                 timeout, enabled);
    ovnha_by_crm(f, "crm cluster init sbd --enable-sbd && crm configure property %s=true",
                 enabled);
}

static void find_quorum_without_fencing(struct ovnha_findings *f,
                                        enum ovnha_severity severity,
                                        const struct ovnha_cli_cluster *cluster,
                                        const char *enabled)
{
    ovnha_findings_add(f, severity, OVNHA_FINDING_NO_FENCING, "",
                       "fencing is disabled, and a quorum device does not replace it: a "
                       "node that hangs or loses Corosync keeps the virtual IP");
    by_watchdog(f, cluster, enabled);
}

void ovnha_find_no_fencing(struct ovnha_findings *f, enum ovnha_severity severity,
                           const struct ovnha_cli_cluster *cluster)
{
    const enum ovnha_cli_fencing state = ovnha_cli_cluster_fencing(cluster);
    const char *name =
        ovnha_cli_name_in_force(cluster, "fencing-enabled", "stonith-enabled");

    if (state == OVNHA_CLI_FENCING_OFF && ovnha_has_quorum_device(cluster)) {
        find_quorum_without_fencing(f, severity, cluster, name);
    } else if (state == OVNHA_CLI_FENCING_OFF) {
        ovnha_findings_add(f, severity, OVNHA_FINDING_NO_FENCING, "",
                           "fencing is disabled: a network partition can cause a split "
                           "brain, in which the writes of one side are lost");
        ovnha_by_pcs(f, "pcs stonith create ...; pcs property set %s=true", name);
        ovnha_by_crm(f,
                     "crm configure primitive ... stonith:...; crm configure property "
                     "%s=true",
                     name);
    } else if (state == OVNHA_CLI_WITHOUT_DEVICE) {
        const bool runs = ovnha_cli_cluster_count_running(cluster) > 0;

        ovnha_findings_add(
            f, runs ? severity : OVNHA_CRITICAL, OVNHA_FINDING_NO_FENCING, "",
            "fencing is enabled, but no fencing device is configured: %s",
            runs ? "a failover waits until an administrator confirms that the lost node "
                   "is off"
                 : "Pacemaker starts no resources without one");
        if (!runs) {
            ovnha_advise(f, "for a trial only, set %s=false; otherwise", name);
        }
        ovnha_by_pcs(f, "pcs stonith create ... (pcs stonith list)");
        ovnha_by_crm(f, "crm configure primitive ... stonith:... (crm ra list stonith)");
        if (ovnha_has_quorum_device(cluster)) {
            by_watchdog(f, cluster, name);
        }
    }
}

void ovnha_find_mixed_versions(struct ovnha_findings *f)
{
    ovnha_say(f, OVNHA_WARNING,
              "the nodes run different Pacemaker versions: a node with the older version "
              "may be unable to rejoin after it leaves the cluster");
    ovnha_advise(f, "finish the upgrade on all nodes (crm_mon -1 shows the DC's "
                    "version)");
}

bool ovnha_find_several_promoted(struct ovnha_findings *f,
                                 const struct ovnha_cli_cluster *cluster)
{
    const size_t n = ovnha_cli_cluster_count_promoted(cluster);

    if (n < 2) {
        return false;
    }
    ovnha_findings_add(f, OVNHA_CRITICAL, OVNHA_FINDING_SEVERAL_PROMOTED, "",
                       "split brain: %zu nodes are promoted", n);
    ovnha_advise(f, "on the node that clients must not use");
    ovnha_run(f, OVNHA_STOP_CLUSTER, "--force");
    ovnha_then(f, "then repair fencing; " OVNHA_SEE("Split brain"));
    return true;
}

void ovnha_find_promoted_max(struct ovnha_findings *f,
                             const struct ovnha_cli_cluster *cluster)
{
    const char *max = ovnha_cli_in_bundle(cluster)
                          ? cluster->bundle.promoted_max
                          : ovnha_cli_meta(cluster->db, "promoted-max");

    max = max ? max : ovnha_cli_meta(cluster->db, "master-max");
    if (max && ovnha_cli_score(max) > 1) {
        ovnha_findings_add(f, OVNHA_WARNING, OVNHA_FINDING_PROMOTED_MAX, "",
                           "promoted-max is %s instead of 1, which prevents a switchover",
                           max);
        ovnha_advise(f, "set it to 1; 'ovnha doctor' prints the command");
    }
}

/*
 * Nodes.
 */

/* Pacemaker fences no node otherwise. */
static bool manages_any(const struct ovnha_cli_cluster *cluster)
{
    bool is_managed = cluster->db->managed;

    for (size_t i = 0; i < cluster->n_nodes; i++) {
        is_managed = is_managed || (cluster->node[i].online && cluster->node[i].managed);
    }
    for (size_t i = 0; i < cluster->n_resources; i++) {
        is_managed = is_managed || cluster->resource[i].managed;
    }
    return is_managed && !cluster->maintenance_mode;
}

/* To confirm before fencing has failed would promote another while this one may still
 * write. */
static void find_unclean(struct ovnha_findings *f, enum ovnha_severity severity,
                         const struct ovnha_cli_cluster *cluster,
                         const struct ovnha_cli_node *node)
{
    const bool fenced = ovnha_cli_cluster_fencing(cluster) == OVNHA_CLI_FENCED;
    const char *name = node->name;

    if (cluster->quorate && !node->online &&
        ovnha_cli_cluster_fencing(cluster) == OVNHA_CLI_FENCING_OFF) {
        ovnha_findings_add(f, severity, OVNHA_FINDING_UNCLEAN, name,
                           "%s is unreachable, and Pacemaker has not reacted yet", name);
        ovnha_by_waiting(f, cluster, OVNHA_WAIT_S, "Pacemaker's reaction",
                         "boot %s, or repair its network", name);
        return;
    }
    if (cluster->quorate && fenced && manages_any(cluster) && node->failed_fencings > 0) {
        ovnha_findings_add(f, severity, OVNHA_FINDING_UNCLEAN, name,
                           "%s is %s, and fencing has failed %u time%s", name,
                           node->online ? "unclean" : "unreachable",
                           node->failed_fencings, node->failed_fencings == 1 ? "" : "s");
        ovnha_advise(f, "repair the fencing device (pcs stonith history), then");
        ovnha_run(f, OVNHA_FENCE_NODE, name);
        ovnha_then(f, "or power the node off, verify that it is off, then");
        ovnha_run(f, OVNHA_CONFIRM_OFF, name);
        return;
    }
    ovnha_findings_add(f, severity, OVNHA_FINDING_UNCLEAN, name, "%s is %s and %s", name,
                       node->online ? "unclean" : "unreachable",
                       !cluster->quorate ? "cannot be fenced without quorum"
                       : fenced && !manages_any(cluster)
                           ? "is not fenced in maintenance mode"
                       : fenced ? "is being fenced"
                                : "cannot be fenced: no fencing device is configured");
    if (cluster->quorate && fenced && !manages_any(cluster)) {
        ovnha_by_managing(f, cluster, node);
        ovnha_advise(f, "let Pacemaker fence it");
    } else if (cluster->quorate && fenced) {
        ovnha_by_waiting(f, cluster, OVNHA_WAIT_LONG_S, "fencing (pcs stonith history)",
                         "power %s off, verify that it is off, and run", name);
        ovnha_run(f, OVNHA_CONFIRM_OFF, name);
    } else if (cluster->quorate) {
        ovnha_advise(f, "verify that %s is powered off, then", name);
        ovnha_run(f, OVNHA_CONFIRM_OFF, name);
    }
}

/* Without fencing, the removal of a lost node stays pending.  A confirmation completes
 * it, but only while the active node serves. */
static bool blocks_restart(const struct ovnha_cli_cluster *cluster,
                           const struct ovnha_cli_node *node)
{
    const struct ovnha_cli_node *active = ovnha_cli_cluster_promoted(cluster);

    if (!active || !active->online || cluster->record.voters.n != 2) {
        return false;
    }
    return ovnha_has_quorum_device(cluster) &&
           ovnha_cli_cluster_fencing(cluster) == OVNHA_CLI_FENCING_OFF &&
           ovnha_repl_is_leaving(&cluster->record, node->name);
}

bool ovnha_find_absence(struct ovnha_findings *f, enum ovnha_severity severity,
                        const struct ovnha_cli_cluster *cluster,
                        const struct ovnha_cli_node *node)
{
    const char *name = node->name;

    if (node->unclean) {
        find_unclean(f, severity, cluster, node);
    } else if (node->pending) {
        ovnha_findings_add(
            f, severity, OVNHA_FINDING_JOINING, name,
            "%s is a Corosync member, but its Pacemaker is stopped or has not joined yet",
            name);
        ovnha_advise(
            f, "start Pacemaker there, which is harmless if it is starting already");
        ovnha_by(f, OVNHA_START_CLUSTER, name);
    } else if (!node->online && blocks_restart(cluster, node)) {
        ovnha_findings_add(f, severity, OVNHA_FINDING_OFFLINE, name,
                           "%s is offline, but not known to be off: if the active node "
                           "restarts or loses quorum, it will wait for %s",
                           name, name);
        ovnha_run(f, OVNHA_START_CLUSTER, name);
        ovnha_then(f, "or verify that it is powered off, and then run now");
        ovnha_run(f, OVNHA_CONFIRM_OFF, name);
    } else if (!node->online && node->standby) {
        ovnha_findings_add(f, severity, OVNHA_FINDING_OFFLINE, name,
                           "%s is offline, and in standby", name);
        ovnha_advise(f, "wait for its reboot; only if it has booted and stays offline");
        ovnha_run(f, OVNHA_START_CLUSTER, name);
        ovnha_then(f, "once it is online, and the work is done");
        ovnha_run(f, OVNHA_END_STANDBY, name);
    } else if (!node->online) {
        ovnha_findings_add(f, severity, OVNHA_FINDING_OFFLINE, name, "%s is offline",
                           name);
        ovnha_run(f, OVNHA_START_CLUSTER, name);
        ovnha_then(f, OVNHA_IF_UNREACHABLE "; if the node is lost permanently");
        ovnha_run(f, OVNHA_REMOVE_NODE, name);
        if ((node->maintenance || cluster->maintenance_mode || !cluster->db->managed) &&
            node->role == OVNHA_CLI_PROMOTED) {
            ovnha_advise(f, "%sbefore you end its maintenance",
                         ovnha_cli_cluster_fencing(cluster) == OVNHA_CLI_FENCING_OFF
                             ? ""
                             : "fencing could lose its last writes, so ");
            ovnha_run(f, OVNHA_START_CLUSTER, name);
        }
    } else if (node->standby_onfail) {
        ovnha_findings_add(f, severity, OVNHA_FINDING_STANDBY, name,
                           "%s is in standby because of a failed action", name);
        ovnha_advise(f, "fix the failure that crm_mon -1 shows, then");
        ovnha_run(f, OVNHA_CLEAN_UP_NODE, name);
    } else if (node->standby) {
        ovnha_findings_add(f, severity, OVNHA_FINDING_STANDBY, name, "%s is in standby",
                           name);
        ovnha_advise(f, "to return the node to service");
        ovnha_by(f, OVNHA_END_STANDBY, name);
    } else {
        return false;
    }
    return true;
}

void ovnha_by_cleanup(struct ovnha_findings *f, const char *when, const char *resource,
                      bool in_bundle, const char *guest)
{
    ovnha_advise(f, "%s", when);
    if (!in_bundle) {
        ovnha_by(f, OVNHA_CLEAN_UP, resource);
    } else if (guest && guest[0]) {
        ovnha_by(f, OVNHA_CLEAN_UP_BUNDLED, resource, "--node", guest);
    } else {
        ovnha_by(f, OVNHA_CLEAN_UP_BUNDLED, resource);
    }
}

/* The failure-timeout of `resource`, or NULL if its failures do not expire. */
static const char *find_expiry(const struct ovnha_cli_cluster *cluster,
                               const char *resource)
{
    const struct ovnha_cli_resource *found =
        strcmp(resource, cluster->db->id) == 0
            ? cluster->db
            : ovnha_cli_cluster_resource(cluster, resource);
    const char *timeout = found ? ovnha_cli_meta(found, "failure-timeout") : NULL;

    return timeout && ovnha_cli_msec(timeout) > 0 ? timeout : NULL;
}

static void advise_on_expiry(struct ovnha_findings *f, const char *timeout)
{
    ovnha_advise(f,
                 "fix the cause; the failures then expire by themselves "
                 "(failure-timeout=%s); only if you cannot wait",
                 timeout);
}

void ovnha_by_recovery(struct ovnha_findings *f, const struct ovnha_cli_cluster *cluster,
                       const struct ovnha_cli_failure *failure)
{
    static const char *const required[] = {OVNHA_CLI_STATE_MOUNT,
                                           OVNHA_CLI_DURABLE_MOUNT};

    /* An exit reason is too short for the command that adds a mount. */
    for (size_t i = 0; failure->guest && i < sizeof required / sizeof required[0]; i++) {
        if (ovnha_exit_concerns_path(failure->reason, required[i]) &&
            !ovnha_cli_mount_of(cluster, required[i])) {
            ovnha_by_mount(f, cluster, required[i], required[i]);
            return;
        }
    }
    const enum ovnha_exit_cause cause = ovnha_exit_cause(failure->reason);
    const bool is_mismatch = cause == OVNHA_EXIT_PACKAGE_MISMATCH;
    const char *timeout = find_expiry(cluster, failure->resource);

    ovnha_by_cleanup(
        f,
        is_mismatch ? "reinstall the previous OVN version (" OVNHA_SEE_DOWNGRADE "), then"
        : cause == OVNHA_EXIT_FAILED_DISK
            ? "unless that is done, repair it (" OVNHA_SEE("Failed file system") "), then"
            : "fix the cause, then",
        failure->resource, failure->in_bundle, failure->guest);
    /* A failed stop blocks the resource until a cleanup. */
    if (timeout && !is_mismatch && strcmp(failure->task, "stop") != 0) {
        advise_on_expiry(f, timeout);
    }
}

void ovnha_by_vip_elsewhere(struct ovnha_findings *f,
                            const struct ovnha_cli_cluster *cluster, const char *vip,
                            const char *node)
{
    for (size_t i = 0; i < cluster->n_failures; i++) {
        const struct ovnha_cli_failure *failure = &cluster->failure[i];

        if (strcmp(failure->resource, vip) == 0 && strcmp(failure->node, node) == 0 &&
            strcmp(failure->task, "stop") == 0) {
            ovnha_by(f, OVNHA_CLEAN_UP, vip);
            ovnha_advise(f, "%s failed to stop on %s (%.300s): fix the cause, then", vip,
                         node, failure->reason);
            return;
        }
    }
    const struct ovnha_cli_node *holder = ovnha_cli_cluster_node(cluster, node);

    if (holder && holder->maintenance) {
        ovnha_by_managing(f, cluster, holder);
        ovnha_advise(f, "let Pacemaker move %s away from %s", vip, node);
        return;
    }
    ovnha_advise(f, "check that %s is colocated with the active role: ovnha doctor", vip);
}

void ovnha_find_blocked(struct ovnha_findings *f, const char *node, const char *resource)
{
    ovnha_findings_add(f, OVNHA_CRITICAL, OVNHA_FINDING_BLOCKED, node,
                       "%s is blocked%s%s: a stop failed, and the node was not fenced, "
                       "so Pacemaker cannot recover the resource",
                       resource, node[0] ? " on " : "", node);
    ovnha_advise(f, "terminate the resource's remaining processes, then");
    ovnha_by(f, OVNHA_CLEAN_UP, resource);
}

/* A resource default is overridden for this resource only.  The instance may take the
 * default before what its clone says, so both get the attribute. */
static void override_default(struct ovnha_findings *f,
                             const struct ovnha_cli_resource *db, const char *name,
                             const char *value)
{
    ovnha_advise(f, "%s is set in rsc_defaults; to override it", name);
    ovnha_by(f, OVNHA_SET_META, ovnha_cli_top_of(db), name, value);
    ovnha_and_by(f, OVNHA_SET_META, db->id, name, value);
}

/* `manage` takes back `unmanage`, and nothing else. */
static void by_management(struct ovnha_findings *f,
                          const struct ovnha_cli_cluster *cluster)
{
    const struct ovnha_cli_resource *db = cluster->db;
    const char *managed = ovnha_cli_pairs_get(&cluster->rsc_defaults, "is-managed");
    const bool own = ovnha_cli_pairs_get(&db->meta, "maintenance");
    const char *name = own ? db->id : ovnha_cli_top_of(db);

    if ((own || ovnha_cli_pairs_get(&db->top_meta, "maintenance")) &&
        ovnha_cli_is_true(ovnha_cli_meta(db, "maintenance"))) {
        ovnha_advise(f, "when maintenance is complete");
        ovnha_by(f, OVNHA_SET_META, name, "maintenance", "false");
    } else if (!own && ovnha_cli_is_true(
                           ovnha_cli_pairs_get(&cluster->rsc_defaults, "maintenance"))) {
        override_default(f, db, "maintenance", "false");
    } else if (managed && *managed && !ovnha_cli_is_true(managed)) {
        override_default(f, db, "is-managed", "true");
    } else {
        ovnha_by(f, OVNHA_MANAGE, ovnha_cli_top_of(db));
    }
}

bool ovnha_find_unmanaged(struct ovnha_findings *f, enum ovnha_severity severity,
                          const struct ovnha_cli_cluster *cluster,
                          const struct ovnha_cli_node *node)
{
    const char *name = node ? node->name : "";

    if (cluster->maintenance_mode) {
        ovnha_findings_add(
            f, severity, OVNHA_FINDING_MAINTENANCE_MODE, "",
            "the cluster is in maintenance mode: automatic recovery and failover are "
            "disabled");
        ovnha_advise(f, "when maintenance is complete");
        ovnha_by(f, OVNHA_SET_PROPERTY, "maintenance-mode", "false");
    } else if (node && node->online && node->maintenance) {
        ovnha_findings_add(f, severity, OVNHA_FINDING_MAINTENANCE, name,
                           "%s is in maintenance mode", name);
        ovnha_advise(f, "when maintenance is complete");
        ovnha_by(f, OVNHA_END_MAINTENANCE, name);
    } else if (node && node->online && node->blocked) {
        ovnha_find_blocked(f, name, cluster->db->id);
    } else if (node ? node->online && !node->managed : !cluster->db->managed) {
        ovnha_findings_add(
            f, severity, OVNHA_FINDING_UNMANAGED, name,
            "%s is not managed%s%s: automatic recovery and failover are disabled",
            cluster->db->id, node ? " on " : "", name);
        by_management(f, cluster);
    } else {
        return false;
    }
    return true;
}

void ovnha_by_managing(struct ovnha_findings *f, const struct ovnha_cli_cluster *cluster,
                       const struct ovnha_cli_node *node)
{
    if (cluster->maintenance_mode) {
        ovnha_by(f, OVNHA_SET_PROPERTY, "maintenance-mode", "false");
    } else if (node && node->maintenance) {
        ovnha_by(f, OVNHA_END_MAINTENANCE, node->name);
    } else {
        by_management(f, cluster);
    }
}

/*
 * The databases on a node.
 */

void ovnha_find_stopped(struct ovnha_findings *f, enum ovnha_severity severity,
                        const char *node, const char *resource)
{
    ovnha_findings_add(f, severity, OVNHA_FINDING_STOPPED, node, "%s is stopped on %s",
                       resource, node);
    ovnha_advise(f, "to find the cause: crm_mon -1 -rf");
}

void ovnha_by_daemon_restart(struct ovnha_findings *f,
                             const struct ovnha_cli_cluster *cluster,
                             const struct ovnha_cli_node *node)
{
    if (cluster->maintenance_mode || node->maintenance ||
        ovnha_cli_is_true(ovnha_cli_meta(cluster->db, "maintenance"))) {
        ovnha_by_managing(f, cluster, node);
        ovnha_advise(
            f, "no monitor restarts the ovnha daemon during maintenance; to end it");
    } else {
        ovnha_advise(
            f,
            "the next monitor restarts the ovnha daemon; if this lasts a minute, run "
            "on %s: journalctl -e -u pacemaker -u 'ovnha-*.scope'",
            node->name);
    }
}

bool ovnha_find_failures(struct ovnha_findings *f, enum ovnha_severity severity,
                         const struct ovnha_cli_cluster *cluster,
                         const struct ovnha_cli_node *node)
{
    const char *name = node->name, *db = cluster->db->id;
    const char *threshold = ovnha_cli_meta(cluster->db, "migration-threshold");
    const char *timeout = find_expiry(cluster, db);
    const long limit = threshold ? ovnha_cli_score(threshold) : 0; /* 0: none */

    if (node->blocked) {
        ovnha_find_blocked(f, name, db);
        return true;
    }
    if (node->failcount >= OVNHA_CLI_INFINITE || /* a failed start is one */
        (limit > 0 && node->failcount >= limit)) {
        ovnha_findings_add(f, severity, OVNHA_FINDING_FAILCOUNT, name,
                           "%s cannot run on %s until its failures %s", db, name,
                           timeout ? "expire" : "are cleaned up");
    } else if (node->failed) {
        ovnha_findings_add(f, severity, OVNHA_FINDING_FAILCOUNT, name,
                           "%s has failed on %s", db, name);
    } else if (node->failcount > 0) {
        ovnha_findings_add(f, OVNHA_WARNING, OVNHA_FINDING_FAILCOUNT, name,
                           "%s has failed %lld time%s on %s", db, node->failcount,
                           node->failcount == 1 ? "" : "s", name);
    } else {
        return false;
    }
    ovnha_by_cleanup(f, "fix the cause, then", db, ovnha_cli_in_bundle(cluster),
                     node->container);
    if (timeout) {
        advise_on_expiry(f, timeout);
    }
    return true;
}

void ovnha_find_degraded(struct ovnha_findings *f, enum ovnha_finding_kind kind,
                         const struct ovnha_cli_failure *failure)
{
    ovnha_findings_add(f, OVNHA_WARNING, kind, failure->node, "%s is degraded on %s: %s",
                       failure->resource, failure->node, failure->reason);
    f->finding[f->n - 1].failure = failure;
    ovnha_advise(f, "fix the cause, which ends this warning; %s",
                 ovnha_exit_cause(failure->reason) == OVNHA_EXIT_FAILED_DISK
                     ? OVNHA_SEE("Failed file system")
                     : OVNHA_SEE("Degraded resource"));
}

void ovnha_find_failed_action(struct ovnha_findings *f,
                              const struct ovnha_cli_cluster *cluster,
                              const struct ovnha_cli_failure *failure)
{
    if (failure->is_degraded) {
        ovnha_find_degraded(f, OVNHA_FINDING_FAILED_ACTION, failure);
        return;
    }
    ovnha_findings_add(f, OVNHA_WARNING, OVNHA_FINDING_FAILED_ACTION, failure->node,
                       "%s of %s failed on %s (%s): %s", failure->task, failure->resource,
                       failure->node, failure->when, failure->reason);
    f->finding[f->n - 1].failure = failure;
    ovnha_by_recovery(f, cluster, failure);
}

bool ovnha_find_not_in_sync(struct ovnha_findings *f, enum ovnha_severity severity,
                            const struct ovnha_cli_cluster *cluster, const char *node,
                            enum ovnha_reason code, const char *reason, int64_t since)
{
    const struct ovnha_repl_state *record = &cluster->record;

    if (!ovnha_repl_exists(record) || ovnha_repl_is_listed(record, node)) {
        return false;
    }
    /* "is not in sync with generation ..." would only repeat the finding. */
    const bool explains =
        reason[0] && code != OVNHA_REASON_IN_SYNC && code != OVNHA_REASON_NOT_IN_SYNC;

    ovnha_findings_add(f, severity, OVNHA_FINDING_NOT_IN_SYNC, node,
                       "%s is out of sync%s%s%s", node, explains ? ": " : "",
                       explains && ovnha_reason_lacks_subject(code) ? "it " : "",
                       explains ? reason : "");
    if (!reason[0]) {
        ovnha_advise(f, "for the reason, run on %s: ovnha status", node);
    } else if (!ovnha_reason_has_remedy(code)) {
        ovnha_by_waiting_since(f, cluster, since, OVNHA_WAIT_LONG_S, "the resync",
                               "fix what 'ovnha doctor' finds on %s", node);
        ovnha_then(f, "if it finds nothing and another node is active");
        ovnha_run(f, OVNHA_REINIT_NODE, node);
    }
    return true;
}

bool ovnha_by_confirming_loss(struct ovnha_findings *f,
                              const struct ovnha_cli_cluster *cluster)
{
    const struct ovnha_members *leaving = &cluster->record.leaving;

    if (!ovnha_cli_cluster_promoted(cluster) ||
        ovnha_cli_cluster_fencing(cluster) != OVNHA_CLI_FENCING_OFF) {
        return false;
    }
    for (size_t i = 0; i < leaving->n; i++) {
        const char *name = leaving->member[i].node;
        const struct ovnha_cli_node *lost = ovnha_cli_cluster_node(cluster, name);

        if (lost && !lost->online) {
            ovnha_advise(
                f,
                "no replica can get in sync until %s returns or is known to be off: start that node; or verify that it is powered off, then",
                name);
            ovnha_run(f, OVNHA_CONFIRM_OFF, name);
            return true;
        }
    }
    return false;
}

static void by_new_certificate(struct ovnha_findings *f, const char *node)
{
    ovnha_advise(f,
                 "install a new certificate; to find the file, run on %s: ovnha "
                 "doctor; " OVNHA_SEE("Expired certificate"),
                 node);
}

void ovnha_find_certificate(struct ovnha_findings *f, enum ovnha_severity severity,
                            const char *node, const char *ends)
{
    ovnha_findings_add(f, severity, OVNHA_FINDING_CERTIFICATE, node,
                       "a TLS certificate on %s is valid only until %s: after it "
                       "expires, new connections to that node fail",
                       node, ends);
    by_new_certificate(f, node);
}

void ovnha_find_expired_certificate(struct ovnha_findings *f, const char *node,
                                    const char *ends)
{
    ovnha_findings_add(
        f, OVNHA_WARNING, OVNHA_FINDING_CERTIFICATE, node,
        "a TLS certificate on %s expired at %s: new connections to that node fail", node,
        ends);
    by_new_certificate(f, node);
}

bool ovnha_certificate_has_expired(const struct ovnha_cli_cluster *cluster,
                                   const struct ovnha_cli_node *node)
{
    struct ovnha_stamp end;

    return ovnha_stamp_read(node->certificate_ends, (time_t)(cluster->now / 1000),
                            &end) &&
           end.at <= cluster->now;
}

/*
 * Constraints.
 */

bool ovnha_is_left_behind(const char *constraint)
{
    return strncmp(constraint, "cli-ban-", 8) == 0 ||
           strncmp(constraint, "cli-prefer-", 11) == 0;
}

/* Only this one: `pcs resource clear` lifts those of other nodes, too, and none that was
 * made for another name of the resource.  Somebody wants every other rule. */
static void by_constraint(struct ovnha_findings *f, const char *constraint)
{
    if (ovnha_is_left_behind(constraint)) {
        ovnha_by(f, OVNHA_DELETE_CONSTRAINT, constraint);
    }
}

void ovnha_find_ban(struct ovnha_findings *f, enum ovnha_severity severity,
                    const struct ovnha_cli_ban *ban, const char *resource)
{
    ovnha_findings_add(f, severity, OVNHA_FINDING_BANNED, ban->node,
                       "constraint %s %s %s from %s on %s", ban->constraint,
                       ban->never ? "bans" : "discourages", resource,
                       ban->promoted_only ? "being promoted" : "running", ban->node);
    by_constraint(f, ban->constraint);
}

void ovnha_find_reported_ban(struct ovnha_findings *f,
                             const struct ovnha_overview_node *node, const char *resource)
{
    const struct ovnha_cli_ban ban = {.constraint = node->banned,
                                      .node = node->name,
                                      .promoted_only = !node->excluded,
                                      .never = true};

    if (node->banned[0]) {
        ovnha_find_ban(f, OVNHA_FINE, &ban, resource);
    }
}

void ovnha_find_preference(struct ovnha_findings *f, enum ovnha_severity severity,
                           const struct ovnha_cli_location *location,
                           const char *resource)
{
    ovnha_say(
        f, severity,
        "constraint %s makes %s prefer %s: the active role would move back to that node",
        location->id, resource, location->node);
    ovnha_by(f, OVNHA_DELETE_CONSTRAINT, location->id);
    if (!ovnha_is_left_behind(location->id)) {
        ovnha_advise(f,
                     "to move the role only for maintenance, run 'ovnha standby %s'; "
                     "otherwise remove the preference",
                     OVNHA_SHELL(location->node));
    }
}

bool ovnha_is_routing_error(const char *text)
{
    return strstr(text, strerror(EHOSTUNREACH)) || strstr(text, strerror(ENETUNREACH));
}
