/* SPDX-License-Identifier: Apache-2.0 */
/* ocf:ovnha:ovn-northd: ovn-northd by itself, where the databases' resource does not run
 * it (manage_northd=no).  Several may run: one of them has the lock in the Southbound
 * database and works, the others stand by. */

#include <poll.h>

#include "agent/base/context.h"
#include "agent/base/env.h"
#include "agent/base/log.h"
#include "agent/base/northd_params.h"
#include "agent/host/service/northd_connection.h"
#include "agent/host/checks/condition.h"
#include "agent/host/checks/option_check.h"
#include "agent/host/checks/program_check.h"
#include "agent/host/service/run_northd.h"
#include "agent/host/checks/tls_check.h"
#include "agent/host/checks/tls_monitor.h"
#include "agent/host/checks/units.h"
#include "agent/host/service/hang_check.h"
#include "agent/host/service/northd_silence.h"
#include "metadata.h"

#define LOOK_AGAIN_MS 50

/* A start waits this long for the first connection attempt to succeed. */
#define FIRST_ATTEMPT_MS 900

/*
 * Actions.
 */

static void begin(const struct ovnha_invocation *invocation,
                  struct ovnha_context *context)
{
    struct ovnha_northd_params params;

    ovnha_context_init_leniently(context, invocation);
    ovnha_northd_params_parse_leniently(ovnha_env_parameter, NULL, &params);
    context->northd_db[0] = params.nb_db;
    context->northd_db[1] = params.sb_db;
    context->northd_tls = params.tls;
}

static enum ovnha_ocf check_host(const struct ovnha_context *context,
                                 struct ovnha_err *err)
{
    const struct ovnha_params *params = &context->params;
    const struct ovnha_tls_files *tls = &context->northd_tls;
    const struct ovnha_option_check check = {
        .invocation = context->invocation,
        .options = &params->options,
        .owner_of = params->ovn_rundir,
        .northd = true,
        .directories = {{"ovn_rundir", params->ovn_rundir},
                        {"ovn_logdir", params->ovn_logdir}},
        .tls_files = {{tls->privkey ? "privkey" : NULL, tls->privkey},
                      {"cert", tls->cert},
                      {"cacert", tls->cacert}},
    };
    const enum ovnha_ocf code = ovnha_option_check(&check, context->deadline, err);

    return code == OVNHA_OCF_SUCCESS && tls->privkey ? ovnha_tls_check_files(tls, err)
                                                     : code;
}

static enum ovnha_ocf check(const struct ovnha_invocation *invocation, bool host,
                            struct ovnha_err *err)
{
    struct ovnha_context context;
    struct ovnha_northd_params params;
    const enum ovnha_ocf code = ovnha_ocf_from_result(
        ovnha_northd_params_parse(ovnha_env_parameter, NULL, &params, err));

    if (code != OVNHA_OCF_SUCCESS || !host) {
        return code;
    }
    begin(invocation, &context);
    return check_host(&context, err);
}

/* Waits up to 'patience_ms' for both connections.  Without them, reports the reason and
 * returns 'code'.  A restart would not help: ovn-northd keeps trying. */
static enum ovnha_ocf check_connections(const struct ovnha_context *context, pid_t pid,
                                        int patience_ms, enum ovnha_ocf code)
{
    const ovnha_msec now = ovnha_now();
    const ovnha_msec limit = ovnha_deadline_after(now, patience_ms);
    const ovnha_msec deadline =
        ovnha_deadline_part(context->deadline, now, OVNHA_RESPONSE_PERCENT);
    struct ovnha_err err;
    int db;

    while ((db = ovnha_northd_find_disconnected(context, pid, deadline)) >= 0 &&
           !ovnha_deadline_passed(limit, ovnha_now())) {
        poll(NULL, 0, LOOK_AGAIN_MS);
    }
    /* A database counts as connected between a handshake and its rejection.  Polling
     * tends to catch that moment, and so can the question that preceded a disconnected
     * one. */
    const bool may_hide_rejection = db < 0 ? patience_ms > 0 : db > 0;
    const int rejected =
        may_hide_rejection ? ovnha_northd_find_rejected(context, deadline) : -1;

    if (rejected >= 0) {
        db = rejected;
    }
    ovnha_condition_report_database(context->invocation, context->paths.northd_pidfile,
                                    db < 0, context->deadline);
    if (db < 0) {
        return OVNHA_OCF_SUCCESS;
    }
    ovnha_northd_explain_disconnected(context, db, deadline, &err);
    code =
        ovnha_condition_report_result(context->invocation, context->paths.northd_pidfile,
                                      code, err.text, context->deadline);
    return ovnha_program_report(context->invocation, code, err.text);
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
            ? "ovn-northd is hung: it does not respond and uses no CPU"
            : "ovn-northd is hung: it uses CPU, but makes no progress");
}

