/* SPDX-License-Identifier: Apache-2.0 */
/* Walks the resources section of the CIB. */
#include "resources.h"

#include "xml.h"

static bool is_resource(const xmlNode *node)
{
    return ovnha_xml_is(node, "primitive") || ovnha_xml_is(node, "group") ||
           ovnha_xml_is(node, "clone") || ovnha_xml_is(node, "master") ||
           ovnha_xml_is(node, "bundle");
}

/* The first resource among `node` and its later siblings. */
static const xmlNode *first_resource(const xmlNode *node)
{
    while (node && !is_resource(node)) {
        node = node->next;
    }
    return node;
}

const xmlNode *ovnha_resource_parent(const xmlNode *resource)
{
    return resource && resource->parent && is_resource(resource->parent)
               ? resource->parent
               : NULL;
}

const xmlNode *ovnha_resource_next(const xmlNode *section, const xmlNode *resource)
{
    const xmlNode *from = resource ? resource : section;
    const xmlNode *next = from ? first_resource(from->children) : NULL;

    for (; !next && resource; resource = ovnha_resource_parent(resource)) {
        next = first_resource(resource->next);
    }
    return next;
}

const xmlNode *ovnha_resource_find(const xmlNode *section, const char *id)
{
    if (!id) {
        return NULL;
    }
    const xmlNode *resource = ovnha_xml_indexed(section, id);

    if (resource && is_resource(resource)) {
        return resource;
    }
    resource = ovnha_resource_next(section, NULL);
    while (resource && !ovnha_xml_attribute_is(resource, "id", id)) {
        resource = ovnha_resource_next(section, resource);
    }
    return resource;
}

const xmlNode *ovnha_resource_top(const xmlNode *resource)
{
    while (ovnha_resource_parent(resource)) {
        resource = resource->parent;
    }
    return resource;
}

const xmlNode *ovnha_resource_bundle(const xmlNode *resource)
{
    const xmlNode *top = ovnha_resource_top(resource);

    return top && ovnha_xml_is(top, "bundle") ? top : NULL;
}

const xmlNode *ovnha_resource_template(const xmlNode *resource)
{
    const char *id = ovnha_xml_get(resource, "template");

    return id[0] ? ovnha_xml_child_by_id(ovnha_resource_top(resource)->parent, "template",
                                         id)
                 : NULL;
}

const xmlNode *ovnha_resource_agent(const xmlNode *resource)
{
    const xmlNode *template = ovnha_resource_template(resource);

    return template ? template : resource;
}

bool ovnha_resource_has_agent(const xmlNode *resource, const char *provider,
                              const char *type)
{
    const xmlNode *agent = ovnha_resource_agent(resource);

    return ovnha_xml_attribute_is(agent, "provider", provider) &&
           ovnha_xml_attribute_is(agent, "type", type);
}

const xmlNode *ovnha_bundle_runtime(const xmlNode *bundle)
{
    static const char *const kinds[] = {"podman", "docker", "rkt"};
    const xmlNode *runtime = NULL;

    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0] && !runtime; i++) {
        runtime = ovnha_xml_child(bundle, kinds[i]);
    }
    return runtime;
}

const char *ovnha_bundle_replicas(const xmlNode *bundle)
{
    static const char *const names[] = {"replicas", "promoted-max", "masters"};

    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        const char *count = ovnha_xml_get(ovnha_bundle_runtime(bundle), names[i]);

        if (count[0] && !(count[0] == '0' && !count[1])) {
            return count;
        }
    }
    return "1";
}
