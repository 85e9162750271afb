/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the devices that would fence each node, and what keeps them from doing so. */
#include "fencing.h"

#include <regex.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "agent/cib/constraints.h"
#include "agent/cib/xml.h"
#include "libovnha/rules/fencing_turn.h"
#include "cluster_parts.h"
#include "libovnha/base/text_match.h"
#include "quorum_promotion.h"
#include "relay.h"

#define SEPARATORS " \t\n,;"

/*
 * The configuration.
 */

const char *ovnha_watchdog_property(const struct ovnha_cli_cluster *cluster)
{
    return ovnha_cli_name_in_force(cluster, "fencing-watchdog-timeout",
                                   "stonith-watchdog-timeout");
}

long long ovnha_watchdog_wait_ms(const struct ovnha_cli_cluster *cluster)
{
    return ovnha_parse_duration(
        ovnha_cli_cluster_property(cluster, ovnha_watchdog_property(cluster), "0"));
}

static bool has_watchdog(const struct ovnha_cli_cluster *cluster)
{
    return ovnha_watchdog_wait_ms(cluster) != 0;
}

static bool has_fencing_device(const struct ovnha_cli_cluster *cluster)
{
    for (size_t i = 0; i < cluster->n_resources; i++) {
        const char *class = cluster->resource[i].class;

        if (class && strcmp(class, "stonith") == 0) {
            return true;
        }
    }
    return has_watchdog(cluster);
}

enum ovnha_cli_fencing ovnha_cli_cluster_fencing(const struct ovnha_cli_cluster *cluster)
{
    const char *name =
        ovnha_cli_name_in_force(cluster, "fencing-enabled", "stonith-enabled");

    if (!ovnha_boolean_or(ovnha_cli_cluster_property(cluster, name, NULL), true)) {
        return OVNHA_CLI_FENCING_OFF;
    }
    return has_fencing_device(cluster) ? OVNHA_CLI_FENCED : OVNHA_CLI_WITHOUT_DEVICE;
}

/* An entry of a host map continues with ":PORT" or "=PORT". */
static bool list_has(const char *list, const char *name)
{
    while (list && *list) {
        list += strspn(list, SEPARATORS);
        const size_t length = strcspn(list, SEPARATORS ":=");

        if (length == strlen(name) && strncasecmp(list, name, length) == 0) {
            return true;
        }
        list += strcspn(list, SEPARATORS);
    }
    return false;
}

/* Only the fencer can ask a device for its nodes, so such a device counts for all. */
bool ovnha_device_covers(const struct ovnha_cli_resource *device, const char *node)
{
    const char *check = ovnha_cli_pairs_get(&device->params, "pcmk_host_check");
    const char *list = ovnha_cli_pairs_get(&device->params, "pcmk_host_list");
    const char *map = ovnha_cli_pairs_get(&device->params, "pcmk_host_map");
    const bool is_static = check ? strcasecmp(check, "static-list") == 0 : list || map;

    if (strcmp(device->class, "stonith") != 0) {
        return false;
    }
    if (strcmp(device->type, "fence_kdump") == 0) {
        return false; /* it only recognizes a kernel that has crashed */
    }
    return !is_static || list_has(list, node) || list_has(map, node);
}

/* A device named "watchdog" limits watchdog fencing to its nodes. */
static bool has_watchdog_on(const struct ovnha_cli_cluster *cluster, const char *node)
{
    const struct ovnha_cli_resource *limit =
        ovnha_cli_cluster_resource(cluster, "watchdog");

    if (limit && strcmp(limit->type, "fence_watchdog") == 0) {
        return has_watchdog(cluster) && ovnha_device_covers(limit, node);
    }
    return has_watchdog(cluster);
}

static bool matches(const char *pattern, const char *name)
{
    regex_t regex;

    if (regcomp(&regex, pattern, REG_EXTENDED | REG_NOSUB) != 0) {
        return false;
    }
    const bool is_match = regexec(&regex, name, 0, NULL, 0) == 0;

    regfree(&regex);
    return is_match;
}

static bool names(const xmlNode *level, const char *node)
{
    return strcasecmp(ovnha_xml_get(level, "target"), node) == 0;
}

