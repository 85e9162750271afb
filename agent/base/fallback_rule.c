/* SPDX-License-Identifier: Apache-2.0 */
/* Decides which parameters keep their last valid value. */
#include "fallback_rule.h"

#include <string.h>

#include "param_types.h"

/* A failed start is repeated with the last script until this share of the timeout has
 * passed. */
#define RETRY_PERCENT 60

const char *ovnha_values_get(const json_t *values, const char *name)
{
    const char *text = json_string_value(json_object_get(values, name));

    return text ? text : "";
}

void ovnha_values_set(json_t *values, const char *name, const char *text)
{
    if (text && text[0]) {
        json_object_set_new(values, name, json_string_nocheck(text));
    } else {
        json_object_del(values, name);
    }
}

const char *ovnha_values_read(const char *name, void *aux)
{
    return ovnha_values_get(aux, name);
}

/* OVNHA_UNKNOWN if the value is malformed. */
static enum ovnha_tristate protection(const struct ovnha_param *param, json_t *values)
{
    struct ovnha_param row = *param;
    union {
        struct ovnha_params aligned;
        char bytes[OVNHA_REMOTES_SIZE];
    } value;
    static const char zero[sizeof(int)];

    memset(&value, 0, sizeof value);
    row.offset = row.database = 0;
    if (ovnha_params_read(&row, 1, false, ovnha_values_read, values, &value, NULL) !=
        OVNHA_OK) {
        return OVNHA_UNKNOWN;
    }
    if (row.type == OVNHA_PARAM_REMOTES || row.type == OVNHA_PARAM_ANY_REMOTES) {
        return strstr(ovnha_values_get(values, row.name), "ssl:") ? OVNHA_YES : OVNHA_NO;
    }
    return memcmp(value.bytes, zero, sizeof zero) != 0 ? OVNHA_YES : OVNHA_NO;
}

/* The synchronous databases among those that the resource serves. */
static unsigned synchronous_databases(json_t *values)
{
    struct ovnha_params params;

    ovnha_params_parse_leniently(ovnha_values_read, values, &params);
    return params.synchronous & params.databases;
}

static bool would_weaken(const struct ovnha_fallback_facts *facts,
                         const struct ovnha_param *param)
{
    const enum ovnha_tristate configured = protection(param, facts->configured);

    if (configured != OVNHA_YES) {
        return false;
    }
    if (param->type == OVNHA_PARAM_SUBSET) {
        return synchronous_databases(facts->configured) &
               ~synchronous_databases(facts->last);
    }
    return protection(param, facts->last) != OVNHA_YES;
}

static bool is_kept(const struct ovnha_fallback_facts *facts, const json_t *values,
                    const char *name)
{
    return strcmp(ovnha_values_get(values, name),
                  ovnha_values_get(facts->configured, name)) != 0;
}

/* Takes the configured values of `a` and `b`, which may be the same parameter, if both
 * are changes and leave `values` valid. */
static bool apply(const struct ovnha_fallback_facts *facts, json_t *values, const char *a,
                  const char *b)
{
    if (!is_kept(facts, values, a) || !is_kept(facts, values, b)) {
        return false;
    }
    ovnha_values_set(values, a, ovnha_values_get(facts->configured, a));
    ovnha_values_set(values, b, ovnha_values_get(facts->configured, b));
    if (facts->is_valid(values, facts->aux)) {
        return true;
    }
    ovnha_values_set(values, a, ovnha_values_get(facts->last, a));
    ovnha_values_set(values, b, ovnha_values_get(facts->last, b));
    return false;
}

/* One change can depend on another, as an RBAC role does on TLS.  Two ports that are
 * swapped depend on each other. */
static void apply_valid_changes(const struct ovnha_fallback_facts *facts, json_t *values)
{
    for (bool has_applied = true; has_applied;) {
        has_applied = false;
        for (size_t i = 0; i < facts->n_params; i++) {
            for (size_t k = i; k < facts->n_params; k++) {
                const struct ovnha_param *a = facts->param[i], *b = facts->param[k];

                if (a == b || (a->type == OVNHA_PARAM_PORT && b->type == a->type)) {
                    has_applied |= apply(facts, values, a->name, b->name);
                }
            }
        }
    }
}

static bool keeps_protection(const struct ovnha_fallback_facts *facts, json_t *values)
{
    for (size_t i = 0; i < facts->n_params; i++) {
        const struct ovnha_param *param = facts->param[i];

        if (param->protects && is_kept(facts, values, param->name) &&
            (facts->was_away || would_weaken(facts, param))) {
            return false;
        }
    }
    return true;
}

json_t *ovnha_fallback_choose(const struct ovnha_fallback_facts *facts)
{
    if (json_equal(facts->configured, facts->last) ||
        facts->is_valid(facts->configured, facts->aux) ||
        !facts->is_valid(facts->last, facts->aux)) {
        return json_incref(facts->configured);
    }
    json_t *values = json_copy(facts->last);

    apply_valid_changes(facts, values);
    if (values && keeps_protection(facts, values)) {
        return values;
    }
    json_decref(values);
    return json_incref(facts->configured);
}

bool ovnha_fallback_should_retry(const struct ovnha_retry_facts *facts)
{
    const ovnha_msec limit =
        ovnha_deadline_after(facts->began_at, facts->timeout_ms * RETRY_PERCENT / 100);

    return facts->is_start && facts->has_failed && facts->has_new_script &&
           !ovnha_deadline_passed(limit, facts->now);
}
