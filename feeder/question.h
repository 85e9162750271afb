/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_FEEDER_QUESTION_H
#define OVNHA_FEEDER_QUESTION_H

#include "buckets.h"
#include "file.h"
#include "gate/buffer.h"

/* The messages between a feeder and the active node.  README.md describes them. */

/* Stands for the kind of hashes too. */
constexpr int FEEDER_FORMAT = 2;

/* An answer lists a row as its UUID, with or without its hash. */
#define FEEDER_HASH_ENTRY_SIZE (DATUM_UUID_SIZE + sizeof(uint64_t))

/* The bytes that one answer may list.  In base64 they take 240 kB. */
#define FEEDER_LIST_LIMIT (180 * (size_t)1000)

enum feeder_topic {
    FEEDER_SUMS,   /* the sum of each bucket */
    FEEDER_HASHES, /* the rows in `buckets`, at `prefix` */
};

struct feeder_question {
    json_int_t id;
    enum feeder_topic topic;
    char server[DATUM_UUID_TEXT_SIZE];
    uint8_t key[FEEDER_KEY_SIZE];
    struct feeder_buckets buckets;
    struct feeder_prefix prefix;
    bool wants_changes; /* also list the rows that the records after `prefix` mention */
};

/* The caller frees the text. */
char *feeder_question_format(const struct feeder_question *question);

enum feeder_question_kind {
    FEEDER_QUESTION_VALID,
    FEEDER_QUESTION_FOREIGN, /* of another format; only its `id` is set */
    FEEDER_QUESTION_INVALID,
};

[[nodiscard]] enum feeder_question_kind
feeder_question_parse(const char *text, struct feeder_question *question);

json_t *feeder_prefix_to_json(struct feeder_prefix prefix);
bool feeder_prefix_from_json(const json_t *json, struct feeder_prefix *prefix);

/* Bytes are base64 strings.  The caller frees the result, which is NULL if the value is
 * not one. */
json_t *feeder_bytes_to_json(const void *bytes, size_t size);
uint8_t *feeder_bytes_from_json(const json_t *json, size_t *size);

/* Takes over `json`, and returns it as one line of ASCII, which the caller frees. */
char *feeder_json_to_line(json_t *json);

#endif
