/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_CLIENT_LISTENERS_H
#define OVNHA_AGENT_HOST_CLIENT_LISTENERS_H

#include "agent/base/context.h"

/* The listeners for clients: rows in the Connection table of database `i`. */

/* "db:SCHEMA,TABLE,COLUMN", the remote that makes the server listen on them. */
void ovnha_client_listeners_remote(const struct ovnha_database *database,
                                   char remote[OVNHA_METHOD_SIZE]);

/* Compares the rows with the parameters, and an open gate with the rows. */
[[nodiscard]] enum ovnha_result
ovnha_client_listeners_check(const struct ovnha_context *context,
                             const struct ovnha_facts *facts, size_t i, bool *up_to_date,
                             ovnha_msec deadline, struct ovnha_err *err);

/* Brings the rows up to date.  If `*role_changed`, open listeners must be reopened. */
[[nodiscard]] enum ovnha_result ovnha_client_listeners_update(
    const struct ovnha_context *context, const struct ovnha_facts *facts, size_t i,
    bool *role_changed, ovnha_msec deadline, struct ovnha_err *err);

#endif
