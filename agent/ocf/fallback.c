/* SPDX-License-Identifier: Apache-2.0 */
/* Replaces invalid parameter values with the last valid ones, and reports that. */
#include "fallback.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>

#include "agent/base/log.h"
#include "agent/cluster/publish.h"
#include "agent/state/writer.h"
#include "libovnha/base/earlier.h"
#include "libovnha/base/printable.h"
#include "metadata.h"

#define FORMAT OVNHA_STATE_FORMAT(OVNHA_STATE_PARAMETERS)

/* The share of the action's timeout for all checks together. */
#define CHECK_PERCENT 25
#define PUBLISH_MS    2000
#define WRITE_MS      2000 /* without progress */
/* A start that follows a stop this soon is a restart. */
#define RESTART_S 300

#define REPORT_SIZE 400

/* The file has the value of this parameter at the last start under the same key. */
#define SCRIPT "ovn_ctl"

struct trial {
    const struct ovnha_fallback_facts *facts;
    struct ovnha_invocation invocation;
    ovnha_params_check *check;
    ovnha_msec deadline;
    struct ovnha_err first_failure;
};

static bool is_action(const struct ovnha_invocation *invocation, const char *name)
{
    return strcmp(invocation->action, name) == 0;
}

/* Only these actions check changed values against the host.  An instance that Pacemaker
 * has demoted gets new values from a monitor, not from a reload. */
static bool applies_changes(const struct ovnha_invocation *invocation)
{
    return is_action(invocation, "start") || is_action(invocation, "reload-agent") ||
           (is_action(invocation, "monitor") && !invocation->is_probe);
}

static void locate(const struct ovnha_invocation *invocation, char path[OVNHA_PATH_SIZE])
{
    ovnha_state_locate(invocation->durable_dir, invocation->resource,
                       OVNHA_STATE_PARAMETERS, path);
}

static json_t *load(const struct ovnha_invocation *invocation)
{
    char path[OVNHA_PATH_SIZE];

    locate(invocation, path);
    json_t *stored = json_load_file(path, 0, NULL);

    if (json_integer_value(json_object_get(stored, "format")) == FORMAT &&
        json_is_object(json_object_get(stored, "values"))) {
        return stored;
    }
    json_decref(stored);
    return NULL;
}

static void export(const struct ovnha_fallback_facts *facts, const json_t *values)
{
    for (size_t i = 0; i < facts->n_params; i++) {
        const char *name = facts->param[i]->name;
        const char *text = ovnha_values_get(values, name);
        const char *present = ovnha_env_parameter(name, NULL);
        char variable[OVNHA_PARAM_NAME_SIZE + sizeof "OCF_RESKEY_"];

        if (strcmp(text, present ? present : "") != 0) {
            snprintf(variable, sizeof variable, "OCF_RESKEY_%s", name);
            (void)setenv(variable, text, 1);
        }
    }
}

static bool is_valid(const json_t *values, void *aux)
{
    struct trial *trial = aux;
    struct ovnha_err err = {""};

    export(trial->facts, values);
    trial->invocation.timeout_ms = ovnha_deadline_left(trial->deadline, ovnha_now());
    if (trial->check(&trial->invocation, applies_changes(&trial->invocation), &err) ==
        OVNHA_OCF_SUCCESS) {
        return true;
    }
    if (!trial->first_failure.text[0]) {
        trial->first_failure = err;
    }
    return false;
}

/* A rejected value stays rejected, because most actions could not tell what is wrong with
 * it. */
static void keep_rejected(json_t *configured, const json_t *stored)
{
    json_t *rejected = json_object_get(stored, "rejected"), *text;
    const char *name;

    json_object_foreach(rejected, name, text)
    {
        if (json_is_string(text) &&
            strcmp(ovnha_values_get(configured, name), json_string_value(text)) == 0) {
            ovnha_values_set(configured, name,
                             ovnha_values_get(json_object_get(stored, "values"), name));
        }
    }
}

/* A value can be invalid only in combination with another one.  After any change, those
 * that need no start are therefore tried again. */
static void retry_after_change(const struct ovnha_fallback_facts *facts,
                               const json_t *stored, json_t *candidates)
{
    const json_t *rejected = json_object_get(stored, "rejected");
    bool has_changed = false;

    for (size_t i = 0; i < facts->n_params; i++) {
        const char *name = facts->param[i]->name;
        const json_t *former = json_object_get(rejected, name) ? rejected : facts->last;

        has_changed |= strcmp(ovnha_values_get(former, name),
                              ovnha_values_get(facts->configured, name)) != 0;
    }
    for (size_t i = 0; has_changed && i < facts->n_params; i++) {
        const char *name = facts->param[i]->name;

        if (facts->param[i]->reloadable && strcmp(name, SCRIPT) != 0) {
            ovnha_values_set(candidates, name, ovnha_values_get(facts->configured, name));
        }
    }
}

