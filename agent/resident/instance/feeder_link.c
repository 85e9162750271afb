/* SPDX-License-Identifier: Apache-2.0 */
/* Follows the status of this node's feeders, and passes on their questions. */
#include "private.h"

#include <stdio.h>
#include <string.h>

#include <qb/qblog.h>

#include <ovnha/text.h>

#include "agent/host/database/ask.h"
#include "agent/host/service/feeder_process.h"
#include "agent/resident/peers.h"

/* The position in a status is at most this old, which overstates the lag by as much. */
#define WAIT_MS "200"

/* For a relay's feeder, this only shows that it is alive.  A question ends the wait. */
#define RELAY_WAIT_MS "2000"

/* The group drops messages while Corosync is busy. */
#define REPEAT_MS 2000

/* The event loop blocks for this long at most. */
#define SEND_MS 500

static const char *const states[] = {
    [OVNHA_FEEDER_NONE] = "",
    [OVNHA_FEEDER_IDLE] = "idle",
    [OVNHA_FEEDER_CONNECTING] = "connecting",
    [OVNHA_FEEDER_COMPARING] = "comparing",
    [OVNHA_FEEDER_READY] = "ready",
    [OVNHA_FEEDER_APPLYING] = "applying",
    [OVNHA_FEEDER_REPLICATING] = "replicating",
};

static bool is_for_relay(const struct resident_feeder *feeder)
{
    return feeder != &feeder->r->instance->feeder[feeder->i];
}

/*
 * Questions.
 */

static void send_command(struct resident_feeder *feeder, const char *method,
                         const char *argument)
{
    const struct ovnha_unixctl_command command = {method, {argument}};
    struct ovnha_err err;

    if (ovnha_ask_daemon(feeder->control, &command, 1, NULL,
                         ovnha_deadline_after(ovnha_now(), SEND_MS), &err) != OVNHA_OK) {
        qb_log(LOG_INFO, "%s: the feeder has not taken an answer: %s",
               db_name(feeder->r, feeder->i), err.text);
    }
}

static void send_question(struct resident_feeder *feeder)
{
    const char *question = ovnha_feeder_text(feeder, "question");

    if (!question[0] || !ovnha_deadline_passed(feeder->repeat_at, ovnha_now())) {
        return;
    }
    feeder->repeat_at = ovnha_deadline_after(ovnha_now(), REPEAT_MS);
    ovnha_resident_beat_with(feeder->r, "feeder-question",
                             json_pack("{s:s,s:s,s:b}", "database",
                                       db_name(feeder->r, feeder->i), "question",
                                       question, "client-resume",
                                       ovnha_feeder_text(feeder, "relay")[0] != '\0'));
}

static bool has_asked(const struct resident_feeder *feeder, const json_t *question)
{
    return json_string_length(question) > 0 &&
           strcmp(json_string_value(question), ovnha_feeder_text(feeder, "question")) ==
               0;
}

static void pass_if_asked(struct resident_feeder *feeder, const json_t *message)
{
    const json_t *reply = json_object_get(message, "feeder-answer");

    if (has_asked(feeder, json_object_get(reply, "question"))) {
        /* Without an answer, the feeder fetches every row. */
        send_command(feeder, "feeder/answer",
                     json_string_value(json_object_get(reply, "answer")));
    } else if (has_asked(feeder, json_object_get(message, "feeder-pending"))) {
        send_command(feeder, "feeder/postpone", NULL);
    }
}

void ovnha_feeders_hear(struct resident *r, const json_t *message)
{
    for (size_t i = 0; i < OVNHA_DB_MAX; i++) {
        pass_if_asked(&r->instance->feeder[i], message);
        for (size_t k = 0; k < RELAY_FEEDERS_MAX; k++) {
            pass_if_asked(&r->instance->relay_feeder[i][k], message);
        }
    }
}

/*
 * Announcements.
 */

static json_t *announced(const struct resident_feeder *feeder, const char *key)
{
    return json_object_get(json_object_get(feeder->status, "announcement"), key);
}

const char *ovnha_feeders_announcement(const struct resident *r, size_t i)
{
    return json_string_value(announced(&r->instance->feeder[i], "text"));
}

/* If the feeder does not take it, its next status has the announcement again. */
void ovnha_feeders_send_receipt(struct resident *r, size_t i)
{
    struct resident_feeder *feeder = &r->instance->feeder[i];
    char number[24];

    snprintf(number, sizeof number, "%lld",
             (long long)json_integer_value(announced(feeder, "number")));
    json_object_del(feeder->status, "announcement");
    send_command(feeder, "feeder/receipt", number);
}

/*
 * The status.
 */

void ovnha_feeder_link_close(struct resident_feeder *feeder)
{
    ovnha_control_link_close(&feeder->link);
    json_decref(feeder->status);
    feeder->status = NULL;
    feeder->state = OVNHA_FEEDER_NONE;
    feeder->retries = 0;
}

