/* SPDX-License-Identifier: Apache-2.0 */
/* Restores one database, and saves exactly what the transaction replaces. */
#include "restore_transaction.h"

#include <errno.h>
#include <fcntl.h>
#include <libgen.h>
#include <limits.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <ovnha/aside_store.h>

#include "cli/base/progress.h"
#include "libovnha/base/atomic_file.h"
#include "libovnha/base/glob_prefix.h"
#include "libovnha/base/owned_file.h"
#include "libovnha/base/subprocess.h"
#include "libovnha/ovsdb/row_replay.h"
#include "libovnha/rules/replace_stream.h"
#include "saved_update.h"
#include "libovnha/base/patience.h"

/* A write between the comparison and the transaction can make the server refuse it. */
#define ATTEMPTS_MAX 5

/* The transaction's comment.  The name of the backup follows. */
#define COMMENT "ovnha restore: "

#define LINK_SIZE (OVNHA_ASIDE_DIR_SIZE + NAME_MAX + 1)

/*
 * The transaction.
 */

struct transaction {
    const struct ovnha_restore_progress *progress;
    const struct ovnha_cli_server *server;
    const struct ovnha_row_store *rows;
    struct ovnha_aside_place place;
    const char *name; /* of the backup */
    char link[LINK_SIZE];
};

/* The child's message, which is smaller than PIPE_BUF. */
struct report {
    enum ovnha_result result;
    bool is_committed;
    struct ovnha_replacement_outcome outcome;
    struct ovnha_err err;
};

/* A restore is also the remedy for a lost file, so it proceeds without the link. */
static void prepare_to_send(void *aux)
{
    struct transaction *t = aux;
    char path[LINK_SIZE];

    (void)prctl(PR_SET_PDEATHSIG, 0);
    (void)setsid();
    (void)signal(SIGPIPE, SIG_IGN);
    if (ovnha_owned_file_link(t->place.file, t->link) == 0) {
        memcpy(path, t->link, sizeof path);
        (void)ovnha_sync_directory(dirname(path));
    }
}

/* The commit is durable, so a power loss cannot take the last writes from the file after
 * the replicas have discarded them. */
static void attempt(struct transaction *t, struct report *report)
{
    const struct ovnha_database *database = t->server->database;
    struct ovnha_snapshot replaced;
    const struct ovnha_replacement replacement = {
        .database = database,
        .resource = t->progress->site->view.resource,
        .method = t->server->local_default_socket,
        .saved = t->rows,
        .trailer = json_pack("[o,{s:s,s:s+},{s:s,s:b}]",
                             ovnha_restore_progress_operation(t->progress, database),
                             "op", "comment", "comment", COMMENT, t->name, "op", "commit",
                             "durable", 1),
        .sending = prepare_to_send,
        .aux = t,
        .replaced = ovnha_snapshot_visitor(&replaced)};
    enum ovnha_result result =
        ovnha_snapshot_open(&replaced, ovnha_row_store_schema(t->rows), &report->err);

    if (result == OVNHA_OK) {
        result = ovnha_replace_stream(&replacement, &report->outcome, OVNHA_NO_DEADLINE,
                                      &report->err);
    }
    const bool is_refused = result == OVNHA_ERR_REFUSED;

    report->is_committed = result == OVNHA_OK;
    if (report->is_committed) {
        result = ovnha_cli_saved_update(t->progress->saved, t->server, &replaced,
                                        &report->err);
    }
    if (result == OVNHA_OK || is_refused) {
        (void)unlink(t->link);
    }
    report->result = result;
    json_decref(replacement.trailer);
    ovnha_snapshot_close(&replaced);
}

static int run_child(int fd, void *aux)
{
    struct report report = {0};

    attempt(aux, &report);
    return write(fd, &report, sizeof report) == (ssize_t)sizeof report ? EXIT_SUCCESS
                                                                       : EXIT_FAILURE;
}

