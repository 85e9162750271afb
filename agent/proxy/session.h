/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_PROXY_SESSION_H
#define OVNHA_AGENT_PROXY_SESSION_H

#include "agent/cluster/provider.h"

/* Serves the connection `fd` with a new provider of the class `ops`, until the client
 * disconnects.  Closes `fd`. */
void ovnha_proxy_session(const struct ovnha_context *context,
                         const struct ovnha_provider_class *ops, int fd);

#endif
