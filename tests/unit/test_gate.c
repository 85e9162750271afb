/* SPDX-License-Identifier: Apache-2.0 */
/* The parts of the gate that do no I/O. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "gate/address.h"
#include "gate/batch.h"
#include "gate/hold.h"
#include "gate/ids.h"
#include "gate/round.h"
#include "gate/tls_context.h"

#define MONITOR       "{'id':7,'method':'monitor','params':['DB','DB',{}]}"
#define MONITOR_REPLY "{'id':7,'result':{},'error':null}"
#define SERVER_REPLY  "{'result':[],'id':'s0000000000000001','error':null}"
#define CONFIRMATION  "{'result':[],'id':'r0000000000000002','error':null}"
#define EARLY_ANSWER  "{'result':[],'id':'e0000000000000003','error':null}"
#define N_OF(array)   (sizeof(array) / sizeof((array)[0]))

static struct gate_round session;
static struct gate_buffer to_replica, to_server;

static const char *json(const char *text)
{
    static char copy[4096];

    snprintf(copy, sizeof copy, "%s", text);
    for (char *c = copy; (c = strchr(c, '\''));) {
        *c = '"';
    }
    return copy;
}

static void feed(bool (*input)(struct gate_round *, const char *, size_t),
                 const char *text)
{
    for (text = json(text); *text; text++) {
        assert_true(input(&session, text, 1));
    }
}

static void from_replica(const char *text)
{
    feed(gate_round_from_replica, text);
}

static void from_server(const char *text)
{
    feed(gate_round_from_server, text);
}

static void expect_output(struct gate_buffer *buffer, const char *text)
{
    assert_true(buffer->length >= strlen(text));
    assert_memory_equal(gate_buffer_data(buffer), json(text), strlen(text));
    gate_buffer_consume(buffer, strlen(text));
}

static void discard_output(void)
{
    gate_buffer_consume(&to_replica, to_replica.length);
    gate_buffer_consume(&to_server, to_server.length);
}

static void start_session(void)
{
    discard_output();
    gate_round_init(&session, "DB", &to_replica, &to_server);
}

static void start_round(void)
{
    start_session();
    from_replica(MONITOR);
    from_server(MONITOR_REPLY);
    discard_output();
    assert_true(gate_round_can_start(&session, 5));
    gate_round_start(&session, 5, 1, 2);
}

static void test_round_asks_the_server_and_then_the_replica(void **state)
{
    (void)state;
    start_round();
    expect_output(&to_server, "{'method':'echo','params':[],'id':'s0000000000000001'}");
    assert_false(gate_round_can_start(&session, 6));
    assert_int_equal(session.stage, GATE_ASKED_SERVER);
    from_server("{'method':'update'}" SERVER_REPLY "{'later':1}");
    expect_output(&to_replica, "{'method':'update'}");
    for (int i = 0; i < 50; i++) {
        expect_output(&to_replica, "{'id':'echo','result':0}");
    }
    expect_output(&to_replica,
                  "{'method':'echo','params':[],'id':'r0000000000000002'}{'later':1}");
    assert_int_equal(session.stage, GATE_ASKED_REPLICA);
    assert_int_equal(session.confirmed, 0);
    from_replica(CONFIRMATION);
    assert_int_equal(session.confirmed, 5);
    assert_int_equal(to_server.length + to_replica.length, 0);
    assert_false(gate_round_can_start(&session, 5));
    assert_true(gate_round_can_start(&session, 6));
}

static void test_only_the_answer_to_the_echo_confirms(void **state)
{
    static const char *const others[] = {
        SERVER_REPLY,
        "{'id':'r0000000000000003','result':[]}",
        "{'id':'r0000000000000002x','result':[]}",
        "{'id':['r0000000000000002'],'result':[]}",
        "{'id':'r0000000000000002'}",
        "{'id':'r0000000000000002','result':null,'error':'failed'}",
        "{'id':'r0000000000000002','result':[],'error':'failed'}",
        "{'id':'r0000000000000002','result':[],'method':'echo'}",
        "{'id':'r0000000000000002','result':[],'id':1}",
        "{'result':{'id':'r0000000000000002','result':[]},'id':1}",
        "{'result':'\\',\\'id\\':\\'r0000000000000002'}",
    };

    (void)state;
    start_round();
    from_replica(CONFIRMATION);
    assert_int_equal(session.confirmed, 0);
    from_server(SERVER_REPLY CONFIRMATION);
    discard_output();
    for (size_t i = 0; i < N_OF(others); i++) {
        from_replica(others[i]);
        expect_output(&to_server, others[i]);
        assert_int_equal(session.confirmed, 0);
    }
    from_replica("{ 'id' :\n'r0000000000000002' , 'result' : [ ] }");
    assert_int_equal(session.confirmed, 5);
    gate_round_start(&session, 6, 1, 3);
    from_server(SERVER_REPLY);
    from_replica(CONFIRMATION);
    assert_int_equal(session.confirmed, 5);
}

static void test_rounds_need_an_accepted_monitor_of_the_database(void **state)
{
    static const char *const pairs[][2] = {
        {"", MONITOR_REPLY},
        {MONITOR, ""},
        {MONITOR, "{'id':8,'result':{},'error':null}"},
        {MONITOR, "{'id':7,'result':null,'error':'unknown table'}"},
        {MONITOR, MONITOR_REPLY "{'method':'monitor_canceled','params':['DB']}"},
        {MONITOR "{'id':8,'method':'monitor_cancel','params':['DB']}", MONITOR_REPLY},
        {"{'id':7,'method':'monitor','params':['DB2','DB',{}]}", MONITOR_REPLY},
        {"{'id':7,'method':'monitor_cond','params':['DB','DB',{}]}", MONITOR_REPLY},
        {"{'id':7,'method':'echo','params':[" MONITOR "]}", MONITOR_REPLY},
    };

    (void)state;
    for (size_t i = 0; i < N_OF(pairs); i++) {
        start_session();
        from_replica(pairs[i][0]);
        from_server(pairs[i][1]);
        assert_false(gate_round_can_start(&session, 1));
    }
}

static void test_a_canceled_monitor_voids_the_open_round(void **state)
{
    (void)state;
    start_round();
    from_server("{'method':'monitor_canceled','params':['DB']}" SERVER_REPLY);
    from_replica(CONFIRMATION);
    assert_int_equal(session.confirmed, 0);
}

/* The monitor's reply is the only message in the first round. */
static void ask_early(void)
{
    start_round();
    from_server(SERVER_REPLY);
    from_replica(CONFIRMATION);
    gate_round_start(&session, 6, 1, 2);
    assert_false(gate_round_should_ask_early(&session));
    from_server("{'method':'update'}");
    assert_true(gate_round_should_ask_early(&session));
    discard_output();
    gate_round_ask_early(&session, 3);
    for (int i = 0; i < 50; i++) {
        expect_output(&to_replica, "{'id':'echo','result':0}");
    }
    expect_output(&to_replica, "{'method':'echo','params':[],'id':'e0000000000000003'}");
    assert_false(gate_round_should_ask_early(&session));
}

