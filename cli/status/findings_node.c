/* SPDX-License-Identifier: Apache-2.0 */
/* What is wrong with one node: its state, its instance, its helper, its servers and its
 * copy of the data. */
#include "cli/view/overview.h"

#include "cli/view/judge.h"

#include <string.h>

#include <ovnha/progress.h>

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

/* By Pacemaker's word. */
static void judge_instance(const struct ovnha_overview *o,
                           const struct ovnha_overview_node *node,
                           struct ovnha_findings *f)
{
    const struct ovnha_cli_node *seen = node->seen;
    const char *name = node->name;

    /* One that is unclean is so for seconds, where fencing works.  Pacemaker has it in
     * its role until then. */
    (void)ovnha_find_absence(f,
                             seen->unclean && seen->role == OVNHA_CLI_PROMOTED
                                 ? OVNHA_CRITICAL
                                 : OVNHA_WARNING,
                             &o->cluster, seen);
    (void)ovnha_find_failures(f, OVNHA_WARNING, &o->cluster, seen);
    (void)ovnha_find_unmanaged(f, OVNHA_WARNING, &o->cluster, seen);
    if (is_missing(o, node)) {
        ovnha_find_stopped(f, OVNHA_WARNING, name, o->resource);
    }
    if (seen->certificate_ends[0]) {
        ovnha_find_certificate(f, OVNHA_WARNING, name, seen->certificate_ends);
    }
}

static void judge_helper(const struct ovnha_overview *o,
                         const struct ovnha_overview_node *node, struct ovnha_findings *f)
{
    const char *name = node->name;

    if (node->heard == OVNHA_HEARD_ABSENT && ovnha_overview_runs(o, node)) {
        ovnha_findings_add(f, OVNHA_WARNING, "no-helper", name,
                           "no resident helper is heard from %s", name);
        ovnha_advise(f,
                     "a monitor starts it again; if %s is off, and Pacemaker takes it "
                     "for online: stonith_admin --confirm %s",
                     name, name);
    } else if (node->heard == OVNHA_HEARD_OLDER) {
        ovnha_findings_add(
            f, OVNHA_FINE, "older-helper", name,
            "the daemon on %s is of another version, or has not reported yet", name);
    } else if (node->heard == OVNHA_HEARD_SILENT) {
        ovnha_findings_add(f, OVNHA_WARNING, "silent-helper", name,
                           "the helper on %s does not answer", name);
        ovnha_advise(f,
                     "look again: while a node is being lost, nobody can; if it stays "
                     "so, see whether %s is overloaded, or its disk hangs",
                     name);
    }
}

/* What a server is to do. */
enum duty { TO_SERVE, TO_FOLLOW, TO_WAIT };

static void judge_server(const char *node, const struct ovnha_overview_db *db,
                         enum duty duty, bool managed, struct ovnha_findings *f)
{
    const bool active = duty == TO_SERVE;
    const enum ovnha_severity severity = active ? OVNHA_CRITICAL : OVNHA_WARNING;
    const bool busy = strcmp(db->stalled, "busy") == 0;

    if (strcmp(db->presence, "running") != 0) {
        ovnha_findings_add(f, severity, "server-absent", node,
                           "the %s server on %s is %s", db->name, node, db->presence);
    } else if (!db->answered) {
        ovnha_findings_add(f, busy ? OVNHA_WARNING : severity,
                           busy ? "server-busy" : "server-silent", node,
                           "the %s server on %s %s", db->name, node,
                           busy ? "is busy, and does not answer yet"
                           : strcmp(db->stalled, "hung") == 0 ? "hangs"
                                                              : "does not answer");
    } else if (active && strcmp(db->state, "active") != 0) {
        ovnha_findings_add(f, OVNHA_CRITICAL, "not-active", node,
                           "%s is promoted, and its %s server is %s", node, db->name,
                           db->state);
        if (!managed) {
            ovnha_advise(f, "if the role was moved manually: crm_resource --refresh");
        }
    } else if (active && !db->clients[0]) {
        ovnha_findings_add(
            f, OVNHA_CRITICAL, "not-listening", node,
            "the %s server on %s, which is promoted, does not listen to clients",
            db->name, node);
    } else if (!active && strcmp(db->state, "backup") != 0) {
        ovnha_findings_add(f, OVNHA_WARNING, "not-backup", node,
                           "%s is not promoted, and its %s server is %s", node, db->name,
                           db->state);
    } else if (duty == TO_FOLLOW && strcmp(db->link, "replicating") != 0) {
        ovnha_findings_add(f, OVNHA_WARNING, "not-replicating", node,
                           "the %s server on %s has no session with %s", db->name, node,
                           db->source[0] ? db->source : "anybody");
    }
    if (db->lag_ms >= OVNHA_PROGRESS_LIMIT_MS) {
        ovnha_findings_add(f, OVNHA_WARNING, "lag", node,
                           "the %s server on %s has lacked what it was sent for %lld s",
                           db->name, node, (long long)db->lag_ms / 1000);
    }
    if (db->unwritable) {
        ovnha_findings_add(f, severity, "disk", node,
                           "the %s server on %s cannot write: %s", db->name, node,
                           db->file_trouble);
        ovnha_advise(f, "make room on the disk of %s that has the databases", node);
    } else if (db->file_trouble[0] && (!db->damage.file[0] || db->damage.repaired)) {
        ovnha_findings_add(f, OVNHA_WARNING, "file", node, "the %s file on %s: %s",
                           db->name, node, db->file_trouble);
        ovnha_advise(f, "see the log of %s, and whether its disk is full", node);
    }
}

