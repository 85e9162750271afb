/* SPDX-License-Identifier: Apache-2.0 */
/* Looks at everything once, for a decision; it changes nothing. */
#include "gather.h"

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <jansson.h>
#include <ovnha/condition.h>
#include <ovnha/source.h>
#include <ovnha/spawn.h>
#include <ovnha/text.h>

#include "agent/base/log.h"
#include "agent/base/memory.h"
#include "agent/cluster/nodes.h"
#include "agent/host/listeners/client_listeners.h"
#include "agent/host/database/database_file.h"
#include "agent/host/database/file_notes.h"
#include "agent/host/listeners/node_sources.h"
#include "agent/host/listeners/replica_gate.h"
#include "agent/host/listeners/replication_protocol.h"
#include "agent/host/service/northd_silence.h"
#include "agent/host/checks/schema_check.h"
#include "agent/host/preserve/set_aside.h"
#include "libovnha/rules/busy_rule.h"

/* Where more would be an outage. */
#define NORTHD_ANSWERS_MS 200

/* A promote resumes a paused ovn-northd whether or not it has answered. */
#define PAUSED_NORTHD_MS 20

/* For what is left of a dying server to be gone; --monitor may also start it again. */
#define DEATH_MS      1000
#define LOOK_AGAIN_MS 10

/* For the nodes of the cluster to be looked up, when nobody has done that yet. */
#define LOOK_UP_MS 3000

/* Of what is left to ask the cluster in: a crm_mon that hangs is ended in the rest. */
#define CRM_MON_PERCENT 80

/*
 * Servers.
 */

/* A server that is dying looks silent, or foreign, for a moment, and neither would be
 * started again in place: wait until it is gone.  A stop ends it anyway.
 *
 * One that dies while it is looked at hangs up, and looks like somebody else's when only
 * its file is left to be let go; then its --monitor is there for some milliseconds more.
 */
static void await_deaths(const struct ovnha_context *context, ovnha_msec deadline,
                         struct ovnha_facts *facts)
{
    const ovnha_msec patience = ovnha_deadline_after(ovnha_now(), DEATH_MS);

    for (size_t i = 0; i < facts->settings.n_dbs && facts->action != OVNHA_STOP; i++) {
        struct ovnha_server_facts *server = &facts->server[i];

        while ((server->restarting || server->hung_up ||
                server->presence == OVNHA_PRESENCE_FOREIGN) &&
               !ovnha_deadline_passed(patience, ovnha_now())) {
            poll(NULL, 0, LOOK_AGAIN_MS);
            ovnha_gather_server(context, i, deadline, server);
        }
    }
}

/* A server of ours that has lost its pidfile and socket looks like a foreign one.  A stop
 * has to end it. */
static void recognize_orphans(struct ovnha_facts *facts)
{
    for (size_t i = 0; i < facts->settings.n_dbs && facts->action == OVNHA_STOP; i++) {
        struct ovnha_server_facts *server = &facts->server[i];

        if (server->presence == OVNHA_PRESENCE_FOREIGN && server->hung_up) {
            server->presence = OVNHA_PRESENCE_RUNNING;
        }
    }
}

/*
 * Our rows in an active server's data.
 */

static void gather_rows(const struct ovnha_context *context, ovnha_msec deadline,
                        struct ovnha_facts *facts)
{
    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        struct ovnha_server_facts *server = &facts->server[i];
        char listener[OVNHA_METHOD_SIZE];
        struct ovnha_err err = {""};
        enum ovnha_replica_repair replicas;
        bool clients;

        if (!server->answered || server->sync.state != OVNHA_SYNC_ACTIVE ||
            ovnha_deadline_passed(deadline, ovnha_now())) {
            continue;
        }
        ovnha_source_replicas_listener(facts, i, listener);
        if (ovnha_client_listeners_check(context, facts, i, &clients, deadline, &err) ==
                OVNHA_OK &&
            ovnha_replica_gate_check(context, facts, i, listener, &replicas, deadline,
                                          &err) == OVNHA_OK) {
            server->rows_in_place =
                clients && replicas == OVNHA_REPLICAS_INTACT ? OVNHA_YES : OVNHA_NO;
        } else {
            ovnha_text_copy(server->trouble, sizeof server->trouble, err.text);
        }
    }
}

/*
 * Nodes and the cluster.
 */

/* What the resident helper keeps up to date is good enough, but for a node that came
 * since, and where there may be no helper. */
