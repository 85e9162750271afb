/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "libovnha/rules/reachability.h"

#define WITNESS(ATTEMPT, REACH)                                                          \
    ((struct ovnha_witness){.attempt = OVNHA_ATTEMPT_##ATTEMPT,                          \
                            .reach = OVNHA_REACH_##REACH})

#define assert_state(STATE) assert_int_equal(ovnha_port_judge(&facts), OVNHA_PORT_##STATE)

static struct ovnha_service_facts facts;

/* Both replicas fail, and only the active node gets through. */
static int set_up(void **state)
{
    (void)state;
    facts = (struct ovnha_service_facts){
        .own = WITNESS(SERVED, LOCAL),
        .n_replicas = 2,
        .replica = {WITNESS(FAILED, REMOTE), WITNESS(FAILED, REMOTE)},
        .was_served = true};
    return 0;
}

static void all_replicas_that_can_tell_must_agree(void **state)
{
    (void)state;
    assert_state(NOT_SERVED);
    facts.replica[1] = WITNESS(NONE, REMOTE); /* it has just returned */
    assert_state(NOT_SERVED);
    facts.replica[1] = WITNESS(SERVED, NEVER);
    assert_state(SERVED);
    facts.replica[1] = WITNESS(NONE, NEVER);
    assert_state(NOT_SERVED);
    facts.replica[0] = WITNESS(NONE, REMOTE);
    assert_state(UNKNOWN);
}

static void a_replica_must_have_reached_the_port(void **state)
{
    (void)state;
    facts.replica[0] = WITNESS(TLS_FAILED, NEVER);
    facts.replica[1] = WITNESS(TLS_FAILED, LOST);
    assert_state(SERVED);
    facts.replica[1] = WITNESS(FAILED, LOCAL);
    assert_state(SERVED);
    facts.replica[1].gave_way = true;
    assert_state(SERVED);
    facts.own.reach = OVNHA_REACH_REMOTE;
    assert_state(NOT_SERVED);
    facts.replica[1].gave_way = false;
    assert_state(SERVED);
    facts.had_clients = true;
    assert_state(NOT_SERVED);
}

static void a_busy_server_or_a_new_client_outweighs_the_replicas(void **state)
{
    (void)state;
    facts.has_new_client = true;
    assert_state(SERVED);
    facts.lacks_listener = true; /* the client is another program's */
    assert_state(NOT_SERVED);
    facts.is_busy = true;
    assert_state(BUSY);
}

static void a_busy_server_must_serve_a_new_client_in_the_end(void **state)
{
    (void)state;
    facts.is_busy = facts.is_starved = true;
    assert_state(NOT_SERVED);
    facts.is_starved = false;
    facts.is_exhausted = facts.has_new_client = true;
    assert_state(NOT_SERVED);
}

static void a_relay_that_answers_from_its_cache_does_not_serve(void **state)
{
    (void)state;
    facts.replica[0] = facts.replica[1] = WITNESS(SERVED, REMOTE);
    facts.is_stale = facts.has_new_client = true;
    assert_state(NOT_SERVED);
    facts.is_busy = true; /* the server is, so no relay gets changes */
    assert_state(BUSY);
}

static void one_replica_cannot_outvote_the_active_node_on_tls(void **state)
{
    (void)state;
    facts.replica[0] = facts.replica[1] = WITNESS(TLS_FAILED, REMOTE);
    assert_state(NOT_SERVED);
    facts.n_replicas = 1;
    assert_state(SERVED);
    facts.was_served = false; /* since the promotion */
    assert_state(NOT_SERVED);
    facts.was_served = true;
    facts.own.attempt = OVNHA_ATTEMPT_TLS_FAILED;
    assert_state(NOT_SERVED);
}

static void the_active_node_can_tell_alone_if_the_cause_is_local(void **state)
{
    (void)state;
    facts.n_replicas = 0;
    facts.own = WITNESS(FAILED, LOCAL);
    assert_state(UNKNOWN);
    facts.lacks_listener = true;
    assert_state(NOT_SERVED);
    facts.own = WITNESS(TLS_FAILED, NEVER);
    assert_state(UNKNOWN);
    facts.own.reach = OVNHA_REACH_REMOTE;
    assert_state(NOT_SERVED);
}

static void an_active_node_that_doubts_its_path_needs_another_host(void **state)
{
    (void)state;
    facts.replica[0] = facts.replica[1] = WITNESS(FAILED, LOCAL);
    assert_state(SERVED);
    facts.doubts_path = true;
    assert_state(NOT_SERVED);
    facts.n_replicas = 0;
    assert_state(NOT_SERVED);
    facts.has_new_client = true;
    assert_state(SERVED);
}

static void reach_follows_the_attempts(void **state)
{
    (void)state;
    assert_int_equal(ovnha_reach_after(&WITNESS(SERVED, NEVER), true, false),
                     OVNHA_REACH_LOCAL);
    assert_int_equal(ovnha_reach_after(&WITNESS(SERVED, LOST), true, false),
                     OVNHA_REACH_LOST);
    assert_int_equal(ovnha_reach_after(&WITNESS(SERVED, LOST), false, false),
                     OVNHA_REACH_REMOTE);
    assert_int_equal(ovnha_reach_after(&WITNESS(FAILED, REMOTE), false, false),
                     OVNHA_REACH_REMOTE);
    assert_int_equal(ovnha_reach_after(&WITNESS(FAILED, REMOTE), false, true),
                     OVNHA_REACH_LOST);
    assert_int_equal(ovnha_reach_after(&WITNESS(FAILED, NEVER), false, true),
                     OVNHA_REACH_NEVER);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup(all_replicas_that_can_tell_must_agree, set_up),
        cmocka_unit_test_setup(a_replica_must_have_reached_the_port, set_up),
        cmocka_unit_test_setup(a_busy_server_or_a_new_client_outweighs_the_replicas,
                               set_up),
        cmocka_unit_test_setup(a_busy_server_must_serve_a_new_client_in_the_end, set_up),
        cmocka_unit_test_setup(a_relay_that_answers_from_its_cache_does_not_serve,
                               set_up),
        cmocka_unit_test_setup(one_replica_cannot_outvote_the_active_node_on_tls, set_up),
        cmocka_unit_test_setup(the_active_node_can_tell_alone_if_the_cause_is_local,
                               set_up),
        cmocka_unit_test_setup(an_active_node_that_doubts_its_path_needs_another_host,
                               set_up),
        cmocka_unit_test(reach_follows_the_attempts),
    };

    return cmocka_run_group_tests_name("reachability", tests, NULL, NULL);
}
