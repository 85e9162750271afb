/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_VIEW_REINIT_CHECK_H
#define OVNHA_CLI_VIEW_REINIT_CHECK_H

#include <jansson.h>

#include "cluster.h"
#include "finding.h"

/* Whether `ovnha reinit` may rebuild a node.  Pure; critical findings refuse it. */

/* By Pacemaker's view and the record. */
void ovnha_reinit_check(const struct ovnha_cli_cluster *cluster,
                        const struct ovnha_cli_node *node,
                        struct ovnha_findings *findings);

/* By the active node's `answer` to the step "files" (agent/host/verify/verify_steps.h),
 * which is NULL if it could not be asked. */
void ovnha_reinit_check_files(const struct ovnha_cli_cluster *cluster,
                              const struct ovnha_cli_node *node, const json_t *answer,
                              struct ovnha_findings *findings);

/* What keeps Pacemaker from starting the resource on the node, apart from failures and
 * the constraint `own`; or NULL. */
const char *ovnha_reinit_obstacle(const struct ovnha_cli_cluster *cluster,
                                  const struct ovnha_cli_node *node, const char *own);

#endif
