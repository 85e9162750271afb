/* SPDX-License-Identifier: Apache-2.0 */
/* A program may take any time while it works, and is killed when it does not. */
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include <cmocka.h>

#include "cli/base/program_wait.h"

#define SILENCE_MS 3500

static void work(void)
{
    const ovnha_msec end = ovnha_now() + 2L * SILENCE_MS + 500;

    while (ovnha_now() < end) {
        const clock_t pause_at = clock() + 30 * CLOCKS_PER_SEC / 1000;

        while (clock() < pause_at) {
        }
        usleep(100 * 1000);
    }
}

static int status_of(void (*function)(void))
{
    const pid_t pid = fork();

    assert_true(pid >= 0);
    if (pid == 0) {
        function();
        _exit(0);
    }
    return ovnha_cli_await_program(pid, "test", -1, SILENCE_MS);
}

static void launch_work(void)
{
    if (fork() == 0) {
        work();
    } else {
        (void)wait(NULL);
    }
}

static void hang(void)
{
    sleep(30);
}

static void test_a_working_program_behind_a_launcher_finishes(void **state)
{
    (void)state;
    assert_int_equal(status_of(launch_work), 0);
}

static void test_an_inactive_program_is_killed(void **state)
{
    (void)state;
    assert_int_equal(status_of(hang), SIGKILL);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_a_working_program_behind_a_launcher_finishes),
        cmocka_unit_test(test_an_inactive_program_is_killed),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
