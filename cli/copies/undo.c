/* SPDX-License-Identifier: Apache-2.0 */
/* ovnha undo: reverts the Northbound changes of a time window, and keeps all others.
 *
 * It reads this node's history and server, and sends one transaction to the active
 * server. That transaction fails if a value that it replaces has changed meanwhile. */

#include "cli/base/common.h"

#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>

#include <ovnha/candidacy.h>

#include "active_writer.h"
#include "cli/base/progress.h"
#include "cli/base/stamp.h"
#include "libovnha/base/wall_clock.h"
#include "libovnha/copies/kept_files.h"
#include "libovnha/copies/preserved_list.h"
#include "libovnha/copies/undo_periods.h"
#include "saved.h"
#include "undo_show.h"
#include "libovnha/base/patience.h"

/* After a concurrent change, read the history again. */
#define ROUNDS_MAX 5
#define RETRY_MS   1000

/* A replica's daemon records the age of a transaction within two heartbeats. */
#define RECORDED_MS 3000
#define POLL_MS     200

struct job {
    const struct ovnha_cli *cli;
    struct ovnha_cli_site site; /* with the Northbound server only */
    struct ovnha_aside_place place;
    char directory[OVNHA_PATH_SIZE];
    char backup[OVNHA_CLI_PATH_SIZE]; /* "" until it is taken */
    struct ovnha_sync_status status;  /* of the local server */
    struct ovnha_undo_request request;
    struct ovnha_undo undo;
    bool is_outcome_unknown;
};

/*
 * The window.
 */

static bool read_time(const char *option, const char *text, int64_t now, int64_t *at)
{
    struct ovnha_err err = {.text = "expected one argument such as 14:03, '20 min ago' "
                                    "or 2026-01-31T14:03:00+01:00"};

    if (ovnha_stamp_read_since(text, (time_t)(now / 1000), at, &err)) {
        return true;
    }
    fprintf(stderr, "ovnha: invalid --%s '%s': %s\n", option, text, err.text);
    return false;
}

static bool read_window(const struct ovnha_cli *cli, struct ovnha_undo_request *request)
{
    char since[OVNHA_STAMP_ZONED_SIZE], until[OVNHA_STAMP_ZONED_SIZE];
    const int64_t now = ovnha_wall_clock_ms();

    if (!cli->since) {
        fprintf(stderr,
                "ovnha: undo requires --since: 'ovnha undo --since \"20 min ago\"' "
                "lists the transactions, and changes nothing\n");
        return false;
    }
    request->until = now;
    if (!read_time("since", cli->since, now, &request->since) ||
        (cli->until && !read_time("until", cli->until, now, &request->until))) {
        return false;
    }
    request->until = request->until < now ? request->until : now;
    ovnha_stamp_zoned(request->since, since);
    ovnha_stamp_zoned(request->until, until);
    if (request->since > now) {
        fprintf(stderr,
                "ovnha: --since %s is in the future: check the zone, or give the date\n",
                since);
    } else if (request->since >= request->until) {
        fprintf(stderr,
                "ovnha: the window from %s to %s is empty: give a later --until\n", since,
                until);
    } else {
        if (!cli->json) {
            printf("Window: %s to %s\n", since, until);
            fflush(stdout);
        }
        return true;
    }
    return false;
}

/*
 * This node.
 */

/* A quarantined file shows that a resync may have discarded writes. */
static bool has_diverged(const struct job *job)
{
    struct ovnha_aside_store store = {.n_places = 1, .place = {job->place}};
    struct ovnha_preserved_list list = {0};
    const time_t since = (time_t)(job->request.since / 1000);
    char first[OVNHA_ASIDE_TIME_SIZE];
    struct tm utc;

    ovnha_state_sibling(job->site.backups, OVNHA_STATE_PRESERVED, store.directory);
    strftime(first, sizeof first, OVNHA_KEPT_TIME_FORMAT, gmtime_r(&since, &utc));
    bool found = ovnha_preserved_read(&store, &list, NULL) != OVNHA_OK;

    for (size_t i = 0; !found && i < list.n; i++) {
        found = strcmp(list.entry[i].mark.db, job->place.db) == 0 &&
                strcmp(list.entry[i].mark.time, first) >= 0;
    }
    free(list.entry);
    return found;
}

