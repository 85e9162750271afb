/* SPDX-License-Identifier: Apache-2.0 */
/* Starts and stops daemons by the distribution's script. */
#include "ovn_ctl.h"

#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "agent/base/log.h"
#include "agent/host/database/ask.h"
#include "agent/state/writer.h"
#include "disk_watch.h"
#include "libovnha/rules/disk_rule.h"
#include "ovn_services.h"
#include "ovs_monitor.h"
#include "server_files.h"
#include "start_failure.h"
#include "words.h"

#define DEFAULT_LOGDIR "/var/log/ovn"

/* A hung ovn-ctl must leave time for TERM and KILL. */
#define OVN_CTL_STOP_PERCENT 40

#define ASK_AGAIN_MS 10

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
    return ovnha_words_run(args, env, output, deadline, err);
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
                                       const struct ovnha_service *service,
                                       const char *output, struct ovnha_err *err)
{
    char log[OVNHA_PATH_SIZE];
    struct ovnha_daemon daemon;

    if (ovnha_daemon_look(&service->paths, &daemon, NULL) != OVNHA_OK ||
        daemon.presence != OVNHA_PRESENCE_ABSENT) {
        return OVNHA_OK;
    }
    ovnha_ovn_ctl_log_path(context, database, log);
    return ovnha_start_failure(service->program, output, log, err);
}

/* From Open vSwitch 3.2 on, ovn-ctl also reports success for a server that has crashed
 * while it loaded its file, and the monitor restarts that server without end.  So the
 * monitor of a server that does not answer is ended.  A server that neither answers nor
 * exits is left to the caller's verification. */
static void await_answer_or_exit(const struct ovnha_service *server, ovnha_msec deadline)
{
    static const struct ovnha_unixctl_command version = {.method = "version"};
    struct ovnha_daemon process;
    struct ovnha_err err;

    while (ovnha_ask_daemon(server->paths.control, &version, 1, NULL, deadline, &err) !=
               OVNHA_OK &&
           ovnha_service_find(server, &process, deadline, &err) == OVNHA_OK &&
           process.presence != OVNHA_PRESENCE_ABSENT &&
           !ovnha_deadline_passed(deadline, ovnha_now())) {
        if (process.presence == OVNHA_PRESENCE_RUNNING) {
            (void)ovnha_ovs_monitor_end(process.pid);
        }
        poll(NULL, 0, ASK_AGAIN_MS);
    }
}

#define CONF_PATH_SIZE (OVNHA_PATH_SIZE + 64)

/* Our own OVN_SYSCONFDIR, in place of /etc. */
static void name_conf(const struct ovnha_context *context, const char *file,
                      char path[CONF_PATH_SIZE])
{
    char directory[OVNHA_PATH_SIZE];

    snprintf(path, CONF_PATH_SIZE, "%s%s",
             ovnha_context_path(context, OVNHA_STATE_OVN_CTL, directory), file);
}

/* ovn-ctl runs "chown -R" on the subdirectory "ovn", and as root writes files there and
 * reads arguments from them.  chown does not follow a link, so the files stay root's. */
static enum ovnha_result make_conf_dir(const struct ovnha_context *context,
                                       struct ovnha_err *err)
{
    char directory[CONF_PATH_SIZE], link[CONF_PATH_SIZE];

    name_conf(context, "", directory);
    name_conf(context, "/ovn", link);
    (void)ovnha_state_make_directory(OVNHA_STATE_OVN_CTL, directory);
    return symlink(".", link) == 0 || errno == EEXIST
               ? OVNHA_OK
               : ovnha_fail_errno(err, errno, "cannot create %s", link);
}

/* Sets the daemon's user, and prepares its run and log directories.  'database' is NULL
 * for ovn-northd. */
static enum ovnha_result add_user(const struct ovnha_context *context,
                                  const struct ovnha_database *database,
                                  const struct ovnha_server_user *user,
                                  struct ovnha_words *args, struct ovnha_err *err)
{
    char log[OVNHA_PATH_SIZE];

