/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include <ovnha/text.h>

#include "agent/host/operation/execute.h"
#include "tests/lib/neighbours.h"

#include "say.h"

/* Of the rest tests/simulation tells: with its own clock nothing happens at the same time.
 */
static struct resident *r;

/*
 * The neighbours.
 */

MOCK(void, ovnha_resident_abort_job, struct resident *resident)
{
    note("abort job");
    resident->pacemaker->job.kind = RESIDENT_IDLE;
}

MOCK(enum ovnha_result, ovnha_execute, const struct ovnha_context *context,
     const struct ovnha_facts *facts, const struct ovnha_plan *plan,
     struct ovnha_err *err)
{
    assert_ptr_equal(context, &r->core->context);
    assert_ptr_equal(facts, &r->instance->facts);
    assert_true(plan->run_all);
    note("turn");
    (void)err;
    return OVNHA_OK;
}

/*
 * Fixtures.
 */

/* The active serves. */
static int set_up(void **state)
{
    *state = r = new_resident("");
    facts_text_init(&r->instance->facts);
    say(&r->instance->facts, "settings: guard=yes");
    say(&r->instance->facts, "server nb: active clients-open rows-in-place");
    say(&r->instance->facts, "server sb: active clients-open rows-in-place");
    say(&r->instance->facts, "memory: active promoted=node1 score=100");
    ovnha_text_copy(r->sync->record.active, sizeof r->sync->record.active,
                    r->instance->facts.self);
    return 0;
}

static void what_it_knew_of_quorum_and_a_restart_in_place_end(void **state)
{
    (void)state;
    ovnha_resident_lose_corosync(r);
    assert_true(r->membership->without_corosync);
    assert_int_equal(r->membership->quorate, OVNHA_UNKNOWN);
    assert_string_equal(story, "abort job; wake");
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, free_resident)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(what_it_knew_of_quorum_and_a_restart_in_place_end),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
