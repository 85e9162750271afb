/* SPDX-License-Identifier: Apache-2.0 */
/* The configuration: `cibadmin --query`. */

#include <string.h>

#include <ovnha/role.h>

#include "cluster_parts.h"

/* Of all sets of that kind; what is said first counts. */
static void read_pairs(struct ovnha_cli_pairs *pairs, const xmlNode *from,
                       const char *kind)
{
    for (const xmlNode *set = ovnha_xml_child(from, kind); set;
         set = ovnha_cli_next(set)) {
        for (const xmlNode *one = ovnha_xml_child(set, "nvpair"); one;
             one = ovnha_cli_next(one)) {
            const char *name = ovnha_xml_get(one, "name");

            if (!ovnha_cli_pairs_get(pairs, name)) {
                *OVNHA_CLI_ADD(pairs->pair, pairs->n) =
                    (struct ovnha_cli_pair){name, ovnha_xml_get(one, "value")};
            }
        }
    }
}

/*
 * Resources.
 */

/* What a role comes to when Pacemaker compares operations with those of a template. */
static const char *role_of(const struct ovnha_cli_op *op)
{
    return strcmp(op->role, "Started") == 0 || strcmp(op->role, "Unpromoted") == 0
               ? ""
               : op->role;
}

/* Whether the newest operation is one that the first `n_own` have another one for: of the
 * same name and role, whatever the intervals are. */
static bool is_overridden(const struct ovnha_cli_resource *resource, size_t n_own)
{
    const struct ovnha_cli_op *newest = &resource->op[resource->n_ops - 1];

    for (size_t i = 0; i < n_own; i++) {
        if (strcmp(resource->op[i].name, newest->name) == 0 &&
            strcmp(role_of(&resource->op[i]), role_of(newest)) == 0) {
            return true;
        }
    }
    return false;
}

/* A primitive's own words; then its template's, where it has none of its own. */
static void read_words(struct ovnha_cli_resource *resource, const xmlNode *node)
{
    const size_t n_own = resource->n_ops;

    read_pairs(&resource->params, node, "instance_attributes");
    read_pairs(&resource->meta, node, "meta_attributes");
    for (const xmlNode *one = ovnha_xml_child(ovnha_xml_child(node, "operations"), "op");
         one; one = ovnha_cli_next(one)) {
        struct ovnha_cli_op *op = OVNHA_CLI_ADD(resource->op, resource->n_ops);

        *op = (struct ovnha_cli_op){.id = ovnha_xml_get(one, "id"),
                                    .name = ovnha_xml_get(one, "name"),
                                    .role = ovnha_role_word(ovnha_xml_get(one, "role")),
                                    .interval = ovnha_xml_get(one, "interval"),
                                    .timeout = ovnha_xml_get(one, "timeout"),
                                    .on_fail = ovnha_xml_get(one, "on-fail"),
                                    .enabled = ovnha_xml_get(one, "enabled")};
        op->interval_ms = op->interval[0] ? ovnha_cli_msec(op->interval) : 0;
        op->timeout_ms = ovnha_cli_msec(op->timeout);
        resource->n_ops -= is_overridden(resource, n_own);
    }
}

/* A bundle says at its kind of containers how many there are: one, unless it says more.
 */
static const char *count_replicas(const xmlNode *bundle)
{
    const xmlNode *runtime = ovnha_cli_bundle_runtime(bundle);
    const char *replicas = ovnha_xml_get(runtime, "replicas");

    replicas = replicas[0] ? replicas : ovnha_xml_get(runtime, "promoted-max");
    return replicas[0] ? replicas : "1";
}

struct place {
    const xmlNode *top, *group;
    const xmlNode *all; /* the section, with templates */
};

