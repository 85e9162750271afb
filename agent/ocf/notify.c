/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps a blocked replica from delaying the end of another node's promotion. */
#include "notify.h"

#include <dirent.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/wait.h>
#include <unistd.h>

#include <ovnha/process_stat.h>

#include "agent/host/operation/hung_disk.h"
#include "libovnha/base/disk_wait.h"
#include "libovnha/base/subprocess.h"

#define CHECK_MS 50

/* Without a daemon, giving up postpones replication, so a short wait is no reason. */
#define UNGUARDED_MS 300

/* The daemon, a worker's watcher, the worker, and its child for one database. */
#define DEPTH_MAX 4

struct call {
    const struct ovnha_context *context;
    struct ovnha_operation *operation;
    ovnha_notify_function *function;
};

/* Pacemaker reads the agent's output until every writer has closed it. */
static int run(int fd, void *aux)
{
    const struct call *call = aux;
    const struct ovnha_answer *answer = &call->operation->answer;
    const int null = open("/dev/null", O_WRONLY | O_CLOEXEC);

    if (null >= 0) {
        dup2(null, STDOUT_FILENO);
        dup2(null, STDERR_FILENO);
        close(null);
    }
    call->function(call->context, call->operation);
    return write(fd, answer, sizeof *answer) == (ssize_t)sizeof *answer ? 0 : 1;
}

static bool descends_from(pid_t pid, pid_t ancestor)
{
    struct ovnha_process_stat stat;

    for (int depth = 1; depth < DEPTH_MAX && pid != ancestor &&
                        ovnha_process_stat_read(pid, &stat, NULL) == OVNHA_OK;
         depth++) {
        pid = stat.parent;
    }
    return pid == ancestor;
}

/* Returns a value that stays the same only while the process is blocked, or 0. */
static uint64_t blockage(pid_t pid)
{
    const struct ovnha_disk_wait wait = ovnha_disk_wait_read(pid);

    return wait.is_blocked || wait.is_stopped ? (uint64_t)pid + wait.progress : 0;
}

static uint64_t blockage_of_daemon(pid_t daemon)
{
    DIR *processes = opendir("/proc");
    uint64_t sum = blockage(daemon);

    for (const struct dirent *entry; processes && (entry = readdir(processes));) {
        const pid_t pid = (pid_t)strtol(entry->d_name, NULL, 10);
        struct ovnha_process_stat stat;

        if (pid > 0 && ovnha_process_stat_read(pid, &stat, NULL) == OVNHA_OK &&
            stat.state == 'D' && descends_from(pid, daemon)) {
            sum += blockage(pid);
        }
    }
    if (processes) {
        closedir(processes);
    }
    return sum;
}

static uint64_t blockage_of_node(const struct ovnha_context *context, pid_t daemon)
{
    uint64_t sum = daemon ? blockage_of_daemon(daemon) : 0;

    for (size_t i = 0; i < context->params.settings.n_dbs; i++) {
        sum += blockage(ovnha_hung_disk_server(context, i));
    }
    return sum;
}

/* Returns false if the node is blocked.  The child limits its own time. */
static bool await_answer(const struct ovnha_invocation *invocation, pid_t daemon, int fd)
{
    struct pollfd answer = {.fd = fd, .events = POLLIN};
    struct ovnha_context context;
    uint64_t before = 0;
    int blocked_ms = 0;

    ovnha_context_init_leniently(&context, invocation);
    while (poll(&answer, 1, CHECK_MS) <= 0) {
        const uint64_t current = blockage_of_node(&context, daemon);

        blocked_ms = current && current == before ? blocked_ms + CHECK_MS : 0;
        if (blocked_ms >= (daemon ? CHECK_MS : UNGUARDED_MS)) {
            return false;
        }
        before = current;
    }
    return true;
}

/* The daemon runs one job at a time, so the child can go on waiting for it.  Without a
 * daemon it could run beside a later operation, and the next monitor does its work. */
void ovnha_notify_unless_blocked(const struct ovnha_context *context,
                                 struct ovnha_operation *operation,
                                 ovnha_notify_function *function)
{
    const struct ovnha_subprocess_options options = {.channel = OVNHA_CHANNEL_TO_PARENT};
    const pid_t daemon = ovnha_hung_disk_daemon(context);
    struct call call = {context, operation, function};
    struct ovnha_answer *answer = &operation->answer;
    struct ovnha_subprocess child;

    if (ovnha_subprocess_call(&options, run, &call, &child) != OVNHA_SUBPROCESS_STARTED) {
        function(context, operation);
        return;
    }
    if (await_answer(context->invocation, daemon, child.fd)) {
        if (read(child.fd, answer, sizeof *answer) != (ssize_t)sizeof *answer) {
            ovnha_operation_break_off(operation,
                                      "the child process ended without a result");
        }
        (void)waitpid(child.pid, NULL, 0);
    } else if (!daemon) {
        kill(child.pid, SIGKILL);
    }
    close(child.fd);
}
