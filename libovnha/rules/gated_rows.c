/* SPDX-License-Identifier: Apache-2.0 */
/* Selects the Connection rows that the gate serves. */
#include "gated_rows.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "libovnha/base/text_match.h"

#define DEFAULT_PROBE_MS 5000
#define DEFAULT_DSCP     48
#define MAX_DSCP         63

/* Restrictions count first, then the range of addresses, then the user's intent. */
static int rank(const struct ovnha_connection *row)
{
    const bool criteria[] = {
        row->protocol == OVNHA_SSL,
        row->role[0] != '\0',
        row->read_only,
        strcmp(row->addr, "::") == 0,
        strcmp(row->addr, "0.0.0.0") == 0,
        row->owner[0] == '\0',
    };
    int sum = 0;

    for (size_t i = 0; i < sizeof criteria / sizeof criteria[0]; i++) {
        sum = 2 * sum + criteria[i];
    }
    return sum;
}

/* The result must not depend on the order of the rows, which the server does not keep. */
static bool outranks(const struct ovnha_connection *a, const struct ovnha_connection *b)
{
    return rank(a) != rank(b) ? rank(a) > rank(b) : strcmp(a->target, b->target) < 0;
}

/* In the gate's arguments, an equals sign ends the listener. */
const char *ovnha_gated_row_path(const struct ovnha_connection *row)
{
    if (!ovnha_skip_prefix(row->target, "punix:/") || strchr(row->target, '=')) {
        return nullptr;
    }
    return strchr(row->target, '/');
}

bool ovnha_gated_row_is_served(json_t *rows, size_t i)
{
    struct ovnha_connection row, other;

    ovnha_connection_parse(json_array_get(rows, i), &row);
    if (ovnha_gated_row_path(&row)) {
        return true;
    }
    if (!row.is_listener || row.port == 0) {
        return false;
    }
    for (size_t k = 0; k < json_array_size(rows); k++) {
        ovnha_connection_parse(json_array_get(rows, k), &other);
        if (ovnha_connections_overlap(&other, &row) && outranks(&other, &row)) {
            return false;
        }
    }
    return true;
}

/* The server accepts spellings of a target that ovnha does not parse. */
bool ovnha_row_is_exposed(const struct ovnha_connection *row)
{
    const bool is_local =
        ovnha_starts_with(row->addr, "127.") || strcmp(row->addr, "::1") == 0;

    return ovnha_starts_with(row->target, "ptcp:") && !is_local;
}

bool ovnha_rows_have_tls(json_t *rows, uint16_t port)
{
    for (size_t i = 0; i < json_array_size(rows); i++) {
        struct ovnha_connection row;

        ovnha_connection_parse(json_array_get(rows, i), &row);
        if (row.protocol == OVNHA_SSL && row.port == port && !row.owner[0]) {
            return true;
        }
    }
    return false;
}

int ovnha_gated_row_probe_ms(json_t *row)
{
    const json_t *probe = json_object_get(row, "inactivity_probe");
    const json_int_t ms = json_integer_value(probe);

    return !json_is_integer(probe) ? DEFAULT_PROBE_MS
           : ms < 0                ? 0
           : ms > INT_MAX          ? INT_MAX
                                   : (int)ms;
}

int ovnha_gated_row_dscp(json_t *row)
{
    const char *text = ovnha_connection_key(row, "other_config", "dscp");
    const long dscp = strtol(text, NULL, 10);

    return text[0] && dscp >= 0 && dscp <= MAX_DSCP ? (int)dscp : DEFAULT_DSCP;
}
