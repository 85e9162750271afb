/* SPDX-License-Identifier: Apache-2.0 */
/* Ends the service of an active node without a daemon once it is declared fenced. */
#include "sentry.h"

#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>

#include <ovnha/condition.h>
#include <ovnha/convert.h>
#include <ovnha/log_line.h>
#include <ovnha/marks.h>
#include <ovnha/text.h>

#include "agent/base/helper_lock.h"
#include "agent/base/log.h"
#include "agent/cluster/links.h"
#include "agent/host/database/ask.h"
#include "agent/host/listeners/address_mute.h"
#include "agent/host/listeners/client_probe.h"
#include "execute.h"
#include "gather.h"
#include "libovnha/base/close.h"
#include "libovnha/base/json_member.h"
#include "libovnha/base/subprocess.h"

#define CHECK_EVERY_MS 1000
#define ANSWER_MS      3000
#define STOP_MS        10000

static json_t *name_key(const struct ovnha_context *context, const char *what)
{
    return json_sprintf("ovnha-%s-%s", context->params.settings.resource, what);
}

/*
 * On a replica.
 */

/* Changes only a database of that generation, in case another server has the address. */
static json_t *make_notice(const struct ovnha_context *context, size_t i,
                           const char *generation, uint32_t fencing)
{
    const struct ovnha_database *database = context->params.settings.db[i].database;
    const char *column = database->marker_column;
    json_auto_t *key = name_key(context, "fenced");
    json_t *where = json_pack("[[s,s,[s,[[o,s]]]]]", column, "includes", "map",
                              name_key(context, "generation"), generation);
    json_t *mutations =
        json_pack("[[s,s,[s,[O]]],[s,s,[s,[[O,o]]]]]", column, "delete", "set", key,
                  column, "insert", "map", key, json_sprintf("%u", fencing));

    return json_pack("[{s:s,s:s,s:o,s:o}]", "op", "mutate", "table", database->root_table,
                     "where", where, "mutations", mutations);
}

/* A Connection row can give the port another protocol than the parameters do. */
static void notify_database(const struct ovnha_context *context, size_t i,
                            const char *address, json_t *notice)
{
    const struct ovnha_db_settings *db = &context->params.settings.db[i];
    char method[OVNHA_METHOD_SIZE];
    struct ovnha_client_probe probe = {.params = &context->params,
                                       .db = i,
                                       .method = method,
                                       .port = db->port,
                                       .operations = notice};
    struct ovnha_probe_result result;

    probe.local[i] = ovnha_context_socket(context, i);
    ovnha_method_active(method, db->protocol, address, db->port);
    ovnha_client_probe(&probe, ovnha_deadline_after(ovnha_now(), ANSWER_MS), &result);
    if (result.rows.protocol != db->protocol) {
        ovnha_method_active(method, result.rows.protocol, address, db->port);
        ovnha_client_probe(&probe, ovnha_deadline_after(ovnha_now(), ANSWER_MS), &result);
    }
}

/* RBAC or a firewall may refuse the notice in one of the databases. */
void ovnha_sentry_notify(const struct ovnha_context *context,
                         const struct ovnha_repl_state *record, uint32_t fencing)
{
    const struct ovnha_settings *settings = &context->params.settings;
    struct ovnha_cluster_node node;

    ovnha_links_find(context, record->active, &node);
    const char *address =
        settings->master_ip[0] ? settings->master_ip : node.link[0].addr;

    for (size_t i = 0; i < settings->n_dbs; i++) {
        json_auto_t *notice = make_notice(context, i, record->generation.uuid, fencing);

        notify_database(context, i, address, notice);
    }
}

/*
 * On the active node.
 */

/* The value that the key had at the first read.  It is from an earlier fencing. */
struct old_notice {
    bool is_known;
    char text[16];
};

static bool has_new_notice(const struct ovnha_context *context, size_t i,
                           struct old_notice *old)
{
    const struct ovnha_database *database = context->params.settings.db[i].database;
    json_auto_t *key = name_key(context, "fenced");
    json_auto_t *results = nullptr;

    if (ovnha_ask_database(ovnha_context_socket(context, i), database->schema,
                           ovnha_marks_query(database), &results,
                           ovnha_deadline_after(ovnha_now(), ANSWER_MS),
                           nullptr) != OVNHA_OK) {
        return false;
    }
    const json_t *rows = json_object_get(json_array_get(results, 0), "rows");
    const json_t *map = json_object_get(json_array_get(rows, 0), database->marker_column);
    const char *notice = ovnha_json_map_value(map, json_string_value(key));

    if (!old->is_known) {
        old->is_known = true;
        ovnha_text_copy(old->text, sizeof old->text, notice ? notice : "");
        return false;
    }
    return notice && strncmp(notice, old->text, sizeof old->text - 1) != 0;
}

static void make_read_only(struct ovnha_context *context, const struct ovnha_facts *facts)
{
    struct ovnha_plan plan;
    struct ovnha_err err;

    ovnha_log(LOG_ERR, OVNHA_LINE_READ_ONLY, "Pacemaker has declared this node fenced");
    context->deadline = ovnha_deadline_after(ovnha_now(), STOP_MS);
    ovnha_plan_init(&plan);
    ovnha_convert_to_backup_at_once(facts, &plan);
    if (ovnha_execute(context, facts, &plan, &err) != OVNHA_OK) {
        ovnha_log(LOG_ERR, "cannot make the servers read-only: %s", err.text);
    }
}

/* Returns whether the node was declared fenced, and is read-only now. */
static bool keep_watch(struct ovnha_context *context)
{
    struct old_notice old[OVNHA_DB_MAX] = {};
    struct ovnha_facts facts;
    bool is_fenced = false;

    while (!ovnha_helper_lock_is_held(context)) {
        context->deadline = ovnha_deadline_after(ovnha_now(), STOP_MS);
        ovnha_gather_local(context, OVNHA_MONITOR, &facts);
        if (!ovnha_condition_may_write(&facts)) {
            return is_fenced;
        }
        for (size_t i = 0; i < facts.settings.n_dbs; i++) {
            is_fenced |= has_new_notice(context, i, &old[i]);
        }
        if (is_fenced) {
            make_read_only(context, &facts);
        }
        poll(nullptr, 0, is_fenced ? CHECK_EVERY_MS / 10 : CHECK_EVERY_MS);
    }
    return false;
}

void ovnha_sentry_start(const struct ovnha_invocation *invocation, bool has_address)
{
    struct ovnha_subprocess sentry;
    struct ovnha_context context;

    if (ovnha_subprocess_daemonize(&sentry) != OVNHA_SUBPROCESS_STARTED) {
        ovnha_log(LOG_ERR, "cannot start ovnha-sentry: %s", strerror(errno));
        return;
    }
    ovnha_close(sentry.fd);
    if (sentry.pid != 0) {
        return;
    }
    prctl(PR_SET_NAME, "ovnha-sentry");
    ovnha_context_init_leniently(&context, invocation);
    if (keep_watch(&context) && has_address) {
        ovnha_address_remove(context.params.settings.master_ip);
    }
    _exit(EXIT_SUCCESS);
}
