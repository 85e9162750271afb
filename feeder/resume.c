/* SPDX-License-Identifier: Apache-2.0 */
/* The order of the steps of a resume. */
#include "resume.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include <ovnha/text.h>

#include "answer.h"
#include "gate/ids.h"
#include "gate/log.h"
#include "gate/random.h"
#include "gate/round.h"
#include "kept.h"
#include "libovnha/base/spool.h"

#define MAX_ATTEMPTS    3
#define CONFIRMATION_ID "\"feeder-confirmation\""

/* For the number of buckets of a ledger: as in a file of OVN's Southbound database. */
#define BYTES_PER_ROW 500

/* The reply is written only as fast as the replica reads it. */
#define REPLY_QUEUE_LIMIT (256 * (size_t)1024)

/* Only a scan can tell whether a row that was deleted after the kept hashes has left a
 * dangling reference.  This asks the next resume for one. */
static bool needs_scan;

static void fail(struct feeder_resume *resume, enum feeder_failure failure)
{
    resume->step = FEEDER_FAILED;
    resume->failure = failure;
}

static void fail_with_file(struct feeder_resume *resume)
{
    resume->err = resume->file.err;
    fail(resume,
         resume->file.result == OVNHA_ERR_PROTOCOL ? FEEDER_DAMAGED : FEEDER_UNUSABLE);
}

static void fail_with_spool(struct feeder_resume *resume, int error)
{
    ovnha_fail_errno(&resume->err, error, "cannot use a temporary file in /var/tmp");
    fail(resume, FEEDER_UNUSABLE);
}

/*
 * Finding the differences.
 */

static void start_attempt(struct feeder_resume *resume)
{
    const struct feeder_ledger *ledger = resume->config.ledger;

    resume->n_attempts++;
    feeder_compare_start(&resume->compare, ledger
                                               ? (off_t)ledger->n_present * BYTES_PER_ROW
                                               : resume->file.status.st_size);
}

static void start_monitor(struct feeder_resume *resume)
{
    feeder_fetch_monitor(&resume->fetch, resume->summary.method != FEEDER_BY_COMPARING);
    resume->step = FEEDER_MONITORING;
}

/* Updates that precede the next monitor's reply are ignored. */
static void forget_findings(struct feeder_resume *resume)
{
    if (resume->has_monitor) {
        feeder_fetch_cancel(&resume->fetch);
        resume->has_monitor = false;
    }
    for (size_t i = 0; i < resume->rows.n; i++) {
        resume->rows.row[i].found = (struct feeder_findings){0};
    }
}

/* A row that is missing from the monitor's reply does not exist. */
static void fetch_all(struct feeder_resume *resume)
{
    for (size_t i = 0; i < resume->rows.n; i++) {
        struct feeder_row *row = &resume->rows.row[i];

        row->text.length = 0;
        row->found =
            (struct feeder_findings){.is_fetched = true, .differs = row->is_present};
    }
    start_monitor(resume);
}

static void start_again(struct feeder_resume *resume, bool may_retry, const char *reason)
{
    forget_findings(resume);
    if (may_retry && resume->n_attempts < MAX_ATTEMPTS) {
        start_attempt(resume);
        return;
    }
    gate_warn("fetching every row for %s: %s", resume->config.path, reason);
    resume->summary.method = FEEDER_BY_FETCHING;
    fetch_all(resume);
}

static void evaluate_answer(struct feeder_resume *resume)
{
    struct ovnha_err why;
    const enum feeder_verdict verdict =
        feeder_compare_evaluate(&resume->compare, &resume->rows, &why);

    switch (verdict) {
    case FEEDER_NEEDS_MONITOR:
        start_monitor(resume);
        break;
    case FEEDER_ASKED_AGAIN:
        break;
    case FEEDER_COMPARED:
        feeder_fetch_select(&resume->fetch);
        resume->step = FEEDER_SELECTING;
        break;
    case FEEDER_RETRY:
    case FEEDER_FETCH_ALL:
        start_again(resume, verdict == FEEDER_RETRY, why.text);
        break;
    }
}

