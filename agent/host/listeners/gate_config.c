/* SPDX-License-Identifier: Apache-2.0 */
/* Derives the arguments of a gate and the listeners behind it. */
#include "gate_config.h"

#include <stdio.h>
#include <string.h>

#include "agent/host/database/ask.h"
#include "gate_audit.h"
#include "agent/host/service/gate_process.h"
#include "gate_tls.h"
#include "libovnha/base/json_member.h"
#include "libovnha/base/text_match.h"
#include "libovnha/ovsdb/private_socket.h"
#include "libovnha/rules/gated_rows.h"
#include "replica_listeners.h"
#include "served_rows.h"

static int number_at(const json_t *array, size_t k)
{
    return (int)json_integer_value(json_array_get(array, k));
}

/*
 * Clients.
 */

/* The gate must read a session to hide its backends' database from it.  But the server
 * applies a role only to a certificate that it has seen itself. */
static bool gate_ends_tls(const struct ovnha_connection *row, bool has_files)
{
    return row->protocol == OVNHA_SSL && !row->role[0] && has_files;
}

/* The gate's name for the listener of a row, as a new reference. */
static json_t *listener_of(const struct ovnha_connection *row, const char *prefix,
                           const struct ovnha_settings *settings)
{
    if (!row->is_listener) {
        return json_sprintf("unix:%s", ovnha_gated_row_path(row));
    }
    const char *addr = ovnha_gate_address(row->addr, settings);

    return json_sprintf(strchr(addr, ':') ? "%s[%s]:%u" : "%s%s:%u", prefix, addr,
                        row->port);
}

static void add_client(struct ovnha_gate_config *config, json_t *rows, json_t *json,
                       const struct ovnha_params *params, size_t i, bool has_files)
{
    const struct ovnha_db_params *db = ovnha_params_of_db(params, i);
    struct ovnha_connection row;
    size_t at = 0;

    ovnha_connection_parse(json, &row);
    const bool ends_tls = gate_ends_tls(&row, has_files);
    const char *prefix =
        ovnha_row_is_privileged(params, i, rows, &row) ? "privileged:" : "ssl:";
    json_t *client =
        json_pack("{s:o,s:b,s:s,s:b,s:i,s:b}", "listen",
                  listener_of(&row, ends_tls ? prefix : "", &params->settings), "tls",
                  row.protocol == OVNHA_SSL && !ends_tls, "role", row.role, "read_only",
                  row.read_only, "dscp", ovnha_gated_row_dscp(json), "optional",
                  !ovnha_is_client_port(db, row.port));

    while (
        at < json_array_size(config->clients) &&
        strcmp(ovnha_json_string_or_empty(json_array_get(config->clients, at), "listen"),
               ovnha_json_string_or_empty(client, "listen")) < 0) {
        at++;
    }
    json_array_insert_new(config->clients, at, client);
    json_array_insert_new(config->probes, at,
                          json_integer(ovnha_gated_row_probe_ms(json)));
}

/* Whether the administrator has asked that clients outlast a silence of their network.
 * The gate's own limit only makes up for the long default. */
static bool tolerates_silence(const struct ovnha_gate_config *config,
                              const struct ovnha_params *params, size_t i)
{
    constexpr int OVSDB_PROBE_MS = 5000;

    for (size_t k = 0; k < json_array_size(config->probes); k++) {
        const int ms = number_at(config->probes, k);
        const bool is_default = params->client_probe_ms == OVNHA_PROBE_UNSET &&
                                ms == ovnha_params_client_probe_ms(params, i);

        if (!is_default && (ms == 0 || ms > OVSDB_PROBE_MS)) {
            return true;
        }
    }
    return false;
}

void ovnha_local_socket(const struct ovnha_context *context, size_t i,
                        char method[OVNHA_LOCAL_SOCKET_SIZE])
{
    char path[OVNHA_PATH_SIZE];

    ovnha_gate_path(context, i, OVNHA_GATE_LOCAL_SOCKET, path);
    snprintf(method, OVNHA_LOCAL_SOCKET_SIZE, "unix:%s", path);
}

/* Like a server's default socket, it has no restrictions and no inactivity probe. */
static void add_local_socket(struct ovnha_gate_config *config,
                             const struct ovnha_context *context, size_t i)
{
    char socket[OVNHA_LOCAL_SOCKET_SIZE];

    ovnha_local_socket(context, i, socket);
    json_array_append_new(config->clients,
                          json_pack("{s:s,s:b,s:s,s:b,s:i}", "listen", socket, "tls",
                                    false, "role", "", "read_only", false, "dscp", 0));
    json_array_append_new(config->probes, json_integer(0));
}

/* The passive method of the backend of client listener `k`, or the gate's name for it.  A
 * new reference. */
static json_t *backend(const struct ovnha_context *context, size_t i,
                       const struct ovnha_gate_config *config, size_t k, bool passive)
{
    const int port = number_at(config->ports, k);
    char directory[OVNHA_PATH_SIZE];

    if (port) {
        return json_sprintf(
            passive ? "pssl:%d:" OVNHA_GATE_LOOPBACK : OVNHA_GATE_LOOPBACK ":%d", port);
    }
    ovnha_gate_path(context, i, "", directory);
    return json_sprintf("%s:%s/clients%zu", passive ? "punix" : "unix", directory, k);
}

