/* SPDX-License-Identifier: Apache-2.0 */
/* A child process for what may block, which the helper can do without. */
#include "child.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

/* Children that were released before they had ended. */
static pid_t released[16];
#define N_RELEASED (sizeof released / sizeof released[0])

static void reap_released(void)
{
    for (size_t i = 0; i < N_RELEASED; i++) {
        if (released[i] > 0 && waitpid(released[i], NULL, WNOHANG) != 0) {
            released[i] = 0;
        }
    }
}

void ovnha_child_keep_only(int fd)
{
    const int last = fd > STDERR_FILENO ? fd : STDERR_FILENO;
    const int null = open("/dev/null", O_RDWR | O_CLOEXEC);

    for (int i = STDIN_FILENO; null >= 0 && i <= STDERR_FILENO; i++) {
        if (i != fd) {
            dup2(null, i);
        }
    }
    if (last > STDERR_FILENO + 1) {
        close_range(STDERR_FILENO + 1, (unsigned)last - 1, 0);
    }
    close_range((unsigned)last + 1, UINT_MAX, 0);
}

enum ovnha_result ovnha_child_start(struct ovnha_child *child, const char *name,
                                    void (*work)(int fd, void *aux), void *aux,
                                    struct ovnha_err *err)
{
    int fds[2];

    *child = OVNHA_CHILD_NONE;
    if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, fds) != 0) {
        return ovnha_fail_errno(err, errno, "cannot create a socket pair");
    }
    /* '*child' may be in shared memory, where the child must not store its 0. */
    const pid_t pid = fork();

    if (pid == 0) {
        prctl(PR_SET_NAME, name);
        ovnha_child_keep_only(fds[1]);
        work(fds[1], aux);
        _exit(0);
    }
    const int errnum = errno;

    close(fds[1]);
    if (pid < 0) {
        close(fds[0]);
        return ovnha_fail_errno(err, errnum, "cannot fork");
    }
    child->pid = pid;
    child->fd = fds[0];
    return OVNHA_OK;
}

bool ovnha_child_runs(struct ovnha_child *child)
{
    reap_released();
    if (child->pid > 0 && waitpid(child->pid, NULL, WNOHANG) != 0) {
        child->pid = 0;
    }
    return child->pid > 0;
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
    if (child->fd >= 0) {
        close(child->fd);
    }
    child->fd = -1;
    for (size_t i = 0; ovnha_child_runs(child) && i < N_RELEASED; i++) {
        if (released[i] == 0) {
            released[i] = child->pid;
            break;
        }
    }
    child->pid = 0;
}
