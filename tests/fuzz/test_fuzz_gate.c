/* SPDX-License-Identifier: Apache-2.0 */
/* The parsers of the gate.  The framer must agree with jansson, and a session must
 * forward everything except the real answer to a round. */
#include "fuzz.h"

#include <jansson.h>
#include <openssl/pem.h>

#include "gate/address.h"
#include "gate/ids.h"
#include "gate/read_filter.h"
#include "gate/round.h"
#include "gate/tls_context.h"

#define REPLICA_ID   "\"r0000000000000002\""
#define X16          "}]\\\"{[,:\\\\xxxxxx"
#define X128         X16 X16 X16 X16 X16 X16 X16 X16
#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

static const char *const messages[] = {
    "{\"id\":7,\"method\":\"monitor\",\"params\":[\"DB\",\"DB\",{\"T\":{}}]}",
    "{\"id\":7,\"result\":{\"id\":[1,\"" X128 X128 "\"]},\"error\":null}",
    "{\"error\":null,\"result\":[],\"id\":\"s0000000000000001\"}",
    "{\"error\":null,\"result\":[],\"id\":" REPLICA_ID "}",
    "{ \"params\" : [{\"id\":" REPLICA_ID "}] ,\n\"method\":\"update\",\"id\":null} ",
};

/* Returns the length of the first message, or 0. */
static size_t frame_in_pieces(struct gate_framer *framer, const char *text, size_t length)
{
    enum gate_frame frame = GATE_FRAME_PARTIAL;
    size_t at = 0;

    for (size_t used; at < length && frame == GATE_FRAME_PARTIAL; at += used) {
        frame = gate_framer_scan(framer, text + at, 1 + fuzz_below(length - at), &used);
    }
    return frame == GATE_FRAME_COMPLETE ? at : 0;
}

static bool token_agrees(const struct gate_token *token, const json_t *expected)
{
    json_t *value = json_loadb(token->text, token->length, JSON_DECODE_ANY, NULL);
    const bool agrees = token->length == GATE_TOKEN_SIZE ? expected != NULL
                        : expected                       ? json_equal(value, expected)
                                                         : token->length == 0;

    json_decref(value);
    return agrees;
}

static bool check_framer(const char *text, size_t length)
{
    static const char *const keys[] = {"id", "method", "params", "result", "error"};
    struct gate_framer framer = {0};
    const size_t framed = frame_in_pieces(&framer, text, length);
    json_error_t error;
    json_t *message = json_loadb(text, length, JSON_DISABLE_EOF_CHECK, &error);

    /* jansson overlooks a NUL after a number or a literal. */
    if (json_is_object(message) && strlen(text) == length) {
        assert_int_equal(framed, error.position);
        for (size_t i = 0; i < GATE_N_MEMBERS; i++) {
            assert_true(
                token_agrees(&framer.members[i], json_object_get(message, keys[i])));
        }
    }
    json_decref(message);
    return framed > 0;
}

static void seed_framer(void)
{
    for (size_t i = 0; i < COUNT(messages); i++) {
        fuzz_seed("%s", messages[i]);
    }
}

/* While the stage stays the same, the output and the kept head are exactly the input. */
static bool forwards(struct gate_round *round, bool from_replica, const char *text,
                     size_t length, bool *is_open)
{
    struct gate_direction *direction =
        from_replica ? &round->from_replica : &round->from_server;
    struct gate_buffer expected = {0}, *output = direction->output;
    const enum gate_stage stage = round->stage;

    gate_buffer_consume(output, output->length);
    gate_buffer_append(&expected, direction->head, direction->head_length);
    gate_buffer_append(&expected, text, length);
    *is_open = from_replica ? gate_round_from_replica(round, text, length)
                            : gate_round_from_server(round, text, length);
    gate_buffer_append(output, direction->head, direction->head_length);
    const bool ok = !*is_open || round->stage != stage ||
                    (output->length == expected.length &&
                     !memcmp(output->memory, expected.memory, expected.length));

    gate_buffer_consume(&expected, expected.length);
    gate_buffer_consume(output, output->length);
    return ok;
}

/* Each '<' in the input starts a piece from the replica, and each '>' one from the
 * server. Returns whether the round is confirmed. */
static bool check_session(const char *bytes, size_t length)
{
    struct gate_buffer to_replica = {0}, to_server = {0}, answers = {0};
    struct gate_round round;
    bool is_open = true;

    gate_round_init(&round, "DB", &to_replica, &to_server);
    round.monitoring = true;
    gate_round_start(&round, 1, 1, 2);
    gate_buffer_consume(&to_server, to_server.length);
    for (size_t at = 0, n; at + 1 < length && is_open; at += 1 + n) {
        const bool from_replica = bytes[at] == '<';
        const char *text = bytes + at + 1;

        n = 1 + strcspn(text + 1, "<>");
        if (from_replica && round.stage == GATE_ASKED_REPLICA) {
            gate_buffer_append(&answers, text, n);
        }
        assert_true(forwards(&round, from_replica, text, n, &is_open));
    }
    assert_true(!round.confirmed ||
                (answers.length > 0 &&
                 memmem(answers.memory, answers.length, REPLICA_ID, strlen(REPLICA_ID))));
    gate_buffer_consume(&answers, answers.length);
    gate_buffer_consume(&to_replica, to_replica.length);
    gate_buffer_consume(&to_server, to_server.length);
    return round.confirmed;
}

/* Another message comes from both sides before each answer of the round.  A monitor
 * request would void the round, so it comes afterwards. */
