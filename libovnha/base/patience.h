/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_BASE_PATIENCE_H
#define OVNHA_BASE_PATIENCE_H

#include "server_progress.h"

/* Waits for a local server beyond a deadline, for as long as it makes progress.  The wait
 * ends when the server is hung (server_progress.h), has exited, or has been idle for
 * OVNHA_HUNG_MS.  Without a limit it can take any time, so the daemon's main loop must
 * not use it. */

struct ovnha_patience {
    pid_t pid; /* of the server, even if a gate is in between; 0: deadlines are final */
    ovnha_msec limit; /* progress extends no wait beyond this; 0: none */
    /* If not NULL, this is called about once a second during a wait. */
    void (*on_wait)(const void *aux);
    const void *aux;
    bool works_in_thread; /* the main thread sleeps during the request, and is not idle */
};

/* One wait; zeros at first. */
struct ovnha_patient_wait {
    struct ovnha_stall stall;
    ovnha_msec checked_at, idle_ms;
};

#define OVNHA_PATIENCE_STEP_MS 1000

/* When the next step of a wait with this `deadline` ends. */
ovnha_msec ovnha_patience_step(const struct ovnha_patience *patience,
                               ovnha_msec deadline);

/* The deadline of work that grows with the database.  Computations then have no limit,
 * and each single wait for a server or a program lasts OVNHA_SILENCE_MS.  That is long,
 * because the work of a server behind a gate or on another host cannot be observed. */
#define OVNHA_NO_DEADLINE INT64_MAX
#define OVNHA_SILENCE_MS  (15L * 60 * 1000)

/* The deadline of a wait that begins now, as a part of work with `deadline`. */
static inline ovnha_msec ovnha_wait_deadline(ovnha_msec deadline)
{
    return deadline == OVNHA_NO_DEADLINE ? ovnha_now() + OVNHA_SILENCE_MS : deadline;
}

/* For a loop of the caller's own: whether to wait for another step. */
bool ovnha_patience_lasts(const struct ovnha_patience *patience,
                          struct ovnha_patient_wait *wait);

/* Like wait_for_fd(), but it returns 0 only when both the deadline and the patience have
 * ended. */
int ovnha_patience_poll(const struct ovnha_patience *patience, int fd, short events,
                        ovnha_msec deadline);

#endif
