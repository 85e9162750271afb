/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_CLUSTER_FENCER_H
#define OVNHA_AGENT_CLUSTER_FENCER_H

#include <jansson.h>

#include <ovnha/err.h>

#define OVNHA_FENCER_MAX_MS 30000

/* The successes in the history of this node's fencer, as a new object {NODE: ID}.  NULL
 * after a failure.  Blocks for up to OVNHA_FENCER_MAX_MS. */
json_t *ovnha_fencer_results(struct ovnha_err *err);

#endif
