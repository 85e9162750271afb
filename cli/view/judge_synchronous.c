/* SPDX-License-Identifier: Apache-2.0 */
/* Finds problems of synchronous mode in the daemons' reports. */
#include "judge_synchronous.h"

#include <string.h>

#include "durability.h"
#include "judge.h"
#include "judge_listeners.h"
#include "listeners.h"
#include "vip.h"
#include "waiting.h"

/* A confirmation normally takes a millisecond. */
#define SLOW_MS 2000

static void set_db(struct ovnha_findings *f, const struct ovnha_overview_db *db)
{
    f->finding[f->n - 1].db = db->name;
}

static void add_age(struct ovnha_findings *f, int64_t held_ms)
{
    char *text = f->finding[f->n - 1].text;
    const size_t length = strlen(text);

    if (held_ms > 0) {
        snprintf(text + length, OVNHA_FINDING_TEXT - length,
                 "; the oldest reply has been held for %.1f s", (double)held_ms / 1000);
    }
}

/*
 * The current state.
 */

/* Returns false if a gate is missing. */
static bool judge_gates(struct ovnha_findings *f, const struct ovnha_overview_node *node)
{
    bool all_run = true;

    for (size_t i = 0; i < node->n_dbs; i++) {
        const struct ovnha_overview_db *db = &node->db[i];

        if (db->gate.configured && !db->gate.running) {
            ovnha_findings_add(f, OVNHA_CRITICAL, OVNHA_FINDING_GATE_DOWN, node->name,
                               "ovnha-gate for %s is not running on the active node %s: "
                               "clients and replicas cannot connect",
                               db->name, node->name);
            set_db(f, db);
            ovnha_advise(f,
                         "the ovnha daemon restarts the gate within seconds; if this "
                         "lasts a minute, check the log on %s; %s",
                         node->name, OVNHA_SEE("Synchronous mode"));
            all_run = false;
        }
    }
    return all_run;
}

static void judge_waiting(struct ovnha_findings *f,
                          const struct ovnha_overview_node *node)
{
    for (size_t i = 0; i < node->n_dbs; i++) {
        const struct ovnha_overview_db *db = &node->db[i];

        if (db->gate.configured && db->gate.held_ms >= SLOW_MS) {
            ovnha_findings_add(f, OVNHA_CRITICAL, OVNHA_FINDING_SYNCHRONOUS_WAITING,
                               node->name,
                               "clients of %s have been waiting %lld s for a replica to "
                               "confirm a write",
                               db->name, (long long)db->gate.held_ms / 1000);
            set_db(f, db);
            ovnha_advise(f,
                         "clients continue once the replica responds or is excluded; if "
                         "this lasts a minute, " OVNHA_SEE("Synchronous mode"));
        }
    }
}

static void judge_slow_replicas(struct ovnha_findings *f,
                                const struct ovnha_overview_node *node,
                                const struct ovnha_overview_db *db)
{
    for (size_t i = 0; i < db->gate.n_slow; i++) {
        const struct ovnha_overview_slow *slow = &db->gate.slow[i];

        ovnha_findings_add(f, OVNHA_WARNING, OVNHA_FINDING_SYNCHRONOUS_SLOW, slow->node,
                           "%s slows down the writes to %s: it takes %.1f ms on average "
                           "to confirm one, %s",
                           slow->node, db->name, (double)slow->mean_us / 1000,
                           slow->loses_packets ? "and packets to it are being lost"
                                               : "much longer than the fastest replica");
        set_db(f, db);
        ovnha_advise(f, "check the network between %s and %s%s", node->name, slow->node,
                     slow->loses_packets ? "" : ", and the load and disk of the replica");
    }
}

void ovnha_find_strict_hold(struct ovnha_findings *f, enum ovnha_severity severity,
                            const struct ovnha_cli_cluster *cluster, const char *node)
{
    if (ovnha_cli_is_strict(cluster->db) && cluster->record.in_sync.n == 2 &&
        ovnha_repl_is_listed(&cluster->record, node)) {
        ovnha_say(f, severity,
                  "synchronous_strict is set, and no replica is in sync without %s: "
                  "writes would be held while that node is stopped",
                  node);
        ovnha_advise(f, "to accept writes that only one node stores");
        ovnha_by_parameter(f, cluster->db->id, "synchronous_strict", "no");
    }
}

