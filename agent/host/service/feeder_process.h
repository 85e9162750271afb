/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_FEEDER_PROCESS_H
#define OVNHA_AGENT_HOST_FEEDER_PROCESS_H

#include <glob.h>

#include "agent/base/context.h"
#include "agent/base/server_user.h"
#include "service.h"
#include "words.h"

/* Runs ovnha-feeder (feeder/README.md) for database `i`.
 *
 * The step that connects a replica starts its feeder, and every step that disconnects or
 * stops the server ends it.  A feeder outlives the daemon, but changes the replica only
 * with the daemon's consent. */

/* These two also serve the feeder of a relay.  The description borrows `pidfile`. */
struct ovnha_service ovnha_feeder_service(const char *pidfile);
void ovnha_feeder_add_program(const struct ovnha_invocation *invocation,
                              struct ovnha_words *args);

/* How the control socket of a relay's feeder ends, with the short name of its database.
 */
#define OVNHA_RELAY_FEEDER_CONTROL "%s-feeder"

/* Finds those sockets, for the daemon.  The caller frees `found` with globfree(). */
void ovnha_feeder_find_relays(const struct ovnha_context *context, size_t i,
                              glob_t *found);

/* The source that connects a server to the feeder for `source`. */
void ovnha_feeder_method(const struct ovnha_context *context, size_t i,
                         const char *source, char method[OVNHA_PATH_SIZE]);

/* Whether a feeder was started and not stopped.  It may have died. */
bool ovnha_feeder_is_wanted(const struct ovnha_context *context, size_t i);
bool ovnha_feeder_runs(const struct ovnha_context *context, size_t i);

/* Replaces any running feeder, and returns once the new one listens. */
[[nodiscard]] enum ovnha_result ovnha_feeder_start(const struct ovnha_context *context,
                                                   size_t i, const char *source,
                                                   const struct ovnha_server_user *user,
                                                   ovnha_msec deadline,
                                                   struct ovnha_err *err);

/* Succeeds if there is none. */
[[nodiscard]] enum ovnha_result ovnha_feeder_stop(const struct ovnha_context *context,
                                                  size_t i, ovnha_msec deadline,
                                                  struct ovnha_err *err);

/* Checks the executable of process `server`.  Returns OVNHA_ERR_REFUSED if its replicas
 * cannot resume, and another error if that remains unknown. */
[[nodiscard]] enum ovnha_result ovnha_feeder_probe(const struct ovnha_context *context,
                                                   pid_t server, ovnha_msec deadline,
                                                   struct ovnha_err *err);

#define OVNHA_FEEDER_QUESTION_SIZE 8192
#define OVNHA_FEEDER_ANSWER_MAX    ((size_t)320 * 1024)

/* On the active node: answers a question of a replica's feeder.  The caller frees
 * *answer.  Reads the whole database file. */
[[nodiscard]] enum ovnha_result ovnha_feeder_answer(const struct ovnha_context *context,
                                                    size_t i, const char *question,
                                                    char **answer, ovnha_msec deadline,
                                                    struct ovnha_err *err);

/* Renews the kept hashes in `slot`, which is below 10, if necessary.  `stop_fd` is as in
 * <ovnha/spawn.h>. */
[[nodiscard]] enum ovnha_result
ovnha_feeder_keep_hashes(const struct ovnha_context *context, size_t i, size_t slot,
                         const char *key, int stop_fd, struct ovnha_err *err);
void ovnha_feeder_remove_hashes(const struct ovnha_context *context, size_t i,
                                size_t slot);

#endif
