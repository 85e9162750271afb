/* SPDX-License-Identifier: Apache-2.0 */
/* What is wrong with one node: its state, its instance, its helper, its servers and its
 * copy of the data. */
#include "cli/view/overview.h"

#include "cli/view/bundle.h"
#include "cli/view/judge.h"
#include "cli/view/judge_readiness.h"
#include "cli/base/text_codes.h"
#include "damage.h"
#include "outage.h"
#include "translation.h"

#include <stdlib.h>
#include <string.h>

#include <ovnha/progress.h>
#include <ovnha/text.h>

#include "libovnha/base/shell_word.h"

/* Whether it does not run where it should.  By a constraint, or since others do already,
 * it is not to run there; where a container should be, nobody can say. */
static bool is_missing(const struct ovnha_overview *o,
                       const struct ovnha_overview_node *node)
{
    const struct ovnha_cli_node *seen = node->seen;
    size_t running = 0;

    for (size_t i = 0; i < o->n_nodes; i++) {
        running += ovnha_cli_role_runs(o->node[i].seen->role);
    }
    return !o->in_bundle && seen->online && !seen->pending && !seen->standby &&
           !seen->unclean && seen->failcount < OVNHA_CLI_INFINITE &&
           !seen->pending_op[0] && !node->excluded &&
           (o->wanted < 0 || (int64_t)running < o->wanted) &&
           (seen->role == OVNHA_CLI_STOPPED || seen->role == OVNHA_CLI_NOTHING);
}

/* The node whose servers accept writes, whatever its role in Pacemaker; or NULL. */
static const struct ovnha_overview_node *find_writable(const struct ovnha_overview *o)
{
    for (size_t i = 0; i < o->n_nodes; i++) {
        if (o->node[i].n_dbs > 0 && strcmp(o->node[i].db[0].state, "active") == 0) {
            return &o->node[i];
        }
    }
    return NULL;
}

struct words {
    char text[OVNHA_OVERVIEW_TEXT + 64];
};

/* An instance's path as it is called on the host, if it is mounted from there. */
static struct words on_host(const struct ovnha_overview *o, const char *node,
                            const char *path)
{
    char host[PATH_MAX];
    struct words words;

    ovnha_text_copy(words.text, sizeof words.text,
                    ovnha_cli_host_path(&o->cluster, node, path, host) ? host : path);
    return words;
}

static struct words database_directory(const struct ovnha_overview *o, const char *node)
{
    return on_host(o, node,
                   o->cluster_known ? ovnha_cli_database_directory(&o->cluster)
                                    : "/var/lib/ovn");
}

static void by_refresh(const struct ovnha_overview *o, struct ovnha_findings *f)
{
    ovnha_advise(f,
                 "after a manual promotion, have Pacemaker detect the new roles: "
                 "crm_resource --refresh%s --resource %s%s",
                 o->in_bundle ? " --force" : "",
                 OVNHA_SHELL(o->in_bundle ? o->resource : o->top),
                 o->cluster.maintenance_mode && o->vip[0]
                     ? "; clients are not served until you also move the virtual IP"
                     : "");
}

static bool find_false_fencing(const struct ovnha_overview *o, const char *name,
                               struct ovnha_findings *f)
{
    for (size_t i = 0; i < o->n_nodes; i++) {
        if (strcmp(o->node[i].falsely_fenced, name) == 0) {
            ovnha_findings_add(f, OVNHA_CRITICAL, OVNHA_FINDING_FALSE_FENCING, name,
                               "%s was declared fenced, but may still be serving", name);
            ovnha_advise(f,
                         "if it is running, restore its network and start its cluster");
            ovnha_run(f, OVNHA_START_CLUSTER, name);
            ovnha_then(f, "or verify that it is powered off, and then run");
            ovnha_run(f, OVNHA_CONFIRM_OFF, name);
            return true;
        }
    }
    return false;
}

/* By Pacemaker's word. */
static void judge_instance(const struct ovnha_overview *o,
                           const struct ovnha_overview_node *node,
                           struct ovnha_findings *f)
{
    const struct ovnha_cli_node *seen = node->seen;
    const char *name = node->name;

    /* If fencing works, a node is unclean only for seconds.  Pacemaker reports it in its
     * last role until then. */
    const bool is_lost = seen->unclean || (!seen->online && !node->serving);
    const enum ovnha_severity severity =
        is_lost && seen->role == OVNHA_CLI_PROMOTED ? OVNHA_CRITICAL : OVNHA_WARNING;

