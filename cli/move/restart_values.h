/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_MOVE_RESTART_VALUES_H
#define OVNHA_CLI_MOVE_RESTART_VALUES_H

#include "cli/view/rollout.h"
#include "work.h"

/* Adds the values of --set to `rollout`, and checks the result for every running
 * instance, and against this node's accounts, files and programs.  Changes nothing. */
[[nodiscard]] enum ovnha_result
ovnha_restart_take_values(const struct ovnha_cli_work *work,
                          const struct ovnha_cli_cluster *cluster,
                          struct ovnha_cli_rollout *rollout, struct ovnha_err *err);

/* What the instance on `node` reports if it has rejected a parameter of `rollout`, or
 * NULL. */
const char *ovnha_restart_rejection(const struct ovnha_cli_cluster *cluster,
                                    const struct ovnha_cli_rollout *rollout,
                                    const char *node);

#endif
