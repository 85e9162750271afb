/* SPDX-License-Identifier: Apache-2.0 */
/* Starts, checks and stops the feeder of a relay. */
#include "relay_feeder.h"

#include <poll.h>
#include <string.h>
#include <unistd.h>

#include "agent/base/log.h"
#include "agent/host/database/ask.h"
#include "agent/host/service/feeder_process.h"

/* Without an active server, the relay keeps its clients for this long, and then for its
 * own 30 s. */
#define TIMEOUT_MS 60000

/* A relay on a node without a daemon waits this long for each resume. */
#define ANSWER_TIMEOUT_MS 20000

/* The share of a monitor's remaining time in which the feeder must answer. */
#define ANSWER_PERCENT 90

#define ASK_AGAIN_MS 100

enum ovnha_result ovnha_relay_feeder_run(const struct ovnha_relay *relay,
                                         const struct ovnha_server_user *user,
                                         struct ovnha_err *err)
{
    const struct ovnha_relay_params *params = &relay->params;
    struct ovnha_words args = {0};
    struct ovnha_spawn_result ran;

    ovnha_feeder_add_program(relay->invocation, &args);
    ovnha_words_add(&args, "--relay=%s", params->database->schema);
    ovnha_words_add(&args, "--listen=%s", relay->feeder.socket);
    ovnha_words_add(&args, "--active=%s", params->source);
    ovnha_words_add(&args, "--control=%s", relay->feeder.control);
    ovnha_words_add(&args, "--pidfile=%s", relay->feeder.pidfile);
    ovnha_words_add(&args, "--timeout=%d", TIMEOUT_MS);
    ovnha_words_add(&args, "--answer-timeout=%d", ANSWER_TIMEOUT_MS);
    ovnha_words_add(&args, "--detach");
    if (params->client_resume) {
        ovnha_words_add(&args, "--client-resume");
    }
    if (ovnha_server_user_is_unprivileged(user)) {
        ovnha_words_add(&args, "--user=%s", user->name);
    }
    if (strncmp(params->source, "ssl:", 4) == 0) {
        ovnha_words_add_tls_files(&args, &params->tls);
        ovnha_words_add_tls_settings(&args, &params->options);
    }
    return ovnha_words_run(&args, NULL, &ran, relay->deadline, err);
}

enum ovnha_result ovnha_relay_feeder_start(const struct ovnha_relay *relay,
                                           const struct ovnha_server_user *user,
                                           struct ovnha_err *err)
{
    const enum ovnha_result result = ovnha_relay_feeder_stop(relay, err);

    return result == OVNHA_OK && relay->params.resync == OVNHA_RELAY_RESUMES
               ? ovnha_relay_feeder_run(relay, user, err)
               : result;
}

/* The pidfile counts, not the parameter, which may have changed since the start. */
enum ovnha_result ovnha_relay_feeder_check(const struct ovnha_relay *relay,
                                           struct ovnha_err *err)
{
    static const struct ovnha_unixctl_command status = {.method = "feeder/status"};
    const struct ovnha_service feeder = ovnha_feeder_service(relay->feeder.pidfile);
    const ovnha_msec deadline =
        ovnha_deadline_part(relay->deadline, ovnha_now(), ANSWER_PERCENT);
    enum ovnha_result result;

    if (access(relay->feeder.pidfile, F_OK) != 0) {
        return OVNHA_OK;
    }
    while ((result = ovnha_ask_daemon(relay->feeder.control, &status, 1, NULL, deadline,
                                      err)) != OVNHA_OK &&
           !ovnha_deadline_passed(deadline - ASK_AGAIN_MS, ovnha_now())) {
        poll(NULL, 0, ASK_AGAIN_MS);
    }
    if (result == OVNHA_ERR_TIMEOUT) {
        ovnha_log(LOG_WARNING, "the relay's feeder is hung: ending it");
        result = ovnha_service_stop(&feeder, relay->deadline, err);
    }
    if (result != OVNHA_OK) {
        ovnha_err_wrap(err, "the relay's feeder cannot be restarted");
    }
    return result;
}

/* An unprivileged feeder cannot remove its own files. */
enum ovnha_result ovnha_relay_feeder_stop(const struct ovnha_relay *relay,
                                          struct ovnha_err *err)
{
    const struct ovnha_service feeder = ovnha_feeder_service(relay->feeder.pidfile);
    const enum ovnha_result result = ovnha_service_stop(&feeder, relay->deadline, err);

    if (result == OVNHA_OK) {
        (void)unlink(relay->feeder.socket);
        (void)unlink(relay->feeder.control);
        (void)unlink(relay->feeder.pidfile);
    }
    return result;
}
