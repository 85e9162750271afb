/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_OVN_CTL_H
#define OVNHA_AGENT_HOST_OVN_CTL_H

#include "agent/base/context.h"
#include "agent/base/param_types.h"
#include "agent/base/server_user.h"

/* The distribution's ovn-ctl starts and stops daemons: schema conversion, paths,
 * users, wrappers and logging are its business. */

/* As a held backup without a TCP listener. */
enum ovnha_result ovnha_ovn_ctl_start_server(const struct ovnha_context *context,
                                             size_t i,
                                             const struct ovnha_server_user *user,
                                             ovnha_msec deadline,
                                             struct ovnha_err *err) OVNHA_MUST_USE;
enum ovnha_result ovnha_ovn_ctl_start_northd(const struct ovnha_context *context,
                                             bool paused, ovnha_msec deadline,
                                             struct ovnha_err *err) OVNHA_MUST_USE;

/* These terminate a process that survives the script, within the context's deadline.
 * They leave a server alone that this resource did not start. */
enum ovnha_result ovnha_ovn_ctl_stop_server(const struct ovnha_context *context, size_t i,
                                            struct ovnha_err *err) OVNHA_MUST_USE;
enum ovnha_result ovnha_ovn_ctl_stop_northd(const struct ovnha_context *context,
                                            ovnha_msec deadline,
                                            struct ovnha_err *err) OVNHA_MUST_USE;

/* Where the server of 'database' logs, or ovn-northd if that is NULL. */
void ovnha_ovn_ctl_log_path(const struct ovnha_context *context,
                            const struct ovnha_database *database,
                            char path[OVNHA_PATH_SIZE]);

/* Where ovn-northd finds the Northbound (0) or the Southbound (1) database. */
#define OVNHA_NORTHD_REMOTE_SIZE OVNHA_REMOTES_SIZE

void ovnha_ovn_ctl_northd_remote(const struct ovnha_context *context, size_t db,
                                 char remote[OVNHA_NORTHD_REMOTE_SIZE]);

#endif
