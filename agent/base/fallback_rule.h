/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_BASE_FALLBACK_RULE_H
#define OVNHA_AGENT_BASE_FALLBACK_RULE_H

#include <jansson.h>

#include "params.h"

/* Chooses the parameter values of an instance that has run before.  A set of values is a
 * JSON object that maps the name of each parameter that is set to its text. */

#define OVNHA_FALLBACK_PARAMS_MAX 96

struct ovnha_fallback_facts {
    size_t n_params;
    const struct ovnha_param *param[OVNHA_FALLBACK_PARAMS_MAX];
    json_t *configured;
    json_t *last;  /* the values with which the instance last ran */
    bool was_away; /* it may have missed a change that turned a protection on */
    bool (*is_valid)(const json_t *values, void *aux);
    void *aux;
};

/* The text of a parameter, or "" if it is not set. */
const char *ovnha_values_get(const json_t *values, const char *name);
void ovnha_values_set(json_t *values, const char *name, const char *text);

/* Returns a new reference to the values to use: the configured ones, except that a
 * parameter whose change makes them invalid keeps its last value.  A well-formed value
 * that turns a protection on is never given up, and an instance that was away keeps no
 * value of a protecting parameter.  If no valid set remains, the result is the configured
 * one. */
json_t *ovnha_fallback_choose(const struct ovnha_fallback_facts *facts);

#endif
