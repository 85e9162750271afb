/* SPDX-License-Identifier: Apache-2.0 */
/* Reads a node's entry in the status section, and the results of the fencer. */
#include "node_status.h"

#include <string.h>

#include <glib.h>

#include "agent/base/scalar.h"
#include "libovnha/base/json_member.h"
#include "resources.h"
#include "xml.h"

/* Returns the ID of a set of results, after the one in `element` was added.  The ID does
 * not depend on their order, and so not on a clock.  It is odd, because 0 means none. */
static uint32_t add_result(uint32_t id, const xmlNode *element,
                           const char *const *attributes)
{
    uint32_t hash = 0;

    for (; *attributes; attributes++) {
        hash = hash * 1000003 + g_str_hash(ovnha_xml_get(element, *attributes));
    }
    return (id + 2 * hash) | 1U;
}

/*
 * The status section.
 */

static const xmlNode *find_bundle(const xmlNode *root, const char *resource)
{
    const xmlNode *configuration = ovnha_xml_child(root, "configuration");

    return ovnha_resource_bundle(
        ovnha_resource_find(ovnha_xml_child(configuration, "resources"), resource));
}

/* A bundle's containers are named BUNDLE-RUNTIME-NUMBER.  The history of the instance
 * itself belongs to a guest node, which can move between hosts. */
char *ovnha_node_status_xpath(const xmlNode *root, const char *resource)
{
    const xmlNode *bundle = find_bundle(root, resource);
    char *test = bundle ? g_strdup_printf("starts-with(@id,concat('%s-',@type,'-'))",
                                          ovnha_xml_get(bundle, "id"))
                        : g_strdup_printf("@id='%s'", resource);
    char *path = g_strdup_printf("/cib/status/node_state | /cib/status/node_state/lrm | "
                                 "/cib/status/node_state/lrm/lrm_resources/"
                                 "lrm_resource[%s]/lrm_rsc_op[contains(@id,'_last_0')]",
                                 test);

    g_free(test);
    return path;
}

/* Since Pacemaker 2.1.7, in_ccm and crmd are the time at which the node joined, or 0.
 * Before, they are words. */
static bool says_no(const xmlNode *state, const char *name)
{
    static const char *const negatives[] = {"", "0", "false", "offline", NULL};

    return g_strv_contains(negatives, ovnha_xml_get(state, name));
}

static const xmlNode *find_state(const xmlNode *root, const char *node)
{
    for (const xmlNode *state = ovnha_xml_child(root, "node_state"); state;
         state = ovnha_xml_next(state)) {
        if (ovnha_xml_attribute_is(state, "uname", node)) {
            return state;
        }
    }
    return NULL;
}

/* The element after `match` if it has that name, or NULL. */
static const xmlNode *next_match(const xmlNode *match, const char *name)
{
    if (!match || !match->next) {
        return NULL;
    }
    return ovnha_xml_is(match->next, name) ? match->next : NULL;
}

static enum ovnha_node_entry read_entry(const xmlNode *state)
{
    if (!ovnha_xml_get(state, "expected")[0]) {
        return OVNHA_NODE_UNSEEN;
    }
    if (!ovnha_xml_attribute_is(state, "expected", "down")) {
        return OVNHA_NODE_EXPECTED;
    }
    if (!says_no(state, "crmd")) {
        return OVNHA_NODE_EXPECTED; /* it is still joining or shutting down */
    }
    return next_match(state, "lrm") ? OVNHA_NODE_SHUT_DOWN : OVNHA_NODE_RESET;
}

static bool shows_stopped(const xmlNode *operation)
{
    if (ovnha_xml_attribute_is(operation, "operation", "stop")) {
        return ovnha_xml_attribute_is(operation, "rc-code", "0");
    }
    return ovnha_xml_attribute_is(operation, "operation", "monitor") &&
           ovnha_xml_attribute_is(operation, "rc-code", "7");
}

/* Any container of a bundle can run on a host, so each of them needs a result. */
static void read_operations(const xmlNode *state, long n_needed,
                            struct ovnha_node_status *status)
{
    static const char *const identity[] = {"transition-key", "call-id", "last-rc-change",
                                           NULL};
    const xmlNode *history = next_match(state, "lrm");
    uint32_t stop = 0;

    for (const xmlNode *operation = next_match(history, "lrm_rsc_op"); operation;
         operation = next_match(operation, "lrm_rsc_op")) {
        const int64_t time =
            g_ascii_strtoll(ovnha_xml_get(operation, "last-rc-change"), NULL, 10);

        status->result_time = MAX(status->result_time, time);
        if (!shows_stopped(operation)) {
            status->is_started = true;
            return;
        }
        stop = add_result(stop, operation, identity);
        n_needed--;
    }
    status->stop = n_needed <= 0 ? stop : 0;
}

