/* SPDX-License-Identifier: Apache-2.0 */
#include <errno.h>
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#include "agent/state/record_file.h"
#include "agent/state/writer.h"
#include "tests/lib/mock.h"

static char directory[64], path[80], temporary[96], room[96];
static struct ovnha_repl_state first, second;

/* The error of each write while the reserve takes the last free space, or 0. */
static int full_disk;

MOCK(int, ovnha_state_replace, enum ovnha_state_file file, const char *name,
     const char *text, enum ovnha_durability durability)
{
    if (full_disk && access(room, F_OK) == 0) {
        return full_disk;
    }
    return real_ovnha_state_replace(file, name, text, durability);
}

static int set_up(void **state)
{
    (void)state;
    full_disk = 0;
    snprintf(directory, sizeof directory, "/tmp/ovnha-record-XXXXXX");
    assert_non_null(mkdtemp(directory));
    snprintf(path, sizeof path, "%s/record.json", directory);
    snprintf(temporary, sizeof temporary, "%s.new", path);
    snprintf(room, sizeof room, "%s.room", path);
    memset(&first, 0, sizeof first);
    ovnha_repl_attempt(&first, "a", "11111111-1111-4111-8111-111111111111");
    second = first;
    ovnha_repl_open(&second);
    return ovnha_record_file_write(path, &first, NULL);
}

static int tear_down(void **state)
{
    (void)state;
    (void)unlink(path);
    (void)unlink(temporary);
    (void)unlink(room);
    return rmdir(directory);
}

static struct ovnha_repl_state in_file(void)
{
    struct ovnha_repl_state record;

    assert_int_equal(ovnha_record_file_read(path, &record, NULL), OVNHA_OK);
    return record;
}

static void leave_unrenamed(const struct ovnha_repl_state *record, size_t lost)
{
    char *text = ovnha_repl_format(record);

    FILE *file = fopen(temporary, "w");

    assert_non_null(file);
    assert_int_equal(fwrite(text, strlen(text) - lost, 1, file), 1);
    assert_int_equal(fclose(file), 0);
    free(text);
}

static void assert_in_file(const struct ovnha_repl_state *record)
{
    const struct ovnha_repl_state file = in_file();

    assert_true(ovnha_repl_same(&file, record));
}

static void test_only_a_whole_successor_counts_in_the_temporary_file(void **state)
{

    (void)state;
    leave_unrenamed(&second, 5);
    assert_in_file(&first);
    leave_unrenamed(&second, 0);
    assert_in_file(&second);
    assert_int_equal(ovnha_record_file_write(path, &second, NULL), OVNHA_OK);
    leave_unrenamed(&first, 0);
    assert_in_file(&second);
    assert_int_equal(unlink(path), 0);
    assert_in_file(&(struct ovnha_repl_state){.revision = 0});
}

static void test_a_failed_write_keeps_an_unrenamed_record(void **state)
{
    struct rlimit before;

    (void)state;
    leave_unrenamed(&second, 0);
    assert_int_equal(getrlimit(RLIMIT_FSIZE, &before), 0);
    (void)signal(SIGXFSZ, SIG_IGN);
    assert_int_equal(setrlimit(RLIMIT_FSIZE, &(struct rlimit){1, before.rlim_max}), 0);
    const enum ovnha_result result = ovnha_record_file_write(path, &second, NULL);

    assert_int_equal(setrlimit(RLIMIT_FSIZE, &before), 0);
    assert_int_not_equal(result, OVNHA_OK);
    assert_in_file(&second);
}

/* Of two nodes, the other one cannot be promoted unless this one stores its attempt. */
static void test_a_full_disk_has_room_for_the_record(void **state)
{
    static const int errors[] = {ENOSPC, EDQUOT};

    (void)state;
    for (size_t i = 0; i < sizeof errors / sizeof errors[0]; i++) {
        struct stat reserve;

        assert_int_equal(stat(room, &reserve), 0);
        assert_true(reserve.st_size > 0);
        full_disk = errors[i];
        second.revision++;
        assert_int_equal(ovnha_record_file_write(path, &second, NULL), OVNHA_OK);
        assert_in_file(&second);
    }
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(test_only_a_whole_successor_counts_in_the_temporary_file),
        TEST(test_a_failed_write_keeps_an_unrenamed_record),
        TEST(test_a_full_disk_has_room_for_the_record),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
