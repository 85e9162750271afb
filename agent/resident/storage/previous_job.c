/* SPDX-License-Identifier: Apache-2.0 */
/* Schedules the child process that keeps each database's contents before a resync. */
#include "previous_job.h"

#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/stat.h>

#include <ovnha/text.h>

#include "agent/loop/task.h"
#include "agent/base/log.h"
#include "agent/host/database/file_stamp.h"
#include "agent/host/preserve/previous_files.h"
#include "agent/host/preserve/kept_store.h"
#include "agent/host/preserve/undo_store.h"
#include "agent/resident/base.h"

#define CHANGED_MS 3000  /* between updates while the database files change */
#define IDLE_MS    10000 /* otherwise, if a disk is filling up */
#define RETRY_MS   60000 /* in any case: the last update may have failed */
#define BUSY_MS    10000 /* longest delay for a role change */

#define NICENESS 10

struct message {
    int priority;
    char text[512];
};

static struct {
    struct ovnha_task task;
    ovnha_msec started_at, space_checked_at, busy_since;
    uint64_t stamp[OVNHA_DB_MAX]; /* of the database files at the last start */
    ino_t undo_inode;             /* the same, of the file that has an undo history */
} job;

/*
 * The child has no log, so it sends its messages to the daemon.
 */

static int message_fd = -1;

static void send_message(int priority, const char *function, const char *file,
                         unsigned line, const char *text)
{
    struct message message = {.priority = priority};

    (void)function;
    (void)file;
    (void)line;
    ovnha_text_copy(message.text, sizeof message.text, text);
    (void)send(message_fd, &message, sizeof message, MSG_NOSIGNAL);
}

static enum ovnha_result update(const struct ovnha_task_call *call)
{
    const struct ovnha_context *context = call->aux;

    message_fd = call->fd;
    ovnha_log_begin(context->invocation, send_message);
    (void)setpriority(PRIO_PROCESS, 0, NICENESS);
    ovnha_previous_files_update(context);
    return OVNHA_OK;
}

static const struct ovnha_task_class update_task = {.name = "ovnha-previous",
                                                    .run = update};

/*
 * The daemon.
 */

static void log_messages(void)
{
    struct message message;

    while (ovnha_task_is_pending(&job.task) &&
           recv(job.task.child.fd, &message, sizeof message, MSG_DONTWAIT) ==
               (ssize_t)sizeof message) {
        ovnha_log(message.priority, "%s", message.text);
    }
}

/* Checked here because a fork costs as much CPU time as a second of the idle daemon. */
static bool needs_space(const struct ovnha_context *context)
{
    for (size_t i = 0; i < context->params.settings.n_dbs; i++) {
        if (ovnha_kept_disk_is_low(context, context->paths.file[i])) {
            return true;
        }
    }
    return ovnha_kept_stores_need_trim(context);
}

static ino_t undo_inode(const struct ovnha_context *context)
{
    struct stat file;

    for (size_t i = 0; i < context->params.settings.n_dbs; i++) {
        if (ovnha_undo_store_wants(context, i) &&
            stat(context->paths.file[i], &file) == 0) {
            return file.st_ino;
        }
    }
    return 0;
}

/* A file that a compaction has written is pinned at once, before the next replaces it. */
static bool is_due(const struct ovnha_context *context, ovnha_msec now)
{
    if (!job.started_at || now - job.started_at >= RETRY_MS ||
        undo_inode(context) != job.undo_inode) {
        return true;
    }
    if (now - job.started_at < CHANGED_MS) {
        return false;
    }
    for (size_t i = 0; i < context->params.settings.n_dbs; i++) {
        if (ovnha_file_stamp(context->paths.file[i]) != job.stamp[i]) {
            return true;
        }
    }
    if (now - job.space_checked_at < IDLE_MS) {
        return false;
    }
    job.space_checked_at = now;
    return needs_space(context);
}

static void start(const struct ovnha_context *context, ovnha_msec now)
{
    struct ovnha_err err;

    job.started_at = job.space_checked_at = now;
    job.undo_inode = undo_inode(context);
    for (size_t i = 0; i < context->params.settings.n_dbs; i++) {
        job.stamp[i] = ovnha_file_stamp(context->paths.file[i]);
    }
    if (ovnha_task_start(&job.task, &update_task, (void *)context, &err) != OVNHA_OK) {
        ovnha_log(LOG_DEBUG,
                  "cannot update the database copies kept from before resyncs: %s",
                  err.text);
    }
}

void ovnha_previous_job_run(const struct ovnha_context *context, bool busy)
{
    const ovnha_msec now = ovnha_now();
    const bool is_overdue = ovnha_resident_lasts(&job.busy_since, busy, BUSY_MS);
    const bool has_ended = ovnha_task_wait(&job.task, 0);

    log_messages();
    if (has_ended) {
        ovnha_task_abandon(&job.task);
    }
    if (!ovnha_task_is_pending(&job.task) && (!busy || is_overdue) &&
        is_due(context, now)) {
        start(context, now);
    }
}

void ovnha_previous_job_stop(void)
{
    log_messages();
    ovnha_task_kill(&job.task);
}
