/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the listeners of a Connection table from the local server. */
#include "listeners.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <ovnha/endpoint.h>
#include <ovnha/ovsdb.h>
#include <ovnha/text.h>

#include "bundle.h"
#include "libovnha/base/json_member.h"
#include "libovnha/base/printable.h"
#include "libovnha/ovsdb/private_socket.h"
#include "vip.h"

void ovnha_cli_params(const struct ovnha_cli_cluster *cluster,
                      struct ovnha_params *params)
{
    *params = ovnha_cli_params_of(cluster->db);
    ovnha_text_copy(params->settings.resource, sizeof params->settings.resource,
                    cluster->db->id);
}

/* Only Southbound has RBAC. */
static bool ovnha_cli_supports_rbac(const struct ovnha_database *database)
{
    return strcmp(database->name, "sb") == 0;
}

static json_t *rows_of(json_t *results, size_t i)
{
    return json_object_get(json_array_get(results, i), "rows");
}

static void take_listeners(struct ovnha_cli_listeners *listeners, json_t *rows)
{
    listeners->listener = calloc(json_array_size(rows) + 1, sizeof *listeners->listener);
    if (!listeners->listener) {
        abort();
    }
    for (size_t i = 0; i < json_array_size(rows); i++) {
        struct ovnha_cli_listener *listener = &listeners->listener[listeners->n];
        json_t *row = json_array_get(rows, i);
        const char *uuid =
            json_string_value(json_array_get(json_object_get(row, "_uuid"), 1));

        ovnha_connection_parse(row, &listener->row);
        listener->uuid = uuid ? uuid : "UUID";
        listener->is_ours = listener->row.owner[0] != '\0';
        listeners->n += listener->row.is_listener;
    }
}

static void select_all(json_t *query, const char *table)
{
    json_array_append_new(
        query, json_pack("{s:s,s:s,s:[]}", "op", "select", "table", table, "where"));
}

void ovnha_cli_listeners_read(struct ovnha_cli_listeners *listeners,
                              const struct ovnha_cli_cluster *cluster,
                              const struct ovnha_params *params, size_t i,
                              ovnha_msec deadline)
{
    const struct ovnha_database *database = params->settings.db[i].database;
    json_t *query = ovnha_connections_query(database), *results = NULL;
    const size_t ssl_at = json_array_size(query);
    char rundir[PATH_MAX], socket[PATH_MAX + 64], method[PATH_MAX + 64];
    struct ovnha_ovsdb *db = NULL;

    *listeners = (struct ovnha_cli_listeners){0};
    json_array_append_new(json_object_get(json_array_get(query, 1), "columns"),
                          json_string(database->marker_column));
    select_all(query, "SSL");
    if (ovnha_cli_supports_rbac(database)) {
        select_all(query, "RBAC_Role");
    }
    ovnha_cli_local_path(cluster, params->ovn_rundir, rundir);
    snprintf(socket, sizeof socket, "unix:%s/%s.sock", rundir, database->basename);
    ovnha_direct_socket(socket, method, sizeof method);
    if (rundir[0] && ovnha_ovsdb_open(method, deadline, &db, NULL) == OVNHA_OK &&
        ovnha_ovsdb_transact(db, database->schema, query, &results, deadline, NULL) ==
            OVNHA_OK) {
        json_t *ssl = json_array_get(rows_of(results, ssl_at), 0);

        listeners->results = results;
        listeners->root = json_array_get(rows_of(results, 1), 0);
        listeners->roles = rows_of(results, ssl_at + 1);
        take_listeners(listeners, rows_of(results, 0));
        if (ssl) {
            listeners->ssl_row =
                (struct ovnha_tls_files){ovnha_json_string_or_empty(ssl, "private_key"),
                                         ovnha_json_string_or_empty(ssl, "certificate"),
                                         ovnha_json_string_or_empty(ssl, "ca_cert")};
        }
    }
    ovnha_ovsdb_close(db);
    json_decref(query);
}

void ovnha_cli_listeners_free(struct ovnha_cli_listeners *listeners)
{
    json_decref(listeners->results);
    free(listeners->listener);
    *listeners = (struct ovnha_cli_listeners){0};
}

bool ovnha_cli_listener_covers(const struct ovnha_cli_listener *listener,
                               const char *addr)
{
    char wanted[OVNHA_METHOD_SIZE];

    ovnha_method_passive(wanted, listener->row.protocol, addr, listener->row.port);
    return ovnha_method_covers(listener->row.target, wanted);
}

const struct ovnha_cli_listener *
ovnha_cli_client_listener(const struct ovnha_cli_listeners *listeners,
                          const struct ovnha_params *params, size_t i)
{
    const char *master_ip = params->settings.master_ip;
    const struct ovnha_cli_listener *best = NULL;
    int best_rank = 0;

    for (size_t k = 0; k < listeners->n; k++) {
        const struct ovnha_cli_listener *listener = &listeners->listener[k];
        const bool covers =
            ovnha_cli_listener_covers(listener, master_ip[0] ? master_ip : "0.0.0.0");
        const int rank = 1 + listener->is_ours + 2 * covers;

        if (listener->row.port == params->settings.db[i].port && rank > best_rank) {
            best = listener;
            best_rank = rank;
        }
    }
    return best;
}

struct ovnha_cli_client_access
ovnha_cli_client_access(const struct ovnha_cli_listeners *listeners,
                        const struct ovnha_params *params, size_t i)
{
    const struct ovnha_db_settings *db = &params->settings.db[i];
    const struct ovnha_cli_listener *listener =
        ovnha_cli_client_listener(listeners, params, i);

    return (struct ovnha_cli_client_access){
        .protocol = listener ? listener->row.protocol : db->protocol,
        .role = listener ? listener->row.role : ovnha_params_of_db(params, i)->rbac_role,
        /* ovn-ctl uses the SSL table unless the agent passes files. */
        .tls = db->protocol == OVNHA_SSL ? params->tls[i] : listeners->ssl_row,
    };
}

bool ovnha_cli_has_rbac_role(const struct ovnha_cli_listeners *listeners,
                             const char *role)
{
    for (size_t i = 0; i < json_array_size(listeners->roles); i++) {
        if (strcmp(
                ovnha_json_string_or_empty(json_array_get(listeners->roles, i), "name"),
                role) == 0) {
            return true;
        }
    }
    return false;
}

const char *ovnha_cli_word_or(const char *value, const char *placeholder)
{
    return value && value[0] && ovnha_is_printable(value) ? value : placeholder;
}
