/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_GATE_PROCESS_H
#define OVNHA_AGENT_HOST_GATE_PROCESS_H

#include <jansson.h>

#include "agent/base/context.h"
#include "agent/base/server_user.h"

/* The ovnha-gate process of database `i`.  That of a synchronous database serves clients
 * and replicas.  Any other database has a replica gate, which serves only the latter.
 *
 * The plan steps that open and close listeners start and stop the gate, and so does the
 * step that stops a server.  They store the gate's arguments in the state directory for
 * as long as it should run, so that a gate that has died can be started again without
 * facts about the cluster.  A new gate holds all output until it gets gate/await. */

/* Where the server listens for the gate's TLS clients. */
#define OVNHA_GATE_LOOPBACK "127.0.0.1"

/* The socket in the gate's directory on which the server listens for replicas. */
#define OVNHA_GATE_REPLICA_SOCKET "/replicas"

/* The socket in that directory to which the forwarder connects local clients. */
#define OVNHA_GATE_LOCAL_SOCKET "/local"

/* Where the gate listens for a row with the address `addr`; "" is ovnha's own choice. */
const char *ovnha_gate_address(const char *addr, const struct ovnha_settings *settings);

/* `suffix` is "" for the gate's directory, or "/NAME" for a file in it. */
void ovnha_gate_path(const struct ovnha_context *context, size_t i, const char *suffix,
                     char path[OVNHA_PATH_SIZE]);

/* Creates that directory, which only the server's user can enter. */
[[nodiscard]] enum ovnha_result
ovnha_gate_make_directory(const struct ovnha_context *context, size_t i,
                          const struct ovnha_server_user *user, struct ovnha_err *err);

/* OVNHA_ERR_MISSING if the program is not installed. */
[[nodiscard]] enum ovnha_result
ovnha_gate_check_installed(const struct ovnha_context *context, struct ovnha_err *err);

/* Whether the gate accepts the TLS files and settings among its `arguments`. */
[[nodiscard]] enum ovnha_result ovnha_gate_check_tls(const struct ovnha_context *context,
                                                     json_t *arguments,
                                                     ovnha_msec deadline,
                                                     struct ovnha_err *err);

/* In each of these pairs, the first function is for a gate that serves clients. */

/* Stores `config` (gate_config.h), and replaces a running gate. */
[[nodiscard]] enum ovnha_result ovnha_gate_start(const struct ovnha_context *context,
                                                 size_t i, json_t *config,
                                                 ovnha_msec deadline,
                                                 struct ovnha_err *err);
[[nodiscard]] enum ovnha_result
ovnha_replica_gate_start(const struct ovnha_context *context, size_t i, json_t *config,
                         ovnha_msec deadline, struct ovnha_err *err);

/* The stored configuration as a new reference, or NULL. */
json_t *ovnha_gate_load(const struct ovnha_context *context, size_t i);
json_t *ovnha_replica_gate_load(const struct ovnha_context *context, size_t i);

/* Whether the listeners are open, so that the gate should be running. */
bool ovnha_client_gate_is_wanted(const struct ovnha_context *context, size_t i);
bool ovnha_replica_gate_is_wanted(const struct ovnha_context *context, size_t i);

/* The rest is for both kinds. */

static inline bool ovnha_any_gate_is_wanted(const struct ovnha_context *context, size_t i)
{
    return ovnha_client_gate_is_wanted(context, i) ||
           ovnha_replica_gate_is_wanted(context, i);
}

/* Finds the process, without blocking.  See ovnha_daemon_look(). */
[[nodiscard]] enum ovnha_result ovnha_gate_look(const struct ovnha_context *context,
                                                size_t i, struct ovnha_daemon *gate,
                                                struct ovnha_err *err);

/* Ends the gate if it is running, and starts it with the stored arguments.  Returns once
 * it listens, or OVNHA_ERR_MISSING if it is not wanted.  The daemon must not call this
 * while a plan may change the listeners. */
[[nodiscard]] enum ovnha_result ovnha_gate_restart(const struct ovnha_context *context,
                                                   size_t i, ovnha_msec deadline,
                                                   struct ovnha_err *err);

/* Ends the gate, whose held output is lost, and marks it as not wanted.  Succeeds if
 * there is none, whatever the parameters say. */
[[nodiscard]] enum ovnha_result ovnha_gate_stop(const struct ovnha_context *context,
                                                size_t i, ovnha_msec deadline,
                                                struct ovnha_err *err);

/* The forwarder is a second process of the same program.  It listens on the default
 * socket until the instance stops, so that the socket's file outlives every gate. */

/* Replaces a running one.  `user` is the server's. */
[[nodiscard]] enum ovnha_result
ovnha_forwarder_start(const struct ovnha_context *context, size_t i,
                      const struct ovnha_server_user *user, ovnha_msec deadline,
                      struct ovnha_err *err);

/* Whether one was started, and has not been stopped since. */
bool ovnha_forwarder_was_started(const struct ovnha_context *context, size_t i);

/* Succeeds if there is none. */
[[nodiscard]] enum ovnha_result ovnha_forwarder_stop(const struct ovnha_context *context,
                                                     size_t i, ovnha_msec deadline,
                                                     struct ovnha_err *err);

/* Queries the active server for listeners that the gate does not cover.  On success,
 * *report is a new reference to an object with two arrays of strings:
 *
 *   "bypassing"  Remotes through which a client reaches the server directly.
 *   "unserved"   Targets of the user's Connection rows that are not being served. */
[[nodiscard]] enum ovnha_result ovnha_gate_audit(const struct ovnha_context *context,
                                                 size_t i, json_t **report,
                                                 ovnha_msec deadline,
                                                 struct ovnha_err *err);

#endif
