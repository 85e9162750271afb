/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_GATE_DATABASE_LIST_H
#define OVNHA_GATE_DATABASE_LIST_H

#include "buffer.h"

/* Hides the database of the gate's backends from a session that begins with list_dbs.
 * ovsdb-client does, and has a default database only if the server lists just one.
 *
 * Both messages are short enough to arrive in one piece.  Anything else, such as TLS, is
 * left as it is. */

bool gate_asks_for_databases(const char *bytes, size_t size);

/* Appends the server's reply to `output`, without that database. */
void gate_copy_database_list(struct gate_buffer *output, const char *bytes, size_t size);

#endif