    if (!find_false_fencing(o, name, f)) {
        (void)ovnha_find_absence(f, severity, &o->cluster, seen);
    }
    (void)ovnha_find_failures(f, OVNHA_WARNING, &o->cluster, seen);
    (void)ovnha_find_unmanaged(f, OVNHA_WARNING, &o->cluster, seen);
    if (is_missing(o, node)) {
        ovnha_find_stopped(f, OVNHA_WARNING, name, o->resource);
    }
    if (ovnha_certificate_has_expired(&o->cluster, seen)) {
        ovnha_find_expired_certificate(f, name, seen->certificate_ends);
    } else if (seen->certificate_ends[0]) {
        ovnha_find_certificate(f, OVNHA_WARNING, name, seen->certificate_ends);
    }
}

static void find_unsupported(const struct ovnha_overview_node *node,
                             struct ovnha_findings *f)
{
    ovnha_findings_add(f, OVNHA_CRITICAL, OVNHA_FINDING_UNSUPPORTED_VERSION, node->name,
                       "%s has ovnha %s, which is not supported beside " PACKAGE_VERSION
                       ": that node is never in sync, and never counts as off",
                       node->name, node->version[0] ? node->version : "before 1.4.0");
    ovnha_advise(f,
                 "install ovnha 1.4.0 or " PACKAGE_VERSION
                 " on %s, and start the cluster there",
                 node->name);
}

static void judge_helper(const struct ovnha_overview *o,
                         const struct ovnha_overview_node *node, struct ovnha_findings *f)
{
    const char *name = node->name;

    if (node->heard == OVNHA_HEARD_ABSENT && ovnha_overview_runs(o, node) &&
        (node->seen->online || node->seen->unclean)) {
        ovnha_findings_add(f, OVNHA_WARNING, OVNHA_FINDING_NO_HELPER, name,
                           "the ovnha daemon on %s is unreachable", name);
        ovnha_by_daemon_restart(f, &o->cluster, node->seen);
    } else if (node->heard == OVNHA_HEARD_SILENT) {
        ovnha_findings_add(f, OVNHA_WARNING, OVNHA_FINDING_SILENT_HELPER, name,
                           "the ovnha daemon on %s is not responding", name);
        ovnha_advise(f,
                     "the ovnha daemon pauses while Corosync detects a lost node; if "
                     "this lasts a minute, check the load and disk of %s: vmstat 1",
                     name);
    }
}

/* What a server is to do. */
enum duty { TO_SERVE, TO_FOLLOW, TO_WAIT };

static void by_server_log(const struct ovnha_overview *o, const char *node,
                          struct ovnha_findings *f)
{
    ovnha_advise(f, "if this lasts a minute, run on %s: tail %s/ovsdb-server-*.log", node,
                 OVNHA_SHELL(on_host(o, node, "/var/log/ovn").text));
}

/* A server whose mode is not the one of its node's role. */
static void find_wrong_mode(const struct ovnha_overview *o,
                            const struct ovnha_overview_node *node,
                            const struct ovnha_overview_db *db, bool active,
                            struct ovnha_findings *f)
{
    ovnha_findings_add(
        f, active ? OVNHA_CRITICAL : OVNHA_WARNING,
        active ? OVNHA_FINDING_NOT_ACTIVE : OVNHA_FINDING_NOT_BACKUP, node->name,
        "%s is %s in Pacemaker, but its %s server is in %s mode", node->name,
        active ? "promoted" : "not promoted", db->name, db->state);
    if (node->seen->managed) {
        ovnha_advise(f, "the next monitor recovers the instance; to find the cause: "
                        "ovnha timeline");
    } else if (find_writable(o)) {
        by_refresh(o, f);
    } else {
        struct words command = {"ovnha manual promote"};

        if (!o->in_bundle) { /* there, crm_resource cannot run the actions */
            snprintf(command.text, sizeof command.text,
                     "crm_resource --resource %s --force-promote --force",
                     OVNHA_SHELL(o->resource));
        }
        ovnha_advise(f,
                     "only if the former active node is demoted or off, run on an "
                     "in-sync replica: %s",
                     command.text);
    }
}

