/* SPDX-License-Identifier: Apache-2.0 */
#ifndef TESTS_UNIT_OVERVIEW_TEXT_H
#define TESTS_UNIT_OVERVIEW_TEXT_H

/* An overview of three nodes on which all is well, and changes to it in words:
 * "node2 offline; node1/nb hung; in-sync node1".  After cmocka.h. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <ovnha/text.h>

#include "cli/view/overview.h"

#define COPY(field, value) ovnha_text_copy(field, sizeof(field), value)

static void say_db(struct ovnha_overview_db *db, const char *name, bool active)
{
    const char *port = strcmp(name, "nb") == 0 ? "1" : "2";
    char replicas[64], clients[64];

    snprintf(replicas, sizeof replicas, "10.77.0.1:664%d", port[0] - '0' + 2);
    snprintf(clients, sizeof clients, "ptcp:664%s:10.77.0.100", port);
    *db = (struct ovnha_overview_db){.answered = true,
                                     .pid = 100,
                                     .sessions = 3,
                                     .bytes = 1234567,
                                     .synced_bytes = 1234567,
                                     .compactions = 1,
                                     .lag_bytes = active ? -1 : 2048,
                                     .lag_ms = active ? -1 : 0};
    COPY(db->name, name);
    COPY(db->presence, "running");
    COPY(db->stalled, "not stalled");
    COPY(db->state, active ? "active" : "backup");
    COPY(db->link, active ? "none" : "replicating");
    if (active) {
        COPY(db->clients, clients);
        snprintf(db->replicas, sizeof db->replicas, "ptcp:664%d:10.77.0.1",
                 port[0] - '0' + 2);
    } else {
        snprintf(db->source, sizeof db->source, "tcp:%s", replicas);
    }
}

/* What Pacemaker sees of a node, to be changed. */
static struct ovnha_cli_node *seen(const struct ovnha_overview_node *node)
{
    return (struct ovnha_cli_node *)node->seen;
}

/* The next one. */
static void say_node(struct ovnha_overview *o, const char *name, bool active)
{
    static struct ovnha_cli_node nodes[OVNHA_NODES_MAX];
    struct ovnha_overview_node *node = &o->node[o->n_nodes];

    o->cluster.node = nodes;
    *node = (struct ovnha_overview_node){.in_cluster = true,
                                         .seen = &nodes[o->n_nodes++],
                                         .heard = OVNHA_HEARD_ALL,
                                         .serving = active,
                                         .manages_northd = true,
                                         .n_dbs = 2};
    COPY(node->name, name);
    *seen(node) = (struct ovnha_cli_node){.name = node->name,
                                          .online = true,
                                          .managed = true,
                                          .pending_op = "",
                                          .certificate_ends = "",
                                          .role = active ? OVNHA_CLI_PROMOTED
                                                         : OVNHA_CLI_UNPROMOTED,
                                          .score = active ? "100" : "50"};
    o->cluster.n_nodes = o->n_nodes;
    COPY(node->version, "0.1.0");
    COPY(node->copy, active ? "active" : "backup");
    COPY(node->candidacy, "may be promoted");
    COPY(node->reason, "is in sync with generation 6a0d2ab2");
    COPY(node->northd, active ? "active" : "paused");
    say_db(&node->db[0], "nb", active);
    say_db(&node->db[1], "sb", active);
}

static void all_is_well(struct ovnha_overview *o)
{
    static struct ovnha_cli_pair properties[] = {{"stonith-watchdog-timeout", "10"},
                                                 {"no-quorum-policy", "ignore"}};
    static struct ovnha_cli_pair mode = {"synchronous", "none"};
    static const struct ovnha_cli_resource db = {
        .id = "ovndb", .top = "ovndb-clone", .managed = true, .params = {1, &mode}};

    memset(o, 0, sizeof *o);
    COPY(o->resource, "ovndb");
    COPY(o->top, "ovndb-clone");
    COPY(o->self, "node1");
    o->cluster = (struct ovnha_cli_cluster){
        .dc = "node1", .db = &db, .properties = {1, properties}};
    o->cluster_known = o->helper_known = o->cluster.record_known = true;
    o->cluster.quorate = o->guarded = o->serving = o->may_ask = true;
    o->wanted = -1;
    o->changed_at = 1795279714;
    o->changed_duration_ms = o->changed_northd_ms = o->changed_in_sync_ms = -1;
    o->cluster.now = 1795280000000; /* 2026-11-21 */
    COPY(o->changed_to, "node1");
    COPY(o->changed_why, "switchover from node2");
    COPY(o->vip, "vip");
    COPY(o->vip_address, "10.77.0.100");
    COPY(o->vip_node, "node1");
    COPY(o->candidacy, "may be promoted");
    COPY(o->reason, "is in sync with generation 6a0d2ab2");
    ovnha_repl_attempt(&o->cluster.record, "node1",
                       "6a0d2ab2-7a3e-4c1f-9a5f-0d4b2d1f7c11");
    ovnha_repl_open(&o->cluster.record);
    ovnha_repl_join(&o->cluster.record, "node2", "t2");
    ovnha_repl_join(&o->cluster.record, "node3", "t3");
    say_node(o, "node1", true);
    say_node(o, "node2", false);
    say_node(o, "node3", false);
    ovnha_overview_complete(o);
}

