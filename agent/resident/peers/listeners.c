/* SPDX-License-Identifier: Apache-2.0 */
/* The replication listeners in a heartbeat: one passive method for each database, and
 * the files of its SSL table if they are in use. */
#include "private.h"

#include <string.h>

#include <ovnha/text.h>

#include "agent/host/database/table_tls.h"
#include "agent/host/service/gate_requests.h"
#include "libovnha/rules/connections.h"

json_t *ovnha_peers_listeners_to_json(const struct resident *r)
{
    const struct ovnha_facts *facts = ovnha_instance_facts(r);
    json_t *methods = json_array();

    /* Unlike the facts of a server, the memory has them while the server is busy. */
    for (size_t i = 0;
         facts->memory.role == OVNHA_ROLE_ACTIVE && i < facts->settings.n_dbs; i++) {
        json_array_append_new(methods, json_string(facts->memory.remote[i]));
    }
    return methods;
}

/* A new reference, which is null if the table is not in use.  A gate that is being
 * replaced has no arguments. */
static json_t *find_table_files(const struct resident *r, size_t i)
{
    if (ovnha_instance_settings(r)->db[i].protocol ==
        r->context->params.settings.db[i].protocol) {
        return json_null();
    }
    json_auto_t *paths = ovnha_gate_tls_paths(r->context, i);

    return json_array_size(paths) > 0 ? json_incref(paths)
                                      : ovnha_table_tls_load(r->context, i);
}

void ovnha_peers_announce_table_tls(const struct resident *r, json_t *beat)
{
    if (ovnha_instance_facts(r)->memory.role != OVNHA_ROLE_ACTIVE) {
        return;
    }
    json_auto_t *all = json_object();

    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        json_auto_t *paths = find_table_files(r, i);

        ovnha_table_tls_note(r->context, i, paths);
        if (json_is_array(paths)) {
            json_object_set(all, ovnha_instance_settings(r)->db[i].database->name, paths);
        }
    }
    if (json_object_size(all) > 0) {
        json_object_set(beat, "table-tls", all);
    }
}

void ovnha_peers_take_table_tls(const struct resident *r, const json_t *beat)
{
    const json_t *all = json_object_get(beat, "table-tls");

    if (json_array_size(json_object_get(beat, "listeners")) == 0) {
        return;
    }
    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        const char *name = ovnha_instance_settings(r)->db[i].database->name;

        ovnha_table_tls_note(r->context, i, json_object_get(all, name));
    }
}

void ovnha_peers_take_listeners(struct resident_peer *peer, const json_t *methods)
{
    struct ovnha_announced *announced = &peer->beat.listeners;

    memset(announced, 0, sizeof *announced);
    ovnha_text_copy(announced->node, sizeof announced->node, peer->state.node);
    for (size_t i = 0; i < OVNHA_DB_MAX; i++) {
        const char *method = json_string_value(json_array_get(methods, i));
        struct ovnha_connection listener;

        ovnha_connection_parse_target(method ? method : "", &listener);
        if (listener.is_listener) {
            announced->port[i] = listener.port;
            ovnha_text_copy(announced->addr, sizeof announced->addr, listener.addr);
        }
    }
}

const struct ovnha_announced *ovnha_peers_active_listeners(const struct resident *r)
{
    static const struct ovnha_announced unknown;
    const struct resident_peer *peer = ovnha_peers_active(r);

    return peer ? &peer->beat.listeners : &unknown;
}
