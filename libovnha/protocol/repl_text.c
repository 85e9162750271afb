/* SPDX-License-Identifier: Apache-2.0 */
/* The replication state as text, for the state file, the CIB and messages. */
#include "repl_state.h"

#include <string.h>

#include <jansson.h>

#include <ovnha/text.h>

#include "history_text.h"

/* A reader rejects a format that it does not know.  Format 2 adds the voters, under the
 * keys "members" and "members-before".  Both may have the key "history". */
#define FORMAT_WITHOUT_VOTERS 1
#define FORMAT_WITH_VOTERS    2

static json_t *members_to_json(const struct ovnha_members *members)
{
    json_t *json = json_object();

    for (size_t i = 0; i < members->n; i++) {
        json_object_set_new(json, members->member[i].node,
                            json_string(members->member[i].attachment));
    }
    return json;
}

static json_t *voters_to_json(const struct ovnha_voters *voters)
{
    json_t *json = json_object();

    for (size_t i = 0; i < voters->n; i++) {
        json_object_set_new(json, voters->voter[i].node,
                            json_string(voters->voter[i].id));
    }
    return json;
}

/* Takes `history`, which may be NULL. */
static char *format_record(const struct ovnha_repl_state *record, int format,
                           json_t *history)
{
    json_auto_t *json = json_pack(
        "{s:i,s:s,s:I,s:I,s:s,s:o,s:o,s:s,s:I,s:s}", "format", format, "generation",
        record->generation.uuid, "counter", (json_int_t)record->generation.counter,
        "revision", (json_int_t)record->revision, "active", record->active, "in-sync",
        members_to_json(&record->in_sync), "leaving", members_to_json(&record->leaving),
        "attempt", record->attempt.uuid, "attempt-counter",
        (json_int_t)record->attempt.counter, "attempt-node", record->attempt_node);

    if (format == FORMAT_WITH_VOTERS) {
        json_object_set_new(json, "members", voters_to_json(&record->voters));
        json_object_set_new(json, "members-before", voters_to_json(&record->before));
    }
    if (history) {
        json_object_set_new(json, "history", history);
    }
    char *text = json_dumps(json, JSON_COMPACT | JSON_SORT_KEYS);

    return text;
}

static int find_format(const struct ovnha_repl_state *record)
{
    return record->voters.n > 0 ? FORMAT_WITH_VOTERS : FORMAT_WITHOUT_VOTERS;
}

char *ovnha_repl_format(const struct ovnha_repl_state *record)
{
    return format_record(record, find_format(record),
                         ovnha_history_to_json(&record->history));
}

char *ovnha_repl_format_shared(const struct ovnha_repl_state *record)
{
    return format_record(record, find_format(record), NULL);
}

char *ovnha_repl_format_brief(const struct ovnha_repl_state *record)
{
    return format_record(record, FORMAT_WITHOUT_VOTERS, NULL);
}

static bool members_from_json(json_t *json, struct ovnha_members *members)
{
    const char *node;
    json_t *attachment;

    if (!json_is_object(json) || json_object_size(json) > OVNHA_NODES_MAX) {
        return false;
    }
    json_object_foreach(json, node, attachment)
    {
        struct ovnha_member *member = &members->member[members->n++];

        if (!json_is_string(attachment) ||
            !ovnha_text_copy(member->node, sizeof member->node, node) ||
            !ovnha_text_copy(member->attachment, sizeof member->attachment,
                             json_string_value(attachment))) {
            return false;
        }
    }
    return true;
}

static bool voters_from_json(json_t *json, struct ovnha_voters *voters)
{
    const char *node;
    json_t *id;

    if (!json_is_object(json) || json_object_size(json) > OVNHA_NODES_MAX) {
        return false;
    }
    json_object_foreach(json, node, id)
    {
        struct ovnha_voter *voter = &voters->voter[voters->n++];

        if (!json_is_string(id) ||
            !ovnha_text_copy(voter->node, sizeof voter->node, node) ||
            !ovnha_text_copy(voter->id, sizeof voter->id, json_string_value(id))) {
            return false;
        }
    }
    return true;
}

/* Reads the fields that both formats have. */
static bool common_from_json(json_t *json, struct ovnha_repl_state *record, int *format)
{
    const char *generation, *active, *attempt, *attempt_node;
    json_int_t counter, revision, attempt_counter;
    json_t *in_sync, *leaving;

    if (!json ||
        json_unpack(json, "{s:i,s:s,s:I,s:I,s:s,s:o,s:o,s:s,s:I,s:s}", "format", format,
                    "generation", &generation, "counter", &counter, "revision", &revision,
                    "active", &active, "in-sync", &in_sync, "leaving", &leaving,
                    "attempt", &attempt, "attempt-counter", &attempt_counter,
                    "attempt-node", &attempt_node) != 0) {
        return false;
    }
    memset(record, 0, sizeof *record);
    record->generation.counter = (uint64_t)counter;
    record->revision = (uint64_t)revision;
    record->attempt.counter = (uint64_t)attempt_counter;
    return *format >= FORMAT_WITHOUT_VOTERS && *format <= FORMAT_WITH_VOTERS &&
           counter >= 0 && revision >= 0 && attempt_counter >= 0 &&
           ovnha_text_copy(record->generation.uuid, OVNHA_UUID_SIZE, generation) &&
           ovnha_text_copy(record->attempt.uuid, OVNHA_UUID_SIZE, attempt) &&
           ovnha_text_copy(record->active, OVNHA_NODE_SIZE, active) &&
           ovnha_text_copy(record->attempt_node, OVNHA_NODE_SIZE, attempt_node) &&
           members_from_json(in_sync, &record->in_sync) &&
           members_from_json(leaving, &record->leaving);
}

static enum ovnha_result parse_record(const char *text, bool is_whole,
                                      struct ovnha_repl_state *record,
                                      struct ovnha_err *err)
{
    json_auto_t *json = json_loads(text, JSON_REJECT_DUPLICATES, NULL);
    enum ovnha_result result = OVNHA_OK;
    int format;

    if (!common_from_json(json, record, &format)) {
        result = ovnha_fail(err, OVNHA_ERR_PROTOCOL,
                            "invalid or unsupported replication state (expected format "
                            "%d or %d): %.200s",
                            FORMAT_WITHOUT_VOTERS, FORMAT_WITH_VOTERS, text);
    } else if (is_whole && format == FORMAT_WITH_VOTERS &&
               (!voters_from_json(json_object_get(json, "members"), &record->voters) ||
                !voters_from_json(json_object_get(json, "members-before"),
                                  &record->before) ||
                record->voters.n == 0)) {
        result =
            ovnha_fail(err, OVNHA_ERR_PROTOCOL,
                       "the replication state has no valid list of voters: %.200s", text);
    } else if (is_whole && !ovnha_history_from_json(json_object_get(json, "history"),
                                                    &record->history)) {
        result = ovnha_fail(err, OVNHA_ERR_PROTOCOL,
                            "the replication state has no valid history: %.200s", text);
    }
    return result;
}

enum ovnha_result ovnha_repl_parse(const char *text, struct ovnha_repl_state *record,
                                   struct ovnha_err *err)
{
    const enum ovnha_result result = parse_record(text, true, record, err);

    if (result != OVNHA_OK) {
        memset(record, 0, sizeof *record);
    }
    return result;
}

enum ovnha_result ovnha_repl_parse_brief(const char *text,
                                         struct ovnha_repl_state *record,
                                         struct ovnha_err *err)
{
    return parse_record(text, false, record, err);
}
