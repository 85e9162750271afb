/* SPDX-License-Identifier: Apache-2.0 */
/* Encodes and decodes questions, and the parts of answers. */
#include "question.h"

#include <stdlib.h>
#include <string.h>

#include <nettle/base64.h>

#include <ovnha/text.h>

#include "gate/log.h"
#include "libovnha/base/cleanup.h"
#include "libovnha/base/json_member.h"

json_t *feeder_bytes_to_json(const void *bytes, size_t size)
{
    OVNHA_AUTO_FREE char *text = gate_alloc(BASE64_ENCODE_RAW_LENGTH(size) + 1);

    if (size > 0) {
        base64_encode_raw(text, size, bytes);
    }
    return json_string(text);
}

uint8_t *feeder_bytes_from_json(const json_t *json, size_t *size)
{
    const size_t length = json_string_length(json);
    uint8_t *bytes = gate_alloc(BASE64_DECODE_LENGTH(length) + 1);
    struct base64_decode_ctx decoder;

    *size = BASE64_DECODE_LENGTH(length);
    base64_decode_init(&decoder);
    if (!json_is_string(json) ||
        !base64_decode_update(&decoder, size, bytes, length, json_string_value(json)) ||
        !base64_decode_final(&decoder)) {
        free(bytes);
        return NULL;
    }
    return bytes;
}

static bool get_bytes(const json_t *object, const char *name, void *to, size_t size)
{
    size_t found;
    OVNHA_AUTO_FREE uint8_t *bytes =
        feeder_bytes_from_json(json_object_get(object, name), &found);

    if (!bytes || found != size) {
        return false;
    }
    memcpy(to, bytes, size);
    return true;
}

static json_int_t get_integer(const json_t *object, const char *name)
{
    return json_integer_value(json_object_get(object, name));
}

char *feeder_json_to_line(json_t *json)
{
    char *text = gate_check_memory(
        json_dumps(json, JSON_COMPACT | JSON_ENSURE_ASCII | JSON_ENCODE_ANY));

    json_decref(json);
    return text;
}

json_t *feeder_prefix_to_json(struct feeder_prefix prefix)
{
    return json_pack("{s:I, s:o}", "offset", (json_int_t)prefix.offset, "mac",
                     feeder_bytes_to_json(prefix.mac.block, sizeof prefix.mac.block));
}

bool feeder_prefix_from_json(const json_t *json, struct feeder_prefix *prefix)
{
    prefix->offset = (off_t)get_integer(json, "offset");
    return prefix->offset > 0 &&
           get_bytes(json, "mac", prefix->mac.block, sizeof prefix->mac.block);
}

char *feeder_question_format(const struct feeder_question *question)
{
    const struct feeder_buckets *buckets = &question->buckets;
    json_t *json = json_pack("{s:i, s:I, s:s, s:s, s:o, s:I}", "format", FEEDER_FORMAT,
                             "id", question->id, "topic",
                             question->topic == FEEDER_SUMS ? "sums" : "hashes", "server",
                             question->server, "key",
                             feeder_bytes_to_json(question->key, sizeof question->key),
                             "buckets", (json_int_t)buckets->n);

    if (question->topic == FEEDER_HASHES) {
        json_object_set_new(json, "selected",
                            feeder_bytes_to_json(buckets->bits, buckets->n / CHAR_BIT));
        json_object_set_new(json, "prefix", feeder_prefix_to_json(question->prefix));
        json_object_set_new(json, "changes", json_boolean(question->wants_changes));
    }
    return feeder_json_to_line(json);
}

static bool parse_topic(const json_t *json, struct feeder_question *question)
{
    const char *topic = ovnha_json_string_or_empty(json, "topic");
    struct feeder_buckets *buckets = &question->buckets;

    if (strcmp(topic, "hashes") != 0) {
        return strcmp(topic, "sums") == 0;
    }
    question->topic = FEEDER_HASHES;
    question->wants_changes = json_is_true(json_object_get(json, "changes"));
    return get_bytes(json, "selected", buckets->bits, buckets->n / CHAR_BIT) &&
           feeder_prefix_from_json(json_object_get(json, "prefix"), &question->prefix);
}

enum feeder_question_kind feeder_question_parse(const char *text,
                                                struct feeder_question *question)
{
    json_auto_t *json = json_loads(text, 0, nullptr);
    const json_int_t format = get_integer(json, "format");
    const json_int_t n = get_integer(json, "buckets");

    *question = (struct feeder_question){.id = get_integer(json, "id")};
    if (format <= 0) {
        return FEEDER_QUESTION_INVALID;
    }
    if (format != FEEDER_FORMAT) {
        return FEEDER_QUESTION_FOREIGN;
    }
    question->buckets.n = (size_t)n;
    const bool is_valid = n >= CHAR_BIT && n <= FEEDER_MAX_BUCKETS &&
                          (n & (n - 1)) == 0 &&
                          ovnha_text_copy(question->server, sizeof question->server,
                                          ovnha_json_string_or_empty(json, "server")) &&
                          get_bytes(json, "key", question->key, sizeof question->key) &&
                          parse_topic(json, question);

    return is_valid ? FEEDER_QUESTION_VALID : FEEDER_QUESTION_INVALID;
}