static void hash_some(struct feeder_resume *resume)
{
    if (resume->file.kept) {
        resume->scan.n_rows = feeder_rows_from_kept(
            &resume->file, resume->compare.question.key, &resume->rows);
        resume->summary.is_kept = resume->scan.n_rows > 0;
        resume->file.kept = NULL;
    }
    if (!resume->summary.is_kept && feeder_scan_step(&resume->scan)) {
        return;
    }
    feeder_scan_free(&resume->scan);
    resume->summary.offset = resume->file.read.offset;
    resume->summary.rows = resume->scan.n_rows;
    if (resume->file.result != OVNHA_OK) {
        fail_with_file(resume);
    } else if (resume->summary.method == FEEDER_BY_COMPARING) {
        resume->step = FEEDER_ASKING;
    } else {
        fetch_all(resume);
    }
}

/* No single transaction can remove a dangling reference and insert its target. */
static void refuse_dangling_target(struct feeder_resume *resume)
{
    char uuid[DATUM_UUID_TEXT_SIZE];

    for (size_t i = 0; i < resume->rows.n; i++) {
        const struct feeder_row *row = &resume->rows.row[i];

        if (row->is_dangled_at && feeder_row_will_exist(row)) {
            datum_uuid_format(row->uuid, uuid);
            ovnha_fail(&resume->err, OVNHA_ERR_REFUSED,
                       "%s may have a dangling reference to row %s of %s, which exists "
                       "again",
                       resume->config.path, uuid,
                       feeder_rows_table(&resume->rows, row)->name.bytes);
            needs_scan = resume->summary.is_kept;
            fail(resume, needs_scan ? FEEDER_TRANSIENT : FEEDER_NEEDS_RELOAD);
            return;
        }
    }
}

static void become_ready(struct feeder_resume *resume)
{
    struct feeder_fetch *fetch = &resume->fetch;

    if (!feeder_fetch_finish(fetch, fileno(resume->spool), resume->message.offset)) {
        fail_with_spool(resume, fetch->reader.error ? fetch->reader.error : EIO);
        return;
    }
    const struct feeder_table *table =
        feeder_reply_plan(&resume->rows, &resume->summary.changes);

    resume->summary.fetched = resume->fetch.n_received;
    resume->step = FEEDER_READY;
    if (table) {
        ovnha_fail(
            &resume->err, OVNHA_ERR_REFUSED,
            "only a reload can clear the columns of %s that the active server lacks",
            table->name.bytes);
        fail(resume, FEEDER_UNUSABLE);
    } else {
        refuse_dangling_target(resume);
    }
}

/* The file is asked about later changes only now, when it has all that the monitor will
 * not report. */
static void after_monitor_reply(struct feeder_resume *resume)
{
    resume->has_monitor = true;
    if (resume->summary.method == FEEDER_BY_COMPARING) {
        feeder_compare_list(&resume->compare);
        resume->step = FEEDER_ASKING;
    } else {
        become_ready(resume);
    }
}

static void read_some(struct feeder_resume *resume)
{
    struct feeder_fetch *fetch = &resume->fetch;

    resume->is_reading = feeder_fetch_step(fetch);
    if (fetch->reader.error) {
        fail_with_spool(resume, fetch->reader.error);
    } else if (fetch->reader.result) {
        ovnha_fail(&resume->err, OVNHA_ERR_PROTOCOL,
                   "the active server sent an error or invalid rows; see its log");
        fail(resume, FEEDER_TRANSIENT);
    } else if (resume->is_reading || fetch->source == FEEDER_UPDATE) {
        return;
    } else if (fetch->source == FEEDER_MONITOR_REPLY) {
        after_monitor_reply(resume);
    } else if (feeder_fetch_wants_more(fetch)) {
        feeder_fetch_select(fetch);
    } else {
        become_ready(resume);
    }
}

static bool is_reply_to(const struct gate_token *members, const char *id)
{
    return gate_token_is_null(&members[GATE_METHOD]) &&
           gate_token_is(&members[GATE_ID], id);
}

static bool is_update(const struct gate_token *members)
{
    return gate_token_is(&members[GATE_METHOD], "\"update\"");
}

bool feeder_resume_claims(const struct gate_token *members)
{
    return is_update(members) || is_reply_to(members, FEEDER_MONITOR_ID) ||
           is_reply_to(members, FEEDER_CANCEL_ID) ||
           is_reply_to(members, FEEDER_SELECT_ID);
}

void feeder_resume_store(struct feeder_resume *resume, struct gate_buffer *part)
{
    if (fwrite(gate_buffer_data(part), 1, part->length, resume->spool) != part->length ||
        fflush(resume->spool) != 0) {
        fail_with_spool(resume, errno);
    }
    resume->message.length += part->length;
    gate_buffer_consume(part, part->length);
}

