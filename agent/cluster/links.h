/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_CLUSTER_LINKS_H
#define OVNHA_AGENT_CLUSTER_LINKS_H

#include <ovnha/facts.h>

#include "nodes.h"

/* Replicas follow the active over any of corosync's links that works, as corosync itself
 * does. */

/* Finds the configured address of node `name`, or else its links in the stored node list.
 * An unknown node has no links. */
void ovnha_links_find(const struct ovnha_context *context, const char *name,
                      struct ovnha_cluster_node *node);

/* Adds `addr` as the last link of a known node, unless it is "" or already there. */
void ovnha_links_add(struct ovnha_cluster_node *node, const char *addr);

/* The address of `node` in `node_addresses`, which is then its only one; or "". */
const char *ovnha_links_given(const struct ovnha_params *params, const char *node);

/* The passive methods for replicas of database `i` on this node's links after the first.
 * Returns their number. */
size_t ovnha_links_further_listeners(const struct ovnha_context *context,
                                     const struct ovnha_facts *facts, size_t i,
                                     char methods[OVNHA_LINKS_MAX][OVNHA_METHOD_SIZE]);

/* The number of the link over which this replica follows `node`, or 0 if there is none.
 */
size_t ovnha_links_followed(const struct ovnha_cluster_node *node,
                            const struct ovnha_facts *facts);

/* Where this replica reaches `node`: where it does now, or over the first link that
 * works.  The first link when none does by `deadline`. */
void ovnha_links_source(const struct ovnha_cluster_node *node,
                        const struct ovnha_facts *facts, ovnha_msec deadline,
                        char addr[OVNHA_ADDR_SIZE]);

#endif
