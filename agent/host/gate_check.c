/* SPDX-License-Identifier: Apache-2.0 */
/* Checks that a gate can start, without starting it. */
#include "gate_check.h"

#include <ovnha/rows.h>
#include <ovnha/source.h>

#include "gate_process.h"
#include "port_check.h"

/* A Connection row can narrow a wildcard address, so the gate may not need all of it. */
static enum ovnha_result check_ports(const struct ovnha_context *context,
                                     const struct ovnha_facts *facts, size_t i,
                                     struct ovnha_err *err)
{
    const struct ovnha_settings *settings = &facts->settings;
    const struct ovnha_db_settings *db = &settings->db[i];
    const uint16_t privileged = ovnha_params_of_db(&context->params, i)->privileged_port;
    const char *clients = settings->listen_on_master_ip_only ? settings->master_ip : "";
    char method[OVNHA_METHOD_SIZE];
    struct ovnha_connection replicas;

    ovnha_source_replicas_listener(facts, i, method);
    ovnha_connection_parse_target(method, &replicas);
    enum ovnha_result result =
        ovnha_port_check_one(settings, db, clients, db->port, "_master_port", err);

    if (result == OVNHA_OK && privileged) {
        result =
            ovnha_port_check_one(settings, db, "", privileged, "_privileged_port", err);
    }
    if (result == OVNHA_OK && method[0]) {
        result = ovnha_port_check_one(settings, db, replicas.addr, db->replication_port,
                                      "_replication_port", err);
    }
    return result;
}

enum ovnha_result ovnha_gate_check(const struct ovnha_context *context,
                                   const struct ovnha_facts *facts, size_t i,
                                   ovnha_msec deadline, struct ovnha_err *err)
{
    if (!ovnha_params_is_synchronous(&context->params, i)) {
        return OVNHA_OK;
    }
    const struct ovnha_server_facts *server = &facts->server[i];
    const bool holds_ports = server->clients_open || server->replicas_open[0] ||
                             ovnha_gate_is_wanted(context, i);
    const enum ovnha_result result =
        holds_ports ? OVNHA_OK : check_ports(context, facts, i, err);

    return result == OVNHA_OK && facts->settings.db[i].protocol == OVNHA_SSL
               ? ovnha_gate_check_tls(context, i, deadline, err)
               : result;
}

enum ovnha_result ovnha_gate_check_plan(const struct ovnha_context *context,
                                        const struct ovnha_facts *facts,
                                        const struct ovnha_plan *plan,
                                        struct ovnha_err *err)
{
    enum ovnha_result result = OVNHA_OK;
    bool opens_generation = false;

    for (size_t k = 0; k < plan->n_steps && result == OVNHA_OK; k++) {
        const struct ovnha_step *step = &plan->step[k];

        opens_generation = opens_generation || step->kind == OVNHA_STEP_RECORD_OPEN;
        if (opens_generation && step->kind == OVNHA_STEP_OPEN_CLIENTS) {
            result = ovnha_gate_check(context, facts, step->db, context->deadline, err);
        }
    }
    return result;
}
