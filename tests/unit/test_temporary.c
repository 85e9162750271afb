/* SPDX-License-Identifier: Apache-2.0 */
/* Tests which temporary directories the next command leaves alone. */
#include <fcntl.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#include "cli/base/temporary.h"

static char parent[32];
static struct ovnha_temporary first;

static void create(struct ovnha_temporary *temporary)
{
    assert_true(
        ovnha_temporary_create(temporary, open(parent, O_RDONLY | O_CLOEXEC), "backup"));
}

static int set_up(void **state)
{
    (void)state;
    snprintf(parent, sizeof parent, "/tmp/ovnha-temporary.XXXXXX");
    assert_non_null(mkdtemp(parent));
    create(&first);
    assert_int_equal(mknodat(first.fd, "manifest.json", S_IFREG | 0600, 0), 0);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    ovnha_temporary_remove(&first);
    return rmdir(parent);
}

static bool survives_next_command(void)
{
    struct ovnha_temporary next;

    create(&next);
    ovnha_temporary_remove(&next);
    return faccessat(first.fd, "manifest.json", F_OK, 0) == 0;
}

static void the_directory_of_a_running_command_is_kept(void **state)
{
    (void)state;
    assert_true(survives_next_command());
    assert_int_equal(flock(first.fd, LOCK_UN), 0);
    assert_false(survives_next_command());
}

/* Its lock is not visible on this host. */
static void the_directory_of_another_host_is_kept_until_it_is_old(void **state)
{
    const struct timespec long_ago[2] = {{.tv_sec = 1}, {.tv_sec = 1}};
    const struct ovnha_temporary own = first;
    char *host = first.name + strlen("backup.partial.ovnha-");

    (void)state;
    *host = *host == '0' ? '1' : '0';
    assert_int_equal(renameat(own.parent_fd, own.name, own.parent_fd, first.name), 0);
    assert_int_equal(flock(first.fd, LOCK_UN), 0);
    assert_true(survives_next_command());
    assert_int_equal(futimens(first.fd, long_ago), 0);
    assert_false(survives_next_command());
}

static void a_symbolic_link_is_not_followed(void **state)
{
    const int fd = first.parent_fd;

    (void)state;
    assert_int_equal(renameat(fd, first.name, fd, "kept"), 0);
    assert_int_equal(symlinkat("kept", fd, first.name), 0);
    assert_int_equal(flock(first.fd, LOCK_UN), 0);
    assert_true(survives_next_command());
    assert_int_equal(unlinkat(fd, first.name, 0), 0);
    assert_int_equal(renameat(fd, "kept", fd, first.name), 0);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(the_directory_of_a_running_command_is_kept),
        TEST(the_directory_of_another_host_is_kept_until_it_is_old),
        TEST(a_symbolic_link_is_not_followed),
    };

    return cmocka_run_group_tests_name("temporary", tests, NULL, NULL);
}