static void test_an_early_request_needs_both_answers_in_any_order(void **state)
{
    (void)state;
    ask_early();
    from_replica(EARLY_ANSWER);
    assert_int_equal(session.confirmed, 5);
    from_server(SERVER_REPLY);
    assert_int_equal(session.confirmed, 6);
    assert_int_equal(to_server.length + to_replica.length, 0);

    ask_early();
    from_server(SERVER_REPLY);
    assert_int_equal(session.confirmed, 5);
    from_replica(EARLY_ANSWER);
    assert_int_equal(session.confirmed, 6);
    assert_int_equal(to_server.length + to_replica.length, 0);
}

static void test_an_early_answer_covers_no_later_update(void **state)
{
    static const char *const messages[] = {"{'method':", "'update'}", SERVER_REPLY};

    (void)state;
    for (size_t answer_at = 0; answer_at <= N_OF(messages); answer_at++) {
        ask_early();
        for (size_t i = 0; i <= N_OF(messages); i++) {
            from_replica(i == answer_at ? EARLY_ANSWER : "");
            from_server(i < N_OF(messages) ? messages[i] : "");
            assert_false(gate_round_should_ask_early(&session));
        }
        assert_int_equal(session.confirmed, 5);
        from_replica(CONFIRMATION);
        assert_int_equal(session.confirmed, 6);
        assert_int_equal(to_server.length, 0);
    }
}

