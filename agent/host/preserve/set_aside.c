/* SPDX-License-Identifier: Apache-2.0 */
/* Saves a copy that has rows of its own before it is overwritten. */
#include "set_aside.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include <ovnha/marks.h>
#include <ovnha/text.h>

#include "agent/base/log.h"
#include "agent/state/record_file.h"
#include "conversion_history.h"
#include "agent/host/database/ask.h"
#include "agent/host/database/database_file.h"
#include "agent/host/checks/server_check.h"
#include "libovnha/base/close.h"
#include "libovnha/base/patience.h"
#include "libovnha/copies/content.h"
#include "libovnha/copies/inheritance.h"
#include "libovnha/copies/kept_copy.h"
#include "libovnha/copies/preserved_list.h"
#include "libovnha/copies/salvage_plan.h"
#include "succession.h"
#include "previous_files.h"
#include "quarantine.h"

/* Of what is left of an operation: the least wait for a server that makes no progress.
 * A database that does not answer is doubted. */
#define LOOK_PERCENT 20

#define COMPARISON_SECONDS 120

static void name_places(const struct ovnha_context *context,
                        struct ovnha_aside_store *store)
{
    const struct ovnha_settings *settings = &context->params.settings;

    memset(store, 0, sizeof *store);
    ovnha_text_copy(store->directory, sizeof store->directory, context->paths.aside);
    store->n_places = settings->n_dbs;
    for (size_t i = 0; i < settings->n_dbs; i++) {
        struct ovnha_aside_place *place = &store->place[i];

        ovnha_text_copy(place->db, sizeof place->db, settings->db[i].database->name);
        ovnha_text_copy(place->file, sizeof place->file, context->paths.file[i]);
        ovnha_text_copy(place->socket, sizeof place->socket, context->paths.socket[i]);
        ovnha_text_copy(place->control, sizeof place->control, context->paths.control[i]);
    }
}

/*
 * Facts.
 */

/* NULL: without an answer. */
static json_t *ask(const struct ovnha_context *context, size_t i, json_t *operations)
{
    json_t *results;

    return ovnha_ask_server_patiently(
               context, i, operations, &results,
               ovnha_deadline_part(context->deadline, ovnha_now(), LOOK_PERCENT),
               NULL) == OVNHA_OK
               ? results
               : NULL;
}

static bool read_marks(const struct ovnha_context *context, size_t i,
                       char generation[OVNHA_UUID_SIZE],
                       char complete[OVNHA_COMPLETE_SIZE], char *barrier)
{
    const struct ovnha_settings *settings = &context->params.settings;
    const struct ovnha_database *database = settings->db[i].database;
    json_t *results = ask(context, i, ovnha_marks_query(database));
    struct ovnha_copy_marks marks = {.generation = ""};
    const bool ok = results && ovnha_marks_read(database, settings->resource, "", results,
                                                &marks, NULL) == OVNHA_OK;

    ovnha_marks_read_complete(database, settings->resource, results, complete);
    ovnha_text_copy(generation, OVNHA_UUID_SIZE, marks.generation);
    if (barrier) {
        ovnha_text_copy(barrier, OVNHA_UUID_SIZE, marks.barrier);
    }
    json_decref(results);
    return ok;
}

static bool all_have_generations(const struct ovnha_context *context)
{
    char generation[OVNHA_UUID_SIZE], complete[OVNHA_COMPLETE_SIZE];

    for (size_t i = 0; i < context->params.settings.n_dbs; i++) {
        if (!read_marks(context, i, generation, complete, NULL) || !generation[0]) {
            return false;
        }
    }
    return true;
}

/* It matters only for a database without a generation. */
enum ovnha_tristate ovnha_set_aside_populated(const struct ovnha_context *context)
{
    const struct ovnha_settings *settings = &context->params.settings;
    enum ovnha_tristate answer = OVNHA_UNKNOWN;