static enum ovnha_result read_nodes(const struct ovnha_context *context,
                                    const struct ovnha_facts *facts,
                                    struct ovnha_cluster_nodes *nodes,
                                    struct ovnha_err *err)
{
    enum ovnha_result result = ovnha_nodes_read(context, nodes, err);

    if (facts->action != OVNHA_START && result == OVNHA_OK &&
        (!facts->promoting[0] || ovnha_nodes_find(nodes, facts->promoting))) {
        return OVNHA_OK;
    }
    const enum ovnha_result looked = ovnha_nodes_run_lookup(context, LOOK_UP_MS, err);

    if (looked == OVNHA_ERR_UNAVAILABLE) {
        return looked;
    }
    /* It may have been stopped at the last name. */
    result = ovnha_nodes_read(context, nodes, looked == OVNHA_OK ? err : NULL);
    return result == OVNHA_OK || looked == OVNHA_OK ? result : looked;
}

static void add_node(struct ovnha_facts *facts, const char *name, const char *addr)
{
    if (name[0] && facts->n_nodes < OVNHA_NODES_MAX) {
        struct ovnha_node *node = &facts->node[facts->n_nodes++];

        ovnha_text_copy(node->name, sizeof node->name, name);
        ovnha_text_copy(node->addr, sizeof node->addr, addr);
    }
}

/* That there is no corosync here is an answer; that it, or what asks it, gave none is a
 * doubt, unless whoever configured the resource has said what is needed. */
static void ask_for_nodes(const struct ovnha_context *context, struct ovnha_facts *facts)
{
    struct ovnha_cluster_nodes nodes;
    struct ovnha_err err = {""};
    const enum ovnha_result result = read_nodes(context, facts, &nodes, &err);

    if (result == OVNHA_OK) {
        for (size_t i = 0; i < nodes.n; i++) {
            add_node(facts, nodes.node[i].name, nodes.node[i].link[0].addr);
        }
        facts->nodes_known = true;
        return;
    }
    if (result != OVNHA_ERR_UNAVAILABLE && !facts->nodes_known) {
        ovnha_text_copy(facts->nodes_trouble, sizeof facts->nodes_trouble, err.text);
    }
    ovnha_log(result == OVNHA_ERR_UNAVAILABLE ? LOG_DEBUG : LOG_WARNING, "%s", err.text);
}

static void add_given_nodes(const struct ovnha_context *context, struct ovnha_facts *facts)
{
    const struct ovnha_node_list *list = &context->params.node_addresses;

    facts->n_nodes = 0;
    for (size_t i = 0; i < list->n; i++) {
        add_node(facts, list->node[i].name, list->node[i].addr);
    }
}

/* Those that node_addresses names have that address; it need not name all. */
static void gather_nodes(const struct ovnha_context *context, struct ovnha_facts *facts)
{
    add_given_nodes(context, facts);
    facts->nodes_known = context->params.node_addresses.n > 0;
    if (!ovnha_source_addr(facts, facts->self)) {
        ask_for_nodes(context, facts);
    }
}

/* Finds the links of the source, and sets the replication ports in `facts` to its own. */
static void locate_source(const struct ovnha_context *context,
                          const struct ovnha_announced *announced,
                          struct ovnha_facts *facts, struct ovnha_cluster_node *node)
{
    const char *source = ovnha_source_node(facts);
    const bool applies = facts->action != OVNHA_PROMOTE &&
                         facts->memory.role == OVNHA_ROLE_BACKUP &&
                         ovnha_condition(facts) != OVNHA_COPY_ACTIVE &&
                         strcmp(announced->node, source) == 0;

    ovnha_links_find(context, source, node);
    ovnha_links_add(node, applies ? announced->addr : "");
    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        facts->settings.db[i].replication_port =
            applies && announced->port[i]
                ? announced->port[i]
                : context->params.settings.db[i].replication_port;
    }
}

void ovnha_gather_source(const struct ovnha_context *context,
                         const struct ovnha_announced *announced,
                         struct ovnha_facts *facts)
{
    struct ovnha_cluster_node node;

    if (ovnha_condition(facts) == OVNHA_COPY_BACKUP) {
        locate_source(context, announced, facts, &node);
        add_node(facts, ovnha_source_node(facts),
                 node.link[ovnha_links_followed(&node, facts)].addr);
    }
}

/* Only a daemon can announce an address that is not configured.  Without the address of
 * its source, a replica uses the client port. */
