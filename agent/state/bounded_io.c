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

/* A longer time between two checks may be a pause of the whole host. */
#define PAUSE_MS 1500

/* The job of ovnha_bounded_io(), and the process that must reap it. */
static struct ovnha_io_job shared_job;
static pid_t shared_job_parent;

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

static bool start(struct ovnha_io_job *job, ovnha_io_function *function, const void *aux)
{
    const struct ovnha_subprocess_options options = {.channel = OVNHA_CHANNEL_TO_PARENT,
                                                     .name = OVNHA_IO_PROCESS,
                                                     .close_fds = true,
                                                     .die_with_parent = true};
    struct call call = {function, aux};
    struct ovnha_subprocess child;

    if (ovnha_subprocess_call(&options, run, &call, &child) != OVNHA_SUBPROCESS_STARTED) {
        return false;
    }
    *job = (struct ovnha_io_job){
        .pid = child.pid, .fd = child.fd, .checked_at = ovnha_now()};
    return true;
}

static void check_progress(struct ovnha_io_job *job)
{
    const uint64_t progress = ovnha_disk_wait_read(job->pid).progress;
    const ovnha_msec passed = ovnha_now() - job->checked_at;

    job->still_ms = (progress == job->progress ? job->still_ms : 0) +
                    (passed < PAUSE_MS ? passed : PAUSE_MS);
    job->progress = progress;
    job->checked_at += passed;
}

static int take_result(struct ovnha_io_job *job)
{
    int errnum;
    const bool is_complete =
        read(job->fd, &errnum, sizeof errnum) == (ssize_t)sizeof errnum;

    while (waitpid(job->pid, NULL, 0) < 0 && errno == EINTR) {
    }
    close(job->fd);
    job->pid = 0;
    return is_complete ? errnum : EIO;
}

static int await_result(struct ovnha_io_job *job, int wait_ms, int limit_ms)
{
    struct pollfd result = {.fd = job->fd, .events = POLLIN};

    do {
        const bool waits = wait_ms > 0 && job->still_ms < limit_ms;

        if (poll(&result, 1, waits ? CHECK_MS : 0) > 0) {
            return take_result(job);
        }
        check_progress(job);
        wait_ms -= CHECK_MS;
    } while (wait_ms > 0 && job->still_ms < limit_ms);
    return job->still_ms < limit_ms ? EINPROGRESS : ETIMEDOUT;
}

int ovnha_io_job_run(struct ovnha_io_job *job, ovnha_io_function *function,
                     const void *aux, int wait_ms, int limit_ms)
{
    /* A lack of processes must not keep the replication state from being saved. */
    return ovnha_io_job_runs(job) || start(job, function, aux)
               ? await_result(job, wait_ms, limit_ms)
               : function(aux);
}

void ovnha_bounded_io_reap(void)
{
    if (shared_job_parent != getpid()) {
        shared_job.pid = 0;
        shared_job_parent = getpid();
    } else if (ovnha_io_job_runs(&shared_job)) {
        (void)await_result(&shared_job, 0, 0);
    }
}

int ovnha_bounded_io(ovnha_io_function *function, const void *aux, int limit_ms)
{
    ovnha_bounded_io_reap();
    if (ovnha_io_job_runs(&shared_job)) {
        return ETIMEDOUT;
    }
    const int errnum =
        ovnha_io_job_run(&shared_job, function, aux, OVNHA_BUSY_MAX_MS, limit_ms);

    return ovnha_io_job_runs(&shared_job) ? ETIMEDOUT : errnum;
}
