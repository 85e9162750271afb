/* SPDX-License-Identifier: Apache-2.0 */
/* Routes the messages of a session. */
#include "session.h"

#include <string.h>

#include <ovnha/saved_copy.h>

#include "gate/round.h"
#include "libovnha/base/json_member.h"
#include "libovnha/ovsdb/schema_bridge.h"

/* Only messages with rows may be longer, and those go to the spool. */
#define MESSAGE_LIMIT (2 * (size_t)1024 * 1024)

#define ACTIVE  "the active server"
#define REPLICA "the replica"

static void fail(struct feeder_session *session, const char *sender, const char *problem)
{
    ovnha_fail(&session->err, OVNHA_ERR_PROTOCOL, "%s %s", sender, problem);
    session->state = FEEDER_STATE_FAILED;
}

static void clear(struct gate_buffer *buffer)
{
    gate_buffer_consume(buffer, buffer->length);
}

static void replace(json_t **variable, json_t *value)
{
    json_decref(*variable);
    *variable = json_incref(value);
}

typedef void relay_fn(struct feeder_session *session, const char *bytes, size_t size);

static void pass_rest(struct feeder_session *session, struct feeder_input *input,
                      relay_fn *relay)
{
    gate_buffer_move(&input->message, &input->bytes);
    if (input->message.length > 0) {
        relay(session, gate_buffer_data(&input->message), input->message.length);
    }
    clear(&input->message);
}

static void start_relaying(struct feeder_session *session)
{
    session->state = FEEDER_STATE_REPLICATING;
    gate_buffer_move(session->config.to_replica, &session->deferred);
    pass_rest(session, &session->active, feeder_session_from_active);
    pass_rest(session, &session->replica, feeder_session_from_replica);
}

/*
 * Before the monitor request.
 */

static bool has_all_tables(const json_t *requested, const json_t *schema)
{
    json_t *tables = json_object_get(schema, "tables"), *table;
    const char *name;

    json_object_foreach(tables, name, table)
    {
        if (!json_object_get(requested, name)) {
            return false;
        }
    }
    return true;
}

static void start_resume(struct feeder_session *session, json_t *request)
{
    clear(&session->replica.message);
    session->resume = feeder_resume_new(&session->config, request, session->schema,
                                        json_string_value(session->server_id));
    session->state = FEEDER_STATE_COMPARING;
}

/* A replica that excludes some tables would keep their old rows and look attached. */
static void handle_monitor_request(struct feeder_session *session, json_t *request)
{
    const json_t *tables = json_array_get(json_object_get(request, "params"), 2);

    if (!json_is_string(session->server_id) || !json_is_object(session->schema) ||
        !json_is_object(tables) || !json_object_get(request, "id")) {
        fail(session, REPLICA, "sent an unexpected monitor request");
    } else if (json_object_size(tables) == 0) {
        start_resume(session, request);
    } else if (has_all_tables(tables, session->schema)) {
        start_relaying(session);
    } else {
        fail(session, REPLICA, "excludes only some tables; exclude all or none");
    }
}

static void handle_early_request(struct feeder_session *session)
{
    json_auto_t *request = feeder_input_parse(&session->replica);
    const char *method = ovnha_json_string_or_empty(request, "method");
    const char *name =
        json_string_value(json_array_get(json_object_get(request, "params"), 0));
    const bool is_ours = name && strcmp(name, session->config.database) == 0;

    if (strcmp(method, "get_server_id") == 0) {
        replace(&session->server_id_request, json_object_get(request, "id"));
    } else if (strcmp(method, "get_schema") == 0 && is_ours) {
        replace(&session->schema_request, json_object_get(request, "id"));
    } else if (strcmp(method, "monitor") == 0 && is_ours) {
        handle_monitor_request(session, request);
    }
    gate_buffer_move(session->config.to_active, &session->replica.message);
}

