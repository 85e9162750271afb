/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_CIB_NODE_STATUS_H
#define OVNHA_AGENT_CIB_NODE_STATUS_H

#include <jansson.h>

#include "config.h"
#include "libovnha/protocol/liveness.h"

/* What Pacemaker has recorded of a node, as input for protocol/liveness.h. */

/* An XPath for each <node_state>, its <lrm>, and the last operations of the instance or
 * of the proxy on a bundle's host.  "%s" stands for the resource.  Without their
 * children, the matches are a few lines however many other resources there are. */
#define OVNHA_NODE_STATUS_XPATH                                                          \
    "/cib/status/node_state | /cib/status/node_state/lrm"                                \
    " | /cib/status/node_state/lrm/lrm_resources"                                        \
    "/lrm_resource[@id='%s' or @type='cluster-proxy']"                                   \
    "/lrm_rsc_op[contains(@id,'_last_0')]"

/* The root of `config` must have those matches as its children, in document order. */
struct ovnha_node_status ovnha_node_status_read(const struct ovnha_config *config,
                                                const char *node);

/* From the XML output of `stonith_admin --history`: a new object {NODE: ID} of the nodes
 * that were fenced or confirmed to be off.  NULL if `xml` is not such output. */
json_t *ovnha_fencings_read(const char *xml);

#endif
