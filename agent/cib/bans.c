/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the location constraints that prevent the promotion of a node. */
#include "bans.h"

#include <string.h>

#include <ovnha/role.h>

#include "agent/base/scalar.h"
#include "constraints.h"
#include "resources.h"
#include "xml.h"

static void add_bans(const struct ovnha_location *location, void *bans)
{
    if (location->role[0] && strcmp(location->role, OVNHA_WORD_PROMOTED) != 0) {
        return;
    }
    for (size_t i = 0; i < location->n_scores; i++) {
        if (ovnha_parse_score(location->score[i].score) == -OVNHA_SCORE_INFINITY) {
            json_object_set_new(bans, location->score[i].node,
                                json_string(ovnha_xml_get(location->constraint, "id")));
        }
    }
}

json_t *ovnha_bans_read(const struct ovnha_config *config, const char *resource)
{
    json_t *bans = json_object();

    ovnha_locations_visit(config, ovnha_resource_find(config->resources, resource),
                          add_bans, bans);
    return bans;
}
