/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the parameter guard of all nodes from the CIB, for an unguarded instance. */
#include "guard_setting.h"

#include <stdio.h>
#include <stdlib.h>

#include <jansson.h>

#include <ovnha/facts.h>
#include <ovnha/spawn.h>

#include "agent/base/scalar.h"
#include "agent/cib/config.h"
#include "agent/cib/resources.h"
#include "agent/cib/xml.h"

constexpr size_t CIB_MAX = (size_t)64 * 1024 * 1024;

static json_t *describe(const struct ovnha_config *cib, const char *resource)
{
    const struct ovnha_query on_all_nodes = {
        .scope = OVNHA_SCOPE_PARAMETERS,
        .resource = ovnha_resource_find(cib->resources, resource)};
    const struct ovnha_nvpair guard = ovnha_config_value(cib, &on_all_nodes, "guard");
    const bool is_on_anywhere = guard.is_unknown || ovnha_boolean_or(guard.text, true);
    char state[OVNHA_NODE_SIZE + 16];

    snprintf(state, sizeof state, "ovnha-%s-record", resource);
    return json_pack("{s:b,s:b}", "varies", guard.is_unknown, "in-use",
                     is_on_anywhere && ovnha_config_property(cib, state));
}

int ovnha_guard_setting_print(const char *resource, ovnha_msec deadline)
{
    static const char *const argv[] = {"cibadmin", "--query", nullptr};
    struct ovnha_config cib;
    struct ovnha_err err = {"the CIB is not valid XML"};
    char *text = nullptr;
    const enum ovnha_result result = ovnha_spawn_capture(
        &(struct ovnha_spawn){.argv = argv}, &text, CIB_MAX, deadline, &err);
    xmlDoc *doc = result == OVNHA_OK ? ovnha_xml_parse(text) : nullptr;

    free(text);
    if (!doc) {
        fprintf(stderr, "%s\n", err.text);
        return EXIT_FAILURE;
    }
    ovnha_config_open(&cib, xmlDocGetRootElement(doc), time(nullptr));
    json_auto_t *json = describe(&cib, resource);

    json_dumpf(json, stdout, 0);
    ovnha_config_close(&cib);
    xmlFreeDoc(doc);
    return EXIT_SUCCESS;
}
