/* SPDX-License-Identifier: Apache-2.0 */
/* Relays the steps of `ovnha verify` between the command and a child on each node. */
#include "private.h"

#include <fcntl.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>

#include <ovnha/text.h>

#include "agent/host/verify/verify_steps.h"
#include "agent/loop/child.h"
#include "agent/resident/instance.h"
#include "agent/resident/peers.h"
#include "agent/resident/storage.h"
#include "libovnha/base/cleanup.h"
#include "libovnha/base/json_member.h"

#define REPEAT_MS 1000
#define LEASE_MS  10000 /* a session without a step for this long has ended */
#define ANSWER_MS 1000  /* beyond a step's time limit, for its answer to arrive */

static json_int_t number_of(const json_t *message)
{
    return json_integer_value(json_object_get(message, "step"));
}

static bool is_op(const json_t *step, const char *op)
{
    return strcmp(ovnha_json_string_or_empty(step, "op"), op) == 0;
}

static bool is_addressed_to(const json_t *step, const char *node)
{
    const json_t *nodes = json_object_get(step, "nodes");

    for (size_t i = 0; i < json_array_size(nodes); i++) {
        const char *name = json_string_value(json_array_get(nodes, i));

        if (name && strcmp(name, node) == 0) {
            return true;
        }
    }
    return !nodes;
}

/*
 * This node's part.
 */

static void stop_child(struct resident *r)
{
    struct ovnha_verify *v = &r->reporting->verify;

    if (v->child.fd < 0) {
        return;
    }
    qb_loop_poll_del(r->loop, v->child.fd);
    jsonrpc_close(&v->to_child);
    v->child.fd = -1; /* closed with `to_child` */
    ovnha_child_kill(&v->child);
    ovnha_child_release(&v->child);
}

static void end_session(struct resident *r)
{
    struct ovnha_verify *v = &r->reporting->verify;

    stop_child(r);
    json_decref(v->step);
    json_decref(v->answer);
    v->step = v->answer = NULL;
    v->session[0] = '\0';
}

static void send_answer(struct resident *r)
{
    const struct ovnha_verify *v = &r->reporting->verify;

    ovnha_resident_beat_with(r, "verified",
                             json_pack("{s:s,s:I,s:s,s:O}", "session", v->session, "step",
                                       number_of(v->step), "node", ovnha_instance_node(r),
                                       "answer", v->answer));
}

/* The scrubber preserves, reports and repairs a damaged file. */
static void scrub_damaged_files(struct resident *r, const json_t *databases)
{
    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        const char *name = ovnha_instance_settings(r)->db[i].database->name;

        if (json_object_get(json_object_get(databases, name), "problem")) {
            ovnha_storage_damage_suspected(r, i);
        }
    }
}

/* Takes `answer`. */
static void finish_step(struct resident *r, json_t *answer)
{
    struct ovnha_verify *v = &r->reporting->verify;

    if (is_op(v->step, "files")) {
        scrub_damaged_files(r, json_object_get(answer, "databases"));
        json_object_update_new(
            answer,
            json_pack("{s:b,s:s,s:O*}", "serving", ovnha_resident_may_acknowledge(r),
                      "attachment",
                      ovnha_instance_is_confirmed(r) ? ovnha_instance_attachment(r) : "",
                      "diverged", ovnha_divergence_to_json(r)));
    } else if (is_op(v->step, "exclude")) {
        ovnha_divergence_note_preserved(r, json_object_get(answer, "preserved"));
        json_object_set_new(answer, "excluded",
                            json_boolean(ovnha_instance_has_diverged(r)));
    }
    v->answer = answer;
    send_answer(r);
}

static void fail_step(struct resident *r, const char *why)
{
    finish_step(r, json_pack("{s:s}", "error", why));
}

static int32_t child_readable(int32_t fd, int32_t events, void *aux)
{
    struct resident *r = aux;
    struct ovnha_verify *v = &r->reporting->verify;
    enum ovnha_result result;
    json_t *answer;

    (void)fd;
    (void)events;
    while ((result = jsonrpc_receive(&v->to_child, &answer, ovnha_now(), NULL)) ==
           OVNHA_OK) {
        if (!v->answer && number_of(answer) == number_of(v->step)) {
            finish_step(r, answer);
        } else {
            json_decref(answer);
        }
    }
    if (result != OVNHA_ERR_TIMEOUT) {
        stop_child(r);
        if (!v->answer) {
            fail_step(r, "the verifying process timed out or was killed");
        }
    }
    return 0;
}

static void serve(int fd, void *aux)
{
    const struct resident *r = aux;

    ovnha_verify_steps_serve(fd, r->context, ovnha_instance_node(r));
}

