/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_CIB_RESOURCES_H
#define OVNHA_AGENT_CIB_RESOURCES_H

#include <libxml/tree.h>

/* The tree of primitives, groups, clones and bundles.  `section` is the <resources>
 * element.  Every argument may be NULL, and every result is NULL if there is none. */

/* The resource that follows `resource` in document order, or the first one. */
const xmlNode *ovnha_resource_next(const xmlNode *section, const xmlNode *resource);
const xmlNode *ovnha_resource_find(const xmlNode *section, const char *id);

const xmlNode *ovnha_resource_parent(const xmlNode *resource);
/* The outermost resource that contains `resource`, or `resource` itself. */
const xmlNode *ovnha_resource_top(const xmlNode *resource);
/* The bundle that `resource` is, or is in. */
const xmlNode *ovnha_resource_bundle(const xmlNode *resource);
const xmlNode *ovnha_resource_template(const xmlNode *resource);

/* The element that has the class, provider and type: the template, or the resource. */
const xmlNode *ovnha_resource_agent(const xmlNode *resource);
bool ovnha_resource_has_agent(const xmlNode *resource, const char *provider,
                              const char *type);

/* The <podman>, <docker> or <rkt> element of a bundle. */
const xmlNode *ovnha_bundle_runtime(const xmlNode *bundle);
/* The number of a bundle's containers, as it is written. */
const char *ovnha_bundle_replicas(const xmlNode *bundle);

#endif
