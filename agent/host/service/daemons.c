/* SPDX-License-Identifier: Apache-2.0 */
/* What daemons of ovn-ctl and relays have in common. */
#include "daemons.h"

#include <errno.h>
#include <poll.h>
#include <stdarg.h>
#include <unistd.h>

#include <ovnha/spawn.h>

#include "agent/base/file_limit.h"
#include "agent/base/log.h"
#include "agent/base/scope.h"
#include "orphans.h"

/* A server that its monitor had just started again has its pidfile by then. */
#define RESTART_MS 200

/* One with tens of megabytes to free takes a fraction of this, and one that is busy or
 * hangs must leave time for ovn-ctl. */
#define EXIT_MS      1000
#define EXIT_PERCENT 10

void ovnha_words_add(struct ovnha_words *words, const char *format, ...)
{
    va_list list;

    if (words->n < OVNHA_WORDS_MAX) {
        va_start(list, format);
        vsnprintf(words->text[words->n], sizeof words->text[0], format, list);
        va_end(list);
        words->argv[words->n] = words->text[words->n];
        words->n++;
    }
}

void ovnha_daemons_prepare_start(const char *resource, ovnha_msec deadline)
{
    const pid_t self = getpid();

    ovnha_file_limit_raise(0);
    ovnha_scope_create(resource, &self, 1, deadline);
}

_Static_assert(OVNHA_DB_MAX + 2 <= OVNHA_SCOPE_PIDS_MAX, "servers, northd, the daemon");

void ovnha_daemons_adopt(const struct ovnha_context *context)
{
    const struct ovnha_settings *settings = &context->params.settings;
    pid_t pids[OVNHA_SCOPE_PIDS_MAX] = {getpid()};
    size_t n = 1;

    for (size_t i = 0; i < settings->n_dbs + settings->manage_northd; i++) {
        const struct ovnha_daemon_paths paths = i < settings->n_dbs
                                                    ? ovnha_context_server(context, i)
                                                    : ovnha_context_northd(context);
        struct ovnha_daemon daemon;

        if (ovnha_daemon_look(&paths, &daemon, NULL) == OVNHA_OK &&
            daemon.presence == OVNHA_PRESENCE_RUNNING && daemon.pid > 0) {
            pids[n++] = daemon.pid;
        }
    }
    for (size_t i = 0; i < n; i++) {
        ovnha_file_limit_raise(pids[i]);
    }
    ovnha_scope_create(context->invocation->resource, pids, n, context->deadline);
}

enum ovnha_result ovnha_daemons_run(const struct ovnha_words *args,
                                    const struct ovnha_words *env,
                                    struct ovnha_spawn_result *output, ovnha_msec deadline,
                                    struct ovnha_err *err)
{
    static const char *const drop[] = {"OCF_", "PCMK_", "HA_", NULL};
    const struct ovnha_spawn spawn = {
        .argv = args->argv, .env_add = env ? env->argv : NULL, .env_drop = drop};

    return ovnha_spawn_run(&spawn, output, deadline, err);
}

/* An orphaned server still locks its database.  ovn-northd leaves no such trace. */
static bool may_have_orphan(const struct ovnha_daemon_paths *paths,
                            const struct ovnha_daemon *daemon)
{
    return daemon->presence ==
           (paths->database ? OVNHA_PRESENCE_FOREIGN : OVNHA_PRESENCE_ABSENT);
}

/* ovn-ctl trusts a pidfile: it does not start a server while some process has the
 * pid in it, and it stops that process.  After a crash or a power cut this is just
 * anybody, so it gets no pidfile to see that nobody holds. */
enum ovnha_result ovnha_daemons_look_past_pidfile(const struct ovnha_context *context,
                                                  const struct ovnha_daemon_paths *paths,
                                                  struct ovnha_daemon *daemon,
                                                  struct ovnha_err *err)
{
    enum ovnha_result result = ovnha_daemon_look(paths, daemon, err);

    /* ovn-ctl would remove the pidfile and leave the one that starts it again.  That one
     * has nothing to clean up, and while it waits it only notes a TERM. */
    if (result == OVNHA_OK && daemon->restarting) {
        result =
            ovnha_daemon_end(paths, daemon->pid, ovnha_now(), context->deadline, err);
        poll(NULL, 0, RESTART_MS);
        result = result == OVNHA_OK ? ovnha_daemon_look(paths, daemon, err) : result;
    }
    if (result == OVNHA_OK && may_have_orphan(paths, daemon)) {
        const struct ovnha_orphan_signature ours = {
            .pidfile = paths->pidfile,
            .source = paths->database ? context->params.settings.hold : NULL};

        result = ovnha_orphans_end(&ours, context->deadline, err);
        result = result == OVNHA_OK ? ovnha_daemon_look(paths, daemon, err) : result;
    }
    if (result == OVNHA_OK && daemon->stale_pidfile && unlink(paths->pidfile) != 0 &&
        errno != ENOENT) {
        return ovnha_fail_errno(err, errno, "cannot remove the stale pidfile %s",
                                paths->pidfile);
    }
    return result;
}

void ovnha_daemons_ask_to_exit(const char *control, const char *what, ovnha_msec deadline)
{
    const ovnha_msec now = ovnha_now();
    const ovnha_msec limit = ovnha_deadline_after(now, EXIT_MS);
    const ovnha_msec part = ovnha_deadline_part(deadline, now, EXIT_PERCENT);
    struct ovnha_err err;

    if (ovnha_daemon_ask_to_exit(control, part < limit ? part : limit, &err) !=
        OVNHA_OK) {
        ovnha_log(LOG_INFO, "%s: %s", what, err.text);
    }
}
