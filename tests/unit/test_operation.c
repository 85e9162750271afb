/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "agent/base/memory.h"
#include "agent/host/operation/operation.h"
#include "tests/lib/mock.h"

#include "say.h"

static struct ovnha_operation operation;
static struct ovnha_invocation invocation;
static struct ovnha_facts found; /* on this host */
static unsigned parts;           /* that were executed */
static enum ovnha_result result;

/*
 * The neighbours.
 */

MOCK(void, ovnha_gather, const struct ovnha_context *context, enum ovnha_action action,
     const struct ovnha_helper_facts *helper, struct ovnha_facts *facts)
{
    (void)context;
    *facts = found;
    facts->action = action;
    facts->helper_runs = helper->runs ? OVNHA_YES : OVNHA_NO;
}

MOCK(enum ovnha_result, ovnha_execute_part, const struct ovnha_context *context,
     struct ovnha_facts *facts, const struct ovnha_plan *part,
     const struct ovnha_attempted *attempted, struct ovnha_err *err)
{
    (void)context;
    (void)facts;
    (void)part;
    (void)attempted;
    parts++;
    return result == OVNHA_OK ? OVNHA_OK : ovnha_fail(err, result, "it hangs");
}

MOCK(enum ovnha_result, ovnha_context_init, struct ovnha_context *context,
     const struct ovnha_invocation *from, struct ovnha_err *err)
{
    (void)err;
    memset(context, 0, sizeof *context);
    context->invocation = from;
    context->params.settings.guard = true;
    for (size_t i = 0; i < 2; i++) {
        context->params.settings.db[i].database = &ovnha_databases[i];
    }
    return OVNHA_OK;
}

MOCK(void, ovnha_context_init_leniently, struct ovnha_context *context,
     const struct ovnha_invocation *from)
{
    struct ovnha_err err;

    (void)!ovnha_context_init(context, from, &err);
}

enum ovnha_ocf ovnha_params_check_host(const struct ovnha_params *params,
                                       struct ovnha_err *err)
{
    (void)params;
    (void)err;
    return OVNHA_OCF_SUCCESS;
}

MOCK(void, ovnha_memory_load, const struct ovnha_context *context,
     struct ovnha_memory *memory)
{
    (void)context;
    memory->guarded = found.memory.guarded;
}

/* The test's context names no directories and no ports. */
void ovnha_readiness_check(const struct ovnha_context *context,
                           const struct ovnha_facts *facts, ovnha_msec deadline,
                           struct ovnha_readiness *readiness)
{
    (void)context;
    (void)facts;
    (void)deadline;
    (void)readiness;
}

/*
 * Fixtures.
 */

/* A guarded active, as a promotion has left it. */
static int set_up(void **state)
{
    (void)state;
    facts_text_init(&found);
    say(&found, "settings: guard=yes manage_northd=yes");
    say(&found, "server all: active clients-open replicas-open=ptcp:6643:10.77.0.1 "
                "rows-in-place");
    say(&found, "memory: active guarded promoted=node1 northd nb=ptcp:6643:10.77.0.1 "
                "sb=ptcp:6643:10.77.0.1");
    say(&found, "northd: active");
    parts = 0;
    result = OVNHA_OK;
    return 0;
}

static void calls(const char *action, bool helper_runs)
{
    invocation.action = action;
    assert_true(ovnha_operation_init(&operation, &invocation,
                                     ovnha_deadline_after(ovnha_now(), 20000)));
    operation.helper.runs = helper_runs;
}

/*
 * Tests.
 */

/* It starts ovn-northd again, and Pacemaker need not hear of that. */
static void a_monitor_without_northd_leaves_that_to_the_helper(void **state)
{
    (void)state;
    say(&found, "northd: absent");
    calls("monitor", true);
    ovnha_operation_go_on(&operation, &invocation);
    assert_true(operation.is_over && operation.begins_again);
    assert_int_equal(parts, 0);
    calls("monitor", true);
    operation.helper.has_recovered = true;
    ovnha_operation_go_on(&operation, &invocation);
    assert_false(operation.begins_again);
    assert_int_equal(operation.answer.code, OVNHA_OCF_DEGRADED_PROMOTED);
}

