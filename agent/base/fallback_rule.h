/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_BASE_FALLBACK_RULE_H
#define OVNHA_AGENT_BASE_FALLBACK_RULE_H

#include <jansson.h>

#include <ovnha/deadline.h>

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
const char *ovnha_values_read(const char *name, void *aux); /* as a callback */
void ovnha_values_set(json_t *values, const char *name, const char *text);

/* Returns a new reference to the values to use: the configured ones, except that a
 * parameter whose change makes them invalid keeps its last value.  A well-formed value
 * that turns a protection on is never given up, and an instance that was away keeps no
 * value of a protecting parameter.  If no valid set remains, the result is the configured
 * one. */
json_t *ovnha_fallback_choose(const struct ovnha_fallback_facts *facts);

/* The facts about an action that has ended. */
struct ovnha_retry_facts {
    bool is_start, has_failed;
    bool has_new_script; /* the last successful start had another `ovn_ctl` */
    ovnha_msec began_at, now;
    ovnha_msec timeout_ms; /* counted from `began_at` */
};

/* Whether the action is repeated with the last script. */
bool ovnha_fallback_should_retry(const struct ovnha_retry_facts *facts);

#endif