/* Pacemaker has renamed these properties. */
static const char *fencing_property(const struct ovnha_config *config, const char *name,
                                    const char *former_name)
{
    const char *text = NULL;

    if (ovnha_config_knows_fencing_names(ovnha_config_property(config, "dc-version"))) {
        text = ovnha_config_property(config, name);
    }
    return text ? text : ovnha_config_property(config, former_name);
}

static bool is_fencing_enabled(const struct ovnha_config *config)
{
    return ovnha_boolean_or(
        fencing_property(config, "fencing-enabled", "stonith-enabled"), true);
}

/* Beside other devices, sbd may only guard against a hung node. */
static bool fences_by_watchdog(const struct ovnha_config *config)
{
    const char *timeout =
        fencing_property(config, "fencing-watchdog-timeout", "stonith-watchdog-timeout");

    if (!ovnha_boolean_or(ovnha_config_property(config, "have-watchdog"), false)) {
        return false;
    }
    for (const xmlNode *one = ovnha_resource_next(config->resources, nullptr); one;
         one = ovnha_resource_next(config->resources, one)) {
        if (strstr(ovnha_xml_get(ovnha_resource_agent(one), "type"), "sbd")) {
            return true;
        }
    }
    return timeout && ovnha_parse_duration(timeout) != 0;
}

struct ovnha_node_status ovnha_node_status_read(const struct ovnha_config *config,
                                                const char *resource, const char *node)
{
    const xmlNode *bundle = find_bundle(config->root, resource);
    const long n_instances =
        bundle ? ovnha_parse_score(ovnha_bundle_replicas(bundle)) : 1;
    const xmlNode *state = find_state(config->root, node);
    struct ovnha_node_status status = {
        .entry = OVNHA_NODE_UNSEEN,
        .is_offline = true,
        .lacks_fencing = !is_fencing_enabled(config),
        .has_watchdog = fences_by_watchdog(config),
        .lacks_boot_fencing =
            !ovnha_boolean_or(ovnha_config_property(config, "startup-fencing"), true)};

    if (state) {
        status.entry = read_entry(state);
        status.is_offline = says_no(state, "in_ccm") && says_no(state, "crmd");
        read_operations(state, n_instances, &status);
    }
    return status;
}

/*
 * The fencer's history.
 */

/* The action "on" is unfencing. */
static bool has_stopped_target(const xmlNode *event)
{
    return ovnha_xml_attribute_is(event, "status", "success") &&
           !ovnha_xml_attribute_is(event, "action", "on");
}

static void add_fencing(json_t *fencings, const xmlNode *event)
{
    static const char *const identity[] = {"action", "client", "origin", "completed",
                                           NULL};
    const char *target = ovnha_xml_get(event, "target");
    const uint32_t id = (uint32_t)json_integer_value(json_object_get(fencings, target));

    json_object_set_new(fencings, target, json_integer(add_result(id, event, identity)));
}

/* Of two events at the same time, a confirmation counts. */
static void note_confirmation(json_t *fencings, json_t *latest, const xmlNode *event)
{
    const char *target = ovnha_xml_get(event, "target");
    const char *time = ovnha_xml_get(event, "completed");
    const int order = strcmp(time, ovnha_json_string_or_empty(latest, target));
    g_autofree char *key = g_strconcat(target, OVNHA_CONFIRMED_SUFFIX, nullptr);

    if (order < 0) {
        return;
    }
    json_object_set_new(latest, target, json_string(time));
    if (ovnha_xml_attribute_is(event, "delegate", "a human")) {
        json_object_set_new(fencings, key, json_true());
    } else if (order > 0) {
        json_object_del(fencings, key);
    }
}

json_t *ovnha_fencings_read(const char *xml)
{
    xmlDoc *doc = ovnha_xml_parse(xml);
    const xmlNode *root = doc ? xmlDocGetRootElement(doc) : NULL;

    if (!root || !ovnha_xml_is(root, "pacemaker-result")) {
        xmlFreeDoc(doc);
        return NULL;
    }
    json_t *fencings = json_object();
    json_auto_t *latest = json_object();

    for (const xmlNode *event = ovnha_xml_find(root, "fence_event"); event;
         event = ovnha_xml_next(event)) {
        if (has_stopped_target(event)) {
            add_fencing(fencings, event);
            note_confirmation(fencings, latest, event);
        }
    }
    xmlFreeDoc(doc);
    return fencings;
}
