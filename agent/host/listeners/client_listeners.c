/* SPDX-License-Identifier: Apache-2.0 */
/* Maintains the client listeners in the active server's Connection table. */
#include "client_listeners.h"

#include <stdio.h>

#include "agent/base/log.h"
#include "agent/host/database/ask.h"
#include "gate_config.h"
#include "agent/host/service/gate_process.h"
#include "libovnha/rules/gated_rows.h"
#include "replica_listeners.h"
#include "served_rows.h"

/* One round removes rows, one writes ours, and the next finds nothing to do unless
 * another client interferes. */
#define UPDATE_ROUNDS 4

void ovnha_client_listeners_remote(const struct ovnha_database *database,
                                   char remote[OVNHA_METHOD_SIZE])
{
    snprintf(remote, OVNHA_METHOD_SIZE, "db:%s,%s,%s", database->schema,
             database->root_table, database->connections);
}

static size_t list_listeners(const struct ovnha_context *context, size_t i, json_t *rows,
                             struct ovnha_listener_spec specs[2])
{
    const struct ovnha_db_params *params = ovnha_params_of_db(&context->params, i);
    const int probe_ms = ovnha_params_client_probe_ms(&context->params, i);
    const char *addr = ovnha_gate_address("", &context->params.settings);

    if (!addr[0]) {
        return 0;
    }
    specs[0] = (struct ovnha_listener_spec){
        .name = "clients", .role = params->rbac_role, .probe_ms = probe_ms};
    ovnha_method_passive(specs[0].target, params->protocol, addr, params->port);
    if (!params->privileged_port || ovnha_replica_gate_has_privileged_port(context, i)) {
        return 1;
    }
    specs[1] = (struct ovnha_listener_spec){
        .name = "privileged", .role = "", .probe_ms = probe_ms};
    ovnha_method_passive(specs[1].target,
                         ovnha_rows_have_tls(rows, params->port) ? OVNHA_SSL
                                                                 : params->protocol,
                         addr, params->privileged_port);
    return 2;
}

static const char *find_objection(const struct ovnha_context *context, size_t i,
                                  json_t *json)
{
    struct ovnha_connection row;

    ovnha_connection_parse(json, &row);
    if (row.port == ovnha_params_of_db(&context->params, i)->privileged_port &&
        ovnha_replica_gate_has_privileged_port(context, i)) {
        return "the gate serves sb_privileged_port";
    }
    return ovnha_row_objection(&context->params, i, json);
}

/* The operations that remove the user's rows that the parameters rule out, or NULL. */
static json_t *remove_forbidden_rows(const struct ovnha_context *context, size_t i,
                                     json_t *rows, int log_level)
{
    const struct ovnha_database *database = context->params.settings.db[i].database;
    json_auto_t *uuids = json_array();

    for (size_t k = 0; k < json_array_size(rows); k++) {
        json_t *json = json_array_get(rows, k);
        const char *objection = find_objection(context, i, json);
        struct ovnha_connection row;

        ovnha_connection_parse(json, &row);
        if (objection && !row.owner[0]) {
            ovnha_log(log_level, "%s: removing the Connection row %s: %s", database->name,
                      row.target, objection);
            json_array_append(uuids, json_object_get(json, "_uuid"));
        }
    }
    if (json_array_size(uuids) == 0) {
        return nullptr;
    }
    return json_pack("[{s:s,s:s,s:[],s:[[s,s,[s,O]]]}]", "op", "mutate", "table",
                     database->root_table, "where", "mutations", database->connections,
                     "delete", "set", uuids);
}

static enum ovnha_result find_changes(const struct ovnha_context *context,
                                      const struct ovnha_facts *facts, size_t i,
                                      struct ovnha_connection_changes *changes,
                                      int log_level, ovnha_msec deadline,
                                      struct ovnha_err *err)
{
    const struct ovnha_database *database = facts->settings.db[i].database;
    struct ovnha_listener_spec specs[2];
    json_auto_t *results = nullptr;
    const enum ovnha_result result =
        ovnha_ask_database(ovnha_context_socket(context, i), database->schema,
                           ovnha_connections_query(database), &results, deadline, err);
    json_t *rows = json_object_get(json_array_get(results, 0), "rows");

    *changes = (struct ovnha_connection_changes){
        .operations = remove_forbidden_rows(context, i, rows, log_level)};
    if (result != OVNHA_OK || changes->operations) {
        return result;
    }
    return ovnha_connections_compare(database, facts->settings.resource, specs,
                                     list_listeners(context, i, rows, specs), results,
                                     changes, err);
}

enum ovnha_result ovnha_client_listeners_check(const struct ovnha_context *context,
                                               const struct ovnha_facts *facts, size_t i,
                                               bool *up_to_date, ovnha_msec deadline,
                                               struct ovnha_err *err)
{
    struct ovnha_connection_changes changes;
    const enum ovnha_result result =
        find_changes(context, facts, i, &changes, LOG_DEBUG, deadline, err);

    *up_to_date = result == OVNHA_OK && !changes.operations;
    json_decref(changes.operations);
    if (!*up_to_date || !facts->server[i].clients_open) {
        return result;
    }
    if (ovnha_params_is_synchronous(&context->params, i)) {
        return ovnha_gate_config_check(context, facts, i, up_to_date, deadline, err);
    }
    return result;
}

enum ovnha_result ovnha_client_listeners_update(const struct ovnha_context *context,
                                                const struct ovnha_facts *facts, size_t i,
                                                bool *role_changed, ovnha_msec deadline,
                                                struct ovnha_err *err)
{
    const struct ovnha_database *database = facts->settings.db[i].database;

    *role_changed = false;
    for (int round = 0; round < UPDATE_ROUNDS; round++) {
        struct ovnha_connection_changes changes;
        json_t *results;
        enum ovnha_result result =
            find_changes(context, facts, i, &changes, LOG_WARNING, deadline, err);

        if (result != OVNHA_OK || !changes.operations) {
            return result;
        }
        if (changes.sets_role) {
            ovnha_log(LOG_NOTICE, "%s: setting the client listener's RBAC role to '%s'",
                      database->name, ovnha_params_of_db(&context->params, i)->rbac_role);
            *role_changed = true;
        }
        result = ovnha_ask_database(ovnha_context_socket(context, i), database->schema,
                                    changes.operations, &results, deadline, err);
        json_decref(results);
        if (result != OVNHA_OK) {
            return result;
        }
    }
    return ovnha_fail(err, OVNHA_ERR_CONFLICT,
                      "%s: another client keeps changing ovnha's Connection rows: find "
                      "that client and stop it",
                      database->name);
}
