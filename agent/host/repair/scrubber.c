/* SPDX-License-Identifier: Apache-2.0 */
/* Verifies a database file in the background, at a limited rate. */
#include "scrubber.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#include <ovnha/text.h>

#include "agent/host/database/damage_report.h"
#include "agent/host/preserve/overwrite.h"
#include "libovnha/ovsdb/file_lock.h"

/* Read without a pause.  Few large bursts cost less CPU time than many small ones. */
#define BURST    (1 << 20)
#define PAUSE_MS (BURST / OVNHA_SCRUB_RATE * 1000)

struct pass {
    const struct ovnha_context *context;
    size_t db;
    bool reported;
    pid_t server; /* at the start of the pass */

    /* Used by the child. */
    int parent;
    struct ovnha_db_log log;
    ino_t inode;
    size_t burst;  /* bytes read since the last pause */
    off_t evicted; /* the page cache was dropped up to here */
    bool hurry;
    bool aborted;
};

static ino_t current_inode(const struct pass *pass)
{
    struct stat status;

    return stat(pass->context->paths.file[pass->db], &status) == 0 ? status.st_ino : 0;
}

/* A byte from the parent means "hurry", end of file means "stop". */
static void pause_between_bursts(struct pass *pass)
{
    struct pollfd parent = {.fd = pass->parent, .events = POLLIN};
    char byte;

    if (poll(&parent, 1, pass->hurry ? 0 : PAUSE_MS) > 0) {
        pass->hurry = true;
        pass->aborted = read(pass->parent, &byte, 1) <= 0;
    }
    pass->aborted = pass->aborted || current_inode(pass) != pass->inode;
    pass->burst = 0;
}

static bool before_read(off_t offset, size_t n, void *aux)
{
    struct pass *pass = aux;

    if (pass->burst >= BURST) {
        pause_between_bursts(pass);
    }
    if (offset + (off_t)n > pass->evicted) {
        (void)posix_fadvise(pass->log.fd, pass->evicted, BURST, POSIX_FADV_DONTNEED);
        pass->evicted += BURST;
    }
    pass->burst += n;
    return !pass->aborted;
}

/* The file is copied at once, because the server may compact it before the repair. */
static void report(const struct pass *pass, const struct ovnha_integrity_verdict *verdict,
                   struct ovnha_scrub_outcome *outcome)
{
    const char *path = pass->context->paths.file[pass->db];
    char preserved[OVNHA_QUARANTINE_PATH_SIZE];
    struct ovnha_open_file file = {0};
    struct ovnha_err err = {""};

    ovnha_open_file_check(pass->context, pass->db, &file);
    if (file.relation == OVNHA_FILE_MOVED) {
        outcome->complete = false; /* the notes are those of another file */
        return;
    }
    ovnha_damage_describe(path, verdict, outcome->damage);
    if (!pass->reported) {
        (void)!send(pass->parent, "", 1, MSG_DONTWAIT | MSG_NOSIGNAL);
        (void)ovnha_quarantine_add(pass->context, pass->db, path,
                                   ovnha_overwrite_reason(file.relation), false,
                                   preserved, &err);
        (void)ovnha_damage_report_write(pass->context, pass->db, verdict, preserved, true,
                                        &err);
        ovnha_text_copy(outcome->warning, sizeof outcome->warning, err.text);
    }
}

/* The start of the next server verifies the file, and may load it. */
static bool has_server_changed(const struct pass *pass)
{
    return ovnha_pidfile_holder(pass->context->paths.pidfile[pass->db]) != pass->server;
}

static enum ovnha_result scrub(const struct ovnha_task_call *call)
{
    struct pass *pass = call->aux;
    struct ovnha_scrub_outcome *outcome = call->data;
    struct ovnha_integrity_verdict verdict;

    pass->parent = call->fd;
    pass->inode = current_inode(pass);
    pass->log.before_read = before_read;
    pass->log.aux = pass;
    const bool damaged =
        ovnha_integrity_check_running(pass->context, pass->db, &pass->log, &verdict);

    pass->aborted = pass->aborted || has_server_changed(pass);
    outcome->complete = !pass->aborted && current_inode(pass) == pass->inode;
    if (damaged && outcome->complete) {
        report(pass, &verdict, outcome);
    }
    return OVNHA_OK;
}

static const struct ovnha_task_class scrub_task = {
    .name = "ovnha-scrub", .run = scrub, .data_size = sizeof(struct ovnha_scrub_outcome)};

enum ovnha_result ovnha_scrubber_start(struct ovnha_task *task,
                                       const struct ovnha_context *context, size_t i,
                                       bool reported, struct ovnha_err *err)
{
    struct pass pass = {.context = context,
                        .db = i,
                        .reported = reported,
                        .server = ovnha_pidfile_holder(context->paths.pidfile[i])};

    return ovnha_task_start(task, &scrub_task, &pass, err);
}

void ovnha_scrubber_hurry(const struct ovnha_task *task)
{
    if (ovnha_task_is_pending(task)) {
        (void)!send(task->child.fd, "", 1, MSG_DONTWAIT | MSG_NOSIGNAL);
    }
}

bool ovnha_scrubber_is_reporting(const struct ovnha_task *task)
{
    char byte;

    return ovnha_task_is_pending(task) &&
           recv(task->child.fd, &byte, 1, MSG_DONTWAIT | MSG_PEEK) > 0;
}
