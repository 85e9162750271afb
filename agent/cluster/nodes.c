/* SPDX-License-Identifier: Apache-2.0 */
/* The cluster's nodes: their names, and where replicas find them. */
#include "nodes.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include <ovnha/text.h>

#include "agent/base/helper_client.h"
#include "agent/state/json_file.h"
#include "agent/base/memory.h"
#include "agent/state/writer.h"

/* Raised when the meaning of a field changes; another version's file is none. */
#define NODES_FORMAT OVNHA_STATE_FORMAT(OVNHA_STATE_NODES)

/*
 * Names.
 */

/* A host's name in the place of link 0's address is one that Pacemaker takes, too; what
 * looks like an address to it is none (lib/cluster/corosync.c). */
static bool is_name(const char *text)
{
    int part;

    return text[0] && !strchr(text, ':') &&
           sscanf(text, "%d.%d.%d.%d", &part, &part, &part, &part) != 4;
}

/* What the CIB calls one node may be out of date when corosync calls another so: the
 * numbers were given anew since. */
static bool is_of_another(const struct ovnha_listed_nodes *listed, uint32_t id,
                          const char *name)
{
    for (size_t i = 0; i < listed->n; i++) {
        if (listed->node[i].id != id && strcmp(listed->node[i].name, name) == 0) {
            return true;
        }
    }
    return false;
}

static const char *name_of(const struct ovnha_listed_nodes *listed,
                           const struct ovnha_listed_node *one, const json_t *names,
                           const char *self)
{
    char key[16];

    snprintf(key, sizeof key, "%u", one->id);
    const char *name = json_string_value(json_object_get(names, key));

    if (one->id && one->id == listed->self) {
        return self;
    }
    if (name && strcmp(name, self) != 0 && !is_of_another(listed, one->id, name)) {
        return name;
    }
    if (one->name[0]) {
        return one->name;
    }
    return is_name(one->link[0]) ? one->link[0] : "";
}

/* In corosync's order: all try the same one first. */
static void take_links(const struct ovnha_listed_node *listed,
                       struct ovnha_cluster_node *node)
{
    for (size_t i = 0; i < OVNHA_LINKS_MAX; i++) {
        struct ovnha_node_link *link = &node->link[node->n_links];
        enum ovnha_family family;

        if (!listed->link[i][0]) {
            continue;
        }
        if (ovnha_addr_parse(listed->link[i], link->addr, &family, NULL) != OVNHA_OK) {
            link->addr[0] = '\0';
            ovnha_text_copy(link->host, sizeof link->host, listed->link[i]);
        }
        node->n_links++;
    }
}

void ovnha_nodes_name(const struct ovnha_listed_nodes *listed, const json_t *names,
                      const char *self, struct ovnha_cluster_nodes *nodes)
{
    memset(nodes, 0, sizeof *nodes);
    nodes->n = listed->n;
    for (size_t i = 0; i < listed->n; i++) {
        const struct ovnha_listed_node *one = &listed->node[i];
        struct ovnha_cluster_node *node = &nodes->node[i];

        node->id = one->id;
        ovnha_text_copy(node->name, sizeof node->name, name_of(listed, one, names, self));
        take_links(one, node);
    }
}

static void complete_node(struct ovnha_cluster_node *node,
                          const struct ovnha_cluster_node *known)
{
    for (size_t i = 0; i < node->n_links; i++) {
        struct ovnha_node_link *link = &node->link[i];

        for (size_t k = 0; link->host[0] && k < known->n_links; k++) {
            if (strcmp(link->host, known->link[k].host) == 0) {
                ovnha_text_copy(link->addr, sizeof link->addr, known->link[k].addr);
                break;
            }
        }
    }
}

void ovnha_nodes_complete(struct ovnha_cluster_nodes *nodes,
                          const struct ovnha_cluster_nodes *before)
{
    for (size_t i = 0; i < nodes->n; i++) {
        struct ovnha_cluster_node *node = &nodes->node[i];
        size_t k = 0;

        while (k < before->n && before->node[k].id != node->id) {
            k++;
        }
        if (k < before->n) {
            const struct ovnha_cluster_node *known = &before->node[k];

            if (!node->name[0] && !ovnha_nodes_find(nodes, known->name)) {
                ovnha_text_copy(node->name, sizeof node->name, known->name);
            }
            complete_node(node, known);
        }
    }
}

const struct ovnha_cluster_node *ovnha_nodes_find(const struct ovnha_cluster_nodes *nodes,
                                                  const char *name)
{
    for (size_t i = 0; name[0] && i < nodes->n; i++) {
        if (strcmp(nodes->node[i].name, name) == 0) {
            return &nodes->node[i];
        }
    }
    return NULL;
}

/*
 * The file.
 */

static bool read_link(json_t *json, struct ovnha_cluster_node *node)
{
    struct ovnha_node_link *link = &node->link[node->n_links];
    const char *host, *addr;

    if (node->n_links == OVNHA_LINKS_MAX ||
        json_unpack(json, "{s:s,s:s}", "host", &host, "address", &addr) != 0) {
        return false;
    }
    node->n_links++;
    return ovnha_text_copy(link->host, sizeof link->host, host) &&
           ovnha_text_copy(link->addr, sizeof link->addr, addr);
}

