/* SPDX-License-Identifier: Apache-2.0 */
/* ovnha salvage NAME: prints or applies the lost changes of a preserved database. */
#include "salvage_show.h"

#include <errno.h>
#include <poll.h>
#include <string.h>

#include "active_writer.h"
#include "cli/base/container.h"
#include "cli/base/progress.h"
#include "libovnha/copies/salvage_plan.h"
#include "libovnha/base/patience.h"

/* After a concurrent change, or while the local replica lags, compare again. */
#define ROUNDS_MAX 5
#define RETRY_MS   1000

struct job {
    const struct ovnha_cli *cli;
    const char *resource;
    struct ovnha_salvage_request request;
    const struct ovnha_aside_place *place;
    struct ovnha_sync_status status; /* of the local server */
    struct salvage *plan;
};

static enum ovnha_result compare(struct job *job, struct ovnha_err *err)
{
    ovnha_salvage_free(job->plan);
    job->plan = NULL;
    if (!job->place) {
        return ovnha_fail(err, OVNHA_ERR_MISSING, "this node has no database '%s'",
                          job->request.entry->mark.db);
    }
    if (!job->request.entry->copied) {
        return ovnha_fail(err, OVNHA_ERR_REFUSED,
                          "the file is not copied yet from the database directory: retry "
                          "once this node replicates from an active server");
    }
    ovnha_activity_step("Comparing %s with the current database",
                        job->request.entry->name);
    enum ovnha_result result = ovnha_active_writer_check(job->place, &job->status, err);

    job->request.deadline = OVNHA_NO_DEADLINE;
    return result ? result : ovnha_salvage_plan(&job->request, &job->plan, err);
}

static enum ovnha_result compare_again(struct job *job, struct ovnha_err *err)
{
    (void)poll(NULL, 0, RETRY_MS);
    return compare(job, err);
}

/* Restored rows keep their UUIDs, so they would make their records look replicated. */
static void remember(const struct job *job)
{
    struct ovnha_err err;

    if (!job->request.is_backup && ovnha_salvage_summary(job->plan)->inserts > 0 &&
        ovnha_salvage_remember(job->plan, &err) != OVNHA_OK) {
        ovnha_activity_hide();
        fprintf(stderr, "ovnha: warning: %s\n", err.text);
    }
}

static enum ovnha_result send_changes(struct job *job, struct ovnha_err *err)
{
    char comment[OVNHA_ASIDE_NAME_SIZE + 16];

    snprintf(comment, sizeof comment, "ovnha salvage %s", job->request.entry->name);
    return ovnha_active_writer_apply(job->resource, job->place, &job->status, job->plan,
                                     comment, err);
}

static void note_applied(const struct job *job)
{
    struct ovnha_err err;

    if (ovnha_salvage_note_applied(job->plan, &err) != OVNHA_OK) {
        ovnha_activity_hide();
        fprintf(stderr,
                "ovnha: warning: %s; the changes were applied but not recorded as "
                "applied, so running 'ovnha salvage' again may overwrite newer edits to "
                "the same rows\n",
                err.text);
    }
}

/* The local replica may not have received yet what the previous run applied. */
static bool may_lag(const struct job *job)
{
    return job->status.state != OVNHA_SYNC_ACTIVE && !job->cli->force &&
           ovnha_salvage_summary(job->plan)->applied_before > 0;
}

static enum ovnha_result apply(struct job *job, struct ovnha_err *err)
{
    for (int round = 1; round < ROUNDS_MAX && may_lag(job); round++) {
        const enum ovnha_result result = compare_again(job, err);

        if (result != OVNHA_OK) {
            return result;
        }
    }
    for (int round = 1; ovnha_salvage_summary(job->plan)->to_apply > 0; round++) {
        remember(job);
        enum ovnha_result result = send_changes(job, err);

        if (result == OVNHA_OK && !job->request.is_backup) {
            note_applied(job);
        }
        if (result != OVNHA_ERR_CONFLICT || round == ROUNDS_MAX) {
            return result;
        }
        result = compare_again(job, err);
        if (result != OVNHA_OK) {
            return result;
        }
    }
    return OVNHA_OK;
}

