/* SPDX-License-Identifier: Apache-2.0 */
/* Maintains the client listeners in the active server's Connection table. */
#include "client_listeners.h"

#include <stdio.h>

#include <ovnha/source.h>

#include "agent/base/log.h"
#include "agent/host/database/ask.h"
#include "gate_config.h"
#include "agent/host/service/gate_process.h"
#include "libovnha/rules/connections.h"

/* The round after a write finds nothing to do, unless another client interferes. */
#define UPDATE_ROUNDS 3

void ovnha_client_listeners_remote(const struct ovnha_database *database,
                                   char remote[OVNHA_METHOD_SIZE])
{
    snprintf(remote, OVNHA_METHOD_SIZE, "db:%s,%s,%s", database->schema,
             database->root_table, database->connections);
}

static size_t list_listeners(const struct ovnha_context *context,
                             const struct ovnha_facts *facts, size_t i,
                             struct ovnha_listener_spec specs[2])
{
    const struct ovnha_db_params *params = ovnha_params_of_db(&context->params, i);
    const int probe_ms = ovnha_params_client_probe_ms(&context->params, i);

    specs[0] = (struct ovnha_listener_spec){
        .name = "clients", .role = params->rbac_role, .probe_ms = probe_ms};
    ovnha_source_clients_listener(facts, i, specs[0].target);
    if (!specs[0].target[0] || !params->privileged_port) {
        return specs[0].target[0] ? 1 : 0;
    }
    struct ovnha_connection clients;

    ovnha_connection_parse_target(specs[0].target, &clients);
    specs[1] = (struct ovnha_listener_spec){
        .name = "privileged", .role = "", .probe_ms = probe_ms};
    ovnha_method_passive(specs[1].target, clients.protocol, clients.addr,
                         params->privileged_port);
    return 2;
}

static enum ovnha_result find_changes(const struct ovnha_context *context,
                                      const struct ovnha_facts *facts, size_t i,
                                      struct ovnha_connection_changes *changes,
                                      ovnha_msec deadline, struct ovnha_err *err)
{
    const struct ovnha_database *database = facts->settings.db[i].database;
    struct ovnha_listener_spec specs[2];
    const size_t n = list_listeners(context, facts, i, specs);
    json_t *results;
    enum ovnha_result result =
        ovnha_ask_database(ovnha_context_socket(context, i), database->schema,
                           ovnha_connections_query(database), &results, deadline, err);

    *changes = (struct ovnha_connection_changes){.operations = NULL};
    if (result == OVNHA_OK) {
        result = ovnha_connections_compare(database, facts->settings.resource, specs, n,
                                           results, changes, err);
    }
    json_decref(results);
    return result;
}

enum ovnha_result ovnha_client_listeners_check(const struct ovnha_context *context,
                                               const struct ovnha_facts *facts, size_t i,
                                               bool *up_to_date, ovnha_msec deadline,
                                               struct ovnha_err *err)
{
    struct ovnha_connection_changes changes;
    const enum ovnha_result result =
        find_changes(context, facts, i, &changes, deadline, err);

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
            find_changes(context, facts, i, &changes, deadline, err);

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