static void read_primitive(struct ovnha_cli_cluster *cluster, const xmlNode *node,
                           const struct place *place)
{
    const char *name = ovnha_xml_get(node, "template");
    const xmlNode *template = name[0] ? ovnha_xml_child(place->all, "template") : NULL;
    struct ovnha_cli_resource *resource =
        OVNHA_CLI_ADD(cluster->resource, cluster->n_resources);

    while (template && strcmp(ovnha_xml_get(template, "id"), name) != 0) {
        template = ovnha_cli_next(template);
    }
    const xmlNode *kind = template ? template : node;

    resource->id = ovnha_xml_get(node, "id");
    resource->top = ovnha_xml_get(place->top, "id");
    resource->top_kind = place->top ? (const char *)place->top->name : "";
    resource->group = ovnha_xml_get(place->group, "id");
    resource->class = ovnha_xml_get(kind, "class");
    resource->provider = ovnha_xml_get(kind, "provider");
    resource->type = ovnha_xml_get(kind, "type");
    read_words(resource, node);
    if (template) {
        read_words(resource, template);
    }
    read_pairs(&resource->top_meta, place->top, "meta_attributes");
    if (strcmp(resource->top_kind, "bundle") == 0) {
        *OVNHA_CLI_ADD(resource->top_meta.pair, resource->top_meta.n) =
            (struct ovnha_cli_pair){"clone-max", count_replicas(place->top)};
    }
    resource->managed = true;
}

static void read_resources(struct ovnha_cli_cluster *cluster, const xmlNode *from,
                           const struct place *place)
{
    for (const xmlNode *node = from ? from->children : NULL; node; node = node->next) {
        struct place in = *place;

        if (ovnha_xml_is(node, "primitive")) {
            read_primitive(cluster, node, place);
        } else if (ovnha_xml_is(node, "clone") || ovnha_xml_is(node, "master") ||
                   ovnha_xml_is(node, "group") || ovnha_xml_is(node, "bundle")) {
            in.top = in.top ? in.top : node;
            in.group = ovnha_xml_is(node, "group") ? node : in.group;
            read_resources(cluster, node, &in);
        }
    }
}

/*
 * Location constraints.
 */

static void read_rule(struct ovnha_cli_location *location, const xmlNode *rule)
{
    const char *role = ovnha_xml_get(rule, "role");

    location->rule = ovnha_xml_get(rule, "id");
    location->score = ovnha_xml_get(rule, "score");
    location->role = role[0] ? ovnha_role_word(role) : location->role;
    for (const xmlNode *node = rule->children; node; node = node->next) {
        if (ovnha_xml_is(node, "date_expression")) {
            location->expires = ovnha_xml_get(node, "end");
            location->conditional = location->conditional || !location->expires[0];
        } else if (ovnha_xml_is(node, "expression") && !location->node[0] &&
                   strcmp(ovnha_xml_get(node, "attribute"), "#uname") == 0 &&
                   strcmp(ovnha_xml_get(node, "operation"), "eq") == 0) {
            location->node = ovnha_xml_get(node, "value");
        } else if (node->type == XML_ELEMENT_NODE) {
            location->conditional = true;
        }
    }
}

static void read_location(struct ovnha_cli_cluster *cluster, const xmlNode *node,
                          const char *resource)
{
    const xmlNode *rule = ovnha_xml_child(node, "rule");

    do {
        struct ovnha_cli_location *location =
            OVNHA_CLI_ADD(cluster->location, cluster->n_locations);

        *location = (struct ovnha_cli_location){
            .id = ovnha_xml_get(node, "id"),
            .rule = "",
            .resource = resource,
            .node = ovnha_xml_get(node, "node"),
            .role = ovnha_role_word(ovnha_xml_get(node, "role")),
            .score = ovnha_xml_get(node, "score"),
            .expires = "",
        };
        if (rule) {
            read_rule(location, rule);
            rule = ovnha_cli_next(rule);
        }
    } while (rule);
}

/*
 * Colocations and orders.
 */

/* One resource of a set, or one of the two of a plain constraint. */
struct end {
    const char *resource, *role, *action;
};

typedef void add_pair(struct ovnha_cli_cluster *cluster, const xmlNode *node,
                      const struct end *one, const struct end *other);

static void add_colocation(struct ovnha_cli_cluster *cluster, const xmlNode *node,
                           const struct end *one, const struct end *with)
{
    *OVNHA_CLI_ADD(cluster->colocation, cluster->n_colocations) =
        (struct ovnha_cli_colocation){.id = ovnha_xml_get(node, "id"),
                                      .resource = one->resource,
                                      .role = ovnha_role_word(one->role),
                                      .with = with->resource,
                                      .with_role = ovnha_role_word(with->role),
                                      .score = ovnha_xml_get(node, "score")};
}

