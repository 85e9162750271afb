/* SPDX-License-Identifier: Apache-2.0 */
/* Tests the facts from which the active node judges a client port. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "tests/lib/neighbours.h"

#define METHOD "tcp:192.0.2.10:6641"

static struct resident *r;
static ovnha_msec now;
static const char *gate_state;
static int64_t held_ms;
static int tick_ms; /* for each reading of the clock */

MOCK(ovnha_msec, ovnha_now, void)
{
    now += tick_ms;
    return now;
}

MOCK(const char *, ovnha_synchronous_attribute, const struct resident *resident)
{
    (void)resident;
    return gate_state;
}

MOCK(int64_t, ovnha_synchronous_held_ms, const struct resident *resident)
{
    (void)resident;
    return held_ms;
}

/* No client is ever seen. */
MOCK(struct ovnha_arrivals *, ovnha_arrivals_open, const char *address, uint16_t port,
     bool is_tls)
{
    (void)address;
    (void)port;
    (void)is_tls;
    return NULL;
}

static enum ovnha_port_state judge_after(int ms)
{
    now += ms;
    ovnha_verdicts_update(r);
    return r->reachability->port[0].verdict.state;
}

static void hear_failure(void)
{
    json_t *report = json_pack("{s:{s:{s:s,s:s}}}", "ports", METHOD, "attempt", "failed",
                               "reach", "remote");

    ovnha_reachability_hear(r, 0, report);
    json_decref(report);
}

/* The port serves this node, but no longer the only replica. */
static int set_up(void **state)
{
    r = *state = new_resident("a");
    gate_state = NULL;
    held_ms = 0;
    r->core->context.params.settings = r->instance->facts.settings;
    r->reachability->n_ports = 1;
    r->reachability->port[0] = (struct resident_port){
        .method = METHOD, .attempts.last.attempt = OVNHA_ATTEMPT_SERVED};
    ovnha_resident_add_peer(r, "b")->state.present = true;
    hear_failure();
    assert_int_equal(judge_after(1000), OVNHA_PORT_NOT_SERVED);
    return 0;
}

static void a_port_is_busy_while_its_clients_await_admission(void **state)
{
    (void)state;
    r->reporting->admission.dropped = true;
    assert_int_equal(judge_after(1000), OVNHA_PORT_BUSY);
    assert_int_equal(judge_after(120000), OVNHA_PORT_NOT_SERVED);
}

static void a_port_is_busy_for_as_long_as_its_gate_holds_replies(void **state)
{
    (void)state;
    held_ms = 1000;
    assert_int_equal(judge_after(1000), OVNHA_PORT_NOT_SERVED); /* it has no gate */
    r->core->context.params.synchronous = 1;
    assert_int_equal(judge_after(1000), OVNHA_PORT_BUSY);
    assert_int_equal(judge_after(120000), OVNHA_PORT_BUSY);
}

static void a_port_is_busy_while_strict_mode_blocks_writes(void **state)
{
    (void)state;
    r->core->context.params.synchronous = 1;
    assert_int_equal(judge_after(1000), OVNHA_PORT_NOT_SERVED);
    gate_state = "blocked";
    assert_int_equal(judge_after(1000), OVNHA_PORT_BUSY);
}

static void a_stalled_daemon_is_no_witness(void **state)
{
    (void)state;
    assert_int_equal(judge_after(5000), OVNHA_PORT_SERVED);
    hear_failure();
    assert_int_equal(judge_after(1000), OVNHA_PORT_NOT_SERVED);
}

static void a_report_can_expire_while_it_is_read(void **state)
{
    json_t *report = json_pack("{s:b}", "no-address", true);

    (void)state;
    ovnha_reachability_hear(r, 0, report);
    json_decref(report);
    tick_ms = 3000;
    assert_true(ovnha_reports_lacks_address(r, 0));
    assert_false(ovnha_reports_lacks_address(r, 0));
    tick_ms = 0;
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, free_resident)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_port_is_busy_while_its_clients_await_admission),
        TEST(a_port_is_busy_for_as_long_as_its_gate_holds_replies),
        TEST(a_port_is_busy_while_strict_mode_blocks_writes),
        TEST(a_stalled_daemon_is_no_witness),
        TEST(a_report_can_expire_while_it_is_read),
    };

    return cmocka_run_group_tests_name("resident ports", tests, NULL, NULL);
}
