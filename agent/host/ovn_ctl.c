/* SPDX-License-Identifier: Apache-2.0 */
/* Starts and stops daemons by the distribution's script. */
#include "ovn_ctl.h"

#include <stdio.h>
#include <string.h>

#include "agent/base/log.h"
#include "daemons.h"
#include "start_failure.h"

#define DEFAULT_LOGDIR "/var/log/ovn"

/* A hung ovn-ctl must leave time for TERM and KILL ... */
#define OVN_CTL_STOP_PERCENT 40
/* ... and TERM, of what is left then, for KILL. */
#define TERM_PERCENT 50

/* Where the databases are is said; of all else only what the user set, so that it stays
 * as the distribution or a wrapper around ovn-ctl has it. */
static enum ovnha_result run_in(const struct ovnha_context *context,
                                struct ovnha_words *env, const struct ovnha_words *args,
                                struct ovnha_spawn_result *output, ovnha_msec deadline,
                                struct ovnha_err *err)
{
    const char *rundir = context->params.ovn_rundir, *logdir = context->params.ovn_logdir;

    if (strcmp(rundir, ovnha_params_fallback("ovn_rundir")) != 0) {
        ovnha_words_add(env, "OVN_RUNDIR=%s", rundir);
    }
    if (strcmp(logdir, ovnha_params_fallback("ovn_logdir")) != 0) {
        ovnha_words_add(env, "OVN_LOGDIR=%s", logdir);
    }
    ovnha_words_add(env, "OVN_DBDIR=%s", context->database_dir);
    return ovnha_daemons_run(args, env, output, deadline, err);
}

void ovnha_ovn_ctl_log_path(const struct ovnha_context *context,
                            const struct ovnha_database *database,
                            char path[OVNHA_PATH_SIZE])
{
    const char *directory = context->params.ovn_logdir;

    snprintf(path, OVNHA_PATH_SIZE, "%s/%s%s.log", directory[0] ? directory : DEFAULT_LOGDIR,
             database ? "ovsdb-server-" : "ovn-northd", database ? database->name : "");
}

/* ovn-ctl waits until a daemon is ready or has exited, but in the latter case it may
 * report success, or only that the start failed. */
static enum ovnha_result check_started(const struct ovnha_context *context,
                                       const struct ovnha_database *database,
                                       const struct ovnha_daemon_paths *paths,
                                       const char *output, struct ovnha_err *err)
{
    const char *program = database ? "ovsdb-server" : "ovn-northd";
    char log[OVNHA_PATH_SIZE];
    struct ovnha_daemon daemon;

    if (ovnha_daemon_look(paths, &daemon, NULL) != OVNHA_OK ||
        daemon.presence != OVNHA_PRESENCE_ABSENT) {
        return OVNHA_OK;
    }
    ovnha_ovn_ctl_log_path(context, database, log);
    return ovnha_start_failure(program, output, log, err);
}

enum ovnha_result ovnha_ovn_ctl_start_server(const struct ovnha_context *context,
                                             size_t i, ovnha_msec deadline,
                                             struct ovnha_err *err)
{
    const struct ovnha_params *params = &context->params;
    const struct ovnha_database *database = params->settings.db[i].database;
    const char *option = database->option, *dash = strchr(option, '-');
    const char *hold = strchr(params->settings.hold, ':') + 1, *port = strrchr(hold, ':');
    struct ovnha_words args = {0}, env = {0};

    /* Where ovn-ctl keeps the source that it was given.  For the databases of
     * interconnection it sets one variable with that file's name and reads another, which
     * nobody sets: they would start without a source, writable. */
    if (dash) {
        ovnha_words_add(&env, "OVN_SYSCONFDIR=%s", context->paths.state_dir);
        ovnha_words_add(&env, "ovn%.*s_%s_active_conf_file=%s/ovn/%s-active.conf",
                        (int)(dash - option), option, dash + 1, context->paths.state_dir,
                        option);
    }
    ovnha_words_add(&args, "%s", params->ovn_ctl);
    ovnha_words_add(&args, "--db-%s-sync-from-proto=unix", option);
    ovnha_words_add(&args, "--db-%s-sync-from-addr=%.*s", option, (int)(port - hold),
                    hold);
    ovnha_words_add(&args, "--db-%s-sync-from-port=%s", option, port + 1);
    ovnha_words_add(&args, "--db-%s-use-remote-in-db=no", option);
    ovnha_words_add(&args, "--db-%s-create-insecure-remote=no", option);
    if (params->settings.db[i].protocol == OVNHA_SSL) {
        ovnha_words_add(&args, "--ovn-%s-db-ssl-key=%s", option, params->tls[i].privkey);
        ovnha_words_add(&args, "--ovn-%s-db-ssl-cert=%s", option, params->tls[i].cert);
        ovnha_words_add(&args, "--ovn-%s-db-ssl-ca-cert=%s", option,
                        params->tls[i].cacert);
    }
    ovnha_words_add(&args, "%s", database->start_verb);
    ovnha_daemons_prepare_start(context->invocation->resource, deadline);
    const struct ovnha_daemon_paths paths = ovnha_context_server(context, i);
    struct ovnha_spawn_result ran;
    const enum ovnha_result result = run_in(context, &env, &args, &ran, deadline, err);

