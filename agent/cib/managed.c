/* SPDX-License-Identifier: Apache-2.0 */
/* Determines whether Pacemaker manages a resource, from the CIB or the status XML. */
#include "managed.h"

#include <string.h>
#include <strings.h>

#include "agent/base/scalar.h"
#include "bundle.h"
#include "resources.h"
#include "xml.h"

/*
 * From the CIB.
 */

/* Pacemaker takes any word for false that is neither true nor "default". */
static bool is_resource_managed(const struct ovnha_config *config,
                                const xmlNode *resource)
{
    const char *managed = ovnha_config_meta(config, resource, "is-managed");

    return (!managed || strcasecmp(managed, "default") == 0 ||
            ovnha_boolean_or(managed, false)) &&
           !ovnha_boolean_or(ovnha_config_meta(config, resource, "maintenance"), false);
}

bool ovnha_managed_in_cib(const struct ovnha_config *config, const char *resource,
                          const char *node)
{
    return !ovnha_boolean_or(ovnha_config_property(config, "maintenance-mode"), false) &&
           !ovnha_boolean_or(ovnha_config_attribute(config, node, "maintenance"),
                             false) &&
           is_resource_managed(config, ovnha_resource_find(config->resources, resource));
}

const char *ovnha_promoted_max(const struct ovnha_config *config, const char *resource)
{
    const xmlNode *top =
        ovnha_resource_top(ovnha_resource_find(config->resources, resource));
    const char *max = ovnha_resource_bundle(top)
                          ? ovnha_xml_get(ovnha_bundle_runtime(top), "promoted-max")
                          : ovnha_config_meta(config, top, "promoted-max");

    return max ? max : ovnha_config_meta(config, top, "master-max");
}

/*
 * From the status XML.
 */

bool ovnha_status_in_maintenance_mode(const xmlNode *status)
{
    const xmlNode *summary = ovnha_xml_child(status, "summary");

    return ovnha_xml_attribute_is(ovnha_xml_child(summary, "cluster_options"),
                                  "maintenance-mode", "true");
}

bool ovnha_status_element_is_managed(const xmlNode *element)
{
    for (; element && element->type == XML_ELEMENT_NODE; element = element->parent) {
        if (ovnha_xml_attribute_is(element, "managed", "false") ||
            ovnha_xml_attribute_is(element, "maintenance", "true")) {
            return false;
        }
    }
    return true;
}

/* Returns the <node> child of 'parent' that has the given name, or NULL. */
static const xmlNode *find_node(const xmlNode *parent, const char *name)
{
    for (const xmlNode *child = parent ? parent->children : NULL; child;
         child = child->next) {
        if (ovnha_xml_is(child, "node") && ovnha_xml_attribute_is(child, "name", name)) {
            return child;
        }
    }
    return NULL;
}

/* `node` may be the host of the container in which `instance` runs. */
static bool runs_on(const xmlNode *instance, const char *node)
{
    return find_node(instance, node) ||
           (node[0] && ovnha_xml_is(instance->parent, "replica") &&
            strcmp(ovnha_bundle_replica_host(instance->parent), node) == 0);
}

static bool instances_are_managed(const xmlNode *parent, const char *resource,
                                  const char *node)
{
    bool managed = true;

    for (const xmlNode *child = parent->children; child && managed; child = child->next) {
        if (ovnha_status_is_instance(child, resource)) {
            /* For an instance on another node, only the enclosing elements matter. */
            managed =
                ovnha_status_element_is_managed(runs_on(child, node) ? child : parent);
        } else if (child->type == XML_ELEMENT_NODE) {
            managed = instances_are_managed(child, resource, node);
        }
    }
    return managed;
}

bool ovnha_managed_in_status(const xmlNode *status, const char *resource,
                             const char *node)
{
    const xmlNode *nodes = ovnha_xml_child(status, "nodes");

    return !ovnha_status_in_maintenance_mode(status) &&
           ovnha_status_element_is_managed(find_node(nodes, node)) &&
           instances_are_managed(status, resource, node);
}