/*
 * Output.
 */

/* Steals the reference to `more`, which may be NULL. */
static void print_json(const struct job *job, json_t *more)
{
    json_auto_t *head = ovnha_cli_json_begin(OVNHA_SCHEMA_SALVAGE);

    json_object_set_new(head, "resource", json_string(job->resource));
    json_object_set_new(head, "name", json_string(job->request.entry->name));
    json_object_set_new(head, "in_doubt",
                        json_boolean(ovnha_salvage_summary(job->plan)->in_doubt));
    json_object_set_new(
        head, "unacknowledged",
        json_boolean(ovnha_salvage_summary(job->plan)->is_unacknowledged));
    json_object_update(head, more);
    ovnha_salvage_print_json(job->plan, head, stdout);
    json_decref(more);
}

static void print_doubts(const struct ovnha_salvage_summary *summary, const char *prefix)
{
    if (!summary->base_known) {
        printf("%sThe file was compacted or resynced, so the point of divergence is "
               "unknown.\n",
               prefix);
    }
    if (summary->in_doubt && summary->to_apply + summary->skipped > 0) {
        printf("%sIn doubt: the active node may have had these changes.\n", prefix);
    }
    if (summary->to_apply > 0) {
        printf(
            "%sCheck that none of these changes was undone on purpose after the failover.\n",
            prefix);
    }
    if (summary->undecided > 0) {
        printf("%sRows or values that exist only on the active node: %zu. They are left\n"
               "%sunchanged, but a lost deletion among them cannot be ruled out.\n",
               prefix, summary->undecided, prefix);
    }
}

static const char *describe_changes(const struct ovnha_salvage_summary *summary)
{
    if (summary->is_unacknowledged) {
        return "unacknowledged";
    }
    return summary->in_doubt ? "possibly lost" : "lost";
}

static void print_summary(const struct job *job, const char *prefix)
{
    const struct ovnha_salvage_summary *summary = ovnha_salvage_summary(job->plan);

    printf("%s%s: %s inserts: %zu, updates: %zu, deletions: %zu; conflicts: %zu\n",
           prefix, job->request.entry->name, describe_changes(summary), summary->inserts,
           summary->updates, summary->deletions, summary->conflicts);
    if (ovnha_database_find(job->place->db)->client_tables[0] && !job->cli->all) {
        printf("%sTables that OVN daemons maintain are omitted; --all includes them.\n",
               prefix);
    }
    if (job->request.is_backup) {
        printf("%sEvery row that was deleted since the backup counts as lost. Newer rows "
               "stay.\n",
               prefix);
    } else {
        print_doubts(summary, prefix);
    }
    if (summary->skipped > 0 && !job->cli->force) {
        printf("%sConflicts are skipped; --force applies those that can be applied.\n",
               prefix);
    }
}

/* Returns NULL if the local server's references must do. */
static json_t *find_dangling(const struct job *job)
{
    json_t *dangling = NULL;
    struct ovnha_err err;

    if (job->status.state != OVNHA_SYNC_ACTIVE &&
        ovnha_salvage_summary(job->plan)->to_apply > 0 &&
        ovnha_active_writer_find_dangling(job->resource, job->place, &job->status,
                                          ovnha_salvage_schema(job->plan), &dangling,
                                          &err) != OVNHA_OK) {
        printf(
            "# The active server could not be checked for dangling references, which\n"
            "# crash it if their row returns. Prefer 'ovnha salvage --apply' there.\n");
    }
    return dangling;
}

static void print_script(const struct job *job)
{
    print_summary(job, "# ");
    printf("# Review the commands, then run them with 'sh -e'.\n");
    if (ovnha_cli_container_at(job->place->control)) {
        printf("# They need the programs and sockets of the active node's container:\n"
               "#     podman exec -i CONTAINER sh -e <FILE\n");
    }
    json_auto_t *dangling = find_dangling(job);

    ovnha_salvage_print_script(job->plan, dangling, stdout);
}

