/* SPDX-License-Identifier: Apache-2.0 */
/* The control link, with a real event loop and real sockets. */
#include "fake_peer.h"

#include <qb/qbdefs.h>

#include "agent/loop/control_link.h"

static struct ovnha_control_link control;
static enum ovnha_result last_result;
static char last_text[OVNHA_ERR_SIZE];
static int n_calls;

static void replied(enum ovnha_result result, const char *text, void *aux)
{
    (void)aux;
    last_result = result;
    snprintf(last_text, sizeof last_text, "%s", text);
    n_calls++;
    qb_loop_stop(control.loop);
}

static void stop_loop(void *aux)
{
    (void)aux;
    qb_loop_stop(control.loop);
}

static void run_loop(int ms)
{
    qb_loop_timer_handle timer;

    qb_loop_timer_add(control.loop, QB_LOOP_LOW, (uint64_t)ms * QB_TIME_NS_IN_MSEC, NULL,
                      stop_loop, &timer);
    qb_loop_run(control.loop);
    qb_loop_timer_del(control.loop, timer);
}

static int set_up(void **state)
{
    control = (struct ovnha_control_link){
        .loop = qb_loop_create(), .priority = QB_LOOP_MED, .callback = replied};
    n_calls = 0;
    return peer_setup(state);
}

static int tear_down(void **state)
{
    ovnha_control_link_close(&control);
    qb_loop_destroy(control.loop);
    return peer_teardown(state);
}

static void request_status(struct peer *peer)
{
    static const struct ovnha_unixctl_command status = {.method = "status"};

    assert_int_equal(ovnha_control_link_open(&control, peer->path), OVNHA_OK);
    assert_true(ovnha_control_link_send(&control, &status, NULL));
    peer_accept(peer);
    assert_non_null(strstr(peer_heard(peer), "\"status\""));
}

static void a_reply_in_pieces_is_delivered_once(void **state)
{
    request_status(*state);
    peer_say(*state, "{\"id\":0,\"error\":null,\"result\":");
    run_loop(SHORT_MS);
    assert_int_equal(n_calls, 0);
    peer_say(*state, "\"Status: paused\"}");
    run_loop(GENEROUS_MS);
    assert_int_equal(n_calls, 1);
    assert_int_equal(last_result, OVNHA_OK);
    assert_string_equal(last_text, "Status: paused");
}

static void an_error_reply_differs_from_a_lost_connection(void **state)
{
    request_status(*state);
    peer_say(*state, "{\"id\":0,\"error\":\"unknown command\"}");
    run_loop(GENEROUS_MS);
    assert_int_equal(last_result, OVNHA_ERR_REFUSED);
    peer_hang_up(*state);
    run_loop(GENEROUS_MS);
    assert_int_equal(last_result, OVNHA_ERR_LOST);
}

static void a_failed_open_names_the_cause(void **state)
{
    struct peer *peer = *state;
    enum ovnha_result result;

    /* A closed connection stays in the backlog. */
    while ((result = ovnha_control_link_open(&control, peer->path)) == OVNHA_OK) {
        ovnha_control_link_close(&control);
    }
    assert_int_equal(result, OVNHA_ERR_TIMEOUT);
    close(peer->listener);
    peer->listener = -1;
    assert_int_equal(ovnha_control_link_open(&control, peer->path), OVNHA_ERR_REFUSED);
    unlink(peer->path);
    assert_int_equal(ovnha_control_link_open(&control, peer->path),
                     OVNHA_ERR_UNAVAILABLE);
    assert_null(control.ctl);
}

#define TEST(NAME) cmocka_unit_test_setup_teardown(NAME, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_reply_in_pieces_is_delivered_once),
        TEST(an_error_reply_differs_from_a_lost_connection),
        TEST(a_failed_open_names_the_cause),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