static void test_an_early_answer_counts_in_no_later_round(void **state)
{
    (void)state;
    ask_early();
    from_replica(EARLY_ANSWER);
    from_server(SERVER_REPLY);
    gate_round_start(&session, 7, 1, 2);
    from_server("{'method':'update'}");
    gate_round_ask_early(&session, 4);
    from_replica(EARLY_ANSWER);
    from_server(SERVER_REPLY);
    assert_int_equal(session.confirmed, 6);
}

static void test_no_early_request_splits_a_message_or_a_series_of_updates(void **state)
{
    (void)state;
    ask_early();
    from_server("{'method':'update'}" SERVER_REPLY);
    from_replica(EARLY_ANSWER CONFIRMATION);
    gate_round_start(&session, 7, 1, 2);
    from_server("{'method':'update'}");
    assert_false(gate_round_should_ask_early(&session));
    from_server(SERVER_REPLY);
    from_replica(CONFIRMATION);
    gate_round_start(&session, 8, 1, 2);
    from_server("{'method':'update'}");
    assert_true(gate_round_should_ask_early(&session));
    from_server("{'method':");
    assert_false(gate_round_should_ask_early(&session));
}

static void test_a_round_restarts_once_and_drops_its_early_request(void **state)
{
    (void)state;
    ask_early();
    session.should_restart = true;
    from_server("{'method':'update'}" SERVER_REPLY);
    assert_true(gate_round_can_start(&session, 7));
    gate_round_start(&session, 7, 1, 2);
    assert_true(gate_round_should_ask_early(&session));
    gate_round_ask_early(&session, 4);
    discard_output();
    from_replica(EARLY_ANSWER);
    assert_int_equal(to_server.length, 0);
    assert_int_equal(session.stage, GATE_ASKED_BOTH);

    session.should_restart = true;
    from_server("{'method':'update'}" SERVER_REPLY);
    assert_int_equal(session.confirmed, 5);
    from_replica(CONFIRMATION);
    assert_int_equal(session.confirmed, 7);
    assert_false(session.has_restarted);
}

static void test_no_echo_is_inserted_into_a_long_message(void **state)
{
    const char *const end = "'}{'method':'echo','params':[],'id':'echo'}{'id':1}";

    (void)state;
    start_round();
    from_server("{'params':'");
    for (int i = 0; i < GATE_SHORT_MESSAGE; i++) {
        from_server("}");
    }
    discard_output();
    gate_round_probe(&session);
    assert_true(gate_round_is_in_message(&session));
    assert_int_equal(to_replica.length, 0);
    from_server("'}{'id':1}");
    assert_false(gate_round_is_in_message(&session));
    assert_int_equal(to_replica.length, strlen(end));
    assert_memory_equal(gate_buffer_data(&to_replica), json(end), strlen(end));
}

static enum gate_frame scan(struct gate_framer *framer, const char *text)
{
    size_t used;

    return gate_framer_scan(framer, json(text), strlen(text), &used);
}

