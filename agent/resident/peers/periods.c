/* SPDX-License-Identifier: Apache-2.0 */
/* Records how old the changes in this node's Northbound file are, for `ovnha undo`. */
#include "private.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <qb/qblog.h>

#include "agent/host/database/ask.h"
#include "agent/host/preserve/undo_store.h"
#include "agent/resident/instance.h"
#include "agent/resident/storage.h"
#include "agent/resident/sync.h"
#include "libovnha/base/wall_clock.h"
#include "libovnha/copies/kept_files.h"

/* The date of a record is looked for in this many bytes. */
#define SEARCH_BYTES ((size_t)1 << 20)

/* For a busy server, the next routine check takes over. */
#define ANSWER_MS 50

/* Without a report for this long, the active node may be lost. */
#define OVERDUE_MS 1500

/* A node that has stalled may have lost the active role, and needs time to learn that. */
#define STALLED_MS 5000
#define SILENT_MS  5000

static bool find_northbound(const struct resident *r, size_t *i)
{
    const struct ovnha_settings *settings = ovnha_instance_settings(r);

    for (*i = 0; *i < settings->n_dbs; ++*i) {
        if (strcmp(settings->db[*i].database->name, OVNHA_UNDO_DATABASE) == 0) {
            return true;
        }
    }
    return false;
}

/* A period that does not fit is lost, which leaves a gap. */
static void add_period(struct resident_periods *p, struct ovnha_undo_period period)
{
    const size_t used = strlen(p->unwritten);

    if (used + OVNHA_UNDO_PERIOD_SIZE <= sizeof p->unwritten) {
        ovnha_undo_period_format(&period, p->unwritten + used);
    }
}

static void close_period(struct resident_periods *p, const char *session, bool is_local,
                         int64_t complete)
{
    struct ovnha_undo_period periods[2];
    const size_t n = ovnha_undo_tracker_close(&p->tracker, session, is_local, complete,
                                              ovnha_wall_clock_ms(), periods);

    for (size_t i = 0; i < n; i++) {
        add_period(p, periods[i]);
    }
}

/*
 * Writing.
 */

static enum ovnha_result write_periods(const struct ovnha_task_call *call)
{
    const struct resident *r = call->aux;

    return ovnha_undo_store_add_periods(r->context, r->peers->periods.unwritten,
                                        call->err);
}

static const struct ovnha_task_class write_task = {.name = "ovnha-periods",
                                                   .run = write_periods};

static void note_outcome(struct resident_periods *p,
                         const struct ovnha_task_outcome *outcome)
{
    if (outcome->result != OVNHA_OK && !p->has_failed) {
        qb_log(LOG_WARNING, "cannot save the times of transactions for 'ovnha undo': %s",
               outcome->err.text);
    }
    p->has_failed = outcome->result != OVNHA_OK;
}

/* A child writes, because the disk may hang.  A full disk is left to the databases. */
static void write_in_child(struct resident *r)
{
    struct resident_periods *p = &r->peers->periods;
    struct ovnha_task_outcome outcome;

    if (ovnha_task_take(&p->task, &outcome, NULL)) {
        note_outcome(p, &outcome);
    }
    if (!p->unwritten[0] || ovnha_task_is_pending(&p->task) ||
        *ovnha_resident_write_trouble(r)) {
        return;
    }
    outcome.result = ovnha_task_start(&p->task, &write_task, r, &outcome.err);
    if (outcome.result == OVNHA_OK) {
        p->unwritten[0] = '\0';
    } else {
        note_outcome(p, &outcome);
    }
}

/*
 * On the active node.
 */

static bool is_source(const struct resident *r)
{
    return ovnha_resident_is_serving(r) && ovnha_sync_record(r)->generation.uuid[0] &&
           !ovnha_instance_waits_for_disk(r);
}

/* The server answers after this sample, so it has sent these writes by then. */
void ovnha_periods_sample(struct resident *r, bool is_beat)
{
    struct resident_periods *p = &r->peers->periods;
    const char *generation = ovnha_sync_record(r)->generation.uuid;
    const int64_t at = ovnha_wall_clock_ms();
    struct stat file;
    size_t i;

    if (p->sampled_at && ovnha_now() - p->sampled_at > STALLED_MS && p->report) {
        p->silent_until = ovnha_deadline_after(ovnha_now(), SILENT_MS);
    }
    p->sampled_at = ovnha_now();
    p->sample.at = 0;
    if ((is_beat || strcmp(p->tracker.session, generation) != 0) && is_source(r) &&
        ovnha_deadline_passed(p->silent_until, ovnha_now()) && find_northbound(r, &i) &&
        stat(ovnha_storage_file(r, i), &file) == 0) {
        p->sample = (struct resident_period_sample){
            .at = at, .inode = file.st_ino, .size = file.st_size};
    }
}

/* The date of the record at the end of the reported part of the file, or 0. */
static int64_t read_next_date(const char *path, const struct resident_period_sample *from)
{
    const int fd = open(path, O_RDONLY | O_CLOEXEC);
    char *bytes = malloc(SEARCH_BYTES);
    struct stat file;
    const ssize_t n =
        bytes && fd >= 0 && fstat(fd, &file) == 0 && file.st_ino == from->inode
            ? pread(fd, bytes, SEARCH_BYTES, from->size)
            : 0;
    const int64_t date = n > 0 ? ovnha_undo_first_date(bytes, (size_t)n) : 0;

    if (fd >= 0) {
        close(fd);
    }
    free(bytes);
    return date;
}

