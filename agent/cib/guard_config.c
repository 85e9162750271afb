/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the nodes on which the CIB makes a resource guarded. */
#include "guard_config.h"

#include <stdio.h>

#include "agent/base/scalar.h"
#include "bundle.h"
#include "resources.h"

static enum ovnha_tristate read_guard(const struct ovnha_config *cib,
                                      const xmlNode *primitive, const char *node,
                                      struct ovnha_guard_config *config)
{
    const struct ovnha_query query = {
        .scope = OVNHA_SCOPE_PARAMETERS, .resource = primitive, .node = node};
    const struct ovnha_nvpair setting = ovnha_config_value(cib, &query, "guard");
    const bool guard = ovnha_boolean_or(setting.text, true);

    if (!guard) {
        config->setting_id = setting.id;
    }
    return setting.is_unknown ? OVNHA_UNKNOWN : guard ? OVNHA_YES : OVNHA_NO;
}

void ovnha_guard_config_read(const struct ovnha_config *cib, const char *resource,
                             struct ovnha_guard_config *config)
{
    const xmlNode *primitive = ovnha_resource_find(cib->resources, resource);
    const bool in_bundle = ovnha_resource_bundle(primitive) != NULL;
    char record[OVNHA_NODE_SIZE + 16];

    snprintf(record, sizeof record, "ovnha-%s-record", resource);
    *config = (struct ovnha_guard_config){
        .has_record = ovnha_config_property(cib, record) != NULL, .setting_id = ""};
    if (!primitive || (in_bundle && !ovnha_bundle_is_guarded(cib, primitive))) {
        return;
    }
    for (size_t i = 0; i < cib->n_nodes && config->n < OVNHA_GUARD_NODES_MAX; i++) {
        const struct ovnha_config_node *node = &cib->node[i];

        if (node->kind == OVNHA_NODE_CLUSTER) {
            const enum ovnha_tristate guarded =
                read_guard(cib, primitive, node->name, config);

            config->node[config->n++] =
                (struct ovnha_guard_node){.name = node->name, .guarded = guarded};
        } else if (node->kind == OVNHA_NODE_REMOTE && !in_bundle) {
            config->node[config->n++] = (struct ovnha_guard_node){
                .name = node->name, .is_remote = true, .guarded = OVNHA_NO};
        }
    }
}
