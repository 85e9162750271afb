/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_REPLICA_GATE_H
#define OVNHA_AGENT_HOST_REPLICA_GATE_H

#include "agent/base/context.h"

/* The gate in front of the backend of database `i`; see replica_listeners.h. */

enum ovnha_replica_repair {
    OVNHA_REPLICAS_INTACT,
    OVNHA_REPLICAS_NEED_PROBE, /* it differs, or the gate has not answered */
    OVNHA_REPLICAS_NEED_GATE,
    OVNHA_REPLICAS_NEED_BACKEND, /* and then a new gate */
};

/* Starts the replica gate, unless the database has a gate for its clients.  A failure is
 * only logged: clients do not need that gate, and the start is repeated. */
void ovnha_replica_gate_open(const struct ovnha_context *context,
                             const struct ovnha_facts *facts, size_t i, const char *first,
                             ovnha_msec deadline);

/* Without a daemon, keeps the list of admitted addresses up to date. */
void ovnha_replica_gate_admit_nodes(const struct ovnha_context *context,
                                    ovnha_msec deadline);

/* A port that is closed, or open on another address than `first`, needs no repair: the
 * plan opens it. */
[[nodiscard]] enum ovnha_result
ovnha_replica_gate_check(const struct ovnha_context *context,
                         const struct ovnha_facts *facts, size_t i, const char *first,
                         enum ovnha_replica_repair *repair, ovnha_msec deadline,
                         struct ovnha_err *err);

/* Fails if a gate could not start, because it is missing or rejects the TLS files. */
[[nodiscard]] enum ovnha_result ovnha_replica_gate_check_start(
    const struct ovnha_context *context, const struct ovnha_facts *facts, size_t i,
    const char *first, ovnha_msec deadline, struct ovnha_err *err);

#endif
