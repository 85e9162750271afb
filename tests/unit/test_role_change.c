/* SPDX-License-Identifier: Apache-2.0 */
#include <fcntl.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#include <cmocka.h>

#include "agent/state/record_file.h"
#include "agent/state/role_change.h"
#include "agent/state/writer.h"

#define HEADER "{\"format\":1}\n"
#define FIRST                                                                            \
    "{\"at\":1,\"from\":null,\"to\":\"a\",\"generation\":\"g1\",\"number\":1,"           \
    "\"cause\":\"first-start\",\"duration_ms\":null}\n"
#define SECOND                                                                           \
    "{\"at\":2,\"from\":\"a\",\"to\":\"b\",\"generation\":\"g2\",\"number\":2,"          \
    "\"cause\":\"host-loss\",\"duration_ms\":250}\n"

static const struct ovnha_role_change first = {
    1, "", "a", {"g1", 1}, OVNHA_CAUSE_FIRST_START, {-1, -1, -1}, 0};
static const struct ovnha_role_change second = {
    2, "a", "b", {"g2", 2}, OVNHA_CAUSE_HOST_LOSS, {250, -1, -1}, 0};

static char directory[32], path[64], lock[80];
static struct ovnha_role_changes list;
static size_t n_damaged;
static struct ovnha_err err;

static int set_up(void **state)
{
    (void)state;
    snprintf(directory, sizeof directory, "/tmp/ovnha-history-XXXXXX");
    assert_non_null(mkdtemp(directory));
    snprintf(path, sizeof path, "%s/history.jsonl", directory);
    snprintf(lock, sizeof lock, "%s.lock", path);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    unlink(path);
    unlink(lock);
    return rmdir(directory);
}

static void write_file(const char *text)
{
    assert_int_equal(ovnha_state_write(OVNHA_STATE_HISTORY, path, text, NULL), OVNHA_OK);
}

static void assert_file(const char *expected)
{
    char text[1024];

    assert_int_equal(ovnha_text_file_read(path, text, sizeof text, NULL), OVNHA_OK);
    assert_string_equal(text, expected);
}

static enum ovnha_result merge(const struct ovnha_role_change *change)
{
    list.n = 1;
    list.change[0] = *change;
    return ovnha_role_changes_merge(path, &list, &n_damaged, &err);
}

static void test_causes(void **state)
{
    static const struct {
        enum ovnha_former_state former;
        enum ovnha_role_cause other_node, same_node;
    } cases[] = {
        {OVNHA_FORMER_UNOBSERVED, OVNHA_CAUSE_UNKNOWN, OVNHA_CAUSE_UNKNOWN},
        {OVNHA_FORMER_SERVING, OVNHA_CAUSE_UNKNOWN, OVNHA_CAUSE_UNKNOWN},
        {OVNHA_FORMER_NOT_SERVING, OVNHA_CAUSE_NO_ACTIVE, OVNHA_CAUSE_NO_ACTIVE},
        {OVNHA_FORMER_RESTARTING, OVNHA_CAUSE_SERVER_FAILURE, OVNHA_CAUSE_RESTART},
        {OVNHA_FORMER_STOPPED, OVNHA_CAUSE_SERVER_FAILURE, OVNHA_CAUSE_REPROMOTION},
        {OVNHA_FORMER_HANDED_OVER, OVNHA_CAUSE_SWITCHOVER, OVNHA_CAUSE_REPROMOTION},
        {OVNHA_FORMER_LOST, OVNHA_CAUSE_HOST_LOSS, OVNHA_CAUSE_REPROMOTION},
    };

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const enum ovnha_former_state former = cases[i].former;

        assert_int_equal(ovnha_role_cause_classify("a", "b", former),
                         cases[i].other_node);
        assert_int_equal(ovnha_role_cause_classify("a", "a", former), cases[i].same_node);
        assert_int_equal(ovnha_role_cause_classify("", "a", former),
                         OVNHA_CAUSE_FIRST_START);
    }
}

static void test_each_generation_is_stored_once(void **state)
{
    struct ovnha_role_change unknown = {
        9, "", "b", {"g2", 2}, OVNHA_CAUSE_UNKNOWN, {-1, -1, -1}, 0};
    struct ovnha_role_change unfinished = second;

    (void)state;
    unfinished.ms[OVNHA_TIME_DURATION] = -1;
    assert_int_equal(merge(&first), OVNHA_OK);
    assert_int_equal(merge(&unfinished), OVNHA_OK);
    assert_int_equal(merge(&second), OVNHA_OK);
    assert_int_equal(merge(&unknown), OVNHA_OK);
    assert_file(HEADER FIRST SECOND);
}