    if (!ovnha_server_user_is_unprivileged(user)) {
        return OVNHA_OK;
    }
    ovnha_words_add(args, "--ovn-user=%s", user->name);
    ovnha_ovn_ctl_log_path(context, database, log);
    enum ovnha_result result = ovnha_server_files_check_log(user, log, err);

    if (result == OVNHA_OK) {
        *strrchr(log, '/') = '\0';
        result = ovnha_server_files_give_directory(user, log, err);
    }
    return result == OVNHA_OK
               ? ovnha_server_files_give_directory(user, context->params.ovn_rundir, err)
               : result;
}

static enum ovnha_result add_server_environment(const struct ovnha_context *context,
                                                const struct ovnha_database *database,
                                                const struct ovnha_server_user *user,
                                                struct ovnha_words *env,
                                                struct ovnha_err *err)
{
    const char *option = database->option, *dash = strchr(option, '-');
    const bool unprivileged = ovnha_server_user_is_unprivileged(user);
    char directory[CONF_PATH_SIZE];

    /* With OVS_USER, ovn-ctl creates and converts the database as that user. */
    if (unprivileged) {
        ovnha_words_add(env, "OVS_USER=%s", user->name);
    }
    if (!dash && !unprivileged) {
        return OVNHA_OK;
    }
    name_conf(context, "", directory);
    ovnha_words_add(env, "OVN_SYSCONFDIR=%s", directory);
    /* Where ovn-ctl keeps the source that it was given.  For the databases of
     * interconnection it sets one variable with that file's name and reads another, which
     * nobody sets: they would start without a source, writable. */
    if (dash) {
        ovnha_words_add(env, "ovn%.*s_%s_active_conf_file=%s/ovn/%s-active.conf",
                        (int)(dash - option), option, dash + 1, directory, option);
    }
    return make_conf_dir(context, err);
}

/* ovn-ctl passes the words after "--" to the server, after its own options. */
static void add_server_options(const struct ovnha_context *context,
                               struct ovnha_words *args)
{
    const size_t n = args->n;

    ovnha_words_add(args, "--");
    ovnha_words_add_server_options(args, &context->params.options);
    if (args->n == n + 1) {
        args->argv[--args->n] = NULL;
    }
}

enum ovnha_result ovnha_ovn_ctl_start_server(const struct ovnha_context *context,
                                             size_t i,
                                             const struct ovnha_server_user *user,
                                             ovnha_msec deadline, struct ovnha_err *err)
{
    const struct ovnha_params *params = &context->params;
    const struct ovnha_database *database = params->settings.db[i].database;
    const char *option = database->option;
    const char *hold = strchr(params->settings.hold, ':') + 1, *port = strrchr(hold, ':');
    struct ovnha_words args = {0}, env = {0};

    ovnha_words_add(&args, "%s", params->ovn_ctl);
    enum ovnha_result result = add_user(context, database, user, &args, err);

    if (result == OVNHA_OK) {
        result = add_server_environment(context, database, user, &env, err);
    }
    if (result != OVNHA_OK) {
        return result;
    }
    ovnha_words_add(&args, "--db-%s-sync-from-proto=unix", option);
    ovnha_words_add(&args, "--db-%s-sync-from-addr=%.*s", option, (int)(port - hold),
                    hold);
    ovnha_words_add(&args, "--db-%s-sync-from-port=%s", option, port + 1);
    ovnha_words_add(&args, "--db-%s-use-remote-in-db=no", option);
    ovnha_words_add(&args, "--db-%s-create-insecure-remote=no", option);
    /* The file may have writes that were never confirmed, so no client may read it yet. */
    if (ovnha_params_is_synchronous(params, i)) {
        ovnha_words_add(&args, "--db-%s-sock=%s", option,
                        strchr(context->paths.private_socket[i], '/'));
    }
    if (params->settings.db[i].protocol == OVNHA_SSL) {
        ovnha_words_add(&args, "--ovn-%s-db-ssl-key=%s", option, params->tls[i].privkey);
        ovnha_words_add(&args, "--ovn-%s-db-ssl-cert=%s", option, params->tls[i].cert);
        ovnha_words_add(&args, "--ovn-%s-db-ssl-ca-cert=%s", option,
                        params->tls[i].cacert);
    }
    ovnha_words_add(&args, "%s", database->start_verb);
    add_server_options(context, &args);
    ovnha_service_prepare_start(context->invocation->resource, deadline);
    const struct ovnha_service server = ovnha_server_service(context, i);
    struct ovnha_spawn_result ran;

    result = run_in(context, &env, &args, &ran, deadline, err);
    if (result != OVNHA_OK) {
        return result;
    }
    await_answer_or_exit(&server, deadline);
    return check_started(context, database, &server, ran.output, err);
}

