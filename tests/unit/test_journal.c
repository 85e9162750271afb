/* SPDX-License-Identifier: Apache-2.0 */
/* The journal's set of events and its file, and the exit status of a process. */
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include <ovnha/process_handle.h>

#include "agent/host/service/exit_status.h"
#include "agent/state/journal.h"
#include "agent/state/record_file.h"
#include "agent/state/writer.h"

#define HEADER "{\"format\":1,\"resource\":\"db\"}\n"
#define FIRST  "{\"number\":1,\"at\":9,\"node\":\"a\",\"kind\":\"later\",\"more\":[1]}\n"
#define SECOND "{\"number\":2,\"at\":5,\"node\":\"b\",\"kind\":\"attempt\"}\n"

static char directory[32], path[64], lock[80];
static struct ovnha_journal journal;

static int set_up(void **)
{
    snprintf(directory, sizeof directory, "/tmp/ovnha-journal-XXXXXX");
    assert_non_null(mkdtemp(directory));
    snprintf(path, sizeof path, "%s/" OVNHA_JOURNAL_FILE, directory);
    snprintf(lock, sizeof lock, "%s/history.jsonl.lock", directory);
    journal = (struct ovnha_journal){.resource = "db"};
    return 0;
}

static int tear_down(void **)
{
    ovnha_journal_clear(&journal);
    unlink(path);
    unlink(lock);
    return rmdir(directory);
}

static void add(struct ovnha_journal *to, int64_t number, int64_t at, const char *node)
{
    json_auto_t *json = ovnha_event_to_json(&(struct ovnha_event){
        .kind = OVNHA_EVENT_ATTEMPT, .number = number, .at = at, .node = node});

    assert_true(ovnha_journal_add(to, json));
    ovnha_journal_trim(to);
}

/* Adds the second event to a file with `text`. */
static void assert_merge(const char *text, enum ovnha_result result, size_t n_damaged,
                         const char *merged)
{
    char found[1024];
    size_t n;

    assert_int_equal(ovnha_state_write(OVNHA_STATE_HISTORY, path, text, nullptr),
                     OVNHA_OK);
    add(&journal, 2, 5, "b");
    assert_int_equal(ovnha_journal_merge(path, &journal, &n, nullptr), result);
    assert_int_equal(n, n_damaged);
    assert_int_equal(ovnha_text_file_read(path, found, sizeof found, nullptr), OVNHA_OK);
    assert_string_equal(found, merged);
}

static void test_any_order_keeps_the_same_newest_events(void **)
{
    struct ovnha_journal other = {};
    const int n = OVNHA_JOURNAL_MAX + 11;

    for (int i = 0; i < n; i++) {
        const int k = n - 1 - i;

        add(&journal, i / 2, n - i, i % 2 ? "a" : "b"); /* the clock runs backwards */
        add(&journal, i / 2, n - i, i % 2 ? "a" : "b");
        add(&other, k / 2, n - k, k % 2 ? "a" : "b");
    }
    assert_int_equal(journal.n, OVNHA_JOURNAL_MAX);
    assert_int_equal(journal.entry[0].number, 5);
    assert_int_equal(ovnha_journal_digest(&journal), ovnha_journal_digest(&other));
    add(&other, n, 1, "a");
    assert_int_not_equal(ovnha_journal_digest(&journal), ovnha_journal_digest(&other));
    ovnha_journal_clear(&other);
}

static void test_events_of_a_later_version_are_kept(void **)
{
    assert_merge(HEADER FIRST, OVNHA_OK, 0, HEADER FIRST SECOND);
    assert_merge(HEADER SECOND FIRST, OVNHA_OK, 0, HEADER SECOND FIRST);
}

static void test_damage_costs_only_the_damaged_lines(void **)
{
    static const char *const texts[] = {
        "{\"form\xff\n" FIRST,
        HEADER FIRST "{\"number\":2,\"at",
        HEADER "[]\n" FIRST,
        HEADER
        "{\"number\":9223372036854775807,\"at\":9,\"node\":\"a\",\"kind\":\"\"}\n" FIRST,
        HEADER "{\"number\":1,\"at\":9,\"node\":\"c\",\"kind\":\"\",\"ms\":10}\n" FIRST,
    };

    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        assert_merge(texts[i], OVNHA_OK, 1, HEADER FIRST SECOND);
    }
}

static void test_a_later_format_is_not_overwritten(void **)
{
    assert_merge("{\"format\":2}\n" FIRST, OVNHA_ERR_INVALID, 0,
                 "{\"format\":2}\n" FIRST);
}

static void test_the_signal_of_a_process_is_found(void **)
{
    const pid_t pid = fork();

    if (pid == 0) {
        pause();
        _exit(0);
    }
    const int pidfd = ovnha_process_pin(pid);

    assert_int_equal(ovnha_exit_status(pid, pidfd), -1);
    assert_int_equal(kill(pid, SIGKILL), 0);
    assert_int_equal(ovnha_process_wait(pidfd, ovnha_now() + 60000), 1);
    assert_int_equal(ovnha_exit_status(pid, pidfd), SIGKILL);
    assert_int_equal(waitpid(pid, nullptr, 0), pid);
    close(pidfd);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(test_any_order_keeps_the_same_newest_events),
        TEST(test_events_of_a_later_version_are_kept),
        TEST(test_damage_costs_only_the_damaged_lines),
        TEST(test_a_later_format_is_not_overwritten),
        TEST(test_the_signal_of_a_process_is_found),
    };

    return cmocka_run_group_tests_name("journal", tests, nullptr, nullptr);
}
