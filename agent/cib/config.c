/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the values of properties, node attributes, parameters and meta attributes. */
#include "config.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

#include <glib.h>

#include "agent/base/scalar.h"
#include "resources.h"
#include "sets.h"
#include "xml.h"

/* The number of replicas comes from the CIB, and each one takes memory. */
#define GUESTS_MAX 256

static const char *known_text(struct ovnha_nvpair value)
{
    return value.is_unknown ? NULL : value.text;
}

const char *ovnha_config_property(const struct ovnha_config *config, const char *name)
{
    return known_text(ovnha_nvpairs_get(&config->properties, name));
}

const struct ovnha_config_node *ovnha_config_node(const struct ovnha_config *config,
                                                  const char *name)
{
    if (!name || !config->positions) {
        return NULL;
    }
    g_autofree char *key = g_ascii_strdown(name, -1);
    void *position;

    if (!g_hash_table_lookup_extended(config->positions, key, NULL, &position)) {
        return NULL;
    }
    return &config->node[GPOINTER_TO_SIZE(position)];
}

const char *ovnha_config_attribute(const struct ovnha_config *config, const char *node,
                                   const char *name)
{
    const struct ovnha_config_node *found = ovnha_config_node(config, node);

    return found ? known_text(ovnha_nvpairs_get(&found->attributes, name)) : NULL;
}

/*
 * Resources.
 */

static void read_own(const xmlNode *resource, const char *kind,
                     const struct ovnha_rule_input *input, struct ovnha_nvpairs *values)
{
    ovnha_sets_read(resource, ovnha_resource_template(resource), kind, input, values);
}

static void read_with_parents(const xmlNode *resource, const char *kind,
                              const struct ovnha_rule_input *input,
                              struct ovnha_nvpairs *values)
{
    for (; resource; resource = ovnha_resource_parent(resource)) {
        read_own(resource, kind, input, values);
    }
}

static void inherit_and_free(struct ovnha_nvpairs *values, struct ovnha_nvpairs defaults)
{
    ovnha_nvpairs_inherit(values, &defaults);
    ovnha_nvpairs_free(&defaults);
}

/* A default whose rule selects the parent, but not the resource, is inherited last. */
static struct ovnha_nvpairs read_meta(const struct ovnha_config *config,
                                      const xmlNode *resource)
{
    const struct ovnha_rule_input input = {.now = config->now,
                                           .agent = ovnha_resource_agent(resource)};
    const xmlNode *parent = ovnha_resource_parent(resource);
    struct ovnha_nvpairs values = {0}, of_parents = {0};

    read_own(resource, "meta_attributes", &input, &values);
    read_with_parents(parent, "meta_attributes", &input, &of_parents);
    inherit_and_free(&values, of_parents);
    ovnha_sets_read(config->rsc_defaults, NULL, "meta_attributes", &input, &values);
    if (parent) {
        inherit_and_free(&values, read_meta(config, parent));
    }
    return values;
}

static struct ovnha_nvpairs read_parameters_on(const struct ovnha_config *config,
                                               const xmlNode *resource,
                                               const struct ovnha_config_node *node)
{
    const struct ovnha_rule_input input = {.now = config->now,
                                           .node = node ? &node->attributes : NULL};
    struct ovnha_nvpairs values = {0};

    read_with_parents(resource, "instance_attributes", &input, &values);
    return values;
}

/* Makes the values unknown that `other` does not share. */
static void mark_differences(struct ovnha_nvpairs *values,
                             const struct ovnha_nvpairs *other)
{
    for (size_t i = 0; i < values->n; i++) {
        struct ovnha_nvpair *value = &values->value[i];

        value->is_unknown |=
            g_strcmp0(value->text, known_text(ovnha_nvpairs_get(other, value->name))) !=
            0;
    }
}

static struct ovnha_nvpairs read_parameters(const struct ovnha_config *config,
                                            const xmlNode *resource, const char *name)
{
    const xmlNode *bundle = ovnha_resource_bundle(ovnha_resource_parent(resource));
    const struct ovnha_config_node *node = ovnha_config_node(config, name);
    struct ovnha_nvpairs values = {0};
    size_t n = 0;

    if (node && (!bundle || node->bundle == bundle)) {
        return read_parameters_on(config, resource, node);
    }
    for (size_t i = 0; i < config->n_nodes; i++) {
        if (config->node[i].bundle == bundle) {
            struct ovnha_nvpairs here =
                read_parameters_on(config, resource, &config->node[i]);

            if (n++ > 0) {
                mark_differences(&values, &here);
                mark_differences(&here, &values);
            }
            inherit_and_free(&values, here);
        }
    }
    return n > 0 ? values : read_parameters_on(config, resource, NULL);
}