static enum ovnha_result start_child(struct resident *r, struct ovnha_err *err)
{
    struct ovnha_verify *v = &r->reporting->verify;
    const enum ovnha_result result =
        ovnha_child_start(&v->child, "ovnha-verify", serve, r, err);

    if (result != OVNHA_OK) {
        return result;
    }
    v->to_child = (struct jsonrpc_socket){.fd = v->child.fd,
                                          .stream = ovnha_json_stream_new(),
                                          .peer = "the verifying process"};
    if (!v->to_child.stream || fcntl(v->child.fd, F_SETFL, O_NONBLOCK) != 0 ||
        qb_loop_poll_add(r->loop, QB_LOOP_MED, v->child.fd, POLLIN, r, child_readable) !=
            0) {
        stop_child(r);
        return ovnha_fail(err, OVNHA_ERR_SYSTEM, "cannot watch the verifying process");
    }
    return OVNHA_OK;
}

static enum ovnha_result pass_to_child(struct resident *r, struct ovnha_err *err)
{
    struct ovnha_verify *v = &r->reporting->verify;
    enum ovnha_result result = v->child.fd < 0 ? start_child(r, err) : OVNHA_OK;
    OVNHA_AUTO_FREE char *text = NULL;

    if (result == OVNHA_OK) {
        result = jsonrpc_append(&text, json_incref(v->step), err);
    }
    if (result == OVNHA_OK) {
        result = jsonrpc_send(&v->to_child, text, ovnha_now(), err);
    }
    return result;
}

/* The finding is about one attachment: a replica that has reloaded since is left alone,
 * and so is one that was promoted. */
static bool exclude(struct resident *r, const json_t *step)
{
    const char *attachment = ovnha_json_string_or_empty(
        json_object_get(step, "attachments"), ovnha_instance_node(r));

    if (!ovnha_instance_attachment(r)[0] ||
        strcmp(attachment, ovnha_instance_attachment(r)) != 0) {
        return false;
    }
    ovnha_divergence_note(
        r, json_object_get(json_object_get(step, "tables"), ovnha_instance_node(r)));
    ovnha_resident_withdraw(r, OVNHA_WITHDRAWN_DIVERGED);
    ovnha_resident_wake(r);
    return true;
}

static void begin_step(struct resident *r, json_t *step)
{
    struct ovnha_verify *v = &r->reporting->verify;
    struct ovnha_err err;

    if (v->step && !v->answer) {
        stop_child(r); /* the command has given up on its previous step */
    }
    json_decref(v->step);
    json_decref(v->answer);
    v->step = json_incref(step);
    v->answer = NULL;
    if (is_op(step, "exclude") && !exclude(r, step)) {
        fail_step(r, "the replica has reconnected since the comparison");
    } else if (pass_to_child(r, &err) != OVNHA_OK) {
        fail_step(r, err.text);
    }
}

/*
 * The node on which the command runs.
 */

static void reply(struct resident *r, const json_t *answers)
{
    struct ovnha_verify *v = &r->reporting->verify;
    char *text = answers ? json_dumps(answers, JSON_COMPACT | JSON_SORT_KEYS) : NULL;

    ovnha_resident_reply(&v->asked.request, text ? text : "{}");
    free(text);
    json_decref(v->asked.step);
    json_decref(v->asked.answers);
    v->asked.step = v->asked.answers = NULL;
}

/* What stands for the answer of a node that is not worth waiting for; or NULL. */
static json_t *excuse(const struct resident *r, const char *node)
{
    if (!ovnha_resident_is_there(r, node)) {
        return json_pack("{s:s}", "skipped",
                         "the node is offline, or the resource is stopped there");
    }
    return NULL;
}

static void reply_if_complete(struct resident *r)
{
    struct ovnha_verify *v = &r->reporting->verify;
    const bool is_late = ovnha_deadline_passed(v->asked.deadline, ovnha_now());
    bool complete = true;
    const char *node;
    json_t *answer;

    json_object_foreach(v->asked.answers, node, answer)
    {
        json_t *instead = json_is_null(answer) ? excuse(r, node) : NULL;

        if (json_is_null(answer) && !instead && is_late) {
            instead = json_pack("{s:s}", "error", "no answer within the time limit");
        }
        complete = complete && (instead || !json_is_null(answer));
        if (instead) {
            json_object_set_new(v->asked.answers, node, instead);
        }
    }
    if (complete) {
        reply(r, v->asked.answers);
    }
}

static void send_step(struct resident *r)
{
    r->reporting->verify.asked.repeat_at = ovnha_deadline_after(ovnha_now(), REPEAT_MS);
    ovnha_resident_beat_with(r, "verify", json_incref(r->reporting->verify.asked.step));
}

