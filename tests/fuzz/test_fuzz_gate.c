/* SPDX-License-Identifier: Apache-2.0 */
/* Damaged input for the parsers of the gate.  The framer must agree with jansson, and a
 * session must forward everything except the real answer to a round.
 *
 *   OVNHA_FUZZ_ROUNDS=N, OVNHA_FUZZ_SEED=N   as for test_fuzz */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>
#include <jansson.h>
#include <openssl/pem.h>

#include "gate/address.h"
#include "gate/ids.h"
#include "gate/round.h"
#include "gate/tls_context.h"

#define TEXT_SIZE   2048
#define REPLICA_ID  "\"r0000000000000002\""
#define X16         "}]\\\"{[,:\\\\xxxxxx"
#define X128        X16 X16 X16 X16 X16 X16 X16 X16
#define PICK(array) (array)[below(sizeof(array) / sizeof((array)[0]))]

static const char *const messages[] = {
    "{\"id\":7,\"method\":\"monitor\",\"params\":[\"DB\",\"DB\",{\"T\":{}}]}",
    "{\"id\":7,\"result\":{\"id\":[1,\"" X128 X128 "\"]},\"error\":null}",
    "{\"error\":null,\"result\":[],\"id\":\"s0000000000000001\"}",
    "{\"error\":null,\"result\":[],\"id\":" REPLICA_ID "}",
    "{ \"params\" : [{\"id\":" REPLICA_ID "}] ,\n\"method\":\"update\",\"id\":null} ",
};

static size_t below(size_t limit)
{
    return (size_t)lrand48() % limit;
}

/* Copies `sample` to `text` with up to three defects, and returns the length. */
static size_t damage(char *text, const char *sample)
{
    static const char bytes[] = "\"\\{}[],:%+-. 019\n\xc3";
    size_t length = (size_t)snprintf(text, TEXT_SIZE, "%s", sample);

    for (size_t n = below(4); n > 0 && length > 0; n--) {
        const size_t at = below(length), span = 1 + below(length - at) % 8;

        switch (below(4)) {
        case 0:
            text[at] = PICK(bytes);
            break;
        case 1:
            text[at] = (char)lrand48();
            break;
        case 2:
            memmove(text + at + span, text + at, length - at + 1);
            length += span;
            break;
        default:
            memmove(text + at, text + at + span, length - at - span + 1);
            length -= span;
        }
    }
    return length;
}

static void fuzz(bool (*holds)(void), long divisor)
{
    const char *rounds_text = getenv("OVNHA_FUZZ_ROUNDS");
    const char *seed_text = getenv("OVNHA_FUZZ_SEED");
    const long first = seed_text ? strtol(seed_text, NULL, 10) : 1;
    const long rounds = rounds_text ? strtol(rounds_text, NULL, 10) : 20000;

    for (long seed = first; seed <= first + rounds / divisor; seed++) {
        srand48(seed);
        if (!holds()) {
            fail_msg("OVNHA_FUZZ_SEED=%ld", seed);
        }
    }
}

/* Returns the length of the first message, or 0. */
static size_t frame_in_pieces(struct gate_framer *framer, const char *text, size_t length)
{
    enum gate_frame frame = GATE_FRAME_PARTIAL;
    size_t at = 0;

    for (size_t used; at < length && frame == GATE_FRAME_PARTIAL; at += used) {
        frame = gate_framer_scan(framer, text + at, 1 + below(length - at), &used);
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

static bool framer_agrees_with_jansson(void)
{
    static const char *const keys[] = {"id", "method", "params", "result", "error"};
    char text[TEXT_SIZE];
    const size_t length = damage(text, PICK(messages));
    struct gate_framer framer = {0};
    const size_t framed = frame_in_pieces(&framer, text, length);
    json_error_t error;
    json_t *message = json_loadb(text, length, JSON_DISABLE_EOF_CHECK, &error);
    bool agrees = true;

    /* jansson overlooks a NUL after a number or a literal. */
    if (json_is_object(message) && strlen(text) == length) {
        agrees = framed == (size_t)error.position;
        for (size_t i = 0; i < GATE_N_MEMBERS; i++) {
            agrees &= token_agrees(&framer.members[i], json_object_get(message, keys[i]));
        }
    }
    json_decref(message);
    return agrees;
}

static void test_framer(void **state)
{
    (void)state;
    fuzz(framer_agrees_with_jansson, 1);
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

static size_t n_confirmed;

static bool session_is_sound(void)
{
    struct gate_buffer to_replica = {0}, to_server = {0};
    struct gate_round round;
    bool ok = true, is_open = true, sent_id = false;

    gate_round_init(&round, "DB", &to_replica, &to_server);
    round.monitoring = true;
    gate_round_start(&round, 1, 1, 2);
    gate_buffer_consume(&to_server, to_server.length);
    for (int i = 0; i < 12 && ok && is_open; i++) {
        char text[TEXT_SIZE];
        const size_t length = damage(text, PICK(messages));
        const bool from_replica = below(2);

        sent_id |= from_replica && round.stage == GATE_ASKED_REPLICA &&
                   memmem(text, length, REPLICA_ID, strlen(REPLICA_ID));
        ok = forwards(&round, from_replica, text, length, &is_open) &&
             (round.confirmed == 0 || sent_id);
    }
    n_confirmed += round.confirmed;
    return ok;
}

static void test_session(void **state)
{
    (void)state;
    fuzz(session_is_sound, 1);
    assert_true(n_confirmed > 0 || getenv("OVNHA_FUZZ_ROUNDS"));
}

static bool arguments_are_sound(void)
{
    static const char *const samples[] = {
        "127.0.0.1:6641",        "[::1]:6641",
        "[fe80::1%1]:1",         "unix:/run/" X16 X16 X16 X16 X16 X16,
        "1,22 9007199254740991", "TLSv1.1-TLSv1.2,TLSv1.3+"};
    char text[TEXT_SIZE];
    struct gate_address address;
    struct gate_ids ids = {0};
    uint64_t disabled;

    damage(text, PICK(samples));
    return (!gate_address_parse(text, &address) || address.in.sin_port != 0) &&
           (!gate_address_parse_backend(text, &address) || address.length > 0) &&
           (!gate_ids_parse(&ids, text) || !text[strspn(text, "0123456789, ")]) &&
           (!gate_tls_parse_protocols(text, &disabled) || disabled & SSL_OP_NO_SSLv3);
}

static void test_arguments(void **state)
{
    (void)state;
    fuzz(arguments_are_sound, 1);
}

/* A key and a certificate for it, as PEM text. */
static char pem[TEXT_SIZE / 2];

static void make_credentials(void)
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
}

static bool credentials_are_sound(void)
{
    char text[TEXT_SIZE];
    const char *parts[] = {pem, pem, pem};
    struct ovnha_err err = {""};

    damage(text, pem);
    PICK(parts) = text;
    const struct gate_credentials credentials = {parts[0], parts[1], parts[2]};
    SSL_CTX *context =
        gate_tls_context_new(&credentials, &(struct gate_tls_policy){0}, &err);
    const bool ok = context ? SSL_CTX_check_private_key(context) &&
                                  SSL_CTX_get_verify_mode(context) & SSL_VERIFY_PEER
                            : err.text[0] && strcmp(text, pem) != 0;

    SSL_CTX_free(context);
    return ok;
}

static void test_credentials(void **state)
{
    (void)state;
    make_credentials();
    fuzz(credentials_are_sound, 200);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_framer),
        cmocka_unit_test(test_session),
        cmocka_unit_test(test_arguments),
        cmocka_unit_test(test_credentials),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
