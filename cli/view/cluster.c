/* SPDX-License-Identifier: Apache-2.0 */
/* Questions about the cluster as Pacemaker sees it. */
#include "cluster.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include <jansson.h>

#include <ovnha/role.h>
#include <ovnha/text.h>

#include "agent/cib/config.h"
#include "libovnha/protocol/lag.h"
#include "cluster_parts.h"

void *ovnha_cli_grow(void *list, size_t n, size_t size)
{
    char *longer = realloc(list, (n + 1) * size);

    if (!longer) {
        abort(); /* a few bytes: nothing else would go on either */
    }
    memset(longer + n * size, 0, size);
    return longer;
}

/*
 * Words and numbers.
 */

const char *ovnha_cli_role_to_str(enum ovnha_cli_role role)
{
    static const char *const words[] = {
        [OVNHA_CLI_NOTHING] = "",
        [OVNHA_CLI_STOPPED] = OVNHA_WORD_STOPPED,
        [OVNHA_CLI_STARTED] = OVNHA_WORD_STARTED,
        [OVNHA_CLI_UNPROMOTED] = OVNHA_WORD_UNPROMOTED,
        [OVNHA_CLI_PROMOTED] = OVNHA_WORD_PROMOTED,
    };

    return words[role];
}

bool ovnha_cli_role_runs(enum ovnha_cli_role role)
{
    return role == OVNHA_CLI_PROMOTED || role == OVNHA_CLI_UNPROMOTED;
}

/*
 * Look-ups.
 */

void ovnha_cli_index(GHashTable *positions, const char *name, size_t position)
{
    if (!g_hash_table_contains(positions, name)) {
        g_hash_table_insert(positions, (char *)name, GSIZE_TO_POINTER(position));
    }
}

/* SIZE_MAX if the name is absent. */
static size_t position_of(GHashTable *positions, const char *name)
{
    void *position;

    if (!g_hash_table_lookup_extended(positions, name, NULL, &position)) {
        return SIZE_MAX;
    }
    return GPOINTER_TO_SIZE(position);
}

struct ovnha_cli_node *ovnha_cli_host_of(const struct ovnha_cli_cluster *cluster,
                                         const char *guest)
{
    const size_t i = position_of(cluster->documents->hosts, guest);

    return i < cluster->n_nodes ? &cluster->node[i] : NULL;
}

const struct ovnha_cli_node *
ovnha_cli_cluster_node(const struct ovnha_cli_cluster *cluster, const char *name)
{
    size_t i = cluster->documents ? position_of(cluster->documents->nodes, name) : 0;

    for (; i < cluster->n_nodes; i++) {
        if (strcmp(cluster->node[i].name, name) == 0) {
            return &cluster->node[i];
        }
    }
    return NULL;
}

const struct ovnha_cli_resource *
ovnha_cli_cluster_resource(const struct ovnha_cli_cluster *cluster, const char *id)
{
    size_t i = cluster->documents ? position_of(cluster->documents->resources, id) : 0;

    for (; i < cluster->n_resources; i++) {
        if (strcmp(cluster->resource[i].id, id) == 0) {
            return &cluster->resource[i];
        }
    }
    return NULL;
}

const char *ovnha_cli_name_in_rules(const struct ovnha_cli_cluster *cluster,
                                    const char *node)
{
    const struct ovnha_cli_node *found = ovnha_cli_cluster_node(cluster, node);

    return found && found->container && found->container[0] ? found->container : node;
}

const char *ovnha_cli_pairs_get(const struct ovnha_cli_pairs *pairs, const char *name)
{
    for (size_t i = 0; i < pairs->n; i++) {
        if (strcmp(pairs->pair[i].name, name) == 0) {
            return pairs->pair[i].value;
        }
    }
    return NULL;
}

const char *ovnha_cli_meta(const struct ovnha_cli_resource *resource, const char *name)
{
    const char *own = ovnha_cli_pairs_get(&resource->meta, name);

    return own && *own ? own : ovnha_cli_pairs_get(&resource->all_meta, name);
}

