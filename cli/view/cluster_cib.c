/* SPDX-License-Identifier: Apache-2.0 */
/* The configuration: `cibadmin --query`. */

#include <string.h>
#include <strings.h>

#include <ovnha/role.h>

#include "agent/cib/constraints.h"
#include "cluster_parts.h"
#include "own_constraint.h"

static const struct ovnha_config *config_of(const struct ovnha_cli_cluster *cluster)
{
    return &cluster->documents->config;
}

static struct ovnha_cli_pairs copy_pairs(const struct ovnha_nvpairs *values)
{
    struct ovnha_cli_pairs pairs = {0};

    for (size_t i = 0; i < values->n; i++) {
        if (!values->value[i].is_unknown) {
            *OVNHA_CLI_ADD(pairs.pair, pairs.n) =
                (struct ovnha_cli_pair){values->value[i].name, values->value[i].text};
        }
    }
    return pairs;
}

struct ovnha_cli_pairs ovnha_cli_query(const struct ovnha_cli_cluster *cluster,
                                       const struct ovnha_query *query)
{
    struct ovnha_nvpairs values = ovnha_config_values(config_of(cluster), query);
    const struct ovnha_cli_pairs pairs = copy_pairs(&values);

    ovnha_nvpairs_free(&values);
    return pairs;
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

static const char *read_op_value(const struct ovnha_cli_cluster *cluster,
                                 const struct ovnha_query *query, const char *name)
{
    const char *text = ovnha_config_value(config_of(cluster), query, name).text;

    return text ? text : "";
}

/* `owner` is the primitive, and then its template. */
static void read_ops(const struct ovnha_cli_cluster *cluster,
                     struct ovnha_cli_resource *resource, const xmlNode *primitive,
                     const xmlNode *owner)
{
    const xmlNode *ops = ovnha_xml_resolve(ovnha_xml_child(owner, "operations"));
    const size_t n_own = resource->n_ops;

    for (const xmlNode *one = ovnha_xml_child(ops, "op"); one;
         one = ovnha_xml_next(one)) {
        const char *interval = ovnha_xml_get(one, "interval");
        const struct ovnha_query query = {.scope = OVNHA_SCOPE_OPERATION,
                                          .resource = primitive,
                                          .operation = ovnha_xml_get(one, "name"),
                                          .interval_ms =
                                              interval[0] ? ovnha_cli_msec(interval) : 0,
                                          .op = one};

        *OVNHA_CLI_ADD(resource->op, resource->n_ops) =
            (struct ovnha_cli_op){.id = ovnha_xml_get(one, "id"),
                                  .name = query.operation,
                                  .role = ovnha_role_word(ovnha_xml_get(one, "role")),
                                  .interval = interval,
                                  .interval_ms = query.interval_ms,
                                  .timeout = read_op_value(cluster, &query, "timeout"),
                                  .on_fail = read_op_value(cluster, &query, "on-fail"),
                                  .enabled = ovnha_xml_get(one, "enabled")};
        resource->n_ops -= is_overridden(resource, n_own);
    }
}

const char *ovnha_cli_default_timeout(const struct ovnha_cli_cluster *cluster,
                                      const char *operation)
{
    const struct ovnha_query query = {
        .scope = OVNHA_SCOPE_OPERATION,
        .resource = ovnha_resource_find(config_of(cluster)->resources, cluster->db->id),
        .operation = operation};

    return read_op_value(cluster, &query, "timeout");
}

static struct ovnha_cli_pairs read_meta(const struct ovnha_cli_cluster *cluster,
                                        enum ovnha_scope scope, const xmlNode *resource)
{
    return ovnha_cli_query(cluster,
                           &(struct ovnha_query){.scope = scope, .resource = resource});
}

/* The number of instances counts as the parent's own, wherever it is set. */
static void read_top_meta(const struct ovnha_cli_cluster *cluster,
                          struct ovnha_cli_pairs *meta, const xmlNode *top)
{
    const char *count = ovnha_xml_is(top, "bundle")
                            ? ovnha_bundle_replicas(top)
                            : ovnha_config_meta(config_of(cluster), top, "clone-max");

    *meta = read_meta(cluster, OVNHA_SCOPE_OWN_META, top);
    if (count && !ovnha_cli_pairs_get(meta, "clone-max")) {
        *OVNHA_CLI_ADD(meta->pair, meta->n) = (struct ovnha_cli_pair){"clone-max", count};
    }
}

static void read_primitive(struct ovnha_cli_cluster *cluster, const xmlNode *primitive)
{
    const xmlNode *parent = ovnha_resource_parent(primitive);
    const xmlNode *top = ovnha_resource_top(parent);
    const xmlNode *agent = ovnha_resource_agent(primitive);
    struct ovnha_cli_resource *resource =
        OVNHA_CLI_ADD(cluster->resource, cluster->n_resources);

    *resource = (struct ovnha_cli_resource){
        .id = ovnha_xml_get(primitive, "id"),
        .top = ovnha_xml_get(top, "id"),
        .top_kind = top ? (const char *)top->name : "",
        .group =
            parent && ovnha_xml_is(parent, "group") ? ovnha_xml_get(parent, "id") : "",
        .class = ovnha_xml_get(agent, "class"),
        .provider = ovnha_xml_get(agent, "provider"),
        .type = ovnha_xml_get(agent, "type"),
        .meta = read_meta(cluster, OVNHA_SCOPE_OWN_META, primitive),
        .all_meta = read_meta(cluster, OVNHA_SCOPE_META, primitive),
        .managed = true,
    };
    ovnha_cli_index(cluster->documents->resources, resource->id, cluster->n_resources - 1);
    read_ops(cluster, resource, primitive, primitive);
    read_ops(cluster, resource, primitive, ovnha_resource_template(primitive));
    if (top) {
        read_top_meta(cluster, &resource->top_meta, top);
        resource->top_all_meta = read_meta(cluster, OVNHA_SCOPE_META, top);
    }
}

/*
 * Location constraints.
 */

static const char *node_named_by(const struct ovnha_location *location)
{
    for (const xmlNode *one = ovnha_xml_child(location->rule, "expression"); one;
         one = ovnha_xml_next(one)) {
        if (ovnha_xml_attribute_is(one, "attribute", "#uname") &&
            ovnha_xml_attribute_is(one, "operation", "eq")) {
            return ovnha_xml_get(one, "value");
        }
    }
    return ovnha_xml_get(location->constraint, "node");
}

static void add_location(const struct ovnha_location *location, void *aux)
{
    struct ovnha_cli_cluster *cluster = aux;
    const char *named = node_named_by(location);
    const size_t first = cluster->n_locations;
    struct ovnha_cli_location entry = {
        .id = ovnha_xml_get(location->constraint, "id"),
        .rule = ovnha_xml_get(location->rule, "id"),
        .resource = ovnha_xml_get(location->resource, "id"),
        .node = named,
        .role = location->role,
        .score = ovnha_xml_get(location->rule ? location->rule : location->constraint,
                               "score"),
        .expires =
            ovnha_xml_get(ovnha_xml_child(location->rule, "date_expression"), "end"),
        .inactive = named[0] || location->n_scores == 0,
    };

    if (ovnha_cli_own_command(cluster->db, entry.id)) {
        return;
    }
    *OVNHA_CLI_ADD(cluster->location, cluster->n_locations) = entry;
    entry.inactive = false;
    for (size_t i = 0; i < location->n_scores; i++) {
        entry.node = location->score[i].node;
        entry.score = location->score[i].score;
        if (strcasecmp(entry.node, named) == 0) {
            cluster->location[first] = entry;
        } else {
            *OVNHA_CLI_ADD(cluster->location, cluster->n_locations) = entry;
        }
    }
}

static void note_placement(const struct ovnha_cli_cluster *cluster,
                           const struct ovnha_cli_location *location)
{
    const long score = ovnha_cli_score(location->score);

    if (location->inactive || location->role[0]) {
        return;
    }
    if (score == -OVNHA_CLI_INFINITE) {
        g_hash_table_add(cluster->documents->forbidden, (char *)location->node);
    } else if (score >= 0) {
        g_hash_table_add(cluster->documents->allowed, (char *)location->node);
    }
}

void ovnha_cli_read_locations(struct ovnha_cli_cluster *cluster)
{
    const struct ovnha_config *config = config_of(cluster);

    ovnha_locations_visit(config, ovnha_resource_find(config->resources, cluster->db->id),
                          add_location, cluster);
    for (size_t i = 0; i < cluster->n_locations; i++) {
        note_placement(cluster, &cluster->location[i]);
    }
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
    const bool is_optional = xmlHasProp(node, BAD_CAST "score") &&
                             ovnha_cli_score(ovnha_xml_get(node, "score")) == 0;

    *OVNHA_CLI_ADD(cluster->order, cluster->n_orders) =
        (struct ovnha_cli_order){.id = ovnha_xml_get(node, "id"),
                                 .first = first->resource,
                                 .first_action = first->action,
                                 .then = then->resource,
                                 .kind = kind[0]       ? kind
                                         : is_optional ? "Optional"
                                                       : "Mandatory"};
}

/* Adds the IDs of the resources that `id` names: itself, the members of a tag, or the
 * users of a template.  A tag cannot contain a tag. */
static void collect_named(const struct ovnha_config *config, const char *id,
                          bool may_be_tag, GPtrArray *ids)
{
    const xmlNode *named = ovnha_xml_indexed(config->resources, id);

    if (named && may_be_tag && ovnha_xml_is(named, "tag")) {
        for (const xmlNode *one = ovnha_xml_child(named, "obj_ref"); one;
             one = ovnha_xml_next(one)) {
            collect_named(config, ovnha_xml_get(one, "id"), false, ids);
        }
    } else if (ovnha_resource_find(config->resources, id)) {
        g_ptr_array_add(ids, (char *)id);
    } else {
        for (const xmlNode *one = NULL;
             (one = ovnha_resource_next(config->resources, one));) {
            if (ovnha_xml_attribute_is(one, "template", id)) {
                g_ptr_array_add(ids, (char *)ovnha_xml_get(one, "id"));
            }
        }
    }
}

static void add_named(struct ovnha_cli_cluster *cluster, const xmlNode *node,
                      const struct end *one, const struct end *other, add_pair *add)
{
    g_autoptr(GPtrArray) ones = g_ptr_array_new();
    g_autoptr(GPtrArray) others = g_ptr_array_new();

    collect_named(config_of(cluster), one->resource, true, ones);
    collect_named(config_of(cluster), other->resource, true, others);
    for (size_t a = 0; a < ones->len; a++) {
        for (size_t b = 0; b < others->len; b++) {
            add(cluster, node, &(struct end){ones->pdata[a], one->role, one->action},
                &(struct end){others->pdata[b], other->role, other->action});
        }
    }
}

static struct end end_of(const xmlNode *reference)
{
    return (struct end){ovnha_xml_get(reference, "id"),
                        ovnha_xml_get(reference->parent, "role"),
                        ovnha_xml_get(reference->parent, "action")};
}

/* Pairs `reference` with `other` and the references that follow that one. */
static void add_with_each(struct ovnha_cli_cluster *cluster, const xmlNode *node,
                          const xmlNode *reference, const xmlNode *other, add_pair *add)
{
    const struct end one = end_of(reference);

    for (; other; other = ovnha_xml_next(other)) {
        const struct end later = end_of(other);

        add_named(cluster, node, &one, &later, add);
    }
}

/* Every resource of a set with every one of a later set.  A sequential set also orders
 * its own resources.  It cannot colocate one with another role of the next. */
static void read_set(struct ovnha_cli_cluster *cluster, const xmlNode *node,
                     const xmlNode *place, add_pair *add)
{
    const xmlNode *set = ovnha_xml_resolve(place);

    for (const xmlNode *one = ovnha_xml_child(set, "resource_ref"); one;
         one = ovnha_xml_next(one)) {
        if (add == add_order &&
            ovnha_boolean_or(ovnha_xml_get(set, "sequential"), true)) {
            add_with_each(cluster, node, one, ovnha_xml_next(one), add);
        }
        for (const xmlNode *later = ovnha_xml_next(place); later;
             later = ovnha_xml_next(later)) {
            add_with_each(cluster, node, one,
                          ovnha_xml_child(ovnha_xml_resolve(later), "resource_ref"), add);
        }
    }
}

/* `one` and `other` are what a constraint without sets says. */
static void read_pair(struct ovnha_cli_cluster *cluster, const xmlNode *node,
                      const struct end *one, const struct end *other, add_pair *add)
{
    if (!ovnha_constraint_is_alive(config_of(cluster), node)) {
        return;
    }
    if (one->resource[0]) {
        add_named(cluster, node, one, other, add);
    }
    for (const xmlNode *set = ovnha_xml_child(node, "resource_set"); set;
         set = ovnha_xml_next(set)) {
        read_set(cluster, node, set, add);
    }
}

static void read_constraints(struct ovnha_cli_cluster *cluster, const xmlNode *section)
{
    for (const xmlNode *node = section ? section->children : NULL; node;
         node = node->next) {
        if (ovnha_xml_is(node, "rsc_colocation")) {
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

void ovnha_cli_read_cib(struct ovnha_cli_cluster *cluster)
{
    const struct ovnha_config *config = config_of(cluster);

    cluster->schema = ovnha_xml_get(config->root, "validate-with");
    cluster->properties = copy_pairs(&config->properties);
    for (const xmlNode *one = NULL;
         (one = ovnha_resource_next(config->resources, one));) {
        if (ovnha_xml_is(one, "primitive")) {
            read_primitive(cluster, one);
        }
    }
    read_constraints(cluster, config->constraints);
    for (const xmlNode *state =
             ovnha_xml_child(ovnha_xml_child(config->root, "status"), "node_state");
         state; state = ovnha_xml_next(state)) {
        g_hash_table_insert(cluster->documents->states,
                            (char *)ovnha_xml_get(state, "uname"), (xmlNode *)state);
    }
}