static void find_blocked_by_replica(struct ovnha_findings *f,
                                    const struct ovnha_overview *o,
                                    const struct ovnha_overview_node *node)
{
    const struct ovnha_overview_list *nodes = &node->synchronous.blocked_by;
    const bool is_removal = strcmp(node->synchronous.reason, "removal") == 0;
    char names[OVNHA_OVERVIEW_TEXT] = "a replica";

    for (size_t i = 0, used = 0; i < nodes->n; i++, used = strlen(names)) {
        snprintf(names + used, sizeof names - used, "%s%.60s", i ? ", " : "",
                 nodes->item[i]);
    }
    ovnha_findings_add(f, OVNHA_CRITICAL, OVNHA_FINDING_SYNCHRONOUS_BLOCKED, node->name,
                       "the clients of %s are waiting for %s to %s", node->name, names,
                       is_removal ? "be removed from the in-sync set"
                                  : "confirm a write");
    if (!o->cluster_known) {
        ovnha_advise(
            f,
            "only with Pacemaker can a replica be excluded; if it is stopped on this node");
        ovnha_run(f, OVNHA_START_CLUSTER);
    } else if (is_removal) {
        ovnha_advise(
            f,
            "start the resource on %s, or stop or fence that node; check that it "
            "can write to /var/lib/ovnha",
            names);
    } else {
        ovnha_advise(f, "restore replication to %s, or put it in standby", names);
    }
}

static void find_blocked_by_strictness(struct ovnha_findings *f,
                                       const struct ovnha_overview *o,
                                       const struct ovnha_overview_node *node)
{
    ovnha_findings_add(f, OVNHA_CRITICAL, OVNHA_FINDING_SYNCHRONOUS_BLOCKED, node->name,
                       "no replica is in sync, and synchronous_strict is set: %s is "
                       "holding writes and reads",
                       node->name);
    ovnha_advise(f, "restore a replica; or, to accept writes that only %s stores",
                 node->name);
    ovnha_by_parameter(f, o->resource, "synchronous_strict", "no");
}

static void find_blocked(struct ovnha_findings *f, const struct ovnha_overview *o,
                         const struct ovnha_overview_node *node)
{
    const char *reason = node->synchronous.reason;

    if (strcmp(reason, "disk") == 0) {
        ovnha_findings_add(f, OVNHA_CRITICAL, OVNHA_FINDING_SYNCHRONOUS_BLOCKED,
                           node->name,
                           "the clients of %s are waiting for it to sync its databases "
                           "to disk before it excludes the last replica",
                           node->name);
        ovnha_advise(f, "this takes at most 5 s; if it recurs, check the disk of %s",
                     node->name);
        return;
    }
    if (strcmp(reason, "strict") != 0) {
        find_blocked_by_replica(f, o, node);
    } else {
        find_blocked_by_strictness(f, o, node);
    }
}

static void find_degraded(struct ovnha_findings *f,
                          const struct ovnha_overview_node *node)
{
    ovnha_findings_add(f, OVNHA_WARNING, OVNHA_FINDING_SYNCHRONOUS_DEGRADED, node->name,
                       "no replica is in sync: writes continue, and only %s can be "
                       "promoted",
                       node->name);
    ovnha_advise(f, "restore a replica; synchronous replication then resumes by itself");
}

static bool lacks_daemon(const struct ovnha_overview *o,
                         const struct ovnha_overview_node *node)
{
    return node->heard == OVNHA_HEARD_ABSENT ||
           (strcmp(node->name, o->self) == 0 && o->helper_absent);
}

static void say_unsupervised(struct ovnha_findings *f, const char *node)
{
    ovnha_findings_add(f, OVNHA_CRITICAL, OVNHA_FINDING_GATE_UNSUPERVISED, node,
                       "ovnha-gate on %s has no ovnha daemon: clients are blocked once "
                       "any replica stops or reconnects",
                       node[0] ? node : "this node");
    ovnha_advise(f, "start the cluster there if it is stopped, and end maintenance mode, "
                    "so that a monitor starts the daemon");
}

static bool has_local_gate(const struct ovnha_overview *o,
                           const struct ovnha_overview_node *node)
{
    return o->n_local_gates > 0 && strcmp(node->name, o->self) == 0;
}

/* The attribute shows a gate that the parameters no longer name. */
static bool has_gate(const struct ovnha_overview *o,
                     const struct ovnha_overview_node *node)
{
    return node->seen->role == OVNHA_CLI_PROMOTED &&
           (o->n_synchronous > 0 || node->seen->synchronous || has_local_gate(o, node));
}

/* A daemon that has exited on purpose, as with the cluster, needs a monitor operation. */
static void find_unsupervised(struct ovnha_findings *f, const struct ovnha_overview *o)
{
    if (!o->cluster_known && o->n_local_gates > 0 && o->helper_absent) {
        say_unsupervised(f, o->self);
    }
    for (size_t i = 0; o->cluster_known && i < o->n_nodes; i++) {
        const struct ovnha_overview_node *node = &o->node[i];

        if (has_gate(o, node) && lacks_daemon(o, node) &&
            (o->cluster.maintenance_mode || node->seen->maintenance)) {
            say_unsupervised(f, node->name);
        }
    }
}

