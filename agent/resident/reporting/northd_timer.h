/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_REPORTING_NORTHD_TIMER_H
#define OVNHA_AGENT_RESIDENT_REPORTING_NORTHD_TIMER_H

#include "agent/loop/task.h"
#include "agent/resident/resident.h"

/* Finds out in a task when the local ovn-northd has caught up.  If ovn-northd is
 * restarted meanwhile, the new process counts. */

/* Initialize with zeros. */
struct ovnha_northd_timer {
    ovnha_msec deadline; /* 0: not running */
    pid_t pid;           /* the last process that a task was started for */
    struct ovnha_task task;
};

/* Does nothing unless the resource manages ovn-northd. */
void ovnha_northd_timer_start(const struct resident *r, struct ovnha_northd_timer *timer);
void ovnha_northd_timer_stop(struct ovnha_northd_timer *timer);

/* Call on every turn.  Returns the time at which ovn-northd caught up, once; else 0. */
ovnha_msec ovnha_northd_timer_run(struct resident *r, struct ovnha_northd_timer *timer);

#endif