static void test_invalid_streams_stay_invalid(void **state)
{
    static const char *const texts[] = {"[]", "x", "}", "{]", "{'a':\\}", "\x16\x03\x01"};
    struct gate_framer framer;

    (void)state;
    for (size_t i = 0; i < N_OF(texts); i++) {
        framer = (struct gate_framer){0};
        assert_int_equal(scan(&framer, texts[i]), GATE_FRAME_INVALID);
        assert_int_equal(scan(&framer, "{}"), GATE_FRAME_INVALID);
    }
    framer = (struct gate_framer){0};
    for (int i = 0; i < GATE_MAX_DEPTH; i++) {
        assert_int_equal(scan(&framer, "{'a':"), GATE_FRAME_PARTIAL);
    }
    assert_int_equal(scan(&framer, "["), GATE_FRAME_INVALID);
}

static void test_output_is_never_released_before_its_epoch(void **state)
{
    struct gate_hold hold = {0};
    uint64_t released = 0;

    (void)state;
    gate_hold_add(&hold, 1, 1, 100);
    for (uint64_t epoch = 1; epoch <= 6; epoch++) {
        gate_hold_add(&hold, epoch, 10, 200);
    }
    assert_int_equal(hold.marks[0].since, 100);
    assert_int_equal(gate_hold_release(&hold, 0, &released), 0);
    assert_int_equal(gate_hold_release(&hold, 1, &released), 11);
    assert_int_equal(gate_hold_release(&hold, 5, &released), 20);
    assert_int_equal(released, 3);
    assert_int_equal(gate_hold_release(&hold, 9, &released), 30);
    assert_int_equal(released, 6);
    assert_int_equal(hold.n_marks, 0);
}

static void test_buffers_keep_order_and_return_memory(void **state)
{
    struct gate_buffer buffer = {0};

    (void)state;
    discard_output();
    gate_buffer_append(&buffer, "abcd", 4);
    for (int i = 0; i < 1000; i++) {
        expect_output(&buffer, "ab");
        gate_buffer_append(&buffer, "abcd", 4);
        expect_output(&buffer, "cd");
    }
    assert_in_range(gate_buffer_total(), 4, 16);
    expect_output(&buffer, "abcd");
    assert_int_equal(gate_buffer_total(), 0);
}

static void test_addresses(void **state)
{
    static const char *const invalid[] = {
        "",         ":",         ":1",         "[:1",           "[]:1",
        "::1:1",    "[::1]",     "1.2.3:1",    "localhost:1",   "[1.2.3.4]:1",
        "1.2.3.4:", "1.2.3.4:0", "1.2.3.4:+1", "1.2.3.4:65536", "unix:"};
    struct gate_address address;

    (void)state;
    for (size_t i = 0; i < N_OF(invalid); i++) {
        assert_false(gate_address_parse(invalid[i], &address));
        assert_false(gate_address_parse_backend(invalid[i], &address));
    }
    assert_true(gate_address_parse("[fe80::1%1]:65535", &address));
    assert_int_equal(address.in6.sin6_scope_id, 1);
    assert_int_equal(address.in6.sin6_port, 65535);
    assert_false(gate_address_parse_backend("0.0.0.0:1", &address));
    assert_false(gate_address_parse_backend("[::]:1", &address));
    assert_true(gate_address_parse_backend("127.1.2.3:1", &address));
    assert_true(gate_address_parse_backend("unix:/a:1", &address));
    assert_int_equal(address.any.sa_family, AF_UNIX);
}

static void test_ids(void **state)
{
    struct gate_ids set = {0};

    (void)state;
    assert_true(gate_ids_parse(&set, " 3,1, 3 9007199254740991"));
    assert_int_equal(set.n, 3);
    assert_true(gate_ids_contain(&set, GATE_MAX_ID));
    assert_false(gate_ids_contain(&set, 2));
    assert_false(gate_ids_parse(&set, "9007199254740992"));
    assert_false(gate_ids_parse(&set, "1,2x"));
}

static uint64_t enabled_protocols(const char *text)
{
    uint64_t disabled;

    return gate_tls_parse_protocols(text, &disabled) ? SSL_OP_NO_SSL_MASK & ~disabled : 0;
}

