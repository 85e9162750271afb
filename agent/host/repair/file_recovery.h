/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_FILE_RECOVERY_H
#define OVNHA_AGENT_HOST_FILE_RECOVERY_H

#include "agent/host/database/file_integrity.h"

struct ovnha_file_check {
    struct ovnha_integrity_verdict verdict;
    off_t log_size; /* of the server's log before the start */
};

/* Verifies the file of database 'i' before a server is started on it.  ovsdb-server
 * itself would serve the records before any damage and destroy the rest.
 *
 *   intact   The server may start.
 *   torn     The server may start, but ranks like one whose host lost power.
 *   damaged  If the daemon decides on promotions, the file is preserved, the node is
 *            banned from promotion until it has resynchronized, and the server may start.
 *            Otherwise nothing would keep it from being promoted, so it may not.
 *
 * A restart 'in_place' makes the server active at once, so it needs an intact file that
 * continues the noted one.  No other step of the restart reads the file.
 * Returns OVNHA_ERR_REFUSED if the server may not start. */
enum ovnha_result ovnha_file_recovery_prepare(const struct ovnha_context *context,
                                              size_t i, bool in_place,
                                              struct ovnha_file_check *check,
                                              struct ovnha_err *err) OVNHA_MUST_USE;

/* After the start, before the first write: treats the file as damaged if the server could
 * not apply one of its records. */
enum ovnha_result ovnha_file_recovery_confirm(const struct ovnha_context *context,
                                              size_t i, bool in_place,
                                              const struct ovnha_file_check *check,
                                              struct ovnha_err *err) OVNHA_MUST_USE;

/* If no other node is in sync, the server's memory may be the only intact data: verifies
 * the file, and has the server rewrite it if necessary.  A failure is only logged. */
void ovnha_file_recovery_before_stop(const struct ovnha_context *context, size_t i,
                                     const struct ovnha_facts *facts,
                                     ovnha_msec deadline);

/* Stores why this node is banned from promotion in 'reason', or "" if it is not. */
void ovnha_file_recovery_read_ban(const struct ovnha_context *context, char *reason,
                                  size_t size);
enum ovnha_result ovnha_file_recovery_lift_ban(const struct ovnha_context *context,
                                               struct ovnha_err *err) OVNHA_MUST_USE;

#endif