static bool would_be_refused(const struct ovnha_context *context,
                             const struct ovnha_facts *facts, const char *addr)
{
    if (ovnha_facts_guarded(facts) || !facts->settings.master_ip[0]) {
        return false;
    }
    return !ovnha_node_sources_admit_self(context, addr);
}

/* Chooses a link of the source, which is known only after the cluster query. */
static void find_source(const struct ovnha_context *context, ovnha_msec deadline,
                        const struct ovnha_announced *announced,
                        struct ovnha_facts *facts)
{
    const size_t given = context->params.node_addresses.n;
    const char *source = ovnha_source_node(facts);
    struct ovnha_cluster_node node;

    if (given > 0 && facts->n_nodes == given && source[0] &&
        !ovnha_source_addr(facts, source)) {
        ask_for_nodes(context, facts);
    }
    locate_source(context, announced, facts, &node);
    for (size_t i = 0; node.n_links > 0 && i < facts->n_nodes; i++) {
        if (strcmp(facts->node[i].name, source) == 0 &&
            strcmp(source, facts->self) != 0) {
            ovnha_links_source(&node, facts, deadline, facts->node[i].addr);
            if (would_be_refused(context, facts, facts->node[i].addr)) {
                facts->node[i].addr[0] = '\0';
            }
            return;
        }
    }
}

void ovnha_gather_cluster(const struct ovnha_context *context, ovnha_msec deadline,
                          struct ovnha_cluster_facts *cluster)
{
    const ovnha_msec now = ovnha_now();
    char ms[16];
    const char *const argv[] = {context->invocation->helper,
                                "cluster-facts",
                                context->invocation->resource,
                                context->invocation->node,
                                ms,
                                NULL};
    const struct ovnha_spawn spawn = {.argv = argv};
    const char *promoted = NULL;
    struct ovnha_err err;
    char *output = NULL;
    int managed;

    snprintf(
        ms, sizeof ms, "%d",
        ovnha_deadline_left(ovnha_deadline_part(deadline, now, CRM_MON_PERCENT), now));
    enum ovnha_result result = ovnha_spawn_capture(&spawn, &output, 4096, deadline, &err);
    json_t *json = result == OVNHA_OK ? json_loads(output, 0, NULL) : NULL;

    if (result == OVNHA_OK &&
        json_unpack(json, "{s:b,s:s}", "managed", &managed, "promoted", &promoted) != 0) {
        result =
            ovnha_fail(&err, OVNHA_ERR_PROTOCOL,
                       "invalid output from 'ovnha-helper cluster-facts': %s", output);
    }
    cluster->asked = true;
    if (result == OVNHA_OK) {
        cluster->managed = managed ? OVNHA_YES : OVNHA_NO;
        cluster->promoted_known = OVNHA_YES;
        ovnha_text_copy(cluster->promoted, sizeof cluster->promoted,
                        promoted);
    } else {
        ovnha_log(LOG_WARNING, "cannot query the cluster: %s", err.text);
    }
    json_decref(json);
    free(output);
}

static void gather_wanted(const struct ovnha_context *context, ovnha_msec deadline,
                          const struct ovnha_helper_facts *helper,
                          struct ovnha_facts *facts)
{
    /* With wrong parameters there is nothing right to repair by. */
    unsigned wanted = context->misconfigured ? 0 : ovnha_facts_wanted(facts);

    if (wanted & OVNHA_WANT_NODES) {
        gather_nodes(context, facts);
        wanted |= ovnha_facts_wanted(facts);
    }
    /* A busy server may have used up the time, which is no fault of the cluster. */
    if (wanted & OVNHA_WANT_CLUSTER && !ovnha_deadline_passed(deadline, ovnha_now())) {
        ovnha_gather_cluster(context, deadline, &facts->cluster);
    }
    if (wanted & OVNHA_WANT_NODES) {
        find_source(context, deadline, &helper->announced, facts);
    }
    if (wanted & OVNHA_WANT_LINEAGE) {
        facts->lineage = helper->lineage;
    }
}

/* Of the servers that are to be told whom to replicate from. */
void ovnha_gather_schemas(const struct ovnha_context *context, ovnha_msec deadline,
                          struct ovnha_facts *facts)
{
    char method[OVNHA_METHOD_SIZE];
    struct ovnha_err err;
    bool is_wider;

    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        if (!ovnha_facts_wants_schema(facts, i, method) ||
            ovnha_schema_check(context, i, method, &is_wider, deadline, &err) !=
                OVNHA_ERR_REFUSED) {
            continue;
        }
        struct ovnha_resync_facts *resync = &facts->db[i].resync;