    if (all_have_generations(context)) {
        return OVNHA_UNKNOWN;
    }
    for (size_t i = 0; i < settings->n_dbs; i++) {
        json_t *query =
            ovnha_content_query_any(settings->db[i].database, context->paths.file[i]);
        json_t *results;
        char content[OVNHA_CONTENT_SIZE];
        bool populated;

        if (!query) {
            continue;
        }
        results = ask(context, i, query);
        if (!results ||
            ovnha_content_read(results, content, &populated, NULL) != OVNHA_OK) {
            json_decref(results);
            return OVNHA_UNKNOWN;
        }
        json_decref(results);
        answer = populated || answer == OVNHA_YES ? OVNHA_YES : OVNHA_NO;
    }
    return answer;
}

/* The replication state no longer tells once this node has voted for its successor. */
static bool is_opened_here(const struct ovnha_context *context, size_t i,
                           const struct ovnha_facts *facts, const char *generation)
{
    const struct ovnha_inheritance_request own = {
        .database = context->params.settings.db[i].database,
        .resource = context->params.settings.resource,
        .node = facts->self,
        .generation = generation};
    json_t *root = generation[0] && !own.database->client_tables[0]
                       ? ask(context, i, ovnha_marks_query(own.database))
                       : NULL;
    const bool is_author = ovnha_inheritance_is_author(&own, root);
    struct ovnha_repl_state record;

    json_decref(root);
    return is_author ||
           ovnha_record_file_read(context->paths.record, &record, NULL) != OVNHA_OK ||
           (strcmp(record.active, facts->self) == 0 &&
            strcmp(record.generation.uuid, generation) == 0);
}

/* Returns false if the server of database 'i' has nothing to keep. */
static bool make_mark(const struct ovnha_context *context, const struct ovnha_facts *facts,
                      const struct ovnha_aside_store *store, size_t i,
                      struct ovnha_aside_facts *aside, struct ovnha_aside_mark *mark)
{
    char complete[OVNHA_COMPLETE_SIZE];

    memset(mark, 0, sizeof *mark);
    read_marks(context, i, aside->generation, complete, NULL);
    aside->guarded = ovnha_facts_guarded(facts);
    aside->doubted = ovnha_aside_is_doubted(store, store->place[i].db);
    aside->opened_here = is_opened_here(context, i, facts, aside->generation);
    ovnha_text_copy(mark->db, sizeof mark->db, store->place[i].db);
    ovnha_text_copy(mark->generation, sizeof mark->generation, aside->generation);
    return ovnha_aside_is_needed(aside, &mark->kind);
}

enum ovnha_result ovnha_set_aside_mark(const struct ovnha_context *context,
                                       const struct ovnha_facts *facts,
                                       enum ovnha_tristate populated, size_t i,
                                       const char *source, struct ovnha_err *err)
{
    struct ovnha_aside_facts aside = {
        .populated = populated,
        .same_source = facts->memory.role == OVNHA_ROLE_BACKUP &&
                       strcmp(facts->memory.remote[i], source) == 0};
    struct ovnha_aside_store store;
    struct ovnha_aside_mark mark;

    ovnha_previous_files_pin(context, i);
    name_places(context, &store);
    return make_mark(context, facts, &store, i, &aside, &mark)
               ? ovnha_aside_take(&store, &store.place[i], &mark, err)
               : OVNHA_OK;
}

