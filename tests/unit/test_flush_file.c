/* SPDX-License-Identifier: Apache-2.0 */
/* Tests that a flush which reports success has put the server's writes on the disk. */
#include <errno.h>
#include <fcntl.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#include "gate/flush_file.h"
#include "tests/lib/fake_disk.h"

static const char *directory, *database;
static struct gate_flush_file file;

static void start_flusher(const char *path)
{
    file = (struct gate_flush_file){
        .path = path, .state = ovnha_flush_state_open(fake_disk_path("state")), .fd = -1};
    assert_non_null(file.state);
}

static void stop_flusher(void)
{
    ovnha_flush_state_close(file.state);
    if (file.fd >= 0) {
        close(file.fd);
    }
}

static void restart_flusher(const char *path)
{
    stop_flusher();
    start_flusher(path);
}

static int set_up(void **state)
{
    assert_int_equal(fake_disk_set_up(state), 0);
    directory = fake_disk_path("data");
    database = fake_disk_path("data/nb.db");
    assert_int_equal(mkdir(directory, 0700), 0);
    fake_disk_write_database(database);
    start_flusher(database);
    return 0;
}

static int tear_down(void **state)
{
    stop_flusher();
    return fake_disk_tear_down(state);
}

static void assert_flush_saves(const char *word)
{
    fake_disk_commit(database, word);
    assert_false(fake_disk_keeps(database, word));
    assert_int_equal(gate_flush_file(&file), 0);
    assert_true(fake_disk_keeps(database, word));
}

static void assert_only_a_rewrite_helps(void)
{
    fake_disk_commit(database, "in doubt");
    assert_int_equal(gate_flush_file(&file), EIO);
    assert_int_equal(gate_flush_file(&file), EIO);
    restart_flusher(database);
    assert_int_equal(gate_flush_file(&file), EIO);
    fake_disk_write_database(database);
    assert_int_equal(gate_flush_file(&file), 0);
}

static void each_flush_saves_the_writes_before_it(void **state)
{
    (void)state;
    assert_flush_saves("first");
    assert_flush_saves("second");
    assert_int_equal(fake_disk_flushes(directory), 1);
}

static void a_flush_follows_each_compaction(void **state)
{
    (void)state;
    assert_flush_saves("first");
    fake_disk_write_database(database);
    assert_flush_saves("second");
    fake_disk_write_database(database);
    fake_disk_write_database(database);
    assert_flush_saves("third");
}

static void the_directory_behind_a_link_is_flushed(void **state)
{
    (void)state;
    assert_int_equal(symlink(database, fake_disk_path("link.db")), 0);
    restart_flusher(fake_disk_path("link.db"));
    assert_flush_saves("first");
    fake_disk_write_database(database);
    assert_flush_saves("second");
}

static void a_failure_of_the_file_lasts(void **state)
{
    (void)state;
    assert_flush_saves("first");
    fake_disk_fail(database);
    assert_only_a_rewrite_helps();
    assert_flush_saves("second");
}

static void a_failure_of_the_directory_lasts(void **state)
{
    (void)state;
    fake_disk_fail(directory);
    assert_only_a_rewrite_helps();
}

static void note_failure_elsewhere(int fd)
{
    struct ovnha_flush_state *other = ovnha_flush_state_open(fake_disk_path("state"));

    assert_non_null(other);
    ovnha_flush_state_note_failure(other, fd, EIO);
    ovnha_flush_state_close(other);
}

static void a_failure_in_another_process_counts(void **state)
{
    (void)state;
    assert_flush_saves("first");
    note_failure_elsewhere(file.fd);
    assert_only_a_rewrite_helps();
}

static void late_failures_of_a_former_file_hide_none(void **state)
{
    const int former = open(database, O_RDONLY | O_CLOEXEC);

    (void)state;
    assert_true(former >= 0);
    fake_disk_write_database(database);
    fake_disk_fail(database);
    assert_int_equal(gate_flush_file(&file), EIO);
    for (int i = 0; i < 2 * OVNHA_FAILED_FILES; i++) {
        note_failure_elsewhere(former);
    }
    close(former);
    assert_only_a_rewrite_helps();
}

/* Linux reports no error through a descriptor that was opened after another process had
 * seen it.  A new descriptor would have the offset 0. */
static void the_file_stays_open(void **state)
{
    (void)state;
    assert_flush_saves("first");
    assert_int_equal(lseek(file.fd, 1, SEEK_SET), 1);
    assert_flush_saves("second");
    assert_int_equal(lseek(file.fd, 0, SEEK_CUR), 1);
}

static void a_copy_of_the_file_does_not_count(void **state)
{
    (void)state;
    assert_flush_saves("first");
    fake_disk_replace_with_copy(database);
    fake_disk_commit(database, "in the original");
    assert_int_equal(gate_flush_file(&file), ESTALE);
    assert_int_equal(gate_flush_file(&file), ESTALE);
    fake_disk_write_database(database);
    assert_flush_saves("second");
    assert_true(fake_disk_keeps(database, "in the original"));
}

static void a_deleted_file_does_not_count(void **state)
{
    (void)state;
    assert_flush_saves("first");
    assert_int_equal(unlink(database), 0);
    assert_int_equal(gate_flush_file(&file), ENOENT);
}

static void a_state_of_a_later_format_is_refused(void **state)
{
    (void)state;
    file.state->format = OVNHA_FLUSH_STATE_FORMAT + 1;
    assert_null(ovnha_flush_state_open(fake_disk_path("state")));
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(each_flush_saves_the_writes_before_it),
        TEST(a_flush_follows_each_compaction),
        TEST(the_directory_behind_a_link_is_flushed),
        TEST(a_failure_of_the_file_lasts),
        TEST(a_failure_of_the_directory_lasts),
        TEST(a_failure_in_another_process_counts),
        TEST(late_failures_of_a_former_file_hide_none),
        TEST(the_file_stays_open),
        TEST(a_copy_of_the_file_does_not_count),
        TEST(a_deleted_file_does_not_count),
        TEST(a_state_of_a_later_format_is_refused),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
