/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_PROXY_REQUESTS_H
#define OVNHA_AGENT_PROXY_REQUESTS_H

#include "agent/cluster/provider.h"

/* The longest time that a client may allow for a lookup of the nodes. */
#define OVNHA_PROXY_LOOKUP_MAX_MS 120000

/* The method of a request, or NULL if it has none or has another version. */
const char *ovnha_proxy_method(json_t *request, struct ovnha_err *err);

/* Executes a request that has one reply and no events, and returns that reply. */
json_t *ovnha_proxy_execute(const struct ovnha_provider *cluster, json_t *request);

#endif
