/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_PORT_CHECK_H
#define OVNHA_AGENT_HOST_PORT_CHECK_H

#include "agent/base/context.h"

/* Whether ports are free on this node.  A server would say only in its log that it cannot
 * listen, and run on. */

/* 0, or errno of what keeps a server from listening there.  `moving`: the address need
 * not be there yet. */
int ovnha_port_try(const char *address, uint16_t port, bool moving);

/* Fails if the port of the parameter with this suffix is in use at `address`; with "", at
 * all addresses. */
[[nodiscard]] enum ovnha_result
ovnha_port_check_one(const struct ovnha_settings *settings,
                     const struct ovnha_db_settings *db, const char *address,
                     uint16_t port, const char *suffix, struct ovnha_err *err);

/* Whether somebody listens everywhere on a port of a database whose server is still to be
 * started; unless `all`, of interconnection and synchronous databases only. */
[[nodiscard]] enum ovnha_result ovnha_port_check(const struct ovnha_context *context,
                                                 bool all, struct ovnha_err *err);

/* Whether database `i` listens on a port that the parameters give to another listener. */
bool ovnha_port_is_reassigned(const struct ovnha_context *context,
                              const struct ovnha_facts *facts, size_t i);

/* Whether an established TCP connection has this local port. */
bool ovnha_port_has_connection(uint16_t port);

/* Fails if a port or a replication address that the parameters `last` did not have is not
 * available.  A running server would give up its former listener for it. */
[[nodiscard]] enum ovnha_result ovnha_port_check_new(const struct ovnha_context *context,
                                                     const struct ovnha_params *last,
                                                     struct ovnha_err *err);

/* Fails if another program has a port of a database that is closed to clients.  Gates
 * have their own check (gate_check.h). */
[[nodiscard]] enum ovnha_result
ovnha_port_check_closed(const struct ovnha_context *context,
                        const struct ovnha_facts *facts, struct ovnha_err *err);

#endif