static void log_resume(const struct resident_feeder *feeder)
{
    qb_log(
        LOG_INFO,
        "%s: resumed %s in %lld ms (%s): %lld rows inserted, %lld updated, %lld "
        "deleted",
        db_name(feeder->r, feeder->i), is_for_relay(feeder) ? "a relay" : "replication",
        (long long)ovnha_feeder_number(feeder, "ms"), ovnha_feeder_text(feeder, "method"),
        (long long)ovnha_feeder_number(feeder, "inserted"),
        (long long)ovnha_feeder_number(feeder, "updated"),
        (long long)ovnha_feeder_number(feeder, "deleted"));
}

/* A state that this version does not know needs no action. */
static void take_change(struct resident_feeder *feeder)
{
    const bool is_first = feeder->state == OVNHA_FEEDER_NONE;
    const json_int_t session = ovnha_feeder_number(feeder, "session");

    feeder->state = OVNHA_FEEDER_CONNECTING;
    for (size_t k = OVNHA_FEEDER_IDLE; k < sizeof states / sizeof states[0]; k++) {
        if (strcmp(states[k], ovnha_feeder_text(feeder, "state")) == 0) {
            feeder->state = (enum ovnha_feeder_state)k;
        }
    }
    if (feeder->state == OVNHA_FEEDER_REPLICATING) {
        feeder->retries = feeder->refusals = 0;
        if (!is_first && session != feeder->replicating &&
            ovnha_feeder_text(feeder, "method")[0]) {
            log_resume(feeder);
        }
        if (session != feeder->replicating) {
            feeder->replicating_at = ovnha_now();
        }
        feeder->replicating = session;
    }
    feeder->repeat_at = 0;
    send_question(feeder);
    ovnha_resident_wake(feeder->r);
}

static void lose_link(struct resident_feeder *feeder, const char *cause)
{
    if (!feeder->is_loss_logged) {
        qb_log(LOG_INFO, "%s: lost the connection to %s feeder: %.200s",
               db_name(feeder->r, feeder->i), is_for_relay(feeder) ? "a relay's" : "the",
               cause);
    }
    feeder->is_loss_logged = true;
    ovnha_feeder_link_close(feeder);
}

static void replied(enum ovnha_result result, const char *text, void *aux)
{
    struct resident_feeder *feeder = aux;
    const json_int_t before = ovnha_feeder_number(feeder, "serial");
    char serial[24];
    struct ovnha_err err;
    const struct ovnha_unixctl_command wait = {
        "feeder/wait", {serial, is_for_relay(feeder) ? RELAY_WAIT_MS : WAIT_MS}};

    json_decref(feeder->status);
    feeder->status = result == OVNHA_OK ? json_loads(text, 0, NULL) : NULL;
    feeder->heard_at = ovnha_now();
    snprintf(serial, sizeof serial, "%lld",
             (long long)ovnha_feeder_number(feeder, "serial"));
    if (!feeder->status) {
        lose_link(feeder, result == OVNHA_OK ? "its status is not JSON" : text);
        ovnha_resident_wake(feeder->r);
        return;
    }
    feeder->is_loss_logged = false;
    if (!ovnha_control_link_send(&feeder->link, &wait, &err)) {
        lose_link(feeder, err.text);
        ovnha_resident_wake(feeder->r);
    } else if (feeder->state == OVNHA_FEEDER_NONE ||
               before != ovnha_feeder_number(feeder, "serial")) {
        take_change(feeder);
    }
}

/* `control` is the socket of a feeder that has started, or NULL. */
static void run_link(struct resident *r, size_t i, struct resident_feeder *feeder,
                     const char *control)
{
    static const struct ovnha_unixctl_command status = {.method = "feeder/status"};
    struct ovnha_err err;

    feeder->r = r;
    feeder->i = i;
    if (control && strcmp(control, feeder->control) != 0) {
        ovnha_feeder_link_close(feeder);
        ovnha_text_copy(feeder->control, sizeof feeder->control, control);
    }
    if (feeder->link.ctl) {
        send_question(feeder);
    } else if (control) {
        feeder->link = (struct ovnha_control_link){.loop = r->loop,
                                                   .priority = QB_LOOP_HIGH,
                                                   .callback = replied,
                                                   .aux = feeder};
        feeder->heard_at = ovnha_now();
        if (ovnha_control_link_open(&feeder->link, control) != OVNHA_OK) {
            ovnha_feeder_link_close(feeder);
        } else if (!ovnha_control_link_send(&feeder->link, &status, &err)) {
            lose_link(feeder, err.text);
        }
    }
}

void ovnha_feeder_links_run(struct resident *r, size_t i)
{
    char path[OVNHA_PATH_SIZE];
    glob_t relays = {0};

    ovnha_context_db_path(r->context, OVNHA_STATE_FEEDER_CONTROL, i, path);
    run_link(r, i, &r->instance->feeder[i],
             ovnha_feeder_is_wanted(r->context, i) ? path : NULL);
    ovnha_feeder_find_relays(r->context, i, &relays);
    for (size_t k = 0; k < RELAY_FEEDERS_MAX; k++) {
        struct resident_feeder *feeder = &r->instance->relay_feeder[i][k];

        if (k < relays.gl_pathc) {
            run_link(r, i, feeder, relays.gl_pathv[k]);
        } else {
            ovnha_feeder_link_close(feeder);
        }
    }
    globfree(&relays);
}
