/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_VIEW_TAKEOVER_H
#define OVNHA_CLI_VIEW_TAKEOVER_H

#include "cluster.h"
#include "libovnha/protocol/takeover.h"

/* What Pacemaker's view shows of a node's ability to take over.  The result points into
 * the arguments.  Pure. */
struct ovnha_takeover_facts
ovnha_cli_takeover_facts(const struct ovnha_cli_cluster *cluster,
                         const struct ovnha_cli_node *node);

#endif