static void without_a_helper_it_says_so(void **state)
{
    (void)state;
    say(&found, "northd: absent");
    calls("monitor", false);
    ovnha_operation_run(&operation, &invocation);
    assert_int_equal(operation.answer.code, OVNHA_OCF_DEGRADED_PROMOTED);
}

static void what_has_died_is_left_to_the_helper(void **state)
{
    (void)state;
    say(&found, "server nb: absent");
    calls("demote", true);
    ovnha_operation_go_on(&operation, &invocation);
    assert_true(operation.is_over && operation.begins_again);
    assert_int_equal(parts, 0);
}

/* Up to the barrier; then the next worker goes on. */
static void it_stops_where_the_record_speaks(void **state)
{
    struct ovnha_plan part;

    (void)state;
    calls("demote", true);
    ovnha_operation_go_on(&operation, &invocation);
    assert_false(operation.is_over);
    assert_true(ovnha_operation_next(&operation, &part));
    assert_int_equal(part.step[0].kind, OVNHA_STEP_AWAIT_BARRIER);
    assert_int_equal(parts, 1);
    ovnha_operation_end_record(&operation, OVNHA_OK, NULL);
    ovnha_operation_go_on(&operation, &invocation);
    assert_true(ovnha_operation_next(&operation, &part));
    assert_int_equal(part.step[0].kind, OVNHA_STEP_RECORD_HANDOVER);
}

/* A promotion in short: hold, attempt, make writable, open, let clients in; and what is
 * done when it fails. */
static void plan_promotion(struct ovnha_plan *plan)
{
    ovnha_plan_init(plan);
    ovnha_plan_add(plan, OVNHA_STEP_FOLLOW, 0);
    ovnha_plan_add(plan, OVNHA_STEP_FOLLOW, 1);
    ovnha_plan_add(plan, OVNHA_STEP_RECORD_ATTEMPT, 0);
    ovnha_plan_add(plan, OVNHA_STEP_MAKE_WRITABLE, 0);
    ovnha_plan_add(plan, OVNHA_STEP_RECORD_OPEN, 0);
    ovnha_plan_add(plan, OVNHA_STEP_OPEN_CLIENTS, 0);
    ovnha_plan_add_failure(plan, OVNHA_STEP_CLOSE_CLIENTS, 0);
    ovnha_plan_add_failure(plan, OVNHA_STEP_CLOSE_REPLICAS, 0);
}

static void add_part(const struct ovnha_plan *part, char text[512])
{
    static const struct ovnha_settings settings;
    char step[OVNHA_STEP_TEXT_SIZE];

    for (size_t i = 0; i < part->n_steps; i++) {
        ovnha_step_format(&part->step[i], &settings, step);
        step[strcspn(step, " ")] = '\0';
        snprintf(text + strlen(text), 512 - strlen(text), "%s%s", i ? ", " : "", step);
    }
    snprintf(text + strlen(text), 512 - strlen(text), "%s; ",
             part->run_all ? ", whatever comes" : "");
}

/* Run all parts, of which those from the one that begins with `failing` on fail. */
static void assert_parts(const char *expected, int failing, bool run_all)
{
    struct ovnha_plan part;
    struct ovnha_err err;
    char text[512] = "";
    bool fails = false;

    memset(&operation, 0, sizeof operation);
    plan_promotion(&operation.plan);
    operation.plan.run_all = run_all;
    operation.is_planned = true;
    while (ovnha_operation_next(&operation, &part)) {
        add_part(&part, text);
        fails = fails || (int)part.step[0].kind == failing;
        ovnha_operation_fail(
            &operation,
            fails ? ovnha_fail(&err, OVNHA_ERR_REFUSED, "%s", text) : OVNHA_OK, &err);
    }
    assert_string_equal(text, expected);
    assert_int_equal(operation.parts.result != OVNHA_OK, fails);
    if (fails) { /* the first failure is the one to tell */
        assert_memory_equal(operation.parts.err.text, expected,
                            strlen(operation.parts.err.text));
        assert_null(strstr(operation.parts.err.text, "close"));
    }
}