/* Whether the daemon is expected to record more about the window. */
static bool awaits_period(const struct job *job)
{
    struct ovnha_undo_periods periods;
    struct stat file;
    bool awaits = false;

    if (ovnha_undo_periods_read(job->directory, &periods, NULL) == OVNHA_OK &&
        periods.n > 0 && stat(job->place.file, &file) == 0) {
        const struct ovnha_undo_period *last = &periods.period[periods.n - 1];

        awaits = last->complete <= job->request.until &&
                 last->ends < file.st_mtim.tv_sec * INT64_C(1000) +
                                  file.st_mtim.tv_nsec / 1000000 &&
                 !(last->generation[0] &&
                   strcmp(last->generation, job->request.generation) == 0);
    }
    free(periods.period);
    return awaits;
}

static void wait_for_period(const struct job *job)
{
    const ovnha_msec deadline = ovnha_deadline_after(ovnha_now(), RECORDED_MS);

    while (awaits_period(job) && !ovnha_deadline_passed(deadline, ovnha_now())) {
        (void)poll(NULL, 0, POLL_MS);
    }
}

static enum ovnha_result prepare(struct job *job, struct ovnha_err *err)
{
    struct ovnha_cli_site *site = &job->site;
    const struct ovnha_database *database = ovnha_database_find(OVNHA_UNDO_DATABASE);
    const struct ovnha_cli_server *server = ovnha_cli_site_server(site, database->schema);

    if (!server) {
        return ovnha_fail(
            err, OVNHA_ERR_MISSING,
            "resource %s has no Northbound database: select another one with "
            "--resource",
            site->view.resource);
    }
    if (!site->view.serving &&
        strcmp(site->view.candidacy, ovnha_candidacy_to_str(OVNHA_MAY)) != 0) {
        return ovnha_fail(err, OVNHA_ERR_REFUSED,
                          "%s is out of sync: run this command on the active node",
                          site->view.self);
    }
    ovnha_cli_site_place(site, server, &job->place);
    memmove(&site->server[0], server, sizeof *server);
    site->n_servers = 1;
    job->request.database = database;
    /* Otherwise, an earlier run that no replica has confirmed would count as applied. */
    job->request.socket = job->cli->yes ? site->server[0].local_default_socket
                                        : site->server[0].local_socket;
    job->request.file = job->place.file;
    job->request.directory =
        ovnha_state_sibling(site->backups, OVNHA_STATE_UNDO, job->directory);
    job->request.node = site->view.self;
    job->request.generation =
        site->view.serving ? site->view.cluster.record.generation.uuid : "";
    job->request.diverged = has_diverged(job);
    return job->place.file[0]
               ? OVNHA_OK
               : ovnha_fail(
                     err, OVNHA_ERR_MISSING,
                     "the location of the database files on %s is not recorded: run "
                     "this command on another node, or restart the instance",
                     site->view.self);
}

/*
 * The work.
 */

static enum ovnha_result plan(struct job *job, struct ovnha_err *err)
{
    char earliest[OVNHA_STAMP_ZONED_SIZE], iso[OVNHA_STAMP_ZONED_SIZE];

    ovnha_undo_free(&job->undo);
    ovnha_activity_step("Reading the history of Northbound");
    wait_for_period(job);
    job->request.deadline = OVNHA_NO_DEADLINE;
    enum ovnha_result result = ovnha_active_writer_check(&job->place, &job->status, err);

    result = result ? result : ovnha_undo_plan(&job->request, &job->undo, err);
    if (result == OVNHA_OK && job->undo.earliest > job->request.since) {
        return ovnha_fail(
            err, OVNHA_ERR_REFUSED,
            "the window begins before the history of %s, whose earliest time "
            "is %s: use --since %s, try another node, or recover rows from a "
            "backup with 'ovnha salvage DIR'",
            job->request.node, ovnha_stamp_zoned(job->undo.earliest, earliest),
            ovnha_stamp_iso(job->undo.earliest, iso));
    }
    return result;
}

static enum ovnha_result take_backup(struct job *job, struct ovnha_err *err)
{
    char path[OVNHA_CLI_PATH_SIZE];
    const enum ovnha_result result =
        ovnha_cli_save(&job->site, "before-undo-", path, err);

