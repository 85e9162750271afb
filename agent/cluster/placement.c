/* SPDX-License-Identifier: Apache-2.0 */
/* Where copies may run and be promoted, by Pacemaker's own scheduler. */
#include "placement.h"

#include <stdlib.h>
#include <string.h>

#include <ovnha/deadline.h>
#include <ovnha/spawn.h>
#include <ovnha/text.h>

#include "agent/base/scalar.h"
#include "agent/cib/xml.h"
#include "agent/cib/bundle.h"

#define ASK_MS     2000
#define OUTPUT_MAX ((size_t)16 * 1024 * 1024)

typedef char names[OVNHA_NODES_MAX][OVNHA_NODE_SIZE];

static bool is_named(const names list, size_t n, const char *node)
{
    for (size_t i = 0; i < n; i++) {
        if (strcmp(list[i], node) == 0) {
            return true;
        }
    }
    return false;
}

static void add_name(names list, size_t *n, const char *node)
{
    if (node[0] && *n < OVNHA_NODES_MAX && !is_named(list, *n, node)) {
        ovnha_text_copy(list[(*n)++], OVNHA_NODE_SIZE, node);
    }
}

bool ovnha_placement_never(const struct ovnha_placement *placement, const char *node)
{
    return placement->known && is_named(placement->never, placement->n_never, node);
}

bool ovnha_placement_allows(const struct ovnha_placement *placement, const char *node)
{
    if (!placement->known || placement->n_allowed == OVNHA_NODES_MAX) {
        return !ovnha_placement_never(placement, node);
    }
    return is_named(placement->allowed, placement->n_allowed, node);
}

bool ovnha_placement_barred(const struct ovnha_placement *placement, const char *node)
{
    return placement->known && is_named(placement->barred, placement->n_barred, node);
}

/* "ovndb:2" is an instance of resource "ovndb". */
static bool is_instance(const xmlNode *element, const char *resource)
{
    const char *id = ovnha_xml_get(element, "id");
    const size_t length = strlen(resource);

    return strncmp(id, resource, length) == 0 && id[length] == ':';
}

static bool is_minus_infinity(const xmlNode *element)
{
    return ovnha_parse_score(ovnha_xml_get(element, "score")) == -OVNHA_SCORE_INFINITY;
}

/* The clone's own scores are what constraints say.  An instance's come later, and tell
 * which nodes others have taken. */
static bool is_score_of_clone(const xmlNode *element, const char *resource)
{
    return ovnha_xml_is(element, "node_weight") && is_instance(element, resource) &&
           strstr(ovnha_xml_get(element, "function"), "clone");
}

static void read_weight(const xmlNode *score, struct ovnha_placement *placement)
{
    const char *node = ovnha_xml_get(score, "node");

    placement->known = true;
    if (is_minus_infinity(score)) {
        add_name(placement->never, &placement->n_never, node);
    } else {
        add_name(placement->allowed, &placement->n_allowed, node);
    }
}

static void read_scores(const xmlNode *allocations, const char *resource,
                        struct ovnha_placement *placement)
{
    for (const xmlNode *one = allocations->children; one; one = one->next) {
        if (is_score_of_clone(one, resource)) {
            read_weight(one, placement);
        } else if (ovnha_xml_is(one, "promotion_score") && is_instance(one, resource)) {
            placement->copies++;
            add_name(placement->placed, &placement->n_placed, ovnha_xml_get(one, "node"));
            if (is_minus_infinity(one)) {
                add_name(placement->barred, &placement->n_barred,
                         ovnha_xml_get(one, "node"));
            }
        }
    }
}

static void read_spare_nodes(const xmlNode *status, struct ovnha_placement *placement)
{
    const xmlNode *nodes = ovnha_xml_child(status, "nodes");

    for (const xmlNode *one = nodes ? nodes->children : NULL; one; one = one->next) {
        const char *name = ovnha_xml_is(one, "node") ? ovnha_xml_get(one, "name") : "";

        if (is_named(placement->allowed, placement->n_allowed, name) &&
            !is_named(placement->placed, placement->n_placed, name) &&
            ovnha_xml_attribute_is(one, "online", "true") &&
            !ovnha_xml_attribute_is(one, "unclean", "true") &&
            !ovnha_xml_attribute_is(one, "standby", "true") &&
            !ovnha_xml_attribute_is(one, "maintenance", "true") &&
            !ovnha_xml_attribute_is(one, "shutdown", "true")) {
            add_name(placement->spare, &placement->n_spare, name);
        }
    }
}

