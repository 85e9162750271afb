/* SPDX-License-Identifier: Apache-2.0 */
/* Finds out for an unguarded instance whether the resource has guarded ones. */
#include "guarded_peer.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include <ovnha/spawn.h>

#include "agent/cib/xml.h"
#include "agent/cib/guard_config.h"
#include "placement.h"

#define CIB_MAX ((size_t)64 * 1024 * 1024)

static const char *first_guarded(const struct ovnha_guard_config *config,
                                 const char *self,
                                 const struct ovnha_placement *placement)
{
    for (size_t i = 0; i < config->n; i++) {
        const struct ovnha_guard_node *node = &config->node[i];

        if (node->guarded != OVNHA_NO && strcmp(node->name, self) != 0 &&
            ovnha_placement_allows(placement, node->name)) {
            return node->name;
        }
    }
    return "";
}

int ovnha_guarded_peer_print(const char *resource, const char *self, ovnha_msec deadline)
{
    static const char *const argv[] = {"cibadmin", "--query", NULL};
    struct ovnha_placement placement = {.known = false};
    struct ovnha_guard_config config;
    struct ovnha_config cib;
    struct ovnha_err err = {"the CIB is not valid XML"};
    char *text = NULL;
    xmlDoc *doc = ovnha_spawn_capture(&(struct ovnha_spawn){.argv = argv}, &text, CIB_MAX,
                                      deadline, &err) == OVNHA_OK
                      ? ovnha_xml_parse(text)
                      : NULL;

    free(text);
    if (!doc) {
        fprintf(stderr, "%s\n", err.text);
        return EXIT_FAILURE;
    }
    ovnha_config_open(&cib, xmlDocGetRootElement(doc), time(NULL));
    ovnha_guard_config_read(&cib, resource, &config);
    /* If the scheduler does not answer, every node counts. */
    if (!config.has_record && first_guarded(&config, self, &placement)[0] &&
        ovnha_placement_ask(resource, NULL, &placement, &err) != OVNHA_OK) {
        fprintf(stderr, "%s\n", err.text);
    }
    json_t *json =
        json_pack("{s:s}", "guarded", first_guarded(&config, self, &placement));

    json_dumpf(json, stdout, 0);
    putchar('\n');
    json_decref(json);
    ovnha_config_close(&cib);
    xmlFreeDoc(doc);
    return EXIT_SUCCESS;
}