/* A mark is a hard link, which the detached file cannot have here, so it is copied. */
enum ovnha_result ovnha_set_aside_detached(const struct ovnha_context *context,
                                           const struct ovnha_facts *facts, size_t i,
                                           const char *file, struct ovnha_err *err)
{
    struct ovnha_aside_facts aside = {.populated = ovnha_database_file_has_data(file)};
    struct ovnha_aside_store store;
    struct ovnha_aside_mark mark;

    name_places(context, &store);
    if (!make_mark(context, facts, &store, i, &aside, &mark)) {
        return OVNHA_OK;
    }
    struct ovnha_aside_place copy = store.place[i];
    const struct ovnha_atomic_file target = {
        .path = copy.file, .durability = OVNHA_SYNC_NONE};
    const struct ovnha_kept_source source = {.fd = open(file, O_RDONLY | O_CLOEXEC),
                                             .size = (off_t)ovnha_database_file_size(file),
                                             .may_fill_disk = true};
    char kept[OVNHA_QUARANTINE_PATH_SIZE];

    snprintf(copy.file, sizeof copy.file, "%s.ovnha-detached", context->paths.file[i]);
    (void)mkdir(context->database_dir, 0755);
    const int errnum = source.fd >= 0 ? ovnha_kept_copy(&source, &target) : errno;
    enum ovnha_result result =
        errnum == 0 ? ovnha_aside_take(&store, &copy, &mark, err)
                    : ovnha_fail_errno(err, errnum, "cannot write %s", copy.file);

    if (result != OVNHA_OK) {
        result = ovnha_quarantine_add(context, i, errnum == 0 ? copy.file : file,
                                      OVNHA_QUARANTINE_REPLACED, true, kept, err);
    }
    ovnha_close(source.fd);
    unlink(copy.file);
    return result;
}

/*
 * Doubts.
 */

enum ovnha_result ovnha_set_aside_doubt(const struct ovnha_context *context, size_t i,
                                        struct ovnha_err *err)
{
    struct ovnha_aside_store store;

    name_places(context, &store);
    return ovnha_aside_doubt(&store, store.place[i].db, err);
}

void ovnha_set_aside_trust(const struct ovnha_context *context, size_t i)
{
    struct ovnha_aside_store store;
    struct ovnha_err err;

    name_places(context, &store);
    if (ovnha_aside_trust(&store, store.place[i].db, &err) != OVNHA_OK) {
        ovnha_log(LOG_WARNING, "%s", err.text);
    }
}

/*
 * Afterwards.
 */

static bool is_unsettled(const struct ovnha_aside_entry *entry)
{
    return !entry->copied || entry->rows == OVNHA_ASIDE_NOT_COMPARED;
}

/* The comparison usually finds nothing, so it gets some time before a warning. */
static bool is_being_compared(const struct ovnha_aside_entry *entry)
{
    struct stat status;

    return entry->rows == OVNHA_ASIDE_NOT_COMPARED && stat(entry->path, &status) == 0 &&
           llabs((long long)(time(NULL) - status.st_mtime)) < COMPARISON_SECONDS;
}

static bool awaits_salvage(const struct ovnha_aside_entry *entry)
{
    return entry->copied && !entry->salvaged && !is_being_compared(entry);
}

static size_t count(const struct ovnha_context *context,
                    bool (*is_meant)(const struct ovnha_aside_entry *entry),
                    size_t *in_doubt)
{
    struct ovnha_preserved_list list = {0};
    struct ovnha_aside_store store;
    size_t n = 0;

    name_places(context, &store);
    if (ovnha_preserved_read(&store, &list, NULL) == OVNHA_OK) {
        for (size_t i = 0; i < list.n; i++) {
            const bool counts = is_meant(&list.entry[i]);

            n += counts;
            if (counts && in_doubt) {
                *in_doubt += ovnha_salvage_is_in_doubt(&store, &list.entry[i]);
            }
        }
    }
    free(list.entry);
    return n;
}

bool ovnha_set_aside_has_unsettled(const struct ovnha_context *context)
{
    return count(context, is_unsettled, NULL) > 0;
}

bool ovnha_set_aside_is_pending(const struct ovnha_context *context)
{
    return ovnha_set_aside_has_unsettled(context) ||
           ovnha_previous_files_are_pending(context);
}

size_t ovnha_set_aside_waiting(const struct ovnha_context *context, size_t *in_doubt)
{
    return count(context, awaits_salvage, in_doubt);
}

/* The new content is there: what a server says of its session is not enough while it
 * still loads, but then it does not answer either.  The content of one that is held
 * stays, and is marked itself before anything overwrites it: what it has is not lost.  It
 * may be held because marks fill the disk, so they have to be settled then. */
static bool has_new_content(const struct ovnha_context *context, size_t i)
{
    struct ovnha_server_facts server;

    ovnha_server_check(context, i, context->deadline, &server, NULL);
    return server.answered &&
           (server.sync.state == OVNHA_SYNC_ACTIVE ||
            (server.sync.state == OVNHA_SYNC_BACKUP &&
             (server.sync.link == OVNHA_LINK_REPLICATING ||
              strcmp(server.sync.source, context->params.settings.hold) == 0)));
}

