/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include <ovnha/log_line.h>
#include <ovnha/plan.h>

#include "cli/timeline/sentence.h"
#include "libovnha/protocol/duty.h"

#define NOW 1795280400 /* 2026-11-21 17:00:00 UTC */

static void test_values(void **state)
{
    struct ovnha_line_values values;

    (void)state;
    assert_true(ovnha_log_line_match("%s: %s: done",
                                     "promote: follow nb tcp:1.2.3.4:5: done", &values));
    assert_int_equal(values.n, 2);
    assert_string_equal(values.value[0], "promote");
    assert_string_equal(values.value[1], "follow nb tcp:1.2.3.4:5");
    assert_true(ovnha_log_line_match("pid %d of %.8s", "pid -12 of abc", &values));
    assert_string_equal(values.value[0], "-12");
    assert_string_equal(values.value[1], "abc");
}

static void test_what_does_not_fit(void **state)
{
    struct ovnha_line_values values;

    (void)state;
    assert_false(
        ovnha_log_line_match("process %d has ended", "process x has ended", &values));
    assert_false(
        ovnha_log_line_match("process %d has ended", "process 1 has ended.", &values));
    assert_false(ovnha_log_line_match("process %d has ended", "process 1 has", &values));
    assert_false(
        ovnha_log_line_match("process %d has ended", "process  has ended", &values));
    assert_false(ovnha_log_line_match("a %s", "", &values));
}

/* Whatever a format prints, the table finds that format again. */
static void test_what_is_written_is_found(void **state)
{
    struct ovnha_line_values values;
    char text[512];

    (void)state;
#define FINDS(FORMAT, ...)                                                               \
    do {                                                                                 \
        snprintf(text, sizeof text, FORMAT, __VA_ARGS__);                                \
        const struct ovnha_log_line *found = ovnha_log_line_find(text, &values);         \
        assert_non_null(found);                                                          \
        assert_string_equal(found->format, FORMAT);                                      \
    } while (0)
    FINDS(OVNHA_LINE_PROCESS_ENDED, 12);
    FINDS(OVNHA_LINE_QUORUM, "no");
    FINDS(OVNHA_LINE_STALL, "nb", "hangs");
    FINDS(OVNHA_LINE_PEER_READS, "node1", "reads again");
    FINDS(OVNHA_LINE_COROSYNC_GONE, "CS_ERR_LIBRARY");
    FINDS(OVNHA_LINE_DETACHED, "01234567-89", "its connection is gone");
    FINDS(OVNHA_LINE_NORTHD, 12, "gone", "it is dead");
    FINDS(OVNHA_LINE_SCORE, "-INFINITY", "is not in sync: far from it");
    FINDS(OVNHA_LINE_RECOVERY, "the role moves", "on_crash is move");
    FINDS(OVNHA_LINE_RESTART_OVER, "is done");
    FINDS(OVNHA_LINE_READ_ONLY, "quorum is lost");
    FINDS(OVNHA_LINE_WITHDRAWS, "it stands still");
    FINDS(OVNHA_LINE_MAY, "is in sync");
    FINDS(OVNHA_LINE_MAY_NOT, "is not in sync");
    FINDS(OVNHA_LINE_LEFT_OUT, "node2");
    FINDS(OVNHA_LINE_UPKEEP, "join", "node2", "done");
    FINDS(OVNHA_LINE_UPKEEP, "settle", "", "done");
    FINDS(OVNHA_LINE_RENEWED, "0123");
    FINDS(OVNHA_LINE_RECORDS, "{}");
    FINDS(OVNHA_LINE_RECORDS_ALONE, "{}");
    FINDS(OVNHA_LINE_OBEYS, "{}");
    FINDS(OVNHA_LINE_ATTACHED, "nobody", "");
    FINDS(OVNHA_LINE_STEP_DONE, "promote", "open-clients nb");
    FINDS(OVNHA_LINE_STEP_FAILED, "promote", "open-clients nb", "timeout",
          "it: was late");
    FINDS(OVNHA_LINE_RESULT, "monitor", "OCF_ERR_GENERIC", "nb is dead: killed");
    assert_non_null(ovnha_log_line_find(OVNHA_LINE_ACCEPTED, &values));
    assert_null(ovnha_log_line_find("helper 1.0 is up", &values));
}

static void expect(const char *line, int64_t at, const char *program, const char *text)
{
    struct ovnha_log_entry entry;

    assert_true(ovnha_log_entry_parse(line, NOW, &entry));
    assert_int_equal(entry.stamp.at, at);
    assert_string_equal(entry.host, "node1");
    assert_string_equal(entry.program, program);
    assert_string_equal(entry.text, text);
}

