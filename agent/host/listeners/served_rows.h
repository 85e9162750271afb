/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_SERVED_ROWS_H
#define OVNHA_AGENT_HOST_SERVED_ROWS_H

#include <jansson.h>

#include "agent/base/params.h"

/* Whether `port` is the client port or the privileged port of `db`. */
bool ovnha_is_client_port(const struct ovnha_db_params *db, uint16_t port);

/* The CA file that tells the control plane from chassis on the ports of database `i`, or
 * NULL if there is none besides that database's own. */
const char *ovnha_control_plane_ca(const struct ovnha_params *params, size_t i);

/* Whether only the control plane may use `row`, which is one of `rows`. */
bool ovnha_row_is_privileged(const struct ovnha_params *params, size_t i, json_t *rows,
                             const struct ovnha_connection *row);

/* Why the parameters of database `i` rule out the listener of `row`, or NULL. */
const char *ovnha_row_objection(const struct ovnha_params *params, size_t i, json_t *row);

/* Whether the gate of database `i` serves `rows[k]`. */
bool ovnha_gate_serves_row(const struct ovnha_params *params, size_t i, json_t *rows,
                           size_t k);

#endif
