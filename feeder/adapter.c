/* SPDX-License-Identifier: Apache-2.0 */
/* Translates between a relay and the sessions that resume it. */
#include "adapter.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "libovnha/base/json_member.h"
#include "question.h"

/* The IDs of the adapter's own requests. */
#define SERVER_ID   "adapter-server"
#define SCHEMA_ID   "adapter-schema"
#define MONITOR_ID  "adapter-monitor"
#define AS_JSON(ID) "\"" ID "\""

static const json_t *parameter(const json_t *request, size_t i)
{
    return json_array_get(json_object_get(request, "params"), i);
}

static void format_id(const struct gate_token *members, char id[GATE_TOKEN_SIZE + 1])
{
    snprintf(id, GATE_TOKEN_SIZE + 1, "%.*s", (int)members[GATE_ID].length,
             members[GATE_ID].text);
}

static void refuse(const struct feeder_adapter *adapter, const char *id,
                   const char *error)
{
    feeder_json_append(adapter->to_relay, json_pack("{s:o?, s:n, s:s}", "id",
                                                    json_loads(id, JSON_DECODE_ANY, NULL),
                                                    "result", "error", error));
}

static void send_request(const struct feeder_adapter *adapter, const char *id,
                         const char *method, json_t *params)
{
    feeder_json_append(
        adapter->to_session,
        json_pack("{s:s, s:s, s:o}", "id", id, "method", method, "params", params));
}

/* A request for no table makes the session resume. */
static void send_monitor_request(const struct feeder_adapter *adapter)
{
    const json_t *request = adapter->monitor_request;

    send_request(adapter, MONITOR_ID, "monitor",
                 adapter->has_loaded
                     ? json_pack("[s, O, {}]", adapter->database, parameter(request, 1))
                     : json_incref(json_object_get(request, "params")));
}

/*
 * Messages of the relay.
 */

/* Without _Server and the conditional monitors, a relay falls back to "monitor", whose
 * updates have whole rows. */
static void answer_early_request(struct feeder_adapter *adapter, const char *id)
{
    json_t *request = feeder_input_parse(&adapter->relay);
    const char *method = ovnha_json_string_or_empty(request, "method");
    const char *name = json_string_value(parameter(request, 0));
    const bool is_ours = name && strcmp(name, adapter->database) == 0;

    if (!json_object_get(request, "id")) {
        adapter->problem = "a message is not JSON-RPC";
    } else if (is_ours && strcmp(method, "get_schema") == 0) {
        feeder_json_append(adapter->to_relay,
                           json_pack("{s:O, s:O, s:n}", "id",
                                     json_object_get(request, "id"), "result",
                                     adapter->ledger.schema.json, "error"));
    } else if (is_ours && strcmp(method, "monitor") == 0 && parameter(request, 2) &&
               !adapter->monitor_request) {
        adapter->monitor_request = json_incref(request);
        send_monitor_request(adapter);
    } else {
        refuse(adapter, id, "not supported");
    }
    json_decref(request);
}

static void handle_relay_message(struct feeder_adapter *adapter)
{
    const struct gate_token *members = adapter->relay.framer.members;
    const bool is_request = !gate_token_is_null(&members[GATE_METHOD]) &&
                            !gate_token_is_null(&members[GATE_ID]);
    char id[GATE_TOKEN_SIZE + 1];

    format_id(members, id);
    if (is_request && !adapter->has_loaded) {
        answer_early_request(adapter, id);
        return;
    }
    if (is_request) {
        json_object_set_new(adapter->forwarded, id, json_true());
    }
    gate_buffer_move(adapter->to_session, &adapter->relay.message);
}

/*
 * Messages of the session.
 */

static void take_schema(struct feeder_adapter *adapter)
{
    json_t *reply = feeder_input_parse(&adapter->session);
    json_t *schema = json_object_get(reply, "result");

    if (!json_is_object(schema) ||
        (!adapter->ledger.schema.json && !feeder_ledger_init(&adapter->ledger, schema))) {
        adapter->problem = "the active server does not have this database";
    } else if (!json_equal(schema, adapter->ledger.schema.json)) {
        adapter->problem = "the schema has changed";
    } else if (adapter->monitor_request) {
        send_monitor_request(adapter);
    }
    adapter->has_schema = true;
    json_decref(reply);
}

/* Returns a reader of the current message, at the value of its member `name`. */
static struct feeder_reader find_member(const struct feeder_adapter *adapter,
                                        const char *name)
{
    const struct gate_buffer *message = &adapter->session.message;
    struct feeder_reader reader = feeder_reader_of_text(
        (struct feeder_text){gate_buffer_data(message), message->length});

    feeder_reader_require(&reader, feeder_reader_find(&reader, name));
    return reader;
}

