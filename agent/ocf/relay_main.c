/* SPDX-License-Identifier: Apache-2.0 */
/* ocf:ovnha:ovn-relay, an ovsdb-server between many clients and a database.
 *
 * Clients have their sessions with a relay, which has one with the database, and keeps
 * theirs when that moves.  It runs as a clone, on any nodes. */

#include <poll.h>
#include <stdio.h>
#include <string.h>

#include "agent/base/log.h"
#include "agent/host/checks/condition.h"
#include "agent/host/checks/option_check.h"
#include "agent/host/checks/program_check.h"
#include "agent/host/listeners/relay_feeder.h"
#include "agent/host/listeners/relay_mute.h"
#include "agent/host/listeners/relay_ports.h"
#include "agent/host/listeners/relay_watcher.h"
#include "agent/host/listeners/run_relay.h"
#include "agent/host/checks/tls_check.h"
#include "agent/host/checks/tls_monitor.h"
#include "agent/host/service/hang_check.h"
#include "libovnha/base/server_progress.h"
#include "metadata.h"

#define LOOK_AGAIN_MS 50

/* A start waits so long for the first attempt to reach the database; the next one would
 * come after a second.  Pacemaker may want to promote that database meanwhile. */
#define FIRST_ATTEMPT_MS 900

/*
 * Actions.
 */

static enum ovnha_ocf check_options(const struct ovnha_invocation *invocation,
                                    const struct ovnha_relay_params *params,
                                    struct ovnha_err *err)
{
    struct ovnha_option_check check = {
        .invocation = invocation,
        .options = &params->options,
        .server = true,
        .directories = {{"ovn_rundir", params->ovn_rundir},
                        {"ovn_logdir", params->ovn_logdir}},
        .tls_files = {{"privkey", params->tls.privkey},
                      {"cert", params->tls.cert},
                      {"cacert", params->tls.cacert}},
    };

    if (!ovnha_relay_params_use_tls(params)) {
        check.tls_files[0].name = NULL;
    }
    return ovnha_option_check(
        &check, ovnha_deadline_after(ovnha_now(), invocation->timeout_ms), err);
}

/* Without a look at this host, unless a higher level is asked for. */
static enum ovnha_ocf check(const struct ovnha_invocation *invocation, bool host,
                            struct ovnha_err *err)
{
    struct ovnha_relay_params params;
    enum ovnha_ocf code = ovnha_ocf_from_result(
        ovnha_relay_params_parse(ovnha_env_parameter, NULL, &params, err));

    if (code == OVNHA_OCF_SUCCESS && host) {
        code = ovnha_relay_params_check_host(&params, err);
    }
    if (code == OVNHA_OCF_SUCCESS && host) {
        code = check_options(invocation, &params, err);
    }
    if (code == OVNHA_OCF_SUCCESS && host && ovnha_relay_params_use_tls(&params)) {
        code = ovnha_tls_check_files(&params.tls, err);
    }
    return code;
}

/* `code` is the result if the database is unreachable. */
static enum ovnha_ocf report_database(const struct ovnha_relay *relay, pid_t pid,
                                      enum ovnha_ocf code)
{
    const struct ovnha_relay_params *params = &relay->params;
    struct ovnha_err err;

    if (ovnha_relay_is_loading(relay, pid)) {
        snprintf(err.text, sizeof err.text, "the relay is loading %s from %.300s",
                 params->database->schema, params->source);
        code = OVNHA_OCF_SUCCESS;
    } else {
        ovnha_fail(&err, OVNHA_ERR_UNAVAILABLE,
                   "%s is unreachable at %s: check %s_db%s and the databases",
                   params->database->schema, params->source, params->database->name,
                   strstr(params->source, "ssl:") ? ", the certificates" : "");
    }
    code = ovnha_condition_report_result(relay->invocation, relay->pidfile, code,
                                         err.text, relay->deadline);
    return ovnha_program_report(relay->invocation, code, err.text);
}

static enum ovnha_ocf report_silence(const struct ovnha_invocation *invocation,
                                     enum ovnha_stall_verdict verdict)
{
    if (verdict != OVNHA_STILL && verdict != OVNHA_HUNG) {
        return OVNHA_OCF_SUCCESS;
    }
    return ovnha_program_report(
        invocation, OVNHA_OCF_ERR_GENERIC,
        verdict == OVNHA_STILL
            ? "the relay is hung: it does not respond and uses no CPU"
            : "the relay is hung: it uses CPU, but has stopped serving its clients");
}