static void report_program(const struct ovnha_context *context)
{
    const char *pidfile = context->paths.northd_pidfile;
    struct ovnha_replaced replaced = {""};

    ovnha_replaced_check(&replaced, "ovn-northd", pidfile);
    ovnha_replaced_report(&replaced, context->invocation, pidfile, context->deadline);
}

static enum ovnha_ocf monitor(const struct ovnha_invocation *invocation)
{
    struct ovnha_context context;
    enum ovnha_stall_verdict verdict;
    pid_t pid;

    begin(invocation, &context);
    switch (ovnha_northd_monitor(&context, &pid, &verdict)) {
    case OVNHA_NORTHD_ACTIVE:
    case OVNHA_NORTHD_STANDBY:
        ovnha_tls_monitor(invocation, context.paths.northd_pidfile,
                          context.northd_tls.privkey ? &context.northd_tls : NULL, false,
                          true, context.deadline);
        report_program(&context);
        return check_connections(&context, pid, 0, OVNHA_OCF_DEGRADED);
    case OVNHA_NORTHD_ABSENT:
        return OVNHA_OCF_NOT_RUNNING;
    case OVNHA_NORTHD_PAUSED:
        return ovnha_program_report(invocation, OVNHA_OCF_ERR_GENERIC,
                                    "ovn-northd is paused: run ovn-appctl -t ovn-northd "
                                    "resume");
    case OVNHA_NORTHD_SILENT:
        return report_silence(invocation, verdict);
    case OVNHA_NORTHD_UNKNOWN:
        break;
    }
    return ovnha_program_report(invocation, OVNHA_OCF_ERR_GENERIC,
                                "cannot determine the state of ovn-northd");
}

/* Until it says something: whether it has the lock is the databases' business. */
static enum ovnha_ocf await_answer(const struct ovnha_invocation *invocation,
                                   const struct ovnha_context *context)
{
    enum ovnha_northd_status status;
    pid_t pid;

    do {
        status = ovnha_run_northd_look(
            context, ovnha_deadline_after(ovnha_now(), LOOK_AGAIN_MS), &pid);
        if (status == OVNHA_NORTHD_ACTIVE || status == OVNHA_NORTHD_STANDBY) {
            return check_connections(context, pid, FIRST_ATTEMPT_MS, OVNHA_OCF_SUCCESS);
        }
        poll(NULL, 0, LOOK_AGAIN_MS);
    } while (status != OVNHA_NORTHD_ABSENT &&
             !ovnha_deadline_passed(context->deadline, ovnha_now()));
    return ovnha_program_report(invocation, OVNHA_OCF_ERR_GENERIC,
                                status == OVNHA_NORTHD_ABSENT
                                    ? "ovn-northd exited during startup; see its log"
                                    : "ovn-northd does not respond");
}

static enum ovnha_ocf start(const struct ovnha_invocation *invocation)
{
    struct ovnha_context context;
    struct ovnha_err err = {""};
    enum ovnha_ocf code = check(invocation, true, &err);

    if (code != OVNHA_OCF_SUCCESS) {
        return ovnha_program_report(invocation, code, err.text);
    }
    begin(invocation, &context);
    code = ovnha_units_check(&context.params.settings, context.deadline, &err);
    if (code == OVNHA_OCF_SUCCESS) {
        code = ovnha_ocf_from_result(
            ovnha_run_northd_start(&context, context.deadline, &err));
    }
    return code == OVNHA_OCF_SUCCESS ? await_answer(invocation, &context)
                                     : ovnha_program_report(invocation, code, err.text);
}

/* A host is not worth fencing for one that cannot be ended: it has nothing to lose, and
 * the lock keeps two from working. */
static enum ovnha_ocf stop(const struct ovnha_invocation *invocation)
{
    struct ovnha_context context;
    struct ovnha_err err;

    begin(invocation, &context);
    if (ovnha_run_northd_stop(&context, context.deadline, &err) != OVNHA_OK) {
        ovnha_log(LOG_ERR, "cannot stop ovn-northd: %s", err.text);
    }
    report_program(&context);
    ovnha_condition_report_database(invocation, context.paths.northd_pidfile, true,
                                    context.deadline);
    return OVNHA_OCF_SUCCESS;
}

int main(int argc, char *argv[])
{
    static const struct ovnha_program_action actions[] = {
        {"start", start},    {"stop", stop},      {"monitor", monitor},
        {"status", monitor}, {"meta-data", NULL}, {"validate-all", NULL},
        {NULL, NULL},
    };

    return ovnha_program_run(argc, argv, &ovnha_northd_metadata, actions, check);
}