static bool selects(const struct ovnha_config *config, const xmlNode *level,
                    const char *node)
{
    const char *pattern = ovnha_xml_get(level, "target-pattern");
    const char *attribute = ovnha_xml_get(level, "target-attribute");

    if (pattern[0]) {
        return matches(pattern, node);
    }
    if (attribute[0]) {
        const char *value = ovnha_config_attribute(config, node, attribute);

        return value && ovnha_xml_attribute_is(level, "target-value", value);
    }
    return false;
}

static void add_id(struct ovnha_fencing_level *level, const char *id)
{
    const size_t used = strlen(level->ids);

    snprintf(level->ids + used, sizeof level->ids - used, "%s%.128s", used ? "," : "",
             id);
}

static void add_devices(const struct ovnha_cli_cluster *cluster, const char *list,
                        const char *node, struct ovnha_fencing_level *level)
{
    while (*list && level->n < OVNHA_FENCING_DEVICES) {
        const size_t length = strcspn(list, SEPARATORS);
        char id[OVNHA_NODE_SIZE];

        snprintf(id, sizeof id, "%.*s", (int)length, list);
        const struct ovnha_cli_resource *device = ovnha_cli_cluster_resource(cluster, id);

        add_id(level, id);
        if (device && ovnha_device_covers(device, node)) {
            level->device[level->n++] = device;
        } else {
            level->is_incomplete = true;
        }
        list += length + strspn(list + length, SEPARATORS);
    }
}

static void add_topology(const struct ovnha_cli_cluster *cluster, const char *node,
                         struct ovnha_fencing_plan *plan)
{
    const struct ovnha_config *config = &cluster->documents->config;
    const xmlNode *topology = ovnha_xml_child(
        ovnha_xml_child(config->root, "configuration"), "fencing-topology");

    /* The fencer uses one topology for a node, and prefers the one with its name. */
    for (const xmlNode *one = ovnha_xml_child(topology, "fencing-level"); one;
         one = ovnha_xml_next(one)) {
        plan->has_own_topology |= names(one, node);
    }
    for (long index = 1; index <= OVNHA_FENCING_LEVELS; index++) {
        struct ovnha_fencing_level *level = &plan->level[plan->n];

        for (const xmlNode *one = ovnha_xml_child(topology, "fencing-level"); one;
             one = ovnha_xml_next(one)) {
            if (strtol(ovnha_xml_get(one, "index"), NULL, 10) != index) {
                continue;
            }
            if (plan->has_own_topology ? names(one, node) : selects(config, one, node)) {
                add_devices(cluster, ovnha_xml_get(one, "devices"), node, level);
                plan->has_watchdog |= list_has(ovnha_xml_get(one, "devices"), "watchdog");
            }
        }
        plan->n += level->n > 0 || level->is_incomplete;
    }
}

struct ovnha_fencing_plan ovnha_fencing_plan_for(const struct ovnha_cli_cluster *cluster,
                                                 const char *node)
{
    struct ovnha_fencing_plan plan = {0};

    add_topology(cluster, node, &plan);
    plan.has_topology = plan.n > 0;
    plan.has_watchdog =
        has_watchdog_on(cluster, node) && (plan.has_watchdog || !plan.has_topology);
    if (plan.has_topology) {
        return plan;
    }
    for (size_t i = 0; i < cluster->n_resources && plan.n < OVNHA_FENCING_LEVELS; i++) {
        if (ovnha_device_covers(&cluster->resource[i], node)) {
            add_devices(cluster, cluster->resource[i].id, node, &plan.level[plan.n++]);
        }
    }
    return plan;
}

bool ovnha_is_heuristic(const struct ovnha_cli_resource *device)
{
    return ovnha_starts_with(device->type, "fence_heuristics_");
}

bool ovnha_is_delay(const struct ovnha_cli_resource *device)
{
    return strcmp(device->type, OVNHA_DELAY_AGENT) == 0;
}

/* Such a device succeeds without acting on the node. */
static bool has_no_effect(const struct ovnha_cli_resource *device)
{
    static const char *const remappings[] = {"pcmk_reboot_action", "pcmk_off_action"};
    static const char harmless[] = "metadata monitor status list on validate-all";

    for (size_t i = 0; i < sizeof remappings / sizeof remappings[0]; i++) {
        const char *action = ovnha_cli_pairs_get(&device->params, remappings[i]);

        if (action && list_has(harmless, action)) {
            return true;
        }
    }
    return ovnha_is_heuristic(device) || strcmp(device->type, "fence_dummy") == 0;
}