static void add_order(struct ovnha_cli_cluster *cluster, const xmlNode *node,
                      const struct end *first, const struct end *then)
{
    const char *kind = ovnha_xml_get(node, "kind");
    const bool is_optional = strcmp(ovnha_xml_get(node, "score"), "0") == 0;

    *OVNHA_CLI_ADD(cluster->order, cluster->n_orders) =
        (struct ovnha_cli_order){.id = ovnha_xml_get(node, "id"),
                                 .first = first->resource,
                                 .first_action = first->action,
                                 .then = then->resource,
                                 .kind = kind[0]       ? kind
                                         : is_optional ? "Optional"
                                                       : "Mandatory"};
}

/* Every resource of a set with every one of a later set; those of one set are not told
 * apart from each other here. */
static void read_two_sets(struct ovnha_cli_cluster *cluster, const xmlNode *node,
                          const xmlNode *set, const xmlNode *later, add_pair *add)
{
    for (const xmlNode *a = ovnha_xml_child(set, "resource_ref"); a;
         a = ovnha_cli_next(a)) {
        for (const xmlNode *b = ovnha_xml_child(later, "resource_ref"); b;
             b = ovnha_cli_next(b)) {
            add(cluster, node,
                &(struct end){ovnha_xml_get(a, "id"), ovnha_xml_get(set, "role"),
                              ovnha_xml_get(set, "action")},
                &(struct end){ovnha_xml_get(b, "id"), ovnha_xml_get(later, "role"),
                              ovnha_xml_get(later, "action")});
        }
    }
}

/* `one` and `other` are what a constraint without sets says. */
static void read_pair(struct ovnha_cli_cluster *cluster, const xmlNode *node,
                      const struct end *one, const struct end *other, add_pair *add)
{
    if (one->resource[0]) {
        add(cluster, node, one, other);
        return;
    }
    for (const xmlNode *set = ovnha_xml_child(node, "resource_set"); set;
         set = ovnha_cli_next(set)) {
        for (const xmlNode *later = ovnha_cli_next(set); later;
             later = ovnha_cli_next(later)) {
            read_two_sets(cluster, node, set, later, add);
        }
    }
}

static void read_constraints(struct ovnha_cli_cluster *cluster, const xmlNode *section)
{
    for (const xmlNode *node = section ? section->children : NULL; node;
         node = node->next) {
        if (ovnha_xml_is(node, "rsc_location")) {
            const xmlNode *set = ovnha_xml_child(node, "resource_set");

            if (!set) {
                read_location(cluster, node, ovnha_xml_get(node, "rsc"));
            }
            for (const xmlNode *one = ovnha_xml_child(set, "resource_ref"); one;
                 one = ovnha_cli_next(one)) {
                read_location(cluster, node, ovnha_xml_get(one, "id"));
            }
        } else if (ovnha_xml_is(node, "rsc_colocation")) {
            read_pair(cluster, node,
                      &(struct end){ovnha_xml_get(node, "rsc"),
                                    ovnha_xml_get(node, "rsc-role"), ""},
                      &(struct end){ovnha_xml_get(node, "with-rsc"),
                                    ovnha_xml_get(node, "with-rsc-role"), ""},
                      add_colocation);
        } else if (ovnha_xml_is(node, "rsc_order")) {
            read_pair(cluster, node,
                      &(struct end){ovnha_xml_get(node, "first"), "",
                                    ovnha_xml_get(node, "first-action")},
                      &(struct end){ovnha_xml_get(node, "then"), "", ""}, add_order);
        }
    }
}

void ovnha_cli_read_cib(const xmlNode *cib, struct ovnha_cli_cluster *cluster)
{
    const xmlNode *configuration = ovnha_xml_find(cib, "configuration");
    const xmlNode *resources = ovnha_xml_child(configuration, "resources");

    cluster->schema = ovnha_xml_get(cib, "validate-with");
    read_pairs(&cluster->properties, ovnha_xml_child(configuration, "crm_config"),
               "cluster_property_set");
    read_pairs(&cluster->rsc_defaults, ovnha_xml_child(configuration, "rsc_defaults"),
               "meta_attributes");
    read_pairs(&cluster->op_defaults, ovnha_xml_child(configuration, "op_defaults"),
               "meta_attributes");
    read_resources(cluster, resources, &(struct place){.all = resources});
    read_constraints(cluster, ovnha_xml_child(configuration, "constraints"));
}
