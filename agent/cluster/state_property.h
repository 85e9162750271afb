/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_CLUSTER_STATE_PROPERTY_H
#define OVNHA_AGENT_CLUSTER_STATE_PROPERTY_H

#include <libxml/tree.h>

#include "libovnha/protocol/repl_state.h"

/* The replication state in the CIB: the property set ovnha-RESOURCE, with the properties
 * ovnha-RESOURCE-record and ovnha-RESOURCE-history (protocol/history_text.h). */

/* Returns a new element that belongs to no document. */
xmlNode *ovnha_state_property_make(const char *resource,
                                   const struct ovnha_repl_state *state);

[[nodiscard]] enum ovnha_result ovnha_state_property_read(const xmlNode *set,
                                                          const char *resource,
                                                          struct ovnha_repl_state *state,
                                                          struct ovnha_err *err);

#endif