/* The attributes of <op> override its meta attributes, and both override the defaults. */
static struct ovnha_nvpairs read_operation(const struct ovnha_config *config,
                                           const struct ovnha_query *query)
{
    const struct ovnha_rule_input input = {.now = config->now,
                                           .agent = ovnha_resource_agent(query->resource),
                                           .operation = query->operation,
                                           .interval_ms = query->interval_ms};
    struct ovnha_nvpairs values = {0}, defaults = {0};

    ovnha_sets_read(query->op, NULL, "meta_attributes", &input, &values);
    ovnha_sets_read(config->op_defaults, NULL, "meta_attributes", &input, &defaults);
    inherit_and_free(&values, defaults);
    for (const xmlAttr *one = query->op ? query->op->properties : NULL; one;
         one = one->next) {
        const char *name = (const char *)one->name;

        ovnha_nvpairs_set(&values, (struct ovnha_nvpair){
                                       name, ovnha_xml_get(query->op, name), "", false});
    }
    return values;
}

struct ovnha_nvpairs ovnha_config_values(const struct ovnha_config *config,
                                         const struct ovnha_query *query)
{
    const struct ovnha_rule_input input = {
        .now = config->now, .agent = ovnha_resource_agent(query->resource)};
    struct ovnha_nvpairs values = {0};

    switch (query->scope) {
    case OVNHA_SCOPE_PARAMETERS:
        return read_parameters(config, query->resource, query->node);
    case OVNHA_SCOPE_META:
        return read_meta(config, query->resource);
    case OVNHA_SCOPE_OWN_META:
        read_own(query->resource, "meta_attributes", &input, &values);
        break;
    case OVNHA_SCOPE_DEFAULTS:
        ovnha_sets_read(config->rsc_defaults, NULL, "meta_attributes", &input, &values);
        break;
    case OVNHA_SCOPE_OPERATION:
        return read_operation(config, query);
    }
    return values;
}

struct ovnha_nvpair ovnha_config_value(const struct ovnha_config *config,
                                       const struct ovnha_query *query, const char *name)
{
    struct ovnha_nvpairs values = ovnha_config_values(config, query);
    const struct ovnha_nvpair value = ovnha_nvpairs_get(&values, name);

    ovnha_nvpairs_free(&values);
    return value;
}

const char *ovnha_config_meta(const struct ovnha_config *config, const xmlNode *resource,
                              const char *name)
{
    const struct ovnha_query query = {.scope = OVNHA_SCOPE_META, .resource = resource};

    return known_text(ovnha_config_value(config, &query, name));
}

/*
 * Nodes.
 */

static void set_builtin(struct ovnha_config_node *node, const char *name,
                        const char *text)
{
    ovnha_nvpairs_set(&node->attributes, (struct ovnha_nvpair){name, text, "", false});
}

/* The elements that describe nodes, by their IDs. */
struct node_elements {
    GHashTable *entries, *states;
    GHashTable *transients; /* a query result has them without their <node_state> */
};

static GHashTable *index_children(const xmlNode *parent, const char *name)
{
    GHashTable *children = g_hash_table_new(g_str_hash, g_str_equal);

    for (const xmlNode *one = ovnha_xml_child(parent, name); one;
         one = ovnha_xml_next(one)) {
        g_hash_table_insert(children, (char *)ovnha_xml_get(one, "id"), (xmlNode *)one);
    }
    return children;
}

static const xmlNode *find_transient(const struct node_elements *elements, const char *id)
{
    const xmlNode *state = g_hash_table_lookup(elements->states, id);

    return state ? ovnha_xml_child(state, "transient_attributes")
                 : g_hash_table_lookup(elements->transients, id);
}

/* `entry` is the node's element in the nodes section, which only a cluster node needs. */
static void read_attributes(const struct ovnha_config *config,
                            const struct node_elements *elements, const xmlNode *entry,
                            const char *kind, struct ovnha_config_node *node)
{
    const struct ovnha_rule_input input = {.now = config->now};
    const char *id = entry ? ovnha_xml_get(entry, "id") : node->name;
    const char *cluster = ovnha_config_property(config, "cluster-name");

    ovnha_sets_read(find_transient(elements, id), NULL, "instance_attributes", &input,
                    &node->attributes);
    ovnha_sets_read(entry, NULL, "instance_attributes", &input, &node->attributes);
    const char *site = ovnha_nvpairs_get(&node->attributes, "site-name").text;

    set_builtin(node, "#uname", node->name);
    set_builtin(node, "#id", id);
    set_builtin(node, "#kind", kind);
    set_builtin(node, "#is_dc",
                ovnha_xml_attribute_is(config->root, "dc-uuid", id) ? "true" : "false");
    set_builtin(node, "#cluster-name", cluster);
    set_builtin(node, "#site-name", site ? site : cluster);
}

/* `kind` is the value of the attribute #kind. */
static void add_node(struct ovnha_config *config, const struct node_elements *elements,
                     const xmlNode *entry, const char *name, const char *kind,
                     const xmlNode *bundle)
{
    if (!name || !name[0] || ovnha_config_node(config, name)) {
        return;
    }
    struct ovnha_config_node node = {.name = g_strdup(name),
                                     .kind = bundle ? OVNHA_NODE_GUEST
                                             : strcmp(kind, "cluster") == 0
                                                 ? OVNHA_NODE_CLUSTER
                                                 : OVNHA_NODE_REMOTE,
                                     .bundle = bundle};

    read_attributes(config, elements, entry, kind, &node);
    g_hash_table_insert(config->positions, g_ascii_strdown(name, -1),
                        GSIZE_TO_POINTER(config->n_nodes));
    config->node = g_realloc_n(config->node, config->n_nodes + 1, sizeof node);
    config->node[config->n_nodes++] = node;
}