static struct ovnha_undo_writes find_writes(const struct resident *r, size_t i)
{
    const struct resident_periods *p = &r->peers->periods;
    struct ovnha_undo_writes writes = {
        .previous = p->reported.at, .at = p->sample.at, .first = p->sample.at};

    if (p->sample.inode != p->reported.inode || p->sample.size != p->reported.size) {
        const int64_t date = read_next_date(ovnha_storage_file(r, i), &p->reported);

        writes.first = !date ? writes.previous : date < writes.at ? date : writes.at - 1;
    }
    return writes;
}

/* {STREAM: POSITION} */
static json_t *positions_to_json(const struct resident *r, size_t i)
{
    json_t *positions = json_object();

    for (size_t k = 0; k < r->peers->n_peers; k++) {
        const char *stream = r->peers->peer[k].beat.stream[i].name;
        struct ovnha_stream_position position;

        if (stream[0] &&
            ovnha_peers_look_at_stream(r, i, stream, &position, NULL) == OVNHA_OK &&
            position.found && !position.backlogged) {
            json_object_set_new(positions, stream,
                                json_integer((json_int_t)position.sent));
        }
    }
    return positions;
}

static void report_writes(struct resident *r, size_t i)
{
    struct resident_periods *p = &r->peers->periods;
    const char *generation = ovnha_sync_record(r)->generation.uuid;
    const struct ovnha_undo_writes writes = find_writes(r, i);

    json_decref(p->report);
    p->report = json_pack("{s:I,s:I,s:I,s:o}", "previous", (json_int_t)writes.previous,
                          "at", (json_int_t)writes.at, "first", (json_int_t)writes.first,
                          "sent", positions_to_json(r, i));
    p->reported = p->sample;
    if (ovnha_undo_tracker_hear(&p->tracker, generation, &writes)) {
        close_period(p, generation, true, writes.at);
    }
}

/*
 * On a replica.
 */

static bool has_read(const struct resident_stream *own,
                     const struct resident_stream *awaited)
{
    return strcmp(own->name, awaited->name) == 0 && own->read >= awaited->read;
}

/* A server that answers has committed what it had read before. */
static bool has_committed_now(const struct resident *r, size_t i)
{
    const struct resident_stream own = ovnha_peers_find_own_stream(r, i);
    const ovnha_msec deadline = ovnha_deadline_after(ovnha_now(), ANSWER_MS);
    json_auto_t *results = NULL;

    return has_read(&own, &r->peers->periods.awaited) &&
           ovnha_instance_facts(r)->server[i].answered &&
           ovnha_ask_database(ovnha_context_socket(r->context, i),
                              ovnha_instance_settings(r)->db[i].database->schema,
                              json_array(), &results, deadline, NULL) == OVNHA_OK;
}

static void check_awaited(struct resident *r, size_t i, bool asks_server)
{
    struct resident_periods *p = &r->peers->periods;
    const struct resident_stream *own = ovnha_peers_own_stream(r, i);

    if (!ovnha_instance_is_confirmed(r) || strcmp(own->name, p->awaited.name) != 0) {
        p->awaited_at = 0;
    }
    if (p->awaited_at &&
        (has_read(own, &p->awaited) || (asks_server && has_committed_now(r, i)))) {
        close_period(p, p->awaited.name, false, p->awaited_at);
        p->awaited_at = 0;
    }
}

/* A replica that is always behind keeps awaiting an older report, which it will reach. */
void ovnha_periods_hear(struct resident *r, json_t *report)
{
    struct resident_periods *p = &r->peers->periods;
    json_int_t previous, at, first;
    json_t *sent;
    size_t i;

    if (!find_northbound(r, &i) ||
        json_unpack(report, "{s:I,s:I,s:I,s:o}", "previous", &previous, "at", &at,
                    "first", &first, "sent", &sent) != 0 ||
        at == p->heard_at) {
        return;
    }
    const struct ovnha_undo_writes writes = {
        .previous = previous, .at = at, .first = first};
    const struct resident_stream *own = ovnha_peers_own_stream(r, i);
    const json_t *position = json_object_get(sent, own->name);

    p->heard_at = at;
    p->overdue_at = ovnha_deadline_after(ovnha_now(), OVERDUE_MS);
    check_awaited(r, i, true);
    if (ovnha_undo_tracker_hear(&p->tracker, own->name, &writes) && position &&
        !p->awaited_at) {
        p->awaited = *own;
        p->awaited.read = (uint64_t)json_integer_value(position);
        p->awaited_at = at;
        check_awaited(r, i, true);
    }
    write_in_child(r);
}

void ovnha_periods_run(struct resident *r)
{
    struct resident_periods *p = &r->peers->periods;
    size_t i;

    if (!find_northbound(r, &i)) {
        return;
    }
    if (!is_source(r)) {
        json_decref(p->report);
        p->report = NULL;
        check_awaited(r, i, false);
    } else if (p->sample.at && ovnha_instance_facts(r)->server[i].answered) {
        report_writes(r, i);
    }
    if (p->overdue_at && ovnha_deadline_passed(p->overdue_at, ovnha_now())) {
        p->overdue_at = 0;
        if (p->tracker.session[0] && !is_source(r)) {
            add_period(p, ovnha_undo_tracker_idle(&p->tracker));
        }
    }
    p->sample.at = 0;
    write_in_child(r);
}
