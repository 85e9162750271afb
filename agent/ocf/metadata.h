/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_OCF_METADATA_H
#define OVNHA_AGENT_OCF_METADATA_H

#include "program.h"

/* The agents' metadata, which is also the source of their manual pages. */

extern const struct ovnha_metadata ovnha_northd_metadata;
extern const struct ovnha_metadata ovnha_proxy_metadata;

/* Functions, because the sizes of their tables are not constant expressions. */
struct ovnha_metadata ovnha_databases_metadata(void);
struct ovnha_metadata ovnha_relay_metadata(void);

/* Return the agent's parameter number 'i', or NULL after the last one. */
const struct ovnha_param *ovnha_metadata_param(const struct ovnha_metadata *metadata,
                                               size_t i);

#endif
