/* SPDX-License-Identifier: Apache-2.0 */
/* Runs disk I/O in a child process, and waits for as long as it makes progress. */
#include "bounded_io.h"

#include <errno.h>
#include <poll.h>
#include <sys/wait.h>
#include <unistd.h>

#include <ovnha/stall.h>

#include "libovnha/base/disk_wait.h"
#include "libovnha/base/subprocess.h"

#define CHECK_MS 100

/* The child of the last call that timed out, and the process that must reap it. */
static pid_t overdue, overdue_parent;

struct call {
    ovnha_io_function *function;
    const void *aux;
};

static int run(int fd, void *aux)
{
    const struct call *call = aux;
    const int errnum = call->function(call->aux);

    return write(fd, &errnum, sizeof errnum) == (ssize_t)sizeof errnum ? 0 : 1;
}

/* Counts checks instead of reading the clock, so a pause of the host is no timeout. */
static bool await_result(const struct ovnha_subprocess *child, int limit_ms)
{
    struct pollfd result = {.fd = child->fd, .events = POLLIN};
    uint64_t progress = 0;
    int still_ms = 0;

    for (int ms = 0; ms < OVNHA_BUSY_MAX_MS && still_ms < limit_ms; ms += CHECK_MS) {
        if (poll(&result, 1, CHECK_MS) > 0) {
            return true;
        }
        const uint64_t current = ovnha_disk_wait_read(child->pid).progress;

        still_ms = current == progress ? still_ms + CHECK_MS : CHECK_MS;
        progress = current;
    }
    return false;
}

void ovnha_bounded_io_reap(void)
{
    if (overdue && (overdue_parent != getpid() || waitpid(overdue, NULL, WNOHANG) != 0)) {
        overdue = 0;
    }
}

static int take_result(const struct ovnha_subprocess *child)
{
    int errnum;
    const bool is_complete =
        read(child->fd, &errnum, sizeof errnum) == (ssize_t)sizeof errnum;

    while (waitpid(child->pid, NULL, 0) < 0 && errno == EINTR) {
    }
    return is_complete ? errnum : EIO;
}

int ovnha_bounded_io(ovnha_io_function *function, const void *aux, int limit_ms)
{
    const struct ovnha_subprocess_options options = {.channel = OVNHA_CHANNEL_TO_PARENT,
                                                     .name = OVNHA_IO_PROCESS,
                                                     .close_fds = true,
                                                     .die_with_parent = true};
    struct call call = {function, aux};
    struct ovnha_subprocess child;
    int errnum = ETIMEDOUT;

    ovnha_bounded_io_reap();
    if (overdue) {
        return ETIMEDOUT;
    }
    /* A lack of processes must not keep the replication state from being saved. */
    if (ovnha_subprocess_call(&options, run, &call, &child) != OVNHA_SUBPROCESS_STARTED) {
        return function(aux);
    }
    if (await_result(&child, limit_ms)) {
        errnum = take_result(&child);
    } else {
        overdue = child.pid;
        overdue_parent = getpid();
    }
    close(child.fd);
    return errnum;
}
