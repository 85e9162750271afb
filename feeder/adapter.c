/* SPDX-License-Identifier: Apache-2.0 */
/* Translates between a relay and the sessions that resume it. */
#include "adapter.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "libovnha/base/cleanup.h"
#include "libovnha/base/json_member.h"
#include "question.h"

/* The IDs of the adapter's own requests.  The last two also name their monitors. */
#define SERVER_ID      "adapter-server"
#define SCHEMA_ID      "adapter-schema"
#define CANCEL_ID      "adapter-cancel"
#define MONITOR_ID     "adapter-monitor"
#define DIFFERENCES_ID "adapter-differences"
#define AS_JSON(ID)    "\"" ID "\""

/* A longer message of the session goes to the spool. */
#define MESSAGE_LIMIT ((size_t)1024 * 1024)

static void format_id(const struct gate_token *members, char id[GATE_TOKEN_SIZE + 1])
{
    snprintf(id, GATE_TOKEN_SIZE + 1, "%.*s", (int)members[GATE_ID].length,
             members[GATE_ID].text);
}

/* Takes over `result`.  Either that or `error` is NULL. */
static void reply(struct gate_buffer *output, const char *id, json_t *result,
                  const char *error)
{
    gate_buffer_append_json(output, json_pack("{s:o?, s:o?, s:s?}", "id",
                                              json_loads(id, JSON_DECODE_ANY, NULL),
                                              "result", result, "error", error));
}

/*
 * Requests to the session.
 */

static void send_request(const struct feeder_adapter *adapter, const char *id,
                         const char *method, json_t *params)
{
    gate_buffer_append_json(
        adapter->to_session,
        json_pack("{s:s, s:s, s:o}", "id", id, "method", method, "params", params));
}

/* Names the columns, to leave out "_version". */
static json_t *request_tables(const struct feeder_schema *schema, bool initial)
{
    json_t *tables = json_object();

    for (size_t i = 0; i < schema->n_tables; i++) {
        const struct feeder_table *table = &schema->tables[i];
        json_t *columns = json_array();

        for (size_t k = 0; k < table->n_columns; k++) {
            json_array_append_new(columns, json_string(table->columns[k].name.bytes));
        }
        json_object_set_new(tables, table->name.bytes,
                            json_pack("{s:o, s:{s:b}}", "columns", columns, "select",
                                      "initial", initial));
    }
    return tables;
}

/* A request for no table makes the session resume. */
static void request_rows(struct feeder_adapter *adapter)
{
    if (!adapter->has_schema || !adapter->updates.request) {
        return;
    }
    json_t *tables = adapter->updates.has_replied
                         ? json_object()
                         : request_tables(&adapter->ledger.schema, true);

    feeder_ledger_finish_hashes(&adapter->ledger);
    send_request(adapter, MONITOR_ID, "monitor",
                 json_pack("[s, s, o]", adapter->database, MONITOR_ID, tables));
}

/* A resume needs a monitor with whole rows, which is too expensive for large sets.  That
 * monitor reports every change up to the reply for the new one. */
static void request_differences(const struct feeder_adapter *adapter)
{
    send_request(adapter, DIFFERENCES_ID, "monitor_cond",
                 json_pack("[s, s, o]", adapter->database, DIFFERENCES_ID,
                           request_tables(&adapter->ledger.schema, false)));
    send_request(adapter, CANCEL_ID, "monitor_cancel", json_pack("[s]", MONITOR_ID));
}

/*
 * Messages of the relay.
 */

/* A relay reads only the names of the columns. */
static json_t *server_schema(void)
{
    return json_pack("{s:s, s:{s:{s:{s:{}, s:{}, s:{}, s:{}, s:{}, s:{}, s:{}}}}}",
                     "name", "_Server", "tables", "Database", "columns", "name", "model",
                     "connected", "leader", "schema", "cid", "index");
}

static json_t *server_rows(const struct feeder_adapter *adapter)
{
    OVNHA_AUTO_FREE char *schema =
        feeder_json_to_line(json_incref(adapter->ledger.schema.json));
    json_t *rows = json_pack("{s:{s:{s:{s:s, s:s, s:b, s:s}}}}", "Database",
                             "00000000-0000-4000-8000-000000000000", "initial", "name",
                             adapter->database, "model", "standalone", "connected", true,
                             "schema", schema);

    return rows;
}