/* Where ovn-northd finds database `db` of ovnha_databases, or NULL for ovn-ctl's default.
 * The one that this resource manages bypasses the gate: it acknowledges nothing, and
 * recomputes its results after a failover. */
static const char *find_northd_remote(const struct ovnha_context *context, size_t db)
{
    const struct ovnha_params *params = &context->params;

    if (context->northd_db[db] && context->northd_db[db][0]) {
        return context->northd_db[db];
    }
    for (size_t i = 0; params->settings.manage_northd && i < params->settings.n_dbs; i++) {
        if (params->settings.db[i].database == &ovnha_databases[db] &&
            ovnha_params_is_synchronous(params, i)) {
            return ovnha_context_socket(context, i);
        }
    }
    return NULL;
}

void ovnha_ovn_ctl_northd_remote(const struct ovnha_context *context, size_t db,
                                 char remote[OVNHA_NORTHD_REMOTE_SIZE])
{
    const char *given = find_northd_remote(context, db);

    if (given) {
        snprintf(remote, OVNHA_NORTHD_REMOTE_SIZE, "%s", given);
        /* ovn-ctl would pass on only the first word of a list. */
        for (char *at = remote; (at = strpbrk(at, OVNHA_SPLITS_PATH));) {
            *at = ',';
        }
    } else {
        snprintf(remote, OVNHA_NORTHD_REMOTE_SIZE, "unix:%s/%s.sock",
                 context->params.ovn_rundir, ovnha_databases[db].basename);
    }
}

/* What every call for ovn-northd begins with. */
static void begin_northd(const struct ovnha_context *context, struct ovnha_words *env,
                         struct ovnha_words *args)
{
    char directory[CONF_PATH_SIZE];

    /* ovn-ctl reads ovn/ovn-northd-db-params.conf below OVN_SYSCONFDIR.  One that was
     * left in /etc would send ovn-northd to other databases. */
    name_conf(context, "", directory);
    ovnha_words_add(env, "OVN_SYSCONFDIR=%s", directory);
    ovnha_words_add(args, "%s", context->params.ovn_ctl);
    ovnha_words_add(args, "--ovn-manage-ovsdb=no");
    for (size_t i = 0; i < 2; i++) {
        char remote[OVNHA_NORTHD_REMOTE_SIZE];

        if (find_northd_remote(context, i)) {
            ovnha_ovn_ctl_northd_remote(context, i, remote);
            ovnha_words_add(args, "--ovn-northd-%s-db=%s", i == 0 ? "nb" : "sb", remote);
        }
    }
}

static enum ovnha_result write_words(const char *path, const struct ovnha_words *words,
                                     struct ovnha_err *err)
{
    if (ovnha_words_check(words, err) != OVNHA_OK) {
        return OVNHA_ERR_INVALID;
    }
    FILE *file = fopen(path, "we");
    bool written = file != NULL;

