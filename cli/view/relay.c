/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the state of relays and other instances from the CIB. */
#include "relay.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "agent/base/ocf.h"
#include "agent/base/relay_params.h"
#include "cluster_parts.h"
#include "vip.h"

bool ovnha_cli_is_relay(const struct ovnha_cli_resource *resource)
{
    return strcmp(resource->provider, "ovnha") == 0 &&
           strcmp(resource->type, "ovn-relay") == 0;
}

bool ovnha_cli_is_service(const struct ovnha_cli_resource *resource)
{
    return ovnha_cli_is_relay(resource) || (strcmp(resource->provider, "ovnha") == 0 &&
                                            strcmp(resource->type, "ovn-northd") == 0);
}

/* A relay that rejects a value keeps its last valid one, which may be "yes". */
bool ovnha_cli_is_relay_at_virtual_ip(const struct ovnha_cli_resource *resource)
{
    const char *address = ovnha_cli_pairs_get(&resource->params, "address");
    const char *resumes = ovnha_cli_pairs_get(&resource->params, "client_resume");

    return resumes && resumes[0] && ovnha_boolean_or(resumes, true) &&
           ovnha_cli_is_relay(resource) &&
           (!address || ovnha_relay_address_is_any(address));
}

bool ovnha_cli_runs_on(const struct ovnha_cli_resource *resource, const char *node)
{
    for (size_t i = 0; i < resource->n_on; i++) {
        if (strcmp(resource->on[i], node) == 0) {
            return true;
        }
    }
    return false;
}

const char *ovnha_cli_relay_address(const struct ovnha_cli_cluster *cluster,
                                    const struct ovnha_cli_resource *resource,
                                    const struct ovnha_cli_resource *relay)
{
    if (strcmp(resource->type, "IPaddr2") != 0 || ovnha_cli_is_vip(cluster, resource)) {
        return NULL;
    }
    for (size_t i = 0; i < cluster->n_colocations; i++) {
        const struct ovnha_cli_colocation *c = &cluster->colocation[i];

        if (ovnha_cli_is_named(resource, c->resource) &&
            ovnha_cli_is_named(relay, c->with) && ovnha_cli_score(c->score) > 0) {
            return ovnha_cli_pairs_get(&resource->params, "ip");
        }
    }
    return NULL;
}

bool ovnha_is_relay_address(const struct ovnha_cli_cluster *cluster,
                            const struct ovnha_cli_resource *resource)
{
    if (strcmp(resource->type, "IPaddr2") != 0) {
        return false;
    }
    for (size_t i = 0; i < cluster->n_resources; i++) {
        if (ovnha_cli_is_relay(&cluster->resource[i]) &&
            ovnha_cli_relay_address(cluster, resource, &cluster->resource[i])) {
            return true;
        }
    }
    return false;
}

static long number_of(const xmlNode *operation, const char *attribute)
{
    return strtol(ovnha_xml_get(operation, attribute), NULL, 10);
}

/* All results of a recurring monitor have one call ID.  Pacemaker keeps its last success
 * and its last failure. */
static bool is_later(const xmlNode *a, const xmlNode *b)
{
    return number_of(a, "call-id") != number_of(b, "call-id")
               ? number_of(a, "call-id") > number_of(b, "call-id")
               : number_of(a, "last-rc-change") > number_of(b, "last-rc-change");
}

static bool is_degraded(const xmlNode *operation)
{
    return operation && (number_of(operation, "rc-code") == OVNHA_OCF_DEGRADED ||
                         number_of(operation, "rc-code") == OVNHA_OCF_DEGRADED_PROMOTED);
}

static bool ends_degraded(const xmlNode *history)
{
    const xmlNode *last = NULL;

    for (const xmlNode *one = ovnha_xml_child(history, "lrm_rsc_op"); one;
         one = ovnha_xml_next(one)) {
        last = !last || is_later(one, last) ? one : last;
    }
    return is_degraded(last);
}

static const xmlNode *state_of(const struct ovnha_cli_cluster *cluster, const char *node)
{
    return cluster->documents ? g_hash_table_lookup(cluster->documents->states, node)
                              : NULL;
}

const xmlNode *ovnha_cli_history_of(const struct ovnha_cli_cluster *cluster,
                                    const char *id, const char *node)
{
    const xmlNode *lrm = ovnha_xml_child(state_of(cluster, node), "lrm");

    return ovnha_xml_child_by_id(ovnha_xml_child(lrm, "lrm_resources"), "lrm_resource",
                                 id);
}

static const char *attribute_of(const struct ovnha_cli_cluster *cluster, const char *node,
                                const char *name)
{
    const xmlNode *set =
        ovnha_xml_child(ovnha_xml_child(state_of(cluster, node), "transient_attributes"),
                        "instance_attributes");

    for (const xmlNode *one = ovnha_xml_child(set, "nvpair"); one;
         one = ovnha_xml_next(one)) {
        if (ovnha_xml_attribute_is(one, "name", name)) {
            return ovnha_xml_get(one, "value");
        }
    }
    return NULL;
}

const char *ovnha_cli_condition(const struct ovnha_cli_cluster *cluster,
                                const struct ovnha_cli_resource *resource,
                                const char *node, const char *name)
{
    char attribute[300];

    snprintf(attribute, sizeof attribute, "ovnha-%s-%s", resource->id, name);
    const char *value = attribute_of(cluster, node, attribute);

    if (!value) {
        value = attribute_of(cluster, ovnha_cli_name_in_rules(cluster, node), attribute);
    }
    return value && strcmp(value, "none") != 0 && ovnha_cli_runs_on(resource, node)
               ? value
               : NULL;
}

bool ovnha_cli_is_cut_off(const struct ovnha_cli_cluster *cluster, const char *id,
                          const char *node)
{
    const struct ovnha_cli_resource *one = ovnha_cli_cluster_resource(cluster, id);

    return one && ovnha_cli_is_relay(one) &&
           (ovnha_cli_condition(cluster, one, node, "degraded") ||
            ends_degraded(ovnha_cli_history_of(cluster, id, node)));
}

static void drop_superseded(struct ovnha_cli_cluster *cluster)
{
    size_t n = 0;
    char id[300];

    for (size_t i = 0; i < cluster->n_failures; i++) {
        struct ovnha_cli_failure one = cluster->failure[i];
        const xmlNode *history =
            ovnha_cli_history_of(cluster, one.resource, one.guest ? one.guest : one.node);

        snprintf(id, sizeof id, "%s_last_failure_0", one.resource);
        one.is_degraded = is_degraded(ovnha_xml_child_by_id(history, "lrm_rsc_op", id));
        if (!one.is_degraded || ends_degraded(history)) {
            cluster->failure[n++] = one;
        }
    }
    cluster->n_failures = n;
}

void ovnha_cli_read_degraded(struct ovnha_cli_cluster *cluster)
{
    drop_superseded(cluster);
    for (size_t i = 0; i < cluster->n_resources; i++) {
        const struct ovnha_cli_resource *one = &cluster->resource[i];

        for (size_t k = 0; k < one->n_on; k++) {
            const struct ovnha_cli_failure failure = {
                .resource = one->id,
                .node = one->on[k],
                .task = "monitor",
                .reason = ovnha_cli_condition(cluster, one, one->on[k], "degraded"),
                .when = "",
                .is_degraded = true};

            if (failure.reason) {
                *OVNHA_CLI_ADD(cluster->failure, cluster->n_failures) = failure;
            }
        }
    }
}
