/* SPDX-License-Identifier: Apache-2.0 */
/* Lists what might hold the virtual IP, and removes it from a copy of the CIB. */
#include "holders.h"

#include <stdio.h>
#include <string.h>

#include <ovnha/role.h>

#include "agent/cib/constraints.h"
#include "cluster_parts.h"
#include "own_constraint.h"
#include "vip.h"

struct list {
    const struct ovnha_cli_cluster *cluster;
    const char *to;
    GHashTable *followers; /* the names of what must follow the role */
    struct ovnha_cli_holder *holder;
    size_t n;
};

static void add(struct list *list, enum ovnha_cli_holder_kind kind, const char *id,
                const char *name, const char *value)
{
    for (size_t i = 0; i < list->n; i++) {
        const struct ovnha_cli_holder *one = &list->holder[i];

        if (strcmp(one->id, id) == 0 && strcmp(one->name, name) == 0) {
            return;
        }
    }
    *OVNHA_CLI_ADD(list->holder, list->n) =
        (struct ovnha_cli_holder){kind, id, name, value};
}

/* A group stays together, so each member counts. */
static void add_followers(struct list *list, const char *top)
{
    for (size_t i = 0; i < list->cluster->n_resources; i++) {
        const struct ovnha_cli_resource *one = &list->cluster->resource[i];

        if (ovnha_cli_is_named(one, top)) {
            g_hash_table_add(list->followers, (char *)one->id);
            g_hash_table_add(list->followers, (char *)one->top);
            g_hash_table_add(list->followers, (char *)one->group);
        }
    }
}

static bool must_follow(const struct list *list, const char *name)
{
    return name[0] && g_hash_table_contains(list->followers, name);
}

/* A constraint counts if it ranks another node above the target. */
static void add_location(const struct ovnha_location *location, void *aux)
{
    struct list *list = aux;
    long target = 0, best = 0;

    for (size_t i = 0; i < location->n_scores; i++) {
        const long score = ovnha_cli_score(location->score[i].score);

        if (strcasecmp(location->score[i].node, list->to) == 0) {
            target = score;
        } else if (score > best) {
            best = score;
        }
    }
    if (best > target) {
        const char *id = ovnha_xml_get(location->constraint, "id");
        const struct ovnha_cli_location *own = ovnha_cli_own_location(list->cluster, id);

        add(list, OVNHA_HOLDER_CONSTRAINT, id, "", own ? own->command : "");
    }
}

static void add_colocations(struct list *list)
{
    const struct ovnha_cli_cluster *cluster = list->cluster;

    for (size_t i = 0; i < cluster->n_colocations; i++) {
        const struct ovnha_cli_colocation *c = &cluster->colocation[i];
        const bool is_db = ovnha_cli_is_named(cluster->db, c->resource);
        const bool moves = is_db ? strcmp(c->role, OVNHA_WORD_PROMOTED) == 0
                                 : must_follow(list, c->resource);
        const bool is_with_follower = must_follow(list, c->with);

        if (moves ? !is_with_follower && !ovnha_cli_is_named(cluster->db, c->with)
                  : is_with_follower) {
            add(list, OVNHA_HOLDER_CONSTRAINT, c->id, "", "");
        }
    }
}

static bool is_false(const char *text)
{
    return !ovnha_boolean_or(text, true);
}

static bool is_true(const char *text)
{
    return ovnha_boolean_or(text, false);
}

static bool is_stopped(const char *text)
{
    return text && strcasecmp(text, "Stopped") == 0;
}

static bool is_infinite(const char *text)
{
    return ovnha_cli_score(text) >= OVNHA_CLI_INFINITE;
}

/* The remedy goes where the attribute is set, or for a default, to the primitive. */
static void add_meta(struct list *list, const xmlNode *primitive)
{
    static const struct {
        const char *name, *remedy;
        bool (*holds)(const char *text);
    } table[] = {{"maintenance", "false", is_true},
                 {"is-managed", "true", is_false},
                 {"target-role", "Started", is_stopped},
                 {"resource-stickiness", "1", is_infinite}};
    const struct ovnha_config *config = &list->cluster->documents->config;

    for (size_t i = 0; i < sizeof table / sizeof table[0]; i++) {
        struct ovnha_query query = {.scope = OVNHA_SCOPE_OWN_META, .resource = primitive};

        while (query.resource &&
               !table[i].holds(ovnha_config_value(config, &query, table[i].name).text)) {
            query.resource = ovnha_resource_parent(query.resource);
        }
        if (query.resource ||
            table[i].holds(ovnha_config_meta(config, primitive, table[i].name))) {
            add(list, OVNHA_HOLDER_META,
                ovnha_xml_get(query.resource ? query.resource : primitive, "id"),
                table[i].name, table[i].remedy);
        }
    }
}

static const xmlNode *first_node_state(const xmlNode *cib)
{
    return ovnha_xml_child(ovnha_xml_child(cib, "status"), "node_state");
}

