/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_RULES_GATED_ROWS_H
#define OVNHA_RULES_GATED_ROWS_H

#include "connections.h"

/* Internal: the Connection rows of a synchronous database.
 *
 * The server does not listen on these rows.  The gate serves those on the client ports,
 * with their restrictions, and nothing serves the others. */

/* The database of the server's listeners for the gate's clients. */
#define OVNHA_GATE_DB "OVNHA_Gate"

/* Whether the gate serves `rows[i]`.  `privileged_port` may be 0.  Of rows that compete
 * for an address, it serves the most restrictive one. */
bool ovnha_gated_row_is_served(json_t *rows, size_t i, uint16_t port,
                               uint16_t privileged_port);

/* The settings of a row, or ovsdb-server's defaults. */
int ovnha_gated_row_probe_ms(json_t *row);
int ovnha_gated_row_dscp(json_t *row);

#endif