/*
 * Replicas.
 */

/* `method` is "PROTOCOL:PORT:ADDR".  The address is copied, because it may have a zone.
 */
static void add_replica(json_t *arguments, const char *method)
{
    const char *port = strchr(method, ':') + 1;
    const int length = (int)strcspn(port, ":");
    const char *addr = port[length] ? port + length + 1 : "0.0.0.0";

    json_array_append_new(arguments,
                          json_sprintf("--replica=%s:%.*s", addr, length, port));
}

static void add_replicas(json_t *arguments, const struct ovnha_context *context,
                         const struct ovnha_facts *facts, size_t i, const char *first)
{
    json_auto_t *methods = ovnha_replica_listeners_methods(context, facts, i, first);
    char socket[OVNHA_PATH_SIZE], sources[OVNHA_PATH_SIZE];

    for (size_t k = 0; k < json_array_size(methods); k++) {
        add_replica(arguments, json_string_value(json_array_get(methods, k)));
    }
    ovnha_gate_path(context, i, OVNHA_GATE_REPLICA_SOCKET, socket);
    json_array_append_new(arguments, json_sprintf("--replica-backend=unix:%s", socket));
    ovnha_context_path(context, OVNHA_STATE_SOURCES, sources);
    json_array_append_new(arguments, json_sprintf("--admit=%s", sources));
}

/* The replicas' backend accepts writes.  Like the default socket, the port is open
 * whether or not the server is writable. */
static void add_privileged_port(json_t *arguments, const struct ovnha_context *context,
                                size_t i)
{
    const struct ovnha_connection row = {
        .is_listener = true,
        .port = ovnha_params_of_db(&context->params, i)->privileged_port};
    json_auto_t *listener = listener_of(&row, "privileged:", &context->params.settings);
    char socket[OVNHA_PATH_SIZE];

    ovnha_gate_path(context, i, OVNHA_GATE_REPLICA_SOCKET, socket);
    json_array_append_new(arguments, json_sprintf("--client=%s=unix:%s",
                                                  json_string_value(listener), socket));
}

enum ovnha_result ovnha_replica_gate_config(const struct ovnha_context *context,
                                            const struct ovnha_facts *facts, size_t i,
                                            const char *first, json_t **config,
                                            ovnha_msec deadline, struct ovnha_err *err)
{
    json_t *arguments = json_array();

    *config = json_pack("{s:o}", "arguments", arguments);
    add_replicas(arguments, context, facts, i, first);
    if (ovnha_replica_gate_has_privileged_port(context, i)) {
        add_privileged_port(arguments, context, i);
    }
    if (!ovnha_starts_with(first, "pssl:")) {
        return OVNHA_OK;
    }
    json_t *query =
        json_pack("[{s:s,s:s,s:[]}]", "op", "select", "table", "SSL", "where");
    json_t *results;
    const enum ovnha_result result = ovnha_ask_database(
        ovnha_context_socket(context, i), facts->settings.db[i].database->schema, query,
        &results, deadline, err);
    const json_t *rows = json_object_get(json_array_get(results, 0), "rows");

    ovnha_gate_tls_add_options(arguments, &context->params, i, json_array_get(rows, 0));
    json_decref(results);
    return result;
}

/*
 * All of it.
 */

static json_t *stored_ports(const struct ovnha_context *context, size_t i,
                            const json_t *clients)
{
    json_auto_t *stored = ovnha_gate_load(context, i);
    json_t *ports = json_equal(json_object_get(stored, "clients"), clients)
                        ? json_incref(json_object_get(stored, "ports"))
                        : NULL;

    return ports;
}

enum ovnha_result ovnha_gate_config_read(const struct ovnha_context *context,
                                         const struct ovnha_facts *facts, size_t i,
                                         const char *first,
                                         struct ovnha_gate_config *config,
                                         ovnha_msec deadline, struct ovnha_err *err)
{
    json_t *query = ovnha_gate_tables_query();
    json_t *results;
    const enum ovnha_result result = ovnha_ask_database(
        ovnha_context_socket(context, i), facts->settings.db[i].database->schema, query,
        &results, deadline, err);
    json_t *rows = json_object_get(json_array_get(results, 0), "rows");
    const json_t *ssl =
        json_array_get(json_object_get(json_array_get(results, 1), "rows"), 0);
    struct ovnha_tls_files files;
    const bool has_files = ovnha_gate_tls_files(&context->params, i, ssl, &files);

    *config = (struct ovnha_gate_config){.rows = json_array(),
                                         .clients = json_array(),
                                         .probes = json_array(),
                                         .options = json_array()};
    for (size_t k = 0; k < json_array_size(rows); k++) {
        if (ovnha_gate_serves_row(&context->params, i, rows, k)) {
            json_array_append(config->rows, json_array_get(rows, k));
            add_client(config, rows, json_array_get(rows, k), &context->params, i,
                       has_files);
        }
    }
    config->keeps_silent = tolerates_silence(config, &context->params, i);
    add_local_socket(config, context, i);
    if (strchr(first, ':')) { /* not "", "unknown" or "writable" */
        add_replicas(config->options, context, facts, i, first);
    }
    ovnha_gate_tls_add_options(config->options, &context->params, i, ssl);
    if (has_files && ovnha_starts_with(first, "ptcp:")) {
        json_array_append_new(config->options, json_string("--plain-replicas"));
    }
    config->ports = stored_ports(context, i, config->clients);
    json_decref(results);
    return result;
}