static bool change_db(struct ovnha_overview_db *db, const char *word)
{
    if (strcmp(word, "absent") == 0 || strcmp(word, "foreign") == 0) {
        COPY(db->presence, word);
        db->answered = false;
    } else if (strcmp(word, "hung") == 0 || strcmp(word, "busy") == 0) {
        COPY(db->stalled, word);
        db->answered = false;
    } else if (strcmp(word, "closed") == 0) {
        db->clients[0] = '\0';
    } else if (strcmp(word, "hung-disk") == 0) {
        db->unwritable = db->has_hung_disk = true;
    } else if (strcmp(word, "unwritable") == 0) {
        db->unwritable = true;
        COPY(db->file_trouble, "No space left on device");
    } else if (strncmp(word, "files=", 6) == 0) {
        db->open_files = strtol(word + 6, NULL, 10);
        db->open_files_limit = 1000;
    } else if (strcmp(word, "late") == 0) {
        db->lag_ms = 7000;
    } else if (strcmp(word, "frozen") == 0) {
        COPY(db->file_trouble, "the disk is hung");
    } else if (strcmp(word, "full") == 0) {
        COPY(db->file_trouble, "No space left on device");
    } else if (strcmp(word, "damaged") == 0) {
        COPY(db->damage.file, "/var/lib/ovn/ovnnb_db.db");
        COPY(db->damage.problem, "bad checksum");
        db->damage.offset = 4096;
    } else if (strcmp(word, "connecting") == 0) {
        COPY(db->link, word);
    } else if (strcmp(word, "active") == 0 || strcmp(word, "backup") == 0) {
        COPY(db->state, word);
    } else {
        return false;
    }
    return true;
}

static void go(struct ovnha_overview_node *node)
{
    seen(node)->online = false;
    seen(node)->role = OVNHA_CLI_NOTHING;
    node->heard = OVNHA_HEARD_ABSENT;
    node->n_dbs = 0;
    node->version[0] = node->candidacy[0] = node->reason[0] = '\0';
    seen(node)->score = "";
    node->manages_northd = false;
}

