/* SPDX-License-Identifier: Apache-2.0 */
/* The supervisor, with a daemon that only holds the lock. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>

#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include "agent/base/helper_client.h"
#include "agent/base/helper_lock.h"
#include "agent/base/helper_supervisor.h"

#define EXIT_ON_PURPOSE SIGUSR1
#define EXIT_WITH_ERROR SIGUSR2

static struct ovnha_invocation invocation;
static struct ovnha_context context;
static pid_t supervisor;
static int reports[2];
static unsigned failing_attempts; /* a mask */

static int run_daemon(unsigned attempt)
{
    const pid_t pid = getpid();
    sigset_t exits;
    int fd;

    sigemptyset(&exits);
    sigaddset(&exits, EXIT_ON_PURPOSE);
    sigaddset(&exits, EXIT_WITH_ERROR);
    sigprocmask(SIG_BLOCK, &exits, NULL);
    if (failing_attempts & 1U << attempt ||
        ovnha_helper_lock_take(&context, &fd, NULL) != OVNHA_OK ||
        (attempt == 0 && !ovnha_helper_lock_enter_supervisor(&context)) ||
        write(reports[1], &pid, sizeof pid) != sizeof pid) {
        return EXIT_FAILURE;
    }
    return sigwaitinfo(&exits, NULL) == EXIT_ON_PURPOSE ? EXIT_SUCCESS : EXIT_FAILURE;
}

static void started(void)
{
}

/* Returns 0 once the supervisor and all its daemons have exited. */
static pid_t next_daemon(void)
{
    pid_t pid;

    return read(reports[0], &pid, sizeof pid) == sizeof pid ? pid : 0;
}

static pid_t start(void)
{
    assert_int_equal(pipe(reports), 0);
    supervisor = fork();
    if (supervisor == 0) {
        setpgid(0, 0);
        ovnha_helper_supervise(&context, run_daemon, started);
        _exit(EXIT_SUCCESS);
    }
    assert_true(supervisor > 0);
    close(reports[1]);
    return next_daemon();
}

static pid_t signal_daemon(pid_t pid, int signum)
{
    assert_true(pid > 0);
    assert_int_equal(kill(pid, signum), 0);
    return next_daemon();
}

static int set_up(void **state)
{
    (void)state;
    snprintf(context.paths.state_dir, OVNHA_PATH_SIZE, "/tmp/ovnha-supervisor-XXXXXX");
    context.invocation = &invocation;
    invocation.action = "monitor";
    failing_attempts = 0;
    if (!mkdtemp(context.paths.state_dir)) {
        return -1;
    }
    ovnha_context_path(&context, OVNHA_STATE_CONTROL, context.paths.helper);
    return 0;
}

static int tear_down(void **state)
{
    char path[OVNHA_PATH_SIZE];

    (void)state;
    kill(-supervisor, SIGKILL);
    waitpid(supervisor, NULL, 0);
    close(reports[0]);
    (void)unlink(ovnha_context_path(&context, OVNHA_STATE_DAEMON_LOCK, path));
    return rmdir(context.paths.state_dir);
}

static void test_a_dead_daemon_is_restarted(void **state)
{
    static const int signals[] = {SIGKILL, SIGTERM, EXIT_WITH_ERROR};
    pid_t pid = start();

    (void)state;
    for (size_t i = 0; i < sizeof signals / sizeof signals[0]; i++) {
        pid = signal_daemon(pid, signals[i]);
    }
    assert_int_equal(signal_daemon(pid, EXIT_ON_PURPOSE), 0);
}

static void test_a_failed_restart_is_repeated(void **state)
{
    (void)state;
    failing_attempts = 1U << 1;
    assert_true(signal_daemon(start(), SIGKILL) > 0);
}

static void test_a_failed_first_start_is_not_repeated(void **state)
{
    (void)state;
    failing_attempts = 1U << 0;
    assert_int_equal(start(), 0);
}

static void test_a_hung_daemon_that_the_agent_ends_stays_dead(void **state)
{
    (void)state;
    assert_true(start() > 0);
    assert_int_equal(ovnha_helper_find(&context, ovnha_now(), NULL), OVNHA_ERR_MISSING);
    assert_int_equal(next_daemon(), 0);
}

/* The fourth restart is delayed, so the stop finds no daemon. */
static void test_a_stop_cancels_a_delayed_restart(void **state)
{
    pid_t pid = start();

    (void)state;
    for (int i = 0; i < 3; i++) {
        pid = signal_daemon(pid, SIGKILL);
    }
    assert_true(pid > 0);
    assert_int_equal(kill(pid, SIGKILL), 0);
    while (kill(pid, 0) == 0) {
        usleep(1000);
    }
    usleep(100000); /* lets a supervisor without a limit restart it */
    assert_int_equal(ovnha_helper_stop(&context, ovnha_now(), NULL), OVNHA_OK);
    assert_int_equal(next_daemon(), 0);
}

static void test_a_replaced_supervisor_restarts_nothing(void **state)
{
    const pid_t pid = start();

    (void)state;
    assert_true(ovnha_helper_lock_enter_supervisor(&context));
    assert_int_equal(signal_daemon(pid, SIGKILL), 0);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
    const struct CMUnitTest tests[] = {
        TEST(test_a_dead_daemon_is_restarted),
        TEST(test_a_failed_restart_is_repeated),
        TEST(test_a_failed_first_start_is_not_repeated),
        TEST(test_a_hung_daemon_that_the_agent_ends_stays_dead),
        TEST(test_a_stop_cancels_a_delayed_restart),
        TEST(test_a_replaced_supervisor_restarts_nothing),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