static enum ovnha_relay_state await_answer(const struct ovnha_relay *relay, pid_t *pid)
{
    const ovnha_msec deadline =
        ovnha_deadline_part(relay->deadline, ovnha_now(), OVNHA_RESPONSE_PERCENT);
    enum ovnha_relay_state state;

    while ((state = ovnha_run_relay_look(relay, deadline, pid)) == OVNHA_RELAY_SILENT &&
           !ovnha_deadline_passed(deadline, ovnha_now())) {
        poll(NULL, 0, LOOK_AGAIN_MS);
    }
    return state;
}

static void renew_tls(const struct ovnha_relay *relay)
{
    const struct ovnha_relay_params *params = &relay->params;

    ovnha_tls_monitor(relay->invocation, relay->pidfile,
                      ovnha_relay_params_use_tls(params) ? &params->tls : NULL,
                      params->protocol == OVNHA_SSL,
                      strstr(params->source, "ssl:") != NULL, relay->deadline);
}

/* Version 1.4.0 started the relay of a TLS database without TLS. */
static bool lacks_tls(const struct ovnha_relay *relay)
{
    const struct ovnha_relay_ports ports =
        ovnha_relay_ports_find_all(relay->params.ovn_rundir);

    for (size_t i = 0; i < ports.n && relay->params.protocol == OVNHA_SSL; i++) {
        if (ports.port[i].number == relay->params.port) {
            return ports.port[i].protocol != OVNHA_SSL;
        }
    }
    return false;
}

static void report_programs(const struct ovnha_relay *relay)
{
    struct ovnha_replaced replaced = {""};

    ovnha_replaced_check(&replaced, "ovsdb-server", relay->pidfile);
    ovnha_replaced_check(&replaced, "ovnha-feeder", relay->feeder.pidfile);
    ovnha_replaced_check(&replaced, "the watcher", relay->watcher);
    ovnha_replaced_report(&replaced, relay->invocation, relay->pidfile, relay->deadline);
}

static void report_state(const struct ovnha_relay *relay, enum ovnha_relay_state state)
{
    ovnha_condition_report_database(
        relay->invocation, relay->pidfile,
        state == OVNHA_RELAY_SERVES || state == OVNHA_RELAY_ABSENT, relay->deadline);
}

/* A monitor does this too, for a watcher that has died. */
static enum ovnha_result attend(const struct ovnha_relay *relay, struct ovnha_err *err)
{
    const enum ovnha_result result = ovnha_run_relay_announce(relay, err);

    return result == OVNHA_OK ? ovnha_relay_watcher_start(relay, err) : result;
}

static enum ovnha_ocf monitor(const struct ovnha_invocation *invocation)
{
    struct ovnha_relay relay;
    struct ovnha_err err;
    pid_t pid;

    ovnha_run_relay_init(&relay, invocation);
    const struct ovnha_service service = ovnha_relay_service(&relay);
    struct ovnha_hang_check hang = {.path = relay.silence,
                                    .observe = ovnha_silence_observe};

    ovnha_hang_check_begin(&hang, &service);
    const enum ovnha_relay_state state = await_answer(&relay, &pid);
    const enum ovnha_stall_verdict verdict =
        ovnha_hang_check_end(&hang, state == OVNHA_RELAY_SILENT ? pid : 0);

    if ((state == OVNHA_RELAY_SERVES || state == OVNHA_RELAY_CUT_OFF) &&
        (attend(&relay, &err) != OVNHA_OK ||
         ovnha_relay_feeder_check(&relay, &err) != OVNHA_OK)) {
        return ovnha_program_report(invocation, OVNHA_OCF_ERR_GENERIC, err.text);
    }
    ovnha_run_relay_raise_backlog(&relay, pid);
    if (state != OVNHA_RELAY_ABSENT) {
        renew_tls(&relay);
        report_programs(&relay);
    }
    if (state == OVNHA_RELAY_SERVES || state == OVNHA_RELAY_CUT_OFF) {
        ovnha_run_relay_restore_probe(&relay);
        report_state(&relay, state);
    }
    switch (state) {
    case OVNHA_RELAY_SERVES:
        ovnha_relay_forget_progress(&relay);
        if (lacks_tls(&relay)) {
            return ovnha_program_report(
                invocation, OVNHA_OCF_DEGRADED,
                "the relay admits clients without TLS until 'ovnha restart' restarts it");
        }
        return OVNHA_OCF_SUCCESS;
    case OVNHA_RELAY_CUT_OFF:
        if (ovnha_run_relay_age(&relay) < OVNHA_RELAY_NEW_S) {
            (void)ovnha_relay_is_loading(&relay, pid); /* for the next monitors */
            return OVNHA_OCF_SUCCESS;
        }
        return report_database(&relay, pid, OVNHA_OCF_DEGRADED);
    case OVNHA_RELAY_ABSENT:
        return OVNHA_OCF_NOT_RUNNING;
    case OVNHA_RELAY_DEAF:
        /* After a crash, the new process answers before it publishes its port. */
        if (ovnha_run_relay_age(&relay) < OVNHA_RELAY_NEW_S) {
            return OVNHA_OCF_SUCCESS;
        }
        return ovnha_program_report(invocation, OVNHA_OCF_ERR_GENERIC,
                                    "the relay is no longer listening for clients");
    case OVNHA_RELAY_SILENT:
        return report_silence(invocation, verdict);
    case OVNHA_RELAY_UNKNOWN:
        break;
    }
    return ovnha_program_report(invocation, OVNHA_OCF_ERR_GENERIC,
                                "cannot determine the state of the relay");
}