static void attempt_in_child(struct transaction *t, struct report *report)
{
    static const struct ovnha_subprocess_options options = {.channel =
                                                                OVNHA_CHANNEL_TO_PARENT,
                                                            .name = "ovnha-restore",
                                                            .die_with_parent = true};
    struct ovnha_subprocess child;

    *report = (struct report){0};
    fflush(stdout);
    if (ovnha_subprocess_call(&options, run_child, t, &child) !=
        OVNHA_SUBPROCESS_STARTED) {
        report->result = ovnha_fail_errno(&report->err, errno, "cannot start a process");
        return;
    }
    if (TEMP_FAILURE_RETRY(read(child.fd, report, sizeof *report)) !=
        (ssize_t)sizeof *report) {
        report->result = ovnha_fail(&report->err, OVNHA_ERR_LOST,
                                    "the process that restores %s has died",
                                    t->server->database->schema);
    }
    close(child.fd);
    (void)TEMP_FAILURE_RETRY(waitpid(child.pid, NULL, 0));
}

enum ovnha_result ovnha_restore_transact(struct ovnha_restore_progress *progress,
                                         const struct ovnha_cli_server *server,
                                         const struct ovnha_row_store *rows,
                                         struct ovnha_err *err)
{
    struct transaction t = {.progress = progress,
                            .server = server,
                            .rows = rows,
                            .name = strrchr(progress->saved, '/') + 1};
    struct report report;
    int n = 0;

    ovnha_cli_site_place(progress->site, server, &t.place);
    if (t.place.file[0]) {
        snprintf(t.link, sizeof t.link, "%s.%s", t.place.file, t.name);
    }
    do {
        attempt_in_child(&t, &report);
    } while (report.result == OVNHA_ERR_REFUSED && !report.is_committed &&
             ++n < ATTEMPTS_MAX);
    ovnha_activity_hide();
    if (report.is_committed) {
        progress->n_restored++;
        printf("%s: restored%s; rows changed: %zu\n", server->database->schema,
               report.outcome.complete ? ""
                                       : ", except rows that clients deleted meanwhile",
               report.outcome.n_operations);
    }
    if (report.result != OVNHA_OK && access(t.link, F_OK) == 0) {
        printf("%s: the last writes before the restore are kept in %s, from which the "
               "next 'ovnha restore' on this node updates %s\n",
               server->database->schema, t.link, progress->saved);
    }
    *err = report.err;
    return report.result;
}

/*
 * The links that earlier runs have left.
 */

struct replay {
    const char *name; /* of the backup */
    struct ovnha_row_store *rows;
    struct ovnha_row_replay state;
    bool has_restore; /* `rows` are those before its transaction */
};

static enum ovnha_result replay_record(void *aux, size_t index,
                                       const struct ovnha_record_body *body,
                                       struct ovnha_err *err)
{
    struct replay *replay = aux;
    struct ovnha_record_info info;
    json_t *schema = NULL;
    enum ovnha_result result = OVNHA_OK;

    if (index == 0) {
        result = ovnha_row_stream_record_json(body, &schema, OVNHA_NO_DEADLINE, err);
        result = result ? result : ovnha_row_store_new(schema, &replay->rows, err);
        json_decref(schema);
    } else if (!replay->has_restore) {
        result = ovnha_row_stream_record(body, &info, NULL, OVNHA_NO_DEADLINE, err);
        replay->has_restore = !result &&
                              strncmp(info.comment, COMMENT, strlen(COMMENT)) == 0 &&
                              strcmp(info.comment + strlen(COMMENT), replay->name) == 0;
        if (!result && !replay->has_restore) {
            result = ovnha_row_replay_apply(&replay->state, replay->rows, body,
                                            OVNHA_NO_DEADLINE, err);
        }
    }
    return result;
}

static enum ovnha_result replay_file(struct replay *replay, const char *path,
                                     struct ovnha_err *err)
{
    struct ovnha_db_log_report report;

    ovnha_row_store_free(replay->rows);
    replay->rows = NULL;
    const enum ovnha_result result =
        ovnha_row_stream_file(path, replay_record, replay, &report, err);

    ovnha_row_replay_clear(&replay->state);
    return result;
}

