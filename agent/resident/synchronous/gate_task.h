/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_SYNCHRONOUS_GATE_TASK_H
#define OVNHA_AGENT_RESIDENT_SYNCHRONOUS_GATE_TASK_H

#include "agent/resident/resident.h"

/* Runs a blocking function, such as those of agent/host/service/gate_process.h, in a
 * child. */
struct gate_task;

enum gate_task_kind {
    GATE_TASK_RESTART,
    GATE_TASK_STOP,
    GATE_TASK_LOCAL, /* ovnha_local_sockets_update() */
    GATE_TASK_STOP_FORWARDER,
    GATE_TASK_AUDIT,
    GATE_TASK_FLUSH, /* syncs the files of all synchronous databases to disk */
    GATE_TASK_PROBE, /* ovnha_ordering_probe(); may report "violation" or "skipped" */
};

/* Called once, when the task has ended; do not abandon it then.  `report` has "error"
 * after a failure.  That of an audit has the members of ovnha_gate_audit(). */
typedef void gate_task_callback(json_t *report, void *aux);

/* Returns NULL if no process can be started. */
struct gate_task *ovnha_gate_task_start(const struct resident *r,
                                        enum gate_task_kind kind, size_t i,
                                        gate_task_callback *callback, void *aux);

/* Frees the task without a callback.  Waits for one that changes listeners, which is
 * bounded.  `task` may be NULL. */
void ovnha_gate_task_abandon(struct gate_task *task);

#endif
