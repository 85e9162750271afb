/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_VIEW_ROLLOUT_H
#define OVNHA_CLI_VIEW_ROLLOUT_H

#include "cluster.h"
#include "finding.h"

/* A parameter change that is applied node by node, as the CIB holds it.  Pure.
 *
 * While the values differ, they are in sets of the primitive with rules: a set
 * ovnha-set-RESOURCE-old-N for each instance that still has its former values, and
 * ovnha-set-RESOURCE-new for all others.  Every state between two updates is therefore
 * complete, and makes Pacemaker restart nothing.  The sets have a negative score, so a
 * value that an administrator sets meanwhile takes effect on all nodes. */

#define OVNHA_CLI_ROLLOUT_MAX 96

struct ovnha_cli_rollout {
    size_t n;
    struct ovnha_cli_pair target[OVNHA_CLI_ROLLOUT_MAX]; /* a NULL value: not set */
    const char *service; /* the ID of a relay or ovn-northd; NULL for the databases */
};

/* Reads an unfinished change, and returns whether there is one.  Its texts belong to
 * `cluster`. */
bool ovnha_cli_rollout_read(const struct ovnha_cli_cluster *cluster,
                            struct ovnha_cli_rollout *rollout);

/* Adds a parameter, or replaces its value.  Keeps the pointers. */
void ovnha_cli_rollout_set(struct ovnha_cli_rollout *rollout, const char *name,
                           const char *value);

/* The value that Pacemaker passes to the instance on `node`, or NULL. */
const char *ovnha_cli_rollout_value(const struct ovnha_cli_cluster *cluster,
                                    const char *node, const char *name);

/* Whether the instance on `node` is configured with other values than the target. */
bool ovnha_cli_rollout_is_pending(const struct ovnha_cli_cluster *cluster,
                                  const struct ovnha_cli_rollout *rollout,
                                  const char *node);

/* The ID of a set that keeps `name` from being changed in this way, because it is shared,
 * inherited, repeated or subject to a rule; or NULL. */
const char *ovnha_cli_rollout_obstacle(const struct ovnha_cli_cluster *cluster,
                                       const char *name);

/* A patch for cibadmin that keeps the values of all running instances except `released`
 * (a name in rules, or ""), and gives the target to the others.  If no instance keeps
 * another value, the target becomes plain parameters.  It applies only to the version of
 * the CIB that `cluster` has.  The caller frees the result. */
char *ovnha_cli_rollout_patch(const struct ovnha_cli_cluster *cluster,
                              const struct ovnha_cli_rollout *rollout,
                              const char *released);

/* All parameter sets of the primitive as text, which the caller frees. */
char *ovnha_cli_rollout_sets(const struct ovnha_cli_cluster *cluster);

/* "ovnha restart --set NAME=VALUE ...", quoted for a shell. */
void ovnha_cli_rollout_command(const struct ovnha_cli_rollout *rollout,
                               char command[OVNHA_FINDING_TEXT]);

/* The command that restores the values from before `rollout`.  Returns false if no node
 * has them in `cluster`, or if they do not fit. */
bool ovnha_cli_rollout_reversal(const struct ovnha_cli_cluster *cluster,
                                const struct ovnha_cli_rollout *rollout,
                                char command[OVNHA_FINDING_TEXT]);

/* Whether the parameter must have the same value on all nodes at all times. */
bool ovnha_cli_param_must_agree(const char *name);

bool ovnha_cli_rejection_names(const struct ovnha_cli_rejection *rejection,
                               const char *name);

void ovnha_find_unfinished_rollout(struct ovnha_findings *findings,
                                   const struct ovnha_cli_cluster *cluster);

/* Names the processes that run a program that was replaced. */
void ovnha_find_replaced_programs(struct ovnha_findings *findings,
                                  const struct ovnha_cli_cluster *cluster);

/* The resource whose restart includes `service`: the first one with its database, or
 * NULL. */
const struct ovnha_cli_resource *
ovnha_cli_databases_of(const struct ovnha_cli_cluster *cluster,
                       const struct ovnha_cli_resource *service);

#endif
