/* SPDX-License-Identifier: Apache-2.0 */
/* Asks Pacemaker and the helpers for the overview. */
#include "overview.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include <ovnha/aside_store.h>
#include <ovnha/spawn.h>
#include <ovnha/text.h>
#include <ovnha/unixctl.h>

#include "address_probe.h"
#include "agent/base/env.h"
#include "agent/cib/xml.h"
#include "agent/host/checks/sbd_check.h"
#include "agent/state/last_backup.h"
#include "cli/base/common.h"
#include "hold_search.h"
#include "lockout.h"
#include "survival.h"
#include "waiting.h"

#define CLUSTER_MS 15000
#define HOLDS_MS   8000
#define NAME_MS    3000
#define SKEW_S     5
#define GATE_MS    1000
#define ROWS_MS    100 /* an idle server answers within a millisecond */

static enum ovnha_result read_cluster(const char *resource, const char *cib,
                                      struct ovnha_cli_cluster *cluster,
                                      struct ovnha_err *err)
{
    const struct ovnha_cli_limit limit = {
        .deadline = ovnha_deadline_after(ovnha_now(), CLUSTER_MS)};

    *cluster = (struct ovnha_cli_cluster){0};
    if (!cib) {
        return ovnha_cli_cluster_read(resource, limit, cluster, err);
    }
    xmlDoc *doc = ovnha_xml_read(cib, err);
    const enum ovnha_result result =
        doc ? ovnha_cli_cluster_of_cib(doc, resource, cluster, err) : OVNHA_ERR_INVALID;

    xmlFreeDoc(doc);
    return result;
}

/* `resource`: NULL for the only one, here or of the cluster. */
static void ask_cluster(struct ovnha_overview *overview, const char *resource,
                        const char *cib)
{
    char here[OVNHA_NODE_SIZE];
    struct ovnha_cli_cluster cluster;
    struct ovnha_err err = {""};

    if (!resource && !cib && ovnha_cli_find_resource(here, NULL) == OVNHA_OK) {
        resource = here;
    }
    if (read_cluster(resource, cib, &cluster, &err) == OVNHA_OK) {
        ovnha_cli_search_holds(&cluster, ovnha_deadline_after(ovnha_now(), HOLDS_MS));
        ovnha_overview_take_cluster(overview, &cluster);
    } else {
        ovnha_text_copy(overview->cluster_trouble, sizeof overview->cluster_trouble,
                        err.text);
        ovnha_cli_cluster_free(&cluster);
    }
}

static void ask_helper(struct ovnha_overview *overview, const char *resource)
{
    enum ovnha_result result = OVNHA_OK;
    struct ovnha_err err = {""};
    char *reply = NULL;

    if (resource && strlen(resource) >= sizeof overview->resource) {
        result = ovnha_fail(&err, OVNHA_ERR_INVALID,
                            "resource name '%s' is too long", resource);
    } else if (!overview->resource[0]) {
        result = ovnha_cli_find_resource(overview->resource, &err);
    }
    if (result == OVNHA_OK) {
        result = ovnha_cli_ask(overview->resource, "ovnha/status", &reply, &err);
    }
    if (result == OVNHA_ERR_REFUSED) {
        ovnha_overview_explain_refusal(&err);
    } else if (result == OVNHA_OK) {
        result = ovnha_overview_take_report(overview, reply, &err);
    }
    free(reply);
    overview->helper_absent = result == OVNHA_ERR_UNAVAILABLE;
    if (result != OVNHA_OK) {
        ovnha_text_copy(overview->helper_trouble, sizeof overview->helper_trouble,
                        overview->may_ask || !overview->cluster_known
                            ? err.text
                            : "only root can query the ovnha daemon");
    }
}

/* Where no helper says what this node is called. */
static void ask_name(struct ovnha_overview *overview)
{
    static const char *const argv[] = {"crm_node", "-n", NULL};
    const struct ovnha_spawn spawn = {.argv = argv};
    char *name = NULL;

    if (ovnha_spawn_capture(&spawn, &name, OVNHA_NODE_SIZE,
                            ovnha_deadline_after(ovnha_now(), NAME_MS),
                            NULL) == OVNHA_OK) {
        name[strcspn(name, "\n")] = '\0';
        ovnha_text_copy(overview->self, sizeof overview->self, name);
        free(name);
    }
}

/* A gate outlives its daemon, and the parameters that it was started for. */
static void ask_gate(struct ovnha_overview *overview, const char *db)
{
    static const struct ovnha_unixctl_command command = {.method = "gate/status"};
    const ovnha_msec deadline = ovnha_deadline_after(ovnha_now(), GATE_MS);
    char directory[OVNHA_PATH_SIZE], path[OVNHA_PATH_SIZE], *reply = NULL;
    struct ovnha_unixctl *ctl;

    ovnha_state_directory(ovnha_env_state_dir(ovnha_env_variable, NULL),
                          overview->resource, directory);
    ovnha_state_path(directory, OVNHA_STATE_REPLICA_GATE_ARGUMENTS, db, path);
    if (access(path, F_OK) == 0) {
        return; /* that gate holds no replies */
    }
    ovnha_state_path(directory, OVNHA_STATE_GATE_CONTROL, db, path);
    if (ovnha_unixctl_open(path, deadline, &ctl, NULL) != OVNHA_OK) {
        return;
    }
    if (ovnha_unixctl_run(ctl, &command, 1, &reply, deadline, NULL) == OVNHA_OK) {
        ovnha_overview_take_local_gate(overview, db, reply);
    }
    free(reply);
    ovnha_unixctl_close(ctl);
}

