/* SPDX-License-Identifier: Apache-2.0 */
/* Checks that a gate can start, without starting it. */
#include "gate_check.h"

#include <ovnha/source.h>

#include "gate_config.h"
#include "agent/host/service/gate_process.h"
#include "libovnha/rules/connections.h"
#include "port_check.h"
#include "replica_listeners.h"

/* A busy server must leave time to check the TLS files. */
#define QUERY_PERCENT 50

/* ovnha's own row may be missing or outdated until the promotion, so its address comes
 * from the parameters.  A row of the user can replace it.  Rows that do not include
 * that address are not checked: clients are served without them. */
static enum ovnha_result check_client_port(const struct ovnha_settings *settings,
                                           size_t i, const json_t *rows, uint16_t port,
                                           const char *role, const char *suffix,
                                           struct ovnha_err *err)
{
    const struct ovnha_db_settings *db = &settings->db[i];
    const char *address = ovnha_gate_address("", settings);
    char target[OVNHA_METHOD_SIZE];
    struct ovnha_connection own;
    enum ovnha_result result = OVNHA_OK;
    bool is_displaced = false;

    ovnha_method_passive(target, db->protocol, address, port);
    ovnha_connection_parse_target(target, &own);
    own.role = role;
    for (size_t k = 0; k < json_array_size(rows) && result == OVNHA_OK; k++) {
        struct ovnha_connection row;

        ovnha_connection_parse(json_array_get(rows, k), &row);
        if (row.port == port && !row.owner[0]) {
            is_displaced = is_displaced || ovnha_connection_displaces(&row, &own);
            if (ovnha_connections_overlap(&row, &own)) {
                result = ovnha_port_check_one(settings, db,
                                              ovnha_gate_address(row.addr, settings),
                                              port, suffix, err);
            }
        }
    }
    return is_displaced || result != OVNHA_OK
               ? result
               : ovnha_port_check_one(settings, db, address, port, suffix, err);
}

static enum ovnha_result check_replication_port(const struct ovnha_context *context,
                                                const struct ovnha_facts *facts, size_t i,
                                                const char *first, struct ovnha_err *err)
{
    json_auto_t *methods = ovnha_replica_listeners_methods(context, facts, i, first);
    enum ovnha_result result = OVNHA_OK;

    for (size_t k = 0; k < json_array_size(methods) && result == OVNHA_OK; k++) {
        struct ovnha_connection row;

        ovnha_connection_parse_target(json_string_value(json_array_get(methods, k)),
                                      &row);
        result = ovnha_port_check_one(&facts->settings, &facts->settings.db[i], row.addr,
                                      row.port, "_replication_port", err);
    }
    return result;
}

static enum ovnha_result check_ports(const struct ovnha_context *context,
                                     const struct ovnha_facts *facts, size_t i,
                                     const json_t *rows, const char *first,
                                     struct ovnha_err *err)
{
    const struct ovnha_db_params *db = ovnha_params_of_db(&context->params, i);
    enum ovnha_result result = check_client_port(
        &context->params.settings, i, rows, db->port, db->rbac_role, "_master_port", err);

    if (result == OVNHA_OK && db->privileged_port) {
        result = check_client_port(&context->params.settings, i, rows,
                                   db->privileged_port, "", "_privileged_port", err);
    }
    if (result == OVNHA_OK && first[0]) {
        result = check_replication_port(context, facts, i, first, err);
    }
    return result;
}

enum ovnha_result ovnha_gate_check(const struct ovnha_context *context,
                                   const struct ovnha_facts *facts, size_t i,
                                   bool *is_complete, ovnha_msec deadline,
                                   struct ovnha_err *err)
{
    *is_complete = true;
    if (!ovnha_params_is_synchronous(&context->params, i)) {
        return OVNHA_OK;
    }
    const struct ovnha_server_facts *server = &facts->server[i];
    const bool holds_ports = server->clients_open ||
                             server->replica_port != OVNHA_REPLICA_PORT_CLOSED ||
                             ovnha_any_gate_is_wanted(context, i);
    char first[OVNHA_METHOD_SIZE];
    struct ovnha_gate_config config;
    enum ovnha_result result = OVNHA_OK;

    ovnha_source_replicas_listener(facts, i, first);
    /* Without the rows, as before a restart in place, the addresses are not known. */
    *is_complete =
        ovnha_gate_config_read(context, facts, i, first, &config,
                               ovnha_deadline_part(deadline, ovnha_now(), QUERY_PERCENT),
                               NULL) == OVNHA_OK;
    if (*is_complete && !holds_ports) {
        result = check_ports(context, facts, i, config.rows, first, err);
    }
    if (result == OVNHA_OK && context->params.settings.db[i].protocol == OVNHA_SSL) {
        result = ovnha_gate_check_tls(context, config.options, deadline, err);
    }
    ovnha_gate_config_clear(&config);
    return result;
}