static size_t count_instances(const xmlNode *parent, const char *resource)
{
    size_t n = 0;

    for (const xmlNode *one = parent ? parent->children : NULL; one; one = one->next) {
        if (ovnha_status_is_instance(one, resource)) {
            /* Pacemaker 3.0.2 deprecates "orphaned" for "removed". */
            n += !ovnha_xml_attribute_is(one, "removed", "true") &&
                 !ovnha_xml_attribute_is(one, "orphaned", "true");
        } else if (one->type == XML_ELEMENT_NODE) {
            n += count_instances(one, resource);
        }
    }
    return n;
}

/* The bundle's own scores are what the constraints say about the hosts. */
static void read_bundle_score(const xmlNode *score, const xmlNode *bundle,
                              const char *resource, struct ovnha_placement *placement)
{
    const char *node = ovnha_xml_get(score, "node");

    if (ovnha_xml_is(score, "node_weight") &&
        ovnha_xml_attribute_is(score, "id", ovnha_xml_get(bundle, "id")) &&
        !ovnha_bundle_is_guest(bundle->parent, node)) {
        read_weight(score, placement);
    } else if (ovnha_xml_is(score, "promotion_score") && is_instance(score, resource) &&
               is_minus_infinity(score)) {
        add_name(placement->barred, &placement->n_barred,
                 ovnha_bundle_host_of(bundle, node));
    }
}

/* Reports hosts.  None is spare: a failure of the instance would not move its container.
 */
static void read_bundle(const xmlNode *allocations, const xmlNode *bundle,
                        const char *resource, struct ovnha_placement *placement)
{
    for (const xmlNode *one = allocations->children; one; one = one->next) {
        read_bundle_score(one, bundle, resource, placement);
    }
    for (const xmlNode *one = bundle->children; one; one = one->next) {
        if (ovnha_xml_is(one, "replica")) {
            placement->clone_max = ++placement->copies;
            add_name(placement->placed, &placement->n_placed,
                     ovnha_bundle_replica_host(one));
        }
    }
}

bool ovnha_placement_read(const char *xml, const char *resource,
                          struct ovnha_placement *placement)
{
    xmlDoc *doc = ovnha_xml_parse(xml);
    const xmlNode *allocations =
        doc ? ovnha_xml_find(xmlDocGetRootElement(doc), "allocations") : NULL;
    const xmlNode *status =
        doc ? ovnha_xml_child(xmlDocGetRootElement(doc), "cluster_status") : NULL;
    const xmlNode *bundle = ovnha_bundle_find(status, resource);

    memset(placement, 0, sizeof *placement);
    if (allocations && bundle) {
        read_bundle(allocations, bundle, resource, placement);
    } else if (allocations) {
        read_scores(allocations, resource, placement);
        read_spare_nodes(status, placement);
        placement->clone_max =
            count_instances(ovnha_xml_child(status, "resources"), resource);
    }
    xmlFreeDoc(doc);
    return placement->known;
}

enum ovnha_result ovnha_placement_ask(const char *resource, const char *file,
                                      struct ovnha_placement *placement,
                                      struct ovnha_err *err)
{
    const char *const argv[] = {"crm_simulate",
                                "--show-scores",
                                "--output-as=xml",
                                file ? "--xml-file" : "--live-check",
                                file,
                                NULL};
    const struct ovnha_spawn spawn = {.argv = argv};
    char *output;
    enum ovnha_result result = ovnha_spawn_capture(
        &spawn, &output, OUTPUT_MAX, ovnha_deadline_after(ovnha_now(), ASK_MS), err);

    memset(placement, 0, sizeof *placement);
    if (result == OVNHA_OK && !ovnha_placement_read(output, resource, placement)) {
        result = ovnha_fail(err, OVNHA_ERR_PROTOCOL,
                            "crm_simulate reported no instances of %s", resource);
    }
    free(output);
    return result;
}
