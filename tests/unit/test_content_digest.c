/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "libovnha/copies/content_digest.h"

static struct ovnha_digest active, replica;
static struct ovnha_digest_comparison comparison;

static int reset(void **state)
{
    (void)state;
    ovnha_digest_begin_window(&active);
    ovnha_digest_begin_window(&replica);
    memset(&active, 0, sizeof active);
    memset(&replica, 0, sizeof replica);
    memset(&comparison, 0, sizeof comparison);
    return 0;
}

/* JSON with single quotes; NULL for NULL. */
static json_t *parse(const char *text)
{
    char copy[256];

    if (!text) {
        return NULL;
    }
    snprintf(copy, sizeof copy, "%s", text);
    for (char *quote = strchr(copy, '\''); quote; quote = strchr(quote, '\'')) {
        *quote = '"';
    }
    json_t *json = json_loads(copy, 0, NULL);

    assert_non_null(json);
    return json;
}

static void update(struct ovnha_digest *digest, const char *uuid, const char *old,
                   const char *row)
{
    json_t *before = parse(old), *after = parse(row);

    ovnha_digest_update(digest, uuid, before, after);
    json_decref(before);
    json_decref(after);
}

static enum ovnha_digest_verdict barrier(bool detailed, bool whole_window)
{
    json_t *a = ovnha_digest_to_json(&active, detailed);
    json_t *b = ovnha_digest_to_json(&replica, detailed);

    ovnha_digest_compare(&comparison, json_string_value(a), json_string_value(b),
                         whole_window);
    ovnha_digest_begin_window(&active);
    ovnha_digest_begin_window(&replica);
    json_decref(a);
    json_decref(b);
    return comparison.verdict;
}

static void order_and_notation_do_not_matter(void **state)
{
    (void)state;
    update(&active, "a", NULL, "{'s':['set',[1,2]],'m':['map',[['k','v'],['l','w']]]}");
    update(&active, "b", NULL, "{'s':['uuid','x'],'_version':['uuid','1']}");
    update(&replica, "b", NULL, "{'s':['set',[['uuid','x']]],'_version':['uuid','2']}");
    update(&replica, "a", NULL, "{'m':['map',[['l','w'],['k','v']]],'s':['set',[2,1]]}");
    assert_int_equal(barrier(false, false), OVNHA_DIGEST_EQUAL);
}

static void updates_lead_to_the_digest_of_the_result(void **state)
{
    (void)state;
    update(&active, "a", NULL, "{'x':1,'y':'same'}");
    update(&active, "b", NULL, "{'x':2,'y':'gone'}");
    update(&active, "a", "{'x':1}", "{'x':3,'y':'same'}");
    update(&active, "b", "{'x':2,'y':'gone'}", NULL);
    update(&replica, "a", NULL, "{'x':3,'y':'same'}");
    assert_memory_equal(active.sum, replica.sum, sizeof active.sum);
    assert_int_equal(active.n_rows, 1);
}

static void every_kind_of_difference_is_found(void **state)
{
    static const char *const pairs[][2] = {
        {"{'x':true}", "{'x':false}"},
        {"{'x':1}", "{'x':2}"},
        {"{'x':1.5}", "{'x':1.25}"},
        {"{'x':''}", "{'x':['set',[]]}"},
        {"{'x':['uuid','1']}", "{'x':['uuid','2']}"},
        {"{'x':'a','y':'b'}", "{'x':'b','y':'a'}"},
        {"{'x':['set',['ab','c']]}", "{'x':['set',['a','bc']]}"},
        {"{'x':['map',[['k','v'],['l','w']]]}", "{'x':['map',[['k','w'],['l','v']]]}"},
        {"{'x':['map',[['k','v']]]}", "{'x':['map',[['v','k']]]}"},
        {"{'x':['set',[]]}", NULL},
    };

    for (size_t i = 0; i < sizeof pairs / sizeof pairs[0]; i++) {
        reset(state);
        update(&active, "a", NULL, pairs[i][0]);
        update(&replica, "a", NULL, pairs[i][1]);
        assert_int_equal(barrier(false, false), OVNHA_DIGEST_UNDECIDED);
        assert_int_equal(barrier(false, true), OVNHA_DIGEST_DIFFERENT);
    }
}