    if (result == OVNHA_OK) {
        memcpy(job->backup, path, sizeof path);
    } else {
        ovnha_err_wrap(err, "no backup was made");
    }
    return result;
}

static enum ovnha_result send_changes(struct job *job, struct ovnha_err *err)
{
    char since[OVNHA_STAMP_ZONED_SIZE], until[OVNHA_STAMP_ZONED_SIZE], comment[256];

    snprintf(comment, sizeof comment, "ovnha undo --since %s --until %s",
             ovnha_stamp_iso(job->request.since, since),
             ovnha_stamp_iso(job->request.until, until));
    const enum ovnha_result result =
        ovnha_active_writer_apply(job->site.view.resource, &job->place, &job->status,
                                  job->undo.changes, comment, err);

    job->is_outcome_unknown = result == OVNHA_ERR_TIMEOUT || result == OVNHA_ERR_LOST;
    return result;
}

static enum ovnha_result apply(struct job *job, struct ovnha_err *err)
{
    enum ovnha_result result = OVNHA_OK;

    for (int round = 1;
         result == OVNHA_OK && ovnha_salvage_summary(job->undo.changes)->to_apply > 0;
         round++) {
        if (round == 1 && (result = take_backup(job, err)) != OVNHA_OK) {
            break;
        }
        result = send_changes(job, err);
        if (result != OVNHA_ERR_CONFLICT || round == ROUNDS_MAX) {
            break;
        }
        (void)poll(NULL, 0, job->status.state == OVNHA_SYNC_ACTIVE ? 0 : RETRY_MS);
        result = plan(job, err);
    }
    return result;
}

static int fail(const struct job *job, const struct ovnha_undo_report *report,
                const struct ovnha_err *err)
{
    if (job->cli->json) {
        ovnha_undo_print_json(report, job->is_outcome_unknown ? "not known" : "not done",
                              err->text);
    }
    if (job->is_outcome_unknown) {
        fprintf(stderr, "ovnha: the outcome is unknown: %s; it is safe to run:\n",
                err->text);
        ovnha_undo_print_command(stderr, report);
    } else {
        fprintf(stderr, "ovnha: not done: %s\n", err->text);
    }
    return EXIT_CRITICAL;
}

static int run(struct job *job)
{
    const struct ovnha_cli *cli = job->cli;
    const struct ovnha_undo_report report = {.cli = cli,
                                             .resource = job->site.view.resource,
                                             .request = &job->request,
                                             .undo = &job->undo,
                                             .backup = job->backup};
    struct ovnha_err err;
    enum ovnha_result result = prepare(job, &err);

    result = result ? result : plan(job, &err);
    result = result || !cli->yes ? result : apply(job, &err);
    ovnha_activity_hide();
    if (result != OVNHA_OK) {
        return fail(job, &report, &err);
    }
    if (cli->json) {
        ovnha_undo_print_json(&report, cli->yes ? "done" : "preview", NULL);
    } else {
        ovnha_undo_print_text(&report);
    }
    if (fflush(stdout) != 0 || ferror(stdout) ||
        ovnha_salvage_status(job->undo.changes, NULL) != OVNHA_OK) {
        fprintf(stderr, "ovnha: the output is incomplete\n");
        return EXIT_WARNING;
    }
    return cli->yes && (ovnha_salvage_summary(job->undo.changes)->skipped > 0 ||
                        ovnha_undo_count_unplaced(&report) > 0)
               ? EXIT_WARNING
               : EXIT_OK;
}

int ovnha_cli_undo(const struct ovnha_cli *cli)
{
    static struct job job;
    int code = EXIT_UNKNOWN;

    job.cli = cli;
    job.request = (struct ovnha_undo_request){.ids = cli->operand,
                                              .n_ids = cli->n_operands,
                                              .tables = cli->table,
                                              .actions = cli->action,
                                              .force = cli->force};
    if (read_window(cli, &job.request)) {
        ovnha_activity_begin(cli);
        umask(077);
        code = ovnha_cli_look(cli, &job.site) ? run(&job) : EXIT_UNKNOWN;
    }
    ovnha_undo_free(&job.undo);
    return code;
}
