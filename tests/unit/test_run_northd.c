/* SPDX-License-Identifier: Apache-2.0 */

/* The status and the CPU time of ovn-northd. */

#include <poll.h>
#include <pthread.h>
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include <ovnha/cpu_clock.h>

#include "agent/host/service/northd_silence.h"

static void test_the_clock_of_one_that_works_goes_on(void **state)
{
    struct ovnha_cpu_clock before, after;
    volatile unsigned work = 0;

    (void)state;
    assert_true(ovnha_cpu_clock_read(getpid(), &before));
    do {
        for (unsigned i = 0; i < 1000000; i++) {
            work = work + i;
        }
        assert_true(ovnha_cpu_clock_read(getpid(), &after));
    } while (after.used_ms < before.used_ms + 100);
    assert_true(after.started == before.started);
}

static void test_so_does_what_it_has_used(void **state)
{
    struct ovnha_cpu_clock clock;
    volatile unsigned work = 0;
    uint64_t before, after;

    (void)state;
    assert_true(ovnha_cpu_clock_used(getpid(), &before));
    do {
        for (unsigned i = 0; i < 1000000; i++) {
            work = work + i;
        }
        assert_true(ovnha_cpu_clock_used(getpid(), &after));
    } while (after < before + 100);
    assert_true(ovnha_cpu_clock_read(getpid(), &clock));
    assert_true(clock.used_ms + 100 > after); /* it is the same clock */
}

/* The same pid may be another process: its beginning tells. */
static void test_the_clock_of_one_that_is_gone_is_not_read(void **state)
{
    struct ovnha_cpu_clock ours, its;
    const pid_t pid = fork();

    (void)state;
    if (pid == 0) {
        _exit(0);
    }
    assert_true(pid > 0);
    assert_int_equal(waitpid(pid, NULL, 0), pid);
    assert_false(ovnha_cpu_clock_read(pid, &its));
    assert_false(ovnha_cpu_clock_used(pid, &its.used_ms));
    assert_false(ovnha_cpu_clock_read(0, &its));
    assert_false(ovnha_cpu_clock_used(0, &its.used_ms)); /* that would be our own */
    assert_true(ovnha_cpu_clock_read(1, &its));
    assert_true(ovnha_cpu_clock_read(getpid(), &ours));
    assert_true(its.started < ours.started);
}

static void *spin(void *unused)
{
    for (volatile bool goes_on = true; goes_on;) {
    }
    return unused;
}

static enum ovnha_stall_verdict observe_after_work(struct ovnha_stall *stall, pid_t pid)
{
    uint64_t before, used_ms;

    assert_true(ovnha_cpu_clock_used(pid, &before));
    do {
        poll(NULL, 0, 10);
        assert_true(ovnha_cpu_clock_used(pid, &used_ms));
    } while (used_ms < before + 50);
    return ovnha_northd_silence_observe(stall, pid);
}

static void test_another_thread_is_activity_but_no_progress(void **state)
{
    struct ovnha_stall stall = {.pid = 0};
    const pid_t pid = fork();
    pthread_t thread;

    (void)state;
    if (pid == 0) {
        alarm(60);
        _exit(pthread_create(&thread, NULL, spin, NULL) || pthread_join(thread, NULL));
    }
    assert_int_equal(observe_after_work(&stall, pid), OVNHA_STILL);
    stall.moved_at -= OVNHA_HUNG_MS;
    assert_int_equal(observe_after_work(&stall, pid), OVNHA_BUSY);
    stall.silent_since -= INT64_C(3) * OVNHA_BUSY_MAX_MS;
    assert_int_equal(observe_after_work(&stall, pid), OVNHA_BUSY);
    stall.silent_since -= INT64_C(2) * OVNHA_BUSY_MAX_MS;
    assert_int_equal(observe_after_work(&stall, pid), OVNHA_HUNG);
    kill(pid, SIGKILL);
    assert_int_equal(waitpid(pid, NULL, 0), pid);
}

static void test_what_it_says(void **state)
{
    (void)state;
    assert_int_equal(ovnha_run_northd_status_of("Status: active\n"), OVNHA_NORTHD_ACTIVE);
    assert_int_equal(ovnha_run_northd_status_of("Status: paused\\n\","),
                     OVNHA_NORTHD_PAUSED);
    assert_int_equal(ovnha_run_northd_status_of("Status: standby"), OVNHA_NORTHD_STANDBY);
    assert_int_equal(ovnha_run_northd_status_of(""), OVNHA_NORTHD_SILENT);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_the_clock_of_one_that_works_goes_on),
        cmocka_unit_test(test_so_does_what_it_has_used),
        cmocka_unit_test(test_the_clock_of_one_that_is_gone_is_not_read),
        cmocka_unit_test(test_another_thread_is_activity_but_no_progress),
        cmocka_unit_test(test_what_it_says),
    };

    return cmocka_run_group_tests_name("run_northd", tests, NULL, NULL);
}