const char *ovnha_cli_cluster_property(const struct ovnha_cli_cluster *cluster,
                                       const char *name, const char *otherwise)
{
    const char *value = ovnha_cli_pairs_get(&cluster->properties, name);

    return value ? value : otherwise;
}

bool ovnha_cli_take_record(struct ovnha_cli_cluster *cluster, const char *text)
{
    struct ovnha_repl_state record;

    if (ovnha_repl_parse(text, &record, NULL) != OVNHA_OK) {
        return false;
    }
    cluster->record_known = true;
    cluster->record = record;
    /* A lagging replica is promotable, but no command may take it for one in sync. */
    cluster->record.in_sync.n = 0;
    for (size_t i = 0; i < record.in_sync.n; i++) {
        if (ovnha_repl_is_current(&record, record.in_sync.member[i].node)) {
            cluster->record.in_sync.member[cluster->record.in_sync.n++] =
                record.in_sync.member[i];
        }
    }
    return true;
}

const char *ovnha_cli_name_in_force(const struct ovnha_cli_cluster *cluster,
                                    const char *name, const char *older)
{
    const bool is_known = ovnha_config_knows_fencing_names(
        ovnha_cli_pairs_get(&cluster->properties, "dc-version"));

    return is_known && ovnha_cli_pairs_get(&cluster->properties, name) ? name : older;
}

const char *ovnha_cli_top_of(const struct ovnha_cli_resource *resource)
{
    return resource->top[0] ? resource->top : resource->id;
}

bool ovnha_cli_is_named(const struct ovnha_cli_resource *resource, const char *name)
{
    return name[0] &&
           (strcmp(resource->id, name) == 0 || strcmp(resource->top, name) == 0 ||
            strcmp(resource->group, name) == 0);
}

bool ovnha_cli_bars_promotion(const char *target_role)
{
    static const char *const roles[] = {"Stopped", "Unpromoted", "Slave"};

    for (size_t i = 0; target_role && i < sizeof roles / sizeof roles[0]; i++) {
        if (strcasecmp(target_role, roles[i]) == 0) {
            return true;
        }
    }
    return false;
}

bool ovnha_cli_take_daemon_record(struct ovnha_cli_cluster *cluster, const json_t *reply)
{
    const char *text = json_string_value(json_object_get(reply, "record"));
    struct ovnha_repl_state own;

    if (!text || ovnha_repl_parse(text, &own, NULL) != OVNHA_OK) {
        return false;
    }
    const json_t *dispute = json_object_get(reply, "dispute");
    const char *of_site = json_string_value(json_object_get(dispute, "site-record"));

    if (dispute) {
        (void)ovnha_cli_take_record(cluster, of_site ? of_site : "");
        return true;
    }
    /* A node whose state file is invalid reports an empty state. */
    if (ovnha_repl_exists(&own) || !cluster->record_known) {
        (void)ovnha_cli_take_record(cluster, text);
    }
    return true;
}

bool ovnha_cli_has_status(const struct ovnha_cli_cluster *cluster)
{
    return cluster->n_nodes > 0;
}

size_t ovnha_cli_cluster_count_running(const struct ovnha_cli_cluster *cluster)
{
    size_t n = 0;

    for (size_t i = 0; i < cluster->n_nodes; i++) {
        n += ovnha_cli_role_runs(cluster->node[i].role);
    }
    return n;
}

size_t ovnha_cli_cluster_count_promoted(const struct ovnha_cli_cluster *cluster)
{
    size_t n = 0;

    for (size_t i = 0; i < cluster->n_nodes; i++) {
        n += cluster->node[i].role == OVNHA_CLI_PROMOTED;
    }
    return n;
}

const struct ovnha_cli_node *
ovnha_cli_cluster_promoted(const struct ovnha_cli_cluster *cluster)
{
    size_t i = 0;

    while (i < cluster->n_nodes && cluster->node[i].role != OVNHA_CLI_PROMOTED) {
        i++;
    }
    return ovnha_cli_cluster_count_promoted(cluster) == 1 ? &cluster->node[i] : NULL;
}
