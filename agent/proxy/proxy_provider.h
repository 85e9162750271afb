/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_PROXY_PROXY_PROVIDER_H
#define OVNHA_AGENT_PROXY_PROXY_PROVIDER_H

#include "agent/cluster/provider.h"

/* The cluster as a bundle's container sees it: through the proxy on its host (server.h).
 * Node attributes go through Pacemaker Remote instead, as the agent's do. */
extern const struct ovnha_provider_class ovnha_proxy_provider;

/* Whether the daemon in this process has exited because of OVNHA_OUTAGE_OVER. */
bool ovnha_proxy_provider_needs_restart(void);

/* Has the proxy write the node list, like ovnha_node_lookup() on a host. */
[[nodiscard]] enum ovnha_result
ovnha_proxy_look_up_nodes(const struct ovnha_context *context, bool again, int ms,
                          struct ovnha_err *err);

#endif