static void await_database(const struct ovnha_relay *relay)
{
    const ovnha_msec limit = ovnha_deadline_after(ovnha_now(), FIRST_ATTEMPT_MS);
    enum ovnha_relay_state state;
    pid_t pid;

    while ((state = ovnha_run_relay_look(relay, relay->deadline, &pid)) ==
               OVNHA_RELAY_CUT_OFF &&
           !ovnha_deadline_passed(limit, ovnha_now())) {
        poll(NULL, 0, LOOK_AGAIN_MS);
    }
    if (state == OVNHA_RELAY_CUT_OFF) {
        (void)report_database(relay, pid, OVNHA_OCF_SUCCESS);
    }
    report_state(relay, state);
}

/* An earlier watcher may have other parameters. */
static enum ovnha_result start_processes(const struct ovnha_relay *relay,
                                         struct ovnha_err *err)
{
    enum ovnha_result result = ovnha_relay_watcher_stop(relay, err);

    if (result == OVNHA_OK) {
        result = ovnha_run_relay_start(relay, err);
    }
    return result == OVNHA_OK ? attend(relay, err) : result;
}

static enum ovnha_ocf start(const struct ovnha_invocation *invocation)
{
    struct ovnha_relay relay;
    struct ovnha_err err = {""};
    enum ovnha_ocf code = check(invocation, true, &err);

    if (code == OVNHA_OCF_SUCCESS) {
        ovnha_run_relay_init(&relay, invocation);
        code = ovnha_ocf_from_result(start_processes(&relay, &err));
    }
    if (code != OVNHA_OCF_SUCCESS) {
        return ovnha_program_report(invocation, code, err.text);
    }
    await_database(&relay);
    return OVNHA_OCF_SUCCESS;
}

/* A host is not worth fencing for one that cannot be ended. */
static enum ovnha_ocf stop(const struct ovnha_invocation *invocation)
{
    struct ovnha_relay relay;
    struct ovnha_err err;

    ovnha_run_relay_init(&relay, invocation);
    const struct ovnha_service service = ovnha_relay_service(&relay);

    ovnha_run_relay_withdraw(&relay);
    if (ovnha_relay_watcher_stop(&relay, &err) != OVNHA_OK) {
        ovnha_log(LOG_ERR, "cannot stop the relay's watcher: %s", err.text);
    }
    ovnha_relay_unmute(relay.pidfile);
    if (ovnha_service_stop(&service, relay.deadline, &err) != OVNHA_OK) {
        ovnha_log(LOG_ERR, "cannot stop the relay: %s", err.text);
    }
    if (ovnha_relay_feeder_stop(&relay, &err) != OVNHA_OK) {
        ovnha_log(LOG_ERR, "cannot stop the relay's feeder: %s", err.text);
    }
    ovnha_relay_forget_progress(&relay);
    report_programs(&relay);
    report_state(&relay, OVNHA_RELAY_ABSENT);
    return OVNHA_OCF_SUCCESS;
}

int main(int argc, char *argv[])
{
    static const struct ovnha_program_action actions[] = {
        {"start", start},    {"stop", stop},      {"monitor", monitor},
        {"status", monitor}, {"meta-data", NULL}, {"validate-all", NULL},
        {NULL, NULL},
    };
    const struct ovnha_metadata metadata = ovnha_relay_metadata();

    return ovnha_program_run(argc, argv, &metadata, actions, check);
}