/* A local socket is a feeder's, or a placeholder until the server is attached. */
static const char *name_of_source(const char *source)
{
    if (strncmp(source, "unix:", strlen("unix:")) == 0) {
        return "the active node";
    }
    return source[0] ? source : "any node";
}

static void judge_service(const struct ovnha_overview *o,
                          const struct ovnha_overview_node *host,
                          const struct ovnha_overview_db *db, enum duty duty,
                          struct ovnha_findings *f)
{
    const char *node = host->name;
    const bool active = duty == TO_SERVE;
    const enum ovnha_severity severity = active ? OVNHA_CRITICAL : OVNHA_WARNING;
    const bool busy = strcmp(db->stalled, "busy") == 0;

    if (strcmp(db->presence, "running") != 0) {
        ovnha_findings_add(f, severity, OVNHA_FINDING_SERVER_ABSENT, node,
                           "the %s server on %s %s", db->name, node,
                           strcmp(db->presence, "absent") == 0 ? "is not running"
                           : strcmp(db->presence, "foreign") == 0
                               ? "was not started by this resource"
                               : "is in an unknown state");
    } else if (!db->answered) {
        ovnha_findings_add(f, busy ? OVNHA_WARNING : severity,
                           busy ? OVNHA_FINDING_SERVER_BUSY : OVNHA_FINDING_SERVER_SILENT,
                           node, "the %s server on %s %s", db->name, node,
                           busy ? "is busy and has not responded yet"
                           : strcmp(db->stalled, "hung") == 0 ? "is hung"
                                                              : "is not responding");
    } else if (strcmp(db->state, active ? "active" : "backup") != 0) {
        find_wrong_mode(o, host, db, active, f);
        return;
    } else if (active && !db->clients[0]) {
        ovnha_findings_add(
            f, OVNHA_CRITICAL, OVNHA_FINDING_NOT_LISTENING, node,
            "the %s server on the active node %s is not listening for clients", db->name,
            node);
    } else if (duty == TO_FOLLOW && strcmp(db->link, "replicating") != 0) {
        ovnha_findings_add(f, OVNHA_WARNING, OVNHA_FINDING_NOT_REPLICATING, node,
                           "the %s server on %s is not replicating from %s", db->name,
                           node, name_of_source(db->source));
    } else {
        return;
    }
    by_server_log(o, node, f);
}

/* While no node is promoted, a restart of all instances interrupts nothing. */
static void find_mismatch(const struct ovnha_overview *o, const char *node,
                          const struct ovnha_overview_db *db, enum duty duty,
                          struct ovnha_findings *f)
{
    const bool is_all = o->cluster_known && !ovnha_cli_cluster_promoted(&o->cluster);

    ovnha_findings_add(f, duty == TO_SERVE ? OVNHA_CRITICAL : OVNHA_WARNING,
                       OVNHA_FINDING_FILE_MISMATCH, node, "the %s server on %s %s",
                       db->name, node, db->mismatch);
    ovnha_advise(f, "check the mounts, then restart on the files in %s",
                 database_directory(o, node).text);
    if (is_all) {
        ovnha_by(f, OVNHA_RESTART_RESOURCE, o->top);
    } else {
        ovnha_by(f, OVNHA_RESTART_INSTANCE, o->top, node);
    }
}

static void advise_on_hung_disk(const char *node, struct ovnha_findings *f)
{
    ovnha_advise(f, "on %s, find the disk's error with dmesg; %s", node,
                 OVNHA_SEE("Hung or slow disk"));
}

static void judge_server(const struct ovnha_overview *o,
                         const struct ovnha_overview_node *host,
                         const struct ovnha_overview_db *db, enum duty duty,
                         struct ovnha_findings *f)
{
    const char *node = host->name;

