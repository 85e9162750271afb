/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_GATE_FRAMER_H
#define OVNHA_GATE_FRAMER_H

#include <stddef.h>

#include "libovnha/ovsdb/json_nesting.h"

/* Finds the messages in a JSON-RPC stream, in constant memory, and keeps the start of the
 * top-level members that identify a message.  It checks only the structure that framing
 * depends on; the receiver of the message validates the rest. */

#define GATE_TOKEN_SIZE 128
#define GATE_MAX_DEPTH  1000 /* the limit of Open vSwitch's parser */

/* The start of a JSON text, without the white space outside strings.  It is empty for an
 * absent member, and possibly truncated if `length` is GATE_TOKEN_SIZE. */
struct gate_token {
    size_t length;
    char text[GATE_TOKEN_SIZE];
};

enum gate_member { GATE_ID, GATE_METHOD, GATE_PARAMS, GATE_RESULT, GATE_ERROR };
#define GATE_N_MEMBERS (GATE_ERROR + 1)

enum gate_frame { GATE_FRAME_PARTIAL, GATE_FRAME_COMPLETE, GATE_FRAME_INVALID };

/* All zeros is the start of a stream.  Must not be copied. */
struct gate_framer {
    struct json_nesting nesting;
    bool invalid;
    struct gate_token *capture; /* receives the current text, if not NULL */
    struct gate_token key;
    struct gate_token members[GATE_N_MEMBERS];
};

/* Scans up to the end of the current message, and stores the number of bytes scanned in
 * *used.  After GATE_FRAME_COMPLETE, `members` describes the message until the next call.
 * GATE_FRAME_INVALID is permanent. */
enum gate_frame gate_framer_scan(struct gate_framer *framer, const char *bytes,
                                 size_t size, size_t *used);

bool gate_token_is(const struct gate_token *token, const char *text);
bool gate_token_starts_with(const struct gate_token *token, const char *text);

/* Whether the member is null or absent. */
bool gate_token_is_null(const struct gate_token *token);

/* Whether the message with these members is a reply without an error. */
bool gate_is_success(const struct gate_token *members);

#endif
