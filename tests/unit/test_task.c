/* SPDX-License-Identifier: Apache-2.0 */
/* The life cycle of a background task, with real child processes. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include "agent/loop/task.h"

#define LIMIT_MS 20000

static enum ovnha_result double_it(const struct ovnha_task_call *call)
{
    *(int *)call->data = 2 * *(const int *)call->aux;
    return ovnha_fail(call->err, OVNHA_ERR_REFUSED, "refused");
}

/* Returns only when the caller abandons the task. */
static enum ovnha_result block(const struct ovnha_task_call *call)
{
    char byte;

    *(int *)call->data = 1;
    (void)!write(call->fd, "", 1);
    (void)!read(call->fd, &byte, 1);
    return OVNHA_OK;
}

static enum ovnha_result hang(const struct ovnha_task_call *call)
{
    (void)call;
    pause();
    return OVNHA_OK;
}

static const struct ovnha_task_class doubling = {
    .name = "double", .run = double_it, .data_size = sizeof(int)};
static const struct ovnha_task_class blocking = {
    .name = "block", .run = block, .data_size = sizeof(int), .lost = "gone"};
static const struct ovnha_task_class hanging = {.name = "hang", .run = hang};
static const struct ovnha_task_class limited = {
    .name = "hang", .run = hang, .limit_s = 1};

static void assert_reaped(pid_t pid)
{
    struct ovnha_child none = OVNHA_CHILD_NONE;

    for (int ms = 0; ms < LIMIT_MS && kill(pid, 0) == 0; ms += 10) {
        (void)ovnha_child_runs(&none);
        (void)poll(NULL, 0, 10);
    }
    assert_int_equal(waitpid(pid, NULL, WNOHANG), -1);
    assert_int_equal(errno, ECHILD);
}

static void test_the_outcome_is_taken_once(void **state)
{
    struct ovnha_task task = {0};
    struct ovnha_task_outcome outcome;
    int input = 21, output = 0;

    (void)state;
    assert_false(ovnha_task_take(&task, &outcome, &output));
    assert_int_equal(ovnha_task_start(&task, &doubling, &input, NULL), OVNHA_OK);
    assert_true(ovnha_task_wait(&task, LIMIT_MS));
    assert_true(ovnha_task_take(&task, &outcome, &output));
    assert_int_equal(output, 42);
    assert_int_equal(outcome.result, OVNHA_ERR_REFUSED);
    assert_string_equal(outcome.err.text, "refused");
    assert_false(ovnha_task_is_pending(&task));
    assert_false(ovnha_task_take(&task, &outcome, &output));
}

static void test_a_dead_child_leaves_no_partial_data(void **state)
{
    struct ovnha_task task = {0};
    struct ovnha_task_outcome outcome;
    int output = -1;

    (void)state;
    assert_int_equal(ovnha_task_start(&task, &blocking, NULL, NULL), OVNHA_OK);
    struct pollfd message = {.fd = task.child.fd, .events = POLLIN};

    assert_int_equal(poll(&message, 1, LIMIT_MS), 1);
    assert_false(ovnha_task_take(&task, &outcome, &output));
    ovnha_child_kill(&task.child);
    assert_true(ovnha_task_wait(&task, LIMIT_MS));
    assert_true(ovnha_task_take(&task, &outcome, &output));
    assert_int_equal(outcome.result, OVNHA_ERR_LOST);
    assert_string_equal(outcome.err.text, "gone");
    assert_int_equal(output, 0);
}

static void test_the_time_limit_ends_the_child(void **state)
{
    struct ovnha_task task = {0};
    struct ovnha_task_outcome outcome;

    (void)state;
    assert_int_equal(ovnha_task_start(&task, &limited, NULL, NULL), OVNHA_OK);
    assert_true(ovnha_task_wait(&task, LIMIT_MS));
    assert_true(ovnha_task_take(&task, &outcome, NULL));
    assert_int_equal(outcome.result, OVNHA_ERR_LOST);
}

static void test_abandoned_and_killed_children_are_reaped(void **state)
{
    struct ovnha_task abandoned = {0}, killed = {0};

    (void)state;
    assert_int_equal(ovnha_task_start(&abandoned, &blocking, NULL, NULL), OVNHA_OK);
    assert_int_equal(ovnha_task_start(&killed, &hanging, NULL, NULL), OVNHA_OK);
    const pid_t pids[] = {abandoned.child.pid, killed.child.pid};

    ovnha_task_abandon(&abandoned);
    ovnha_task_kill(&killed);
    assert_reaped(pids[0]);
    assert_reaped(pids[1]);
}

struct watcher {
    int input; /* first, because the task takes its `aux` for an int */
    qb_loop_t *loop;
    struct ovnha_task task;
    int output;
};

static void ended(void *aux)
{
    struct watcher *watcher = aux;
    struct ovnha_task_outcome outcome;

    assert_true(ovnha_task_take(&watcher->task, &outcome, &watcher->output));
    qb_loop_stop(watcher->loop);
}

static void test_a_watched_task_calls_back(void **state)
{
    struct watcher watcher = {.input = 4, .loop = qb_loop_create()};

    (void)state;
    assert_int_equal(ovnha_task_start_watched(&watcher.task, &doubling, &watcher,
                                              watcher.loop, QB_LOOP_MED, ended, NULL),
                     OVNHA_OK);
    qb_loop_run(watcher.loop);
    qb_loop_destroy(watcher.loop);
    assert_int_equal(watcher.output, 8);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_the_outcome_is_taken_once),
        cmocka_unit_test(test_a_dead_child_leaves_no_partial_data),
        cmocka_unit_test(test_the_time_limit_ends_the_child),
        cmocka_unit_test(test_abandoned_and_killed_children_are_reaped),
        cmocka_unit_test(test_a_watched_task_calls_back),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
