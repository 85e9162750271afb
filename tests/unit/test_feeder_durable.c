/* SPDX-License-Identifier: Apache-2.0 */
/* Tests that a running feeder passes on its replica's answers only after a flush.  The
 * test plays the active server, the replica and the disk. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

#include "tests/lib/fake_disk.h"
#include "tests/lib/wait_until.h"
#include "tests/lib/wire.h"

int feeder_main(int argc, char **argv);
#define main feeder_main
#include "feeder/main.c" /* NOLINT(bugprone-suspicious-include): it runs in a child. */
#undef main

static const char *database;
static int active_listener, active, replica;

static int set_up(void **state)
{
    assert_int_equal(fake_disk_set_up(state), 0);
    database = fake_disk_path("nb.db");
    fake_disk_write_database(database);
    active_listener = wire_listen(fake_disk_path("active"));
    return 0;
}

static int tear_down(void **state)
{
    wire_close_all();
    return fake_disk_tear_down(state);
}

static void start_feeder(bool is_durable)
{
    const char *control = fake_disk_path("control");

    wire_start(
        feeder_main, control,
        "--database=%s --listen=%s --active=unix:%s --control=%s --pidfile=%s %s%s",
        database, fake_disk_path("feeder"), fake_disk_path("active"), control,
        fake_disk_path("pid"), is_durable ? "--durable=" : "",
        is_durable ? fake_disk_path("state") : "");
}

static void connect_replica(void)
{
    replica = wire_connect(fake_disk_path("feeder"));
    active = wire_accept(active_listener);
}

static void exchange(const char *method, const char *params, const char *result)
{
    wire_send(replica, "{'id':'%s','method':'%s','params':%s}", method, method, params);
    wire_expect(active, "id", method);
    wire_send(active, "{'id':'%s','result':%s,'error':null}", method, result);
    wire_expect(replica, "id", method);
}

static void begin_replicating(void)
{
    connect_replica();
    wire_expect(active, "result", "ovnha-flushes");
    exchange("get_server_id", "[]", "'server'");
    exchange("get_schema", "['DB']",
             "{'name':'DB','version':'1.0.0',"
             "'tables':{'T':{'columns':{'c':{'type':'string'}}}}}");
    exchange("monitor", "['DB','DB',{'T':{}}]", "{}");
}

/* The replica writes an update, and answers the round that follows it. */
static void confirm(const char *word)
{
    fake_disk_commit(database, word);
    wire_send(replica, "{'id':'%s','result':[],'error':null}", word);
}

/* The feeder has sent all that it may before it reports its status. */
static bool is_held(void)
{
    assert_non_null(wire_command("feeder/status", NULL));
    return !wire_has_input(active);
}

static void assert_waits_for_flush(void)
{
    WAIT_UNTIL(fake_disk_is_stalled(database) || wire_has_input(active));
    assert_true(is_held());
}

static void expect_durable_answer(const char *word)
{
    wire_expect(active, "id", word);
    assert_true(fake_disk_keeps(database, word));
}

static void each_answer_waits_for_a_flush_that_begins_later(void **state)
{
    (void)state;
    start_feeder(true);
    begin_replicating();
    fake_disk_stall(database);
    confirm("first");
    assert_waits_for_flush();
    confirm("second");
    assert_true(is_held());
    fake_disk_finish_flush(database);
    expect_durable_answer("first");
    assert_waits_for_flush();
    fake_disk_finish_flush(database);
    expect_durable_answer("second");
}

static void a_flush_for_an_earlier_session_does_not_count(void **state)
{
    (void)state;
    start_feeder(true);
    begin_replicating();
    confirm("first");
    expect_durable_answer("first");
    fake_disk_stall(database);
    confirm("second");
    assert_waits_for_flush();
    begin_replicating();
    confirm("third");
    fake_disk_finish_flush(database);
    assert_waits_for_flush();
    fake_disk_finish_flush(database);
    expect_durable_answer("third");
}

static void a_failed_flush_holds_answers_until_the_file_is_rewritten(void **state)
{
    (void)state;
    start_feeder(true);
    begin_replicating();
    const unsigned third = fake_disk_flushes(database) + 3;

    fake_disk_fail(database);
    confirm("row");
    WAIT_UNTIL(fake_disk_flushes(database) >= third || wire_has_input(active));
    assert_true(is_held());
    fake_disk_write_database(database);
    expect_durable_answer("row");
}

static void held_answers_are_lost_with_the_replica(void **state)
{
    char byte;

    (void)state;
    start_feeder(true);
    begin_replicating();
    fake_disk_stall(database);
    confirm("row");
    assert_waits_for_flush();
    assert_int_equal(shutdown(replica, SHUT_RDWR), 0);
    assert_int_equal(recv(active, &byte, 1, 0), 0);
}

static void a_feeder_without_a_flusher_promises_nothing(void **state)
{
    (void)state;
    start_feeder(false);
    connect_replica();
    wire_send(replica, "{'id':'first','method':'list_dbs','params':[]}");
    assert_string_equal(wire_expect(active, "error", ""), "first");
    assert_false(
        json_is_true(json_object_get(wire_command("feeder/status", NULL), "durable")));
}

static json_int_t announced_number(void)
{
    const json_t *status = wire_command("feeder/status", NULL);

    return json_integer_value(
        json_object_get(json_object_get(status, "announcement"), "number"));
}

static void an_announcement_is_found_wherever_the_reads_end(void **)
{
    static const char message[] = " {'id':'echo','result':['ovnha-state',7,'{}']}";

    start_feeder(true);
    begin_replicating();
    wire_send(active, "{'id':null,'method':'update','params':[%s]}", message);
    for (size_t i = 0; message[i]; i++) {
        assert_int_equal(announced_number(), 0);
        wire_send(active, "%c", message[i]);
    }
    assert_int_equal(announced_number(), 7);
    wire_expect(replica, "id", "echo");
}

static void a_receipt_is_sent_between_two_messages_of_the_replica(void **)
{
    start_feeder(true);
    begin_replicating();
    wire_send(active, "{'id':'echo','result':['ovnha-state',7,'text']}");
    wire_send(replica, "{'id':'split',");
    assert_non_null(wire_command("feeder/receipt", "7"));
    assert_int_equal(announced_number(), 7);
    wire_send(replica, "'result':[],'error':null}");
    wire_expect(active, "id", "split");
    assert_null(wire_command("feeder/receipt", "seven"));
    assert_non_null(wire_command("feeder/receipt", "7"));
    assert_int_equal(announced_number(), 0);
    wire_expect(active, "id", "echo");
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(each_answer_waits_for_a_flush_that_begins_later),
        TEST(a_flush_for_an_earlier_session_does_not_count),
        TEST(a_failed_flush_holds_answers_until_the_file_is_rewritten),
        TEST(an_announcement_is_found_wherever_the_reads_end),
        TEST(a_receipt_is_sent_between_two_messages_of_the_replica),
        TEST(held_answers_are_lost_with_the_replica),
        TEST(a_feeder_without_a_flusher_promises_nothing),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
