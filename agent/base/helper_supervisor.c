/* SPDX-License-Identifier: Apache-2.0 */
/* Restarts the daemon when it dies. */
#include "helper_supervisor.h"

#include <errno.h>
#include <limits.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "helper_lock.h"
#include "libovnha/base/subprocess.h"
#include "libovnha/rules/restart_rate.h"
#include "log.h"

/* Restarts beyond this rate are delayed, but never given up: in maintenance mode, nothing
 * else would start the daemon. */
#define RESTARTS_MAX 3
static const struct ovnha_restart_rate restart_rate = {.max = RESTARTS_MAX,
                                                       .within_ms = 10000};

#define POLL_MS 50

struct supervisor {
    const struct ovnha_context *context;
    ovnha_supervised_function *daemon;
    pid_t pid;
    char daemon_name[16];
    unsigned attempt;
    ovnha_msec restarted_at[RESTARTS_MAX];
};

/* The agent removes the supervisor from the lock file, and then looks for a daemon.  This
 * does the reverse, so at least one of them notices the other. */
static bool may_run(const struct supervisor *s)
{
    int fd;

    return ovnha_helper_lock_take(s->context, &fd, NULL) == OVNHA_OK &&
           ovnha_helper_lock_names_supervisor(fd, s->pid);
}

static int run_daemon(int fd, void *aux)
{
    const struct supervisor *s = aux;

    (void)fd;
    return s->attempt == 0 || may_run(s) ? s->daemon(s->attempt) : EXIT_FAILURE;
}

/* Returns 0 after a failure. */
static pid_t start_daemon(struct supervisor *s)
{
    const struct ovnha_subprocess_options options = {.name = s->daemon_name};
    struct ovnha_subprocess child;

    if (ovnha_subprocess_call(&options, run_daemon, s, &child) !=
        OVNHA_SUBPROCESS_STARTED) {
        ovnha_log(LOG_ERR, "cannot create a process for the ovnha daemon: %s",
                  strerror(errno));
    }
    return child.pid;
}

/* Returns the wait status, which is a failure if there is no such child. */
static int await_exit(pid_t pid)
{
    int status = W_EXITCODE(EXIT_FAILURE, 0);

    while (pid > 0 && waitpid(pid, &status, 0) < 0 && errno == EINTR) {
    }
    return status;
}

static bool is_in_charge(const struct supervisor *s)
{
    return ovnha_helper_lock_has_supervisor(s->context, s->pid);
}

static void note_death(struct supervisor *s, pid_t pid, int status)
{
    if (WIFSIGNALED(status)) {
        ovnha_log(LOG_ERR,
                  "the ovnha daemon (pid %d) was killed by signal %d: restarting it",
                  (int)pid, WTERMSIG(status));
        s->attempt = 0;
    } else if (s->attempt == 0) {
        ovnha_log(LOG_ERR, "the ovnha daemon (pid %d) exited with code %d: restarting it",
                  (int)pid, WEXITSTATUS(status));
    }
    s->attempt++;
}

/* Returns false if the supervisor was removed meanwhile. */
static bool await_turn(struct supervisor *s)
{
    while (!ovnha_restart_rate_try(&restart_rate, s->restarted_at, ovnha_now())) {
        poll(NULL, 0, POLL_MS);
        if (!is_in_charge(s)) {
            return false;
        }
    }
    return true;
}

void ovnha_helper_supervise(const struct ovnha_context *context,
                            ovnha_supervised_function *daemon, void (*started)(void))
{
    struct supervisor s = {.context = context, .daemon = daemon, .pid = getpid()};

    prctl(PR_GET_NAME, s.daemon_name);
    prctl(PR_SET_NAME, OVNHA_SUPERVISOR_NAME);
    pid_t pid = start_daemon(&s);

    started();
    for (int status; (status = await_exit(pid)) != 0 && is_in_charge(&s);
         pid = start_daemon(&s)) {
        note_death(&s, pid, status);
        if (!await_turn(&s)) {
            return;
        }
    }
}

bool ovnha_executable_is_replaced(pid_t pid)
{
    static const char deleted[] = " (deleted)";
    const ssize_t suffix = sizeof deleted - 1;
    char link[64], target[PATH_MAX];

    snprintf(link, sizeof link, "/proc/%d/exe", (int)pid);
    const ssize_t length = readlink(link, target, sizeof target);

    return length > suffix && memcmp(target + length - suffix, deleted, suffix) == 0;
}
