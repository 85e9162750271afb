/* SPDX-License-Identifier: Apache-2.0 */
/* A child process for what may block, which the helper can do without. */
#include "child.h"

#include <errno.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include "libovnha/base/close.h"
#include "libovnha/base/subprocess.h"

/* Children that were released before they had ended. */
static pid_t released[16];
#define N_RELEASED (sizeof released / sizeof released[0])

void ovnha_child_reap_released(void)
{
    for (size_t i = 0; i < N_RELEASED; i++) {
        if (released[i] > 0 && waitpid(released[i], NULL, WNOHANG) != 0) {
            released[i] = 0;
        }
    }
}

struct task {
    void (*work)(int fd, void *aux);
    void *aux;
};

static int run_task(int fd, void *aux)
{
    const struct task *task = aux;

    task->work(fd, task->aux);
    return 0;
}

enum ovnha_result ovnha_child_start(struct ovnha_child *child, const char *name,
                                    void (*work)(int fd, void *aux), void *aux,
                                    struct ovnha_err *err)
{
    const struct ovnha_subprocess_options options = {
        .channel = OVNHA_CHANNEL_SOCKET, .name = name, .close_fds = true};
    struct task task = {.work = work, .aux = aux};
    struct ovnha_subprocess process;

    *child = OVNHA_CHILD_NONE;
    const enum ovnha_subprocess_result result =
        ovnha_subprocess_call(&options, run_task, &task, &process);

    if (result == OVNHA_SUBPROCESS_NO_CHANNEL) {
        return ovnha_fail_errno(err, errno, "cannot create a socket pair");
    }
    if (result != OVNHA_SUBPROCESS_STARTED) {
        return ovnha_fail_errno(err, errno, "cannot fork");
    }
    child->pid = process.pid;
    child->fd = process.fd;
    return OVNHA_OK;
}

bool ovnha_child_runs(struct ovnha_child *child)
{
    ovnha_child_reap_released();
    if (child->pid > 0 && waitpid(child->pid, NULL, WNOHANG) != 0) {
        child->pid = 0;
    }
    return child->pid > 0;
}

void ovnha_child_kill(const struct ovnha_child *child)
{
    if (child->pid > 0) {
        kill(child->pid, SIGKILL);
    }
}

void ovnha_child_end(struct ovnha_child *child)
{
    while (child->pid > 0 && waitpid(child->pid, NULL, 0) < 0 && errno == EINTR) {
    }
    child->pid = 0;
    ovnha_child_release(child);
}

void ovnha_child_release(struct ovnha_child *child)
{
    ovnha_close(child->fd);
    child->fd = -1;
    for (size_t i = 0; ovnha_child_runs(child) && i < N_RELEASED; i++) {
        if (released[i] == 0) {
            released[i] = child->pid;
            break;
        }
    }
    child->pid = 0;
}
