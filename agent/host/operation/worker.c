/* SPDX-License-Identifier: Apache-2.0 */
/* Runs what may block in a process that leaves nothing half done. */
#include "worker.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <sys/signalfd.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <ovnha/process_handle.h>

#include "agent/base/helper_lock.h"
#include "libovnha/base/subprocess.h"

/* For what was killed to be gone. */
#define KILL_MS 2000

/* How the one who watches ends. */
enum { FINISHED, CRASHED, ENDED, OUT_OF_TIME, NOT_WATCHED, NOT_KILLED };

/*
 * Watching over it.
 */

static int await(pid_t pid, int pidfd, int signals, ovnha_msec deadline)
{
    struct pollfd fds[] = {{.fd = pidfd, .events = POLLIN},
                           {.fd = signals, .events = POLLIN}};
    const int ready = poll(fds, 2, ovnha_deadline_left(deadline, ovnha_now()));
    int status;

    if (ready < 0) {
        return NOT_WATCHED;
    }
    if (ready == 0) {
        return OUT_OF_TIME;
    }
    if (fds[1].revents) {
        return ENDED;
    }
    return waitpid(pid, &status, 0) == pid && WIFEXITED(status) &&
                   WEXITSTATUS(status) == EXIT_SUCCESS
               ? FINISHED
               : CRASHED;
}

struct task {
    const struct ovnha_context *context;
    pid_t helper;
    ovnha_msec deadline;
    void (*work)(int fd, void *aux);
    void *aux;
    int fd;      /* The socket to the daemon.  Set by watch(). */
    int signals; /* The watcher's signalfd.  Set by watch(). */
};

/* Runs the work with the signal handling of a newly started program. */
static int do_work(int no_channel, void *aux)
{
    const struct task *task = aux;
    sigset_t none;

    (void)no_channel;
    close(task->signals);
    sigemptyset(&none);
    sigprocmask(SIG_SETMASK, &none, NULL);
    (void)signal(SIGPIPE, SIG_DFL);
    task->work(task->fd, task->aux);
    return EXIT_SUCCESS;
}

static int watch(int fd, void *aux)
{
    const struct ovnha_subprocess_options options = {.die_with_parent = true};
    struct task *task = aux;
    struct ovnha_subprocess child;
    sigset_t term;

    ovnha_helper_lock_work(task->context);
    sigemptyset(&term);
    sigaddset(&term, SIGTERM);
    sigprocmask(SIG_BLOCK, &term, NULL);
    task->fd = fd;
    task->signals = signalfd(-1, &term, SFD_CLOEXEC);
    if (task->signals < 0 || prctl(PR_SET_CHILD_SUBREAPER, 1) != 0 ||
        !ovnha_subprocess_watch_parent(task->helper, SIGTERM)) {
        return NOT_WATCHED;
    }
    const int pidfd =
        ovnha_subprocess_call(&options, do_work, task, &child) == OVNHA_SUBPROCESS_STARTED
            ? ovnha_process_pin(child.pid)
            : -1;
    const int how =
        pidfd < 0 ? NOT_WATCHED : await(child.pid, pidfd, task->signals, task->deadline);

    return how == FINISHED || ovnha_subprocess_end_all(KILL_MS) ? how : NOT_KILLED;
}

enum ovnha_result ovnha_worker_start(struct ovnha_worker *worker,
                                     const struct ovnha_context *context,
                                     ovnha_msec deadline, void (*work)(int fd, void *aux),
                                     void *aux, struct ovnha_err *err)
{
    const struct ovnha_subprocess_options options = {
        .channel = OVNHA_CHANNEL_SOCKET, .name = "ovnha-worker", .close_fds = true};
    struct task task = {.context = context,
                        .helper = getpid(),
                        .deadline = deadline,
                        .work = work,
                        .aux = aux};
    struct ovnha_subprocess child;

    if (ovnha_subprocess_call(&options, watch, &task, &child) ==
        OVNHA_SUBPROCESS_NO_CHANNEL) {
        return ovnha_fail_errno(err, errno, "cannot create a socket pair");
    }
    const int pidfd = child.pid > 0 ? ovnha_process_pin(child.pid) : -1, errnum = errno;

    if (pidfd < 0) {
        if (child.pid > 0) {
            close(child.fd);
            kill(child.pid, SIGKILL);
            (void)waitpid(child.pid, NULL, 0);
        }
        return ovnha_fail_errno(err, errnum, "cannot start and monitor a worker process");
    }
    *worker = (struct ovnha_worker){.pid = child.pid, .pidfd = pidfd, .fd = child.fd};
    return OVNHA_OK;
}

/*
 * Taking turns with the helper.
 */

bool ovnha_worker_wait(int fd)
{
    char turn = 0;

    return send(fd, &turn, 1, MSG_NOSIGNAL) == 1 && recv(fd, &turn, 1, 0) == 1;
}

bool ovnha_worker_waits(const struct ovnha_worker *worker)
{
    char turn;

    return recv(worker->fd, &turn, 1, MSG_DONTWAIT) == 1;
}

void ovnha_worker_go_on(const struct ovnha_worker *worker, bool more)
{
    const char turn = 0;

    if (more) {
        (void)!send(worker->fd, &turn, 1, MSG_NOSIGNAL | MSG_DONTWAIT);
    } else {
        shutdown(worker->fd, SHUT_RDWR);
    }
}

enum ovnha_result ovnha_worker_take(struct ovnha_worker *worker, struct ovnha_err *err)
{
    int status = 0;
    const bool ended = waitpid(worker->pid, &status, WNOHANG) == worker->pid;
    const int how = ended && WIFEXITED(status) ? WEXITSTATUS(status) : CRASHED;

    close(worker->pidfd);
    close(worker->fd);
    worker->pid = 0;
    worker->pidfd = worker->fd = -1;
    switch (how) {
    case FINISHED:
        return OVNHA_OK;
    case ENDED:
        return ovnha_fail(err, OVNHA_ERR_REFUSED,
                          "the worker process was terminated so that another resource "
                          "operation could run");
    case OUT_OF_TIME:
        return ovnha_fail(err, OVNHA_ERR_TIMEOUT, "the worker process timed out");
    case NOT_WATCHED:
        return ovnha_fail(err, OVNHA_ERR_SYSTEM, "cannot monitor the worker process");
    case NOT_KILLED:
        return ovnha_fail(err, OVNHA_ERR_SYSTEM,
                          "cannot kill the children of the worker process");
    default:
        return ovnha_fail(err, OVNHA_ERR_SYSTEM, "the worker process crashed");
    }
}

bool ovnha_worker_end(const struct ovnha_worker *worker, int ms)
{
    (void)ovnha_process_signal(worker->pidfd, SIGTERM);
    return ovnha_process_wait(worker->pidfd, ovnha_deadline_after(ovnha_now(), ms)) > 0;
}
