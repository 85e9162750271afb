/* SPDX-License-Identifier: Apache-2.0 */
/* Calls a function in a child process, and collects its result. */
#include "task.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdalign.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

/* Shared with the child.  The parent reads it only after the child has ended. */
struct ovnha_task_memory {
    bool is_complete;
    struct ovnha_task_outcome outcome;
    alignas(max_align_t) unsigned char data[];
};

static size_t memory_size(const struct ovnha_task_class *class)
{
    return sizeof(struct ovnha_task_memory) + class->data_size;
}

static void run(int fd, void *aux)
{
    const struct ovnha_task *task = aux;
    struct ovnha_task_memory *memory = task->memory;
    const struct ovnha_task_call call = {
        .aux = task->aux, .data = memory->data, .fd = fd, .err = &memory->outcome.err};

    if (task->class->limit_s) {
        (void)signal(SIGALRM, SIG_DFL); /* the parent may have a handler */
        alarm(task->class->limit_s);
    }
    memory->outcome.result = task->class->run(&call);
    memory->is_complete = true;
}

enum ovnha_result ovnha_task_start(struct ovnha_task *task,
                                   const struct ovnha_task_class *class, void *aux,
                                   struct ovnha_err *err)
{
    void *memory = mmap(NULL, memory_size(class), PROT_READ | PROT_WRITE,
                        MAP_SHARED | MAP_ANONYMOUS, -1, 0);

    if (memory == MAP_FAILED) {
        return ovnha_fail_errno(err, errno, "cannot allocate memory for %s", class->name);
    }
    *task = (struct ovnha_task){.class = class, .memory = memory, .aux = aux};
    const enum ovnha_result result =
        ovnha_child_start(&task->child, class->name, run, task, err);

    if (result != OVNHA_OK) {
        ovnha_task_abandon(task);
    }
    return result;
}

static int32_t on_hangup(int32_t fd, int32_t events, void *aux)
{
    const struct ovnha_task *task = aux;

    (void)fd;
    (void)events;
    task->ended(task->aux);
    return 0;
}

enum ovnha_result
ovnha_task_start_watched(struct ovnha_task *task, const struct ovnha_task_class *class,
                         void *aux, qb_loop_t *loop, enum qb_loop_priority priority,
                         void (*ended)(void *aux), struct ovnha_err *err)
{
    const enum ovnha_result result = ovnha_task_start(task, class, aux, err);

    if (result != OVNHA_OK) {
        return result;
    }
    if (qb_loop_poll_add(loop, priority, task->child.fd, POLLIN, task, on_hangup) != 0) {
        ovnha_task_abandon(task);
        return ovnha_fail(err, OVNHA_ERR_SYSTEM,
                          "cannot add the child process to the event loop");
    }
    task->loop = loop;
    task->ended = ended;
    return OVNHA_OK;
}

bool ovnha_task_is_pending(const struct ovnha_task *task)
{
    return task->class != NULL;
}

/* The child's end of the socket closes when it exits. */
bool ovnha_task_wait(const struct ovnha_task *task, int ms)
{
    struct pollfd hangup = {.fd = task->child.fd};

    return ovnha_task_is_pending(task) && poll(&hangup, 1, ms) > 0;
}

bool ovnha_task_take(struct ovnha_task *task, struct ovnha_task_outcome *outcome,
                     void *data)
{
    if (!ovnha_task_wait(task, 0)) {
        return false;
    }
    const struct ovnha_task_class *class = task->class;
    struct ovnha_task_memory *memory = task->memory;

    if (memory->is_complete) {
        *outcome = memory->outcome;
    } else {
        memset(memory->data, 0, class->data_size);
        outcome->result = ovnha_fail(
            &outcome->err, OVNHA_ERR_LOST, "%s",
            class->lost ? class->lost : "the child process ended without a result");
    }
    if (data) {
        memcpy(data, memory->data, class->data_size);
    }
    ovnha_task_abandon(task);
    return true;
}

void ovnha_task_abandon(struct ovnha_task *task)
{
    if (!ovnha_task_is_pending(task)) {
        return;
    }
    if (task->loop) {
        qb_loop_poll_del(task->loop, task->child.fd);
    }
    ovnha_child_release(&task->child);
    munmap(task->memory, memory_size(task->class));
    *task = (struct ovnha_task){0};
}

void ovnha_task_kill(struct ovnha_task *task)
{
    if (ovnha_task_is_pending(task)) {
        ovnha_child_kill(&task->child);
        ovnha_task_abandon(task);
    }
}
