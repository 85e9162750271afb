/* SPDX-License-Identifier: Apache-2.0 */
/* Sends blocking requests to a gate. */
#include "gate_requests.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "agent/base/log.h"
#include "agent/host/database/ask.h"
#include "agent/state/record_file.h"
#include "libovnha/base/earlier.h"

/* Replicas that respond confirm within milliseconds; others are not worth an outage. */
#define DRAIN_MS      "1000"
#define DRAIN_WAIT_MS 1500

#define PEM_SIZE (4 * 1024 * 1024 + 1) /* the gate's limit for a file */

struct credentials {
    struct ovnha_unixctl_command command; /* must be the first member */
    char key[PEM_SIZE], certificate[PEM_SIZE], ca[PEM_SIZE];
};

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

enum ovnha_result ovnha_gate_ask_status(const struct ovnha_context *context, size_t i,
                                        json_t **status, ovnha_msec deadline)
{
    static const struct ovnha_unixctl_command command = {.method = "gate/status"};
    char *reply = NULL;
    const enum ovnha_result result = ask(context, i, &command, &reply, deadline, NULL);

    *status = result == OVNHA_OK ? json_loads(reply, 0, NULL) : NULL;
    free(reply);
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

/* The gate rejects the empty text of an unreadable file.  A request must be UTF-8, but
 * the text around a PEM block can have any encoding, or begin with a byte order mark. */
static const char *read_pem(const char *path, char text[PEM_SIZE])
{
    text[0] = '\0';
    (void)!ovnha_text_file_read(path, text, PEM_SIZE, NULL);
    for (char *at = text; *at; at++) {
        if ((unsigned char)*at > 127) {
            *at = '\n';
        }
    }
    return text;
}

struct ovnha_unixctl_command *
ovnha_gate_credentials_read(const struct ovnha_tls_files *tls)
{
    struct credentials *pem = malloc(sizeof *pem);

    if (!pem) {
        return NULL;
    }
    pem->command = (struct ovnha_unixctl_command){"gate/load-tls",
                                                  {read_pem(tls->privkey, pem->key),
                                                   read_pem(tls->cert, pem->certificate),
                                                   read_pem(tls->cacert, pem->ca)}};
    return &pem->command;
}

void ovnha_gate_credentials_free(struct ovnha_unixctl_command *command)
{
    struct credentials *pem = (struct credentials *)command;

    explicit_bzero(pem->key, strlen(pem->key));
    free(pem);
}

/* A gate that does not run reads the files at its start. */
void ovnha_gate_offer_credentials(const struct ovnha_context *context, size_t i)
{
    struct ovnha_unixctl_command *command =
        ovnha_gate_credentials_read(&context->params.tls[i]);
    struct ovnha_err err;

    if (!command) {
        return;
    }
    const enum ovnha_result result =
        ask(context, i, command, NULL,
            ovnha_deadline_after(ovnha_now(), OVNHA_GATE_HUNG_MS), &err);

    if (result != OVNHA_OK && result != OVNHA_ERR_UNAVAILABLE) {
        ovnha_log(LOG_WARNING, "the gate of %s keeps its previous TLS credentials: %s",
                  context->params.settings.db[i].database->name, err.text);
    }
    ovnha_gate_credentials_free(command);
}