/* If the schemas cannot be bridged, the replica decides as it would without a feeder. */
static void present_schema(struct feeder_session *session, json_t *reply)
{
    json_t *own = NULL, *presented = NULL;

    replace(&session->schema, json_object_get(reply, "result"));
    session->is_widened =
        !session->config.ledger &&
        ovnha_saved_copy_schema(session->config.path, &own, NULL) == OVNHA_OK &&
        ovnha_schema_bridge(own, session->schema, &presented, NULL) == OVNHA_OK &&
        presented;
    if (session->is_widened) {
        json_object_set_new(reply, "result", presented);
        clear(&session->active.message);
        gate_buffer_append_json(&session->active.message, json_incref(reply));
    }
    json_decref(own);
}

static void handle_early_reply(struct feeder_session *session)
{
    json_auto_t *reply = feeder_input_parse(&session->active);
    const json_t *id = gate_is_success(session->active.framer.members)
                           ? json_object_get(reply, "id")
                           : NULL;

    if (json_equal(id, session->server_id_request)) {
        replace(&session->server_id, json_object_get(reply, "result"));
        replace(&session->server_id_request, NULL);
    } else if (json_equal(id, session->schema_request)) {
        present_schema(session, reply);
        replace(&session->schema_request, NULL);
    }
    gate_buffer_move(session->config.to_replica, &session->active.message);
}

/*
 * During a resume.
 */

/* Any other echo request is a gate's, which only the replica may answer. */
static bool is_probe(const struct gate_token *members)
{
    return gate_token_is(&members[GATE_METHOD], "\"echo\"") &&
           gate_token_is(&members[GATE_ID], "\"echo\"");
}

static void answer_probe(struct feeder_input *input, struct gate_buffer *output)
{
    clear(&input->message);
    gate_buffer_append_text(output, "{\"id\":\"echo\",\"result\":[],\"error\":null}");
}

static void handle_active_message(struct feeder_session *session)
{
    struct feeder_input *input = &session->active;
    const struct gate_token *members = input->framer.members;

    if (feeder_resume_claims(members)) {
        feeder_resume_store(session->resume, &input->message);
        feeder_resume_receive(session->resume, members);
    } else if (input->is_spooled ||
               session->deferred.length + input->message.length > MESSAGE_LIMIT) {
        fail(session, ACTIVE, "sent too much that was not requested");
    } else if (is_probe(members)) {
        answer_probe(input, session->config.to_active);
    } else {
        gate_buffer_move(&session->deferred, &input->message);
    }
    input->is_spooled = false;
}

/* Nothing can be sent within the reply, which itself counts as an answer to a probe. */
static void handle_replica_message(struct feeder_session *session)
{
    struct feeder_input *input = &session->replica;
    const struct gate_token *members = input->framer.members;

    if (feeder_resume_confirm(session->resume, members) ||
        (is_probe(members) && session->resume->step == FEEDER_REPLYING)) {
        clear(&input->message);
    } else if (is_probe(members)) {
        answer_probe(input, session->config.to_replica);
    } else {
        gate_buffer_move(session->config.to_active, &input->message);
    }
}

static void finish_resume(struct feeder_session *session)
{
    feeder_resume_free(session->resume);
    session->resume = NULL;
    start_relaying(session);
}

static void follow_resume(struct feeder_session *session)
{
    const struct feeder_resume *resume = session->resume;

    if (resume->step == FEEDER_FAILED) {
        session->state = FEEDER_STATE_FAILED;
        session->failure = resume->failure;
        session->err = resume->err;
    } else if (resume->step == FEEDER_RESUMED) {
        finish_resume(session);
    } else if (resume->step == FEEDER_READY && !session->has_summary) {
        session->summary = resume->summary;
        session->has_summary = true;
        session->state = FEEDER_STATE_READY;
    }
}

void feeder_session_apply(struct feeder_session *session)
{
    session->state = FEEDER_STATE_APPLYING;
    session->progress++;
    feeder_resume_apply(session->resume);
    follow_resume(session);
}

const char *feeder_session_question(const struct feeder_session *session)
{
    return session->state == FEEDER_STATE_COMPARING ? session->resume->compare.open
                                                    : NULL;
}

void feeder_session_answer(struct feeder_session *session, const char *text)
{
    if (feeder_session_question(session)) {
        feeder_compare_receive(&session->resume->compare, text);
    }
}

