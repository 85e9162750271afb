/* SPDX-License-Identifier: Apache-2.0 */
/* Sends blocking requests to a gate. */
#include "gate_requests.h"

#include <stdio.h>
#include <stdlib.h>

#include "agent/base/log.h"
#include "agent/host/database/ask.h"
#include "agent/host/database/file_stamp.h"
#include "gate_process.h"
#include "libovnha/base/earlier.h"
#include "libovnha/base/pem_file.h"
#include "libovnha/base/text_match.h"

/* Replicas that respond confirm within milliseconds; others are not worth an outage. */
#define DRAIN_MS      "1000"
#define DRAIN_WAIT_MS 1500

static ovnha_msec within(ovnha_msec ms, ovnha_msec deadline)
{
    return ovnha_deadline_earlier(ovnha_deadline_after(ovnha_now(), ms), deadline);
}

static enum ovnha_result ask(const struct ovnha_context *context, size_t i,
                             const struct ovnha_unixctl_command *command, char **reply,
                             ovnha_msec deadline, struct ovnha_err *err)
{
    char control[OVNHA_PATH_SIZE];

    ovnha_context_db_path(context, OVNHA_STATE_GATE_CONTROL, i, control);
    return ovnha_ask_daemon(control, command, 1, reply,
                            within(OVNHA_GATE_HUNG_MS, deadline), err);
}

/* The status is polled, so only a change is logged.  A gate may be stopped on purpose. */
static void log_status_failure(const struct ovnha_context *context, size_t i,
                               enum ovnha_result result, const struct ovnha_err *err)
{
    static enum ovnha_result last[OVNHA_DB_MAX];
    const bool is_news =
        result != last[i] && result != OVNHA_OK && result != OVNHA_ERR_UNAVAILABLE;

    if (is_news) {
        ovnha_log(LOG_NOTICE, "the gate of %s has sent no status: %s",
                  context->params.settings.db[i].database->name, err->text);
    }
    last[i] = result;
}

enum ovnha_result ovnha_gate_ask_status(const struct ovnha_context *context, size_t i,
                                        json_t **status, ovnha_msec deadline)
{
    static const struct ovnha_unixctl_command command = {.method = "gate/status"};
    char *reply = NULL;
    struct ovnha_err err;
    enum ovnha_result result = ask(context, i, &command, &reply, deadline, &err);

    *status = NULL;
    if (result == OVNHA_OK) {
        *status = json_loads(reply, 0, NULL);
        result = *status ? OVNHA_OK
                         : ovnha_fail(&err, OVNHA_ERR_INVALID, "its reply is not JSON");
    }
    free(reply);
    log_status_failure(context, i, result, &err);
    return result;
}

enum ovnha_result ovnha_gate_set_probe(const struct ovnha_context *context, size_t i,
                                       ovnha_msec deadline, struct ovnha_err *err)
{
    char probe[16];
    const struct ovnha_unixctl_command command = {"gate/set-probe", {probe}};

    snprintf(probe, sizeof probe, "%d", context->params.settings.replica_probe_ms);
    return ask(context, i, &command, NULL, deadline, err);
}

void ovnha_gate_drain(const struct ovnha_context *context, size_t i, ovnha_msec deadline)
{
    static const struct ovnha_unixctl_command drain = {"gate/drain", {DRAIN_MS}};
    struct ovnha_err err;
    const enum ovnha_result result =
        ask(context, i, &drain, NULL, within(DRAIN_WAIT_MS, deadline), &err);

    if (result != OVNHA_OK && result != OVNHA_ERR_UNAVAILABLE) {
        ovnha_log(LOG_NOTICE, "%s: some clients will get no reply: %s",
                  context->params.settings.db[i].database->name, err.text);
    }
}

json_t *ovnha_gate_tls_paths(const struct ovnha_context *context, size_t i)
{
    static const char *const options[OVNHA_GATE_PEM_FILES] = {
        "--private-key=", "--certificate=", "--ca-cert=", "--control-ca-cert="};
    json_auto_t *config = ovnha_client_gate_is_wanted(context, i)
                              ? ovnha_gate_load(context, i)
                              : ovnha_replica_gate_load(context, i);
    const json_t *arguments = json_object_get(config, "arguments");
    json_t *paths = json_array();

    for (size_t k = 0; k < OVNHA_GATE_PEM_FILES; k++) {
        for (size_t at = 0; at < json_array_size(arguments); at++) {
            const char *argument = json_string_value(json_array_get(arguments, at));
            const char *path = ovnha_skip_prefix(argument, options[k]);

            if (path) {
                json_array_append_new(paths, json_string(path));
            }
        }
    }
    return paths;
}

uint64_t ovnha_gate_tls_stamp(const json_t *paths)
{
    uint64_t stamp = 0;

    for (size_t k = 0; k < json_array_size(paths); k++) {
        stamp =
            stamp * 31 + ovnha_file_stamp(json_string_value(json_array_get(paths, k)));
    }
    return stamp;
}

enum ovnha_result ovnha_gate_credentials_read(const json_t *paths,
                                              struct ovnha_gate_credentials *pem,
                                              struct ovnha_err *err)
{
    *pem = (struct ovnha_gate_credentials){.command.method = "gate/load-tls"};
    for (size_t k = 0; k < OVNHA_GATE_PEM_FILES && k < json_array_size(paths); k++) {
        pem->text[k] =
            ovnha_pem_file_read(json_string_value(json_array_get(paths, k)), err);
        if (!pem->text[k]) {
            ovnha_gate_credentials_free(pem);
            return OVNHA_ERR_INVALID;
        }
        pem->command.args[k] = pem->text[k];
    }
    return OVNHA_OK;
}

void ovnha_gate_credentials_free(struct ovnha_gate_credentials *pem)
{
    for (size_t k = 0; k < OVNHA_GATE_PEM_FILES; k++) {
        ovnha_pem_file_free(pem->text[k]);
    }
}

enum ovnha_result ovnha_gate_offer_credentials(const struct ovnha_context *context,
                                               size_t i, struct ovnha_err *err)
{
    json_auto_t *paths = ovnha_gate_tls_paths(context, i);
    struct ovnha_gate_credentials pem;

    if (json_array_size(paths) == 0) {
        return OVNHA_OK;
    }
    enum ovnha_result result = ovnha_gate_credentials_read(paths, &pem, err);

    if (result != OVNHA_OK) {
        return result;
    }
    result = ask(context, i, &pem.command, NULL,
                 ovnha_deadline_after(ovnha_now(), OVNHA_GATE_HUNG_MS), err);
    ovnha_gate_credentials_free(&pem);
    /* A gate that does not run reads the files at its start. */
    return result == OVNHA_ERR_UNAVAILABLE ? OVNHA_OK : result;
}
