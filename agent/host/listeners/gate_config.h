/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_GATE_CONFIG_H
#define OVNHA_AGENT_HOST_GATE_CONFIG_H

#include "agent/base/context.h"
#include "libovnha/rules/gated_rows.h"
#include "listener_db.h"

/* The configuration of the gate of database `i`, and of the server's listeners behind it
 * (backends).  It follows from the parameters and from the Connection and SSL tables.
 *
 * The backends for clients are in a listener database, which is attached for as long as
 * the gate should run.  A backend is a Unix socket, unless TLS passes through the gate:
 * ovsdb-server offers that only over TCP. */

#define OVNHA_GATE_REMOTE        OVNHA_LISTENER_DB_REMOTE(OVNHA_GATE_DB)
#define OVNHA_FORMER_GATE_REMOTE OVNHA_LISTENER_DB_REMOTE(OVNHA_FORMER_GATE_DB)

struct ovnha_gate_config {
    json_t *rows; /* the Connection rows that are served */
    /* What the gate listens on: the rows, ordered by address, and then the local
     * socket. The backends must be replaced if this changes. */
    json_t *clients;
    json_t *probes;    /* of each client listener, in milliseconds */
    json_t *options;   /* the gate's arguments, except for the client listeners */
    json_t *ports;     /* of each client listener: its loopback port, or 0 */
    bool keeps_silent; /* clients whose host does not answer */
};

#define OVNHA_LOCAL_SOCKET_SIZE (sizeof "unix:" + OVNHA_PATH_SIZE)

/* Writes the local socket (local_sockets.h) as a connection method. */
void ovnha_local_socket(const struct ovnha_context *context, size_t i,
                        char method[OVNHA_LOCAL_SOCKET_SIZE]);

/* Queries the server.  `first` is the replicas' listener on the first link, or "".  Sets
 * `ports` to those of the stored configuration if that has the same clients, otherwise to
 * NULL.  Call ovnha_gate_config_clear() whatever the result. */
[[nodiscard]] enum ovnha_result
ovnha_gate_config_read(const struct ovnha_context *context,
                       const struct ovnha_facts *facts, size_t i, const char *first,
                       struct ovnha_gate_config *config, ovnha_msec deadline,
                       struct ovnha_err *err);
void ovnha_gate_config_clear(struct ovnha_gate_config *config);

/* These need `ports`.  The first returns a new reference for ovnha_gate_start(); the
 * caller of the second releases `rows`. */
json_t *ovnha_gate_config_to_json(const struct ovnha_context *context, size_t i,
                                  const struct ovnha_gate_config *config);
struct ovnha_listener_db
ovnha_gate_config_backends(const struct ovnha_context *context, size_t i,
                           const struct ovnha_gate_config *config);

/* Whether a gate is running with this configuration, and still has the local socket. */
bool ovnha_gate_config_is_running(const struct ovnha_context *context, size_t i,
                                  const struct ovnha_gate_config *config);

/* Whether the gate and its backends are as they should be, with no remote beside them. */
[[nodiscard]] enum ovnha_result
ovnha_gate_config_check(const struct ovnha_context *context,
                        const struct ovnha_facts *facts, size_t i, bool *up_to_date,
                        ovnha_msec deadline, struct ovnha_err *err);

/* The configuration for ovnha_replica_gate_start().  The caller releases *config whatever
 * the result. */
[[nodiscard]] enum ovnha_result
ovnha_replica_gate_config(const struct ovnha_context *context,
                          const struct ovnha_facts *facts, size_t i, const char *first,
                          json_t **config, ovnha_msec deadline, struct ovnha_err *err);

#endif