/* Each client takes one file descriptor. */
#define OPEN_FILES_WARNING_PERCENT 80

static void judge_open_files(const char *node, const struct ovnha_overview_db *db,
                             bool active, struct ovnha_findings *f)
{
    const long long used = db->open_files, limit = db->open_files_limit;
    const bool exhausted = used >= limit;

    if (limit <= 0 || used * 100 < limit * OPEN_FILES_WARNING_PERCENT) {
        return;
    }
    ovnha_findings_add(
        f, exhausted && active ? OVNHA_CRITICAL : OVNHA_WARNING, "open-files", node,
        "the %s server on %s uses %lld of %lld file descriptors%s", db->name, node, used,
        limit, exhausted ? " and accepts no more clients" : "");
    ovnha_advise(f,
                 "on %s: prlimit --pid %lld --nofile=%lld; to keep the limit, set "
                 "LimitNOFILE for pacemaker.service",
                 node, (long long)db->pid, 2 * limit);
}

static void judge_damage(const struct ovnha_overview *o, const char *node,
                         const struct ovnha_overview_damage *damage,
                         struct ovnha_findings *f)
{
    if (!damage->file[0]) {
        return;
    }
    ovnha_findings_add(f, OVNHA_WARNING,
                       damage->repaired ? "file-repaired" : "file-damaged", node,
                       "%s on %s %s damaged at offset %lld (%s)%s", damage->file, node,
                       damage->repaired ? "was" : "is", (long long)damage->offset,
                       damage->problem, damage->repaired ? " and has been repaired" : "");
    if (damage->repaired) {
        ovnha_advise(
            f, "check the disk of %s, then clear this warning there with: rm %.300s",
            node, damage->preserved[0] ? damage->preserved : damage->report);
    } else if (o->cluster_known && !ovnha_cli_cluster_promoted(&o->cluster)) {
        ovnha_advise(f, "start a node that has an intact file; if there is none, see "
                        "\"Damaged database file\" in the handbook");
    } else {
        ovnha_advise(
            f, "the repair is automatic; if this warning stays, see the log of %s", node);
    }
}

static void judge_copy(const struct ovnha_overview *o,
                       const struct ovnha_overview_node *node, struct ovnha_findings *f)
{
    const bool active = ovnha_overview_is_active(o, node);
    const enum duty duty = active ? TO_SERVE
                           : o->cluster_known && !ovnha_cli_cluster_promoted(&o->cluster)
                               ? TO_WAIT
                               : TO_FOLLOW;
    const bool runs = ovnha_overview_runs(o, node), changes = node->seen->pending_op[0];

    for (size_t i = 0; i < node->n_dbs && runs && !changes; i++) {
        judge_server(node->name, &node->db[i], duty, node->seen->managed, f);
    }
    for (size_t i = 0; i < node->n_dbs; i++) {
        judge_open_files(node->name, &node->db[i], active, f);
        judge_damage(o, node->name, &node->db[i].damage, f);
    }
    /* A northd that computes does not say what it is, and is not in trouble. */
    if (node->heard == OVNHA_HEARD_ALL && !changes && active && node->manages_northd &&
        (strcmp(node->northd, "absent") == 0 || strcmp(node->northd, "paused") == 0)) {
        ovnha_findings_add(
            f, OVNHA_CRITICAL, "northd", node->name,
            "ovn-northd is %s on %s, which is promoted: no change takes effect",
            node->northd, node->name);
        if (node->seen->managed) {
            ovnha_advise(f,
                         "it is started again within seconds; if not, see its log on %s",
                         node->name);
        } else {
            ovnha_advise(f, "nothing is started while %s is not managed on %s",
                         o->resource, node->name);
        }
    }
    if (o->cluster.record_known && runs) {
        (void)ovnha_find_not_in_sync(f, OVNHA_WARNING, &o->cluster.record, node->name,
                                     node->reason);
    }
    if (node->set_aside > 0) {
        ovnha_findings_add(f, OVNHA_WARNING, "set-aside", node->name,
                           "%lld database%s with lost changes %s set aside on %s",
                           (long long)node->set_aside, node->set_aside == 1 ? "" : "s",
                           node->set_aside == 1 ? "is" : "are", node->name);
        ovnha_advise(f, "on %s: ovnha salvage", node->name);
    }
}

void ovnha_overview_judge_node(const struct ovnha_overview *o,
                               const struct ovnha_overview_node *node,
                               struct ovnha_findings *f)
{
    if (node->in_cluster) {
        judge_instance(o, node, f);
    }
    if (!node->seen->unclean) { /* of that one, it is all that is to be known */
        judge_helper(o, node, f);
        judge_copy(o, node, f);
    }
}
