/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the state of relays from the CIB. */
#include "relay.h"

#include <stdlib.h>
#include <string.h>

#include "agent/base/ocf.h"
#include "agent/base/relay_params.h"
#include "cluster_parts.h"

bool ovnha_cli_is_relay(const struct ovnha_cli_resource *resource)
{
    return strcmp(resource->provider, "ovnha") == 0 &&
           strcmp(resource->type, "ovn-relay") == 0;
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

static bool ends_degraded(const xmlNode *history)
{
    const xmlNode *last = NULL;

    for (const xmlNode *one = ovnha_xml_child(history, "lrm_rsc_op"); one;
         one = ovnha_xml_next(one)) {
        last = !last || is_later(one, last) ? one : last;
    }
    return last && number_of(last, "rc-code") == OVNHA_OCF_DEGRADED;
}

bool ovnha_cli_is_cut_off(const struct ovnha_cli_cluster *cluster, const char *id,
                          const char *node)
{
    const xmlNode *status =
        ovnha_xml_child(xmlDocGetRootElement(cluster->documents->cib), "status");

    for (const xmlNode *state = ovnha_xml_child(status, "node_state"); state;
         state = ovnha_xml_next(state)) {
        if (ovnha_xml_attribute_is(state, "uname", node)) {
            const xmlNode *history = ovnha_xml_child_by_id(
                ovnha_xml_child(ovnha_xml_child(state, "lrm"), "lrm_resources"),
                "lrm_resource", id);

            return history && ovnha_xml_attribute_is(history, "type", "ovn-relay") &&
                   ends_degraded(history);
        }
    }
    return false;
}