/* Once the differences are final, the active server's probes wait behind its updates. */
void feeder_session_keep_alive(struct feeder_session *session)
{
    if (session->state == FEEDER_STATE_READY || session->state == FEEDER_STATE_APPLYING) {
        gate_buffer_append_text(session->config.to_active, GATE_IGNORED_MESSAGE);
    }
}

/*
 * Input.
 */

/* Returns whether `input` now has a whole message. */
static bool frame(struct feeder_session *session, struct feeder_input *input,
                  const char *sender)
{
    const enum gate_frame frame = feeder_input_scan(input);

    if (frame == GATE_FRAME_INVALID) {
        fail(session, sender,
             "did not send JSON-RPC; check that both sides use the same "
             "protocol");
    } else if (frame == GATE_FRAME_PARTIAL && input->message.length > MESSAGE_LIMIT) {
        if (input == &session->active && session->resume) {
            feeder_resume_store(session->resume, &input->message);
            input->is_spooled = true;
            session->progress++;
        } else {
            fail(session, sender, "sent a message that is too long");
        }
    }
    return frame == GATE_FRAME_COMPLETE;
}

static bool read_replica(struct feeder_session *session)
{
    if (session->replica.bytes.length == 0) {
        return false;
    }
    if (frame(session, &session->replica, REPLICA)) {
        (session->resume ? handle_replica_message : handle_early_request)(session);
    }
    return true;
}

/* Later messages than the one that made the differences final stay as they are. */
static bool read_active(struct feeder_session *session)
{
    if (session->active.bytes.length == 0 ||
        (session->resume &&
         (session->resume->is_reading || session->resume->step >= FEEDER_READY))) {
        return false;
    }
    if (frame(session, &session->active, ACTIVE)) {
        (session->resume ? handle_active_message : handle_early_reply)(session);
    }
    return true;
}

/* Updates keep coming while a server is waited for, so they are no progress. */
static bool work_on_resume(struct feeder_session *session)
{
    struct feeder_resume *resume = session->resume;
    const bool reads_update = resume->is_reading && resume->fetch.source == FEEDER_UPDATE;
    const bool worked = feeder_resume_work(resume);

    session->progress += worked && !reads_update;
    return worked;
}

bool feeder_session_work(struct feeder_session *session)
{
    if (session->state == FEEDER_STATE_REPLICATING ||
        session->state == FEEDER_STATE_FAILED) {
        return false;
    }
    if (session->state == FEEDER_STATE_READY && !session->config.hold) {
        feeder_session_apply(session);
        return true;
    }
    /* Hashing takes long, and must not delay a probe.  Other work must not wait for a
     * pause in the updates. */
    const bool is_hashing = session->resume && session->resume->step == FEEDER_HASHING;
    const bool worked = read_replica(session) || (is_hashing && read_active(session)) ||
                        (session->resume && work_on_resume(session)) ||
                        read_active(session);

    if (session->resume && session->state != FEEDER_STATE_FAILED) {
        follow_resume(session);
    }
    return worked;
}

void feeder_session_from_active(struct feeder_session *session, const char *bytes,
                                size_t size)
{
    if (session->state != FEEDER_STATE_REPLICATING) {
        gate_buffer_append(&session->active.bytes, bytes, size);
        return;
    }
    feeder_announcements_from_active(&session->announcements, bytes, size);
    gate_buffer_append(session->config.to_replica, bytes, size);
}

void feeder_session_from_replica(struct feeder_session *session, const char *bytes,
                                 size_t size)
{
    if (session->state != FEEDER_STATE_REPLICATING) {
        gate_buffer_append(&session->replica.bytes, bytes, size);
        return;
    }
    feeder_announcements_from_replica(&session->announcements, bytes, size);
    gate_buffer_append(session->config.to_active, bytes, size);
}

void feeder_session_free(struct feeder_session *session)
{
    feeder_resume_free(session->resume);
    feeder_announcements_free(&session->announcements);
    feeder_input_reset(&session->active);
    feeder_input_reset(&session->replica);
    clear(&session->deferred);
    json_decref(session->server_id_request);
    json_decref(session->schema_request);
    json_decref(session->server_id);
    json_decref(session->schema);
}