    for (size_t i = 0; written && i < words->n; i++) {
        written = fprintf(file, "%s\n", words->argv[i]) >= 0;
    }
    return file && fclose(file) == 0 && written
               ? OVNHA_OK
               : ovnha_fail_errno(err, errno, "cannot write %s", path);
}

/* ovn-ctl ignores the words after "--" for ovn-northd, and a wrapper can override any of
 * its options.  It does pass on the words of this file, last of all and in place of the
 * database addresses. */
static enum ovnha_result write_northd_options(const struct ovnha_context *context,
                                              bool paused, struct ovnha_err *err)
{
    const struct ovnha_server_options *options = &context->params.options;
    char path[CONF_PATH_SIZE], remote[OVNHA_NORTHD_REMOTE_SIZE];
    struct ovnha_words words = {0};
    bool uses_tls = false;

    for (size_t db = 0; db < 2; db++) {
        ovnha_ovn_ctl_northd_remote(context, db, remote);
        ovnha_words_add(&words, "--ovn%s-db=%s", ovnha_databases[db].name, remote);
        uses_tls |= strstr(remote, "ssl:") != NULL;
    }
    const size_t n_remotes = words.n;

    if (paused) {
        ovnha_words_add(&words, "--dry-run");
    }
    if (uses_tls) {
        ovnha_words_add_tls_settings(&words, options);
    }
    ovnha_words_add_list(&words, options->northd.log_levels);
    ovnha_words_add_list(&words, options->northd.args);
    name_conf(context, "/ovn-northd-db-params.conf", path);
    if (words.n == n_remotes) {
        return unlink(path) == 0 || access(path, F_OK) != 0
                   ? OVNHA_OK
                   : ovnha_fail(err, OVNHA_ERR_SYSTEM, "cannot remove %s", path);
    }
    const enum ovnha_result result = make_conf_dir(context, err);

    return result == OVNHA_OK ? write_words(path, &words, err) : result;
}

/* The databases' start has given the run directory to their user. */
enum ovnha_result ovnha_ovn_ctl_start_northd(const struct ovnha_context *context,
                                             bool paused, ovnha_msec deadline,
                                             struct ovnha_err *err)
{
    const struct ovnha_tls_files *tls = &context->northd_tls;
    struct ovnha_words args = {0}, env = {0};
    struct ovnha_server_user user;

    begin_northd(context, &env, &args);
    enum ovnha_result result = ovnha_server_user_find(
        context->params.options.user, context->params.ovn_rundir, &user, err);

    if (result == OVNHA_OK) {
        result = add_user(context, NULL, &user, &args, err);
    }
    if (result == OVNHA_OK) {
        result = write_northd_options(context, paused, err);
    }
    if (result != OVNHA_OK) {
        return result;
    }
    if (tls->privkey) {
        ovnha_words_add(&args, "--ovn-northd-ssl-key=%s", tls->privkey);
        ovnha_words_add(&args, "--ovn-northd-ssl-cert=%s", tls->cert);
        ovnha_words_add(&args, "--ovn-northd-ssl-ca-cert=%s", tls->cacert);
    }
    if (context->params.northd_threads > 1) { /* one is what every version has */
        ovnha_words_add(&args, "--ovn-northd-n-threads=%d",
                        context->params.northd_threads);
    }
    ovnha_words_add(&args, "start_northd");
    ovnha_service_prepare_start(context->invocation->resource, deadline);
    const struct ovnha_service northd = ovnha_northd_service(context);
    struct ovnha_spawn_result ran;

    result = run_in(context, &env, &args, &ran, deadline, err);
    if (result == OVNHA_ERR_REFUSED && strstr(ran.output, "Starting ovn-northd")) {
        (void)check_started(context, NULL, &northd, ran.output, err);
    }
    return result;
}

