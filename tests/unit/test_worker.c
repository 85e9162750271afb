/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <poll.h>
#include <signal.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include <ovnha/process_handle.h>

#include "agent/base/helper_lock.h"
#include "agent/host/operation/worker.h"

/* Generous: what is waited for comes at once. */
#define SOON 20000

/* A resource of the test's own, and what the work tells of itself. */
static struct ovnha_invocation invocation;
static struct ovnha_context context;
static char base[64];
static volatile pid_t *daemon_pid; /* shared with the work */
static struct ovnha_worker worker;

static int set_up(void **state)
{
    (void)state;
    snprintf(base, sizeof base, "/tmp/ovnha-worker-XXXXXX");
    if (!mkdtemp(base)) {
        return -1;
    }
    memset(&context, 0, sizeof context);
    invocation.state_dir = base;
    context.invocation = &invocation;
    snprintf(context.paths.state_dir, OVNHA_PATH_SIZE, "%s/ovndb", base);
    *daemon_pid = 0;
    return 0;
}

static int tear_down(void **state)
{
    char path[128];

    (void)state;
    if (*daemon_pid > 0) {
        kill(*daemon_pid, SIGKILL);
    }
    snprintf(path, sizeof path, "%s/ovndb/helper.lock", base);
    (void)unlink(path);
    (void)rmdir(context.paths.state_dir);
    return rmdir(base);
}

static int share_memory(void **state)
{
    void *memory = mmap(NULL, sizeof *daemon_pid, PROT_READ | PROT_WRITE,
                        MAP_SHARED | MAP_ANONYMOUS, -1, 0);

    (void)state;
    daemon_pid = memory;
    return memory == MAP_FAILED ? -1 : 0;
}

static ovnha_msec in(int ms)
{
    return ovnha_deadline_after(ovnha_now(), ms);
}

/*
 * Works.
 */

/* As ovn-ctl does it: whoever has started it is gone, and it has a session of its own. */
static void start_daemon(void)
{
    const pid_t pid = fork();

    if (pid == 0) {
        setsid();
        if (fork() == 0) {
            *daemon_pid = getpid();
            for (;;) {
                pause();
            }
        }
        _exit(0);
    }
    waitpid(pid, NULL, 0);
    while (*daemon_pid == 0) {
        poll(NULL, 0, 1);
    }
}

static void start_daemon_and_end(int fd, void *aux)
{
    (void)fd;
    (void)aux;
    start_daemon();
}

static void start_daemon_and_hang(int fd, void *aux)
{
    (void)fd;
    (void)aux;
    start_daemon();
    for (;;) {
        pause();
    }
}

static void start_daemon_and_crash(int fd, void *aux)
{
    (void)fd;
    (void)aux;
    start_daemon();
    abort();
}

/* A turn for each time that the helper lets it go on. */
static void take_turns(int fd, void *aux)
{
    (void)aux;
    do {
        *daemon_pid -= 1;
    } while (ovnha_worker_wait(fd));
}

/*
 * Tests.
 */

static void begin(void (*work)(int fd, void *aux), int ms)
{
    struct ovnha_err err;

    assert_int_equal(ovnha_worker_start(&worker, &context, in(ms), work, NULL, &err),
                     OVNHA_OK);
}

static void await_daemon(void)
{
    while (*daemon_pid == 0) {
        poll(NULL, 0, 1);
    }
}

static void assert_ends(enum ovnha_result expected)
{
    struct ovnha_err err = {""};

    assert_int_equal(ovnha_process_wait(worker.pidfd, in(SOON)), 1);
    assert_int_equal(ovnha_worker_take(&worker, &err), expected);
    assert_int_equal(worker.pid, 0);
}

static bool daemon_lives(void)
{
    return kill(*daemon_pid, 0) == 0;
}

static void what_was_finished_stays(void **state)
{
    (void)state;
    begin(start_daemon_and_end, SOON);
    assert_ends(OVNHA_OK);
    assert_true(daemon_lives());
}

static void await_turn(void)
{
    struct pollfd fd = {.fd = worker.fd, .events = POLLIN};

    assert_int_equal(poll(&fd, 1, SOON), 1);
}

static void the_helper_has_its_turn(void **state)
{
    (void)state;
    begin(take_turns, SOON);
    for (int turn = 1; turn <= 3; turn++) {
        await_turn();
        assert_true(ovnha_worker_waits(&worker));
        assert_false(ovnha_worker_waits(&worker));
        assert_int_equal(*daemon_pid, -turn);
        ovnha_worker_go_on(&worker, turn < 3);
    }
    assert_ends(OVNHA_OK);
}

static void a_worker_that_waits_can_be_ended(void **state)
{
    (void)state;
    begin(take_turns, SOON);
    await_turn();
    assert_true(ovnha_worker_end(&worker, SOON));
    assert_ends(OVNHA_ERR_REFUSED);
}

static void of_a_crash_nothing_is_left(void **state)
{
    (void)state;
    begin(start_daemon_and_crash, SOON);
    assert_ends(OVNHA_ERR_SYSTEM);
    assert_false(daemon_lives());
}

static void nor_when_it_is_ended(void **state)
{
    (void)state;
    begin(start_daemon_and_hang, SOON);
    await_daemon();
    assert_true(ovnha_worker_end(&worker, SOON));
    assert_ends(OVNHA_ERR_REFUSED);
    assert_false(daemon_lives());
}

static void nor_when_its_time_is_over(void **state)
{
    (void)state;
    /* On a slow machine, the deadline can pass before the daemon has started. */
    for (int ms = 1000; *daemon_pid == 0; ms *= 2) {
        assert_true(ms < SOON);
        begin(start_daemon_and_hang, ms);
        assert_ends(OVNHA_ERR_TIMEOUT);
    }
    assert_false(daemon_lives());
}

/* Whoever has killed the helper waits for that, and finds what is there afterwards. */
static void nor_when_the_helper_dies(void **state)
{
    (void)state;
    const pid_t helper = fork();

    if (helper == 0) {
        begin(start_daemon_and_hang, SOON);
        for (;;) {
            pause();
        }
    }
    await_daemon();
    kill(helper, SIGKILL);
    waitpid(helper, NULL, 0);
    ovnha_helper_lock_await_work(&context, in(SOON));
    assert_false(daemon_lives());
}

static void without_a_worker_nobody_is_waited_for(void **state)
{
    (void)state;
    ovnha_helper_lock_await_work(&context, in(SOON));
    assert_int_equal(access(context.paths.state_dir, F_OK), -1);
}

#define TEST(NAME) cmocka_unit_test_setup_teardown(NAME, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(the_helper_has_its_turn),  TEST(a_worker_that_waits_can_be_ended),
        TEST(what_was_finished_stays),  TEST(of_a_crash_nothing_is_left),
        TEST(nor_when_it_is_ended),     TEST(nor_when_its_time_is_over),
        TEST(nor_when_the_helper_dies), TEST(without_a_worker_nobody_is_waited_for),
    };

    return cmocka_run_group_tests_name("worker", tests, share_memory, NULL);
}
