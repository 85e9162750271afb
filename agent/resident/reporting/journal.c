/* SPDX-License-Identifier: Apache-2.0 */
/* Collects events, and has a child process write them and the role history. */
#include "journal_state.h"

#include <stdlib.h>
#include <sys/statvfs.h>

#include <qb/qblog.h>

#include <ovnha/text.h>

#include "agent/resident/sync.h"
#include "libovnha/base/wall_clock.h"

/* After an event, the disk is left to the replication state for this long. */
#define QUIET_MS 1000

/* An attempt that lasts longer has probably been abandoned. */
#define ATTEMPT_MS 10000

#define RETRY_MAX_MS 64000

/* Less free space may be the reserve that the replication state has just released. */
#define MIN_FREE_BYTES (2048 * 1024ULL)

/* At its exit, the daemon waits this long for a write that is under way. */
#define LAST_WRITE_MS 500

/*
 * Collecting.
 */

static void schedule_write(struct journal_writer *writer)
{
    if (!writer->unwritten_since) {
        writer->unwritten_since = ovnha_now();
        writer->write_at = ovnha_deadline_after(ovnha_now(), QUIET_MS);
    }
}

void ovnha_journal_take(struct resident_journal *journal, json_t *event)
{
    const size_t before = journal->events.n;

    (void)ovnha_journal_add(&journal->events, event);
    if (journal->events.n > before) {
        schedule_write(&journal->writer);
    }
    ovnha_journal_trim(&journal->events);
}

void ovnha_journal_note(struct resident *r, struct ovnha_event event)
{
    struct resident_journal *journal = r->reporting->journal;

    if (!journal) {
        return;
    }
    const struct ovnha_journal *events = &journal->events;

    event.number = events->n ? events->entry[events->n - 1].number + 1 : 1;
    event.at = event.at ? event.at : ovnha_wall_clock_ms();
    event.node = ovnha_instance_node(r);
    json_t *json = ovnha_event_to_json(&event);

    ovnha_journal_take(journal, json);
    json_array_append_new(journal->sharing.news, json);
}

void ovnha_journal_note_change(struct resident *r, const struct ovnha_role_change *change)
{
    if (r->reporting->journal) {
        struct journal_writer *writer = &r->reporting->journal->writer;

        (void)ovnha_role_changes_add(&writer->changes, change);
        schedule_write(writer);
        writer->write_at = ovnha_deadline_after(ovnha_now(), QUIET_MS);
    }
}

/*
 * Writing.
 */

/* The data is the number of damaged lines that were removed.  A fault of one file does
 * not keep the other from being written. */
static enum ovnha_result write_files(const struct ovnha_task_call *call)
{
    const struct resident *r = call->aux;
    const struct resident_journal *journal = r->reporting->journal;
    size_t *n_damaged = call->data, n_damaged_changes;
    char history[OVNHA_PATH_SIZE], path[OVNHA_PATH_SIZE];
    struct statvfs disk;

    if (statvfs(r->context->paths.record, &disk) == 0 &&
        disk.f_bfree * disk.f_frsize < MIN_FREE_BYTES) {
        return ovnha_fail(call->err, OVNHA_ERR_SYSTEM, "the disk is full");
    }
    ovnha_context_path(r->context, OVNHA_STATE_HISTORY, history);
    ovnha_journal_beside(history, path);
    const enum ovnha_result of_events =
        ovnha_journal_merge(path, &journal->events, n_damaged, call->err);

    const enum ovnha_result of_changes = ovnha_role_changes_merge(
        history, &journal->writer.changes, &n_damaged_changes, call->err);

    *n_damaged += n_damaged_changes;
    return of_changes != OVNHA_OK ? of_changes : of_events;
}

static void retry_later(struct journal_writer *writer, const char *why)
{
    if (!writer->retry_ms) {
        qb_log(LOG_WARNING, "cannot save the journal, will retry: %s", why);
        writer->retry_ms = QUIET_MS;
    } else if (writer->retry_ms < RETRY_MAX_MS) {
        writer->retry_ms *= 2;
    }
    schedule_write(writer);
    writer->write_at = ovnha_deadline_after(ovnha_now(), writer->retry_ms);
}

static void take_outcome(struct journal_writer *writer)
{
    struct ovnha_task_outcome outcome;
    size_t n_damaged;

    if (!ovnha_task_take(&writer->task, &outcome, &n_damaged)) {
        return;
    }
    if (outcome.result != OVNHA_OK) {
        retry_later(writer, outcome.err.text);
        return;
    }
    if (n_damaged) {
        qb_log(LOG_WARNING, "removed %zu damaged line%s from the journal", n_damaged,
               n_damaged == 1 ? "" : "s");
    }
    writer->retry_ms = 0;
    if (!writer->unwritten_since) {
        writer->changes.n = 0;
    }
}

/* On a full disk, any free space is left to the databases and the replication state. */
static void start_writing(struct resident *r, struct journal_writer *writer)
{
    static const struct ovnha_task_class class = {.name = "ovnha-history",
                                                  .run = write_files,
                                                  .data_size = sizeof(size_t),
                                                  .lost =
                                                      "the writing process was killed"};
    struct ovnha_err err;

    if (ovnha_task_is_pending(&writer->task) || !writer->unwritten_since) {
        return;
    }
    if (*ovnha_resident_write_trouble(r)) {
        return;
    }
    writer->unwritten_since = 0;
    if (ovnha_task_start(&writer->task, &class, r, &err) != OVNHA_OK) {
        retry_later(writer, err.text);
    }
}

static bool role_is_changing(const struct resident *r,
                             const struct journal_writer *writer)
{
    const bool is_overdue =
        ovnha_deadline_passed(writer->unwritten_since + ATTEMPT_MS, ovnha_now());

    return !ovnha_resident_is_steady(r) ||
           (ovnha_sync_record(r)->attempt_node[0] && !is_overdue);
}

void ovnha_journal_write(struct resident *r)
{
    if (!r->reporting->journal) {
        return;
    }
    struct journal_writer *writer = &r->reporting->journal->writer;

    take_outcome(writer);
    if (ovnha_deadline_passed(writer->write_at, ovnha_now()) &&
        !role_is_changing(r, writer)) {
        start_writing(r, writer);
    }
}

/* The first write reports an unreadable file. */
void ovnha_journal_open(struct resident *r)
{
    struct resident_journal *journal = calloc(1, sizeof *journal);
    char history[OVNHA_PATH_SIZE], path[OVNHA_PATH_SIZE];

    if (!journal) {
        return;
    }
    r->reporting->journal = journal;
    journal->sharing.news = json_array();
    ovnha_text_copy(journal->events.resource, sizeof journal->events.resource,
                    ovnha_instance_settings(r)->resource);
    ovnha_context_path(r->context, OVNHA_STATE_HISTORY, history);
    ovnha_journal_beside(history, path);
    (void)!ovnha_journal_read(&journal->events, path, nullptr);
    ovnha_journal_note(r, (struct ovnha_event){.kind = OVNHA_EVENT_DAEMON_STARTED,
                                               .detail = PACKAGE_VERSION});
}

void ovnha_journal_close(struct resident *r)
{
    struct resident_journal *journal = r->reporting->journal;

    if (!journal) {
        return;
    }
    (void)ovnha_task_wait(&journal->writer.task, LAST_WRITE_MS);
    take_outcome(&journal->writer);
    start_writing(r, &journal->writer);
    ovnha_task_abandon(&journal->writer.task);
    ovnha_journal_clear(&journal->events);
    json_decref(journal->sharing.news);
    free(journal);
    r->reporting->journal = nullptr;
}
