/* SPDX-License-Identifier: Apache-2.0 */
/* ovnha restore: replace what the databases hold by a backup.
 *
 * One transaction a database, on the active, with everybody connected; the replicas get
 * it as they get everything.  Then the helper starts a new generation.  Broken off
 * anywhere, each database has its old content or its new one, on every copy in sync, and
 * doing it again comes to the same end. */

#include "cli/base/common.h"

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include <ovnha/deadline.h>
#include <ovnha/text.h>

#include "agent/host/checks/database_check.h"
#include "cli/base/container.h"
#include "cli/base/program.h"
#include "cli/base/progress.h"
#include "cli/base/stamp.h"
#include "backup_source.h"
#include "restore_convert.h"
#include "restore_file.h"
#include "restore_listeners.h"
#include "restore_progress.h"
#include "restore_transaction.h"
#include "saved.h"
#include "scratch.h"
#include "libovnha/base/json_member.h"
#include "libovnha/ovsdb/db_log.h"
#include "libovnha/base/patience.h"
#include "libovnha/base/shell_word.h"

#define RENEWALS_MAX  5
#define RENEW_WAIT_MS 1000

struct part {
    const struct ovnha_cli_server *server;
    char file[OVNHA_CLI_PATH_SIZE];       /* as it was given */
    char standalone[OVNHA_CLI_PATH_SIZE]; /* it, or what was made of a RAFT member's */
    char for_tool[OVNHA_CLI_PATH_SIZE];   /* the same content, for ovsdb-tool */
    bool has_other_schema;
    struct ovnha_cli_scratch scratch;
    struct ovnha_row_store *saved;
};

struct job {
    bool may_convert;
    struct ovnha_cli_site site;
    struct ovnha_backup_source found;
    const char *source; /* its path */
    json_t *manifest; /* NULL: a single file */
    char before[OVNHA_CLI_PATH_SIZE];
    struct ovnha_restore_progress progress;
    size_t n_parts;
    struct part part[OVNHA_DB_MAX];
};

/*
 * What is restored, and whether it can be.
 */

static enum ovnha_result ask_tool(const struct job *job, const char *question,
                                  const char *first, const char *second, char **answer,
                                  struct ovnha_err *err)
{
    const char *const argv[] = {"ovsdb-tool", question, first, second, NULL};

    return ovnha_cli_capture(job->site.container, argv, answer, err);
}

static enum ovnha_result open_scratch(const struct job *job, struct part *part,
                                      struct ovnha_err *err)
{
    return ovnha_cli_scratch_open(&part->scratch, job->site.container,
                                  job->site.view.resource, "restore", err);
}

/* In a bundle, ovsdb-tool sees only the container's files. */
static enum ovnha_result make_visible(const struct job *job, struct part *part,
                                      struct ovnha_err *err)
{
    memcpy(part->standalone, part->file, sizeof part->file);
    memcpy(part->for_tool, part->file, sizeof part->file);
    if (ovnha_cli_container_shares(job->site.container, part->file)) {
        return OVNHA_OK;
    }
    const enum ovnha_result result = open_scratch(job, part, err);

    if (result != OVNHA_OK) {
        return result;
    }
    ovnha_cli_scratch_path(&part->scratch, "copy.db", part->for_tool);
    return ovnha_cli_scratch_copy(&part->scratch, part->file, "copy.db", err);
}

/* Until unload(), beside what else is temporary.  A leader that is lost may have writes
 * that nobody else has, and that the others drop.  They stay in its file when it is back,
 * and ovsdb-tool would take them for data. */
static enum ovnha_result make_standalone(const struct job *job, struct part *part,
                                         struct ovnha_err *err)
{
    char clustered[OVNHA_CLI_PATH_SIZE];
    struct ovnha_err not_said; /* it refuses a cluster without writes, too */
    char *output = NULL;

    memcpy(clustered, part->for_tool, sizeof clustered);
    const bool dropped =
        ask_tool(job, "check-cluster", clustered, NULL, &output, &not_said) == OVNHA_OK &&
        strstr(output, " truncates log ");

    free(output);
    if (dropped) {
        return ovnha_fail(
            err, OVNHA_ERR_REFUSED,
            "%s contains writes that its Raft cluster discarded, and a restore would "
            "apply them: use another member's file, or compact this file first "
            "(ovs-appctl -t /run/ovn/ovnnb_db.ctl ovsdb-server/compact)",
            part->file);
    }
    enum ovnha_result result = open_scratch(job, part, err);