/* A relay asks for transaction IDs only if its source has the database _Server. */
static void answer_request(struct feeder_adapter *adapter, const char *id)
{
    json_auto_t *request = feeder_input_parse(&adapter->relay);
    json_t *params = json_object_get(request, "params");
    const char *method = ovnha_json_string_or_empty(request, "method");
    const char *name = json_string_value(json_array_get(params, 0));
    const bool is_server = name && strcmp(name, "_Server") == 0;

    if (!json_object_get(request, "id")) {
        adapter->problem = "a message is not JSON-RPC";
    } else if (strcmp(method, "echo") == 0) {
        reply(&adapter->replies, id, json_incref(params), NULL);
    } else if (is_server && strcmp(method, "get_schema") == 0) {
        reply(&adapter->replies, id, server_schema(), NULL);
    } else if (is_server && strcmp(method, "monitor_cond") == 0) {
        reply(&adapter->replies, id, server_rows(adapter), NULL);
    } else if (name && strcmp(name, adapter->database) == 0 &&
               strcmp(method, "monitor_cond_since") == 0 && json_array_get(params, 1) &&
               !adapter->updates.request) {
        adapter->updates.request = json_incref(request);
        request_rows(adapter);
    } else {
        reply(&adapter->replies, id, NULL, "not supported");
    }
}

/* The IDL begins the comment of each transaction with a line that names its program. */
static bool is_from_chassis(const struct gate_buffer *message)
{
    static const char comment[] = "\"comment\":\"ovn-controller";
    const char *text = gate_buffer_data(message);
    const char *found = memmem(text, message->length - 1, comment, strlen(comment));

    return found && (found[strlen(comment)] == '"' || found[strlen(comment)] == '\\');
}

static void handle_relay_message(struct feeder_adapter *adapter)
{
    const struct gate_token *members = adapter->relay.framer.members;
    char id[GATE_TOKEN_SIZE + 1];

    format_id(members, id);
    if (gate_token_is_null(&members[GATE_ID])) {
        return;
    }
    if (gate_token_is(&members[GATE_METHOD], "\"transact\"")) {
        json_object_set_new(adapter->transactions, id,
                            json_boolean(is_from_chassis(&adapter->relay.message)));
        gate_buffer_move(&adapter->writes, &adapter->relay.message);
    } else if (!gate_token_is_null(&members[GATE_METHOD])) {
        answer_request(adapter, id);
    } else if (strcmp(id, FEEDER_RECEIPT_ID) == 0) {
        feeder_updates_take_receipt(&adapter->updates);
    }
}

/*
 * Messages of the session.
 */

static void take_schema(struct feeder_adapter *adapter, struct json_pull *reader)
{
    json_pull_require(reader, json_pull_find(reader, "result"));
    json_auto_t *schema = json_pull_value(reader);

    if (!json_is_object(schema) ||
        (!adapter->ledger.schema.json &&
         !feeder_ledger_init(&adapter->ledger, schema, adapter->client_resume))) {
        adapter->problem = "the active server does not have this database";
    } else if (!json_equal(schema, adapter->ledger.schema.json)) {
        adapter->problem = "the schema has changed";
    } else {
        adapter->has_schema = true;
        request_rows(adapter);
    }
}

static void take_monitor_reply(struct feeder_adapter *adapter, struct json_pull *reader)
{
    json_pull_require(reader, adapter->updates.request && adapter->has_schema &&
                                  json_pull_find(reader, "result"));
    feeder_ledger_update(&adapter->ledger, reader);
    adapter->updates.is_due = adapter->is_current = true;
    request_differences(adapter);
}

static void take_update(struct feeder_adapter *adapter, struct json_pull *reader)
{
    size_t n = 0;

    json_pull_require(reader, adapter->is_current && json_pull_find(reader, "params") &&
                                  json_pull_element(reader, &n));
    json_pull_text(reader);
    json_pull_require(reader, json_pull_element(reader, &n));
    feeder_ledger_update(&adapter->ledger, reader);
    adapter->updates.is_due = true;
}

static void take_reply(struct feeder_adapter *adapter, const char *id,
                       struct json_pull *reader)
{
    if (strcmp(id, AS_JSON(SCHEMA_ID)) == 0) {
        take_schema(adapter, reader);
    } else if (strcmp(id, AS_JSON(MONITOR_ID)) == 0) {
        take_monitor_reply(adapter, reader);
    } else if (strcmp(id, AS_JSON(DIFFERENCES_ID)) == 0) {
        adapter->gets_differences = true;
        if (!gate_is_success(adapter->session.framer.members)) {
            adapter->problem = "the active server has refused a monitor; see its log";
        }
    } else if (json_object_del(adapter->transactions, id) == 0) {
        const struct json_text text = json_pull_text(reader);

        gate_buffer_append(&adapter->replies, text.bytes, text.length);
    }
}

static void spool_message(struct feeder_adapter *adapter)
{
    struct gate_buffer *message = &adapter->session.message;

    feeder_store_append(&adapter->spool, feeder_text_of(message));
    gate_buffer_consume(message, message->length);
}

static struct json_pull read_session_message(struct feeder_adapter *adapter)
{
    if (feeder_store_size(&adapter->spool) == 0) {
        return json_pull_of_text(feeder_text_of(&adapter->session.message));
    }
    spool_message(adapter);
    return feeder_store_read(&adapter->spool);
}