static const xmlNode *history_of(const xmlNode *node_state, const char *id)
{
    return ovnha_xml_child_by_id(ovnha_xml_find(node_state, "lrm_resources"),
                                 "lrm_resource", id);
}

static void add_history(struct list *list, const char *id)
{
    const struct ovnha_cli_cluster *cluster = list->cluster;

    for (const xmlNode *one = first_node_state(cluster->documents->config.root); one;
         one = ovnha_xml_next(one)) {
        if (ovnha_cli_score(ovnha_xml_get(history_of(one, id), "shutdown-lock")) > 0) {
            add(list, OVNHA_HOLDER_LOCK, id, ovnha_xml_get(one, "uname"), "");
        }
    }
    for (size_t i = 0; i < cluster->n_failures; i++) {
        if (strcmp(cluster->failure[i].resource, id) == 0) {
            add(list, OVNHA_HOLDER_FAILURE, id, cluster->failure[i].node, "");
        }
    }
}

struct ovnha_cli_holder *ovnha_cli_find_holders(const struct ovnha_cli_cluster *cluster,
                                                const char *to, size_t *n)
{
    const struct ovnha_config *config = &cluster->documents->config;
    g_autoptr(GHashTable) followers = g_hash_table_new(g_str_hash, g_str_equal);
    struct list list = {.cluster = cluster, .to = to, .followers = followers};

    for (size_t i = 0; i < cluster->n_resources; i++) {
        const struct ovnha_cli_resource *one = &cluster->resource[i];

        if (one->with_promoted || ovnha_cli_is_vip(cluster, one)) {
            add_followers(&list, ovnha_cli_top_of(one));
        }
    }
    for (size_t i = 0; i < cluster->n_resources; i++) {
        const char *id = cluster->resource[i].id;

        if (must_follow(&list, id)) {
            const xmlNode *primitive = ovnha_resource_find(config->resources, id);

            ovnha_locations_visit(config, primitive, add_location, &list);
            add_meta(&list, primitive);
            add_history(&list, id);
        }
    }
    add_colocations(&list);
    *n = list.n;
    return list.holder;
}

/*
 * The remedies.
 */

static void delete_element(const xmlNode *element)
{
    xmlUnlinkNode((xmlNode *)element);
    xmlFreeNode((xmlNode *)element);
}

static void override_meta(const xmlNode *resource, const struct ovnha_cli_holder *holder)
{
    xmlNode *set =
        xmlNewChild((xmlNode *)resource, NULL, BAD_CAST "meta_attributes", NULL);
    xmlNode *pair = xmlNewChild(set, NULL, BAD_CAST "nvpair", NULL);
    char id[OVNHA_NODE_SIZE + 64];

    snprintf(id, sizeof id, "ovnha-%s-%s-set", holder->name, holder->id);
    xmlSetProp(set, BAD_CAST "id", BAD_CAST id);
    xmlSetProp(set, BAD_CAST "score", BAD_CAST "INFINITY");
    snprintf(id, sizeof id, "ovnha-%s-%s", holder->name, holder->id);
    xmlSetProp(pair, BAD_CAST "id", BAD_CAST id);
    xmlSetProp(pair, BAD_CAST "name", BAD_CAST holder->name);
    xmlSetProp(pair, BAD_CAST "value", BAD_CAST holder->value);
}

static void forget_history(const xmlNode *node_state, const char *id)
{
    const xmlNode *pair = ovnha_xml_find(node_state, "nvpair");
    char prefix[OVNHA_NODE_SIZE + 16];

    snprintf(prefix, sizeof prefix, "fail-count-%s#", id);
    for (; pair; pair = ovnha_xml_next(pair)) {
        if (strncmp(ovnha_xml_get(pair, "name"), prefix, strlen(prefix)) == 0) {
            xmlSetProp((xmlNode *)pair, BAD_CAST "value", BAD_CAST "0");
        }
    }
    delete_element(history_of(node_state, id));
}

void ovnha_cli_lift_holder(xmlDoc *cib, const struct ovnha_cli_holder *holder)
{
    const xmlNode *root = xmlDocGetRootElement(cib);
    const xmlNode *configuration = ovnha_xml_child(root, "configuration");
    const xmlNode *constraints = ovnha_xml_child(configuration, "constraints");

    switch (holder->kind) {
    case OVNHA_HOLDER_CONSTRAINT:
        delete_element(ovnha_xml_child_by_id(constraints, "rsc_location", holder->id));
        delete_element(ovnha_xml_child_by_id(constraints, "rsc_colocation", holder->id));
        break;
    case OVNHA_HOLDER_META:
        override_meta(
            ovnha_resource_find(ovnha_xml_child(configuration, "resources"), holder->id),
            holder);
        break;
    case OVNHA_HOLDER_LOCK:
    case OVNHA_HOLDER_FAILURE:
        for (const xmlNode *one = first_node_state(root); one;
             one = ovnha_xml_next(one)) {
            if (ovnha_xml_attribute_is(one, "uname", holder->name)) {
                forget_history(one, holder->id);
            }
        }
        break;
    case OVNHA_HOLDER_UNKNOWN:
        break;
    }
}