        resync->is_wider = is_wider && ovnha_resync_may_feed(resync);
        if (!resync->is_wider) {
            ovnha_text_copy(facts->server[i].unfit, sizeof facts->server[i].unfit,
                            err.text);
        }
    }
}

/* Rules out a restart in place without reading the files.  Their contents are verified
 * once, just before the server starts (server_rules.c). */
static void gather_files(const struct ovnha_context *context, struct ovnha_facts *facts)
{
    struct ovnha_file_note notes[OVNHA_DB_MAX] = {{.date = 0}};
    const char *names[OVNHA_DB_MAX] = {NULL};
    struct ovnha_err err;

    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        names[i] = facts->settings.db[i].database->name;
    }
    const bool known = ovnha_file_notes_read(context->paths.files, names, notes, NULL,
                                             facts->settings.n_dbs, &err) == OVNHA_OK;

    if (!known) {
        ovnha_log(LOG_ERR, "%s", err.text);
    }
    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        const bool is_lost =
            notes[i].last[0] && ovnha_database_file_size(context->paths.file[i]) == 0;

        facts->server[i].replaced =
            facts->server[i].presence == OVNHA_PRESENCE_ABSENT && (!known || is_lost);
    }
}

/*
 * All of it.
 */

/* A promotion that is over tells everyone whom to follow; so do, to a node that
 * starts, the promoted ones that are not on their way out. */
static const char *promoted_by_notification(const struct ovnha_invocation *invocation,
                                            enum ovnha_action action)
{
    const struct ovnha_notification *notify = &invocation->notify;

    if ((action == OVNHA_POST_PROMOTE || action == OVNHA_LOAD_LATER) &&
        notify->promote.n > 0) {
        return notify->promote.name[0];
    }
    if (action == OVNHA_START) {
        for (size_t i = 0; i < notify->promoted.n; i++) {
            if (!ovnha_names_contain(&notify->demote, notify->promoted.name[i])) {
                return notify->promoted.name[i];
            }
        }
    }
    return "";
}

void ovnha_gather_local(const struct ovnha_context *context, enum ovnha_action action,
                        struct ovnha_facts *facts)
{
    const struct ovnha_invocation *invocation = context->invocation;
    const ovnha_msec deadline =
        ovnha_deadline_part(context->deadline, ovnha_now(), OVNHA_GATHER_PERCENT);

    memset(facts, 0, sizeof *facts);
    facts->action = action;
    facts->unnotified = invocation->unnotified;
    facts->probe = invocation->is_probe;
    facts->expected = invocation->expected;
    facts->settings = context->params.settings;
    ovnha_text_copy(facts->self, sizeof facts->self, invocation->node);
    ovnha_text_copy(facts->promoting, sizeof facts->promoting,
                    promoted_by_notification(invocation, action));
    ovnha_memory_load(context, &facts->memory);
    ovnha_replication_protocols_recall(context, facts);
    /* Each of the servers still to be asked gets its share of what time is left. */
    for (size_t i = 0, n = facts->settings.n_dbs; i < n; i++) {
        ovnha_gather_server(
            context, i, ovnha_deadline_part(deadline, ovnha_now(), (int)(100 / (n - i))),
            &facts->server[i]);
    }
    if (facts->settings.manage_northd && !ovnha_facts_northd_waits_hot(facts) &&
        ovnha_run_northd_is_requested(context)) {
        facts->settings.northd_standby = OVNHA_STANDBY_HOT;
    }
}

static void take_helper_facts(const struct ovnha_helper_facts *helper, bool is_proxied,
                              struct ovnha_facts *facts)
{
    facts->helper_runs = helper->runs ? OVNHA_YES : OVNHA_NO;
    /* An active that is read-only, and was not told to be. */
    facts->restart_under_way = helper->awaits_quorum && facts->action == OVNHA_MONITOR &&
                               !facts->probe && facts->expected == OVNHA_ROLE_ACTIVE &&
                               facts->memory.role == OVNHA_ROLE_ACTIVE &&
                               ovnha_condition(facts) == OVNHA_COPY_BACKUP;
    ovnha_text_copy(facts->recorded_active, sizeof facts->recorded_active,
                    helper->active);
    /* A notification does not name the host of a container that has just started. */
    if (helper->announces_active ||
        (facts->action == OVNHA_POST_PROMOTE && !facts->promoting[0] && is_proxied)) {
        ovnha_text_copy(facts->promoting, sizeof facts->promoting, helper->active);
    }
}

