/* SPDX-License-Identifier: Apache-2.0 */
#include "framer.h"

#include <string.h>

bool gate_token_starts_with(const struct gate_token *token, const char *text)
{
    const size_t length = strlen(text);

    return token->length >= length && memcmp(token->text, text, length) == 0;
}

bool gate_token_is(const struct gate_token *token, const char *text)
{
    return token->length == strlen(text) && token->length < GATE_TOKEN_SIZE &&
           gate_token_starts_with(token, text);
}

bool gate_token_is_null(const struct gate_token *token)
{
    return token->length == 0 || gate_token_is(token, "null");
}

bool gate_is_success(const struct gate_token *members)
{
    return gate_token_is_null(&members[GATE_METHOD]) &&
           gate_token_is_null(&members[GATE_ERROR]) &&
           !gate_token_is_null(&members[GATE_RESULT]);
}

static void capture(struct gate_framer *framer, char c)
{
    struct gate_token *token = framer->capture;

    if (token) {
        token->text[token->length++] = c;
        if (token->length == GATE_TOKEN_SIZE) {
            framer->capture = NULL;
        }
    }
}

static void start_key(struct gate_framer *framer)
{
    framer->key.length = 0;
    framer->capture = &framer->key;
}

static void start_value(struct gate_framer *framer)
{
    static const char *const keys[GATE_N_MEMBERS] = {
        [GATE_ID] = "\"id\"",         [GATE_METHOD] = "\"method\"",
        [GATE_PARAMS] = "\"params\"", [GATE_RESULT] = "\"result\"",
        [GATE_ERROR] = "\"error\"",
    };

    framer->capture = NULL;
    for (size_t i = 0; i < GATE_N_MEMBERS; i++) {
        if (gate_token_is(&framer->key, keys[i])) {
            framer->capture = &framer->members[i];
            framer->capture->length = 0;
        }
    }
}

static enum gate_frame step_between_messages(struct gate_framer *framer, char c)
{
    if (c != '{') {
        return is_json_space(c) ? GATE_FRAME_PARTIAL : GATE_FRAME_INVALID;
    }
    for (size_t i = 0; i < GATE_N_MEMBERS; i++) {
        framer->members[i].length = 0;
    }
    framer->nesting.depth = 1;
    start_key(framer);
    return GATE_FRAME_PARTIAL;
}

static enum gate_frame step_in_string(struct gate_framer *framer, char c)
{
    capture(framer, c);
    json_nesting_step(&framer->nesting, c);
    return GATE_FRAME_PARTIAL;
}

static enum gate_frame step_in_value(struct gate_framer *framer, char c)
{
    json_nesting_step(&framer->nesting, c);
    if (!is_json_space(c)) {
        capture(framer, c);
    }
    return c == '\\' || framer->nesting.depth == 0 ||
                   framer->nesting.depth > GATE_MAX_DEPTH
               ? GATE_FRAME_INVALID
               : GATE_FRAME_PARTIAL;
}

static enum gate_frame step_at_top_level(struct gate_framer *framer, char c)
{
    switch (c) {
    case ':':
        start_value(framer);
        return GATE_FRAME_PARTIAL;
    case ',':
        start_key(framer);
        return GATE_FRAME_PARTIAL;
    case '}':
        framer->nesting.depth = 0;
        return GATE_FRAME_COMPLETE;
    default:
        return step_in_value(framer, c);
    }
}

static enum gate_frame step(struct gate_framer *framer, char c)
{
    if (framer->nesting.in_string) {
        return step_in_string(framer, c);
    }
    if (framer->nesting.depth > 1) {
        return step_in_value(framer, c);
    }
    return framer->nesting.depth == 1 ? step_at_top_level(framer, c)
                                      : step_between_messages(framer, c);
}

/* The number of leading bytes that cannot change the state. */
static size_t count_plain(const struct gate_framer *framer, const char *bytes,
                          size_t size)
{
    static const bool special[256] = {['"'] = true, ['\\'] = true, ['{'] = true,
                                      ['}'] = true, ['['] = true,  [']'] = true};
    size_t n = 0;

    if (!framer->capture && !framer->nesting.escaped && framer->nesting.depth > 1) {
        while (n < size && !special[(unsigned char)bytes[n]]) {
            n++;
        }
    }
    return n;
}

enum gate_frame gate_framer_scan(struct gate_framer *framer, const char *bytes,
                                 size_t size, size_t *used)
{
    enum gate_frame frame = framer->invalid ? GATE_FRAME_INVALID : GATE_FRAME_PARTIAL;
    size_t n = 0;

    while (frame == GATE_FRAME_PARTIAL && n < size) {
        n += count_plain(framer, bytes + n, size - n);
        if (n < size) {
            frame = step(framer, bytes[n++]);
        }
    }
    framer->invalid = frame == GATE_FRAME_INVALID;
    *used = n;
    return frame;
}