void ovnha_gate_config_clear(struct ovnha_gate_config *config)
{
    json_decref(config->rows);
    json_decref(config->clients);
    json_decref(config->probes);
    json_decref(config->options);
    json_decref(config->ports);
}

json_t *ovnha_gate_config_to_json(const struct ovnha_context *context, size_t i,
                                  const struct ovnha_gate_config *config)
{
    json_t *arguments = json_copy(config->options); /* with the default DSCP */
    char directory[OVNHA_PATH_SIZE];

    /* Its owner is the server's user, even after ovn-ctl has changed that of others. */
    ovnha_gate_path(context, i, "", directory);
    json_array_append_new(arguments, json_sprintf("--access-like=%s", directory));
    for (size_t k = 0; k < json_array_size(config->clients); k++) {
        const json_t *client = json_array_get(config->clients, k);
        const int dscp = (int)json_integer_value(json_object_get(client, "dscp"));
        const bool is_optional = json_is_true(json_object_get(client, "optional"));
        json_t *to = backend(context, i, config, k, false);

        json_array_append_new(arguments, json_sprintf("--dscp=%d", dscp));
        json_array_append_new(arguments,
                              json_sprintf("--%s=%s=%s",
                                           is_optional ? "optional-client" : "client",
                                           ovnha_json_string_or_empty(client, "listen"),
                                           to ? json_string_value(to) : ""));
        json_decref(to);
    }
    return json_pack("{s:O,s:O,s:o,s:b}", "clients", config->clients, "ports",
                     config->ports, "arguments", arguments, "keeps-silent",
                     config->keeps_silent);
}

struct ovnha_listener_db
ovnha_gate_config_backends(const struct ovnha_context *context, size_t i,
                           const struct ovnha_gate_config *config)
{
    json_t *rows = json_array();

    for (size_t k = 0; k < json_array_size(config->clients); k++) {
        const json_t *client = json_array_get(config->clients, k);

        json_array_append_new(
            rows, ovnha_listener_db_row(
                      backend(context, i, config, k, true), number_at(config->probes, k),
                      ovnha_json_string_or_empty(client, "role"),
                      json_is_true(json_object_get(client, "read_only"))));
    }
    return (struct ovnha_listener_db){.name = OVNHA_GATE_DB, .rows = rows};
}

bool ovnha_gate_config_is_running(const struct ovnha_context *context, size_t i,
                                  const struct ovnha_gate_config *config)
{
    json_auto_t *stored = ovnha_gate_load(context, i);
    json_auto_t *wanted = ovnha_gate_config_to_json(context, i, config);
    char local[OVNHA_LOCAL_SOCKET_SIZE];
    struct ovnha_daemon gate;

    /* This is no reason to end the sessions, so it waits for the gate's next start. */
    json_object_del(stored, "keeps-silent");
    json_object_del(wanted, "keeps-silent");
    ovnha_local_socket(context, i, local);
    return json_equal(stored, wanted) &&
           ovnha_gate_look(context, i, &gate, NULL) == OVNHA_OK &&
           gate.presence == OVNHA_PRESENCE_RUNNING && ovnha_socket_is_bound(local);
}

enum ovnha_result ovnha_gate_config_check(const struct ovnha_context *context,
                                          const struct ovnha_facts *facts, size_t i,
                                          bool *up_to_date, ovnha_msec deadline,
                                          struct ovnha_err *err)
{
    struct ovnha_gate_remotes remotes;
    struct ovnha_gate_config config;
    enum ovnha_result result =
        ovnha_gate_remotes_read(context, i, &remotes, deadline, err);
    const bool is_bypassed = json_array_size(remotes.bypassing) > 0;

    json_decref(remotes.bypassing);
    *up_to_date = false;
    if (result != OVNHA_OK || !remotes.has_clients || is_bypassed ||
        !ovnha_socket_is_bound(context->paths.private_socket[i]) ||
        !ovnha_socket_is_bound(context->paths.socket[i])) {
        return result;
    }
    result = ovnha_gate_config_read(context, facts, i, facts->server[i].replica_address,
                                    &config, deadline, err);
    if (result == OVNHA_OK && config.ports &&
        ovnha_gate_config_is_running(context, i, &config)) {
        const struct ovnha_listener_db db =
            ovnha_gate_config_backends(context, i, &config);

        result = ovnha_listener_db_check(&db, ovnha_context_socket(context, i),
                                         up_to_date, deadline, err);
        json_decref(db.rows);
    }
    ovnha_gate_config_clear(&config);
    return result;
}