static void judge_local_gates(struct ovnha_findings *f, const struct ovnha_overview *o)
{
    for (size_t i = 0; i < o->n_local_gates; i++) {
        const struct ovnha_overview_local_gate *gate = &o->local_gate[i];

        if (gate->is_shut || gate->held_ms >= SLOW_MS) {
            ovnha_findings_add(f, OVNHA_CRITICAL, OVNHA_FINDING_SYNCHRONOUS_BLOCKED,
                               o->self,
                               "ovnha-gate on this node is holding writes to %s, and no "
                               "ovnha daemon answers for it",
                               gate->db);
            add_age(f, gate->held_ms);
            ovnha_advise(f, "a monitor operation starts or replaces the daemon: check "
                            "that Pacemaker runs here and manages the resource");
        }
    }
}

/* A node that the gates await, but on which the resource does not run; or NULL. */
static const char *find_stopped_replica(const struct ovnha_overview *o)
{
    for (size_t i = 0; i < o->n_nodes; i++) {
        if (o->node[i].in_sync && !ovnha_overview_runs(o, &o->node[i])) {
            return o->node[i].name;
        }
    }
    return NULL;
}

/* Neither the daemon nor the gates of `node` can be asked, so only the CIB is left. */
static void judge_remote_gates(struct ovnha_findings *f, const struct ovnha_overview *o,
                               const struct ovnha_overview_node *node)
{
    const char *stopped = find_stopped_replica(o);
    const bool is_blocked =
        node->seen->synchronous && strcmp(node->seen->synchronous, "blocked") == 0;
    const int64_t since = is_blocked ? node->seen->held_since : 0;
    const int64_t age = since > 0 ? o->cluster.now / 1000 - since : 0;

    if (o->synchronous_strict && o->cluster.record.in_sync.n == 1) {
        find_blocked_by_strictness(f, o, node); /* the attribute can take a minute */
        add_age(f, age * 1000);
        return;
    }
    if (stopped && age <= 0) {
        ovnha_findings_add(f, OVNHA_CRITICAL, OVNHA_FINDING_SYNCHRONOUS_BLOCKED,
                           node->name,
                           "%s is holding writes until %s, where the resource is "
                           "stopped, is removed from the in-sync set",
                           node->name, stopped);
    } else if (is_blocked && age > 0) {
        ovnha_findings_add(f, OVNHA_CRITICAL, OVNHA_FINDING_SYNCHRONOUS_BLOCKED,
                           node->name, "%s has been holding writes for %lld s",
                           node->name, (long long)age);
    } else if (is_blocked) {
        ovnha_findings_add(f, OVNHA_CRITICAL, OVNHA_FINDING_SYNCHRONOUS_BLOCKED,
                           node->name, "%s has reported that it is holding writes",
                           node->name);
    } else {
        return;
    }
    ovnha_advise(f, "for %s, run as root on %s: ovnha status",
                 age > 0 ? "the cause and the remedy" : "their age and the remedy",
                 node->name);
}

static void judge_unreported_gates(struct ovnha_findings *f,
                                   const struct ovnha_overview *o)
{
    judge_local_gates(f, o);
    for (size_t i = 0; o->cluster_known && i < o->n_nodes; i++) {
        const struct ovnha_overview_node *node = &o->node[i];

        if (has_gate(o, node) && node->seen->online && node->heard != OVNHA_HEARD_ALL &&
            !has_local_gate(o, node)) {
            judge_remote_gates(f, o, node);
        }
    }
}

void ovnha_find_synchronous_state(struct ovnha_findings *f,
                                  const struct ovnha_overview *o)
{
    const struct ovnha_overview_node *node = ovnha_overview_synchronous_node(o);

    find_unsupervised(f, o);
    judge_unreported_gates(f, o);
    if (!node) {
        return;
    }
    /* The gates stop and start during a role change and a restart in place. */
    const bool is_steady =
        !node->restarting && !node->seen->pending_op[0] && judge_gates(f, node);

    if (ovnha_find_awaited_disks(f, o, node)) {
        return;
    }
    if (is_steady && strcmp(node->synchronous.state, "blocked") == 0) {
        find_blocked(f, o, node);
        add_age(f, ovnha_overview_held_ms(o));
        return;
    }
    if (is_steady && strcmp(node->synchronous.state, "degraded") == 0) {
        find_degraded(f, node);
    }
    judge_waiting(f, node);
    for (size_t i = 0; i < node->n_dbs; i++) {
        judge_slow_replicas(f, node, &node->db[i]);
    }
}

/*
 * The setup.
 */

