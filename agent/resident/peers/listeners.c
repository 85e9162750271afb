/* SPDX-License-Identifier: Apache-2.0 */
/* The replication listeners in a heartbeat: one passive method for each database. */
#include "private.h"

#include <string.h>

#include <ovnha/text.h>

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