static const char *locate_stop(const struct ovnha_invocation *invocation,
                               char path[OVNHA_PATH_SIZE])
{
    return ovnha_state_locate(invocation->state_dir, invocation->resource,
                              OVNHA_STATE_STOPPED, path);
}

/* Whether a parameter may have changed more than once since the instance stopped. */
static bool was_away(const struct ovnha_invocation *invocation, const json_t *configured,
                     const json_t *stored)
{
    json_auto_t *known = json_deep_copy(configured);
    char path[OVNHA_PATH_SIZE];
    struct stat file;

    keep_rejected(known, stored);
    const bool is_unchanged = json_equal(known, json_object_get(stored, "values"));

    return is_action(invocation, "start") && !is_unchanged &&
           (stat(locate_stop(invocation, path), &file) != 0 ||
            llabs(time(NULL) - file.st_mtime) > RESTART_S);
}

static json_t *choose(struct ovnha_fallback_facts facts, const json_t *stored,
                      const struct ovnha_invocation *invocation,
                      ovnha_params_check *check)
{
    struct trial trial = {
        .facts = &facts,
        .invocation = *invocation,
        .check = check,
        .deadline = ovnha_deadline_after(ovnha_now(),
                                         invocation->timeout_ms * CHECK_PERCENT / 100),
    };
    json_t *candidates = json_copy(facts.configured);

    if (!is_action(invocation, "start")) {
        keep_rejected(candidates, stored);
    }
    if (applies_changes(invocation)) {
        retry_after_change(&facts, stored, candidates);
    }
    facts.configured = candidates;
    facts.is_valid = is_valid;
    facts.aux = &trial;
    json_t *values = ovnha_fallback_choose(&facts);

    if (values != facts.configured) {
        ovnha_log(LOG_WARNING, "%s: keeping the last valid value: %s", invocation->action,
                  trial.first_failure.text);
    }
    json_decref(facts.configured);
    return values;
}

void ovnha_fallback_apply(struct ovnha_fallback *fallback,
                          struct ovnha_invocation *invocation,
                          const struct ovnha_metadata *metadata,
                          ovnha_params_check *check)
{
    struct ovnha_fallback_facts *facts = &fallback->facts;
    const ovnha_msec began = ovnha_now();
    const struct ovnha_param *param;

    *fallback = (struct ovnha_fallback){
        .facts.configured = json_object(), .check = check, .stored = load(invocation)};
    while ((param = ovnha_metadata_param(metadata, facts->n_params))) {
        assert(facts->n_params < OVNHA_FALLBACK_PARAMS_MAX);
        facts->param[facts->n_params++] = param;
        ovnha_values_set(facts->configured, param->name,
                         ovnha_env_parameter(param->name, NULL));
    }
    if (fallback->stored) {
        facts->last = json_object_get(fallback->stored, "values");
        facts->was_away = was_away(invocation, facts->configured, fallback->stored);
        fallback->values = choose(*facts, fallback->stored, invocation, check);
        export(facts, fallback->values);
    } else {
        fallback->values = json_copy(facts->configured);
    }
    invocation->timeout_ms -= ovnha_now() - began;
}

static const char *last_script(const struct ovnha_fallback *fallback)
{
    return json_string_value(json_object_get(fallback->stored, SCRIPT));
}

bool ovnha_fallback_has_new_script(const struct ovnha_fallback *fallback)
{
    const char *last = last_script(fallback);

    return last && strcmp(last, ovnha_values_get(fallback->values, SCRIPT)) != 0;
}

void ovnha_fallback_use_last_script(struct ovnha_fallback *fallback)
{
    ovnha_values_set(fallback->values, SCRIPT, last_script(fallback));
    export(&fallback->facts, fallback->values);
}

/* The configured text of each parameter that has another value in use. */
static json_t *list_rejected(const struct ovnha_fallback *fallback)
{
    json_t *rejected = json_object();

    for (size_t i = 0; i < fallback->facts.n_params; i++) {
        const char *name = fallback->facts.param[i]->name;
        const char *text = ovnha_values_get(fallback->facts.configured, name);

        if (strcmp(text, ovnha_values_get(fallback->values, name)) != 0) {
            json_object_set_new(rejected, name, json_string_nocheck(text));
        }
    }
    return rejected;
}