/* Runs the script's stop command, and terminates a process that survives it. */
static enum ovnha_result stop(const struct ovnha_context *context,
                              const struct ovnha_service *service,
                              struct ovnha_words *env, const struct ovnha_words *args,
                              ovnha_msec deadline, struct ovnha_err *err)
{
    struct ovnha_daemon process;
    struct ovnha_spawn_result ran;
    struct ovnha_err first;
    enum ovnha_result result =
        ovnha_service_find(service, &process, context->deadline, err);

    if (result != OVNHA_OK || process.presence == OVNHA_PRESENCE_ABSENT) {
        return result;
    }
    if (run_in(context, env, args, &ran,
               ovnha_deadline_part(deadline, ovnha_now(), OVN_CTL_STOP_PERCENT),
               &first) != OVNHA_OK) {
        ovnha_log(LOG_WARNING, "%s: %s", service->name, first.text);
    }
    result = ovnha_daemon_look(&service->paths, &process, err);
    if (result != OVNHA_OK || process.presence == OVNHA_PRESENCE_ABSENT) {
        return result;
    }
    if (process.presence == OVNHA_PRESENCE_FOREIGN) {
        ovnha_log(LOG_WARNING,
                  "%s: not stopping pid %d, which this resource did not start",
                  service->name, (int)process.pid);
        return OVNHA_OK;
    }
    ovnha_log(LOG_WARNING,
              "%s: pid %d is still running after ovn-ctl stopped it: terminating it",
              service->name, (int)process.pid);
    return ovnha_service_terminate(service, process.pid, context->deadline, err);
}

/* A server that was idle blocks on a hung disk only now, when it logs its exit. */
static enum ovnha_result kill_if_blocked(const struct ovnha_context *context,
                                         const struct ovnha_service *server,
                                         struct ovnha_err *err)
{
    struct ovnha_daemon process;

    if (ovnha_daemon_look(&server->paths, &process, NULL) != OVNHA_OK ||
        process.presence != OVNHA_PRESENCE_RUNNING) {
        return OVNHA_OK;
    }
    struct ovnha_disk_watch watch = {.pid = process.pid, .limit_ms = OVNHA_HUNG_MS};
    const ovnha_msec deadline = ovnha_deadline_part(context->deadline, ovnha_now(), 50);

    if (ovnha_disk_watch_run(&watch, deadline) != OVNHA_HUNG ||
        ovnha_daemon_end(&server->paths, process.pid, ovnha_now(),
                         ovnha_deadline_after(ovnha_now(), OVNHA_KILLED_HUNG_MS),
                         NULL) != OVNHA_ERR_TIMEOUT) {
        return OVNHA_OK;
    }
    return ovnha_disk_watch_fail(
        process.pid, watch.wait.path[0] ? watch.wait.path : context->database_dir, err);
}

/* ovn-ctl also asks the server to exit, but then sleeps for 100 ms or more. */
enum ovnha_result ovnha_ovn_ctl_stop_server(const struct ovnha_context *context, size_t i,
                                            struct ovnha_err *err)
{
    const struct ovnha_service server = ovnha_server_service(context, i);
    struct ovnha_words args = {0}, env = {0};

    ovnha_service_ask_to_exit(&server, context->deadline);
    const enum ovnha_result result = kill_if_blocked(context, &server, err);

    if (result != OVNHA_OK) {
        return result;
    }
    ovnha_words_add(&args, "%s", context->params.ovn_ctl);
    ovnha_words_add(&args, "%s", context->params.settings.db[i].database->stop_verb);
    return stop(context, &server, &env, &args, context->deadline, err);
}

enum ovnha_result ovnha_ovn_ctl_stop_northd(const struct ovnha_context *context,
                                            ovnha_msec deadline, struct ovnha_err *err)
{
    const struct ovnha_service northd = ovnha_northd_service(context);
    struct ovnha_words args = {0}, env = {0};

    begin_northd(context, &env, &args);
    ovnha_words_add(&args, "stop_northd");
    return stop(context, &northd, &env, &args, deadline, err);
}
