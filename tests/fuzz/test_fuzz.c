/* SPDX-License-Identifier: Apache-2.0 */
/* What we parse, damaged at random: no parser may read beyond it, hang or fail without a
 * word, and what holds for whole texts holds for these.  The sanitizers of the check do
 * the rest.
 *
 *   OVNHA_FUZZ_ROUNDS=N   of each parser; `make fuzz` takes two million
 *   OVNHA_FUZZ_SEED=N     what a failure names
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <sys/mman.h>
#include <unistd.h>

#include <cmocka.h>

#include <ovnha/json_stream.h>
#include <ovnha/sync_status.h>

#include "agent/host/database/database_file.h"
#include "agent/base/params.h"
#include "agent/base/relay_params.h"
#include "cli/view/cluster.h"
#include "cli/timeline/events.h"
#include "libovnha/protocol/repl_state.h"
#include "tests/lib/db_text.h"
#include "tests/unit/pacemaker_data.h"

#define ROUNDS 2000
#define SIZE   8192

static uint64_t state, seed;

/* The same seed leads there again. */
#define CHECK(CONDITION)                                                                 \
    do {                                                                                 \
        if (!(CONDITION)) {                                                              \
            fail_msg("OVNHA_FUZZ_SEED=%llu: %s", (unsigned long long)seed, #CONDITION);  \
        }                                                                                \
    } while (0)

/* xorshift64*: the same everywhere. */
static uint32_t any(uint32_t below)
{
    state ^= state >> 12;
    state ^= state << 25;
    state ^= state >> 27;
    return (uint32_t)((state * 2685821657736338717U) >> 32) % below;
}

static long number(const char *name, long fallback)
{
    const char *text = getenv(name);

    return text && *text ? strtol(text, NULL, 10) : fallback;
}

/*
 * Damage.
 */

struct text {
    size_t length;
    char bytes[SIZE + 1];
};

static void cut(struct text *text, size_t from, size_t n)
{
    memmove(text->bytes + from, text->bytes + from + n, text->length - from - n);
    text->length -= n;
}

static void insert(struct text *text, size_t at, const char *bytes, size_t n)
{
    if (text->length + n <= SIZE) {
        memmove(text->bytes + at + n, text->bytes + at, text->length - at);
        memcpy(text->bytes + at, bytes, n);
        text->length += n;
    }
}

/* What has broken parsers before. */
static void insert_word(struct text *text, size_t at)
{
    static const char *const words[] = {"\"",
                                        "\\",
                                        "{",
                                        "}",
                                        "[",
                                        "]",
                                        "<",
                                        "&#0;",
                                        "\r\n",
                                        ":",
                                        ";",
                                        "%s",
                                        "-1",
                                        "1e999",
                                        "4294967296",
                                        "18446744073709551616",
                                        "null",
                                        " ",
                                        "\xff",
                                        "\xc3",
                                        "OVSDB JSON 99999999999999999999 "};
    const char *word = words[any(sizeof words / sizeof words[0])];

    insert(text, at, word, strlen(word));
}

static void damage(struct text *text)
{
    for (uint32_t n = 1 + any(4); n > 0 && text->length > 0; n--) {
        const size_t at = any((uint32_t)text->length);
        const size_t rest = text->length - at;
        char piece[64];
        const size_t length =
            1 + any((uint32_t)(rest < sizeof piece ? rest : sizeof piece));

        switch (any(6)) {
        case 0:
            text->bytes[at] = (char)((unsigned char)text->bytes[at] ^ (1U << any(8)));
            break;
        case 1:
            cut(text, at, length);
            break;
        case 2:
            memcpy(piece, text->bytes + at, length);
            insert(text, any((uint32_t)text->length), piece, length);
            break;
        case 3:
            text->length = at; /* as after a crash */
            break;
        case 4:
            text->bytes[at] = (char)any(256);
            break;
        default:
            insert_word(text, at);
            break;
        }
    }
    text->bytes[text->length] = '\0';
}

/* Each round begins with the whole text, and has a copy of the damaged one that is no
 * longer than that: the sanitizer sees who reads on. */
static void for_damaged(const char *sample,
                        void (*test)(const char *bytes, size_t length))
{
    const long rounds = number("OVNHA_FUZZ_ROUNDS", ROUNDS);
    struct text text;

    seed = (uint64_t)number("OVNHA_FUZZ_SEED", 1);
    for (long round = 0; round < rounds; round++, seed++) {
        state = seed * 0x9E3779B97F4A7C15U + 1;
        text.length = strnlen(sample, SIZE);
        memcpy(text.bytes, sample, text.length);
        damage(&text);
        char *bytes = malloc(text.length + 1);

        assert_non_null(bytes);
        memcpy(bytes, text.bytes, text.length + 1);
        test(bytes, text.length);
        free(bytes);
    }
}

/*
 * Parsers.
 */

/* What comes out of a stream does not depend on the pieces in which it comes in. */
static size_t read_stream(const char *bytes, size_t length, bool in_pieces,
                          enum ovnha_result *result)
{
    struct ovnha_json_stream *stream = ovnha_json_stream_new();
    struct ovnha_err err = {""};
    size_t n = 0;

    *result = OVNHA_OK;
    for (size_t at = 0; at < length && *result == OVNHA_OK;) {
        const size_t rest = length - at;
        const size_t piece =
            in_pieces ? 1 + any((uint32_t)(rest < 40 ? rest : 40)) : rest;
        json_t *value;

        *result = ovnha_json_stream_feed(stream, bytes + at, piece, &err);
        at += piece;
        while (*result == OVNHA_OK &&
               (*result = ovnha_json_stream_get(stream, &value, &err)) == OVNHA_OK &&
               value) {
            json_decref(value);
            n++;
        }
    }
    CHECK(*result == OVNHA_OK || err.text[0]);
    ovnha_json_stream_free(stream);
    return n;
}

static void fuzz_stream(const char *bytes, size_t length)
{
    enum ovnha_result at_once, in_pieces;
    const size_t n = read_stream(bytes, length, false, &at_once);

    CHECK(read_stream(bytes, length, true, &in_pieces) == n);
    CHECK(in_pieces == at_once);
}

static void test_stream(void **state_)
{
    (void)state_;
    for_damaged(
        "{\"id\":0,\"result\":[{\"rows\":[{\"name\":\"a \\\"b\\\" \\u00fc\"}]}],\"error\":null}\n"
        "{\"method\":\"echo\",\"params\":[],\"id\":\"echo\"} {\"id\":1,\"result\":\"x\"}",
        fuzz_stream);
}

static void fuzz_status(const char *bytes, size_t length)
{
    struct ovnha_sync_status status;
    struct ovnha_err err = {""};

    (void)length;
    CHECK(ovnha_sync_status_parse(bytes, &status, &err) == OVNHA_OK ||
          (err.text[0] && status.state == OVNHA_SYNC_UNKNOWN));
}

static void test_status(void **state_)
{
    (void)state_;
    for_damaged(
        "state: backup\nreplicating: tcp:[2001:db8::1]:6643\ndatabase: OVN_Northbound\n",
        fuzz_status);
}

/* What was understood is written as something that means the same. */
static void fuzz_record(const char *bytes, size_t length)
{
    struct ovnha_repl_state record, again;
    struct ovnha_err err = {""};

    (void)length;
    if (ovnha_repl_parse(bytes, &record, &err) != OVNHA_OK) {
        CHECK(err.text[0]);
        return;
    }
    char *written = ovnha_repl_format(&record);

    assert_non_null(written);
    CHECK(ovnha_repl_parse(written, &again, &err) == OVNHA_OK);
    CHECK(ovnha_repl_same(&record, &again));
    free(written);
}

static void test_record(void **state_)
{
    struct ovnha_repl_state full = {.voters = {.n = 0}};
    char *text;

    (void)state_;
    ovnha_repl_attempt(&full, "node1", "6a0d2ab2-7a3e-4c1f-9a5f-0d4b2d1f7c11");
    ovnha_repl_open(&full);
    ovnha_repl_join(&full, "node2", "t2");
    ovnha_voters_put(&full.voters, "node1", "a");
    ovnha_voters_put(&full.voters, "node2", "b");
    text = ovnha_repl_format(&full);
    for_damaged(text, fuzz_record);
    free(text);
}

static void fuzz_database(const char *bytes, size_t length)
{
    const int fd = memfd_create("fuzz", MFD_CLOEXEC);
    struct ovnha_database_file file;
    struct ovnha_err err = {""};

    assert_int_equal(write(fd, bytes, length), (ssize_t)length);
    if (ovnha_database_file_read(fd, (off_t)length, "", &file, &err) == OVNHA_OK) {
        CHECK(file.end <= (off_t)length);
    } else {
        CHECK(err.text[0]);
    }
    CHECK(file.report.end == file.end);
    CHECK((file.report.status == OVNHA_DB_LOG_END) == (file.end == (off_t)length));
    close(fd);
}

static void test_database(void **state_)
{
    char text[512] = "";

    (void)state_;
    db_text_append(text, sizeof text, "{\"tables\":{}}\n");
    db_text_append(text, sizeof text, "{\"_date\":1797634018617}\n\n");
    db_text_append(text, sizeof text, "{}\n");
    for_damaged(text, fuzz_database);
}

static void fuzz_log(const char *bytes, size_t length)
{
    struct ovnha_log_entry entry;

    if (ovnha_log_entry_parse(bytes, 1795280320, &entry)) {
        CHECK(entry.text >= bytes && entry.text <= bytes + length);
    }
}

static void test_logs(void **state_)
{
    (void)state_;
    for_damaged(
        "Nov 21 16:58:40.123 node1 pacemaker-execd     [118] (log_finished) \tnotice: ovndb "
        "monitor (call 12) exited with status 0",
        fuzz_log);
    for_damaged(
        "2026-11-21T16:58:40.123456+01:00 node1 ovndb-servers(ovndb)[416]: promote: done",
        fuzz_log);
}

static const char *get_fuzzed(const char *name, void *aux)
{
    return strcmp(name, "node_addresses") == 0             ? aux
           : strcmp(name, "listen_on_master_ip_only") == 0 ? "no"
                                                           : NULL;
}

static void fuzz_parameter(const char *bytes, size_t length)
{
    struct ovnha_params params;
    struct ovnha_err err = {""};

    (void)length;
    CHECK(ovnha_params_parse(get_fuzzed, (void *)(uintptr_t)bytes, &params, &err) ==
              OVNHA_OK ||
          err.text[0]);
}

static const char *get_source(const char *name, void *aux)
{
    return strcmp(name, "sb_db") == 0 ? aux : NULL;
}

static void fuzz_source(const char *bytes, size_t length)
{
    struct ovnha_relay_params params;
    struct ovnha_err err = {""};

    if (ovnha_relay_params_parse(get_source, (void *)(uintptr_t)bytes, &params, &err) ==
        OVNHA_OK) {
        CHECK(params.source[0] && strlen(params.source) <= length);
    } else {
        CHECK(err.text[0]);
    }
}

static void test_parameters(void **state_)
{
    (void)state_;
    for_damaged("node1:192.0.2.1;node2:[2001:db8::2%eth0], node3:10.0.0.3",
                fuzz_parameter);
    for_damaged("tcp:192.0.2.10:6642, ssl:[2001:db8::2]:6642,tcp:ovn.example:16642",
                fuzz_source);
}

static char *mon;

static void fuzz_cib(const char *bytes, size_t length)
{
    struct ovnha_cli_cluster cluster;
    struct ovnha_err err = {""};

    (void)length;
    CHECK(ovnha_cli_cluster_parse(mon, bytes, NULL, &cluster, &err) == OVNHA_OK ||
          err.text[0]);
    ovnha_cli_cluster_free(&cluster);
}

static void test_cib(void **state_)
{
    char *cib = pacemaker_text("plain", "cib");

    (void)state_;
    mon = pacemaker_text("plain", "crm_mon");
    for_damaged(cib, fuzz_cib);
    free(mon);
    free(cib);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_stream), cmocka_unit_test(test_status),
        cmocka_unit_test(test_record), cmocka_unit_test(test_database),
        cmocka_unit_test(test_logs),   cmocka_unit_test(test_parameters),
        cmocka_unit_test(test_cib),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
