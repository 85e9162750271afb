/* SPDX-License-Identifier: Apache-2.0 */
/* Whether a server logs the changes that it skips. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include <cmocka.h>

#include "agent/host/database/ask.h"
#include "agent/host/service/server_log.h"
#include "tests/lib/mock.h"

#define LEVELS(file)                                                                     \
    "console syslog file\novsdb_error        OFF        ERR       " file "\n"
#define PATTERNS "prefix format\nCONSOLE   %m\n"

static const char *answers[2];

MOCK(enum ovnha_result, ovnha_ask_daemon_all, const char *control,
     const struct ovnha_unixctl_command *commands, size_t n, char **replies,
     ovnha_msec deadline, struct ovnha_err *err)
{
    (void)control, (void)commands, (void)n, (void)deadline, (void)err;
    replies[0] = strdup(answers[0]);
    replies[1] = strdup(answers[1]);
    return OVNHA_OK;
}

MOCK(enum ovnha_result, ovnha_ask_daemon, const char *control,
     const struct ovnha_unixctl_command *commands, size_t n, char **reply,
     ovnha_msec deadline, struct ovnha_err *err)
{
    (void)control, (void)commands, (void)n, (void)reply, (void)deadline, (void)err;
    return OVNHA_OK;
}

static enum ovnha_tristate was_on(const char *levels, const char *patterns)
{
    static const struct ovnha_context context;

    answers[0] = levels;
    answers[1] = patterns;
    return ovnha_server_log_enable(&context, 0, "ovsdb_error", "%m");
}

static void test_level_and_pattern_must_show_the_message(void **state)
{
    (void)state;
    assert_int_equal(was_on(LEVELS("INFO"), PATTERNS "FILE   %p|%m\n"), OVNHA_YES);
    assert_int_equal(was_on(LEVELS("OFF"), PATTERNS "FILE   %p|%m\n"), OVNHA_NO);
    assert_int_equal(was_on(LEVELS("INFO"), PATTERNS "FILE   %D{%m}|%p\n"), OVNHA_NO);
}

static void test_incomplete_list_is_unknown(void **state)
{
    (void)state;
    assert_int_equal(was_on(LEVELS("INFO"), PATTERNS), OVNHA_UNKNOWN);
    assert_int_equal(was_on("console syslog file\n", PATTERNS "FILE   %m\n"),
                     OVNHA_UNKNOWN);
}

static struct statvfs disk;

int fstatvfs(int fd, struct statvfs *room)
{
    (void)fd;
    *room = disk;
    return 0;
}

static bool is_missing_on(struct statvfs room)
{
    static struct ovnha_context context;
    struct ovnha_server_log log = {0};
    char root[] = "/tmp/ovnha-server-log-XXXXXX", path[OVNHA_PATH_SIZE];
    char table[OVNHA_LOGGED_TABLE_SIZE];

    assert_non_null(mkdtemp(root));
    context.params.settings.db[0].database = ovnha_database_find("nb");
    context.params.ovn_logdir = root;
    snprintf(context.paths.state_dir, sizeof context.paths.state_dir, "%s", root);
    snprintf(path, sizeof path, "%s/ovsdb-server-nb.log", root);
    assert_int_equal(mknod(path, S_IFREG | 0600, 0), 0);
    disk = room;
    assert_false(ovnha_server_log_read(&context, 0, 0, &log, table));
    close(log.fd);
    unlink(path);
    ovnha_context_db_path(&context, OVNHA_STATE_LOG_POSITION, 0, path);
    unlink(path);
    assert_int_equal(rmdir(root), 0);
    return log.is_missing;
}

static void test_log_on_a_full_disk_is_missing(void **state)
{
    (void)state;
    assert_false(is_missing_on((struct statvfs){.f_blocks = 100, .f_bavail = 1}));
    assert_true(is_missing_on((struct statvfs){.f_blocks = 100, .f_bfree = 5}));
    assert_false(is_missing_on((struct statvfs){.f_blocks = 0})); /* without a limit */
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_level_and_pattern_must_show_the_message),
        cmocka_unit_test(test_incomplete_list_is_unknown),
        cmocka_unit_test(test_log_on_a_full_disk_is_missing),
    };

    return cmocka_run_group_tests_name("server_log", tests, NULL, NULL);
}
