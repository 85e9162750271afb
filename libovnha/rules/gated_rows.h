/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_RULES_GATED_ROWS_H
#define OVNHA_RULES_GATED_ROWS_H

#include "connections.h"

/* Internal: the Connection rows of a synchronous database.
 *
 * The server does not listen on these rows.  The gate does, with their restrictions.  It
 * makes no outgoing connection. */

/* The database of the server's listeners for the gate's clients.  Its name sorts after
 * OVN's, because "ovn-ctl status_ovnnb" reports on the first database. */
#define OVNHA_GATE_DB "ovnha_gate"

/* Its name in a server that version 1.4.0 has promoted. */
#define OVNHA_FORMER_GATE_DB "OVNHA_Gate"

/* The absolute path of a "punix:" row that the gate can serve, or NULL. */
const char *ovnha_gated_row_path(const struct ovnha_connection *row);

/* Whether the gate can serve `rows[i]`.  Of rows that compete for an address, it serves
 * the most restrictive one. */
bool ovnha_gated_row_is_served(json_t *rows, size_t i);

/* Whether other hosts may reach a plain listener by this row. */
bool ovnha_row_is_exposed(const struct ovnha_connection *row);

/* Whether a user's row among `rows` listens with TLS on `port`. */
bool ovnha_rows_have_tls(json_t *rows, uint16_t port);

/* The settings of a row, or ovsdb-server's defaults. */
int ovnha_gated_row_probe_ms(json_t *row);
int ovnha_gated_row_dscp(json_t *row);

#endif
