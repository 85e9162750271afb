/* SPDX-License-Identifier: Apache-2.0 */
/* Tests that the ovn-northd of a replica is paused whenever its state may be outdated,
 * and cannot write before its promotion has succeeded. */
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include <ovnha/process_handle.h>

#include "agent/host/service/run_northd.h"
#include "tests/lib/neighbours.h"

#define PID       42
#define ACTIVE_ID 2

static struct resident *r;
static ovnha_msec now;
static bool is_busy;   /* ovn-northd accepts no command */
static json_t *unread; /* messages from the Southbound server */
static qb_loop_poll_dispatch_fn readable;
static char actions[256]; /* what was done to ovn-northd and to its lock */

#define assert_actions(EXPECTED)                                                         \
    do {                                                                                 \
        assert_string_equal(actions, EXPECTED);                                          \
        actions[0] = '\0';                                                               \
    } while (0)

static void add_action(const char *action)
{
    const size_t used = strlen(actions);

    snprintf(actions + used, sizeof actions - used, "%s%s", used ? " " : "", action);
}

/*
 * The daemon, and ovn-northd.
 */

MOCK(ovnha_msec, ovnha_now, void)
{
    return now;
}

MOCK(void, ovnha_resident_tell_beat, struct resident *resident)
{
    (void)resident;
}

int32_t qb_loop_poll_add(qb_loop_t *l, enum qb_loop_priority p, int32_t fd,
                         int32_t events, void *data, qb_loop_poll_dispatch_fn dispatch_fn)
{
    (void)l;
    (void)p;
    (void)fd;
    (void)events;
    (void)data;
    readable = dispatch_fn;
    return 0;
}

int32_t qb_loop_poll_del(qb_loop_t *l, int32_t fd)
{
    (void)l;
    (void)fd;
    readable = NULL;
    return 0;
}

MOCK(enum ovnha_result, ovnha_run_northd_send, const struct ovnha_context *context,
     pid_t pid, const char *method)
{
    (void)context;
    assert_int_equal(pid, PID);
    if (is_busy) {
        return OVNHA_ERR_TIMEOUT;
    }
    add_action(method);
    return OVNHA_OK;
}

MOCK(int, ovnha_process_signal, int pidfd, int signal)
{
    (void)pidfd;
    add_action(sigabbrev_np(signal));
    return 0;
}

/*
 * A Southbound server that grants every request.
 */

MOCK(enum ovnha_result, jsonrpc_connect, const char *method, ovnha_msec deadline,
     struct jsonrpc_socket *sock, struct ovnha_err *err)
{
    (void)method;
    (void)deadline;
    (void)err;
    sock->fd = -1;
    return OVNHA_OK;
}

MOCK(void, jsonrpc_close, struct jsonrpc_socket *sock)
{
    (void)sock;
    json_array_clear(unread);
    add_action("close");
}

MOCK(enum ovnha_result, jsonrpc_send_value, struct jsonrpc_socket *sock, json_t *value,
     ovnha_msec deadline, struct ovnha_err *err)
{
    const char *method = json_string_value(json_object_get(value, "method"));

    (void)sock;
    (void)deadline;
    (void)err;
    if (strstr("steal monitor unlock", method)) {
        add_action(method);
    }
    json_array_append_new(unread,
                          json_pack("{s:O,s:{s:b}}", "id", json_object_get(value, "id"),
                                    "result", "locked", true));
    json_decref(value);
    return OVNHA_OK;
}

MOCK(enum ovnha_result, jsonrpc_receive, struct jsonrpc_socket *sock, json_t **value,
     ovnha_msec deadline, struct ovnha_err *err)
{
    (void)sock;
    (void)deadline;
    (void)err;
    *value = json_incref(json_array_get(unread, 0));
    return json_array_remove(unread, 0) == 0 ? OVNHA_OK : OVNHA_ERR_TIMEOUT;
}

static void notify(const char *method)
{
    json_array_append_new(unread, json_pack("{s:s}", "method", method));
}

/*
 * Steps.
 */

static void read_server(void)
{
    if (readable && json_array_size(unread) > 0) {
        readable(-1, 0, r);
    }
}

static void run_after(int ms)
{
    now += ms;
    read_server();
    ovnha_standby_run(r);
    read_server();
}

/* An in-sync replica that has taken the lock, and awaits the reply of ovn-northd. */
static int set_up(void **state)
{
    r = *state = new_resident("a");
    unread = json_array();
    is_busy = false;
    actions[0] = '\0';
    r->sync->record =
        (struct ovnha_repl_state){.active = "b", .in_sync = {1, {{"a", "session"}}}};
    r->membership->n_members = 1;
    r->membership->member[0] = ovnha_resident_add_peer(r, "b")->nodeid = ACTIVE_ID;
    r->instance->facts.memory.northd = r->instance->facts.memory.northd_paused = true;
    r->instance->facts.server[0].pid = PID + 1;
    r->instance->northd.pid = r->instance->watch.pin[OVNHA_DB_MAX].pid = PID;
    run_after(1000);
    assert_actions("pause steal pause");
    return 0;
}

