/* SPDX-License-Identifier: Apache-2.0 */
/* The state: `crm_mon --output-as=xml`. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <ovnha/role.h>

#include "agent/cib/constraints.h"
#include "agent/cib/managed.h"
#include "cli/base/stamp.h"
#include "cluster_parts.h"
#include "pending.h"
#include "waiting.h"

static bool is_true(const xmlNode *node, const char *attribute)
{
    return strcmp(ovnha_xml_get(node, attribute), "true") == 0;
}

/* "ovndb:2" is an instance of "ovndb". */
static struct ovnha_cli_resource *find_resource(struct ovnha_cli_cluster *cluster,
                                                const char *id)
{
    g_autofree char *name = g_strndup(id, strcspn(id, ":"));

    return (struct ovnha_cli_resource *)ovnha_cli_cluster_resource(cluster, name);
}

/*
 * Nodes.
 */

static void read_nodes(struct ovnha_cli_cluster *cluster, const xmlNode *section)
{
    const char *known_set = NULL;

    for (const xmlNode *node = ovnha_xml_child(section, "node"); node;
         node = ovnha_xml_next(node)) {
        const char *container = ovnha_xml_get(node, "id_as_resource");
        const char *feature_set = ovnha_xml_get(node, "feature_set");

        /* Pacemaker can fail to record a node's feature set at startup.  crm_mon then
         * prints "<3.15.1" and sets mixed_version, so compare only the known sets. */
        if (feature_set[0] && feature_set[0] != '<') {
            cluster->mixed_version |= known_set && strcmp(known_set, feature_set) != 0;
            known_set = feature_set;
        }
        /* The container of a bundle runs nothing but the bundle's own: its resource is
         * not configured by itself.  A virtual machine's is, and that is a node as
         * others. */
        if (container[0] && !find_resource(cluster, container)) {
            continue;
        }
        ovnha_cli_index(cluster->documents->nodes, ovnha_xml_get(node, "name"), cluster->n_nodes);
        *OVNHA_CLI_ADD(cluster->node, cluster->n_nodes) = (struct ovnha_cli_node){
            .name = ovnha_xml_get(node, "name"),
            .id = ovnha_xml_get(node, "id"),
            .container = "",
            .online = is_true(node, "online"),
            /* Nothing may run yet on one that is joining: Pacemaker calls that standby,
             * too. */
            .standby = !is_true(node, "pending") &&
                       (is_true(node, "standby") || is_true(node, "standby_onfail")),
            .standby_onfail = is_true(node, "standby_onfail"),
            .maintenance = !ovnha_status_element_is_managed(node),
            .pending = is_true(node, "pending"),
            .unclean = is_true(node, "unclean"),
            .shutdown = is_true(node, "shutdown"),
            .pending_op = "",
            .managed = true,
            .score = "",
            .certificate_ends = "",
        };
    }
}

/* Also by its container's name. */
static struct ovnha_cli_node *find_node(struct ovnha_cli_cluster *cluster,
                                        const xmlNode *named, const char *attribute)
{
    const char *name = ovnha_xml_get(named, attribute);
    struct ovnha_cli_node *host = ovnha_cli_host_of(cluster, name);

    return host ? host : (struct ovnha_cli_node *)ovnha_cli_cluster_node(cluster, name);
}

static const char *host_of(struct ovnha_cli_cluster *cluster, const xmlNode *named)
{
    const struct ovnha_cli_node *node = find_node(cluster, named, "node");

    return node ? node->name : ovnha_xml_get(named, "node");
}

static void read_rejection(struct ovnha_cli_cluster *cluster, const char *node,
                           const char *attribute, const char *value)
{
    static const char prefix[] = "ovnha-", suffix[] = "-rejected";

    if (!g_str_has_prefix(attribute, prefix) || strcmp(value, "none") == 0) {
        return;
    }
    const char *rest = attribute + strlen(prefix);

    if (!g_str_has_suffix(rest, suffix)) {
        return;
    }
    g_autofree char *id = g_strndup(rest, strlen(rest) - strlen(suffix));
    const struct ovnha_cli_resource *resource = ovnha_cli_cluster_resource(cluster, id);

    if (resource) {
        *OVNHA_CLI_ADD(cluster->rejection, cluster->n_rejections) =
            (struct ovnha_cli_rejection){node, resource->id, value};
    }
}

