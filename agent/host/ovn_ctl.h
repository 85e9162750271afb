/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_OVN_CTL_H
#define OVNHA_AGENT_HOST_OVN_CTL_H

#include "agent/base/context.h"

/* The distribution's ovn-ctl starts and stops daemons: schema conversion, paths,
 * users, wrappers and logging are its business. */

/* As a held backup without a TCP listener. */
enum ovnha_result ovnha_ovn_ctl_start_server(const struct ovnha_context *context,
                                             size_t i, ovnha_msec deadline,
                                             struct ovnha_err *err) OVNHA_MUST_USE;
enum ovnha_result ovnha_ovn_ctl_start_northd(const struct ovnha_context *context,
                                             bool paused, ovnha_msec deadline,
                                             struct ovnha_err *err) OVNHA_MUST_USE;

/* A database's server, or ovn-northd (NULL).  What is there after ovn-ctl is ended by its
 * pid. */
enum ovnha_result ovnha_ovn_ctl_stop(const struct ovnha_context *context,
                                     const struct ovnha_daemon_paths *paths,
                                     const struct ovnha_database *database,
                                     ovnha_msec deadline,
                                     struct ovnha_err *err) OVNHA_MUST_USE;

/* Where the server of 'database' logs, or ovn-northd if that is NULL. */
void ovnha_ovn_ctl_log_path(const struct ovnha_context *context,
                            const struct ovnha_database *database,
                            char path[OVNHA_PATH_SIZE]);

#endif