    if (result == OVNHA_OK) {
        ovnha_cli_scratch_path(&part->scratch, "standalone.db", part->for_tool);
        result = ask_tool(job, "cluster-to-standalone", part->for_tool, clustered,
                          &output, err);
        free(output);
    }
    return result == OVNHA_OK ? ovnha_cli_scratch_hold(&part->scratch, "standalone.db",
                                                       part->standalone, err)
                              : result;
}

/* Makes part->standalone an intact standalone file, and sets part->for_tool. */
static enum ovnha_result prepare_file(const struct job *job, struct part *part,
                                      struct ovnha_err *err)
{
    const bool is_clustered = ovnha_db_log_is_clustered(part->file);
    enum ovnha_result result =
        is_clustered ? OVNHA_OK : ovnha_cli_restore_file_check(part->file, err);

    if (result == OVNHA_OK) {
        result = make_visible(job, part, err);
    }
    if (result == OVNHA_OK && is_clustered) {
        result = make_standalone(job, part, err);
        result = result ? result : ovnha_cli_restore_file_check(part->standalone, err);
    }
    return result;
}

/* The database that the file is of, among those of the resource. */
static enum ovnha_result find_server(struct job *job, struct part *part,
                                     struct ovnha_err *err)
{
    char *name = NULL;
    enum ovnha_result result =
        ask_tool(job, "db-name", part->for_tool, NULL, &name, err);

    part->server = result == OVNHA_OK ? ovnha_cli_site_server(&job->site, name) : NULL;
    if (result == OVNHA_OK && !part->server) {
        result =
            ovnha_fail(err, OVNHA_ERR_INVALID,
                       "%s contains the database %s, which resource %s does not manage",
                       part->file, name, job->site.view.resource);
    }
    free(name);
    return result;
}

/* A conversion can drop data, so it requires --convert. */
static enum ovnha_result check_schema(const struct job *job, struct part *part,
                                      json_t *of_server, struct ovnha_err *err)
{
    const char *present = ovnha_json_string_or_empty(of_server, "cksum");
    char *saved = NULL;
    enum ovnha_result result =
        ask_tool(job, "db-cksum", part->for_tool, NULL, &saved, err);

    part->has_other_schema = result == OVNHA_OK && strcmp(saved, present) != 0;
    if (part->has_other_schema && !job->may_convert) {
        result = ovnha_fail(
            err, OVNHA_ERR_REFUSED,
            "%s needs conversion: its schema cksum is '%s' and the server's is '%s'; "
            "to preview the restore of a converted copy: ovnha restore --convert %s",
            part->file, saved, present, OVNHA_SHELL(job->source));
    }
    free(saved);
    return result;
}

static enum ovnha_result add_part(struct job *job, const char *directory,
                                  const char *file, struct ovnha_err *err)
{
    if (job->n_parts == OVNHA_DB_MAX) {
        return ovnha_fail(err, OVNHA_ERR_INVALID, "%s: too many databases", job->source);
    }
    struct part *part = &job->part[job->n_parts++];

    if (snprintf(part->file, sizeof part->file, "%s%s%s", directory,
                 directory[0] ? "/" : "", file) >= (int)sizeof part->file) {
        return ovnha_fail(err, OVNHA_ERR_INVALID, "the path is too long: %s", directory);
    }
    ovnha_activity_step("Checking %s", file);
    enum ovnha_result result = prepare_file(job, part, err);
    json_t *schema = NULL;

    if (result == OVNHA_OK) {
        result = find_server(job, part, err);
    }
    if (result == OVNHA_OK) {
        result = ovnha_cli_read_schema(part->server, &schema, err);
    }
    if (result == OVNHA_OK) {
        result = check_schema(job, part, schema, err);
    }
    if (result == OVNHA_OK) {
        result = open_scratch(job, part, err);
    }
    if (result == OVNHA_OK) {
        ovnha_activity_step("Loading %s", file);
        result = part->has_other_schema
                     ? ovnha_cli_restore_convert(part->standalone, job->site.container,
                                                 &part->scratch, schema, &part->saved, err)
                     : ovnha_cli_restore_file_load(part->standalone, job->site.container,
                                                   &part->scratch, schema, &part->saved,
                                                   OVNHA_NO_DEADLINE, err);
    }
    json_decref(schema);
    return result;
}