static void print_preview(const struct job *job)
{
    const struct ovnha_salvage_summary *summary = ovnha_salvage_summary(job->plan);

    print_summary(job, "");
    ovnha_salvage_print_preview(job->plan, stdout);
    if (summary->to_apply == 0) {
        printf("Nothing to apply; changes skipped: %zu.\n", summary->skipped);
    } else if (job->cli->yes) {
        printf("Changes applied: %zu, skipped: %zu.\n", summary->to_apply,
               summary->skipped);
    } else {
        printf("This is a preview. Changes to apply with --yes: %zu, skipped: %zu.\n",
               summary->to_apply, summary->skipped);
    }
}

static int fail(const struct job *job, const struct ovnha_err *err, const char *next)
{
    const struct ovnha_aside_entry *entry = job->request.entry;

    if (strstr(err->text, entry->path)) {
        fprintf(stderr, "ovnha: %s%s\n", err->text, next);
    } else {
        fprintf(stderr, "ovnha: %s: %s%s\n", entry->name, err->text, next);
    }
    return EXIT_CRITICAL;
}

static int run_apply(struct job *job)
{
    struct ovnha_err err;
    const enum ovnha_result result = job->cli->yes ? apply(job, &err) : OVNHA_OK;
    const bool unknown = result == OVNHA_ERR_TIMEOUT || result == OVNHA_ERR_LOST;

    ovnha_activity_hide();
    if (result != OVNHA_OK) {
        if (job->cli->json && job->plan) {
            print_json(job, json_pack("{s:s,s:i,s:s}", "result",
                                      unknown ? "not known" : "not done", "applied", 0,
                                      "error", err.text));
        }
        return fail(
            job, &err,
            unknown ? "; the outcome is unknown, and it is safe to run this command again"
                    : "; nothing was changed");
    }
    const struct ovnha_salvage_summary *summary = ovnha_salvage_summary(job->plan);

    if (job->cli->json) {
        print_json(job, json_pack("{s:s,s:I}", "result",
                                  job->cli->yes ? "done" : "preview", "applied",
                                  (json_int_t)(job->cli->yes ? summary->to_apply : 0)));
    } else {
        print_preview(job);
    }
    return job->cli->yes && summary->skipped > 0 ? EXIT_WARNING : EXIT_OK;
}

static int run(struct job *job)
{
    struct ovnha_err err;
    int code = EXIT_OK;
    const enum ovnha_result result = compare(job, &err);

    ovnha_activity_hide();
    if (result != OVNHA_OK) {
        return fail(job, &err, "");
    }
    if (job->cli->apply) {
        code = run_apply(job);
    } else if (job->cli->json) {
        print_json(job, NULL);
    } else {
        remember(job);
        print_script(job);
    }
    if (fflush(stdout) != 0 || ferror(stdout)) {
        (void)ovnha_fail_errno(&err, errno, "cannot write to standard output");
        return fail(job, &err, "");
    }
    return code == EXIT_CRITICAL || ovnha_salvage_status(job->plan, &err) == OVNHA_OK
               ? code
               : fail(job, &err, "; the output is incomplete");
}

int ovnha_cli_salvage_show(const struct ovnha_cli *cli, const char *resource,
                           const struct ovnha_aside_store *store,
                           const struct ovnha_aside_entry *entry, bool is_backup)
{
    struct job job = {.cli = cli,
                      .resource = resource,
                      .request = {.store = store,
                                  .entry = entry,
                                  .all = cli->all,
                                  .apply = cli->apply,
                                  .force = cli->force,
                                  .confirmed = cli->yes,
                                  .is_backup = is_backup},
                      .place = ovnha_aside_store_place(store, entry->mark.db)};
    const int code = run(&job);

    ovnha_salvage_free(job.plan);
    return code;
}
