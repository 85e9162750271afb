/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_STATE_BOUNDED_IO_H
#define OVNHA_AGENT_STATE_BOUNDED_IO_H

#include <stdint.h>
#include <sys/types.h>

#include <ovnha/deadline.h>

/* Disk I/O that the caller can stop waiting for.  It runs in a child process, because a
 * process with a blocked thread could not exit. */

#define OVNHA_IO_PROCESS "ovnha-io"

/* Returns 0 or an errno value, and changes no memory that the caller needs. */
typedef int ovnha_io_function(const void *aux);

/* All zeros: nothing runs. */
struct ovnha_io_job {
    pid_t pid;
    int fd;
    uint64_t progress;
    ovnha_msec checked_at;
    ovnha_msec still_ms; /* without progress */
};

static inline bool ovnha_io_job_runs(const struct ovnha_io_job *job)
{
    return job->pid != 0;
}

/* Starts `function` unless `job` runs already, and waits up to `wait_ms` for the result.
 * Otherwise the job keeps running, and the result is EINPROGRESS, or ETIMEDOUT as soon as
 * it has made no progress for `limit_ms`. */
int ovnha_io_job_run(struct ovnha_io_job *job, ovnha_io_function *function,
                     const void *aux, int wait_ms, int limit_ms);

/* Returns the result of `function`, or ETIMEDOUT if it has made no progress for
 * `limit_ms`.  It may then still complete later.  Until it has, further calls return
 * ETIMEDOUT at once, so writes keep their order. */
int ovnha_bounded_io(ovnha_io_function *function, const void *aux, int limit_ms);

/* Reaps the child of a call that timed out, if it has ended. */
void ovnha_bounded_io_reap(void);

#endif
