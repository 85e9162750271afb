/* SPDX-License-Identifier: Apache-2.0 */
/* Symbolic links in a directory that an unprivileged user owns. */
#include <errno.h>
#include <fcntl.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#include "agent/base/server_user.h"
#include "libovnha/base/owned_file.h"

#define NOBODY 65534

static char directory[] = "/tmp/ovnha-owned-XXXXXX";

/* The directory does not belong to root, whoever runs the test. */
static int set_up(void **state)
{
    (void)state;
    if (!mkdtemp(directory) || chdir(directory) != 0 || symlink("/", "root") != 0 ||
        mknod("file", S_IFREG | 0600, 0) != 0 || symlink("file", "link") != 0) {
        return -1;
    }
    return geteuid() == 0 ? chown(".", NOBODY, NOBODY) : 0;
}

static int tear_down(void **state)
{
    (void)state;
    unlink("root");
    unlink("file");
    unlink("link");
    unlink("second");
    return rmdir(directory);
}

static void test_a_link_to_roots_file_is_refused(void **state)
{
    (void)state;
    assert_int_equal(ovnha_owned_file_open("root", O_RDONLY), -1);
    assert_int_equal(errno, ELOOP);
    assert_int_equal(ovnha_owned_file_link(geteuid() == 0 ? "link" : "root", "second"),
                     -1);
    assert_int_equal(errno, ELOOP);
}

static void test_a_link_is_not_given_away(void **state)
{
    const struct ovnha_server_user user = {.uid = NOBODY, .gid = NOBODY};
    struct stat file;

    (void)state;
    assert_int_equal(ovnha_server_user_give(&user, "link", NULL), OVNHA_ERR_REFUSED);
    assert_int_equal(stat("file", &file), 0);
    assert_int_equal(file.st_uid, geteuid());
}

static void test_a_link_to_the_users_file_is_followed(void **state)
{
    const struct ovnha_server_user user = {.uid = NOBODY, .gid = NOBODY};
    struct stat second;

    (void)state;
    assert_int_equal(ovnha_server_user_give(&user, "file", NULL), OVNHA_OK);
    assert_int_equal(close(ovnha_owned_file_open("link", O_RDWR)), 0);
    assert_int_equal(ovnha_owned_file_link("link", "second"), 0);
    assert_int_equal(lstat("second", &second), 0);
    assert_true(S_ISREG(second.st_mode) && second.st_nlink == 2);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_a_link_to_roots_file_is_refused),
        cmocka_unit_test(test_a_link_is_not_given_away),
        cmocka_unit_test(test_a_link_to_the_users_file_is_followed),
    };

    return cmocka_run_group_tests(tests, set_up, tear_down);
}