/* One that computes does not answer.  That of a monitor is its own time; a role change
 * must not wait for it. */
void ovnha_gather_northd(const struct ovnha_context *context, ovnha_msec deadline,
                         struct ovnha_facts *facts)
{
    const bool resumes = facts->action == OVNHA_PROMOTE && facts->memory.northd_paused;
    const ovnha_msec soon =
        ovnha_deadline_after(ovnha_now(), resumes ? PAUSED_NORTHD_MS : NORTHD_ANSWERS_MS);

    if (facts->settings.manage_northd || facts->memory.northd) {
        facts->northd = ovnha_run_northd_look(
            context, facts->action != OVNHA_MONITOR && soon < deadline ? soon : deadline,
            NULL);
    }
}

/* The daemon or earlier monitors tell a busy ovn-northd from a hung one.  A busy server
 * may have used up the time for gathering, so this has its own. */
static enum ovnha_northd_status monitor_northd(const struct ovnha_context *context,
                                               const struct ovnha_helper_facts *helper,
                                               const struct ovnha_facts *facts)
{
    enum ovnha_stall_verdict verdict = helper->northd_hangs ? OVNHA_HUNG : OVNHA_BUSY;
    pid_t pid;
    const enum ovnha_northd_status status =
        ovnha_facts_guarded(facts)
            ? ovnha_run_northd_look(
                  context, ovnha_deadline_after(ovnha_now(), NORTHD_ANSWERS_MS), NULL)
            : ovnha_northd_monitor(context, &pid, &verdict);

    if (status == OVNHA_NORTHD_STANDBY && helper->runs && !helper->northd_waits &&
        !facts->memory.northd_paused) {
        return OVNHA_NORTHD_ACTIVE;
    }
    if (status != OVNHA_NORTHD_SILENT || verdict != OVNHA_BUSY) {
        return status;
    }
    return facts->memory.northd_paused ? OVNHA_NORTHD_PAUSED : OVNHA_NORTHD_ACTIVE;
}

void ovnha_gather_own_address(const struct ovnha_context *context,
                              struct ovnha_facts *facts)
{
    struct ovnha_cluster_node self;

    ovnha_links_find(context, facts->self, &self);
    if (self.n_links > 0) {
        add_node(facts, facts->self, self.link[0].addr);
    }
}

void ovnha_gather_rows(const struct ovnha_context *context, ovnha_msec deadline,
                       struct ovnha_facts *facts)
{
    /* Where replicas find this node may change while it serves.  The list that the helper
     * keeps costs a monitor next to nothing, and tells it when there is reason to ask for
     * more. */
    ovnha_gather_own_address(context, facts);
    ovnha_replication_protocols_choose(context, deadline, facts);
    gather_rows(context, deadline, facts);
}

void ovnha_gather(const struct ovnha_context *context, enum ovnha_action action,
                  const struct ovnha_helper_facts *helper, struct ovnha_facts *facts)
{
    const ovnha_msec deadline =
        ovnha_deadline_part(context->deadline, ovnha_now(), OVNHA_GATHER_PERCENT);

    ovnha_gather_local(context, action, facts);
    await_deaths(context, deadline, facts);
    recognize_orphans(facts);
    /* The daemon also knows of progress and replies between two monitors. */
    ovnha_facts_continue_silences(facts, helper->runs ? helper->stall : facts->memory.stall,
                                  ovnha_now());
    if (action == OVNHA_MONITOR && facts->memory.northd) {
        facts->northd = monitor_northd(context, helper, facts);
    } else {
        ovnha_gather_northd(context, deadline, facts);
    }
    take_helper_facts(helper, context->invocation->proxied, facts);
    if (action == OVNHA_MONITOR) {
        ovnha_gather_source(context, &helper->announced, facts);
        ovnha_gather_rows(context, deadline, facts);
        gather_wanted(context, deadline, helper, facts);
        if (facts->nodes_known) {
            gather_rows(context, deadline, facts); /* one is of this node's address */
        }
    } else {
        ovnha_replication_protocols_choose(context, deadline, facts);
        gather_wanted(context, deadline, helper, facts);
        gather_rows(context, deadline, facts);
    }
    if (!ovnha_facts_guarded(facts) && action != OVNHA_STOP) {
        ovnha_replica_gate_admit_nodes(context, deadline);
    }
    if (action == OVNHA_RESTART) {
        gather_files(context, facts);
    }
    facts->aside_pending =
        ovnha_facts_wants_aside(facts) && ovnha_set_aside_is_pending(context);
}