static void begin_reading(struct feeder_resume *resume, enum feeder_source source)
{
    feeder_fetch_begin(&resume->fetch, source, fileno(resume->spool), resume->message);
    resume->is_reading = true;
}

void feeder_resume_receive(struct feeder_resume *resume, const struct gate_token *members)
{
    if (is_update(members) && resume->has_monitor) {
        begin_reading(resume, FEEDER_UPDATE);
    } else if (is_reply_to(members, FEEDER_MONITOR_ID) &&
               resume->step == FEEDER_MONITORING) {
        begin_reading(resume, FEEDER_MONITOR_REPLY);
    } else if (is_reply_to(members, FEEDER_SELECT_ID) &&
               resume->step == FEEDER_SELECTING) {
        begin_reading(resume, FEEDER_SELECT_REPLY);
    }
    resume->message =
        (struct json_extent){resume->message.offset + (off_t)resume->message.length, 0};
}

/*
 * Changing the replica.
 */

static void fail_with_change(struct feeder_resume *resume)
{
    ovnha_fail(&resume->err, OVNHA_ERR_CONFLICT,
               "%s was changed or compacted during the resume", resume->config.path);
    fail(resume, FEEDER_TRANSIENT);
}

void feeder_resume_apply(struct feeder_resume *resume)
{
    if (!resume->config.ledger &&
        (!feeder_file_is_current(&resume->file) ||
         feeder_file_size(&resume->file) != resume->file.status.st_size)) {
        fail_with_change(resume);
        return;
    }
    char *id = feeder_json_to_line(json_incref(json_object_get(resume->request, "id")));

    resume->reply = (struct feeder_reply){
        .rows = &resume->rows,
        .output = resume->config.to_replica,
        .spool = json_pull_of_file(fileno(resume->spool), resume->message.offset, 0),
        .sends_equal_rows = resume->summary.method == FEEDER_BY_SENDING_ALL,
        .sends_dangling = resume->config.ledger != NULL,
    };
    feeder_reply_begin(&resume->reply, id);
    free(id);
    resume->step = FEEDER_REPLYING;
}

static bool reply_some(struct feeder_resume *resume)
{
    if (resume->config.to_replica->length >= REPLY_QUEUE_LIMIT) {
        return false;
    }
    if (feeder_reply_step(&resume->reply)) {
        return true;
    }
    if (resume->reply.spool.result) {
        fail_with_spool(resume,
                        resume->reply.spool.error ? resume->reply.spool.error : EIO);
    } else if (resume->config.ledger) {
        resume->step = FEEDER_RESUMED; /* a relay disconnects if it rejects a row */
    } else {
        gate_ask_for_confirmation(resume->config.to_replica, CONFIRMATION_ID);
        resume->step = FEEDER_CONFIRMING;
    }
    return true;
}

bool feeder_resume_confirm(struct feeder_resume *resume, const struct gate_token *members)
{
    if (resume->step != FEEDER_CONFIRMING || !is_reply_to(members, CONFIRMATION_ID)) {
        return false;
    }
    feeder_file_select(&resume->file, resume->file.read, feeder_file_size(&resume->file));
    resume->step = FEEDER_VERIFYING;
    return true;
}

static bool is_written_as_expected(const struct feeder_row *row)
{
    const bool is_update = row->is_present && feeder_row_will_exist(row);

    return row->found.differs == row->found.is_written ||
           (is_update && (row->is_uncertain || row->found.has_dangling));
}

static void check_written(struct feeder_resume *resume)
{
    const struct feeder_row *row = resume->rows.row;
    char uuid[DATUM_UUID_TEXT_SIZE];
    size_t i = 0;

    while (i < resume->rows.n && is_written_as_expected(&row[i])) {
        i++;
    }
    if (i == resume->rows.n) {
        resume->step = FEEDER_RESUMED;
    } else if (!feeder_file_is_current(&resume->file)) {
        fail_with_change(resume);
    } else {
        datum_uuid_format(row[i].uuid, uuid);
        ovnha_fail(
            &resume->err, OVNHA_ERR_CONFLICT,
            "the replica did not write row %s of %s to %s as expected; it must reload",
            uuid, feeder_rows_table(&resume->rows, &row[i])->name.bytes,
            resume->config.path);
        fail(resume, FEEDER_MISMATCH);
    }
}

