/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_DAEMONS_H
#define OVNHA_AGENT_HOST_DAEMONS_H

#include "agent/base/context.h"

/* The interface of execute_daemons.c to service.h and ovn_ctl.h.  `paths` are those of
 * ovnha_context_server(). */

enum ovnha_result ovnha_daemons_look_past_pidfile(const struct ovnha_context *context,
                                                  const struct ovnha_daemon_paths *paths,
                                                  struct ovnha_daemon *daemon,
                                                  struct ovnha_err *err) OVNHA_MUST_USE;

/* Does nothing: ovnha_ovn_ctl_stop() includes this step. */
void ovnha_daemons_ask_to_exit(const char *control, const char *what,
                               ovnha_msec deadline);

enum ovnha_result ovnha_ovn_ctl_stop(const struct ovnha_context *context,
                                     const struct ovnha_daemon_paths *paths,
                                     const struct ovnha_database *database,
                                     ovnha_msec deadline,
                                     struct ovnha_err *err) OVNHA_MUST_USE;

#endif
