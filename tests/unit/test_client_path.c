/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "libovnha/rules/client_path.h"

#define PORT(ATTEMPT, REACH)                                                             \
    ((struct ovnha_path_port){                                                           \
        .own = {.attempt = OVNHA_ATTEMPT_##ATTEMPT, .reach = OVNHA_REACH_##REACH}})

#define assert_path(BEFORE, AFTER)                                                       \
    assert_int_equal(ovnha_client_path_after(OVNHA_PATH_##BEFORE, &facts),               \
                     OVNHA_PATH_##AFTER)

static struct ovnha_path_port port[2];
static struct ovnha_path_facts facts;

/* A replica fails on both ports, and a client has just been served on the first. */
static int set_up(void **state)
{
    (void)state;
    port[0] = PORT(FAILED, LOST);
    port[0].is_newly_lost = true;
    port[1] = PORT(FAILED, REMOTE);
    facts = (struct ovnha_path_facts){.n_ports = 2, .port = port};
    return 0;
}

static void the_path_is_lost_if_no_port_is_left(void **state)
{
    (void)state;
    assert_path(PRESUMED, LOST);
    assert_path(DOUBTFUL, LOST);
    port[1] = PORT(SERVED, REMOTE);
    assert_path(PRESUMED, PRESUMED);
    port[1] = PORT(TLS_FAILED, REMOTE);
    assert_path(PRESUMED, PRESUMED);
}

static void a_port_that_was_closed_earlier_proves_nothing(void **state)
{
    (void)state;
    port[0].is_newly_lost = false;
    assert_path(PRESUMED, PRESUMED);
}

static void only_a_node_that_used_to_reach_a_port_is_in_doubt(void **state)
{
    (void)state;
    port[0].is_newly_lost = false;
    facts.active_is_doubtful = true;
    assert_path(PRESUMED, DOUBTFUL);
    assert_path(LOST, LOST);
    port[1] = PORT(FAILED, NEVER);
    assert_path(PRESUMED, PRESUMED);
    port[1] = PORT(FAILED, LOCAL);
    assert_path(PRESUMED, PRESUMED);
}

static void only_traffic_across_the_network_restores_the_path(void **state)
{
    (void)state;
    port[0] = port[1] = PORT(NONE, LOST); /* after a restart */
    assert_path(LOST, LOST);
    port[0] = PORT(SERVED, LOST);
    assert_path(LOST, PRESUMED);
    facts.is_active = true;
    assert_path(LOST, LOST);
    assert_path(DOUBTFUL, DOUBTFUL);
    facts.was_reached = true;
    assert_path(LOST, PRESUMED);
}

static void an_older_or_newer_daemon_claims_nothing(void **state)
{
    (void)state;
    assert_int_equal(ovnha_client_path_parse(NULL), OVNHA_PATH_PRESUMED);
    assert_int_equal(ovnha_client_path_parse("flooded"), OVNHA_PATH_PRESUMED);
    assert_int_equal(ovnha_client_path_parse("lost"), OVNHA_PATH_LOST);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup(the_path_is_lost_if_no_port_is_left, set_up),
        cmocka_unit_test_setup(a_port_that_was_closed_earlier_proves_nothing, set_up),
        cmocka_unit_test_setup(only_a_node_that_used_to_reach_a_port_is_in_doubt, set_up),
        cmocka_unit_test_setup(only_traffic_across_the_network_restores_the_path, set_up),
        cmocka_unit_test(an_older_or_newer_daemon_claims_nothing),
    };

    return cmocka_run_group_tests_name("client path", tests, NULL, NULL);
}