static bool change_node(struct ovnha_overview_node *node, const char *word)
{
    const char *space = strchr(word, ' ');

    if (strcmp(word, "offline") == 0) {
        go(node);
    } else if (strcmp(word, "may-run") == 0) {
        snprintf(node->may_run, sizeof node->may_run, "may be running");
    } else if (strcmp(word, "unclean") == 0) {
        go(node);
        seen(node)->unclean = true;
    } else if (strcmp(word, "lost") == 0) { /* Pacemaker has it in its role, still */
        const enum ovnha_cli_role role = seen(node)->role;

        go(node);
        seen(node)->role = role;
        seen(node)->unclean = true;
    } else if (strcmp(word, "left") == 0) { /* the cluster, while it was unmanaged */
        const enum ovnha_cli_role role = seen(node)->role;

        go(node);
        seen(node)->role = role;
        node->serving = false;
    } else if (strcmp(word, "fencing-failed") == 0) {
        seen(node)->failed_fencings = 1;
    } else if (strcmp(word, "holds-writes") == 0) {
        COPY(node->synchronous.state, "blocked");
        COPY(node->synchronous.reason, "removal");
    } else if (strcmp(word, "no-score") == 0) {
        seen(node)->score = "-INFINITY";
    } else if (strcmp(word, "joining") == 0) {
        go(node);
        seen(node)->online = seen(node)->pending = true;
        seen(node)->role = OVNHA_CLI_STOPPED;
    } else if (strcmp(word, "standby") == 0 || strcmp(word, "stopped") == 0 ||
               strcmp(word, "excluded") == 0) {
        seen(node)->standby = word[2] == 'a';
        node->excluded = word[0] == 'e';
        seen(node)->role = OVNHA_CLI_STOPPED;
        node->heard = OVNHA_HEARD_ABSENT;
        node->n_dbs = 0;
        node->manages_northd = false;
    } else if (strcmp(word, "maintenance") == 0) {
        seen(node)->maintenance = true;
        seen(node)->managed = false;
    } else if (strcmp(word, "unmanaged") == 0) {
        seen(node)->managed = false;
    } else if (strcmp(word, "silent") == 0) {
        node->heard = OVNHA_HEARD_SILENT;
        node->n_dbs = 0;
    } else if (strcmp(word, "older") == 0) {
        node->heard = OVNHA_HEARD_ABSENT;
        node->is_unsupported = true;
        node->n_dbs = 0;
    } else if (strcmp(word, "not-asked") == 0) {
        node->heard = OVNHA_HEARD_PRESENT;
        node->n_dbs = 0;
    } else if (strcmp(word, "without-helper") == 0) {
        node->heard = OVNHA_HEARD_ABSENT;
        node->n_dbs = 0;
    } else if (strcmp(word, "unpromoted") == 0) {
        seen(node)->role = OVNHA_CLI_UNPROMOTED;
    } else if (strcmp(word, "promoted") == 0) {
        seen(node)->role = OVNHA_CLI_PROMOTED;
    } else if (strcmp(word, "promoting") == 0) {
        seen(node)->role = OVNHA_CLI_UNPROMOTED;
        seen(node)->pending_op = "Promoting";
    } else if (strcmp(word, "blocked") == 0) {
        seen(node)->blocked = true;
    } else if (strcmp(word, "banned") == 0) {
        COPY(node->banned, "ban-1");
    } else if (strcmp(word, "moved-away") == 0) {
        COPY(node->banned, "cli-ban-ovndb-clone-on-node");
    } else if (strcmp(word, "failed") == 0) {
        seen(node)->failcount = 2;
    } else if (strcmp(word, "given-up") == 0) {
        seen(node)->failcount = 1000000;
        seen(node)->role = OVNHA_CLI_STOPPED;
        node->n_dbs = 0;
        node->heard = OVNHA_HEARD_ABSENT;
    } else if (space && strncmp(word, "certificate", 11) == 0) {
        static char ends[10][32]; /* by the last digit of the name */
        char *own = ends[(size_t)(node->name[strlen(node->name) - 1] - '0') % 10];

        ovnha_text_copy(own, sizeof ends[0], space + 1);
        seen(node)->certificate_ends = own;
    } else if (space && strncmp(word, "reason", 6) == 0) {
        COPY(node->reason, space + 1);
        COPY(node->candidacy, "may not be promoted");
    } else if (strcmp(word, "serves") == 0 || strcmp(word, "follows") == 0) {
        node->serving = word[0] == 's'; /* whatever its role in Pacemaker */
        say_db(&node->db[0], "nb", node->serving);
        say_db(&node->db[1], "sb", node->serving);
        COPY(node->northd, node->serving ? "active" : "paused");
    } else if (strcmp(word, "disconnected") == 0) {
        COPY(node->db[0].link, "connecting");
        COPY(node->db[1].link, "connecting");
    } else if (space && strncmp(word, "backup", 6) == 0) {
        node->backup_at = strtoll(space + 1, NULL, 10);
    } else if (strcmp(word, "not-ready") == 0 || strcmp(word, "unfit") == 0) {
        COPY(node->not_ready, "cannot write to /run");
        seen(node)->score = word[0] == 'n' ? "10" : "-INFINITY";
    } else if (strcmp(word, "tls-unfit") == 0 || strcmp(word, "tls-old") == 0) {
        COPY(node->tls_trouble, word);
        node->has_unfit_tls = strcmp(word, "tls-unfit") == 0;
    } else if (strcmp(word, "changes-wait") == 0 || strcmp(word, "commits-fail") == 0) {
        node->northd_stalled_ms = 40000;
        node->northd_is_failing = word[1] == 'o';
    } else if (strcmp(word, "aside") == 0) {
        node->set_aside = 2;
    } else if (space && strncmp(word, "northd", 6) == 0) {
        COPY(node->northd, space + 1);
    } else {
        return false;
    }
    return true;
}

