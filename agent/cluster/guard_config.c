/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the nodes on which the CIB makes a resource guarded. */
#include "guard_config.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "agent/base/param_types.h"
#include "agent/base/xml.h"
#include "bundle.h"

/* References between rules can form a loop. */
#define RULE_DEPTH_MAX 16

struct subject {
    const xmlNode *cib;
    const xmlNode *node; /* in the nodes section */
};

/* The first element in the subtree with that name and attribute value. */
static const xmlNode *find(const xmlNode *from, const char *name, const char *attribute,
                           const char *value)
{
    for (const xmlNode *one = from ? from->children : NULL; one; one = one->next) {
        const xmlNode *found =
            ovnha_xml_is(one, name) && ovnha_xml_attribute_is(one, attribute, value)
                ? one
                : find(one, name, attribute, value);

        if (found) {
            return found;
        }
    }
    return NULL;
}

static const xmlNode *resolve(const xmlNode *cib, const xmlNode *element)
{
    const char *id = ovnha_xml_get(element, "id-ref");

    return id[0] ? find(cib, (const char *)element->name, "id", id) : element;
}

/*
 * Rules.
 */

static enum ovnha_tristate truth(bool value)
{
    return value ? OVNHA_YES : OVNHA_NO;
}

/* NULL if it is not defined. */
static const char *node_attribute(const struct subject *subject, const char *name)
{
    const char *id = ovnha_xml_get(subject->node, "id");
    const xmlNode *state = find(subject->cib, "transient_attributes", "id", id);
    const xmlNode *pair = find(state, "nvpair", "name", name);

    if (strcmp(name, "#uname") == 0 || strcmp(name, "#id") == 0) {
        return ovnha_xml_get(subject->node, name + 1);
    }
    if (strcmp(name, "#kind") == 0) {
        return "cluster";
    }
    pair = pair ? pair : find(subject->node, "nvpair", "name", name);
    return pair ? ovnha_xml_get(pair, "value") : NULL;
}

static enum ovnha_tristate test_expression(const struct subject *subject,
                                           const xmlNode *expression)
{
    const char *name = ovnha_xml_get(expression, "attribute");
    const char *operation = ovnha_xml_get(expression, "operation");
    const char *type = ovnha_xml_get(expression, "type");
    const char *source = ovnha_xml_get(expression, "value-source");
    const char *value = node_attribute(subject, name);
    const bool is_equal =
        value && strcasecmp(value, ovnha_xml_get(expression, "value")) == 0;

    if (name[0] == '#' && !value) {
        return OVNHA_UNKNOWN;
    }
    if (strcmp(operation, "defined") == 0 || strcmp(operation, "not_defined") == 0) {
        return truth((value != NULL) == (operation[0] == 'd'));
    }
    if ((type[0] && strcmp(type, "string") != 0) ||
        (source[0] && strcmp(source, "literal") != 0) ||
        (strcmp(operation, "eq") != 0 && strcmp(operation, "ne") != 0)) {
        return OVNHA_UNKNOWN;
    }
    return truth(is_equal == (operation[0] == 'e'));
}

static enum ovnha_tristate test_rule(const struct subject *subject, const xmlNode *rule,
                                     int depth)
{
    rule = resolve(subject->cib, rule);
    if (!rule || depth > RULE_DEPTH_MAX) {
        return OVNHA_UNKNOWN;
    }
    const bool is_or = ovnha_xml_attribute_is(rule, "boolean-op", "or");
    enum ovnha_tristate result = truth(!is_or);

    for (const xmlNode *one = rule->children; one; one = one->next) {
        if (one->type != XML_ELEMENT_NODE) {
            continue;
        }
        const enum ovnha_tristate part =
            ovnha_xml_is(one, "rule")         ? test_rule(subject, one, depth + 1)
            : ovnha_xml_is(one, "expression") ? test_expression(subject, one)
                                              : OVNHA_UNKNOWN;

        if (part == truth(is_or)) {
            return part;
        }
        result = part == OVNHA_UNKNOWN ? part : result;
    }
    return result;
}

/*
 * The parameter.
 */

static const xmlNode *find_setting(const xmlNode *cib, const xmlNode *set)
{
    for (const xmlNode *one = set ? set->children : NULL; one; one = one->next) {
        const xmlNode *pair = ovnha_xml_is(one, "nvpair") ? resolve(cib, one) : NULL;

        if (pair && ovnha_xml_attribute_is(pair, "name", "guard")) {
            return pair;
        }
    }
    return NULL;
}

static long score_of(const xmlNode *set)
{
    const char *score = ovnha_xml_get(set, "score");

    if (strstr(score, "INFINITY")) {
        return score[0] == '-' ? -INT_MAX : INT_MAX;
    }
    return strtol(score, NULL, 10);
}

