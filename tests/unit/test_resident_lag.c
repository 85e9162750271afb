/* SPDX-License-Identifier: Apache-2.0 */
/* Tests how the active node measures the lag of a replica whose session has ended. */
#include "tests/lib/lone_daemon.h"

#include <stdio.h>

/* Every connection exists, and has nothing unread. */
MOCK(enum ovnha_result, ovnha_stream_look, const char *stream, bool other_end,
     struct ovnha_stream_position *position, struct ovnha_err *err)
{
    (void)stream;
    (void)other_end;
    (void)err;
    *position = (struct ovnha_stream_position){.found = true};
    return OVNHA_OK;
}

static void write_row(void)
{
    FILE *file = fopen(r->context->paths.file[0], "a");

    assert_non_null(file);
    fputs("a client's row\n", file);
    fclose(file);
}

static bool is_within_lag(void)
{
    ovnha_resident_measure_lag(r, false);
    return ovnha_resident_peer(r, "c")->state.within_lag;
}

/* Until the next heartbeat. */
static void pass(int ms)
{
    host.now += ms;
    ovnha_resident_measure_lag(r, true);
    ovnha_peers_save_lags(r);
}

static void serve_again(const char *report)
{
    report_members("abc", true, 1);
    make_server_active();
    hear_state("c", &site, report);
}

/* b serves, and c has every write when its session ends. */
static void lose_session(void)
{
    write_row();
    ovnha_repl_attempt(&site, "b", "g2");
    ovnha_repl_open(&site);
    ovnha_repl_join(&site, "c", "tc");
    restart_with(&site);
    serve_again("{'attachment':'tc'}");
    for (int i = 0; i < 4; i++) {
        pass(1000);
    }
    hear_state("c", &site, "{}");
    assert_true(is_within_lag());
}

static void the_lag_counts_from_the_first_write(void **state)
{
    (void)state;
    lose_session();
    pass(2 * MAX_LAG_MS);
    assert_true(is_within_lag());
    write_row();
    pass(MAX_LAG_MS - 1);
    assert_true(is_within_lag());
    pass(1);
    assert_false(is_within_lag());
}

static void the_replica_is_told_its_lag(void **state)
{
    json_t *beat = json_object();

    (void)state;
    lose_session();
    pass(0);
    write_row();
    pass(3000);
    ovnha_peers_report_lags(r, beat);
    assert_int_equal(
        json_integer_value(json_object_get(json_object_get(beat, "lag"), "c")), 3000);
    json_decref(beat);
}

/* It may already lack max_lag of the previous generation. */
static void an_inherited_lag_ends_with_the_first_write(void **state)
{
    (void)state;
    lose_session();
    r->peers->peer[ovnha_resident_peer(r, "c") - r->peers->peer].lag.is_inherited = true;
    pass(1000);
    restart_daemon();
    serve_again("{}");
    assert_true(is_within_lag());
    write_row();
    pass(1);
    assert_false(is_within_lag());
}

static void an_absent_replica_cannot_hear_its_lag(void **state)
{
    (void)state;
    lose_session();
    report_members("ab", true, 2);
    assert_false(is_within_lag());
}

static void an_unmeasured_lag_is_too_large(void **state)
{
    (void)state;
    lose_session();
    reboot_host();
    serve_again("{'attachment':'new'}");
    assert_false(is_within_lag());
}

static void time_without_a_daemon_counts_after_a_write(void **state)
{
    (void)state;
    lose_session();
    host.now += 2 * (ovnha_msec)MAX_LAG_MS;
    restart_daemon();
    serve_again("{}");
    assert_true(is_within_lag());
    pass(0);
    write_row();
    host.now += MAX_LAG_MS;
    restart_daemon();
    serve_again("{}");
    assert_false(is_within_lag());
}

static void the_next_daemon_continues_the_lag(void **state)
{
    (void)state;
    lose_session();
    write_row();
    pass(3000);
    restart_daemon();
    serve_again("{}");
    assert_true(is_within_lag());
    pass(2000);
    assert_false(is_within_lag());
}

static void the_lag_of_another_token_is_not_continued(void **state)
{
    (void)state;
    lose_session();
    ovnha_repl_join(&site, "c", "new");
    restart_with(&site);
    serve_again("{}");
    assert_false(is_within_lag());
}

static void the_lag_of_another_generation_is_not_continued(void **state)
{
    (void)state;
    lose_session();
    ovnha_repl_attempt(&site, "b", "g3");
    ovnha_repl_open(&site);
    ovnha_repl_join(&site, "c", "tc");
    restart_with(&site);
    serve_again("{}");
    assert_false(is_within_lag());
}

/* A new connection begins with a resync, so its position shows nothing about the data. */
static void only_the_connection_of_the_attachment_counts(void **state)
{
    (void)state;
    lose_session();
    hear_state("c", &site, "{'attachment':'tc'}");
    hear_heartbeat("c", "{'streams':[['first',0]]}");
    write_row();
    pass(MAX_LAG_MS);
    assert_true(is_within_lag());

    hear_state("c", &site, "{}");
    hear_heartbeat("c", "{'streams':[['second',0]]}");
    write_row();
    pass(MAX_LAG_MS);
    assert_false(is_within_lag());
}

/* a has handed over to b at the barrier "last". */
static bool is_provisional_after_switchover(const char *report)
{
    struct ovnha_repl_state opened = site;

    hear_state("c", &site, report);
    ovnha_repl_attempt(&opened, "b", "g2");
    r->roles->promotion = opened;
    ovnha_repl_open(&opened);
    ovnha_resident_carry_replicas(r, false, "last", &opened);
    return ovnha_resident_peer(r, "c")->state.provisional;
}

static void a_switchover_proves_nothing_about_files_that_have_changed(void **state)
{
    (void)state;
    assert_false(is_provisional_after_switchover("{'completed':'last','unbroken':true}"));
    assert_true(is_provisional_after_switchover("{'completed':'last','unbroken':false}"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        DAEMON_TEST(the_lag_counts_from_the_first_write),
        DAEMON_TEST(the_replica_is_told_its_lag),
        DAEMON_TEST(an_inherited_lag_ends_with_the_first_write),
        DAEMON_TEST(an_absent_replica_cannot_hear_its_lag),
        DAEMON_TEST(an_unmeasured_lag_is_too_large),
        DAEMON_TEST(time_without_a_daemon_counts_after_a_write),
        DAEMON_TEST(the_next_daemon_continues_the_lag),
        DAEMON_TEST(the_lag_of_another_token_is_not_continued),
        DAEMON_TEST(the_lag_of_another_generation_is_not_continued),
        DAEMON_TEST(only_the_connection_of_the_attachment_counts),
        DAEMON_TEST(a_switchover_proves_nothing_about_files_that_have_changed),
    };

    return cmocka_run_group_tests_name("resident_lag", tests, NULL, NULL);
}
