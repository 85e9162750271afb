/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_VIEW_BEST_COPY_H
#define OVNHA_CLI_VIEW_BEST_COPY_H

#include "overview.h"

/* Whether any database that the node has reported has ever been written to. */
bool ovnha_has_data(const struct ovnha_overview_node *node);

/* Whether the node was in sync when it last knew, and has kept those databases intact. */
bool ovnha_has_complete_copy(const struct ovnha_overview_node *node);

/* Where `ovnha accept-loss` would lose least.  Returns a reachable node whose data is
 * certainly better than that of `node`, or NULL.  Different histories are equal. */
const struct ovnha_overview_node *ovnha_find_better_copy(const struct ovnha_overview *o,
                                                         const char *node);

/* The node whose data is better than that of every other node, or NULL. */
const struct ovnha_overview_node *ovnha_find_best_copy(const struct ovnha_overview *o);

/* The node that represents a group of histories.h.  Every group has one. */
const struct ovnha_overview_node *
ovnha_find_best_of_history(const struct ovnha_overview *o, size_t group);

/* Whether neither `ovnha accept-loss` nor the daemon would refuse on that node. */
bool ovnha_may_accept_loss(const struct ovnha_overview *o,
                           const struct ovnha_overview_node *node);

#endif