    judge_service(o, host, db, duty, f);
    if (db->lag_ms >= OVNHA_PROGRESS_LIMIT_MS) {
        ovnha_findings_add(f, OVNHA_WARNING, OVNHA_FINDING_LAG, node,
                           "%s replication on %s is %lld s behind", db->name, node,
                           (long long)db->lag_ms / 1000);
        ovnha_advise(f, "check the network, and the load and disk of %s: vmstat 1", node);
    }
    if (db->mismatch[0]) {
        find_mismatch(o, node, db, duty, f);
    } else if (db->unwritable) {
        ovnha_findings_add(f, duty == TO_SERVE ? OVNHA_CRITICAL : OVNHA_WARNING,
                           OVNHA_FINDING_DISK, node,
                           "the %s server on %s cannot write: %s", db->name, node,
                           db->file_trouble);
        if (db->has_failed_disk) {
            ovnha_advise(f, "on %s, find the disk's error with dmesg; %s", node,
                         OVNHA_SEE("Failed file system"));
        } else if (db->has_hung_disk) {
            advise_on_hung_disk(node, f);
        } else {
            ovnha_advise(f, "free space on the database disk of %s: df -h %s", node,
                         OVNHA_SHELL(database_directory(o, node).text));
        }
    } else if (db->file_trouble[0] && (!db->damage.file[0] || db->damage.repaired)) {
        ovnha_findings_add(f, OVNHA_WARNING, OVNHA_FINDING_FILE, node,
                           "the %s database file on %s has a problem: %s", db->name, node,
                           db->file_trouble);
        if (db->has_hung_disk) {
            advise_on_hung_disk(node, f);
        } else {
            ovnha_advise(f, "check the system log and the disk of %s: df -h %s; %s", node,
                         OVNHA_SHELL(database_directory(o, node).text),
                         OVNHA_SEE("Hung or slow disk"));
        }
    }
}

/* Each client takes one file descriptor. */
#define OPEN_FILES_WARNING_PERCENT 80

static void judge_open_files(const struct ovnha_overview *o, const char *node,
                             const struct ovnha_overview_db *db, bool active,
                             struct ovnha_findings *f)
{
    const long long used = db->open_files, limit = db->open_files_limit;
    const bool exhausted = used >= limit;
    const long long wanted = 2 * (exhausted ? used : limit);

    if (limit <= 0 || used * 100 < limit * OPEN_FILES_WARNING_PERCENT) {
        return;
    }
    ovnha_findings_add(
        f, exhausted && active ? OVNHA_CRITICAL : OVNHA_WARNING, OVNHA_FINDING_OPEN_FILES,
        node, "the %s server on %s uses %lld of %lld file descriptors%s", db->name, node,
        used, limit, exhausted ? " and accepts no more clients" : "");
    if (o->in_bundle) { /* the PID is the container's */
        ovnha_advise(f, "add --ulimit nofile=%lld:%lld to the options of bundle %s",
                     wanted, wanted, o->top);
        return;
    }
    ovnha_advise(f, "on %s: prlimit --pid %lld --nofile=%lld:", node, (long long)db->pid,
                 wanted);
}

/* "PATH on NODE was damaged at offset N (PROBLEM)", or the like. */
static void describe_damage(const struct ovnha_overview *o, const char *node,
                            const struct ovnha_overview_damage *damage,
                            char text[OVNHA_FINDING_TEXT])
{
    const struct words path = on_host(o, node, damage->file);

    if (damage->replaced) {
        snprintf(text, OVNHA_FINDING_TEXT,
                 "%s on %.64s was replaced while its server was running", path.text,
                 node);
    } else {
        snprintf(text, OVNHA_FINDING_TEXT, "%s on %.64s %s damaged at offset %lld (%s)",
                 path.text, node, damage->repaired ? "was" : "is",
                 (long long)damage->offset, damage->problem);
    }
}

static void find_repair(const struct ovnha_overview *o,
                        const struct ovnha_overview_node *node,
                        const struct ovnha_overview_db *db, struct ovnha_findings *f)
{
    const struct ovnha_overview_damage *damage = &db->damage;
    char what[OVNHA_FINDING_TEXT];
    bool crashed = false;

    for (size_t i = 0; i < o->cluster.n_failures; i++) {
        crashed = crashed || ovnha_damage_explains(o, node, db, &o->cluster.failure[i]);
    }
    /* A crashed server has no memory to rewrite the file from. */
    const bool resynced = crashed && node->in_sync && !ovnha_overview_is_active(o, node);

    describe_damage(o, node->name, damage, what);
    ovnha_findings_add(f, OVNHA_WARNING, OVNHA_FINDING_FILE_REPAIRED, node->name,
                       "%s and has been repaired%s", what,
                       resynced ? " by a resync from the active node" : "");
    if (damage->replaced) {
        ovnha_advise(
            f,
            "the file that was put in place is kept; to use its contents, see 'ovnha kept'");
    } else if (ovnha_problem_is_fatal_record(damage->problem)) {
        ovnha_advise(
            f,
            "this is a defect of Open vSwitch, which a client that repeats the transaction triggers again");
    } else if (damage->preserved[0] && !damage->was_running) {
        ovnha_advise(
            f, "check the disk; writes that reached no replica may exist only in %s",
            damage->preserved);
    } else {
        ovnha_advise(f, "check the disk");
    }
    ovnha_then(f, "to clear this warning, run on %s", node->name);
    ovnha_run(f, OVNHA_MARK_SALVAGED,
              damage->preserved[0] ? damage->preserved : damage->report);
    if (!crashed) {
        return;
    }
    if (o->in_bundle && node->seen->container[0]) {
        ovnha_run(f, OVNHA_CLEAN_UP_BUNDLED, o->resource, "--node",
                  node->seen->container);
    } else {
        ovnha_run(f, OVNHA_CLEAN_UP, o->resource);
    }
}

