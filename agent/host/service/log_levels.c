/* SPDX-License-Identifier: Apache-2.0 */
/* Changes the log levels of running servers. */
#include "log_levels.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "agent/base/log.h"
#include "agent/base/memory.h"
#include "agent/host/database/ask.h"
#include "libovnha/base/earlier.h"
#include "start_settings.h"
#include "words.h"

#define PARAMETER "server_log_levels"

/* In the start record: the process, and the value that it was given at run time. */
#define APPLIED "log-levels"

#define ANSWER_MS 2000

static const char *text_or_empty(const json_t *json)
{
    return json_is_string(json) ? json_string_value(json) : "";
}

static const char *value_at_start(const json_t *record)
{
    return text_or_empty(
        json_object_get(json_object_get(record, "parameters"), PARAMETER));
}

static const char *value_in_force(const json_t *record, pid_t pid)
{
    const json_t *applied = json_object_get(record, APPLIED);

    return applied && json_integer_value(json_array_get(applied, 0)) == pid
               ? text_or_empty(json_array_get(applied, 1))
               : value_at_start(record);
}

/* The options that the parameter value `text` becomes at a start. */
static void add_options(struct ovnha_words *words, const char *text)
{
    struct ovnha_server_options options = {.user = ""};

    if (!ovnha_option_parse_log_levels(text, options.server.log_levels)) {
        ovnha_words_add_server_options(words, &options);
    }
}

static bool add_command_line(struct ovnha_words *words, pid_t pid)
{
    char path[32], *word = NULL;
    size_t size = 0;

    snprintf(path, sizeof path, "/proc/%d/cmdline", (int)pid);
    FILE *file = fopen(path, "re");

    if (!file) {
        return false;
    }
    while (getdelim(&word, &size, '\0', file) > 0) {
        if (strncmp(word, "-v", strlen("-v")) == 0) {
            ovnha_words_add(words, "%s", word[strlen("-v")] ? word : "-vdbg");
        } else if (strncmp(word, "--verbose=", strlen("--verbose=")) == 0) {
            ovnha_words_add(words, "-v%s", word + strlen("--verbose="));
        }
    }
    free(word);
    fclose(file);
    return true;
}

/* On the command line, the parameter's options follow those of ovn-ctl and a wrapper. */
static void remove_options(struct ovnha_words *words, const char *text)
{
    struct ovnha_words own = {0};

    add_options(&own, text);
    /* A server that ovnha has not started may lack some of the forced levels. */
    for (; own.n > 0 && words->n > 0; own.n--) {
        if (strcmp(own.argv[own.n - 1], words->argv[words->n - 1]) == 0) {
            words->n--;
        }
    }
}

/* The server executes commands that arrive together without anything in between. */
static enum ovnha_result send_levels(const char *control, const struct ovnha_words *words,
                                     ovnha_msec deadline, struct ovnha_err *err)
{
    struct ovnha_unixctl_command commands[OVNHA_WORDS_MAX];
    char *replies[OVNHA_WORDS_MAX] = {NULL};

    for (size_t i = 0; i < words->n; i++) {
        commands[i] =
            (struct ovnha_unixctl_command){"vlog/set", {words->argv[i] + strlen("-v")}};
    }
    enum ovnha_result result = ovnha_words_check(words, err);

    if (result == OVNHA_OK) {
        result =
            ovnha_ask_daemon_all(control, commands, words->n, replies, deadline, err);
    }
    for (size_t i = 0; i < words->n; i++) {
        free(replies[i]);
    }
    return result;
}

static void apply(const struct ovnha_context *context, size_t i, const char *wanted)
{
    const struct ovnha_database *database = context->params.settings.db[i].database;
    const pid_t pid = ovnha_start_settings_pid(context, i);
    json_auto_t *record = ovnha_start_settings_load(context, database);
    struct ovnha_words words = {0};
    struct ovnha_err err;

    /* Every module begins with this level. */
    ovnha_words_add(&words, "-vinfo");
    if (pid > 0 && strcmp(value_in_force(record, pid), wanted) != 0 &&
        add_command_line(&words, pid)) {
        remove_options(&words, value_at_start(record));
        add_options(&words, wanted);
        ovnha_words_add(&words, "-vovsdb_error:file:err"); /* whatever a wrapper says */
        if (send_levels(context->paths.control[i], &words, context->deadline, &err) ==
            OVNHA_OK) {
            ovnha_log(LOG_NOTICE, "%s: applied " PARAMETER "='%s'", database->name,
                      wanted);
            json_object_set_new(record, APPLIED, json_pack("[i,s]", (int)pid, wanted));
            ovnha_start_settings_store(context, database, record);
        } else {
            ovnha_log(LOG_WARNING, "%s: cannot apply " PARAMETER "='%s': %s",
                      database->name, wanted, err.text);
        }
    }
}

/* Keeps a monitor cheap while the parameter has not changed since the start. */
static bool may_differ(const struct ovnha_context *context, const char *wanted)
{
    const unsigned running = ovnha_memory_databases(context->paths.memory);
    bool differs = false;

    for (size_t i = 0; i < ovnha_n_databases && !differs; i++) {
        if (running & 1U << i) {
            json_t *record = ovnha_start_settings_load(context, &ovnha_databases[i]);

            differs = json_object_get(record, APPLIED) ||
                      strcmp(value_at_start(record), wanted) != 0;
            json_decref(record);
        }
    }
    return differs;
}

void ovnha_log_levels_apply(const struct ovnha_invocation *invocation,
                            ovnha_msec deadline)
{
    const char *given = ovnha_env_parameter(PARAMETER, NULL),
               *wanted = given ? given : "";
    struct ovnha_context context;

    if (strcmp(invocation->action, "reload-agent") != 0 &&
        (strcmp(invocation->action, "monitor") != 0 || invocation->is_probe)) {
        return;
    }
    ovnha_context_init_for_helper(&context, invocation);
    if (!may_differ(&context, wanted) ||
        ovnha_context_init(&context, invocation, NULL) != OVNHA_OK) {
        return;
    }
    context.deadline =
        ovnha_deadline_earlier(deadline, ovnha_deadline_after(ovnha_now(), ANSWER_MS));
    for (size_t i = 0; i < context.params.settings.n_dbs; i++) {
        apply(&context, i, wanted);
    }
}
