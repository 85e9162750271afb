/* SPDX-License-Identifier: Apache-2.0 */
#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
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

#include "libovnha/base/atomic_file.h"

static char directory[64], path[80], temporary[80];

/* The calls so far: 'f' syncs a file, 'd' syncs a directory, 'r' renames an unlocked
 * file, and 'l' renames a locked one. */
static char calls[8];
static char failing_call;
static pthread_barrier_t *rendezvous; /* of two syncs, or NULL */

static bool record_call(char call)
{
    static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;

    pthread_mutex_lock(&mutex);
    const size_t n = strlen(calls);

    assert_true(n + 1 < sizeof calls);
    calls[n] = call;
    calls[n + 1] = '\0';
    pthread_mutex_unlock(&mutex);
    errno = EDQUOT;
    return call != failing_call;
}

int fsync(int fd)
{
    struct stat status;

    if (rendezvous) {
        pthread_barrier_wait(rendezvous);
    }
    assert_int_equal(fstat(fd, &status), 0);
    return record_call(S_ISDIR(status.st_mode) ? 'd' : 'f') ? 0 : -1;
}

/* NOLINTNEXTLINE(readability-inconsistent-declaration-parameter-name): libc's names. */
int rename(const char *from, const char *to)
{
    const int fd = open(from, O_RDONLY | O_CLOEXEC);

    assert_true(fd >= 0);
    const bool locked = flock(fd, LOCK_EX | LOCK_NB) != 0;

    close(fd);
    return record_call(locked ? 'l' : 'r') ? renameat(AT_FDCWD, from, AT_FDCWD, to) : -1;
}

static bool write_text(int fd, const void *text)
{
    return dprintf(fd, "%s", (const char *)text) >= 0;
}

static bool write_part(int fd, const void *errnum)
{
    assert_true(write_text(fd, "part"));
    errno = *(const int *)errnum;
    return false;
}

static void assert_contents(const char *expected)
{
    char text[16] = "";
    const int fd = open(path, O_RDONLY | O_CLOEXEC);

    assert_true(fd >= 0 && read(fd, text, sizeof text - 1) >= 0);
    close(fd);
    assert_string_equal(text, expected);
}

static int set_up(void **state)
{
    const struct ovnha_atomic_file file = {.path = path, .durability = OVNHA_SYNC_NONE};

    (void)state;
    snprintf(directory, sizeof directory, "/tmp/ovnha-atomic-XXXXXX");
    assert_non_null(mkdtemp(directory));
    snprintf(path, sizeof path, "%s/file", directory);
    snprintf(temporary, sizeof temporary, "%s/file.new", directory);
    calls[0] = failing_call = '\0';
    return ovnha_atomic_file_replace(&file, write_text, "old");
}

/* Fails if a temporary file remains. */
static int tear_down(void **state)
{
    (void)state;
    return unlink(path) == 0 ? rmdir(directory) : -1;
}

static void test_order_of_calls(void **state)
{
    static const struct {
        enum ovnha_durability durability;
        bool lock;
        const char *calls;
    } cases[] = {
        {OVNHA_SYNC_ALL, false, "frd"},
        {OVNHA_SYNC_CONTENTS, false, "fr"},
        {OVNHA_SYNC_CONTENTS, true, "fl"},
        {OVNHA_SYNC_NONE, false, "r"},
    };

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const struct ovnha_atomic_file file = {path, temporary, cases[i].durability,
                                               cases[i].lock};
        struct stat status;

        calls[0] = '\0';
        assert_int_equal(ovnha_atomic_file_replace(&file, write_text, cases[i].calls), 0);
        assert_string_equal(calls, cases[i].calls);
        assert_contents(cases[i].calls);
        assert_int_equal(stat(path, &status), 0);
        assert_int_equal(status.st_mode & 0777, 0600);
    }
}

/* Syncs in series would not meet, and the alarm would end the test. */
static void test_syncs_ahead_overlap_and_both_count(void **state)
{
    const struct ovnha_atomic_file file = {path, temporary, OVNHA_SYNC_AHEAD, false};
    pthread_barrier_t barrier;

    (void)state;
    for (const char *call = "fd"; *call; call++) {
        calls[0] = '\0';
        failing_call = *call;
        assert_int_equal(ovnha_atomic_file_replace(&file, write_text, "new"), EDQUOT);
        assert_contents("old");
    }
    calls[0] = failing_call = '\0';
    assert_int_equal(pthread_barrier_init(&barrier, NULL, 2), 0);
    rendezvous = &barrier;
    alarm(120);
    assert_int_equal(ovnha_atomic_file_replace(&file, write_text, "new"), 0);
    alarm(0);
    rendezvous = NULL;
    pthread_barrier_destroy(&barrier);
    assert_true(strcmp(calls, "fdr") == 0 || strcmp(calls, "dfr") == 0);
    assert_contents("new");
}

static void test_failed_write_keeps_old_file(void **state)
{
    const struct ovnha_atomic_file named = {.path = path, .temporary = temporary};
    const struct ovnha_atomic_file unique = {.path = path};
    const int full = ENOSPC, unset = 0;

    (void)state;
    assert_int_equal(ovnha_atomic_file_replace(&named, write_part, &full), ENOSPC);
    assert_int_equal(ovnha_atomic_file_replace(&unique, write_part, &unset), EIO);
    assert_contents("old");
}

static void test_failed_calls_are_reported(void **state)
{
    const struct ovnha_atomic_file file = {.path = path, .temporary = temporary};

    (void)state;
    for (const char *call = "frd"; *call; call++) {
        calls[0] = '\0';
        failing_call = *call;
        assert_int_equal(ovnha_atomic_file_replace(&file, write_text, "new"), EDQUOT);
        assert_contents(*call == 'd' ? "new" : "old");
        assert_int_equal(access(temporary, F_OK), -1);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(test_order_of_calls, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_syncs_ahead_overlap_and_both_count, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(test_failed_write_keeps_old_file, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(test_failed_calls_are_reported, set_up,
                                        tear_down),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