/* A replica whose memory differs from its file skips rows, and only logs that. */
static void verify_some(struct feeder_resume *resume)
{
    const enum feeder_file_item item = feeder_file_next(&resume->file);

    if (item == FEEDER_FILE_ROW) {
        feeder_rows_get(&resume->rows, &resume->file.tables.id)->found.is_written = true;
    } else if (resume->file.result != OVNHA_OK) {
        fail_with_file(resume);
    } else if (item == FEEDER_FILE_END) {
        check_written(resume);
    }
}

bool feeder_resume_work(struct feeder_resume *resume)
{
    if (resume->step == FEEDER_FAILED) {
        return false;
    }
    if (resume->is_reading) {
        read_some(resume);
    } else if (resume->step == FEEDER_HASHING) {
        hash_some(resume);
    } else if (resume->step == FEEDER_ASKING && resume->compare.answer) {
        evaluate_answer(resume);
    } else if (resume->step == FEEDER_VERIFYING) {
        verify_some(resume);
    } else {
        return resume->step == FEEDER_REPLYING && reply_some(resume);
    }
    return true;
}

/*
 * Beginning and end.
 */

static void init_question(struct feeder_question *question, const char *server_id)
{
    gate_random_fill(question->key, sizeof question->key);
    question->id = (json_int_t)(gate_random() % (GATE_MAX_ID / 2));
    ovnha_text_copy(question->server, sizeof question->server, server_id);
}

static void begin_with_ledger(struct feeder_resume *resume)
{
    const struct feeder_ledger *ledger = resume->config.ledger;

    memcpy(resume->compare.question.key, ledger->key, sizeof ledger->key);
    resume->rows = feeder_ledger_copy(ledger);
    resume->fetch.hash.schema = &ledger->schema;
    resume->summary.rows = ledger->n_present;
    resume->step = FEEDER_ASKING;
    start_attempt(resume);
}

static void begin_with_file(struct feeder_resume *resume, json_t *active_schema)
{
    struct feeder_file *file = &resume->file;

    resume->rows.schema = resume->fetch.hash.schema = &file->schema;
    (void)feeder_kept_find_key(resume->config.hashes, resume->compare.question.key);
    if (!feeder_file_open(file, resume->config.path, active_schema,
                          resume->compare.question.key)) {
        fail_with_file(resume);
        return;
    }
    const bool is_empty = file->first.offset == file->status.st_size;

    resume->summary = (struct feeder_summary){
        .method = resume->config.full ? FEEDER_BY_SENDING_ALL
                  : is_empty          ? FEEDER_BY_FETCHING
                                      : FEEDER_BY_COMPARING,
        .device = file->status.st_dev,
        .inode = file->status.st_ino,
    };
    feeder_scan_init(&resume->scan, &resume->file, &resume->rows, NULL);
    if (resume->summary.method == FEEDER_BY_COMPARING) {
        /* A row's hash depends on the columns that the active server has. */
        file->kept = file->schema.has_new || needs_scan ? NULL : resume->config.hashes;
        start_attempt(resume);
    }
}

struct feeder_resume *feeder_resume_new(const struct feeder_config *config,
                                        json_t *request, json_t *active_schema,
                                        const char *server_id)
{
    struct feeder_resume *resume = gate_alloc(sizeof *resume);
    const json_t *params = json_object_get(request, "params");

    resume->config = *config;
    resume->request = json_incref(request);
    resume->file.log.fd = -1;
    resume->fetch.rows = &resume->rows;
    resume->fetch.to_active = config->to_active;
    resume->fetch.database = json_array_get(params, 0);
    resume->fetch.monitor = json_array_get(params, 1);
    init_question(&resume->compare.question, server_id);
    if (ovnha_spool_open(&resume->spool, &resume->err) != OVNHA_OK) {
        fail(resume, FEEDER_UNUSABLE);
    } else if (config->ledger) {
        begin_with_ledger(resume);
    } else {
        begin_with_file(resume, active_schema);
    }
    return resume;
}

void feeder_resume_free(struct feeder_resume *resume)
{
    if (!resume) {
        return;
    }
    if (resume->spool) {
        fclose(resume->spool);
    }
    json_pull_free(&resume->reply.spool);
    feeder_fetch_free(&resume->fetch);
    feeder_compare_free(&resume->compare);
    feeder_scan_free(&resume->scan);
    feeder_rows_free(&resume->rows);
    feeder_file_close(&resume->file);
    json_decref(resume->request);
    free(resume);
}
