/* SPDX-License-Identifier: Apache-2.0 */
/* Tests that the files of the state directory survive a power loss once they are written.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#include <ovnha/text.h>

#include "agent/host/repair/promotion_ban.h"
#include "agent/state/record_file.h"
#include "agent/state/writer.h"
#include "tests/lib/fake_disk.h"

#define N_REVISIONS 4

static const char *path, *temporary;
static struct ovnha_repl_state revisions[N_REVISIONS];

static int set_up(void **state)
{
    assert_int_equal(fake_disk_set_up(state), 0);
    assert_int_equal(mkdir(fake_disk_path("state"), 0700), 0);
    assert_int_equal(mkdir(fake_disk_path("rebooted"), 0700), 0);
    path = fake_disk_path("state/record.json");
    temporary = fake_disk_path("state/record.json" OVNHA_STATE_TEMPORARY);
    revisions[0] = (struct ovnha_repl_state){.revision = 0};
    ovnha_repl_attempt(&revisions[0], "a", "11111111-1111-4111-8111-111111111111");
    ovnha_repl_open(&revisions[0]);
    for (size_t i = 1; i < N_REVISIONS; i++) {
        revisions[i] = revisions[i - 1];
        revisions[i].revision++;
    }
    return 0;
}

/* NULL removes the file. */
static void put(const char *name, const char *text)
{
    (void)unlink(name);
    if (text) {
        FILE *file = fopen(name, "w");

        assert_non_null(file);
        fputs(text, file);
        assert_int_equal(fclose(file), 0);
    }
}

static void assert_survives(const struct ovnha_repl_state *expected)
{
    const char *rebooted = fake_disk_path("rebooted/record.json");
    struct ovnha_repl_state found;

    put(rebooted, fake_disk_after_power_loss(path));
    put(fake_disk_path("rebooted/record.json" OVNHA_STATE_TEMPORARY),
        fake_disk_after_power_loss(temporary));
    assert_int_equal(ovnha_record_file_read(rebooted, &found, NULL), OVNHA_OK);
    assert_int_equal(found.revision, expected->revision);
    assert_true(ovnha_repl_same(&found, expected));
}

static void store(const struct ovnha_repl_state *record)
{
    assert_int_equal(ovnha_record_file_write(path, record, NULL), OVNHA_OK);
    assert_survives(record);
}

static void every_revision_of_the_record_survives(void **state)
{
    (void)state;
    for (size_t i = 0; i < N_REVISIONS; i++) {
        store(&revisions[i]);
    }
}

static void a_rollback_of_the_record_survives(void **state)
{
    (void)state;
    store(&revisions[0]);
    store(&revisions[1]);
    store(&revisions[0]);
}

static void a_record_that_replaces_a_damaged_one_survives(void **state)
{
    (void)state;
    assert_int_equal(ovnha_state_write(OVNHA_STATE_RECORD, path, "{", NULL), OVNHA_OK);
    store(&revisions[1]);
}

/* The next write would flush its name, and could be cut off before its own contents. */
static void the_record_of_a_killed_writer_is_flushed_before_its_rename(void **state)
{
    char *text = ovnha_repl_format(&revisions[1]);

    (void)state;
    store(&revisions[0]);
    put(temporary, text);
    free(text);
    assert_int_equal(link(temporary, fake_disk_path("unrenamed")), 0);
    store(&revisions[2]);
    assert_int_equal(fake_disk_flushes(fake_disk_path("unrenamed")), 1);
}

static void a_failed_flush_fails_the_write_of_the_record(void **state)
{
    (void)state;
    store(&revisions[0]);
    fake_disk_fail(fake_disk_path("state"));
    assert_int_not_equal(ovnha_record_file_write(path, &revisions[1], NULL), OVNHA_OK);
}

static void every_persistent_file_survives(void **state)
{
    (void)state;
    for (enum ovnha_state_file file = 0; file < OVNHA_STATE_N_FILES; file++) {
        const struct ovnha_state_kind *kind = &ovnha_state_kinds[file];

        if (kind->is_persistent && (kind->mode & S_IFMT) == 0) {
            assert_int_equal(ovnha_state_write(file, path, kind->name, NULL), OVNHA_OK);
            assert_true(fake_disk_keeps(path, kind->name));
        }
    }
}

static void a_new_subdirectory_survives(void **state)
{
    const char *directory = fake_disk_path("state/aside");

    (void)state;
    assert_int_equal(ovnha_state_make_directory(OVNHA_STATE_PRESERVED, directory), 0);
    assert_non_null(fake_disk_after_power_loss(directory));
}

static void a_promotion_ban_survives(void **state)
{
    static struct ovnha_context context;

    (void)state;
    ovnha_text_copy(context.paths.durable_dir, OVNHA_PATH_SIZE, fake_disk_path("state"));
    assert_int_equal(ovnha_promotion_ban_add(&context, "truncated", NULL), OVNHA_OK);
    assert_true(fake_disk_keeps(fake_disk_path("state/damaged"), "truncated"));
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, fake_disk_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(every_revision_of_the_record_survives),
        TEST(a_rollback_of_the_record_survives),
        TEST(a_record_that_replaces_a_damaged_one_survives),
        TEST(the_record_of_a_killed_writer_is_flushed_before_its_rename),
        TEST(a_failed_flush_fails_the_write_of_the_record),
        TEST(every_persistent_file_survives),
        TEST(a_new_subdirectory_survives),
        TEST(a_promotion_ban_survives),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