static bool has_failed_clients(const struct ovnha_overview *overview)
{
    bool has = false;

    for (size_t i = 0; i < overview->n_nodes; i++) {
        const struct ovnha_overview_node *node = &overview->node[i];

        has = has || node->gave_way[0] || node->lost_port[0] || node->spare_port[0];
        for (size_t d = 0; d < node->n_dbs; d++) {
            has = has || strcmp(node->db[d].service.state, "not-served") == 0;
        }
    }
    return has;
}

/* Routers and clouds can answer for any address, so an answer counts only while clients
 * fail. */
static void look_for_claimants(struct ovnha_overview *overview)
{
    if (overview->vip_node[0] && has_failed_clients(overview)) {
        ovnha_cli_find_claimants(overview->vip_address,
                                 strcmp(overview->vip_node, overview->self) != 0,
                                 overview->cluster.claimants);
    }
}

/* A backup that was dated by a wrong clock would hide all later ones, and their absence. */
static void ignore_future_backups(struct ovnha_overview *overview)
{
    for (size_t i = 0; i < overview->n_nodes; i++) {
        if (overview->node[i].backup_at > time(NULL) + SKEW_S) {
            overview->node[i].backup_at = -1;
        }
    }
}

/* A busy server is not worth waiting for, and a disconnected replica has stale rows. */
static bool is_worth_asking(const struct ovnha_overview *overview,
                            const struct ovnha_database *database)
{
    struct ovnha_overview_node *self = ovnha_overview_node(overview, overview->self);
    const struct ovnha_overview_db *db = ovnha_overview_db(self, database->name);

    if (!db) {
        return self && ovnha_overview_runs(overview, self);
    }
    return db->answered &&
           (strcmp(db->state, "active") == 0 || strcmp(db->link, "replicating") == 0);
}

/* The daemon reports the listener that the parameters ask for. */
static void show_actual_listener(struct ovnha_overview *overview,
                                 const struct ovnha_params *params, size_t i)
{
    const struct ovnha_cli_listener *listener =
        ovnha_cli_client_listener(&overview->listeners[i], params, i);

    for (size_t k = 0; listener && !listener->is_ours && k < overview->n_nodes; k++) {
        struct ovnha_overview_db *db =
            ovnha_overview_db(&overview->node[k], params->settings.db[i].database->name);

        if (db && db->clients[0]) {
            ovnha_text_copy(db->clients, sizeof db->clients,
                            ovnha_cli_word_or(listener->row.target, listener->uuid));
        }
    }
}

void ovnha_overview_read_listeners(struct ovnha_overview *overview, int timeout_ms)
{
    struct ovnha_params params;

    if (!overview->cluster_known) {
        return;
    }
    ovnha_cli_params(&overview->cluster, &params);
    for (size_t i = 0; i < params.settings.n_dbs; i++) {
        if (!overview->listeners[i].results &&
            is_worth_asking(overview, params.settings.db[i].database)) {
            ovnha_cli_listeners_read(&overview->listeners[i], &overview->cluster, &params,
                                     i, ovnha_deadline_after(ovnha_now(), timeout_ms));
            show_actual_listener(overview, &params, i);
        }
    }
}

struct ovnha_overview *ovnha_overview_gather(const char *resource, const char *cib)
{
    struct ovnha_overview *overview = calloc(1, sizeof *overview);

    if (!overview) {
        abort(); /* without a page there is nothing to put on it */
    }
    overview->changed_at = overview->wanted = -1;
    overview->changed_duration_ms = overview->changed_northd_ms =
        overview->changed_in_sync_ms = -1;
    overview->may_ask = geteuid() == 0;
    ask_cluster(overview, resource, cib);
    if (cib) {
        return overview;
    }
    if (!overview->resource[0] && resource) {
        ovnha_text_copy(overview->resource, sizeof overview->resource, resource);
    }
    if (overview->cluster_known) {
        ovnha_cli_count_votes(&overview->cluster);
        ovnha_cli_read_progress(&overview->cluster);
    }
    ask_helper(overview, resource);
    if (!overview->self[0]) {
        ask_name(overview);
    }
    struct ovnha_overview_node *self = ovnha_overview_node(overview, overview->self);

    /* They lie in files, helper or not. */
    if (self && self->set_aside < 0 && overview->may_ask) {
        char path[OVNHA_PATH_SIZE];

        ovnha_cli_state_path(overview->resource, OVNHA_STATE_PRESERVED, path);
        self->set_aside = (int64_t)ovnha_aside_unsalvaged(path);
        self->in_doubt = -1;
    }
    if (self && overview->may_ask) {
        self->lacks_sbd = ovnha_sbd_is_absent(OVNHA_SBD_PIDFILE);
    }
    if (self && self->backup_at <= 0) {
        char path[OVNHA_PATH_SIZE];

        self->backup_at = ovnha_last_backup_read(
            ovnha_cli_state_path(overview->resource, OVNHA_STATE_RECORD, path));
    }
    ignore_future_backups(overview);
    for (size_t i = 0; i < ovnha_n_databases && overview->resource[0]; i++) {
        const struct ovnha_overview_db *db =
            ovnha_overview_db(self, ovnha_databases[i].name);

        if (!db || !db->gate.configured) {
            ask_gate(overview, ovnha_databases[i].name);
        }
    }
    ovnha_overview_complete(overview);
    ovnha_read_lockout(overview);
    look_for_claimants(overview);
    ovnha_overview_read_listeners(overview, ROWS_MS);
    return overview;
}
