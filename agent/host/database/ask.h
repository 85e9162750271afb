/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_ASK_H
#define OVNHA_AGENT_HOST_ASK_H

#include <jansson.h>

#include <ovnha/unixctl.h>

#include "agent/base/context.h"
#include "libovnha/ovsdb/ask_once.h"

/* A conversation of one question: connect, ask, hang up. */

/* As ovnha_daemon_look(), with the pidfile alone.  After a failure, the pid is 0. */
struct ovnha_daemon ovnha_pidfile_look(const char *pidfile);

/* Up to five commands for a daemon's control socket.  `reply`, unless NULL, is the first
 * one's, for the caller to free, or NULL. */
[[nodiscard]] enum ovnha_result
ovnha_ask_daemon(const char *control, const struct ovnha_unixctl_command *commands,
                 size_t n, char **reply, ovnha_msec deadline, struct ovnha_err *err);

/* Any number of commands.  The caller sets the `n` replies to NULL, and frees them. */
[[nodiscard]] enum ovnha_result
ovnha_ask_daemon_all(const char *control, const struct ovnha_unixctl_command *commands,
                     size_t n, char **replies, ovnha_msec deadline,
                     struct ovnha_err *err);

/* As ovnha_ask_database(), for the local server `i`.  After `deadline`, it waits for as
 * long as that server makes progress, up to a part of the operation's remaining time.
 * The daemon's main loop must not call it. */
[[nodiscard]] enum ovnha_result
ovnha_ask_server_patiently(const struct ovnha_context *context, size_t i,
                           json_t *operations, json_t **results, ovnha_msec deadline,
                           struct ovnha_err *err);

/* Has the local server `i` compact its file.  After `deadline`, it waits for as long as
 * that server makes progress, so only a task may call it. */
[[nodiscard]] enum ovnha_result
ovnha_ask_server_to_compact(const struct ovnha_context *context, size_t i,
                            ovnha_msec deadline, struct ovnha_err *err);

#endif