static void keep_in_sync(struct ovnha_overview *o, const char *names)
{
    static const char *const nodes[] = {"node1", "node2", "node3"};

    for (size_t i = 0; i < 3; i++) {
        if (!strstr(names, nodes[i])) {
            ovnha_repl_leave(&o->cluster.record, nodes[i]);
        }
    }
    ovnha_repl_settle(&o->cluster.record);
}

static bool change_all(struct ovnha_overview *o, const char *word, const char *rest)
{
    if (strcmp(word, "in-sync") == 0) {
        keep_in_sync(o, rest);
    } else if (strcmp(word, "removed") == 0) { /* of the record, and not of the cluster */
        ovnha_repl_join(&o->cluster.record, rest, "t4");
    } else if (strcmp(word, "votes-left") == 0) {
        o->cluster.node[0].votes =
            (struct ovnha_votes){.remaining = (unsigned)strtoul(rest, NULL, 10), .needed = 2};
    } else if (strcmp(word, "members") == 0) {
        o->cluster.record.voters.n = (size_t)strtol(rest, NULL, 10);
        for (size_t i = 0; i < o->cluster.record.voters.n; i++) {
            snprintf(o->cluster.record.voters.voter[i].node,
                     sizeof o->cluster.record.voters.voter[i].node, "node%zu", i + 1);
        }
    } else if (strcmp(word, "awaits") == 0) {
        COPY(o->awaited[o->n_awaited], rest);
        o->n_awaited++;
        snprintf(o->reason, sizeof o->reason, "is waiting for %.64s", rest);
        o->serving = false;
    } else if (strcmp(word, "vip") == 0) {
        COPY(o->vip_node, strcmp(rest, "nowhere") == 0 ? "" : rest);
    } else if (strcmp(word, "reason") == 0) { /* of all nodes */
        COPY(o->reason, rest);
        o->serving = false;
        for (size_t i = 0; i < o->n_nodes; i++) {
            COPY(o->node[i].reason, rest);
            COPY(o->node[i].candidacy, "may not be promoted");
        }
    } else if (strcmp(word, "strict") == 0) {
        o->synchronous_strict = true;
    } else if (strcmp(word, "holder-untracked") == 0) {
        o->holder_untracked = true;
    } else if (strcmp(word, "no-reason") == 0) {
        o->reason[0] = '\0';
    } else if (strcmp(word, "no-vip") == 0) {
        o->vip[0] = o->vip_address[0] = o->vip_node[0] = '\0';
    } else if (strcmp(word, "no-quorum") == 0) {
        o->cluster.quorate = false;
    } else if (strcmp(word, "ignored-quorum") == 0) {
        o->cluster.quorate = false;
        o->cluster.properties.n = 2;
    } else if (strcmp(word, "no-device") == 0) {
        o->cluster.properties.n = 0;
    } else if (strcmp(word, "no-fencing") == 0) {
        static struct ovnha_cli_pair off = {"stonith-enabled", "false"};

        o->cluster.properties.pair = &off;
    } else if (strcmp(word, "no-dc") == 0) {
        o->cluster.dc = "";
    } else if (strcmp(word, "no-record") == 0) {
        memset(&o->cluster.record, 0, sizeof o->cluster.record);
    } else if (strcmp(word, "maintenance-mode") == 0) {
        o->cluster.maintenance_mode = true;
    } else if (strcmp(word, "target-role") == 0) {
        static struct ovnha_cli_resource db;
        static struct ovnha_cli_pair role = {"target-role", "Stopped"};

        db = *o->cluster.db;
        db.meta = (struct ovnha_cli_pairs){1, &role};
        o->cluster.db = &db;
    } else if (strcmp(word, "failure-timeout") == 0) {
        static struct ovnha_cli_resource db;
        static struct ovnha_cli_pair timeout = {"failure-timeout", "10min"};

        db = *o->cluster.db;
        db.meta = (struct ovnha_cli_pairs){1, &timeout};
        o->cluster.db = &db;
    } else if (strcmp(word, "vip-failed-to-stop") == 0) {
        static struct ovnha_cli_failure failure = {
            .resource = "vip", .task = "stop", .reason = "timed out", .when = "then"};

        failure.node = o->vip_node;
        o->cluster.failure = &failure;
        o->cluster.n_failures = 1;
    } else if (strcmp(word, "bundle") == 0) {
        o->in_bundle = true;
        o->guarded = o->helper_known = o->cluster.record_known = false;
        o->wanted = strtoll(rest, NULL, 10);
    } else if (strcmp(word, "synchronous") == 0) {
        o->n_synchronous = 1;
        COPY(o->synchronous[0], "nb");
        for (size_t i = 0; i < o->n_nodes; i++) {
            struct ovnha_overview_node *node = &o->node[i];

            COPY(node->synchronous.state, node->serving ? "synchronous" : "inactive");
            node->db[0].gate = (struct ovnha_overview_gate){.configured = true,
                                                            .running = node->serving};
        }
    } else if (strcmp(word, "wanted") == 0) {
        o->wanted = strtoll(rest, NULL, 10);
    } else if (strcmp(word, "failure") == 0 || strcmp(word, "failed-start") == 0) {
        static char node[OVNHA_NODE_SIZE];
        static struct ovnha_cli_failure failure = {
            .resource = "ovndb", .node = node, .reason = "nb is dead", .when = "then"};

        COPY(node, rest);
        failure.task = strcmp(word, "failure") == 0 ? "monitor" : "start";
        o->cluster.failure = &failure;
        o->cluster.n_failures = 1;
    } else if (strcmp(word, "no-cluster") == 0) {
        o->cluster_known = false;
        COPY(o->cluster_trouble, "it does not run");
    } else if (strcmp(word, "no-helper") == 0 || strcmp(word, "unguarded") == 0) {
        o->helper_known = false;
        o->guarded = word[0] == 'n';
        o->cluster.record_known = o->guarded;
        o->reason[0] = '\0';
        COPY(o->helper_trouble, "nobody listens");
        for (size_t i = 0; i < o->n_nodes; i++) {
            o->node[i].heard = OVNHA_HEARD_NOTHING;
            o->node[i].n_dbs = 0;
            o->node[i].manages_northd = false;
            o->node[i].version[0] = '\0';
        }
    } else if (strcmp(word, "absent") == 0) { /* the local daemon */
        o->helper_absent = true;
    } else if (strcmp(word, "as-member") == 0) {
        o->may_ask = false;
    } else if (strcmp(word, "elsewhere") == 0) {
        COPY(o->self, "node4");
    } else {
        return false;
    }
    return true;
}

