/* SPDX-License-Identifier: Apache-2.0 */
/* Determines whether Pacemaker manages a resource, from the CIB or the status XML. */
#include "managed.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <libxml/xpath.h>

#include "agent/base/xml.h"
#include "bundle.h"

/*
 * From the CIB.
 */

/* Pacemaker's Boolean values. */
#define LOWERED          "translate(@value, 'AEFLNORSTUY', 'aeflnorstuy')"
#define IS_ONE_OF(WORDS) "contains(' " WORDS " ', concat(' ', " LOWERED ", ' '))"
#define IS_ON            IS_ONE_OF("true on yes y 1")
#define IS_OFF           IS_ONE_OF("false off no n 0")

/* The primitive; the primitive and its containers; the primitive's template. */
#define PRIMITIVE "//resources//primitive[@id='%1$s']"
#define RESOURCE  "//resources//*[descendant-or-self::primitive[@id='%1$s']]"
#define TEMPLATE  "//resources/template[@id=" PRIMITIVE "/@template]"

#define META "/meta_attributes/nvpair"
#define UNMANAGED                                                                        \
    "((@name='is-managed' and " IS_OFF ") or (@name='maintenance' and " IS_ON "))"

/* A transient node attribute overrides a permanent one. */
#define TRANSIENT                                                                        \
    "//node_state[@uname='%2$s']/transient_attributes//nvpair[@name='maintenance']"

/* The settings of the cluster, the node and the resource always apply.  The primitive
 * overrides its template, and all of these override the resource defaults. */
static const char unmanaged_xpath[] =
    "//crm_config//nvpair[@name='maintenance-mode' and " IS_ON "]"
    " | " TRANSIENT "[" IS_ON "]"
    " | //nodes/node[@uname='%2$s']//nvpair[@name='maintenance' and " IS_ON
    " and not(" TRANSIENT ")]"
    " | " RESOURCE META "[" UNMANAGED "]"
    " | " TEMPLATE META "[" UNMANAGED " and not(@name=" PRIMITIVE META "/@name)]"
    " | //rsc_defaults//nvpair[" UNMANAGED " and not(@name=" RESOURCE META "/@name)"
    " and not(@name=" TEMPLATE META "/@name)]";

char *ovnha_unmanaged_xpath(const char *resource, const char *node)
{
    char *path;

    return asprintf(&path, unmanaged_xpath, resource, node) < 0 ? NULL : path;
}

bool ovnha_managed_in_cib(xmlDoc *cib, const char *resource, const char *node)
{
    char *path = ovnha_unmanaged_xpath(resource, node);
    xmlXPathContext *context = cib && path ? xmlXPathNewContext(cib) : NULL;
    xmlXPathObject *found =
        context ? xmlXPathEvalExpression(BAD_CAST path, context) : NULL;
    const bool unmanaged = found && xmlXPathCastToBoolean(found);

    xmlXPathFreeObject(found);
    xmlXPathFreeContext(context);
    free(path);
    return !unmanaged;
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

bool ovnha_status_is_instance(const xmlNode *element, const char *resource)
{
    if (!ovnha_xml_is(element, "resource")) {
        return false;
    }
    const size_t length = strlen(resource);
    const char *id = ovnha_xml_get(element, "id");

    return strncmp(id, resource, length) == 0 &&
           (id[length] == '\0' || id[length] == ':');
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
            /* Of an instance on another node, only the containers matter. */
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
