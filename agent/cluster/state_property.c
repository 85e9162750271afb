/* SPDX-License-Identifier: Apache-2.0 */
/* Converts between the replication state and its property set in the CIB. */
#include "state_property.h"

#include <stdio.h>
#include <stdlib.h>

#include "agent/cib/xml.h"
#include "libovnha/base/cleanup.h"
#include "libovnha/protocol/history_text.h"

#define ID_SIZE (OVNHA_NODE_SIZE + 32)

static void add_property(xmlNode *set, const char *resource, const char *name,
                         const char *value)
{
    xmlNode *nvpair = xmlNewChild(set, NULL, BAD_CAST "nvpair", NULL);
    char id[ID_SIZE];

    snprintf(id, sizeof id, "ovnha-%s-%s", resource, name);
    xmlSetProp(nvpair, BAD_CAST "id", BAD_CAST id);
    xmlSetProp(nvpair, BAD_CAST "name", BAD_CAST id);
    xmlSetProp(nvpair, BAD_CAST "value", BAD_CAST value);
}

xmlNode *ovnha_state_property_make(const char *resource,
                                   const struct ovnha_repl_state *state)
{
    xmlNode *set = xmlNewNode(NULL, BAD_CAST "cluster_property_set");
    OVNHA_AUTO_FREE char *record = ovnha_repl_format_shared(state);
    OVNHA_AUTO_FREE char *history = ovnha_history_format_property(state);
    char id[ID_SIZE];

    snprintf(id, sizeof id, "ovnha-%s", resource);
    xmlSetProp(set, BAD_CAST "id", BAD_CAST id);
    add_property(set, resource, "record", record);
    if (history) {
        add_property(set, resource, "history", history);
    }
    return set;
}

/* Returns "" if the set lacks that property. */
static const char *find_property(const xmlNode *set, const char *resource,
                                 const char *name)
{
    char id[ID_SIZE];

    snprintf(id, sizeof id, "ovnha-%s-%s", resource, name);
    const xmlNode *nvpair = ovnha_xml_child_by_id(set, "nvpair", id);

    return nvpair ? ovnha_xml_get(nvpair, "value") : "";
}

enum ovnha_result ovnha_state_property_read(const xmlNode *set, const char *resource,
                                            struct ovnha_repl_state *state,
                                            struct ovnha_err *err)
{
    const enum ovnha_result result =
        ovnha_repl_parse(find_property(set, resource, "record"), state, err);

    if (result == OVNHA_OK) {
        ovnha_history_parse_property(find_property(set, resource, "history"), state);
    }
    return result;
}
