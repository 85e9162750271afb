/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_CIB_BANS_H
#define OVNHA_AGENT_CIB_BANS_H

#include <jansson.h>

#include "config.h"

/* The nodes on which a location constraint with the score -INFINITY keeps the primitive
 * `resource` from running or from being promoted, as a new object {NODE: CONSTRAINT-ID}.
 */
json_t *ovnha_bans_read(const struct ovnha_config *config, const char *resource);

#endif