static void judge_damage(const struct ovnha_overview *o,
                         const struct ovnha_overview_node *node,
                         const struct ovnha_overview_db *db, struct ovnha_findings *f)
{
    const struct ovnha_overview_damage *damage = &db->damage;
    char what[OVNHA_FINDING_TEXT];

    if (!damage->file[0]) {
        return;
    }
    if (damage->repaired) {
        find_repair(o, node, db, f);
        return;
    }
    describe_damage(o, node->name, damage, what);
    ovnha_findings_add(f, OVNHA_WARNING, OVNHA_FINDING_FILE_DAMAGED, node->name, "%s%s%s",
                       what,
                       damage->repair_error[0] ? ", and the repair has failed: " : "",
                       damage->repair_error);
    if (damage->repair_error[0]) {
        ovnha_advise(f,
                     "fix that cause on %s, and the repair is tried again; until then, "
                     "do not restart the server, whose memory has the data",
                     node->name);
    } else if (o->cluster_known && !ovnha_cli_cluster_promoted(&o->cluster)) {
        ovnha_advise(f, "start a node that has an intact file");
        ovnha_then(f, "if there is none");
        ovnha_run(f, OVNHA_ACCEPT_LOSS);
    } else {
        ovnha_advise(f, "the repair is automatic; if this lasts a minute: ovnha verify");
    }
}

static void judge_resume(const char *node, const struct ovnha_overview_db *db,
                         struct ovnha_findings *f)
{
    if (db->resume_problem[0]) {
        ovnha_findings_add(f, OVNHA_WARNING, OVNHA_FINDING_CANNOT_RESUME, node,
                           "%s on %s reloads instead of resuming replication: %s",
                           db->name, node, db->resume_problem);
        ovnha_advise(
            f,
            "fix the cause if it remains, or set resync=full; after a feeder's failure, this ends by itself within ten minutes");
    }
    if (db->lacks_log) {
        ovnha_findings_add(
            f, OVNHA_WARNING, OVNHA_FINDING_NO_LOG, node,
            "the %s server on %s cannot write a log file, in which a replica "
            "reports the changes that it has skipped",
            db->name, node);
        ovnha_advise(
            f, "free space for the log, repair its path and run vlog/reopen, or let "
               "ovn-ctl pass a regular file");
    }
}

static void judge_package(const char *node, const struct ovnha_overview_db *db,
                          struct ovnha_findings *f)
{
    const struct ovnha_overview_package *package = &db->package;
    const bool same_version = strcmp(package->installed, package->in_use) == 0;

    if (!package->installed[0]) {
        return;
    }
    ovnha_findings_add(f, OVNHA_WARNING, OVNHA_FINDING_PACKAGE_MISMATCH, node,
                       "OVN package mismatch on %s: the %s database has schema %s, "
                       "but the installed package has %s%s",
                       node, db->name, package->in_use,
                       same_version ? "a different " : "", package->installed);
    if (package->is_upgrade) {
        ovnha_advise(f, "complete the upgrade: ovnha upgrade-check /usr/share/ovn");
    } else {
        ovnha_advise(f, "reinstall the previous OVN version on %s", node);
    }
}

static void set_db(struct ovnha_findings *f, size_t first,
                   const struct ovnha_overview_db *db)
{
    for (size_t i = first; i < f->n; i++) {
        f->finding[i].db = db->name;
    }
}

