/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the resources, nodes and scores to which constraints apply. */
#include "constraints.h"

#include <string.h>

#include <crm_config.h>
#include <glib.h>

#include <ovnha/role.h>

#include "resources.h"
#include "rule.h"
#include "xml.h"

/* %0 to %9. */
#define SUBMATCHES 10

bool ovnha_constraint_is_alive(const struct ovnha_config *config,
                               const xmlNode *constraint)
{
    return ovnha_rule_test_any(ovnha_xml_child(constraint, "lifetime"),
                               &(struct ovnha_rule_input){.now = config->now}) ==
           OVNHA_YES;
}

static bool is_or_derives_from(const xmlNode *resource, const char *id)
{
    return ovnha_xml_attribute_is(resource, "id", id) ||
           ovnha_xml_attribute_is(resource, "template", id);
}

bool ovnha_constraint_names(const struct ovnha_config *config, const char *id,
                            const xmlNode *resource)
{
    const xmlNode *tag = ovnha_xml_child_by_id(config->tags, "tag", id);

    for (const xmlNode *one = ovnha_xml_child(tag, "obj_ref"); one;
         one = ovnha_xml_next(one)) {
        if (is_or_derives_from(resource, ovnha_xml_get(one, "id"))) {
            return true;
        }
    }
    return is_or_derives_from(resource, id);
}

/*
 * Locations.
 */

struct walk {
    const struct ovnha_config *config;
    ovnha_location_visitor *visit;
    void *aux;
    const xmlNode *constraint, *resource;
    struct ovnha_rule_input input;
};

/* An instance is unpromoted before it is promoted, so that role stands for all. */
static const char *role_in_force(const char *role)
{
    const char *word = ovnha_role_word(role);

    return strcmp(word, OVNHA_WORD_STARTED) == 0 ||
                   strcmp(word, OVNHA_WORD_UNPROMOTED) == 0
               ? ""
               : word;
}

/* The roles of a bundle's instances are on its guests, and its containers on the hosts.
 */
static bool is_in_reach(const struct ovnha_location *location,
                        const struct ovnha_config_node *node)
{
    const xmlNode *bundle = ovnha_resource_bundle(location->resource);
    const bool of_instance =
        location->resource != bundle || strcmp(location->role, OVNHA_WORD_PROMOTED) == 0;

    return node->bundle == (of_instance ? bundle : NULL);
}

/* NULL if the rule does not apply.  Pacemaker 2 bans a node that lacks the attribute, and
 * Pacemaker 3 skips it.  A guest may get the attribute from its host, which is not known.
 */
static const char *score_on(const xmlNode *rule, const struct ovnha_config_node *node)
{
    const char *attribute = ovnha_xml_get(rule, "score-attribute");

    if (!attribute[0]) {
        return ovnha_xml_get(rule, "score");
    }
    const char *score = ovnha_nvpairs_get(&node->attributes, attribute).text;

    return !score && !node->bundle && g_str_has_prefix(PACEMAKER_VERSION, "2.")
               ? "-INFINITY"
               : score;
}

static bool passes_on(const struct walk *walk, const xmlNode *rule,
                      const struct ovnha_config_node *node)
{
    struct ovnha_query query = {
        .scope = OVNHA_SCOPE_PARAMETERS, .resource = walk->resource, .node = node->name};
    struct ovnha_nvpairs params = ovnha_config_values(walk->config, &query);
    struct ovnha_rule_input input = walk->input;

    input.node = &node->attributes;
    input.params = &params;
    const bool passes = ovnha_rule_test(rule, &input) == OVNHA_YES;

    ovnha_nvpairs_free(&params);
    return passes;
}

/* Pacemaker takes the role from the rule, and ignores that of the constraint. */
static void visit_rule(const struct walk *walk, const xmlNode *rule)
{
    const struct ovnha_config *config = walk->config;
    const bool is_alive = ovnha_constraint_is_alive(config, walk->constraint);
    struct ovnha_location_score *scores = g_malloc_n(config->n_nodes + 1, sizeof *scores);
    struct ovnha_location location = {.constraint = walk->constraint,
                                      .rule = rule,
                                      .resource = walk->resource,
                                      .role = role_in_force(ovnha_xml_get(rule, "role")),
                                      .score = scores};

    for (size_t i = 0; is_alive && i < config->n_nodes; i++) {
        const struct ovnha_config_node *node = &config->node[i];
        const char *score = score_on(rule, node);

        if (score && is_in_reach(&location, node) && passes_on(walk, rule, node)) {
            scores[location.n_scores++] =
                (struct ovnha_location_score){node->name, score};
        }
    }
    walk->visit(&location, walk->aux);
    g_free(scores);
}

/* The scheduler copies a constraint to expand a tag or a template in it. */
static bool is_copied(const struct ovnha_config *config, const xmlNode *element)
{
    const char *id =
        ovnha_xml_get(element, ovnha_xml_is(element, "resource_ref") ? "id" : "rsc");
    bool copied = id[0] && !ovnha_resource_find(config->resources, id);

    for (const xmlNode *one = element->children; one && !copied; one = one->next) {
        copied = is_copied(config, one);
    }
    return copied;
}

