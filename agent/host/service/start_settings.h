/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_START_SETTINGS_H
#define OVNHA_AGENT_HOST_START_SETTINGS_H

#include <jansson.h>

#include "agent/base/context.h"

/* The parameters that a server reads only at its start: TLS, user, arguments and
 * directories.
 *
 * Pacemaker restarts an instance when these change, but not if the instance's last
 * operation was a demote.  That includes the demote of the restart itself, whenever the
 * transition is recomputed before the stop.  The agent therefore has to notice. */

/* The record of a server as a new reference; it is empty if there is none. */
json_t *ovnha_start_settings_load(const struct ovnha_context *context,
                                  const struct ovnha_database *database);
/* A failure is logged. */
void ovnha_start_settings_store(const struct ovnha_context *context,
                                const struct ovnha_database *database, json_t *record);

/* The process of server `i`, or 0 if it is not known to run. */
pid_t ovnha_start_settings_pid(const struct ovnha_context *context, size_t i);

/* The same by the pidfile alone, for a context without paths.  It reads no disk. */
pid_t ovnha_start_settings_find(const struct ovnha_context *context,
                                const struct ovnha_database *database);

/* The process that `record` describes, or 0. */
pid_t ovnha_start_settings_recorded_pid(const json_t *record);

/* If another program has started the server: a parameter that is set, but that only
 * a start by ovnha applies.  Otherwise NULL. */
const char *ovnha_start_settings_unapplied(const struct ovnha_context *context,
                                           const struct ovnha_database *database);

/* Records the parameters for server `i`, which has just started. */
void ovnha_start_settings_save(const struct ovnha_context *context, size_t i);

/* Sets the directory parameters in the environment to those with which the instance was
 * started, unless it has stopped.  Pacemaker passes changed values to every operation but
 * the stop, and after a probe to that too. */
void ovnha_start_settings_keep_directories(const struct ovnha_invocation *invocation);

/* OVNHA_ERR_CONFLICT names a parameter that has changed since a running server started.
 * A server without a record passes.  Includes the function above. */
[[nodiscard]] enum ovnha_result
ovnha_start_settings_check(const struct ovnha_invocation *invocation,
                           struct ovnha_err *err);

#endif