/* The score, and what this node's helper has written for people. */
static void read_attributes(struct ovnha_cli_cluster *cluster, const xmlNode *section)
{
    char score[300], certificate[300], synchronous[300], held[300];

    snprintf(score, sizeof score, "master-%s", cluster->db->id);
    snprintf(certificate, sizeof certificate, "ovnha-%s-certificate-ends",
             cluster->db->id);
    snprintf(synchronous, sizeof synchronous, "ovnha-%s-synchronous", cluster->db->id);
    snprintf(held, sizeof held, "ovnha-%s-held-since", cluster->db->id);
    for (const xmlNode *of_node = ovnha_xml_child(section, "node"); of_node;
         of_node = ovnha_xml_next(of_node)) {
        struct ovnha_cli_node *node = find_node(cluster, of_node, "name");

        for (const xmlNode *one = ovnha_xml_child(of_node, "attribute"); one && node;
             one = ovnha_xml_next(one)) {
            const char *name = ovnha_xml_get(one, "name");
            const char *value = ovnha_xml_get(one, "value");

            if (strcmp(name, score) == 0) {
                node->score = value;
            } else if (strcmp(name, certificate) == 0 && strcmp(value, "none") != 0) {
                node->certificate_ends = value;
            } else if (strcmp(name, synchronous) == 0 && strcmp(value, "none") != 0) {
                node->synchronous = value;
            } else if (strcmp(name, held) == 0) {
                node->held_since = strtoll(value, NULL, 10);
            } else {
                read_rejection(cluster, node->name, name, value);
            }
        }
    }
}

static void read_history(struct ovnha_cli_cluster *cluster, const xmlNode *section)
{
    for (const xmlNode *of_node = ovnha_xml_child(section, "node"); of_node;
         of_node = ovnha_xml_next(of_node)) {
        struct ovnha_cli_node *node = find_node(cluster, of_node, "name");

        for (const xmlNode *one = ovnha_xml_child(of_node, "resource_history");
             one && node; one = ovnha_xml_next(one)) {
            if (strcmp(ovnha_xml_get(one, "id"), cluster->db->id) == 0) {
                node->failcount = ovnha_cli_score(ovnha_xml_get(one, "fail-count"));
            }
        }
    }
}

/*
 * Resources.
 */

static enum ovnha_cli_role role_of(const xmlNode *instance)
{
    const char *word = ovnha_role_word(ovnha_xml_get(instance, "role"));
    enum ovnha_cli_role role = OVNHA_CLI_PROMOTED;

    while (role > OVNHA_CLI_STOPPED && strcmp(word, ovnha_cli_role_to_str(role)) != 0) {
        role--;
    }
    return role;
}

static void read_instance(struct ovnha_cli_cluster *cluster, const xmlNode *instance)
{
    const bool managed =
        !cluster->maintenance_mode && ovnha_status_element_is_managed(instance);
    struct ovnha_cli_resource *resource =
        find_resource(cluster, ovnha_xml_get(instance, "id"));

    if (!resource) {
        return;
    }
    const struct ovnha_cli_node *host =
        find_node(cluster, ovnha_xml_child(instance, "node"), "name");

    resource->managed = resource->managed && managed;
    resource->blocked = resource->blocked || is_true(instance, "blocked");
    resource->left_alone =
        resource->left_alone ||
        (!managed && !is_true(instance, "blocked") && !(host && host->maintenance));
    for (const xmlNode *place = ovnha_xml_child(instance, "node"); place;
         place = ovnha_xml_next(place)) {
        struct ovnha_cli_node *node = find_node(cluster, place, "name");

        if (node && is_true(instance, "active")) {
            *OVNHA_CLI_ADD(resource->on, resource->n_on) = node->name;
        }
        if (node && resource == cluster->db) {
            node->role = role_of(instance);
            node->pending_op = ovnha_cli_pending_operation(instance);
            node->managed = managed;
            node->failed = is_true(instance, "failed");
            node->blocked = is_true(instance, "blocked");
        }
    }
}

static void read_resources(struct ovnha_cli_cluster *cluster, const xmlNode *from)
{
    for (const xmlNode *node = from ? from->children : NULL; node; node = node->next) {
        if (ovnha_xml_is(node, "resource")) {
            read_instance(cluster, node);
        } else if (node->type == XML_ELEMENT_NODE) {
            read_resources(cluster, node);
        }
    }
}

static const xmlNode *find_by_id(const xmlNode *from, const char *id)
{
    const xmlNode *found = NULL;

    for (const xmlNode *node = from ? from->children : NULL; node && !found;
         node = node->next) {
        found =
            node->type == XML_ELEMENT_NODE && strcmp(ovnha_xml_get(node, "id"), id) == 0
                ? node
                : find_by_id(node, id);
    }
    return found;
}