static bool active_cannot_write(const struct ovnha_overview *o)
{
    const struct ovnha_overview_node *active =
        ovnha_overview_node(o, o->cluster.record.active);

    for (size_t i = 0; active && i < active->n_dbs; i++) {
        if (active->db[i].unwritable) {
            return true;
        }
    }
    return false;
}

static void judge_sync(const struct ovnha_overview *o,
                       const struct ovnha_overview_node *node, struct ovnha_findings *f)
{
    if (!ovnha_find_not_in_sync(f, OVNHA_WARNING, &o->cluster, node->name,
                                node->reason_code, node->reason,
                                node->awaits_resync_since) ||
        (node->reason_code == OVNHA_REASON_AWAITS_NODES &&
         ovnha_by_confirming_loss(f, &o->cluster))) {
        return;
    }
    /* One of two voters cannot admit a third by itself. */
    if (o->cluster.record.voters.n == 2 && ovnha_by_unknown_node(o, f)) {
        return;
    }
    if (ovnha_reason_has_remedy(node->reason_code)) {
        return;
    }
    ovnha_by_ending_translation(f, o, node);
    if (active_cannot_write(o)) {
        ovnha_advise(f, "it cannot get in sync while the active node cannot write, so do "
                        "not reinitialize it; fix the active node's disk");
    }
}

/* ovn-northd also reports "standby" while it cannot ask for its lock. */
static bool can_grant_lock(const struct ovnha_overview_node *node)
{
    const struct ovnha_overview_db *sb = ovnha_overview_db(node, "sb");

    return sb && sb->answered && strcmp(sb->state, "active") == 0 && !node->restarting;
}

/* On the active node.  An ovn-northd that computes reports no status, which is normal. */
static void judge_northd(const struct ovnha_overview *o,
                         const struct ovnha_overview_node *node, struct ovnha_findings *f)
{
    const bool is_absent = strcmp(node->northd, "absent") == 0;

    if (strcmp(node->northd, "standby") == 0 && can_grant_lock(node)) {
        ovnha_findings_add(f, OVNHA_WARNING, OVNHA_FINDING_OTHER_NORTHD, node->name,
                           "another ovn-northd is active: it holds the Southbound lock, "
                           "so the one on the active node %s is in standby",
                           node->name);
        ovnha_advise(f, "stop it on its host: systemctl disable --now ovn-northd");
    }
    if (!is_absent && strcmp(node->northd, "paused") != 0) {
        return;
    }
    ovnha_findings_add(
        f, OVNHA_CRITICAL, OVNHA_FINDING_NORTHD, node->name,
        "ovn-northd is %s on the active node %s: Northbound changes are not applied",
        is_absent ? "not running" : "paused", node->name);
    ovnha_advise(f,
                 "ovn-northd is restarted within seconds; otherwise, on %s: tail "
                 "%s/ovn-northd.log",
                 node->name, OVNHA_SHELL(on_host(o, node->name, "/var/log/ovn").text));
}

/* A separate ovn-northd may run on another node, and only sb_cfg describes it then. */
static void judge_changes(const struct ovnha_overview *o,
                          const struct ovnha_overview_node *node,
                          struct ovnha_findings *f)
{
    const long long seconds = node->northd_stalled_ms / 1000;

    if (node->northd_stalled_ms <= 0) {
        return;
    }
    if (node->northd_is_failing) {
        ovnha_findings_add(f, OVNHA_CRITICAL, OVNHA_FINDING_NORTHD_STALLED, node->name,
                           "the commits of ovn-northd on %s have failed for %lld s: "
                           "Northbound changes are not applied",
                           node->name, seconds);
        ovnha_advise(f,
                     "a restart or a switchover does not help; correct the row that the "
                     "error names, on %s: grep 'transaction error' %s/ovn-northd.log",
                     node->name,
                     OVNHA_SHELL(on_host(o, node->name, "/var/log/ovn").text));
        return;
    }
    ovnha_findings_add(f, OVNHA_WARNING, OVNHA_FINDING_NORTHD_STALLED, node->name,
                       "ovn-northd has not applied a change for %lld s, which is much "
                       "longer than usual: sb_cfg is behind nb_cfg",
                       seconds);
    ovnha_advise(f, "check that ovn-northd runs, and its load and log: tail "
                    "/var/log/ovn/ovn-northd.log");
}