static void seed_session(void)
{
    fuzz_seed(">%s<%s<%s>%s", messages[2], messages[3], messages[0], messages[1]);
    for (size_t i = 1; i < COUNT(messages); i++) {
        fuzz_seed("<%s>%s>%s<%s>%s<%s", messages[i], messages[i], messages[2],
                  messages[i], messages[i], messages[3]);
    }
}

static void assert_only_reads(const json_t *message)
{
    const char *method = json_string_value(json_object_get(message, "method"));
    const json_t *params = json_object_get(message, "params");

    assert_int_equal(json_object_size(message), 3);
    if (!method) {
        return;
    }
    assert_null(strstr("convert lock steal unlock", method));
    for (size_t k = 1; strcmp(method, "transact") == 0 && k < json_array_size(params);
         k++) {
        const char *op =
            json_string_value(json_object_get(json_array_get(params, k), "op"));

        assert_non_null(op);
        assert_null(strstr("insert update mutate delete commit", op));
    }
}

/* gate_replication_cases.py checks the filter against the server's own parser. */
static bool check_filter(const char *bytes, size_t length)
{
    struct gate_buffer admitted = {0}, refusals = {0};
    struct gate_read_filter filter = {0};
    bool is_open = true;

    for (size_t at = 0, n; at < length && is_open; at += n) {
        n = 1 + fuzz_below(length - at);
        is_open = gate_read_filter_run(&filter, bytes + at, n, &admitted, &refusals);
    }
    while (admitted.length > 0) {
        json_error_t error;
        json_t *message =
            json_loadb(gate_buffer_data(&admitted), admitted.length,
                       JSON_DISABLE_EOF_CHECK | JSON_REJECT_DUPLICATES, &error);

        assert_only_reads(message);
        json_decref(message);
        gate_buffer_consume(&admitted, (size_t)error.position);
    }
    gate_buffer_consume(&refusals, refusals.length);
    gate_read_filter_clear(&filter);
    return is_open;
}

static void seed_filter(void)
{
    seed_framer();
    fuzz_seed("{\"id\":1,\"method\":\"echo\",\"method\":\"lock\",\"params\":[\"a\"]}");
    fuzz_seed("{\"id\":1,\"method\":\"transact\",\"params\":[\"DB\",{\"op\":\"wait\"},"
              "{\"op\":\"delete\",\"o\\u0070\":\"select\"}]}%s",
              messages[0]);
}

static bool check_argument(const char *text, size_t length)
{
    struct gate_address address, backend;
    struct gate_ids ids = {0};
    uint64_t disabled;
    const bool is_address = gate_address_parse(text, &address);
    const bool is_backend = gate_address_parse_backend(text, &backend);
    const bool is_ids = gate_ids_parse(&ids, text);
    const bool is_protocols = gate_tls_parse_protocols(text, &disabled);

    (void)length;
    assert_true(!is_address || address.in.sin_port != 0);
    assert_true(!is_backend || backend.length > 0);
    assert_true(!is_ids || !text[strspn(text, "0123456789, ")]);
    assert_true(!is_protocols || disabled & SSL_OP_NO_SSLv3);
    return is_address || is_backend || is_ids || is_protocols;
}

static void seed_argument(void)
{
    static const char *const samples[] = {
        "127.0.0.1:6641",        "[::1]:6641",
        "[fe80::1%1]:1",         "unix:/run/" X16 X16 X16 X16 X16 X16,
        "1,22 9007199254740991", "TLSv1.1-TLSv1.2,TLSv1.3+"};

    for (size_t i = 0; i < COUNT(samples); i++) {
        fuzz_seed("%s", samples[i]);
    }
}

/* A key and a certificate for it, as PEM text. */
static char pem[1024];

static void seed_credentials(void)
{
    static const unsigned char secret[32] = {1};
    EVP_PKEY *key = EVP_PKEY_new_raw_private_key(EVP_PKEY_ED25519, NULL, secret, 32);
    X509 *certificate = X509_new();
    BIO *bio = BIO_new(BIO_s_mem());

    assert_true(X509_set_pubkey(certificate, key) &&
                ASN1_TIME_set(X509_getm_notBefore(certificate), 0) &&
                ASN1_TIME_set(X509_getm_notAfter(certificate), 1) &&
                X509_sign(certificate, key, NULL) &&
                PEM_write_bio_X509(bio, certificate) &&
                PEM_write_bio_PrivateKey(bio, key, NULL, NULL, 0, NULL, NULL) &&
                BIO_read(bio, pem, sizeof pem - 1) > 0);
    BIO_free(bio);
    X509_free(certificate);
    EVP_PKEY_free(key);
    fuzz_seed("%s", pem);
}

static bool check_credentials(const char *text, size_t length)
{
    const char *parts[] = {pem, pem, pem};
    struct ovnha_err err = {""};

    (void)length;
    parts[fuzz_below(COUNT(parts))] = text;
    const struct gate_credentials credentials = {parts[0], parts[1], parts[2], parts[2]};
    SSL_CTX *context =
        gate_tls_context_new(&credentials, &(struct gate_tls_policy){0}, &err);
    const bool ok = context != NULL;

    assert_true(ok ? SSL_CTX_check_private_key(context) &&
                         SSL_CTX_get_verify_mode(context) & SSL_VERIFY_PEER
                   : err.text[0]);
    SSL_CTX_free(context);
    return ok;
}

const struct fuzz_target fuzz_targets[] = {
    {"gate_framer", check_framer, seed_framer, 20000},
    {"gate_session", check_session, seed_session, 20000},
    {"gate_filter", check_filter, seed_filter, 20000},
    {"gate_argument", check_argument, seed_argument, 20000},
    {"gate_credentials", check_credentials, seed_credentials, 100},
    {0},
};
