/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the resources through which clients reach the active node. */
#include "address.h"

#include <string.h>
#include <strings.h>

#include <ovnha/endpoint.h>
#include <ovnha/role.h>

#include "agent/base/scalar.h"
#include "constraints.h"
#include "managed.h"
#include "resources.h"
#include "xml.h"

bool ovnha_address_equal(const char *a, const char *b)
{
    char first[OVNHA_ADDR_SIZE], second[OVNHA_ADDR_SIZE];
    enum ovnha_family family;

    return ovnha_addr_parse(a, first, &family, NULL) == OVNHA_OK &&
           ovnha_addr_parse(b, second, &family, NULL) == OVNHA_OK &&
           strcmp(first, second) == 0;
}

/* One side of a colocation: a top-level resource, in any role or only when promoted. */
struct side {
    const struct ovnha_config *config;
    const xmlNode *top;
    bool is_promoted;
};

/* A group stays together, so a constraint on one member counts for all. */
static bool is_side(const struct side *side, const char *id, const char *role)
{
    if (side->is_promoted && strcmp(ovnha_role_word(role), OVNHA_WORD_PROMOTED) != 0) {
        return false;
    }
    for (const xmlNode *one = side->top; id[0] && ovnha_resource_top(one) == side->top;
         one = ovnha_resource_next(side->config->resources, one)) {
        if (ovnha_constraint_names(side->config, id, one)) {
            return true;
        }
    }
    return false;
}

static bool has_side(const xmlNode *colocation, const struct side *side)
{
    for (const xmlNode *one = ovnha_xml_child(colocation, "resource_set"); one;
         one = ovnha_xml_next(one)) {
        const xmlNode *set = ovnha_xml_resolve(one);

        for (const xmlNode *member = ovnha_xml_child(set, "resource_ref"); member;
             member = ovnha_xml_next(member)) {
            if (is_side(side, ovnha_xml_get(member, "id"), ovnha_xml_get(set, "role"))) {
                return true;
            }
        }
    }
    return is_side(side, ovnha_xml_get(colocation, "rsc"),
                   ovnha_xml_get(colocation, "rsc-role")) ||
           is_side(side, ovnha_xml_get(colocation, "with-rsc"),
                   ovnha_xml_get(colocation, "with-rsc-role"));
}

static bool is_colocated(const struct ovnha_config *config, const xmlNode *resource,
                         const xmlNode *db)
{
    const struct side address = {config, ovnha_resource_top(resource), false};
    const struct side role = {config, ovnha_resource_top(db), true};

    for (const xmlNode *one = ovnha_xml_child(config->constraints, "rsc_colocation"); one;
         one = ovnha_xml_next(one)) {
        if (ovnha_parse_score(ovnha_xml_get(one, "score")) > 0 &&
            has_side(one, &address) && has_side(one, &role)) {
            return true;
        }
    }
    return false;
}

static const char *parameter(const struct ovnha_config *config, const xmlNode *resource,
                             const char *node, const char *name)
{
    const struct ovnha_query query = {
        .scope = OVNHA_SCOPE_PARAMETERS, .resource = resource, .node = node};
    const char *text = ovnha_config_value(config, &query, name).text;

    return text ? text : "";
}

bool ovnha_address_must_follow(const struct ovnha_config *config, const xmlNode *resource,
                               const xmlNode *db, const char *node, bool is_running)
{
    const char *ip = parameter(config, resource, node, "ip");

    if (!ovnha_xml_is(resource, "primitive") || !ip[0]) {
        return false;
    }
    return (ovnha_boolean_or(parameter(config, db, node, "listen_on_master_ip_only"),
                             true) &&
            ovnha_address_equal(ip, parameter(config, db, node, "master_ip"))) ||
           (is_running && is_colocated(config, resource, db));
}

static bool is_single_address(const xmlNode *resource)
{
    const char *type = ovnha_xml_get(ovnha_resource_agent(resource), "type");

    if (strcmp(type, "IPaddr2") != 0 && strcmp(type, "IPaddr") != 0) {
        return false;
    }
    const xmlNode *top = ovnha_resource_top(resource);

    return top == resource || ovnha_xml_is(top, "group");
}

const xmlNode *ovnha_address_find(const struct ovnha_config *config, const char *db,
                                  const char *node)
{
    const xmlNode *primitive = ovnha_resource_find(config->resources, db);

    if (!primitive) {
        return nullptr;
    }
    const char *wanted = parameter(config, primitive, node, "master_ip");

    for (const xmlNode *one = ovnha_resource_next(config->resources, nullptr); one;
         one = ovnha_resource_next(config->resources, one)) {
        if (is_single_address(one) &&
            ovnha_address_equal(parameter(config, one, node, "ip"), wanted)) {
            return one;
        }
    }
    return nullptr;
}

bool ovnha_address_needs_quorum(const struct ovnha_config *config, const xmlNode *address,
                                const char *node)
{
    const char *requires = ovnha_config_meta(config, address, "requires");

    if (requires && strcasecmp(requires, "nothing") == 0) {
        return false;
    }
    return ovnha_managed_in_cib(config, ovnha_xml_get(address, "id"), node);
}