/* `in_doubt` is negative if the files were counted without the daemon. */
static const char *describe_loss(const struct ovnha_overview_node *node)
{
    if (node->in_doubt < 0 || node->in_doubt >= node->set_aside) {
        return "in doubt: they may be lost, or clients may have undone them";
    }
    return node->in_doubt > 0 ? "that were lost, and others that are in doubt"
                              : "that were lost in a failover or split brain";
}

static bool is_absent(const struct ovnha_overview_db *db)
{
    return strcmp(db->presence, "absent") == 0;
}

/* Pacemaker shows a failed instance as stopped or demoting while its other servers run.
 */
static bool has_crashed_server(const struct ovnha_overview_node *node)
{
    const char *pending = node->seen->pending_op;
    const bool starts_or_stops = pending[0] && strcmp(pending, "Demoting") != 0;
    bool has_absent = false, has_running = false;

    for (size_t i = 0; i < node->n_dbs; i++) {
        has_absent |= is_absent(&node->db[i]);
        has_running |= strcmp(node->db[i].presence, "running") == 0;
    }
    return has_absent && has_running && !starts_or_stops;
}

static void find_crashed_servers(const struct ovnha_overview *o,
                                 const struct ovnha_overview_node *node,
                                 struct ovnha_findings *f)
{
    const bool was_active =
        o->cluster.record_known && strcmp(o->cluster.record.active, node->name) == 0;

    for (size_t i = 0; i < node->n_dbs; i++) {
        const size_t first = f->n;

        if (is_absent(&node->db[i])) {
            judge_service(o, node, &node->db[i], was_active ? TO_SERVE : TO_FOLLOW, f);
            set_db(f, first, &node->db[i]);
        }
    }
}

static void judge_copy(const struct ovnha_overview *o,
                       const struct ovnha_overview_node *node, struct ovnha_findings *f)
{
    const bool active = ovnha_overview_is_active(o, node);
    const bool is_disputed =
        node->history.state == OVNHA_HISTORY_HELD || ovnha_histories_are_undecided(o);
    const bool lacks_source =
        is_disputed || (o->cluster_known && !ovnha_cli_cluster_promoted(&o->cluster));
    const enum duty duty = active ? TO_SERVE : lacks_source ? TO_WAIT : TO_FOLLOW;
    const bool runs = ovnha_overview_runs(o, node), changes = node->seen->pending_op[0];
    const bool is_steady = runs && !changes;
    const bool has_failed = !is_steady && has_crashed_server(node);

    if (has_failed) {
        find_crashed_servers(o, node, f);
    }
    for (size_t i = 0; i < node->n_dbs && is_steady; i++) {
        const size_t first = f->n;

        judge_server(o, node, &node->db[i], duty, f);
        set_db(f, first, &node->db[i]);
    }
    for (size_t i = 0; i < node->n_dbs; i++) {
        const size_t first = f->n;

        judge_open_files(o, node->name, &node->db[i], active, f);
        judge_damage(o, node, &node->db[i], f);
        judge_package(node->name, &node->db[i], f);
        judge_resume(node->name, &node->db[i], f);
        set_db(f, first, &node->db[i]);
    }
    if (node->heard == OVNHA_HEARD_ALL && !changes && active && node->manages_northd) {
        judge_northd(o, node, f);
    }
    judge_changes(o, node, f);
    ovnha_find_tls_trouble(f, node);
    (void)ovnha_find_not_ready(f, o, node);
    if (o->cluster.record_known && runs && !is_disputed) {
        judge_sync(o, node, f);
    }
    if (node->set_aside > 0) {
        ovnha_findings_add(f, OVNHA_WARNING, OVNHA_FINDING_SET_ASIDE, node->name,
                           "%s has %lld preserved database%s with changes %s", node->name,
                           (long long)node->set_aside, node->set_aside == 1 ? "" : "s",
                           describe_loss(node));
        ovnha_advise(f, "to review the changes, run on %s: ovnha salvage", node->name);
    }
}

void ovnha_overview_judge_node(const struct ovnha_overview *o,
                               const struct ovnha_overview_node *node,
                               struct ovnha_findings *f)
{
    if (node->in_cluster) {
        judge_instance(o, node, f);
    }
    if (node->is_unsupported) {
        find_unsupported(node, f);
    } else if (!node->seen->unclean) { /* of that one, it is all that is to be known */
        judge_helper(o, node, f);
        judge_copy(o, node, f);
    }
}
