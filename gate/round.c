/* SPDX-License-Identifier: Apache-2.0 */
#include "round.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

/* Handles a complete message.  Returns true to remove it from the stream, which is only
 * possible if `is_short`. */
typedef bool message_handler(struct gate_round *round, const struct gate_token *members,
                             bool is_short);

void gate_round_init(struct gate_round *round, const char *database,
                     struct gate_buffer *to_replica, struct gate_buffer *to_server)
{
    *round = (struct gate_round){.from_replica.output = to_server,
                                 .from_server.output = to_replica};
    snprintf(round->monitor_params, sizeof round->monitor_params, "[\"%s\",", database);
}

static void append_echo(struct gate_buffer *buffer, const char *id)
{
    gate_buffer_append_text(buffer, "{\"method\":\"echo\",\"params\":[],\"id\":");
    gate_buffer_append_text(buffer, id);
    gate_buffer_append_text(buffer, "}");
}

bool gate_round_can_start(const struct gate_round *round, uint64_t epoch)
{
    return round->monitoring && round->stage == GATE_IDLE && round->confirmed < epoch;
}

void gate_round_start(struct gate_round *round, uint64_t epoch, uint64_t server_nonce,
                      uint64_t replica_nonce)
{
    snprintf(round->server_id, sizeof round->server_id, "\"s%016" PRIx64 "\"",
             server_nonce);
    snprintf(round->replica_id, sizeof round->replica_id, "\"r%016" PRIx64 "\"",
             replica_nonce);
    memcpy(round->void_id, round->early_id, sizeof round->void_id);
    round->early_id[0] = '\0';
    round->should_restart = false;
    round->asked = epoch;
    round->stage = GATE_ASKED_SERVER;
    append_echo(round->from_replica.output, round->server_id);
}

bool gate_round_is_in_message(const struct gate_round *round)
{
    return round->from_server.framer.nesting.depth > 0;
}

static void send_inserted(struct gate_direction *direction)
{
    if (!direction->streaming) {
        gate_buffer_move(direction->output, &direction->inserted);
    }
}

void gate_round_insert(struct gate_round *round, struct gate_buffer *messages)
{
    gate_buffer_move(&round->from_server.inserted, messages);
    send_inserted(&round->from_server);
}

/* ovsdb-server discards the answer, because of this ID. */
void gate_round_probe(struct gate_round *round)
{
    append_echo(&round->from_server.inserted, "\"echo\"");
    send_inserted(&round->from_server);
}

void gate_round_announce(struct gate_round *round, uint64_t number, const char *text)
{
    round->announced = number;
    round->has_receipt = false;
    gate_buffer_append_json(&round->from_server.inserted,
                            json_pack("{s:s, s:[s, I, s]}", "id", "echo", "result",
                                      GATE_ANNOUNCEMENT, (json_int_t)number, text));
    send_inserted(&round->from_server);
}

void gate_round_clear(struct gate_round *round)
{
    gate_buffer_consume(&round->from_server.inserted, round->from_server.inserted.length);
}

/* The padding moves the echo out of the batch that contains the last update. */
void gate_ask_for_confirmation(struct gate_buffer *to_replica, const char *id)
{
    for (int i = 0; i < GATE_REPLICA_BATCH; i++) {
        gate_buffer_append_text(to_replica, GATE_IGNORED_MESSAGE);
    }
    append_echo(to_replica, id);
}

static void ask_replica(struct gate_round *round)
{
    gate_ask_for_confirmation(round->from_server.output, round->replica_id);
    round->stage = GATE_ASKED_REPLICA;
}

bool gate_round_should_ask_early(const struct gate_round *round)
{
    const bool can_ask = round->stage == GATE_ASKED_SERVER && !round->early_id[0] &&
                         !gate_round_is_in_message(round);

    const bool has_one_update = round->n_updates == 1 && round->n_previous_updates == 1;

    return can_ask && (has_one_update || round->has_restarted);
}

void gate_round_ask_early(struct gate_round *round, uint64_t nonce)
{
    snprintf(round->early_id, sizeof round->early_id, "\"e%016" PRIx64 "\"", nonce);
    gate_ask_for_confirmation(round->from_server.output, round->early_id);
    round->stage = GATE_ASKED_BOTH;
}

static void confirm(struct gate_round *round)
{
    round->confirmed = round->asked;
    round->stage = GATE_IDLE;
    round->has_restarted = false;
}

static bool awaits_server(const struct gate_round *round)
{
    return round->stage != GATE_IDLE && round->stage != GATE_ASKED_REPLICA;
}

/* All updates of the epoch are now in the stream. */
static void handle_server_answer(struct gate_round *round)
{
    if (round->stage == GATE_ANSWERED_EARLY) {
        confirm(round);
    } else if (round->stage == GATE_ASKED_BOTH) {
        memcpy(round->replica_id, round->early_id, sizeof round->replica_id);
        round->stage = GATE_ASKED_REPLICA;
    } else if (round->should_restart && !round->has_restarted) {
        round->has_restarted = true;
        round->stage = GATE_IDLE;
    } else {
        ask_replica(round);
    }
    round->n_previous_updates = round->n_updates;
    round->n_updates = 0;
}

