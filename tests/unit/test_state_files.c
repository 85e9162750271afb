/* SPDX-License-Identifier: Apache-2.0 */
/* The table of state files, its page in the manual, and the writer. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <errno.h>
#include <ftw.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "agent/state/record_file.h"
#include "agent/state/writer.h"

static char root[] = "/tmp/ovnha-state-XXXXXX";

static void format_row(const struct ovnha_state_kind *kind, char *row, size_t size)
{
    char mode[32] = "link", format[16] = "-";

    if (!S_ISLNK(kind->mode)) {
        snprintf(mode, sizeof mode, "%04o%s", kind->mode & 0777,
                 S_ISDIR(kind->mode)    ? " directory"
                 : S_ISSOCK(kind->mode) ? " socket"
                                        : "");
    }
    if (kind->format) {
        snprintf(format, sizeof format, "%d", kind->format);
    }
    snprintf(row, size, "\n| `%s` | %s | %s | ", kind->name, mode, format);
}

static void test_the_manual_lists_exactly_the_table(void **state)
{
    char path[512], page[16384], row[128];
    size_t n_rows = 0;

    (void)state;
    snprintf(path, sizeof path, "%s/doc/development/files.md", getenv("OVNHA_SRCDIR"));
    assert_int_equal(ovnha_text_file_read(path, page, sizeof page, NULL), OVNHA_OK);
    const char *persistent = strstr(page, "## State directory");

    assert_non_null(persistent);
    for (size_t i = 0; i < OVNHA_STATE_N_FILES; i++) {
        format_row(&ovnha_state_kinds[i], row, sizeof row);
        const char *found = strstr(page, row);

        if (i != OVNHA_STATE_DIRECTORY &&
            (!found || (found > persistent) != ovnha_state_kinds[i].is_persistent)) {
            fail_msg("files.md lacks this row, or has it in the wrong table:%s", row);
        }
    }
    for (const char *p = strstr(page, "\n| `"); p; p = strstr(p + 1, "\n| `")) {
        n_rows++;
    }
    assert_int_equal(n_rows, OVNHA_STATE_N_FILES - 1);
}

static void test_paths(void **state)
{
    char path[OVNHA_PATH_SIZE], resource[OVNHA_PATH_SIZE - 8] = "";

    (void)state;
    assert_string_equal(ovnha_state_path("/r", OVNHA_STATE_PREVIOUS_POSITION, "nb", path),
                        "/r/previous.nb.position");
    assert_string_equal(ovnha_state_locate("/l", "ovndb", OVNHA_STATE_RECORD, path),
                        "/l/ovndb/record.json");
    assert_string_equal(ovnha_state_sibling("/l/ovndb/x", OVNHA_STATE_BACKUPS, path),
                        "/l/ovndb/backups");
    memset(resource, 'x', sizeof resource - 1);
    assert_string_equal(ovnha_state_locate("/l", resource, OVNHA_STATE_RECORD, path), "");
    assert_string_equal(
        ovnha_state_locate("/too/long", resource, OVNHA_STATE_RECORD, path), "");
}

static void test_each_kind_is_written_and_replaced_with_its_mode(void **state)
{
    static const enum ovnha_state_file files[] = {
        OVNHA_STATE_MEMORY, OVNHA_STATE_VOTER_ID, OVNHA_STATE_DATABASES};
    char path[OVNHA_PATH_SIZE];
    struct stat status;

    (void)state;
    for (size_t i = 0; i < sizeof files / sizeof files[0]; i++) {
        ovnha_state_locate(root, "missing/ovndb", files[i], path);
        assert_int_equal(ovnha_state_write(files[i], path, "first", NULL), OVNHA_OK);
        assert_int_equal(ovnha_state_write(files[i], path, "2nd", NULL), OVNHA_OK);
        assert_int_equal(lstat(path, &status), 0);
        assert_int_equal(status.st_mode & ~(S_ISREG(status.st_mode) ? S_IFREG : 0U),
                         ovnha_state_kinds[files[i]].mode);
        assert_int_equal(status.st_size, 3);
    }
}

static void test_a_flag(void **state)
{
    const enum ovnha_state_file flag = OVNHA_STATE_UNBROKEN;
    char path[OVNHA_PATH_SIZE];

    (void)state;
    ovnha_state_locate(root, "flags", flag, path);
    assert_int_equal(ovnha_state_set_flag(flag, path, false, NULL), OVNHA_OK);
    assert_int_equal(ovnha_state_set_flag(flag, path, true, NULL), OVNHA_OK);
    assert_int_equal(access(path, F_OK), 0);
    assert_int_equal(ovnha_state_set_flag(flag, path, false, NULL), OVNHA_OK);
    assert_int_equal(access(path, F_OK), -1);
}

static void test_a_failure_names_the_file_and_sets_errno(void **state)
{
    struct ovnha_err err;

    (void)state;
    assert_int_not_equal(ovnha_state_write(OVNHA_STATE_RECORD, "/dev/null/a/b", "", &err),
                         OVNHA_OK);
    assert_int_equal(errno, ENOTDIR);
    assert_non_null(strstr(err.text, "/dev/null/a/b"));
}

static int make_root(void **state)
{
    (void)state;
    return mkdtemp(root) ? 0 : -1;
}

static int remove_entry(const char *path, const struct stat *status, int type,
                        struct FTW *walk)
{
    (void)status;
    (void)type;
    (void)walk;
    return remove(path);
}

static int remove_root(void **state)
{
    (void)state;
    return nftw(root, remove_entry, 8, FTW_DEPTH | FTW_PHYS);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_the_manual_lists_exactly_the_table),
        cmocka_unit_test(test_paths),
        cmocka_unit_test(test_each_kind_is_written_and_replaced_with_its_mode),
        cmocka_unit_test(test_a_flag),
        cmocka_unit_test(test_a_failure_names_the_file_and_sets_errno),
    };

    return cmocka_run_group_tests(tests, make_root, remove_root);
}