/* Version 0.3.0 reads format 1, and needs the members up to "duration_ms". */
static void test_later_knowledge_is_added_within_the_format(void **state)
{
    const struct ovnha_role_change news = {
        9, "c", "b", {"g2", 2}, OVNHA_CAUSE_FULL_RESTART, {260, 700, 900}, 5000};

    (void)state;
    write_file(HEADER SECOND);
    assert_int_equal(merge(&news), OVNHA_OK);
    assert_int_equal(merge(&first), OVNHA_OK);
    assert_file(HEADER
                "{\"at\":2,\"from\":\"a\",\"to\":\"b\",\"generation\":\"g2\","
                "\"number\":2,\"cause\":\"full-restart\",\"duration_ms\":260,"
                "\"northd_ms\":700,\"in_sync_ms\":900,\"stopped_at_ms\":5000}\n" FIRST);
}

static void test_invalid_optional_members_are_unknown(void **state)
{
    (void)state;
    write_file(HEADER "{\"at\":2,\"from\":\"a\",\"to\":\"b\",\"generation\":\"g2\","
                      "\"number\":2,\"cause\":\"host-loss\",\"duration_ms\":250,"
                      "\"northd_ms\":\"x\",\"in_sync_ms\":-7,"
                      "\"stopped_at_ms\":9223372036854775807}\n");
    assert_int_equal(merge(&first), OVNHA_OK);
    assert_file(HEADER SECOND FIRST);
}

static void test_the_oldest_entries_are_dropped(void **state)
{
    struct ovnha_role_change change = second;

    (void)state;
    memset(change.from, 'a', sizeof change.from - 1);
    memset(change.to, 'b', sizeof change.to - 1);
    for (int batch = 0; batch < 3; batch++) {
        list.n = 0;
        for (int i = 0; i < 50; i++) {
            change.at++;
            change.cause = (enum ovnha_role_cause)(change.at % OVNHA_N_CAUSES);
            snprintf(change.generation.uuid, OVNHA_UUID_SIZE, "g%d", (int)change.at);
            assert_true(ovnha_role_changes_add(&list, &change));
        }
        assert_int_equal(ovnha_role_changes_merge(path, &list, &n_damaged, NULL),
                         OVNHA_OK);
    }
    assert_int_equal(ovnha_role_changes_read(path, &list, &n_damaged, NULL), OVNHA_OK);
    assert_int_equal(list.n, 100);
    for (size_t i = 0; i < list.n; i++) {
        assert_int_equal(list.change[i].at, 53 + i);
        assert_int_equal(list.change[i].cause, (53 + i) % OVNHA_N_CAUSES);
    }
}

static void test_damage_costs_only_the_damaged_lines(void **state)
{
    static const char *const texts[] = {
        "{\"form\xff\n" FIRST,
        HEADER FIRST "{\"at\":2,\"from\":\"a\",\"to",
        HEADER "[]\n" FIRST,
        HEADER "{\"at\":9223372036854775807,\"from\":null,\"to\":\"a\",\"generation\":"
               "\"g0\",\"number\":1,\"cause\":\"\",\"duration_ms\":null}\n" FIRST,
        HEADER "{\"at\":1,\"from\":7,\"to\":\"a\",\"generation\":"
               "\"g0\",\"number\":1,\"cause\":\"\",\"duration_ms\":null}\n" FIRST,
    };

    (void)state;
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        write_file(texts[i]);
        assert_int_equal(merge(&second), OVNHA_OK);
        assert_int_equal(n_damaged, 1);
        assert_file(HEADER FIRST SECOND);
    }
}

static void test_a_later_format_is_not_overwritten(void **state)
{
    (void)state;
    write_file("{\"format\":2}\n" FIRST);
    assert_int_equal(merge(&second), OVNHA_ERR_INVALID);
    assert_non_null(strstr(err.text, "has format 2"));
    assert_file("{\"format\":2}\n" FIRST);
}

static void test_a_second_writer_is_refused(void **state)
{
    const int fd = open(lock, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);

    (void)state;
    write_file(HEADER FIRST);
    assert_int_equal(flock(fd, LOCK_EX), 0);
    assert_int_not_equal(merge(&second), OVNHA_OK);
    assert_file(HEADER FIRST);
    close(fd);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(test_causes),
        TEST(test_each_generation_is_stored_once),
        TEST(test_later_knowledge_is_added_within_the_format),
        TEST(test_invalid_optional_members_are_unknown),
        TEST(test_the_oldest_entries_are_dropped),
        TEST(test_damage_costs_only_the_damaged_lines),
        TEST(test_a_later_format_is_not_overwritten),
        TEST(test_a_second_writer_is_refused),
    };

    return cmocka_run_group_tests_name("role_change", tests, NULL, NULL);
}
