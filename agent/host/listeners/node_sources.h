/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_NODE_SOURCES_H
#define OVNHA_AGENT_HOST_NODE_SOURCES_H

#include <stdint.h>

#include <jansson.h>

#include "agent/base/context.h"

/* The source addresses that the replication ports admit, in a file that the gates read.
 *
 * A replica's kernel may choose any address of its host, not only the one that Corosync
 * or node_addresses has.  So each daemon announces all of them. */

/* The addresses of this host, as a new array. */
json_t *ovnha_node_sources_find_own(const struct ovnha_context *context);

/* Updates the configured addresses, and forgets the nodes that were removed. */
void ovnha_node_sources_refresh(const struct ovnha_context *context);

/* The same, and notes the `addresses` of the node with Corosync's `id`, or of this node
 * if that is 0.  NULL means that the node cannot announce any, and admits every host. */
void ovnha_node_sources_note(const struct ovnha_context *context, uint32_t id,
                             json_t *addresses);

/* Whether a node was last seen with version 1.4.0.  Unknown until this node has noted its
 * own addresses, which it does after it has had time to hear the others. */
enum ovnha_tristate ovnha_node_sources_have_older(const struct ovnha_context *context);

/* For an instance without a daemon: false if this host connects to `addr` from an address
 * that is not configured. */
bool ovnha_node_sources_admit_self(const struct ovnha_context *context, const char *addr);

#endif
