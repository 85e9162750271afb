/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_WITNESS_REMOTE_CLIENTS_H
#define OVNHA_AGENT_HOST_WITNESS_REMOTE_CLIENTS_H

#include "agent/host/checks/tie_rank.h"

#include "ping.h"

/* Sets the addresses of up to `max` hosts, other than the nodes, that are connected to
 * the virtual IP on this one, and returns their number.  The same connections give the
 * same hosts. */
size_t ovnha_remote_clients(const struct ovnha_client_side *side,
                            struct ovnha_ping hosts[], size_t max);

#endif