static bool answers(const struct gate_token *members, const char *id)
{
    return gate_token_is(&members[GATE_ID], id) && gate_is_success(members);
}

static bool requests_monitor(const struct gate_round *round,
                             const struct gate_token *members)
{
    return gate_token_is(&members[GATE_METHOD], "\"monitor\"") &&
           gate_token_starts_with(&members[GATE_PARAMS], round->monitor_params) &&
           !gate_token_is_null(&members[GATE_ID]) &&
           members[GATE_ID].length < GATE_TOKEN_SIZE;
}

static bool answers_monitor(const struct gate_round *round,
                            const struct gate_token *members)
{
    const struct gate_token *id = &round->monitor_id;

    return id->length > 0 && members[GATE_ID].length == id->length &&
           memcmp(members[GATE_ID].text, id->text, id->length) == 0 &&
           gate_token_is_null(&members[GATE_METHOD]);
}

static bool is_receipt(const struct gate_round *round, const struct gate_token *members)
{
    char result[GATE_TOKEN_SIZE];

    snprintf(result, sizeof result, "[\"" GATE_RECEIPT "\",%" PRIu64 "]",
             round->announced);
    return round->announced && gate_token_is(&members[GATE_RESULT], result);
}

/* An open round still ends, but confirms nothing. */
static void stop_monitoring(struct gate_round *round)
{
    round->monitoring = false;
    round->monitor_id.length = 0;
    round->asked = round->confirmed;
}

static bool handle_replica_message(struct gate_round *round,
                                   const struct gate_token *members, bool is_short)
{
    if (is_short && round->stage == GATE_ASKED_REPLICA &&
        answers(members, round->replica_id)) {
        confirm(round);
        return true;
    }
    if (is_short && round->void_id[0] && answers(members, round->void_id)) {
        return true;
    }
    if (is_short && round->early_id[0] && answers(members, round->early_id)) {
        if (round->stage == GATE_ASKED_BOTH) {
            round->stage = GATE_ANSWERED_EARLY;
        }
        return true;
    }
    if (requests_monitor(round, members)) {
        stop_monitoring(round);
        round->monitor_id = members[GATE_ID];
    } else if (gate_token_is(&members[GATE_METHOD], "\"monitor_cancel\"")) {
        stop_monitoring(round);
    } else if (gate_token_is(&members[GATE_RESULT], GATE_FLUSH_PROMISE)) {
        round->flushes = true;
    } else if (is_receipt(round, members)) {
        round->has_receipt = true;
    }
    return false;
}

static bool handle_server_message(struct gate_round *round,
                                  const struct gate_token *members, bool is_short)
{
    if (is_short && awaits_server(round) && answers(members, round->server_id)) {
        handle_server_answer(round);
        return true;
    }
    round->n_updates++;
    if (awaits_server(round)) {
        round->stage = GATE_ASKED_SERVER; /* An early request does not cover this. */
    }
    if (answers_monitor(round, members)) {
        round->monitoring = gate_is_success(members);
        round->monitor_id.length = 0;
    } else if (gate_token_is(&members[GATE_METHOD], "\"monitor_canceled\"")) {
        stop_monitoring(round);
    }
    return false;
}

static void forward_head(struct gate_direction *direction)
{
    gate_buffer_append(direction->output, direction->head, direction->head_length);
    direction->head_length = 0;
}

/* Keeps the bytes of a message back for as long as it may turn out to be short. */
static void take(struct gate_direction *direction, const char *bytes, size_t size)
{
    if (!direction->streaming && size <= GATE_SHORT_MESSAGE - direction->head_length) {
        memcpy(direction->head + direction->head_length, bytes, size);
        direction->head_length += size;
    } else {
        direction->streaming = true;
        forward_head(direction);
        gate_buffer_append(direction->output, bytes, size);
    }
}

static void end_message(struct gate_round *round, struct gate_direction *direction,
                        message_handler *handle)
{
    if (handle(round, direction->framer.members, !direction->streaming)) {
        direction->head_length = 0;
    }
    forward_head(direction);
    direction->streaming = false;
    send_inserted(direction);
}

static bool filter(struct gate_round *round, struct gate_direction *direction,
                   message_handler *handle, const char *bytes, size_t size)
{
    for (size_t used; size > 0; bytes += used, size -= used) {
        if (direction->framer.nesting.depth == 0 && is_json_space(bytes[0])) {
            used = 1;
            gate_buffer_append(direction->output, bytes, used);
            continue;
        }
        const enum gate_frame frame =
            gate_framer_scan(&direction->framer, bytes, size, &used);

        if (frame == GATE_FRAME_INVALID) {
            return false;
        }
        take(direction, bytes, used);
        if (frame == GATE_FRAME_COMPLETE) {
            end_message(round, direction, handle);
        }
    }
    return true;
}

bool gate_round_from_replica(struct gate_round *round, const char *bytes, size_t size)
{
    return filter(round, &round->from_replica, handle_replica_message, bytes, size);
}

bool gate_round_from_server(struct gate_round *round, const char *bytes, size_t size)
{
    return filter(round, &round->from_server, handle_server_message, bytes, size);
}