/* Where the containers of the databases' bundle are. */
static void read_containers(struct ovnha_cli_cluster *cluster, const xmlNode *nodes,
                            const xmlNode *resources)
{
    const xmlNode *bundle = strcmp(cluster->db->top_kind, "bundle") == 0
                                ? find_by_id(resources, cluster->db->top)
                                : NULL;

    for (const xmlNode *node = ovnha_xml_child(nodes, "node"); node && bundle;
         node = ovnha_xml_next(node)) {
        const char *id = ovnha_xml_get(node, "id_as_resource");
        const xmlNode *container = id[0] ? find_by_id(bundle, id) : NULL;
        struct ovnha_cli_node *host =
            find_node(cluster, ovnha_xml_child(container, "node"), "name");

        if (host) {
            host->container = ovnha_xml_get(node, "name");
            ovnha_cli_index(cluster->documents->hosts, host->container,
                            (size_t)(host - cluster->node));
        }
    }
}

/*
 * What failed, and what is barred.
 */

/* crm_mon has escaped it before it was written as XML (seen with 2.1.5).  In place: what
 * is meant is never longer than how it is written. */
static void unescape(char *text)
{
    static const struct {
        const char *text;
        char meant;
    } entities[] = {
        {"&lt;", '<'}, {"&gt;", '>'}, {"&quot;", '"'}, {"&apos;", '\''}, {"&amp;", '&'}};
    char *to = text;

    while (*text) {
        char meant = *text;
        size_t length = 1;

        for (size_t i = 0; i < sizeof entities / sizeof entities[0]; i++) {
            if (strncmp(text, entities[i].text, strlen(entities[i].text)) == 0) {
                meant = entities[i].meant;
                length = strlen(entities[i].text);
            }
        }
        *to++ = meant;
        text += length;
    }
    *to = '\0';
}

/* How it exited, where nothing is said.  Owned by the document, as all texts are. */
static const char *read_reason(const xmlNode *failure)
{
    const char *said = ovnha_xml_get(failure, "exitreason");

    if (!said[0] || strcmp(said, "none") == 0) {
        return ovnha_xml_get(failure, "exitstatus");
    }
    char *reason = strdup(said);

    if (!reason) {
        abort();
    }
    unescape(reason);
    xmlSetProp((xmlNode *)failure, BAD_CAST "exitreason", BAD_CAST reason);
    free(reason);
    return ovnha_xml_get(failure, "exitreason");
}

/* Pacemaker names the container and the connection of a replica after the bundle. */
static bool is_of_replica(const struct ovnha_cli_cluster *cluster, const char *key)
{
    const char *bundle = cluster->bundle.id;

    return bundle && strncmp(key, bundle, strlen(bundle)) == 0 &&
           key[strlen(bundle)] == '-';
}

/* The key is "RESOURCE_TASK_INTERVAL".  Owned by the document. */
static const char *read_replica(const xmlNode *failure, const char *bundle)
{
    const char *key = ovnha_xml_get(failure, "op_key");
    const size_t length = strlen(bundle) + strcspn(key + strlen(bundle), "_");
    char id[OVNHA_NODE_SIZE];

    snprintf(id, sizeof id, "%.*s", (int)length, key);
    xmlSetProp((xmlNode *)failure, BAD_CAST "replica", BAD_CAST id);
    return ovnha_xml_get(failure, "replica");
}

/* Another agent's reason can quote a password, so "ovnha report" sets this variable. */
static bool hides_reason(const struct ovnha_cli_resource *resource)
{
    if (!getenv("OVNHA_OWN_REASONS_ONLY")) {
        return false;
    }
    return !resource || !resource->provider || strcmp(resource->provider, "ovnha") != 0;
}

/* The resource with the longest ID that begins the key "RESOURCE_TASK_INTERVAL". */
static const struct ovnha_cli_resource *
find_by_key(const struct ovnha_cli_cluster *cluster, const char *key)
{
    g_autofree char *id = g_strdup(key);
    const struct ovnha_cli_resource *resource = nullptr;

    for (char *end; !resource && (end = strrchr(id, '_'));) {
        *end = '\0';
        resource = ovnha_cli_cluster_resource(cluster, id);
    }
    return resource;
}

static void read_failures(struct ovnha_cli_cluster *cluster, const xmlNode *section)
{
    for (const xmlNode *node = ovnha_xml_child(section, "failure"); node;
         node = ovnha_xml_next(node)) {
        const char *key = ovnha_xml_get(node, "op_key");
        struct ovnha_cli_failure *failure =
            OVNHA_CLI_ADD(cluster->failure, cluster->n_failures);
        const struct ovnha_cli_resource *resource = find_by_key(cluster, key);

        *failure =
            (struct ovnha_cli_failure){.resource = resource ? resource->id : "",
                                       .node = host_of(cluster, node),
                                       .task = ovnha_xml_get(node, "task"),
                                       .reason = read_reason(node),
                                       .when = ovnha_xml_get(node, "last-rc-change")};
        if (hides_reason(resource)) {
            failure->reason = ovnha_xml_get(node, "exitstatus");
        }
        if (!failure->resource[0] && is_of_replica(cluster, key)) {
            failure->resource = cluster->bundle.id;
            failure->replica = read_replica(node, cluster->bundle.id);
        }
        failure->in_bundle =
            cluster->bundle.id && ovnha_cli_is_named(cluster->db, failure->resource);
        if (failure->in_bundle && !failure->replica) {
            failure->guest = ovnha_xml_get(node, "node");
        }
    }
}