static enum ovnha_result load(struct job *job, const char *given, struct ovnha_err *err)
{
    json_t *entry;
    size_t i;

    if (ovnha_backup_source_find(given, "restore", &job->found, err) != OVNHA_OK) {
        return OVNHA_ERR_INVALID;
    }
    job->source = job->found.path;
    if (!job->found.is_directory) {
        return add_part(job, "", job->source, err);
    }
    enum ovnha_result result = ovnha_cli_saved_read(job->source, &job->manifest, err);

    json_array_foreach(json_object_get(job->manifest, "databases"), i, entry)
    {
        if (result == OVNHA_OK) {
            result = add_part(job, job->source,
                              json_string_value(json_object_get(entry, "file")), err);
        }
    }
    return result;
}

static void unload(struct job *job)
{
    for (size_t i = 0; i < job->n_parts; i++) {
        ovnha_row_store_free(job->part[i].saved);
        ovnha_cli_scratch_close(&job->part[i].scratch);
    }
    json_decref(job->manifest);
    ovnha_restore_progress_free(&job->progress);
}

/*
 * What it will change.
 */

static void show_age(const struct job *job)
{
    if (job->manifest) {
        const time_t taken =
            (time_t)json_integer_value(json_object_get(job->manifest, "taken"));
        const double hours = difftime(time(NULL), taken) / 3600;
        char when[OVNHA_STAMP_SIZE];

        ovnha_stamp_utc((int64_t)taken * 1000, when);
        printf("backup       %s of resource %s, taken %s (%.1f hours ago), generation "
               "number %lld\n",
               job->source, json_string_value(json_object_get(job->manifest, "resource")),
               when, hours,
               (long long)json_integer_value(json_object_get(job->manifest, "counter")));
    } else {
        printf("file         %s, age unknown (no manifest)\n",
               job->source);
    }
    printf("current      generation number %llu\n",
           (unsigned long long)job->site.view.cluster.record.generation.counter);
}

/* The counts of now stand in the manifest of what was just saved. */
static void show_rows(const struct part *part, json_t *before)
{
    json_t *tables = json_object_get(ovnha_row_store_schema(part->saved), "tables");
    json_t *now = NULL, *definition, *entry;
    const char *table;
    size_t i, n_changed = 0;

    json_array_foreach(json_object_get(before, "databases"), i, entry)
    {
        if (strcmp(json_string_value(json_object_get(entry, "name")),
                   part->server->database->name) == 0) {
            now = json_object_get(entry, "rows");
        }
    }
    json_object_foreach(tables, table, definition)
    {
        const long long n = json_integer_value(json_object_get(now, table));
        const long long then = (long long)ovnha_row_store_count(part->saved, table);

        if (n == then) {
            continue;
        }
        if (n_changed++ == 0) {
            printf("%s, tables whose row count changes (current -> restored):\n",
                   part->server->database->schema);
        }
        printf("    %-32s %lld -> %lld\n", table, n, then);
    }
    if (n_changed == 0) {
        printf("%s, no row count changes (values may still differ)\n",
               part->server->database->schema);
    }
}

static enum ovnha_result save_present(struct job *job, struct ovnha_err *err)
{
    json_t *manifest = NULL;
    enum ovnha_result result =
        ovnha_cli_save(&job->site, "before-restore-", job->before, err);

    if (result == OVNHA_OK) {
        result = ovnha_cli_saved_read(job->before, &manifest, err);
    }
    if (result == OVNHA_OK) {
        ovnha_activity_hide();
        show_age(job);
    }
    for (size_t i = 0; i < job->n_parts && result == OVNHA_OK; i++) {
        const struct part *part = &job->part[i];

        result = ovnha_restore_keep_listeners(&job->site, part->server, part->saved, err);
        if (result == OVNHA_OK) {
            show_rows(part, manifest);
        }
        ovnha_restore_progress_add(&job->progress, part->server);
    }
    if (result == OVNHA_OK) {
        printf("saved        the current databases to %s\n", job->before);
        result = ovnha_restore_progress_begin(&job->progress, &job->site, job->source,
                                              job->before, err);
    }
    json_decref(manifest);
    return result;
}

