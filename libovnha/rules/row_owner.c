/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the target and the owner of a Connection row. */
#include <ovnha/rows.h>

#include <string.h>

#include "../base/json_member.h"

const char *ovnha_rows_owner(json_t *row)
{
    return ovnha_json_map_value(json_object_get(row, "external_ids"),
                                OVNHA_ROWS_OWNER_KEY);
}

const char *ovnha_rows_target(json_t *row)
{
    return json_string_value(json_object_get(row, "target"));
}

bool ovnha_rows_is_ours(json_t *row, const char *resource)
{
    const char *owner = ovnha_rows_owner(row);
    const size_t n = strlen(resource);

    return owner && strncmp(owner, resource, n) == 0 && owner[n] == '/';
}