static void handle_session_message(struct feeder_adapter *adapter)
{
    const struct gate_token *members = adapter->session.framer.members;
    const struct gate_token *method = &members[GATE_METHOD];
    struct json_pull reader = read_session_message(adapter);
    char id[GATE_TOKEN_SIZE + 1];

    format_id(members, id);
    if (gate_token_is(method, adapter->gets_differences ? "\"update2\"" : "\"update\"")) {
        take_update(adapter, &reader);
    } else if (gate_token_is(method, "\"echo\"")) {
        reply(adapter->to_session, id, json_array(), NULL);
    } else if (gate_token_is_null(method)) {
        take_reply(adapter, id, &reader);
    }
    if (reader.error) {
        adapter->problem = "a temporary file in /var/tmp cannot be read";
    }
    json_pull_free(&reader);
    feeder_store_free(&adapter->spool);
}

/*
 * Input.
 */

/* Returns whether there was any input. */
static bool read_some(struct feeder_adapter *adapter, struct feeder_input *input,
                      void (*handle)(struct feeder_adapter *))
{
    if (adapter->problem || input->bytes.length == 0) {
        return false;
    }
    const enum gate_frame frame = feeder_input_scan(input);

    if (frame == GATE_FRAME_INVALID) {
        adapter->problem = "a message is not JSON-RPC";
    } else if (frame == GATE_FRAME_COMPLETE) {
        handle(adapter);
        gate_buffer_consume(&input->message, input->message.length);
    } else if (input == &adapter->session && input->message.length >= MESSAGE_LIMIT) {
        spool_message(adapter);
    }
    return true;
}

/* Returns whether the ledger may be changed.  Between sessions nothing may wait, so a
 * resume starts from the rows that the relay has been sent. */
static bool send_to_relay(struct feeder_adapter *adapter, ovnha_msec now)
{
    const bool is_open = feeder_updates_send(&adapter->updates, adapter->is_current, now);

    if (is_open && !adapter->updates.is_due) {
        gate_buffer_move(adapter->to_relay, &adapter->replies);
    }
    return is_open;
}

/* A write waits for the resume, so that its reply follows its update, as on a server. */
void feeder_adapter_work(struct feeder_adapter *adapter, ovnha_msec now)
{
    do {
        while (adapter->ledger.schema.json &&
               read_some(adapter, &adapter->relay, handle_relay_message)) {
        }
    } while (send_to_relay(adapter, now) &&
             read_some(adapter, &adapter->session, handle_session_message));
    if (adapter->is_current) {
        gate_buffer_move(adapter->to_session, &adapter->writes);
    }
    if (!adapter->problem) {
        adapter->problem = adapter->ledger.problem;
    }
}

void feeder_adapter_begin_session(struct feeder_adapter *adapter)
{
    send_request(adapter, SERVER_ID, "get_server_id", json_array());
    send_request(adapter, SCHEMA_ID, "get_schema", json_pack("[s]", adapter->database));
}

/* A relay that loses its source gives its clients the same error.  The IDL then repeats
 * the transaction only after it has seen a change. */
unsigned feeder_adapter_end_session(struct feeder_adapter *adapter)
{
    unsigned n_unmarked = 0;
    const char *id;
    json_t *value;

    if (adapter->is_current) {
        json_object_foreach(adapter->transactions, id, value)
        {
            reply(&adapter->replies, id, NULL, "canceled");
            n_unmarked +=
                !(json_is_true(value) && feeder_updates_mark(&adapter->updates));
        }
        json_object_clear(adapter->transactions);
    }
    feeder_input_reset(&adapter->session);
    feeder_store_free(&adapter->spool);
    adapter->has_schema = adapter->is_current = adapter->gets_differences = false;
    return n_unmarked;
}

void feeder_adapter_init(struct feeder_adapter *adapter, const char *database,
                         bool client_resume, struct gate_buffer *to_relay,
                         struct gate_buffer *to_session)
{
    *adapter = (struct feeder_adapter){
        .database = database,
        .client_resume = client_resume,
        .to_relay = to_relay,
        .to_session = to_session,
        .updates = {.ledger = &adapter->ledger, .output = to_relay},
        .transactions = json_object(),
    };
}

void feeder_adapter_free(struct feeder_adapter *adapter)
{
    feeder_input_reset(&adapter->relay);
    feeder_input_reset(&adapter->session);
    feeder_store_free(&adapter->spool);
    feeder_ledger_free(&adapter->ledger);
    gate_buffer_consume(&adapter->writes, adapter->writes.length);
    gate_buffer_consume(&adapter->replies, adapter->replies.length);
    json_decref(adapter->updates.request);
    json_decref(adapter->transactions);
}
