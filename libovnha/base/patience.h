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

/* For a loop of the caller's own: whether to wait for another step. */
bool ovnha_patience_lasts(const struct ovnha_patience *patience,
                          struct ovnha_patient_wait *wait);

/* Like wait_for_fd(), but it returns 0 only when both the deadline and the patience have
 * ended. */
int ovnha_patience_poll(const struct ovnha_patience *patience, int fd, short events,
                        ovnha_msec deadline);

#endif
