/* SPDX-License-Identifier: Apache-2.0 */
#include "database_list.h"

#include <string.h>

#include "libovnha/base/json_member.h"
#include "libovnha/rules/gated_rows.h"

bool gate_asks_for_databases(const char *bytes, size_t size)
{
    json_auto_t *request = json_loadb(bytes, size, 0, nullptr);

    return strcmp(ovnha_json_string_or_empty(request, "method"), "list_dbs") == 0;
}

static bool is_hidden(const json_t *name)
{
    return json_is_string(name) && strcmp(json_string_value(name), OVNHA_GATE_DB) == 0;
}

void gate_copy_database_list(struct gate_buffer *output, const char *bytes, size_t size)
{
    json_auto_t *reply = json_loadb(bytes, size, 0, nullptr);
    json_t *names = json_object_get(reply, "result");

    for (size_t k = 0; k < json_array_size(names); k++) {
        if (is_hidden(json_array_get(names, k))) {
            json_array_remove(names, k);
            gate_buffer_append_json(output, json_incref(reply));
            return;
        }
    }
    gate_buffer_append(output, bytes, size);
}