static void judge_listeners(struct ovnha_findings *f,
                            const struct ovnha_overview_node *node,
                            const struct ovnha_overview_db *db)
{
    const struct ovnha_database *database = ovnha_database_find(db->name);

    for (size_t i = 0; i < db->gate.bypassing.n; i++) {
        const char *remote = ovnha_cli_word_or(db->gate.bypassing.item[i], "REMOTE");

        ovnha_findings_add(f, OVNHA_CRITICAL, OVNHA_FINDING_SYNCHRONOUS_BYPASS,
                           node->name,
                           "the %s remote %s on %s bypasses ovnha-gate: writes that it "
                           "acknowledges can be lost with the host",
                           db->name, remote, node->name);
        set_db(f, db);
        ovnha_advise(f, "the next monitor removes the remote; move its clients to the "
                        "client port or the default socket, and do not use "
                        "ovsdb-server/add-remote");
    }
    if (db->gate_trouble[0]) {
        ovnha_findings_add(f, OVNHA_WARNING, OVNHA_FINDING_REPLICATION_PORT_CLOSED,
                           node->name, "replicas cannot connect to %s on %s: %s",
                           db->name, node->name, db->gate_trouble);
        set_db(f, db);
        ovnha_advise(
            f,
            "correct that on %s, where 'ss -ltnp' shows the ports in use; ovnha keeps trying, and clients are not affected",
            node->name);
    }
    if (db->gate.tls_rejected) {
        ovnha_findings_add(f, OVNHA_WARNING, OVNHA_FINDING_GATE_TLS, node->name,
                           "ovnha-gate for %s on %s has rejected the changed TLS files, "
                           "and uses the previous ones for replicas",
                           db->name, node->name);
        set_db(f, db);
        ovnha_advise(f,
                     "install a matching key, certificate and CA certificate on %s; "
                     "its log has the cause",
                     node->name);
    }
    for (size_t i = 0; i < db->gate.unbound.n; i++) {
        ovnha_findings_add(f, OVNHA_WARNING, OVNHA_FINDING_CONNECTION_NOT_SERVED,
                           node->name,
                           "a Connection row of %s is not served: %s cannot listen on %s",
                           db->name, node->name, db->gate.unbound.item[i]);
        set_db(f, db);
        ovnha_advise(f, "correct the row, or free the address; ovnha-gate keeps trying");
    }
    for (size_t i = 0; database && i < db->gate.unserved.n; i++) {
        ovnha_findings_add(f, OVNHA_WARNING, OVNHA_FINDING_CONNECTION_NOT_SERVED,
                           node->name,
                           "the %s Connection row %s is not served: in synchronous mode, "
                           "clients can connect only through ovnha-gate",
                           db->name, ovnha_cli_word_or(db->gate.unserved.item[i], "?"));
        set_db(f, db);
        ovnha_advise(
            f,
            "move its clients to a listener that is served, then remove the row, whose UUID '%s list connection' shows: %s "
            "remove %s . %s UUID",
            database->client_tool, database->client_tool, database->root_table,
            database->connections);
    }
}

static void judge_probe(struct ovnha_findings *f, const struct ovnha_overview_node *node)
{
    if (node->synchronous.probe[0]) {
        ovnha_findings_add(
            f, OVNHA_WARNING, OVNHA_FINDING_SYNCHRONOUS_UNTESTED, node->name,
            "ovsdb-server on %s failed the probe for synchronous mode, so a "
            "failover may lose acknowledged writes: %s",
            node->name, node->synchronous.probe);
        ovnha_advise(f, "install another Open vSwitch version on that node, or upgrade "
                        "ovnha (doc/synchronous.md)");
    }
}

/* Without an active node, this one may be the only one that has every write. */
static void judge_readiness(struct ovnha_findings *f, const struct ovnha_overview *o,
                            const struct ovnha_overview_node *node)
{
    bool has_active = ovnha_overview_synchronous_node(o) != NULL;

    /* A promoted node whose daemon is down reports nothing, but its gate still serves. */
    for (size_t i = 0; i < o->n_nodes; i++) {
        has_active = has_active || ovnha_overview_is_active(o, &o->node[i]);
    }
    if (node->synchronous.obstacle[0]) {
        ovnha_findings_add(
            f, has_active ? OVNHA_WARNING : OVNHA_CRITICAL, OVNHA_FINDING_GATE_NOT_READY,
            node->name,
            "%s cannot be promoted, because ovnha-gate would fail to start: %s",
            node->name, node->synchronous.obstacle);
        ovnha_advise(
            f, "fix the cause on %s%s; it is checked again every 5 s", node->name,
            has_active ? "" : " before you consider accept-loss on another node");
    }
}

void ovnha_find_synchronous_mistakes(struct ovnha_findings *f,
                                     const struct ovnha_overview *o)
{
    for (size_t i = 0; i < o->n_nodes; i++) {
        const struct ovnha_overview_node *node = &o->node[i];

        for (size_t d = 0; d < node->n_dbs; d++) {
            judge_listeners(f, node, &node->db[d]);
        }
        judge_readiness(f, o, node);
        judge_probe(f, node);
    }
}