static void test_protocols(void **state)
{
    static const char *const invalid[] = {"",         "SSLv3",           "TLSv1.2,x",
                                          "TLSv1.2-", "TLSv1.3-TLSv1.2", "TLSv1+x"};

    (void)state;
    assert_int_equal(enabled_protocols("TLSv1.2+"),
                     SSL_OP_NO_TLSv1_2 | SSL_OP_NO_TLSv1_3);
    assert_int_equal(enabled_protocols("tlsv1, TLSv1.3"),
                     SSL_OP_NO_TLSv1 | SSL_OP_NO_TLSv1_3);
    assert_int_equal(enabled_protocols("TLSv1.1-TLSv1.2"),
                     SSL_OP_NO_TLSv1_1 | SSL_OP_NO_TLSv1_2);
    for (size_t i = 0; i < N_OF(invalid); i++) {
        assert_int_equal(enabled_protocols(invalid[i]), 0);
    }
}

static void test_a_round_waits_for_busy_clients(void **state)
{
    struct gate_batch batch = {0};
    struct gate_batch_member first = {0}, second = {0};

    (void)state;
    gate_batch_note_request(&batch, &first, 1000);
    gate_batch_note_request(&batch, &second, 1000);
    assert_int_equal(gate_batch_delay(&batch, 1000), 0);

    gate_batch_note_request(&batch, &first, 1010);
    gate_batch_note_request(&batch, &first, 1010);
    gate_batch_note_request(&batch, &second, 1011);
    gate_batch_note_reply(&batch, &first);
    gate_batch_note_reply(&batch, &first);
    assert_int_equal(gate_batch_delay(&batch, 1011), GATE_BATCH_MAX_MS - 1);
    gate_batch_note_reply(&batch, &second);
    assert_int_equal(gate_batch_delay(&batch, 1011), 0);
}

static void test_an_unanswered_request_delays_one_batch(void **state)
{
    struct gate_batch batch = {0};
    struct gate_batch_member silent = {.busy_until = 2000}, writer = {.busy_until = 2000};

    (void)state;
    gate_batch_note_request(&batch, &silent, 1000);
    assert_int_equal(gate_batch_delay(&batch, 1000 + GATE_BATCH_MAX_MS), 0);
    gate_batch_note_request(&batch, &writer, 1010);
    gate_batch_note_reply(&batch, &silent);
    assert_int_equal(gate_batch_delay(&batch, 1010), GATE_BATCH_MAX_MS);
    gate_batch_note_reply(&batch, &writer);
    assert_int_equal(gate_batch_delay(&batch, 1010), 0);

    /* The reply to an inactivity probe. */
    gate_batch_note_request(&batch, &silent, 6000);
    assert_int_equal(gate_batch_delay(&batch, 6000), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_round_asks_the_server_and_then_the_replica),
        cmocka_unit_test(test_only_the_answer_to_the_echo_confirms),
        cmocka_unit_test(test_rounds_need_an_accepted_monitor_of_the_database),
        cmocka_unit_test(test_a_canceled_monitor_voids_the_open_round),
        cmocka_unit_test(test_an_early_request_needs_both_answers_in_any_order),
        cmocka_unit_test(test_an_early_answer_covers_no_later_update),
        cmocka_unit_test(test_an_early_answer_counts_in_no_later_round),
        cmocka_unit_test(test_no_early_request_splits_a_message_or_a_series_of_updates),
        cmocka_unit_test(test_a_round_restarts_once_and_drops_its_early_request),
        cmocka_unit_test(test_no_echo_is_inserted_into_a_long_message),
        cmocka_unit_test(test_invalid_streams_stay_invalid),
        cmocka_unit_test(test_output_is_never_released_before_its_epoch),
        cmocka_unit_test(test_a_round_waits_for_busy_clients),
        cmocka_unit_test(test_an_unanswered_request_delays_one_batch),
        cmocka_unit_test(test_buffers_keep_order_and_return_memory),
        cmocka_unit_test(test_addresses),
        cmocka_unit_test(test_ids),
        cmocka_unit_test(test_protocols),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
