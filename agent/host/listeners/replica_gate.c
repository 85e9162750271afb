/* SPDX-License-Identifier: Apache-2.0 */
/* Starts and checks the gate on the replication port. */
#include "replica_gate.h"

#include <string.h>

#include "agent/base/log.h"
#include "agent/cluster/nodes.h"
#include "agent/host/service/gate_process.h"
#include "agent/host/service/gate_requests.h"
#include "gate_config.h"
#include "libovnha/base/earlier.h"
#include "node_sources.h"
#include "replica_listeners.h"

#define LOOK_UP_MS 1000

/* A gate for clients starts and stops with their listeners. */
static bool shares_gate_with_clients(const struct ovnha_context *context, size_t i)
{
    return ovnha_params_is_synchronous(&context->params, i) ||
           ovnha_client_gate_is_wanted(context, i);
}

static bool has_refused(const struct ovnha_context *context, size_t i,
                        ovnha_msec deadline)
{
    const ovnha_msec limit = ovnha_deadline_after(ovnha_now(), OVNHA_GATE_ANSWER_MS);
    json_auto_t *status = nullptr;

    return ovnha_gate_ask_status(context, i, &status,
                                 ovnha_deadline_earlier(limit, deadline)) == OVNHA_OK &&
           json_integer_value(json_object_get(status, "refused")) > 0;
}

/* A lookup is too expensive for each monitor, and only a refused host can be a new node.
 */
void ovnha_replica_gate_admit_nodes(const struct ovnha_context *context,
                                    ovnha_msec deadline)
{
    if (context->misconfigured || !ovnha_replica_gate_is_wanted(context, 0)) {
        return;
    }
    if (has_refused(context, 0, deadline)) {
        (void)!ovnha_nodes_run_lookup(context, LOOK_UP_MS, nullptr);
    }
    ovnha_node_sources_refresh(context);
}

void ovnha_replica_gate_open(const struct ovnha_context *context,
                             const struct ovnha_facts *facts, size_t i, const char *first,
                             ovnha_msec deadline)
{
    struct ovnha_err err;
    json_t *config;

    if (shares_gate_with_clients(context, i)) {
        return;
    }
    if (!ovnha_facts_guarded(facts)) {
        ovnha_node_sources_refresh(context);
    }
    enum ovnha_result result =
        ovnha_replica_gate_config(context, facts, i, first, &config, deadline, &err);

    if (result == OVNHA_OK) {
        result = ovnha_replica_gate_start(context, i, config, deadline, &err);
    }
    if (result != OVNHA_OK) {
        ovnha_log(LOG_ERR, "replicas cannot connect: %s", err.text);
    }
    json_decref(config);
}

enum ovnha_result ovnha_replica_gate_check_start(const struct ovnha_context *context,
                                                 const struct ovnha_facts *facts,
                                                 size_t i, const char *first,
                                                 ovnha_msec deadline,
                                                 struct ovnha_err *err)
{
    enum ovnha_result result = ovnha_gate_check_installed(context, err);
    json_t *config;

    if (result != OVNHA_OK) {
        return result;
    }
    if (context->params.settings.db[i].protocol != OVNHA_SSL) {
        return OVNHA_OK;
    }
    result = ovnha_replica_gate_config(context, facts, i, first, &config, deadline, err);
    if (result == OVNHA_OK) {
        result = ovnha_gate_check_tls(context, json_object_get(config, "arguments"),
                                      deadline, err);
    }
    json_decref(config);
    return result;
}

static enum ovnha_replica_repair check_process(const struct ovnha_context *context,
                                               size_t i, ovnha_msec deadline)
{
    const ovnha_msec limit = ovnha_deadline_after(ovnha_now(), OVNHA_GATE_ANSWER_MS);
    json_t *status;

    if (ovnha_gate_ask_status(context, i, &status,
                              ovnha_deadline_earlier(limit, deadline)) != OVNHA_OK) {
        return shares_gate_with_clients(context, i) ? OVNHA_REPLICAS_INTACT
                                                    : OVNHA_REPLICAS_NEED_PROBE;
    }
    const json_int_t probe_ms = json_integer_value(json_object_get(status, "probe_ms"));
    const bool differs = probe_ms != context->params.settings.replica_probe_ms;

    json_decref(status);
    return differs ? OVNHA_REPLICAS_NEED_PROBE : OVNHA_REPLICAS_INTACT;
}

enum ovnha_result ovnha_replica_gate_check(const struct ovnha_context *context,
                                           const struct ovnha_facts *facts, size_t i,
                                           const char *first,
                                           enum ovnha_replica_repair *repair,
                                           ovnha_msec deadline, struct ovnha_err *err)
{
    const bool is_open = first[0] && strcmp(first, facts->server[i].replica_address) == 0;

    *repair = OVNHA_REPLICAS_INTACT;
    if (!is_open) {
        return OVNHA_OK;
    }
    if (!ovnha_replica_listeners_have_backend(context, i)) {
        *repair = OVNHA_REPLICAS_NEED_BACKEND;
        return OVNHA_OK;
    }
    if (shares_gate_with_clients(context, i)) {
        *repair = check_process(context, i, deadline);
        return OVNHA_OK;
    }
    json_t *stored = ovnha_replica_gate_load(context, i), *wanted;
    const enum ovnha_result result =
        ovnha_replica_gate_config(context, facts, i, first, &wanted, deadline, err);

    if (result == OVNHA_OK) {
        *repair = json_equal(stored, wanted) ? check_process(context, i, deadline)
                                             : OVNHA_REPLICAS_NEED_GATE;
    }
    json_decref(stored);
    json_decref(wanted);
    return result;
}