static enum ovnha_result save_rows(const char *directory,
                                   const struct ovnha_cli_server *server,
                                   const struct ovnha_row_store *rows,
                                   struct ovnha_err *err)
{
    struct ovnha_snapshot snapshot;
    const struct ovnha_row_visitor visitor = ovnha_snapshot_visitor(&snapshot);
    enum ovnha_result result =
        ovnha_snapshot_open(&snapshot, ovnha_row_store_schema(rows), err);

    result = result ? result : ovnha_row_store_visit(rows, NULL, &visitor, err);
    result = result ? result : ovnha_cli_saved_update(directory, server, &snapshot, err);
    ovnha_snapshot_close(&snapshot);
    return result;
}

/* A compaction between the link and the transaction puts the transaction into the next
 * file.  If neither file has it, the link has the last writes or, if the transaction was
 * never committed, much later ones.  Only an administrator can tell. */
static enum ovnha_result settle_link(const struct ovnha_cli_site *site,
                                     const struct ovnha_cli_server *server,
                                     const char *file, const char *link,
                                     struct ovnha_err *err)
{
    struct replay replay = {.name = link + strlen(file) + 1};
    char directory[OVNHA_CLI_PATH_SIZE];
    struct stat linked, live;
    const bool is_live = stat(link, &linked) == 0 && stat(file, &live) == 0 &&
                         linked.st_ino == live.st_ino;
    enum ovnha_result result = OVNHA_OK;

    snprintf(directory, sizeof directory, "%s/%s", site->backups, replay.name);
    if (is_live || replay_file(&replay, file, err) != OVNHA_OK || !replay.has_restore) {
        replay.has_restore = false;
        result = replay_file(&replay, link, err);
    }
    if (!result && !replay.has_restore && !is_live) {
        result = ovnha_fail(err, OVNHA_ERR_MISSING,
                            "the restore's transaction is in no file, so this one may "
                            "also have later changes");
    }
    if (!result && replay.has_restore) {
        result = save_rows(directory, server, replay.rows, err);
        ovnha_activity_hide();
        if (!result) {
            printf("updated      %s with the last writes to %s before that restore\n",
                   directory, server->database->schema);
        }
    }
    ovnha_row_store_free(replay.rows);
    return result || unlink(link) == 0
               ? result
               : ovnha_fail_errno(err, errno, "cannot delete %s", link);
}

/* A link that cannot be settled stays, and does not prevent a restore. */
static void settle_links(const struct ovnha_cli_site *site,
                         const struct ovnha_cli_server *server)
{
    struct ovnha_aside_place place;
    struct ovnha_err err;
    glob_t links;

    ovnha_cli_site_place(site, server, &place);
    if (!place.file[0]) {
        return;
    }
    (void)ovnha_glob_prefix(place.file, ".before-restore-*", 0, &links);
    for (size_t i = 0; i < links.gl_pathc; i++) {
        ovnha_activity_step("Reading %s", links.gl_pathv[i]);
        if (settle_link(site, server, place.file, links.gl_pathv[i], &err) != OVNHA_OK) {
            ovnha_activity_hide();
            fprintf(stderr,
                    "ovnha: %s has the last writes before an interrupted restore, which "
                    "cannot be added to its backup: %s; delete the file if you do not "
                    "need them\n",
                    links.gl_pathv[i], err.text);
        }
    }
    globfree(&links);
}

/* The children inherit the lock. */
enum ovnha_result ovnha_restore_take_over(const struct ovnha_cli_site *site,
                                          struct ovnha_err *err)
{
    const int fd = mkdir(site->backups, 0700) == 0 || errno == EEXIST
                       ? open(site->backups, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
                       : -1;

    if (fd < 0) {
        return ovnha_fail_errno(err, errno, "cannot create the directory %s",
                                site->backups);
    }
    if (flock(fd, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK) {
        fprintf(stderr, "ovnha: waiting for another restore on this node\n");
        (void)TEMP_FAILURE_RETRY(flock(fd, LOCK_EX));
    }
    for (size_t i = 0; i < site->n_servers; i++) {
        settle_links(site, &site->server[i]);
    }
    return OVNHA_OK;
}