/* The first link is stored as a part of the node itself. */
static bool read_node(json_t *json, struct ovnha_cluster_node *node)
{
    const json_t *others = json_object_get(json, "links");
    const char *name;
    json_int_t id;
    bool ok = json_unpack(json, "{s:I,s:s}", "id", &id, "name", &name) == 0 &&
              read_link(json, node);

    for (size_t i = 0; ok && i < json_array_size(others); i++) {
        ok = read_link(json_array_get(others, i), node);
    }
    if (!ok) {
        return false;
    }
    node->id = (uint32_t)id;
    return ovnha_text_copy(node->name, sizeof node->name, name);
}

static void read_quorum(json_t *json, struct ovnha_quorum_settings *quorum)
{
    int device, algorithm, exception, votes, port;
    json_int_t tie_breaker = OVNHA_TIE_LOWEST;

    if (json_unpack(json, "{s:b,s:b,s:b,s:b,s:i,s?I}", "device", &device,
                    "other-algorithm", &algorithm, "exception", &exception, "other-votes",
                    &votes, "port", &port, "tie-breaker", &tie_breaker) == 0) {
        *quorum = (struct ovnha_quorum_settings){.has_device = device,
                                                 .has_other_algorithm = algorithm,
                                                 .has_exception = exception,
                                                 .has_other_votes = votes,
                                                 .port = (uint16_t)port,
                                                 .tie_breaker = (uint32_t)tie_breaker};
    }
}

static json_t *write_quorum(const struct ovnha_quorum_settings *quorum)
{
    return json_pack("{s:b,s:b,s:b,s:b,s:i,s:I}", "device", quorum->has_device,
                     "other-algorithm", quorum->has_other_algorithm, "exception",
                     quorum->has_exception, "other-votes", quorum->has_other_votes,
                     "port", quorum->port, "tie-breaker", (json_int_t)quorum->tie_breaker);
}

static bool read_nodes(json_t *json, struct ovnha_cluster_nodes *nodes)
{
    json_t *list;
    int format;

    if (json_unpack(json, "{s:i,s:o}", "format", &format, "nodes", &list) != 0 ||
        format != NODES_FORMAT || json_array_size(list) > OVNHA_NODES_MAX) {
        return false;
    }
    for (size_t i = 0; i < json_array_size(list); i++) {
        if (!read_node(json_array_get(list, i), &nodes->node[nodes->n++])) {
            return false;
        }
    }
    read_quorum(json_object_get(json, "quorum"), &nodes->quorum);
    return nodes->n > 0;
}

enum ovnha_result ovnha_nodes_read(const struct ovnha_context *context,
                                   struct ovnha_cluster_nodes *nodes,
                                   struct ovnha_err *err)
{
    static struct ovnha_json_file cache;
    const char *path = context->paths.nodes;
    json_t *json = ovnha_json_file_load(path, &cache);
    bool ok;

    memset(nodes, 0, sizeof *nodes);
    if (!json && access(path, F_OK) != 0) {
        return ovnha_fail(err, OVNHA_ERR_MISSING,
                          "the list of cluster nodes is not available yet");
    }
    ok = read_nodes(json, nodes);
    json_decref(json);
    if (!ok) {
        memset(nodes, 0, sizeof *nodes);
        return ovnha_fail(err, OVNHA_ERR_MISSING, "cannot parse %s", path);
    }
    return OVNHA_OK;
}

static json_t *write_node(const struct ovnha_cluster_node *node)
{
    json_t *others = json_array();

    for (size_t i = 1; i < node->n_links; i++) {
        json_array_append_new(others, json_pack("{s:s,s:s}", "host", node->link[i].host,
                                                "address", node->link[i].addr));
    }
    return json_pack("{s:I,s:s,s:s,s:s,s:o}", "id", (json_int_t)node->id, "name",
                     node->name, "host", node->link[0].host, "address",
                     node->link[0].addr, "links", others);
}

enum ovnha_result ovnha_nodes_write(const struct ovnha_context *context,
                                    const struct ovnha_cluster_nodes *nodes,
                                    struct ovnha_err *err)
{
    json_t *list = json_array();
    enum ovnha_result result;

    for (size_t i = 0; i < nodes->n; i++) {
        json_array_append_new(list, write_node(&nodes->node[i]));
    }
    json_t *json = json_pack("{s:i,s:o,s:o}", "format", NODES_FORMAT, "nodes", list,
                             "quorum", write_quorum(&nodes->quorum));

    result = ovnha_state_write_json(OVNHA_STATE_NODES, context->paths.nodes, json,
                                    JSON_INDENT(1), err);
    json_decref(json);
    return result;
}

static enum ovnha_result run_helper(const struct ovnha_context *context,
                                    const char *command, int ms, struct ovnha_err *err)
{
    char milliseconds[16];
    const char *const argv[] = {context->invocation->helper, command, milliseconds, NULL};
    const struct ovnha_spawn spawn = {.argv = argv};

    snprintf(milliseconds, sizeof milliseconds, "%d", ms);
    return ovnha_helper_run(&spawn, ovnha_deadline_after(ovnha_now(), ms), err);
}

enum ovnha_result ovnha_nodes_run_lookup(const struct ovnha_context *context, int ms,
                                         struct ovnha_err *err)
{
    return run_helper(context, "look-up-nodes", ms, err);
}

enum ovnha_result ovnha_nodes_run_refresh(const struct ovnha_context *context, int ms,
                                          struct ovnha_err *err)
{
    return run_helper(context, "look-up-nodes-again", ms, err);
}
