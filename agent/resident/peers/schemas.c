/* SPDX-License-Identifier: Apache-2.0 */
/* The schema versions in a state message: one for each database, or "" if unknown. */
#include "private.h"

#include <string.h>

#include "agent/resident/instance.h"

json_t *ovnha_peers_schemas_to_json(const struct resident *r)
{
    json_t *versions = json_array();

    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        json_array_append_new(versions, json_string(ovnha_instance_schema(r, i)));
    }
    return versions;
}

bool ovnha_peers_has_older_schema(const struct resident *r,
                                  const struct resident_peer *peer)
{
    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        if (peer->schema[i][0] &&
            strverscmp(peer->schema[i], ovnha_instance_schema(r, i)) < 0) {
            return true;
        }
    }
    return false;
}
