/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_CIB_NODE_STATUS_H
#define OVNHA_AGENT_CIB_NODE_STATUS_H

#include <jansson.h>

#include "config.h"
#include "libovnha/protocol/liveness.h"

/* What Pacemaker has recorded of a node, as input for protocol/liveness.h. */

/* An XPath for each <node_state>, its <lrm>, and the last operations of `resource`, or of
 * the containers of its bundle.  Without their children, the matches are a few lines
 * however many other resources there are.  `root` has the configuration.  The caller
 * frees the result with g_free(). */
char *ovnha_node_status_xpath(const xmlNode *root, const char *resource);

/* The root of `config` must have those matches as its children, in document order. */
struct ovnha_node_status ovnha_node_status_read(const struct ovnha_config *config,
                                                const char *resource, const char *node);

/* From the XML output of `stonith_admin --history`: a new object {NODE: ID} of the nodes
 * that were fenced or confirmed to be off.  NULL if `xml` is not such output. */
json_t *ovnha_fencings_read(const char *xml);

#endif
