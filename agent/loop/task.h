/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_LOOP_TASK_H
#define OVNHA_AGENT_LOOP_TASK_H

#include <stddef.h>

#include <qb/qbloop.h>

#include <ovnha/err.h>

#include "child.h"

/* A task calls a function that may block in a child process, and returns its result. */

/* What a task's function receives. */
struct ovnha_task_call {
    void *aux;
    void *data; /* for the results; initially zero */
    /* A socket to the caller, for messages while the function runs.  It reports end of
     * file when the caller abandons the task or exits. */
    int fd;
    struct ovnha_err *err;
};

struct ovnha_task_class {
    const char *name; /* of the process */
    /* Runs in the child, which has no log. */
    enum ovnha_result (*run)(const struct ovnha_task_call *call);
    size_t data_size;
    unsigned limit_s; /* the child is killed after this time; 0 if `run` limits itself */
    const char *lost; /* the error if the child dies, or NULL for a general one */
};

/* Initialize with zeros.  A task is pending from its start until its outcome is taken or
 * it is abandoned, and can then be started again. */
struct ovnha_task {
    const struct ovnha_task_class *class; /* NULL unless the task is pending */
    struct ovnha_child child;
    struct ovnha_task_memory *memory;
    qb_loop_t *loop; /* NULL unless the task is watched */
    void (*ended)(void *aux);
    void *aux;
};

struct ovnha_task_outcome {
    enum ovnha_result result; /* OVNHA_ERR_LOST if the child died */
    struct ovnha_err err;
};

/* The task must not be pending.  The child has a copy of whatever `aux` points to. */
[[nodiscard]] enum ovnha_result ovnha_task_start(struct ovnha_task *task,
                                                 const struct ovnha_task_class *class,
                                                 void *aux, struct ovnha_err *err);

/* Likewise, and makes `loop` call `ended`, which must take the outcome, when the task has
 * ended.  The task must not send messages. */
[[nodiscard]] enum ovnha_result
ovnha_task_start_watched(struct ovnha_task *task, const struct ovnha_task_class *class,
                         void *aux, qb_loop_t *loop, enum qb_loop_priority priority,
                         void (*ended)(void *aux), struct ovnha_err *err);

bool ovnha_task_is_pending(const struct ovnha_task *task);

/* Returns whether a pending task has ended, after waiting up to `ms` for that. */
bool ovnha_task_wait(const struct ovnha_task *task, int ms);

/* Returns true, once, if the task has ended, and stores its outcome and data.  The data
 * is zero if the child died.  `data` may be NULL.  Does not block. */
bool ovnha_task_take(struct ovnha_task *task, struct ovnha_task_outcome *outcome,
                     void *data);

/* Discards the outcome of a pending task, whose child runs to its end. */
void ovnha_task_abandon(struct ovnha_task *task);

/* Abandons a pending task and kills its child, without waiting for it. */
void ovnha_task_kill(struct ovnha_task *task);

#endif