static void add_remote_node(struct ovnha_config *config,
                            const struct node_elements *elements, const char *name,
                            const char *kind, const xmlNode *bundle)
{
    if (name) {
        add_node(config, elements, g_hash_table_lookup(elements->entries, name), name,
                 kind, bundle);
    }
}

static void add_guests(struct ovnha_config *config, const struct node_elements *elements,
                       const xmlNode *bundle)
{
    const long replicas = ovnha_parse_score(ovnha_bundle_replicas(bundle));

    for (long i = 0; i < replicas && i < GUESTS_MAX; i++) {
        char *name = g_strdup_printf("%s-%ld", ovnha_xml_get(bundle, "id"), i);

        add_remote_node(config, elements, name, "container", bundle);
        g_free(name);
    }
}

static void read_nodes(struct ovnha_config *config, const xmlNode *nodes)
{
    g_autoptr(GHashTable) entries = index_children(nodes, "node");
    g_autoptr(GHashTable) states =
        index_children(ovnha_xml_child(config->root, "status"), "node_state");
    g_autoptr(GHashTable) transients =
        index_children(config->root, "transient_attributes");
    const struct node_elements elements = {entries, states, transients};
    const xmlNode *resource = NULL;

    for (const xmlNode *one = ovnha_xml_child(nodes, "node"); one;
         one = ovnha_xml_next(one)) {
        if (!ovnha_xml_attribute_is(one, "type", "remote") &&
            !ovnha_xml_attribute_is(one, "type", "ping")) {
            add_node(config, &elements, one, ovnha_xml_get(one, "uname"), "cluster",
                     NULL);
        }
    }
    while ((resource = ovnha_resource_next(config->resources, resource))) {
        const struct ovnha_query query = {.scope = OVNHA_SCOPE_OWN_META,
                                          .resource = resource};

        if (ovnha_resource_has_agent(resource, "pacemaker", "remote")) {
            add_remote_node(config, &elements, ovnha_xml_get(resource, "id"), "remote",
                            NULL);
        } else if (ovnha_xml_is(resource, "primitive")) {
            add_remote_node(config, &elements,
                            ovnha_config_value(config, &query, "remote-node").text,
                            "container", NULL);
        } else if (ovnha_xml_is(resource, "bundle") &&
                   ovnha_xml_child(resource, "primitive")) {
            add_guests(config, &elements, resource);
        }
    }
}

/* Pacemaker ignores the case of a policy. */
static void normalize_quorum_policy(struct ovnha_nvpairs *properties)
{
    static const char *const words[] = {"stop",   "freeze", "ignore",
                                        "demote", "fence",  "suicide"};
    struct ovnha_nvpair policy = ovnha_nvpairs_get(properties, "no-quorum-policy");

    for (size_t i = 0; policy.text && i < sizeof words / sizeof words[0]; i++) {
        if (strcasecmp(policy.text, words[i]) == 0) {
            policy.text = words[i];
            ovnha_nvpairs_set(properties, policy);
        }
    }
}

void ovnha_config_open(struct ovnha_config *config, const xmlNode *root, time_t now)
{
    const xmlNode *configuration = ovnha_xml_find(root, "configuration");

    *config = (struct ovnha_config){
        .now = now,
        .root = root,
        .resources = ovnha_xml_child(configuration, "resources"),
        .constraints = ovnha_xml_child(configuration, "constraints"),
        .tags = ovnha_xml_child(configuration, "tags"),
        .rsc_defaults = ovnha_xml_child(configuration, "rsc_defaults"),
        .op_defaults = ovnha_xml_child(configuration, "op_defaults"),
        .positions = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL),
    };
    if (configuration) {
        ovnha_xml_index(configuration);
    }
    ovnha_sets_read(ovnha_xml_find(root, "crm_config"), NULL, "cluster_property_set",
                    &(struct ovnha_rule_input){.now = now}, &config->properties);
    normalize_quorum_policy(&config->properties);
    read_nodes(config, ovnha_xml_child(configuration, "nodes"));
}

void ovnha_config_close(struct ovnha_config *config)
{
    for (size_t i = 0; i < config->n_nodes; i++) {
        g_free(config->node[i].name);
        ovnha_nvpairs_free(&config->node[i].attributes);
    }
    g_free(config->node);
    g_clear_pointer(&config->positions, g_hash_table_unref);
    ovnha_nvpairs_free(&config->properties);
    *config = (struct ovnha_config){0};
}

bool ovnha_config_knows_fencing_names(const char *dc_version)
{
    return !dc_version || !isdigit((unsigned char)dc_version[0]) ||
           strverscmp(dc_version, "3.0.2") >= 0;
}