/* The setting that wins so far: by the score of its set, then by document order. */
struct choice {
    const xmlNode *pair; /* NULL: none */
    long score;
    bool is_certain;
};

static void choose_in(const struct subject *subject, const xmlNode *owner,
                      struct choice *choice)
{
    for (const xmlNode *one = owner ? owner->children : NULL; one; one = one->next) {
        const xmlNode *set =
            ovnha_xml_is(one, "instance_attributes") ? resolve(subject->cib, one) : NULL;
        const xmlNode *pair = find_setting(subject->cib, set);

        if (!pair || (choice->pair && score_of(set) <= choice->score)) {
            continue;
        }
        const xmlNode *rule = ovnha_xml_child(set, "rule");
        const enum ovnha_tristate applies =
            rule ? test_rule(subject, rule, 0) : OVNHA_YES;

        if (applies != OVNHA_NO) {
            *choice = (struct choice){pair, score_of(set), applies == OVNHA_YES};
        }
    }
}

/* A primitive inherits from its template, and then from its group and clone. */
static enum ovnha_tristate read_guard(const struct subject *subject,
                                      const xmlNode *primitive,
                                      struct ovnha_guard_config *config)
{
    const char *template = ovnha_xml_get(primitive, "template");
    struct choice choice = {.pair = NULL};
    bool guard = true;

    choose_in(subject, primitive, &choice);
    choose_in(subject, find(subject->cib, "template", "id", template), &choice);
    for (const xmlNode *owner = primitive->parent; owner && !choice.pair;
         owner = owner->parent) {
        choose_in(subject, owner, &choice);
    }
    if (!choice.pair) {
        return OVNHA_YES;
    }
    (void)ovnha_param_parse_value(OVNHA_PARAM_BOOLEAN,
                                  ovnha_xml_get(choice.pair, "value"), &guard);
    if (!guard) {
        config->setting_id = ovnha_xml_get(choice.pair, "id");
    }
    return choice.is_certain ? truth(guard) : OVNHA_UNKNOWN;
}

/*
 * Nodes.
 */

static void add_node(struct ovnha_guard_config *config, struct ovnha_guard_node node)
{
    if (node.name[0] && config->n < OVNHA_GUARD_NODES_MAX) {
        config->node[config->n++] = node;
    }
}

/* The containers of a bundle are nodes too, but run only that bundle's resource. */
static void add_remote_nodes(const xmlNode *from, struct ovnha_guard_config *config)
{
    for (const xmlNode *one = from ? from->children : NULL; one; one = one->next) {
        struct ovnha_guard_node node = {.is_remote = true, .guarded = OVNHA_NO};

        if (!ovnha_xml_is(one, "primitive")) {
            add_remote_nodes(one, config);
            continue;
        }
        node.name =
            ovnha_xml_attribute_is(one, "provider", "pacemaker") &&
                    ovnha_xml_attribute_is(one, "type", "remote")
                ? ovnha_xml_get(one, "id")
                : ovnha_xml_get(find(one, "nvpair", "name", "remote-node"), "value");
        add_node(config, node);
    }
}

void ovnha_guard_config_read(const xmlNode *cib, const char *resource,
                             struct ovnha_guard_config *config)
{
    const xmlNode *configuration = ovnha_xml_find(cib, "configuration");
    const xmlNode *resources = ovnha_xml_child(configuration, "resources");
    const xmlNode *nodes = ovnha_xml_child(configuration, "nodes");
    const xmlNode *primitive = find(resources, "primitive", "id", resource);
    char record[OVNHA_NODE_SIZE + 16];

    snprintf(record, sizeof record, "ovnha-%s-record", resource);
    *config = (struct ovnha_guard_config){
        .has_record = find(ovnha_xml_child(configuration, "crm_config"), "nvpair", "name",
                           record) != NULL,
        .setting_id = ""};
    const bool in_bundle = primitive && ovnha_xml_is(primitive->parent, "bundle");

    if (!primitive || (in_bundle && !ovnha_bundle_is_guarded(primitive))) {
        return;
    }
    for (const xmlNode *one = nodes ? nodes->children : NULL; one; one = one->next) {
        const struct subject subject = {cib, one};

        if (ovnha_xml_is(one, "node") && !ovnha_xml_attribute_is(one, "type", "remote") &&
            !ovnha_xml_attribute_is(one, "type", "ping")) {
            add_node(config, (struct ovnha_guard_node){
                                 .name = ovnha_xml_get(one, "uname"),
                                 .guarded = read_guard(&subject, primitive, config)});
        }
    }
    if (!in_bundle) {
        add_remote_nodes(resources, config);
    }
}