static void send_end(struct resident *r, const json_t *step)
{
    ovnha_resident_beat_with(r, "verify",
                             json_pack("{s:s,s:s}", "session",
                                       ovnha_json_string_or_empty(step, "session"), "op",
                                       "end"));
}

static json_t *expected_answers(const struct resident *r, const json_t *step)
{
    json_t *answers = json_object();
    struct ovnha_voters nodes;

    ovnha_resident_candidates(r, &nodes);
    ovnha_voters_put(&nodes, ovnha_instance_node(r), "");
    for (size_t i = 0; i < nodes.n; i++) {
        if (is_addressed_to(step, nodes.voter[i].node)) {
            json_object_set_new(answers, nodes.voter[i].node, json_null());
        }
    }
    return answers;
}

void ovnha_verify_request(struct resident *r, struct ovnha_request *request,
                          const char *text)
{
    struct ovnha_verify *v = &r->reporting->verify;
    json_auto_t *step = json_loads(text, 0, NULL);
    const size_t length = strlen(ovnha_json_string_or_empty(step, "session"));

    if (length == 0 || length >= OVNHA_UUID_SIZE) {
        ovnha_request_refuse(request, "invalid verification request: it needs a session "
                                      "ID; use 'ovnha verify'");
    } else if (is_op(step, "end")) {
        send_end(r, step);
        ovnha_request_reply(request, "{}");
    } else if (v->asked.request ||
               (v->session[0] &&
                strcmp(v->session, ovnha_json_string_or_empty(step, "session")) != 0)) {
        ovnha_request_reply(request, "{}");
    } else {
        v->asked.request = request;
        v->asked.step = json_incref(step);
        v->asked.answers = expected_answers(r, step);
        v->asked.deadline =
            ovnha_deadline_after(ovnha_deadline_after(ovnha_now(), ANSWER_MS),
                                 json_integer_value(json_object_get(step, "ms")));
        send_step(r);
        reply_if_complete(r);
    }
}

/*
 * Messages.
 */

static bool is_asked(const struct ovnha_verify *v, const json_t *message)
{
    return v->asked.request && number_of(message) == number_of(v->asked.step) &&
           strcmp(ovnha_json_string_or_empty(message, "session"),
                  ovnha_json_string_or_empty(v->asked.step, "session")) == 0;
}

static void hear_step(struct resident *r, json_t *step)
{
    struct ovnha_verify *v = &r->reporting->verify;
    const char *session = ovnha_json_string_or_empty(step, "session");

    if (v->session[0] && strcmp(v->session, session) != 0) {
        if (is_asked(v, step)) {
            reply(r, NULL); /* another session came first */
        }
        return;
    }
    if (is_op(step, "end")) {
        end_session(r);
        return;
    }
    ovnha_text_copy(v->session, sizeof v->session, session);
    v->expires_at = ovnha_deadline_after(ovnha_now(), LEASE_MS);
    if (!is_addressed_to(step, ovnha_instance_node(r))) {
        return;
    }
    if (!v->step || number_of(step) > number_of(v->step)) {
        begin_step(r, step);
    } else if (v->answer) {
        send_answer(r);
    }
}

static void hear_answer(struct resident *r, const json_t *message)
{
    json_t *answers = r->reporting->verify.asked.answers;
    const char *node = ovnha_json_string_or_empty(message, "node");

    if (is_asked(&r->reporting->verify, message) &&
        json_is_null(json_object_get(answers, node))) {
        json_object_set(answers, node, json_object_get(message, "answer"));
        reply_if_complete(r);
    }
}

bool ovnha_verify_hear(struct resident *r, json_t *message)
{
    json_t *step = json_object_get(message, "verify");
    const json_t *answer = json_object_get(message, "verified");

    if (step) {
        hear_step(r, step);
    } else if (answer) {
        hear_answer(r, answer);
    }
    return step || answer;
}

void ovnha_verify_run(struct resident *r)
{
    struct ovnha_verify *v = &r->reporting->verify;

    if (v->asked.request && !ovnha_request_is_awaited(v->asked.request)) {
        send_end(r, v->asked.step);
        reply(r, NULL);
    }
    if (v->asked.request) {
        reply_if_complete(r);
    }
    if (v->asked.request && ovnha_deadline_passed(v->asked.repeat_at, ovnha_now())) {
        send_step(r);
    }
    if (v->session[0] && ovnha_deadline_passed(v->expires_at, ovnha_now())) {
        end_session(r);
    }
}

void ovnha_verify_free(struct resident *r)
{
    struct ovnha_verify *v = &r->reporting->verify;

    ovnha_resident_refuse(&v->asked.request, "the ovnha daemon is stopping");
    json_decref(v->asked.step);
    json_decref(v->asked.answers);
    v->asked.step = v->asked.answers = NULL;
    end_session(r);
}
