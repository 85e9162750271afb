/* SPDX-License-Identifier: Apache-2.0 */
/* Decides which Connection rows are served, given the parameters of their resource. */
#include "served_rows.h"

#include <string.h>
#include <unistd.h>

#include <ovnha/text.h>

#include "agent/host/service/gate_process.h"
#include "libovnha/base/json_member.h"
#include "libovnha/rules/gated_rows.h"

bool ovnha_is_client_port(const struct ovnha_db_params *db, uint16_t port)
{
    return port != 0 && (port == db->port || port == db->privileged_port);
}

/* Whether a gate of this resource needs the port in order to start. */
static bool is_reserved(const struct ovnha_params *params, uint16_t port)
{
    for (size_t i = 0; i < params->settings.n_dbs; i++) {
        const struct ovnha_db_params *db = ovnha_params_of_db(params, i);

        if (ovnha_is_client_port(db, port) || port == db->replication_port) {
            return true;
        }
    }
    return false;
}

/* Only the control plane uses Northbound.  A resource for Southbound alone may have the
 * parameters of another one, without its files. */
const char *ovnha_control_plane_ca(const struct ovnha_params *params, size_t i)
{
    constexpr size_t NORTHBOUND = 0; /* in ovnha_databases */
    const struct ovnha_db_params *nb = &params->given[NORTHBOUND];
    const struct ovnha_db_params *db = ovnha_params_of_db(params, i);

    if (strcmp(params->settings.db[i].database->name, "sb") != 0) {
        return nullptr;
    }
    if (nb->protocol != OVNHA_SSL) {
        return nullptr;
    }
    if (db->protocol == OVNHA_SSL && strcmp(nb->tls.cacert, db->tls.cacert) == 0) {
        return nullptr;
    }
    const bool is_served = params->databases & 1U << NORTHBOUND;

    return is_served || access(nb->tls.cacert, F_OK) == 0 ? nb->tls.cacert : nullptr;
}

static bool has_rbac(json_t *rows)
{
    for (size_t k = 0; k < json_array_size(rows); k++) {
        if (ovnha_json_string_or_empty(json_array_get(rows, k), "role")[0]) {
            return true;
        }
    }
    return false;
}

/* With RBAC, any other port without restrictions would be a way around it. */
bool ovnha_row_is_privileged(const struct ovnha_params *params, size_t i, json_t *rows,
                             const struct ovnha_connection *row)
{
    const struct ovnha_db_params *db = ovnha_params_of_db(params, i);

    if (!ovnha_control_plane_ca(params, i) || row->port == db->port) {
        return false;
    }
    return row->port == db->privileged_port || (has_rbac(rows) && !row->read_only);
}

static bool competes_for_client_port(const struct ovnha_params *params, size_t i,
                                     const struct ovnha_connection *row)
{
    struct ovnha_connection own = {.is_listener = true, .port = row->port};

    ovnha_text_copy(own.addr, sizeof own.addr, ovnha_gate_address("", &params->settings));
    return ovnha_is_client_port(ovnha_params_of_db(params, i), row->port) &&
           ovnha_connections_overlap(row, &own);
}

const char *ovnha_row_objection(const struct ovnha_params *params, size_t i, json_t *json)
{
    struct ovnha_connection row;

    ovnha_connection_parse(json, &row);
    if (ovnha_params_of_db(params, i)->protocol != OVNHA_SSL) {
        return nullptr;
    }
    if (ovnha_row_is_exposed(&row)) {
        return "with ssl, a plain listener must be on a loopback address";
    }
    if (row.protocol == OVNHA_TCP && competes_for_client_port(params, i, &row)) {
        return "it is plain, and has the address and port of a TLS listener";
    }
    return nullptr;
}

bool ovnha_gate_serves_row(const struct ovnha_params *params, size_t i, json_t *rows,
                           size_t k)
{
    struct ovnha_connection row;

    if (!ovnha_gated_row_is_served(rows, k)) {
        return false;
    }
    if (ovnha_row_objection(params, i, json_array_get(rows, k))) {
        return false;
    }
    ovnha_connection_parse(json_array_get(rows, k), &row);
    if (!row.is_listener ||
        ovnha_is_client_port(ovnha_params_of_db(params, i), row.port)) {
        return true;
    }
    /* The virtual IP must not replace a host name, which may be "localhost". */
    return row.addr[0] && !is_reserved(params, row.port);
}