static bool record_rows(struct feeder_adapter *adapter, struct feeder_reader *reader)
{
    feeder_ledger_update(&adapter->ledger, reader);
    if (reader->failed) {
        adapter->problem = "the active server sent an error or invalid rows; see its log";
    }
    return !reader->failed;
}

/* The relay gets the first reply as such, and the differences in each later one as an
 * update. */
static void pass_monitor_reply(struct feeder_adapter *adapter)
{
    const json_t *request = adapter->monitor_request;
    const bool is_update = adapter->has_loaded;
    struct feeder_reader reader = find_member(adapter, "result");
    struct gate_buffer *output = adapter->to_relay;
    const off_t start = feeder_reader_tell(&reader);

    feeder_reader_require(&reader, request && adapter->has_schema);
    if (!record_rows(adapter, &reader)) {
        return;
    }
    gate_buffer_append_text(output,
                            is_update ? "{\"id\":null,\"method\":\"update\",\"params\":["
                                      : "{\"error\":null,\"id\":");
    feeder_json_append(output,
                       json_deep_copy(is_update ? parameter(request, 1)
                                                : json_object_get(request, "id")));
    gate_buffer_append_text(output, is_update ? "," : ",\"result\":");
    gate_buffer_append(output, gate_buffer_data(&adapter->session.message) + start,
                       (size_t)(feeder_reader_tell(&reader) - start));
    gate_buffer_append_text(output, is_update ? "]}" : "}");
    adapter->has_loaded = adapter->is_current = true;
}

static void pass_update(struct feeder_adapter *adapter)
{
    struct feeder_reader reader = find_member(adapter, "params");
    size_t n = 0;

    feeder_reader_require(&reader,
                          adapter->is_current && feeder_reader_element(&reader, &n));
    feeder_reader_value(&reader);
    feeder_reader_require(&reader, feeder_reader_element(&reader, &n));
    if (record_rows(adapter, &reader)) {
        gate_buffer_move(adapter->to_relay, &adapter->session.message);
    }
}

static void handle_session_message(struct feeder_adapter *adapter)
{
    const struct gate_token *members = adapter->session.framer.members;
    char id[GATE_TOKEN_SIZE + 1];

    format_id(members, id);
    if (gate_token_is(&members[GATE_METHOD], "\"update\"")) {
        pass_update(adapter);
    } else if (strcmp(id, AS_JSON(SCHEMA_ID)) == 0) {
        take_schema(adapter);
    } else if (strcmp(id, AS_JSON(MONITOR_ID)) == 0) {
        pass_monitor_reply(adapter);
    } else if (!gate_token_is_null(&members[GATE_METHOD]) ||
               json_object_del(adapter->forwarded, id) == 0) {
        gate_buffer_move(adapter->to_relay, &adapter->session.message);
    }
}

/*
 * Input.
 */

static void read_messages(struct feeder_adapter *adapter, struct feeder_input *input,
                          void (*handle)(struct feeder_adapter *))
{
    while (!adapter->problem && input->bytes.length > 0) {
        const enum gate_frame frame = feeder_input_scan(input);

        if (frame == GATE_FRAME_INVALID) {
            adapter->problem = "a message is not JSON-RPC";
        } else if (frame == GATE_FRAME_COMPLETE) {
            handle(adapter);
            gate_buffer_consume(&input->message, input->message.length);
        }
    }
}

/* A write waits for the resume, so that its reply follows its update, as on a server. */
void feeder_adapter_work(struct feeder_adapter *adapter)
{
    read_messages(adapter, &adapter->session, handle_session_message);
    if (adapter->has_loaded ? adapter->is_current : adapter->has_schema) {
        read_messages(adapter, &adapter->relay, handle_relay_message);
    }
}

void feeder_adapter_begin_session(struct feeder_adapter *adapter)
{
    adapter->forwarded = json_object();
    send_request(adapter, SERVER_ID, "get_server_id", json_array());
    send_request(adapter, SCHEMA_ID, "get_schema", json_pack("[s]", adapter->database));
}

/* A relay that loses its source gives its clients the same error. */
void feeder_adapter_end_session(struct feeder_adapter *adapter)
{
    const char *id;
    json_t *value;

    json_object_foreach(adapter->forwarded, id, value)
    {
        refuse(adapter, id, "canceled");
    }
    json_decref(adapter->forwarded);
    adapter->forwarded = NULL;
    feeder_input_reset(&adapter->session);
    adapter->has_schema = adapter->is_current = false;
}

void feeder_adapter_free(struct feeder_adapter *adapter)
{
    feeder_input_reset(&adapter->relay);
    feeder_input_reset(&adapter->session);
    feeder_ledger_free(&adapter->ledger);
    json_decref(adapter->monitor_request);
    json_decref(adapter->forwarded);
}