    return result == OVNHA_OK ? check_started(context, database, &paths, ran.output, err)
                              : result;
}

/* ovn-ctl has no option for northd's own options; it passes those for its log on, word by
 * word.  These are its defaults, in every version. */
#define PAUSED "--ovn-northd-log=-vconsole:emer -vsyslog:err -vfile:info --dry-run"

/* What every call for ovn-northd begins with. */
static void begin_northd(const struct ovnha_context *context, struct ovnha_words *env,
                         struct ovnha_words *args)
{
    /* ovn-ctl reads ovn/ovn-northd-db-params.conf below OVN_SYSCONFDIR.  One that was
     * left in /etc would send ovn-northd to other databases: we name a directory that has
     * none. */
    ovnha_words_add(env, "OVN_SYSCONFDIR=%s", context->paths.state_dir);
    ovnha_words_add(args, "%s", context->params.ovn_ctl);
    ovnha_words_add(args, "--ovn-manage-ovsdb=no");
    for (size_t i = 0; i < 2; i++) {
        if (context->northd_db[i] && context->northd_db[i][0]) {
            ovnha_words_add(args, "--ovn-northd-%s-db=%s", i == 0 ? "nb" : "sb",
                            context->northd_db[i]);
        }
    }
}

enum ovnha_result ovnha_ovn_ctl_start_northd(const struct ovnha_context *context,
                                             bool paused, ovnha_msec deadline,
                                             struct ovnha_err *err)
{
    struct ovnha_words args = {0}, env = {0};

    begin_northd(context, &env, &args);
    if (paused) {
        ovnha_words_add(&args, PAUSED);
    }
    if (context->params.northd_threads > 1) { /* one is what every version has */
        ovnha_words_add(&args, "--ovn-northd-n-threads=%d",
                        context->params.northd_threads);
    }
    ovnha_words_add(&args, "start_northd");
    ovnha_daemons_prepare_start(context->invocation->resource, deadline);
    const struct ovnha_daemon_paths paths = ovnha_context_northd(context);
    struct ovnha_spawn_result ran;
    const enum ovnha_result result = run_in(context, &env, &args, &ran, deadline, err);

    if (result == OVNHA_ERR_REFUSED && strstr(ran.output, "Starting ovn-northd")) {
        (void)check_started(context, NULL, &paths, ran.output, err);
    }
    return result;
}

enum ovnha_result ovnha_ovn_ctl_stop(const struct ovnha_context *context,
                                     const struct ovnha_daemon_paths *paths,
                                     const struct ovnha_database *database,
                                     ovnha_msec deadline, struct ovnha_err *err)
{
    const char *what = database ? database->name : "ovn-northd";
    struct ovnha_words args = {0}, env = {0};
    struct ovnha_daemon daemon;
    struct ovnha_spawn_result ran;
    struct ovnha_err first;
    enum ovnha_result result =
        ovnha_daemons_look_past_pidfile(context, paths, &daemon, err);

    if (result != OVNHA_OK || daemon.presence == OVNHA_PRESENCE_ABSENT) {
        return result;
    }
    if (database) {
        ovnha_words_add(&args, "%s", context->params.ovn_ctl);
    } else {
        begin_northd(context, &env, &args);
    }
    ovnha_words_add(&args, "%s", database ? database->stop_verb : "stop_northd");
    if (run_in(context, &env, &args, &ran,
               ovnha_deadline_part(deadline, ovnha_now(), OVN_CTL_STOP_PERCENT),
               &first) != OVNHA_OK) {
        ovnha_log(LOG_WARNING, "%s: %s", what, first.text);
    }
    result = ovnha_daemon_look(paths, &daemon, err);
    if (result != OVNHA_OK || daemon.presence == OVNHA_PRESENCE_ABSENT) {
        return result;
    }
    if (daemon.presence == OVNHA_PRESENCE_FOREIGN) {
        ovnha_log(LOG_WARNING,
                  "%s: leaving pid %d alone, which this resource did not start", what,
                  (int)daemon.pid);
        return OVNHA_OK;
    }
    ovnha_log(LOG_WARNING, "%s: pid %d outlives ovn-ctl, ending it", what,
              (int)daemon.pid);
    return ovnha_daemon_end(
        paths, daemon.pid,
        ovnha_deadline_part(context->deadline, ovnha_now(), TERM_PERCENT),
        context->deadline, err);
}