static int tear_down(void **state)
{
    json_decref(unread);
    return free_resident(state);
}

static void confirm_pause(void)
{
    ovnha_standby_hear(r, OVNHA_NORTHD_PAUSED);
    assert_actions("resume");
}

static void lose_active_node(void)
{
    r->membership->n_members = 0;
    run_after(1000);
}

static void compute_in_advance(void)
{
    confirm_pause();
    lose_active_node();
    assert_actions("monitor unlock");
    ovnha_standby_hear(r, OVNHA_NORTHD_ACTIVE);
}

static void begin_promotion(void)
{
    static struct ovnha_operation operation = {.action = OVNHA_PROMOTE,
                                               .facts.northd = OVNHA_NORTHD_ACTIVE};

    r->pacemaker->job.kind = RESIDENT_OPERATION;
    r->pacemaker->job.operation = &operation;
    ovnha_standby_check_promotion(r);
    r->instance->facts.server[0].sync.state = OVNHA_SYNC_ACTIVE;
    run_after(1000);
}

static void end_promotion(bool has_succeeded)
{
    r->pacemaker->job.kind = RESIDENT_IDLE;
    r->instance->facts.memory.northd_paused = !has_succeeded;
    run_after(1000);
}

/*
 * Tests.
 */

static void it_stays_paused_while_the_lock_is_lost(void **state)
{
    (void)state;
    confirm_pause();
    notify("stolen");
    run_after(0);
    ovnha_standby_hear(r, OVNHA_NORTHD_PAUSED);
    assert_actions("pause close");
}

static void a_reply_does_not_cancel_an_undelivered_pause(void **state)
{
    (void)state;
    confirm_pause();
    is_busy = true;
    notify("stolen");
    run_after(1000);
    is_busy = false;
    ovnha_standby_hear(r, OVNHA_NORTHD_STANDBY);
    run_after(1000);
    assert_actions("close steal pause");
}

static void it_is_not_resumed_during_a_job(void **state)
{
    (void)state;
    r->pacemaker->job.kind = RESIDENT_RESTART;
    ovnha_standby_hear(r, OVNHA_NORTHD_PAUSED);
    assert_actions("");
}

static void the_lock_is_lent_only_after_the_pause_is_confirmed(void **state)
{
    (void)state;
    lose_active_node();
    assert_actions("");
    compute_in_advance();
}

static void the_lock_is_not_lent_on_a_replica_that_is_out_of_sync(void **state)
{
    (void)state;
    confirm_pause();
    r->sync->record.in_sync.n = 0;
    lose_active_node();
    assert_actions("");
}

static void the_lock_is_taken_back_if_no_promotion_follows(void **state)
{
    (void)state;
    compute_in_advance();
    run_after(60000);
    assert_actions("");
    run_after(120000);
    assert_actions("pause close steal pause");
}

static void a_write_of_another_northd_forces_a_recompute(void **state)
{
    (void)state;
    compute_in_advance();
    notify("update");
    run_after(1000);
    assert_actions("pause close steal pause");
}

static void a_write_that_is_unread_at_the_promotion_forces_a_recompute(void **state)
{
    (void)state;
    compute_in_advance();
    notify("update");
    begin_promotion();
    assert_actions("pause close STOP");
}

static void it_continues_without_a_recompute_after_the_promotion(void **state)
{
    (void)state;
    compute_in_advance();
    begin_promotion();
    assert_actions("STOP");
    end_promotion(true);
    assert_actions("CONT close");
}

static void it_is_killed_after_a_failed_promotion(void **state)
{
    (void)state;
    compute_in_advance();
    begin_promotion();
    end_promotion(false);
    assert_actions("STOP KILL pause close");
}

static void it_is_frozen_while_the_daemon_holds_the_lock(void **state)
{
    (void)state;
    confirm_pause();
    assert_true(ovnha_standby_controls_northd(r));
    begin_promotion();
    assert_actions("resume STOP");
    end_promotion(true);
    assert_actions("CONT close");
}

static void a_new_daemon_continues_it_on_the_active_node(void **state)
{
    (void)state;
    r->instance->standby.pid = 0;
    end_promotion(true);
    assert_actions("close CONT");
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(it_stays_paused_while_the_lock_is_lost),
        TEST(a_reply_does_not_cancel_an_undelivered_pause),
        TEST(it_is_not_resumed_during_a_job),
        TEST(the_lock_is_lent_only_after_the_pause_is_confirmed),
        TEST(the_lock_is_not_lent_on_a_replica_that_is_out_of_sync),
        TEST(the_lock_is_taken_back_if_no_promotion_follows),
        TEST(a_write_of_another_northd_forces_a_recompute),
        TEST(a_write_that_is_unread_at_the_promotion_forces_a_recompute),
        TEST(it_continues_without_a_recompute_after_the_promotion),
        TEST(it_is_frozen_while_the_daemon_holds_the_lock),
        TEST(a_new_daemon_continues_it_on_the_active_node),
        TEST(it_is_killed_after_a_failed_promotion),
    };

    return cmocka_run_group_tests_name("resident standby", tests, NULL, NULL);
}
