/* SPDX-License-Identifier: Apache-2.0 */
/* Restarts, stops or audits a gate, or flushes the databases, in a child process.
 */
#include "gate_task.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <unistd.h>

#include "agent/host/database/durable.h"
#include "agent/loop/task.h"
#include "agent/host/checks/ordering_probe.h"
#include "agent/host/service/gate_process.h"
#include "agent/host/listeners/local_sockets.h"
#include "agent/resident/storage.h"
#include "libovnha/base/close.h"

#define TASK_MS  3000
#define PROBE_MS 30000

#define REPORT_SIZE 32768

struct gate_task {
    const struct resident *r;
    enum gate_task_kind kind;
    size_t i;
    struct ovnha_task task;
    gate_task_callback *callback;
    void *aux;
};

/* Like fdatasync().  A flusher that opens the file later would not see the error. */
static int sync_file(const struct ovnha_context *context, size_t i, int fd)
{
    if (fdatasync(fd) == 0) {
        return 0;
    }
    const int errnum = errno;
    struct ovnha_flush_state *state = ovnha_durable_open_state(context, i);

    ovnha_flush_state_note_failure(state, fd, errnum);
    ovnha_flush_state_close(state);
    errno = errnum;
    return -1;
}

static enum ovnha_result flush(const struct resident *r, struct ovnha_err *err)
{
    const struct ovnha_context *context = r->context;
    enum ovnha_result result = OVNHA_OK;

    for (size_t i = 0; i < context->params.settings.n_dbs; i++) {
        if (!ovnha_params_is_synchronous(&context->params, i) &&
            !ovnha_client_gate_is_wanted(context, i)) {
            continue;
        }
        const int fd = open(ovnha_storage_file(r, i), O_RDONLY | O_CLOEXEC);

        if (fd < 0 || sync_file(context, i, fd) != 0) {
            result = ovnha_fail_errno(err, errno, "cannot sync %s to disk",
                                      context->paths.file[i]);
        } else if (ovnha_storage_synced(r, i)->needs_rewrite) {
            result = ovnha_fail_errno(err, ovnha_storage_synced(r, i)->errnum,
                                      "an earlier write to %s has not reached the disk",
                                      context->paths.file[i]);
        }
        ovnha_close(fd);
    }
    return result;
}

static json_t *run(const struct gate_task *task, ovnha_msec deadline)
{
    const struct ovnha_context *context = task->r->context;
    enum ovnha_result result = OVNHA_OK;
    struct ovnha_err err = {""};
    const char *key = "error";
    json_t *report = NULL;

    switch (task->kind) {
    case GATE_TASK_RESTART:
        result = ovnha_gate_restart(context, task->i, deadline, &err);
        break;
    case GATE_TASK_STOP:
        result = ovnha_gate_stop(context, task->i, deadline, &err);
        break;
    case GATE_TASK_LOCAL:
        result = ovnha_local_sockets_update(context, task->i, deadline)
                     ? OVNHA_OK
                     : OVNHA_ERR_SYSTEM;
        break;
    case GATE_TASK_STOP_FORWARDER:
        result = ovnha_forwarder_stop(context, task->i, deadline, &err);
        break;
    case GATE_TASK_AUDIT:
        result = ovnha_gate_audit(context, task->i, &report, deadline, &err);
        if (result == OVNHA_OK) {
            return report;
        }
        break;
    case GATE_TASK_FLUSH:
        result = flush(task->r, &err);
        break;
    case GATE_TASK_PROBE:
        result = ovnha_ordering_probe(OVNHA_ORDERING_PADDING,
                                      ovnha_deadline_after(ovnha_now(), PROBE_MS), &err);
        key = result == OVNHA_ERR_CONFLICT  ? "violation"
              : result == OVNHA_ERR_MISSING ? "skipped"
                                            : key;
        break;
    }
    return result == OVNHA_OK ? json_object() : json_pack("{s:s}", key, err.text);
}

/* The data is the report as text, which is invalid if it was too long. */
static enum ovnha_result work(const struct ovnha_task_call *call)
{
    json_auto_t *report = run(call->aux, ovnha_deadline_after(ovnha_now(), TASK_MS));

    (void)json_dumpb(report, call->data, REPORT_SIZE - 1, JSON_COMPACT);
    return OVNHA_OK;
}

static const struct ovnha_task_class gate_task_class = {
    .name = "ovnha-gate-task", .run = work, .data_size = REPORT_SIZE};

static void ended(void *aux)
{
    struct gate_task *task = aux;
    struct ovnha_task_outcome outcome;
    char text[REPORT_SIZE];

    if (!ovnha_task_take(&task->task, &outcome, text)) {
        return;
    }
    json_auto_t *report = json_loads(text, 0, NULL);

    if (!report) {
        report = json_pack("{s:s}", "error", "the child process ended without a result");
    }
    task->callback(report, task->aux);
    free(task);
}

struct gate_task *ovnha_gate_task_start(const struct resident *r,
                                        enum gate_task_kind kind, size_t i,
                                        gate_task_callback *callback, void *aux)
{
    struct gate_task *task = malloc(sizeof *task);

    if (!task) {
        return NULL;
    }
    *task = (struct gate_task){
        .r = r, .kind = kind, .i = i, .callback = callback, .aux = aux};
    if (ovnha_task_start_watched(&task->task, &gate_task_class, task, r->loop,
                                 QB_LOOP_HIGH, ended, NULL) != OVNHA_OK) {
        free(task);
        return NULL;
    }
    return task;
}

void ovnha_gate_task_abandon(struct gate_task *task)
{
    if (!task) {
        return;
    }
    if (task->kind == GATE_TASK_RESTART || task->kind == GATE_TASK_STOP ||
        task->kind == GATE_TASK_LOCAL || task->kind == GATE_TASK_STOP_FORWARDER) {
        (void)ovnha_task_wait(&task->task, TASK_MS);
    }
    ovnha_task_abandon(&task->task);
    free(task);
}