static void read_bans(struct ovnha_cli_cluster *cluster, const xmlNode *section)
{
    for (const xmlNode *node = ovnha_xml_child(section, "ban"); node;
         node = ovnha_xml_next(node)) {
        struct ovnha_cli_ban *ban = OVNHA_CLI_ADD(cluster->ban, cluster->n_bans);
        const char *id = ovnha_xml_get(node, "id");

        *ban = (struct ovnha_cli_ban){
            /* crm_mon names the rule, if there is one. */
            .constraint = ovnha_location_id(&cluster->documents->config, id),
            .resource = ovnha_xml_get(node, "resource"),
            .node = host_of(cluster, node),
            .promoted_only = is_true(node, "promoted-only"),
            .never =
                ovnha_cli_score(ovnha_xml_get(node, "weight")) <= -OVNHA_CLI_INFINITE,
        };
    }
}

/* The history begins with the newest event, and keeps failures until a cleanup.  Those
 * before a success are over.  So are those before the node's last operation, because a
 * node that returns is probed.  A manual attempt may have been a test of a healthy node.
 */
static unsigned count_failed_fencings(const struct ovnha_cli_cluster *cluster,
                                      const struct ovnha_cli_node *node)
{
    const xmlNode *history =
        ovnha_xml_child(xmlDocGetRootElement(cluster->documents->mon), "fence_history");
    const xmlNode *status =
        ovnha_xml_child(xmlDocGetRootElement(cluster->documents->cib), "status");
    const int64_t since =
        ovnha_cli_last_operation(ovnha_xml_child_by_id(status, "node_state", node->id));
    struct ovnha_stamp end;
    unsigned n = 0;

    for (const xmlNode *event = ovnha_xml_child(history, "fence_event"); event;
         event = ovnha_xml_next(event)) {
        if (!ovnha_xml_attribute_is(event, "target", node->name) ||
            !ovnha_stamp_read(ovnha_xml_get(event, "completed"), 0, &end)) {
            continue;
        }
        if (!ovnha_xml_attribute_is(event, "status", "failed") || end.at / 1000 < since) {
            break;
        }
        n += strstr(ovnha_xml_get(event, "client"), "pacemaker-controld") != NULL;
    }
    return n;
}

void ovnha_cli_read_mon(const xmlNode *mon, struct ovnha_cli_cluster *cluster)
{
    const xmlNode *summary = ovnha_xml_child(mon, "summary");
    const xmlNode *dc = ovnha_xml_child(summary, "current_dc");
    const xmlNode *nodes = ovnha_xml_child(mon, "nodes");
    const xmlNode *resources = ovnha_xml_child(mon, "resources");

    cluster->dc = ovnha_xml_get(dc, "name");
    cluster->quorate = is_true(dc, "with_quorum");
    /* By its rules some of the configuration may not be in force now; of a file, nobody
     * knows. */
    cluster->maintenance_mode =
        summary ? ovnha_status_in_maintenance_mode(mon)
                : ovnha_cli_is_true(
                      ovnha_cli_cluster_property(cluster, "maintenance-mode", ""));
    read_nodes(cluster, nodes);
    read_containers(cluster, nodes, resources);
    read_resources(cluster, resources);
    /* A node on which nothing was placed has it stopped, as far as is known. */
    for (size_t i = 0; i < cluster->n_nodes; i++) {
        struct ovnha_cli_node *node = &cluster->node[i];

        if (node->role == OVNHA_CLI_NOTHING && node->online) {
            node->role = OVNHA_CLI_STOPPED;
            node->managed = !cluster->db->left_alone && !node->maintenance;
        }
        if (node->unclean) {
            node->failed_fencings = count_failed_fencings(cluster, node);
        }
    }
    read_attributes(cluster, ovnha_xml_child(mon, "node_attributes"));
    read_history(cluster, ovnha_xml_child(mon, "node_history"));
    read_failures(cluster, ovnha_xml_child(mon, "failures"));
    read_bans(cluster, ovnha_xml_child(mon, "bans"));
}