/* A replica that joins or leaves between the two makes the record another one. */
static enum ovnha_result renew(const struct job *job, struct ovnha_err *err)
{
    enum ovnha_result result = OVNHA_ERR_CONFLICT;

    for (int i = 0; i < RENEWALS_MAX && result != OVNHA_OK; i++) {
        char *reply = NULL;

        poll(NULL, 0, i > 0 ? RENEW_WAIT_MS : 0);
        result = ovnha_cli_await_servers(job->site.view.resource, NULL, err);
        if (result != OVNHA_OK) {
            break;
        }
        ovnha_activity_step("Starting a new generation");
        result = ovnha_cli_ask(job->site.view.resource, "ovnha/renew", &reply, err);
        free(reply);
        reply = NULL;
        if (result == OVNHA_OK) {
            result =
                ovnha_cli_ask(job->site.view.resource, "ovnha/renew-open", &reply, err);
        }
        free(reply);
    }
    ovnha_activity_hide();
    return result;
}

static enum ovnha_result carry_out(struct job *job, struct ovnha_err *err)
{
    enum ovnha_result result = OVNHA_OK;
    char *reply = NULL;

    /* Only for the history, so a failure does not matter. */
    (void)!ovnha_cli_ask(job->site.view.resource, "ovnha/note-restore", &reply, err);
    free(reply);
    for (size_t i = 0; i < job->n_parts && result == OVNHA_OK; i++) {
        const struct part *part = &job->part[i];

        ovnha_activity_step("Restoring %s (%zu of %zu)", part->server->database->schema,
                            i + 1, job->n_parts);
        result = ovnha_restore_transact(&job->progress, part->server, part->saved, err);
    }
    result = result ? result : renew(job, err);
    return result ? result : ovnha_restore_progress_end(&job->progress, err);
}

static size_t count_in_sync(const struct ovnha_overview *view)
{
    size_t n = 0;

    for (size_t i = 0; i < view->n_nodes; i++) {
        n += ovnha_repl_is_current(&view->cluster.record, view->node[i].name);
    }
    return n;
}

/* The replicas need a moment to join the new generation, and the status would alarm. */
static void await_replicas(const struct ovnha_cli *cli, const struct job *job)
{
    static struct ovnha_cli_site now;

    for (int i = 0; i < RENEWALS_MAX && ovnha_cli_look(cli, &now) &&
                    count_in_sync(&now.view) < count_in_sync(&job->site.view);
         i++) {
        poll(NULL, 0, RENEW_WAIT_MS);
    }
}

static int confirm_and_carry_out(const struct ovnha_cli *cli, struct job *job)
{
    struct ovnha_err err;

    if (!cli->yes) {
        ovnha_restore_print_preview(&job->progress, cli->convert);
        return EXIT_WARNING;
    }
    if (carry_out(job, &err) != OVNHA_OK) {
        ovnha_restore_print_failure(&job->progress, &err);
        return EXIT_CRITICAL;
    }
    await_replicas(cli, job);
    ovnha_restore_print_success(&job->progress);
    (void)ovnha_cli_status(cli);
    return EXIT_OK;
}

int ovnha_cli_restore(const struct ovnha_cli *cli)
{
    static struct job job;
    const struct ovnha_overview *view = &job.site.view;
    struct ovnha_err err;
    int code = EXIT_CRITICAL;

    ovnha_activity_begin(cli);
    if (!ovnha_cli_look(cli, &job.site)) {
        return EXIT_UNKNOWN;
    }
    job.may_convert = cli->convert;
    umask(077);
    if (!view->serving) {
        fprintf(stderr,
                "ovnha: not done: %s is not serving clients; run the restore on %s, "
                "with a copy of the backup\n",
                view->self,
                view->cluster.record.active[0] ? view->cluster.record.active
                                               : "the active node");
    } else if (ovnha_restore_take_over(&job.site, &err) != OVNHA_OK ||
               load(&job, cli->operand[0], &err) != OVNHA_OK ||
               save_present(&job, &err) != OVNHA_OK) {
        ovnha_activity_hide();
        fprintf(stderr, "ovnha: not done: %s\n", err.text);
    } else {
        code = confirm_and_carry_out(cli, &job);
    }
    unload(&job);
    return code;
}
