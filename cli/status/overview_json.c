/* SPDX-License-Identifier: Apache-2.0 */
/* The overview for programs: cli/ovnha.schema.json.in describes it. */

#include "cli/view/overview.h"

#include <string.h>

#include "cli/base/common.h"
#include "text.h"
#include "values.h"

static json_t *json_of(const struct ovnha_datum *datum)
{
    json_t *names;

    switch (datum->type) {
    case JSON_NULL:
        return json_null();
    case JSON_STRING:
        return json_string(datum->text);
    case JSON_TRUE:
    case JSON_FALSE:
        return json_boolean(datum->type == JSON_TRUE);
    case JSON_INTEGER:
        return json_integer((json_int_t)datum->number);
    case JSON_REAL:
        return json_real(datum->number);
    case JSON_ARRAY:
        names = json_array();
        for (size_t i = 0; i < datum->n && datum->text; i++) {
            json_array_append_new(names, json_string(datum->text + i * datum->apart));
        }
        return names;
    case JSON_OBJECT:
        break;
    }
    return NULL;
}

static json_t *add_values(json_t *json, const struct ovnha_value *values, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        const char *key = values[i].key;
        json_t *object = json;

        for (const char *dot; key && (dot = strchr(key, '.')); key = dot + 1) {
            char name[32];

            snprintf(name, sizeof name, "%.*s", (int)(dot - key), key);
            if (!json_object_get(object, name)) {
                json_object_set_new(object, name, json_object());
            }
            object = json_object_get(object, name);
        }
        if (key) {
            json_object_set_new(object, key, json_of(&values[i].datum));
        }
    }
    return json;
}

static bool knows_nothing(json_t *object)
{
    const char *key;
    json_t *value;

    json_object_foreach(object, key, value)
    {
        if (!json_is_null(value)) {
            return false;
        }
    }
    return json_is_object(object);
}

/* What is not known is null. */
static json_t *text(const char *value)
{
    return value[0] ? json_string(value) : json_null();
}

static void add_nodes(json_t *list, const struct ovnha_overview *o)
{
    struct ovnha_value values[OVNHA_VALUES_MAX];

    for (size_t i = 0; i < o->n_nodes; i++) {
        const struct ovnha_overview_node *node = &o->node[i];
        json_t *json =
            add_values(json_object(), values, ovnha_values_of_node(o, node, values));

        for (size_t d = 0; d < node->n_dbs; d++) {
            const size_t n = ovnha_values_of_db(&node->db[d], values);

            json_array_append_new(json_object_get(json, "databases"),
                                  add_values(json_object(), values, n));
        }
        json_array_append_new(list, json);
    }
}

static void add_failures(json_t *list, const struct ovnha_overview *o)
{
    for (size_t i = 0; i < o->cluster.n_failures; i++) {
        const struct ovnha_cli_failure *one = &o->cluster.failure[i];

        json_array_append_new(list, json_pack("{s:s,s:s,s:s,s:o,s:o}", "resource",
                                              one->resource, "node", one->node, "task",
                                              one->task, "reason", text(one->reason),
                                              "when", text(one->when)));
    }
}

static void add_findings(json_t *list, const struct ovnha_findings *findings)
{
    for (size_t i = 0; i < findings->n; i++) {
        const struct ovnha_finding *one = &findings->finding[i];

        json_array_append_new(list, json_pack("{s:s,s:s,s:s?,s:o,s:s,s:o,s:s+}", "severity",
                                              ovnha_severities[one->severity].status,
                                              "code", one->code, "check", one->check, "node", text(one->node),
                                              "text", one->text, "next",
                                              text(ovnha_finding_next(one).text),
                                              "manual", OVNHA_MANUAL, one->code));
    }
}

json_t *ovnha_overview_to_json(const struct ovnha_overview *o,
                               const struct ovnha_findings *findings)
{
    struct ovnha_value values[OVNHA_VALUES_MAX];
    json_t *all = ovnha_cli_json_begin(OVNHA_SCHEMA_STATUS), *value;
    const char *key;

    add_values(all, values, ovnha_values_of_all(o, findings, values));
    json_object_foreach(all, key, value)
    {
        if (knows_nothing(value)) {
            json_object_set_new(all, key, json_null());
        }
    }
    add_nodes(json_object_get(all, "nodes"), o);
    add_failures(json_object_get(all, "failures"), o);
    add_findings(json_object_get(all, "findings"), findings);
    return all;
}
