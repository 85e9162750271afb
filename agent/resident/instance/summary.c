/* SPDX-License-Identifier: Apache-2.0 */
/* Summarizes the rows of the local databases outside the main loop. */
#include "summary.h"

#include <string.h>

#include <ovnha/condition.h>

#include "agent/host/database/file_stamp.h"
#include "agent/resident/instance.h"
#include "agent/resident/storage.h"
#include "libovnha/base/hash.h"
#include "content_fetch.h"

/* The loop waits this long, so that a small summary takes no further turn. */
#define PROMPT_MS 200

#define RETRY_MS 300

struct question {
    const struct resident *r;
    const struct ovnha_tails *tails;
};

static enum ovnha_result read_summary(const struct ovnha_task_call *call)
{
    const struct question *question = call->aux;
    const struct ovnha_settings *settings = ovnha_instance_settings(question->r);
    const struct ovnha_tails *tails = question->tails;
    struct ovnha_summary *summary = call->data;

    for (size_t i = 0; i < settings->n_dbs; i++) {
        const char *method = ovnha_context_socket(question->r->context, i);
        const char *path = ovnha_storage_file(question->r, i);
        const enum ovnha_result result =
            tails ? ovnha_row_digest_read(method, path, tails->rows[i], tails->columns[i],
                                          &summary->digest[i], INT64_MAX, call->err)
                  : ovnha_content_fetch(method, settings->db[i].database, path,
                                        summary->content, &summary->populated, INT64_MAX,
                                        call->err);

        if (result != OVNHA_OK) {
            ovnha_err_wrap(call->err, "%s", settings->db[i].database->name);
            return result;
        }
    }
    return OVNHA_OK;
}

static const struct ovnha_task_class summary_class = {
    .name = "ovnha-rows", .run = read_summary, .data_size = sizeof(struct ovnha_summary)};

void ovnha_summary_reader_reset(struct ovnha_summary_reader *reader)
{
    ovnha_task_kill(&reader->task);
    memset(reader, 0, sizeof *reader);
}

static void start(struct resident *r, struct ovnha_summary_reader *reader,
                  const struct ovnha_tails *tails)
{
    struct question question = {r, tails};

    reader->started_at = ovnha_now();
    reader->next_at = ovnha_deadline_after(reader->started_at, RETRY_MS);
    reader->outcome.result =
        ovnha_task_start(&reader->task, &summary_class, &question, &reader->outcome.err);
    (void)ovnha_task_wait(&reader->task, PROMPT_MS);
}

/* The servers get as much time for their other work as the task has taken. */
static bool take(struct ovnha_summary_reader *reader)
{
    if (!ovnha_task_take(&reader->task, &reader->outcome, &reader->summary)) {
        return false;
    }
    reader->next_at = 2 * ovnha_now() - reader->started_at;
    if (reader->outcome.result != OVNHA_OK) {
        memset(&reader->summary, 0, sizeof reader->summary);
        reader->next_at += RETRY_MS;
    }
    return true;
}

enum ovnha_tristate ovnha_instance_summarize(struct resident *r,
                                             struct ovnha_summary_reader *reader,
                                             const char *key,
                                             const struct ovnha_tails *tails)
{
    uint64_t subject = hash_text(HASH_EMPTY, key), stamp = 0;

    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        subject = subject * 1000003U + (uint64_t)ovnha_instance_facts(r)->server[i].pid;
        stamp = stamp * 1000003U + ovnha_file_stamp(ovnha_storage_file(r, i));
    }
    if (subject != reader->subject || (ovnha_task_is_pending(&reader->task) &&
                                       ovnha_condition_hangs(ovnha_instance_facts(r)))) {
        ovnha_summary_reader_reset(reader);
        reader->subject = subject;
    }
    const bool is_wanted = !reader->started_at || stamp != reader->stamp ||
                           reader->outcome.result != OVNHA_OK;

    if (is_wanted && !ovnha_task_is_pending(&reader->task) &&
        ovnha_instance_marks_known(r) &&
        ovnha_deadline_passed(reader->next_at, ovnha_now())) {
        reader->stamp = stamp;
        start(r, reader, tails);
    }
    const bool is_new = take(reader);

    reader->is_current = reader->started_at && stamp == reader->stamp;
    if (reader->outcome.result != OVNHA_OK) {
        return OVNHA_NO;
    }
    return is_new || (reader->is_current && !ovnha_task_is_pending(&reader->task))
               ? OVNHA_YES
               : OVNHA_UNKNOWN;
}
