/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_FILE_RECOVERY_H
#define OVNHA_AGENT_HOST_FILE_RECOVERY_H

#include "agent/base/context.h"

/* Verifies the file of database 'i' before a server is started on it.  ovsdb-server
 * itself would serve the records before any damage and destroy the rest.
 *
 *   intact   The server may start.
 *   torn     The server may start, but ranks like one whose host lost power.
 *   damaged  If the daemon decides on promotions, the file is preserved, the node is
 *            banned from promotion until it has resynchronized, and the server may start.
 *            Otherwise nothing would keep it from being promoted, so it may not.
 *
 * A restart 'in_place' makes the server active at once, so it needs an intact file.
 * Returns OVNHA_ERR_REFUSED if the server may not start. */
enum ovnha_result ovnha_file_recovery_prepare(const struct ovnha_context *context,
                                              size_t i, bool in_place,
                                              struct ovnha_err *err) OVNHA_MUST_USE;

/* Stores why this node is banned from promotion in 'reason', or "" if it is not. */
void ovnha_file_recovery_read_ban(const struct ovnha_context *context, char *reason,
                                  size_t size);
enum ovnha_result ovnha_file_recovery_lift_ban(const struct ovnha_context *context,
                                               struct ovnha_err *err) OVNHA_MUST_USE;

#endif