static void what_is_recorded_is_a_part_by_itself(void **state)
{
    (void)state;
    assert_parts(
        "follow, follow; record-attempt; make-writable; record-open; open-clients; ", -1,
        false);
}

static void nothing_follows_a_failure_but_what_undoes_it(void **state)
{
    (void)state;
    assert_parts(
        "follow, follow; record-attempt; close-clients, close-replicas, whatever "
        "comes; ",
        OVNHA_STEP_RECORD_ATTEMPT, false);
    assert_parts(
        "follow, follow; record-attempt; make-writable; record-open; open-clients; "
        "close-clients, close-replicas, whatever comes; ",
        OVNHA_STEP_OPEN_CLIENTS, false);
}

static void a_plan_that_runs_all_goes_on(void **state)
{
    (void)state;
    assert_parts(
        "follow, follow, whatever comes; record-attempt, whatever comes; "
        "make-writable, whatever comes; record-open, whatever comes; open-clients, "
        "whatever comes; close-clients, close-replicas, whatever comes; ",
        OVNHA_STEP_MAKE_WRITABLE, true);
}

/* What may fail does, and clients are shut out all the same. */
static void without_a_helper_nothing_is_recorded(void **state)
{
    (void)state;
    calls("demote", false);
    ovnha_operation_run(&operation, &invocation);
    assert_int_equal(operation.answer.code, OVNHA_OCF_SUCCESS);
    assert_true(parts >= 3);
}

/* The helper starts another worker for that, with more time. */
static void what_has_failed_for_want_of_time_is_not_undone_without_any(void **state)
{
    (void)state;
    say(&found, "server all: backup");
    say(&found, "memory: backup guarded");
    say(&found, "judgement: may");
    calls("promote", true);
    operation.deadline = ovnha_now();
    result = OVNHA_ERR_TIMEOUT;
    ovnha_operation_go_on(&operation, &invocation);
    assert_false(operation.is_over);
    assert_int_equal(parts, 1);
    operation.deadline = ovnha_deadline_after(ovnha_now(), 20000);
    ovnha_operation_go_on(&operation, &invocation);
    assert_true(operation.is_over);
    assert_int_equal(parts, 2);
    assert_string_equal(operation.answer.reason, "it hangs");
}

static void only_a_promotion_is_news(void **state)
{
    (void)state;
    invocation.action = "notify";
    invocation.notify.type = OVNHA_NOTIFY_PRE;
    invocation.notify.operation = "promote";
    assert_false(ovnha_operation_init(&operation, &invocation, 0));
    invocation.notify.type = OVNHA_NOTIFY_POST;
    assert_true(ovnha_operation_init(&operation, &invocation, 0));
    assert_int_equal(operation.action, OVNHA_POST_PROMOTE);
    invocation.notify.operation = "demote";
    assert_false(ovnha_operation_init(&operation, &invocation, 0));
}

static void the_own_promotion_is_none(void **state)
{
    static char node[] = "node1", *promoted[] = {node};

    (void)state;
    invocation.action = "notify";
    invocation.notify.type = OVNHA_NOTIFY_POST;
    invocation.notify.operation = "promote";
    invocation.notify.promote = (struct ovnha_names){1, promoted};
    invocation.node = "node2";
    assert_true(ovnha_operation_init(&operation, &invocation, 0));
    invocation.node = "node1";
    assert_false(ovnha_operation_init(&operation, &invocation, 0));
}

#define TEST(NAME) cmocka_unit_test_setup(NAME, set_up)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_monitor_without_northd_leaves_that_to_the_helper),
        TEST(without_a_helper_it_says_so),
        TEST(what_has_died_is_left_to_the_helper),
        TEST(it_stops_where_the_record_speaks),
        TEST(what_is_recorded_is_a_part_by_itself),
        TEST(nothing_follows_a_failure_but_what_undoes_it),
        TEST(a_plan_that_runs_all_goes_on),
        TEST(without_a_helper_nothing_is_recorded),
        TEST(what_has_failed_for_want_of_time_is_not_undone_without_any),
        TEST(only_a_promotion_is_news),
        TEST(the_own_promotion_is_none),
    };

    return cmocka_run_group_tests_name("operation", tests, NULL, NULL);
}
