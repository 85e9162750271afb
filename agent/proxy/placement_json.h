/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_PROXY_PLACEMENT_JSON_H
#define OVNHA_AGENT_PROXY_PLACEMENT_JSON_H

#include <jansson.h>

#include "agent/cluster/placement.h"

json_t *ovnha_placement_to_json(const struct ovnha_placement *placement);

/* Returns false, with nothing known, if `json` is invalid. */
bool ovnha_placement_from_json(json_t *json, struct ovnha_placement *placement);

#endif