static void visit_rules(const struct walk *walk)
{
    const struct ovnha_query query = {.scope = OVNHA_SCOPE_META,
                                      .resource = walk->resource};
    struct ovnha_nvpairs meta = ovnha_config_values(walk->config, &query);
    struct walk with_meta = *walk;

    with_meta.input.meta = &meta;
    for (const xmlNode *one = ovnha_xml_child(walk->constraint, "rule"); one;
         one = ovnha_xml_next(one)) {
        const xmlNode *rule = ovnha_xml_resolve(one);

        with_meta.input.copied[0] =
            rule == one && is_copied(walk->config, walk->constraint) ? walk->constraint
                                                                     : NULL;
        if (rule) {
            visit_rule(&with_meta, rule);
        }
    }
    ovnha_nvpairs_free(&meta);
}

static const char *get_of_set(const xmlNode *set, const xmlNode *constraint,
                              const char *attribute)
{
    const char *value = ovnha_xml_get(set, attribute);

    return value[0] ? value : ovnha_xml_get(constraint, attribute);
}

/* `set` is the resource set that names the resource, or NULL. */
static void visit_resource(const struct walk *walk, const xmlNode *set)
{
    const char *name = ovnha_xml_get(walk->constraint, "node");
    const struct ovnha_config_node *node = ovnha_config_node(walk->config, name);
    const struct ovnha_location_score score = {
        node ? node->name : name, get_of_set(set, walk->constraint, "score")};
    const struct ovnha_location location = {
        .constraint = walk->constraint,
        .resource = walk->resource,
        .role = role_in_force(get_of_set(set, walk->constraint, "role")),
        .n_scores = ovnha_constraint_is_alive(walk->config, walk->constraint),
        .score = &score};

    if (name[0]) {
        walk->visit(&location, walk->aux);
    } else {
        visit_rules(walk);
    }
}

/* A pattern selects only top-level resources.  A leading "!" inverts it. */
static void visit_if_matched(struct walk walk, const char *pattern)
{
    const char *id = ovnha_xml_get(walk.resource, "id");
    const bool is_inverted = pattern[0] == '!';
    regmatch_t submatches[SUBMATCHES];
    regex_t regex;

    if (ovnha_resource_parent(walk.resource) ||
        regcomp(&regex, pattern + is_inverted, REG_EXTENDED) != 0) {
        return;
    }
    const bool matches = regexec(&regex, id, SUBMATCHES, submatches, 0) == 0;

    regfree(&regex);
    if (matches) {
        walk.input.matched = id;
        walk.input.submatches = submatches;
        walk.input.n_submatches = SUBMATCHES;
    }
    if (matches != is_inverted) {
        visit_resource(&walk, NULL);
    }
}

static bool set_names(const struct walk *walk, const xmlNode *set)
{
    for (const xmlNode *one = ovnha_xml_child(set, "resource_ref"); one;
         one = ovnha_xml_next(one)) {
        if (ovnha_constraint_names(walk->config, ovnha_xml_get(one, "id"),
                                   walk->resource)) {
            return true;
        }
    }
    return false;
}

static void visit_if_named(const struct walk *walk)
{
    const char *id = ovnha_xml_get(walk->constraint, "rsc");
    const char *pattern = ovnha_xml_get(walk->constraint, "rsc-pattern");

    if (id[0] && ovnha_constraint_names(walk->config, id, walk->resource)) {
        visit_resource(walk, NULL);
    } else if (pattern[0]) {
        visit_if_matched(*walk, pattern);
    }
    for (const xmlNode *one = ovnha_xml_child(walk->constraint, "resource_set"); one;
         one = ovnha_xml_next(one)) {
        const xmlNode *set = ovnha_xml_resolve(one);

        if (set_names(walk, set)) {
            visit_resource(walk, set);
        }
    }
}

void ovnha_locations_visit(const struct ovnha_config *config, const xmlNode *primitive,
                           ovnha_location_visitor *visit, void *aux)
{
    struct walk walk = {
        .config = config, .visit = visit, .aux = aux, .input = {.now = config->now}};

    for (walk.constraint = ovnha_xml_child(config->constraints, "rsc_location");
         walk.constraint; walk.constraint = ovnha_xml_next(walk.constraint)) {
        for (walk.resource = primitive; walk.resource;
             walk.resource = ovnha_resource_parent(walk.resource)) {
            visit_if_named(&walk);
        }
    }
}

const char *ovnha_location_id(const struct ovnha_config *config, const char *id)
{
    const xmlNode *rule = ovnha_xml_indexed(config->constraints, id);

    if (rule && ovnha_xml_is(rule->parent, "rsc_location")) {
        return ovnha_xml_get(rule->parent, "id");
    }
    return id;
}
