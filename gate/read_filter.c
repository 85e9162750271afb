/* SPDX-License-Identifier: Apache-2.0 */
#include "read_filter.h"

#include <string.h>

static const char *const read_methods[] = {"cancel",
                                           "echo",
                                           "get_schema",
                                           "get_server_id",
                                           "list_dbs",
                                           "monitor",
                                           "monitor_cancel",
                                           "monitor_cond",
                                           "monitor_cond_change",
                                           "monitor_cond_since",
                                           "set_db_change_aware",
                                           NULL};

static const char *const read_operations[] = {"abort",  "assert", "comment",
                                              "select", "wait",   NULL};

static bool is_among(const json_t *name, const char *const *names)
{
    for (; json_is_string(name) && *names; names++) {
        if (strcmp(json_string_value(name), *names) == 0) {
            return true;
        }
    }
    return false;
}

/* In JSON-RPC, a null member is an absent one. */
static json_t *member(const json_t *message, const char *key)
{
    json_t *value = json_object_get(message, key);

    return json_is_null(value) ? NULL : value;
}

static bool is_transaction(const json_t *method)
{
    return strcmp(json_string_value(method), "transact") == 0;
}

static bool only_reads(const json_t *method, const json_t *params)
{
    if (!is_transaction(method)) {
        return is_among(method, read_methods);
    }
    /* The first parameter is the database. */
    for (size_t k = 1; k < json_array_size(params); k++) {
        if (!is_among(json_object_get(json_array_get(params, k), "op"),
                      read_operations)) {
            return false;
        }
    }
    return true;
}

/* Has the form and the error of a read-only ovsdb-server, which clients recognize. */
static json_t *make_refusal(json_t *id, const json_t *method, const json_t *params)
{
    json_t *error =
        json_pack("{s:s, s:s}", "error", "not allowed", "details",
                  "the replication port is in read only mode; use the client port");

    if (!is_transaction(method)) {
        return json_pack("{s:O, s:n, s:o}", "id", id, "result", "error", error);
    }
    json_t *results = json_pack("[o]", error);

    for (size_t k = 2; k < json_array_size(params); k++) {
        json_array_append_new(results, json_null());
    }
    return json_pack("{s:O, s:o, s:n}", "id", id, "result", results, "error");
}

static bool filter_request(const json_t *request, struct gate_buffer *admitted,
                           struct gate_buffer *refusals)
{
    json_t *id = member(request, "id");
    json_t *method = member(request, "method");
    json_t *params = member(request, "params");

    if (!json_is_string(method)) {
        return false;
    }
    if (!json_is_array(params)) {
        return false;
    }
    if (only_reads(method, params)) {
        gate_buffer_append_json(admitted, json_pack("{s:O?, s:O, s:O}", "id", id,
                                                    "method", method, "params", params));
    } else if (id) {
        gate_buffer_append_json(refusals, make_refusal(id, method, params));
    }
    return true;
}

static bool filter_reply(const json_t *reply, struct gate_buffer *admitted)
{
    json_t *id = member(reply, "id");

    if (!id) {
        return false;
    }
    gate_buffer_append_json(admitted, json_pack("{s:O, s:O?, s:O?}", "id", id, "result",
                                                member(reply, "result"), "error",
                                                member(reply, "error")));
    return true;
}

static bool filter_message(struct gate_read_filter *filter, struct gate_buffer *admitted,
                           struct gate_buffer *refusals)
{
    json_t *message =
        json_loadb(gate_buffer_data(&filter->message), filter->message.length, 0, NULL);
    const bool is_valid = member(message, "method")
                              ? filter_request(message, admitted, refusals)
                              : filter_reply(message, admitted);

    json_decref(message);
    gate_read_filter_clear(filter);
    return is_valid;
}

bool gate_read_filter_run(struct gate_read_filter *filter, const char *bytes, size_t size,
                          struct gate_buffer *admitted, struct gate_buffer *refusals)
{
    for (size_t used; size > 0; bytes += used, size -= used) {
        const enum gate_frame frame =
            gate_framer_scan(&filter->framer, bytes, size, &used);

        if (frame == GATE_FRAME_INVALID) {
            return false;
        }
        if (filter->message.length + used > GATE_MAX_REQUEST) {
            return false;
        }
        gate_buffer_append(&filter->message, bytes, used);
        if (frame == GATE_FRAME_PARTIAL) {
            break;
        }
        if (!filter_message(filter, admitted, refusals)) {
            return false;
        }
    }
    return true;
}

void gate_read_filter_clear(struct gate_read_filter *filter)
{
    gate_buffer_consume(&filter->message, filter->message.length);
}