bool ovnha_can_level_succeed(const struct ovnha_fencing_level *level)
{
    for (size_t i = 0; i < level->n; i++) {
        if (ovnha_is_delay(level->device[i]) && !has_no_effect(level->device[i])) {
            return false;
        }
    }
    return !level->is_incomplete;
}

/* Such a device leaves the host and its network running. */
static bool fences_only_storage(const struct ovnha_cli_resource *device)
{
    static const char *const types[] = {"fence_scsi", "fence_mpath", "fence_brocade",
                                        "fence_sanbox2", "fence_cisco_mds"};

    for (size_t i = 0; i < sizeof types / sizeof types[0]; i++) {
        if (strcmp(device->type, types[i]) == 0) {
            return true;
        }
    }
    return false;
}

/* Whether a level that succeeds has stopped the node. */
static struct ovnha_cli_fencing_gap judge_effect(const struct ovnha_fencing_level *level)
{
    struct ovnha_cli_fencing_gap gap = {OVNHA_GAP_HEURISTIC, level->device[0]->id};

    for (size_t i = 0; i < level->n; i++) {
        const struct ovnha_cli_resource *device = level->device[i];

        if (fences_only_storage(device)) {
            gap = (struct ovnha_cli_fencing_gap){OVNHA_GAP_STORAGE, device->id};
        } else if (!has_no_effect(device)) {
            return (struct ovnha_cli_fencing_gap){OVNHA_GAP_NONE, device->id};
        }
    }
    return gap;
}

/*
 * The state.
 */

bool ovnha_is_disabled(const struct ovnha_cli_resource *device)
{
    const char *role = ovnha_cli_meta(device, "target-role");

    return role && strcasecmp(role, "Stopped") == 0;
}

struct ban_search {
    const char *node;
    bool is_found;
};

static void find_ban(const struct ovnha_location *location, void *aux)
{
    struct ban_search *search = aux;

    for (size_t i = 0; i < location->n_scores; i++) {
        if (strcmp(location->score[i].node, search->node) == 0) {
            search->is_found |= ovnha_cli_score(location->score[i].score) < 0;
        }
    }
}

static bool is_banned_in_cib(const struct ovnha_config *config, const char *id,
                             const char *node)
{
    struct ban_search search = {.node = node};

    ovnha_locations_visit(config, ovnha_resource_find(config->resources, id), find_ban,
                          &search);
    return search.is_found;
}

/* For the fencer, any negative score is a ban. */
bool ovnha_is_device_banned(const struct ovnha_cli_cluster *cluster,
                            const struct ovnha_cli_resource *device, const char *node)
{
    if (!ovnha_cli_has_status(cluster)) {
        return is_banned_in_cib(&cluster->documents->config, device->id, node);
    }
    for (size_t i = 0; i < cluster->n_bans; i++) {
        const struct ovnha_cli_ban *ban = &cluster->ban[i];

        if (strcmp(ban->node, node) == 0 && ovnha_cli_is_named(device, ban->resource)) {
            return !ovnha_cli_runs_on(device, node);
        }
    }
    return false;
}

/* A failed start shows that this node cannot use the device.  Any other failure is over
 * once the device has started again. */
static bool has_failed_on(const struct ovnha_cli_cluster *cluster,
                          const struct ovnha_cli_resource *device, const char *node)
{
    for (size_t i = 0; i < cluster->n_failures; i++) {
        const struct ovnha_cli_failure *failure = &cluster->failure[i];
        const bool is_own_start =
            strcmp(failure->task, "start") == 0 && strcmp(failure->node, node) == 0;

        if (strcmp(failure->resource, device->id) != 0) {
            continue;
        }
        if (is_own_start || device->n_on == 0) {
            return !ovnha_cli_runs_on(device, node);
        }
    }
    return false;
}

static bool may_be_online(const struct ovnha_cli_cluster *cluster, const char *name)
{
    const struct ovnha_cli_node *node = ovnha_cli_cluster_node(cluster, name);

    return node ? node->online : !ovnha_cli_has_status(cluster);
}

