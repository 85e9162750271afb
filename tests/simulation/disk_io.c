/* SPDX-License-Identifier: Apache-2.0 */
/* Disk I/O without a child process: all simulated daemons share one process. */
#include "agent/state/bounded_io.h"

#include <errno.h>
#include <limits.h>

#include "hosts.h"

/* The time that a write to the state directory needs. */
static int find_write_ms(void)
{
    if (!here) {
        return 0;
    }
    return here->state_directory.is_stalled ? INT_MAX : here->write_ms;
}

/* The file is written after the host's `write_ms`.  The clock stands still during a
 * wait, so the job begins that much earlier instead. */
int ovnha_io_job_run(struct ovnha_io_job *job, ovnha_io_function *function,
                     const void *aux, int wait_ms, int limit_ms)
{
    const int write_ms = find_write_ms();

    if (!ovnha_io_job_runs(job)) {
        *job = (struct ovnha_io_job){.pid = 1, .checked_at = ovnha_now()};
    }
    job->checked_at -= wait_ms < limit_ms ? wait_ms : limit_ms;
    const ovnha_msec passed = ovnha_now() - job->checked_at;

    if (passed >= write_ms) {
        job->pid = 0;
        return function(aux);
    }
    return passed < limit_ms ? EINPROGRESS : ETIMEDOUT;
}

int ovnha_bounded_io(ovnha_io_function *function, const void *aux, int limit_ms)
{
    return find_write_ms() > limit_ms ? ETIMEDOUT : function(aux);
}

void ovnha_bounded_io_reap(void)
{
}