static void test_all_logs(void **state)
{
    const int64_t at = (int64_t)(NOW - 60) * 1000;

    (void)state;
    expect("Nov 21 16:59:00.123 node1 pacemaker-execd     [111] (log_execute) \tinfo: "
           "executing (so to say)",
           at + 123, "pacemaker-execd", "executing (so to say)");
    expect("Nov 21 16:59:00.004 node1 ovndb-servers(ovndb)[282] (has_ended) \tnotice: "
           "process 1 has ended",
           at + 4, "ovndb-servers(ovndb)", "process 1 has ended");
    expect("Nov 21 16:59:00.128 [86] node1 corosync notice  [TOTEM ] A processor failed",
           at + 128, "corosync", "A processor failed");
    expect("Nov 21 16:59:00 node1 pacemaker-controld[12]:  notice: Result of it", at,
           "pacemaker-controld", "Result of it");
    expect("2026-11-21T16:59:00.250000+00:00 node1 pacemaker-attrd[7]:  notice: Setting",
           at + 250, "pacemaker-attrd", "Setting");
    expect("2026-11-21T17:59:00+0100 node1 ovndb-servers(ovndb)[7]: score 100: is active",
           at, "ovndb-servers(ovndb)", "score 100: is active");
}

static void test_a_stamp_of_last_year(void **state)
{
    struct ovnha_log_entry entry;

    (void)state;
    assert_true(ovnha_log_entry_parse("Dec 31 23:59:59.5 node1 a[1]: x", NOW, &entry));
    assert_int_equal(entry.stamp.at, 1767225599500); /* of 2025 */
    assert_false(entry.stamp.coarse);
}

static void test_no_lines_of_logs(void **state)
{
    struct ovnha_log_entry entry;

    (void)state;
    assert_false(ovnha_log_entry_parse("", NOW, &entry));
    assert_false(ovnha_log_entry_parse("Nov", NOW, &entry));
    assert_false(ovnha_log_entry_parse("Nov 21 16:59:00.123", NOW, &entry));
    assert_false(ovnha_log_entry_parse("Set r/w permissions for the log", NOW, &entry));
    assert_false(ovnha_log_entry_parse("2026-11-21T16:59:00", NOW, &entry));
}

static struct ovnha_sentence sentence_of(const char *text)
{
    struct ovnha_events events = {.resource = "ovndb"};
    char line[512];

    snprintf(line, sizeof line, "Nov 21 16:59:00.123 a ovndb-servers(ovndb)[1]: %s", text);
    ovnha_events_add_line(&events, line, NOW);
    assert_int_equal(events.n, 1);
    const struct ovnha_sentence sentence = ovnha_event_sentence(&events.event[0]);

    free(events.event);
    return sentence;
}

static void test_sentences(void **state)
{
    static const char *const cases[][2] = {
        {"attached to nobody as", "this node is not replicating from any node"},
        {"attached to b as 1-2", "this node now replicates from b"},
        {"upkeep: settle : done", "completed the pending changes of the replication state"},
        {"upkeep: leave b: no: quorum", "could not mark b as out of sync: no: quorum"},
        {"demote: follow nb unix:/run/ovnha/nobody:0: done",
         "demote: made nb read-only, without a source"},
        {"start: follow-or-hold sb tcp:[::1]:6644: done",
         "start: set sb to replicate from tcp:[::1]:6644"},
        {"demote: try await-barrier: failed, timeout: b is late",
         "demote: could not wait for the replicas to catch up: b is late"},
        {"score 100: is active", "the promotion score is now 100: it is active"},
        {"score 50: first $1 @2", "the promotion score is now 50: first $1 @2"},
        {"start: a-later-step nb: done", "start: a-later-step nb: done"},
    };

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        assert_string_equal(sentence_of(cases[i][0]).text, cases[i][1]);
    }
}

static void test_every_step_and_duty_has_a_sentence(void **state)
{
    const struct ovnha_settings settings = {.n_dbs = 0};
    char step[OVNHA_STEP_TEXT_SIZE], text[OVNHA_STEP_TEXT_SIZE + 32];

    (void)state;
    for (int kind = 0; kind <= OVNHA_STEP_REMEMBER; kind++) {
        ovnha_step_format(&(struct ovnha_step){.kind = (enum ovnha_step_kind)kind, .text = "x"},
                          &settings, step);
        snprintf(text, sizeof text, OVNHA_LINE_STEP_DONE, "start", step);
        assert_string_not_equal(sentence_of(text).text, text);
    }
    for (int kind = OVNHA_DUTY_LEAVE; kind <= OVNHA_DUTY_LAG; kind++) {
        snprintf(text, sizeof text, OVNHA_LINE_UPKEEP,
                 ovnha_duty_to_str((enum ovnha_duty_kind)kind), "b", "done");
        assert_string_not_equal(sentence_of(text).text, text);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_values),
        cmocka_unit_test(test_what_does_not_fit),
        cmocka_unit_test(test_what_is_written_is_found),
        cmocka_unit_test(test_all_logs),
        cmocka_unit_test(test_a_stamp_of_last_year),
        cmocka_unit_test(test_no_lines_of_logs),
        cmocka_unit_test(test_sentences),
        cmocka_unit_test(test_every_step_and_duty_has_a_sentence),
    };

    setenv("TZ", "UTC", 1);
    return cmocka_run_group_tests_name("log_line", tests, NULL, NULL);
}
