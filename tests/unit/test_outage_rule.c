/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "libovnha/rules/outage_rule.h"

#define assert_verdict(VERDICT)                                                          \
    assert_int_equal(ovnha_outage_judge(&facts), OVNHA_##VERDICT)

static struct ovnha_port_use port[2];
static struct ovnha_outage_facts facts;

/* The first port has lost its clients, and the second one serves some. */
static int set_up(void **state)
{
    (void)state;
    port[0] = (struct ovnha_port_use){
        .fault = OVNHA_FAULT_PATH, .is_confirmed = true, .was_used = true};
    port[1] =
        (struct ovnha_port_use){.was_used = true, .has_clients = true, .has_live = true};
    facts = (struct ovnha_outage_facts){.n_ports = 2, .port = port, .was_reached = true};
    return 0;
}

static void an_unexplained_fault_moves_the_role_if_nothing_can_be_lost(void **state)
{
    (void)state;
    assert_verdict(MAY_MOVE);
    port[0].has_live = true;
    assert_verdict(STAY_CLIENTS);
    port[0].fault = OVNHA_FAULT_DIAGNOSED;
    assert_verdict(MAY_MOVE);
    port[0].is_confirmed = false;
    assert_verdict(NO_OUTAGE);
}

static void the_clients_of_any_failing_port_keep_the_role(void **state)
{
    (void)state;
    port[0].fault = OVNHA_FAULT_DIAGNOSED;
    port[1].fault = OVNHA_FAULT_PATH; /* not confirmed yet */
    assert_verdict(STAY_CLIENTS);
    port[1].fault = OVNHA_FAULT_LOAD;
    assert_verdict(STAY_LOAD);
    port[0].fault = OVNHA_FAULT_NONE;
    assert_verdict(NO_OUTAGE);
}

static void a_fault_that_would_follow_the_role_does_not_move_it(void **state)
{
    (void)state;
    port[0].fault = OVNHA_FAULT_TLS;
    assert_verdict(STAY_TLS);
    port[0].fault = OVNHA_FAULT_LOAD;
    assert_verdict(STAY_LOAD);
    port[0].fault = OVNHA_FAULT_ADDRESS;
    assert_verdict(STAY_ADDRESS);
}

static void an_unused_port_does_not_disturb_the_clients_of_another(void **state)
{
    (void)state;
    port[0].was_used = false;
    port[0].fault = OVNHA_FAULT_DIAGNOSED;
    assert_true(ovnha_port_is_spare(&facts, 0));
    assert_verdict(NO_OUTAGE);
    port[1].has_clients = port[1].has_live = false;
    assert_verdict(MAY_MOVE);
    facts.is_new = true; /* they are about to return */
    assert_verdict(NO_OUTAGE);
}

static void a_promoted_node_waits_for_the_network(void **state)
{
    (void)state;
    facts.is_new = true;
    assert_verdict(MAY_MOVE);
    facts.was_reached = false;
    assert_verdict(STAY_NEW);
    facts.is_new = false;
    assert_verdict(MAY_MOVE);
    port[0].is_unproven = true;
    assert_verdict(STAY_NEW);
}

/* The replicas could not connect to the next active node. */
static void a_tls_failure_on_any_port_keeps_the_role(void **state)
{
    (void)state;
    port[1] = (struct ovnha_port_use){.fault = OVNHA_FAULT_TLS, .was_used = true};
    assert_verdict(STAY_TLS);
}

static void a_diagnosed_fault_does_not_wait_for_the_network(void **state)
{
    (void)state;
    facts.is_new = true;
    facts.was_reached = false;
    port[0].fault = OVNHA_FAULT_DIAGNOSED;
    assert_verdict(MAY_MOVE);
}

static void a_lost_path_is_named_while_the_role_stays(void **state)
{
    (void)state;
    assert_non_null(
        strstr(ovnha_outage_explain(OVNHA_STAY_NEW, false), "would not help"));
    assert_non_null(strstr(ovnha_outage_explain(OVNHA_STAY_NEW, true), "lost its path"));
    assert_null(strstr(ovnha_outage_explain(OVNHA_STAY_NEW, true), "would not help"));
    assert_non_null(strstr(ovnha_outage_explain(OVNHA_STAY_TLS, true), "TLS fault"));
    assert_string_equal(ovnha_outage_explain(OVNHA_NO_OUTAGE, true), "");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_lost_path_is_named_while_the_role_stays),
        cmocka_unit_test_setup(an_unexplained_fault_moves_the_role_if_nothing_can_be_lost,
                               set_up),
        cmocka_unit_test_setup(the_clients_of_any_failing_port_keep_the_role, set_up),
        cmocka_unit_test_setup(a_fault_that_would_follow_the_role_does_not_move_it,
                               set_up),
        cmocka_unit_test_setup(an_unused_port_does_not_disturb_the_clients_of_another,
                               set_up),
        cmocka_unit_test_setup(a_promoted_node_waits_for_the_network, set_up),
        cmocka_unit_test_setup(a_tls_failure_on_any_port_keeps_the_role, set_up),
        cmocka_unit_test_setup(a_diagnosed_fault_does_not_wait_for_the_network, set_up),
    };

    return cmocka_run_group_tests_name("outage rule", tests, NULL, NULL);
}
