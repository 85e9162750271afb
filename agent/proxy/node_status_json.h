/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_PROXY_NODE_STATUS_JSON_H
#define OVNHA_AGENT_PROXY_NODE_STATUS_JSON_H

#include <jansson.h>

#include "libovnha/protocol/liveness.h"

/* The reply to the request "node-is-off". */

json_t *ovnha_node_status_to_json(const struct ovnha_node_status *status);

/* Returns false, and an unseen node, if the reply is invalid. */
bool ovnha_node_status_from_json(json_t *reply, struct ovnha_node_status *status);

#endif
