/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_PROXY_SUBSCRIPTION_H
#define OVNHA_AGENT_PROXY_SUBSCRIPTION_H

#include "agent/cluster/provider.h"
#include "wire.h"

/* Two methods turn a connection into a stream of events.  Either stream ends with the
 * event "lost" {error} if Corosync is gone.
 *
 * "track-quorum" replies {quorate}.  Its events are "quorum" {quorate, members}, "ring"
 * {lacks-quorum} and "reloaded", which follows a reload of Corosync's configuration.
 *
 * "join-group" {name} replies {self}.  Its events are "message" {node, message}, "left"
 * {node} and "joined".  The client sends {"send": MESSAGE}, {"try-send": MESSAGE}
 * or {"will": MESSAGE or null} (will.h), and leaves the group by closing its side of the
 * connection.
 *
 * Each function replies to `request`, and returns when the stream has ended. */

void ovnha_proxy_serve_quorum(const struct ovnha_provider *cluster,
                              struct ovnha_wire *wire);
void ovnha_proxy_serve_group(const struct ovnha_provider *cluster,
                             struct ovnha_wire *wire, const json_t *request);

#endif