/* Compares 'entry' with the running server, sets its number of rows with a lost change,
 * and saves these changes beside the file for "ovnha salvage".  A recent loss remains
 * OVNHA_ASIDE_NOT_COMPARED while the promoted node is still computing what it inherited.
 *
 * OVNHA_ERR_TIMEOUT, OVNHA_ERR_UNAVAILABLE and OVNHA_ERR_LOST mean that a later attempt
 * may succeed.  After any other error the file must be kept: it is damaged, or a lost
 * change can be neither found nor ruled out. */
static enum ovnha_result compare(const struct ovnha_database *database,
                                 const struct ovnha_aside_store *store,
                                 struct ovnha_aside_entry *entry, struct ovnha_err *err)
{
    const bool may_wait = is_being_compared(entry);
    const struct ovnha_salvage_request request = {
        .store = store, .entry = entry, .deadline = OVNHA_NO_DEADLINE};
    struct salvage *plan;
    enum ovnha_result result = ovnha_salvage_plan(&request, &plan, err);

    if (result != OVNHA_OK) {
        return result;
    }
    const struct ovnha_salvage_summary *summary = ovnha_salvage_summary(plan);
    const size_t n = summary->inserts + summary->updates + summary->deletions;

    if (n + summary->undecided > 0 && summary->is_provisional && may_wait) {
        ovnha_salvage_free(plan);
        return OVNHA_OK;
    }
    if (n + summary->undecided > 0 && ovnha_salvage_remember(plan, err)) {
        ovnha_log(LOG_WARNING, "%s", err->text);
    }
    /* Such a file needs no review, and is kept like one that has had it. */
    entry->salvaged |= summary->is_unacknowledged;
    if (n == 0 && summary->undecided > 0) {
        result = ovnha_fail(err, OVNHA_ERR_CONFLICT,
                            "the file was compacted or resynced, and %zu %s of %s, found "
                            "only on the active node, may be newer data or lost "
                            "deletions: see 'ovnha salvage'",
                            summary->undecided,
                            summary->undecided == 1 ? "row or value" : "rows or values",
                            database->schema);
    }
    ovnha_salvage_free(plan);
    entry->rows = (long)n;
    return result;
}

static enum ovnha_result keep_unacknowledged(const struct ovnha_aside_store *store,
                                             struct ovnha_aside_entry *entry,
                                             struct ovnha_err *err)
{
    ovnha_log(LOG_NOTICE, "%s: kept changes that were never acknowledged to a client",
              entry->path);
    return ovnha_aside_note(store, entry, err);
}

/* A copy without anything of its own goes; one that cannot be read may have something. */
static enum ovnha_result settle_copy(const struct ovnha_context *context, size_t i,
                                     const struct ovnha_aside_store *store,
                                     struct ovnha_aside_entry *entry,
                                     struct ovnha_err *err)
{
    const enum ovnha_result result =
        compare(context->params.settings.db[i].database, store, entry, err);

    if (result == OVNHA_ERR_TIMEOUT || result == OVNHA_ERR_UNAVAILABLE ||
        result == OVNHA_ERR_LOST) {
        return result; /* the server may come back */
    }
    if (result != OVNHA_OK) {
        entry->rows = OVNHA_ASIDE_INCOMPARABLE;
        if (ovnha_salvage_is_unacknowledged(store, entry)) {
            return keep_unacknowledged(store, entry, err);
        }
        ovnha_log(LOG_WARNING,
                  "%s: cannot compare with the current database, so this old file is "
                  "kept for review: %s",
                  entry->path, err->text);
        return ovnha_aside_note(store, entry, err);
    }
    if (entry->rows == OVNHA_ASIDE_NOT_COMPARED) {
        return OVNHA_OK;
    }
    if (entry->rows == 0) {
        ovnha_log(LOG_INFO, "%s: no changes were lost in the resync", entry->name);
        return ovnha_aside_drop(store, entry, err);
    }
    if (ovnha_salvage_is_unacknowledged(store, entry)) {
        return keep_unacknowledged(store, entry, err);
    }
    ovnha_log(LOG_WARNING,
              "%s: preserved %ld %s that a resync overwrote: see 'ovnha salvage'",
              entry->path, entry->rows, entry->rows == 1 ? "row" : "rows");
    return ovnha_aside_note(store, entry, err);
}