/* The fencer also uses a device that is not started, unless it is disabled or banned. */
static struct ovnha_cli_fencing_gap judge_device(const struct ovnha_cli_cluster *cluster,
                                                 const struct ovnha_cli_resource *device,
                                                 const char *target)
{
    struct ovnha_cli_fencing_gap gap = {OVNHA_GAP_NONE, device->id};

    if (ovnha_is_disabled(device)) {
        gap.kind = OVNHA_GAP_DISABLED;
        return gap;
    }
    for (size_t i = 0; i < ovnha_cli_count_cluster_nodes(cluster); i++) {
        const char *other = cluster->documents->config.node[i].name;

        if (strcmp(other, target) == 0 || !may_be_online(cluster, other)) {
            continue;
        }
        if (ovnha_is_device_banned(cluster, device, other)) {
            gap.kind = OVNHA_GAP_BANNED;
        } else if (has_failed_on(cluster, device, other)) {
            gap.kind = OVNHA_GAP_FAILED;
        } else {
            gap.kind = OVNHA_GAP_NONE;
            break;
        }
    }
    return gap;
}

static struct ovnha_cli_fencing_gap judge_level(const struct ovnha_cli_cluster *cluster,
                                                const struct ovnha_fencing_level *level,
                                                const char *target)
{
    for (size_t i = 0; i < level->n; i++) {
        const struct ovnha_cli_fencing_gap gap =
            judge_device(cluster, level->device[i], target);

        if (gap.kind != OVNHA_GAP_NONE) {
            return gap;
        }
    }
    return judge_effect(level);
}

struct ovnha_cli_fencing_gap
ovnha_find_fencing_gap(const struct ovnha_cli_cluster *cluster, const char *target)
{
    const struct ovnha_fencing_plan plan = ovnha_fencing_plan_for(cluster, target);
    struct ovnha_cli_fencing_gap best = {
        plan.has_watchdog ? OVNHA_GAP_NONE : OVNHA_GAP_NO_DEVICE, ""};

    for (size_t i = 0; i < plan.n; i++) {
        if (!ovnha_can_level_succeed(&plan.level[i])) {
            continue;
        }
        const struct ovnha_cli_fencing_gap gap =
            judge_level(cluster, &plan.level[i], target);

        if (gap.kind == OVNHA_GAP_HEURISTIC || gap.kind == OVNHA_GAP_STORAGE) {
            return gap;
        }
        best = gap.kind < best.kind ? gap : best;
    }
    return best;
}

bool ovnha_is_fencing_pending(const struct ovnha_cli_cluster *cluster, const char *node)
{
    const xmlNode *mon =
        cluster->documents ? xmlDocGetRootElement(cluster->documents->mon) : NULL;

    for (const xmlNode *event =
             ovnha_xml_child(ovnha_xml_child(mon, "fence_history"), "fence_event");
         event; event = ovnha_xml_next(event)) {
        const bool is_pending = ovnha_xml_attribute_is(event, "status", "pending") &&
                                !ovnha_xml_attribute_is(event, "action", "on");
        const struct ovnha_cli_node *origin =
            ovnha_cli_cluster_node(cluster, ovnha_xml_get(event, "origin"));

        /* The request of a node that was powered off stays listed until its return. */
        if (!origin || !origin->online) {
            continue;
        }
        if (is_pending && ovnha_xml_attribute_is(event, "target", node)) {
            return true;
        }
    }
    return false;
}

bool ovnha_cli_is_corosync_node(const struct ovnha_cli_cluster *cluster, const char *name)
{
    const struct ovnha_config_node *node =
        ovnha_config_node(&cluster->documents->config, name);

    return node && node->kind == OVNHA_NODE_CLUSTER;
}

void ovnha_cli_read_fencing_gaps(struct ovnha_cli_cluster *cluster)
{
    if (ovnha_cli_cluster_fencing(cluster) == OVNHA_CLI_FENCING_OFF) {
        return;
    }
    for (size_t i = 0; i < cluster->n_nodes; i++) {
        struct ovnha_cli_node *node = &cluster->node[i];

        if (ovnha_cli_is_corosync_node(cluster, node->name)) {
            node->fencing_gap = ovnha_find_fencing_gap(cluster, node->name);
            node->needs_sbd = ovnha_fencing_plan_for(cluster, node->name).has_watchdog;
        }
    }
}
