/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_REPLICA_LISTENERS_H
#define OVNHA_AGENT_HOST_REPLICA_LISTENERS_H

#include "agent/base/context.h"
#include "listener_db.h"

/* The replication port of database `i`.  Its gate listens on each corosync link, admits
 * only reads, and connects to a Unix socket of the server, the backend.
 *
 * `first` is the passive method on the first link. */

#define OVNHA_BACKEND_REMOTE_SIZE (OVNHA_PATH_SIZE + sizeof "punix:")

/* The server's remote for the backend. */
void ovnha_replica_listeners_remote(const struct ovnha_context *context, size_t i,
                                    char remote[OVNHA_BACKEND_REMOTE_SIZE]);

/* Whether `remote` is that one. */
bool ovnha_replica_listeners_use(const struct ovnha_context *context, size_t i,
                                 const char *remote);

/* Whether the server listens on the backend. */
bool ovnha_replica_listeners_have_backend(const struct ovnha_context *context, size_t i);

/* Whether the replica gate serves the privileged port too, because the server has only
 * one CA file for all of its listeners. */
bool ovnha_replica_gate_has_privileged_port(const struct ovnha_context *context,
                                            size_t i);

/* The passive methods on all links, as a new array. */
json_t *ovnha_replica_listeners_methods(const struct ovnha_context *context,
                                        const struct ovnha_facts *facts, size_t i,
                                        const char *first);

/* Creates the directory of the backend, and notes `first`. */
[[nodiscard]] enum ovnha_result
ovnha_replica_listeners_prepare(const struct ovnha_context *context, size_t i,
                                const char *first, struct ovnha_err *err);

/* The `first` that was noted last, or "" if unknown.  It does not query the server. */
void ovnha_replica_listeners_first(const struct ovnha_context *context, size_t i,
                                   char first[OVNHA_METHOD_SIZE]);

/* Lets the servers queue as much for each session of a replica gate as TCP would.
 * Otherwise a busy server sends only 200 kB in each pass of its loop. */
void ovnha_replica_listeners_enlarge_buffers(const struct ovnha_context *context);

#endif