static bool change_one(struct ovnha_overview *o, const char *change)
{
    char copy[256], *rest;

    snprintf(copy, sizeof copy, "%s", change);
    rest = strchr(copy, ' ');
    if (rest) {
        *rest++ = '\0';
    }
    char *slash = strchr(copy, '/');

    if (slash) {
        *slash = '\0';
    }
    struct ovnha_overview_node *node = ovnha_overview_node(o, copy);

    if (slash && node && rest) {
        return change_db(&node->db[strcmp(slash + 1, "sb") == 0], rest);
    }
    return node && rest ? change_node(node, rest) : change_all(o, copy, rest ? rest : "");
}

/* The code that a daemon sends with the reason `text`. */
static enum ovnha_reason code_of_reason(const char *text)
{
    static const struct {
        const char *phrase;
        enum ovnha_reason code;
    } codes[] = {
        {"may lack writes", OVNHA_REASON_MAY_LACK_WRITES},
        {"waiting for voters", OVNHA_REASON_AWAITS_VOTERS},
        {"is waiting for", OVNHA_REASON_AWAITS_NODES},
        {"split brain", OVNHA_REASON_SPLIT_BRAIN},
        {"has diverged", OVNHA_REASON_DIVERGED},
        {"cannot be read", OVNHA_REASON_DATABASES_UNREADABLE},
        {"is in sync", OVNHA_REASON_IN_SYNC},
    };

    for (size_t i = 0; i < sizeof codes / sizeof codes[0]; i++) {
        if (strstr(text, codes[i].phrase)) {
            return codes[i].code;
        }
    }
    return OVNHA_REASON_NONE;
}

static void change(struct ovnha_overview *o, const char *changes)
{
    char copy[512], *rest = copy;

    snprintf(copy, sizeof copy, "%s", changes);
    for (char *one = strsep(&rest, ";"); one && *one; one = strsep(&rest, ";")) {
        one += strspn(one, " ");
        if (!change_one(o, one)) {
            fail_msg("cannot understand '%s'", one);
        }
    }
    o->reason_code = code_of_reason(o->reason);
    for (size_t i = 0; i < o->n_nodes; i++) {
        o->node[i].reason_code = code_of_reason(o->node[i].reason);
    }
    ovnha_overview_complete(o);
}

#endif