static void the_first_barrier_proves_no_difference(void **state)
{
    (void)state;
    update(&active, "a", NULL, "{'x':1}");
    ovnha_digest_begin_window(&active);
    assert_int_equal(barrier(true, false), OVNHA_DIGEST_UNDECIDED);
}

/* The replica's update with the barrier also has a transaction that came after it. */
static void a_merged_transaction_is_no_difference(void **state)
{
    (void)state;
    update(&replica, "a", NULL, "{'x':1}");
    assert_int_equal(barrier(true, true), OVNHA_DIGEST_UNDECIDED);
    update(&active, "a", NULL, "{'x':1}");
    update(&replica, "b", NULL, "{'x':1}");
    assert_int_equal(barrier(true, true), OVNHA_DIGEST_EQUAL);
}

static void a_row_that_changes_back_counts_as_changed(void **state)
{
    (void)state;
    update(&active, "a", NULL, "{'x':1}");
    update(&replica, "a", NULL, "{'x':2}");
    barrier(true, false);
    update(&active, "a", "{'_version':['uuid','1']}", "{'x':1,'_version':['uuid','3']}");
    assert_int_equal(barrier(true, true), OVNHA_DIGEST_UNDECIDED);
}

static void a_difference_is_found_beside_changing_rows(void **state)
{
    (void)state;
    update(&active, "a", NULL, "{'x':1}");
    barrier(true, false);
    update(&replica, "b", NULL, "{'x':1}");
    assert_int_equal(barrier(false, true), OVNHA_DIGEST_UNDECIDED);
    update(&replica, "c", NULL, "{'x':1}");
    assert_int_equal(barrier(true, true), OVNHA_DIGEST_DIFFERENT);
}

static void a_row_that_is_rewritten_on_both_is_equal(void **state)
{
    (void)state;
    update(&active, "a", NULL, "{'x':1}");
    update(&replica, "a", NULL, "{'x':2}");
    barrier(true, false);
    update(&active, "a", "{'x':1}", "{'x':2}");
    update(&active, "a", "{'x':2}", "{'x':3}");
    update(&replica, "a", "{'x':2}", "{'x':4}");
    assert_int_equal(barrier(true, true), OVNHA_DIGEST_EQUAL);
}

static void a_rewritten_row_that_the_replica_lacks_is_not_equal(void **state)
{
    (void)state;
    update(&active, "a", NULL, "{'x':1}");
    barrier(true, false);
    update(&active, "a", "{'x':1}", "{'x':2}");
    assert_int_equal(barrier(true, true), OVNHA_DIGEST_UNDECIDED);
}

static void malformed_digests_decide_nothing(void **state)
{
    (void)state;
    ovnha_digest_compare(&comparison, NULL, NULL, true);
    ovnha_digest_compare(&comparison, "", "", true);
    ovnha_digest_compare(&comparison, "abc", "abc", true);
    ovnha_digest_compare(&comparison, "00000000000000000000000000000000.", NULL, true);
    ovnha_digest_compare(&comparison, "00000000000000000000000000000000.", "0", true);
    assert_int_equal(comparison.verdict, OVNHA_DIGEST_UNDECIDED);
}

#define TEST(name) cmocka_unit_test_teardown(name, reset)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(order_and_notation_do_not_matter),
        TEST(updates_lead_to_the_digest_of_the_result),
        TEST(every_kind_of_difference_is_found),
        TEST(the_first_barrier_proves_no_difference),
        TEST(a_merged_transaction_is_no_difference),
        TEST(a_row_that_changes_back_counts_as_changed),
        TEST(a_difference_is_found_beside_changing_rows),
        TEST(a_row_that_is_rewritten_on_both_is_equal),
        TEST(a_rewritten_row_that_the_replica_lacks_is_not_equal),
        TEST(malformed_digests_decide_nothing),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