/* The marks were listed before the server was asked: all of them were taken before it
 * came to hold what it has now. */
static enum ovnha_result settle_database(const struct ovnha_context *context, size_t i,
                                         const struct ovnha_aside_store *store,
                                         struct ovnha_preserved_list *list,
                                         struct ovnha_err *err)
{
    char generation[OVNHA_UUID_SIZE], complete[OVNHA_COMPLETE_SIZE];
    char barrier[OVNHA_UUID_SIZE];
    enum ovnha_result result = OVNHA_OK;

    if (!has_new_content(context, i) ||
        !read_marks(context, i, generation, complete, barrier)) {
        return OVNHA_OK;
    }
    for (size_t n = 0; n < list->n && result == OVNHA_OK; n++) {
        struct ovnha_aside_entry *entry = &list->entry[n];

        if (strcmp(entry->mark.db, store->place[i].db) != 0) {
            continue;
        }
        if (!entry->copied && entry->mark.kind == OVNHA_ASIDE_ACTIVE &&
            ovnha_marks_complete_has(complete, entry->mark.generation) &&
            !ovnha_has_handed_over(context, entry, barrier)) {
            entry->mark.kind = OVNHA_ASIDE_DOUBTED;
        }
        if (!entry->copied &&
            ovnha_aside_is_contained(&entry->mark, generation, complete)) {
            ovnha_log(LOG_INFO,
                      "%s: the resync loaded all of the previous data, so no writes were "
                      "lost",
                      entry->name);
            result = ovnha_aside_drop(store, entry, err);
        } else if (!entry->copied) {
            result = ovnha_aside_copy(store, entry, err);
        }
        if (result == OVNHA_OK && entry->copied && is_unsettled(entry)) {
            ovnha_conversion_restore_history(context, i, entry->path);
            result = settle_copy(context, i, store, entry, err);
        }
    }
    return result;
}

/* Copies that somebody has salvaged are kept for second thoughts, the last ones. */
static void evict_salvaged(const struct ovnha_aside_store *store, const char *db,
                           const struct ovnha_preserved_list *list)
{
    size_t n = 0;

    for (size_t i = list->n; i-- > 0;) {
        const struct ovnha_aside_entry *entry = &list->entry[i];
        struct ovnha_err err;

        if (entry->salvaged && strcmp(entry->mark.db, db) == 0 &&
            ++n > OVNHA_ASIDE_SALVAGED_MAX &&
            ovnha_aside_drop(store, entry, &err) != OVNHA_OK) {
            ovnha_log(LOG_WARNING, "%s", err.text);
        }
    }
}

enum ovnha_result ovnha_set_aside_settle(const struct ovnha_context *context,
                                         struct ovnha_err *err)
{
    struct ovnha_preserved_list list = {0};
    struct ovnha_aside_store store;
    enum ovnha_result result = OVNHA_OK;
    char path[OVNHA_ASIDE_PATH_SIZE + 8];

    ovnha_previous_files_update(context);
    name_places(context, &store);
    snprintf(path, sizeof path, "%s/lock", store.directory);
    const int fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);

    /* One at a time; whoever comes second has nothing to do. */
    if (fd >= 0 && flock(fd, LOCK_EX | LOCK_NB) == 0) {
        result = ovnha_preserved_read(&store, &list, err);
        for (size_t i = 0; i < store.n_places && result == OVNHA_OK; i++) {
            evict_salvaged(&store, store.place[i].db, &list);
            result = settle_database(context, i, &store, &list, err);
        }
    }
    ovnha_close(fd);
    free(list.entry);
    return result;
}
