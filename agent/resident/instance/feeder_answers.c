/* SPDX-License-Identifier: Apache-2.0 */
/* On the active node: answers the questions of the replicas' feeders. */
#include "private.h"

#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>

#include <qb/qblog.h>

#include <ovnha/text.h>

#include "agent/host/preserve/overwrite.h"
#include "agent/host/service/feeder_process.h"
#include "agent/resident/storage.h"
#include "libovnha/base/cleanup.h"
#include "libovnha/base/patience.h"

/* An answer is kept for a replica that repeats its question.  The question may also have
 * crossed the answer, so it is not sent again at once. */
#define KEEP_MS   10000
#define RESEND_MS 1000

/* The bound on the processes and the memory that other nodes can occupy. */
#define ANSWERS_MAX 256

#define NICENESS 10

struct resident_answer {
    struct resident_answer *next;
    struct resident *r;
    size_t i;
    int niceness;
    char question[OVNHA_FEEDER_QUESTION_SIZE];
    struct ovnha_task task;
    json_t *reply;      /* NULL while the task runs */
    ovnha_msec sent_at; /* of that reply */
};

/* The replica will be overwritten according to the file, so it must be the server's. */
static enum ovnha_result compute(const struct ovnha_task_call *call)
{
    const struct resident_answer *answer = call->aux;
    struct ovnha_overwrite own_file = {.action = OVNHA_OVERWRITE_RECONNECT};
    OVNHA_AUTO_FREE char *text = NULL;
    enum ovnha_result result =
        ovnha_overwrite_prepare(answer->r->context, answer->i, &own_file, call->err);

    if (answer->niceness) {
        (void)setpriority(PRIO_PROCESS, 0, answer->niceness);
    }
    if (result == OVNHA_OK) {
        result =
            ovnha_feeder_answer(answer->r->context, answer->i, answer->question, &text,
                                ovnha_wait_deadline(OVNHA_NO_DEADLINE), call->err);
    }
    if (result == OVNHA_OK) {
        text[strcspn(text, "\n")] = '\0';
        ovnha_text_copy(call->data, OVNHA_FEEDER_ANSWER_MAX, text);
    }
    return result;
}

static const struct ovnha_task_class answer_task = {
    .name = "ovnha-answer", .run = compute, .data_size = OVNHA_FEEDER_ANSWER_MAX};

static void send_reply(struct resident_answer *answer)
{
    answer->sent_at = ovnha_now();
    ovnha_resident_beat_with(answer->r, "feeder-answer", json_incref(answer->reply));
}

/* A reply without an answer makes the feeder fetch every row. */
static void finish(struct resident_answer *answer, const char *text, const char *problem)
{
    if (!text) {
        qb_log(LOG_WARNING, "%s: a replica must fetch every row: %s",
               db_name(answer->r, answer->i), problem);
    } else if (strstr(text, "\"kept\":true")) {
        qb_log(LOG_INFO, "%s: answered %s from kept hashes",
               db_name(answer->r, answer->i), answer->niceness ? "a relay" : "a replica");
    }
    answer->reply = json_pack("{s:s,s:s?}", "question", answer->question, "answer", text);
    send_reply(answer);
}

static void computed(void *aux)
{
    struct resident_answer *answer = aux;
    struct ovnha_task_outcome outcome;
    char *text = malloc(OVNHA_FEEDER_ANSWER_MAX);

    if (ovnha_task_take(&answer->task, &outcome, text)) {
        if (outcome.result == OVNHA_ERR_REFUSED) {
            ovnha_storage_damage_suspected(answer->r, answer->i);
        }
        finish(answer, outcome.result == OVNHA_OK ? text : NULL, outcome.err.text);
    }
    free(text);
}

static void begin(struct resident *r, size_t i, const char *question, int niceness)
{
    struct resident_answer *answer = calloc(1, sizeof *answer);
    struct ovnha_err err;

    if (!answer) {
        return;
    }
    *answer = (struct resident_answer){
        .next = r->instance->answers, .r = r, .i = i, .niceness = niceness};
    r->instance->answers = answer;
    ovnha_text_copy(answer->question, sizeof answer->question, question);
    if (ovnha_task_start_watched(&answer->task, &answer_task, answer, r->loop,
                                 QB_LOOP_MED, computed, &err) != OVNHA_OK) {
        finish(answer, NULL, err.text);
    }
}

/* The last check of the servers may be older than the opening of the replication port.
 * The answering program verifies that the feeder is connected to this node's server.
 *
 * If CPUs are short, this node's relay comes first, because it has the chassis that
 * resume.  The other nodes' relays follow, and then the replicas. */
void ovnha_feeder_answers_hear(struct resident *r, const json_t *message, bool is_own)
{
    const json_t *request = json_object_get(message, "feeder-question");
    const char *database = json_string_value(json_object_get(request, "database"));
    const char *question = json_string_value(json_object_get(request, "question"));
    const bool is_relay = json_is_true(json_object_get(request, "client-resume"));
    const int niceness = !is_relay ? 0 : is_own ? -NICENESS : -NICENESS / 2;
    size_t n = 0;

    if (!database || !question || strlen(question) >= OVNHA_FEEDER_QUESTION_SIZE ||
        !(ovnha_resident_may_write(r) || ovnha_resident_is_promoting(r) ||
          ovnha_resident_is_restarting(r))) {
        return;
    }
    for (struct resident_answer *known = r->instance->answers; known;
         known = known->next, n++) {
        if (strcmp(known->question, question) == 0) {
            if (!known->reply) {
                ovnha_resident_beat_with(r, "feeder-pending", json_string(question));
            } else if (ovnha_deadline_passed(known->sent_at + RESEND_MS, ovnha_now())) {
                send_reply(known);
            }
            return;
        }
    }
    for (size_t i = 0; i < r->instance->facts.settings.n_dbs && n < ANSWERS_MAX; i++) {
        if (strcmp(db_name(r, i), database) == 0) {
            begin(r, i, question, niceness);
        }
    }
}

static void remove_answer(struct resident_answer **link)
{
    struct resident_answer *answer = *link;

    *link = answer->next;
    ovnha_task_kill(&answer->task);
    json_decref(answer->reply);
    free(answer);
}

void ovnha_feeder_answers_expire(struct resident *r)
{
    for (struct resident_answer **link = &r->instance->answers; *link;) {
        if (!ovnha_task_is_pending(&(*link)->task) &&
            ovnha_deadline_passed((*link)->sent_at + KEEP_MS, ovnha_now())) {
            remove_answer(link);
        } else {
            link = &(*link)->next;
        }
    }
}

void ovnha_feeder_answers_free(struct resident *r)
{
    while (r->instance->answers) {
        remove_answer(&r->instance->answers);
    }
}