/* "NAME='TEXT' (in use: 'TEXT')" for each rejected value that fits, or "none". */
static void describe(const struct ovnha_fallback *fallback, const json_t *rejected,
                     char report[REPORT_SIZE])
{
    size_t length = 0;

    snprintf(report, REPORT_SIZE, "none");
    for (size_t i = 0; i < fallback->facts.n_params; i++) {
        const struct ovnha_param *param = fallback->facts.param[i];
        const char *used = ovnha_values_get(fallback->values, param->name);
        char one[REPORT_SIZE];

        if (!json_object_get(rejected, param->name)) {
            continue;
        }
        snprintf(one, sizeof one, "%s%s='%.150s' (in use: '%.150s')", length ? ", " : "",
                 param->name, ovnha_values_get(rejected, param->name),
                 used[0] ? used : param->fallback);
        if (length + strlen(one) < REPORT_SIZE) {
            length += (size_t)snprintf(report + length, REPORT_SIZE - length, "%s", one);
        }
    }
    /* A value may have been cut within a character, which XML does not allow. */
    ovnha_make_printable(report);
}

static bool publish(const struct ovnha_fallback *fallback, const json_t *rejected,
                    const struct ovnha_invocation *invocation, ovnha_msec deadline)
{
    const ovnha_msec limit = ovnha_deadline_after(ovnha_now(), PUBLISH_MS);
    struct ovnha_context context;
    char report[REPORT_SIZE];
    struct ovnha_err err;

    describe(fallback, rejected, report);
    ovnha_context_init_for_helper(&context, invocation);
    if (ovnha_publish_attribute(&context, "rejected", report,
                                ovnha_deadline_earlier(limit, deadline),
                                &err) != OVNHA_OK) {
        ovnha_log(LOG_INFO, "cannot report the rejected parameters: %s", err.text);
        return false;
    }
    return true;
}

/* A monitor succeeds with invalid values, too. */
static void store(const struct ovnha_fallback *fallback,
                  const struct ovnha_invocation *invocation, json_t *rejected)
{
    const json_t *started = is_action(invocation, "start") || !last_script(fallback)
                                ? fallback->values
                                : fallback->stored;
    json_auto_t *contents =
        json_pack("{s:i,s:O,s:O,s:s}", "format", FORMAT, "values", fallback->values,
                  "rejected", rejected, SCRIPT, ovnha_values_get(started, SCRIPT));
    char path[OVNHA_PATH_SIZE];
    struct ovnha_err err;

    if (contents && !json_equal(contents, fallback->stored) &&
        fallback->check(invocation, false, &err) == OVNHA_OCF_SUCCESS) {
        locate(invocation, path);
        ovnha_state_bound_writes(WRITE_MS);
        if (ovnha_state_write_json(OVNHA_STATE_PARAMETERS, path, contents, JSON_COMPACT,
                                   &err) != OVNHA_OK) {
            ovnha_log(LOG_WARNING, "cannot store the valid parameters: %s", err.text);
        }
    }
}

static bool shows_running(const struct ovnha_invocation *invocation, enum ovnha_ocf code)
{
    return applies_changes(invocation) &&
           (code == OVNHA_OCF_SUCCESS || code == OVNHA_OCF_RUNNING_PROMOTED ||
            code == OVNHA_OCF_DEGRADED || code == OVNHA_OCF_DEGRADED_PROMOTED);
}

/* Every monitor repeats a report, because a restart of Pacemaker deletes it.  The file
 * lists the former rejections until their report is withdrawn. */
void ovnha_fallback_finish(struct ovnha_fallback *fallback,
                           const struct ovnha_invocation *invocation, enum ovnha_ocf code,
                           ovnha_msec deadline)
{
    json_t *former = json_object_get(fallback->stored, "rejected");

    if (shows_running(invocation, code)) {
        json_t *rejected = list_rejected(fallback);
        const bool is_reported =
            json_object_size(rejected) + json_object_size(former) == 0 ||
            publish(fallback, rejected, invocation, deadline);

        store(fallback, invocation,
              is_reported || json_object_size(rejected) > 0 ? rejected : former);
        json_decref(rejected);
    } else if (is_action(invocation, "stop") && fallback->stored) {
        char path[OVNHA_PATH_SIZE];

        (void)ovnha_state_write(OVNHA_STATE_STOPPED, locate_stop(invocation, path), "",
                                NULL);
    }
    json_decref(fallback->stored);
    json_decref(fallback->values);
    json_decref(fallback->facts.configured);
}
