/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include <ovnha/text.h>

#include "libovnha/protocol/announcement.h"
#include "libovnha/protocol/duty.h"

/* Node a serves generation g1; b and c follow it, and all three are members. */
static struct ovnha_duty_facts facts;
static struct ovnha_partner partner[4];

static struct ovnha_partner *add(const char *node)
{
    struct ovnha_partner *one = &partner[facts.n_partners];

    memset(one, 0, sizeof *one);
    facts.partner[facts.n_partners++] = one;
    ovnha_text_copy(one->node, sizeof one->node, node);
    snprintf(one->id, sizeof one->id, "id-%s", node);
    one->present = true;
    return one;
}

static void all_keep_it(void)
{
    for (size_t i = 0; i < facts.n_partners; i++) {
        if (partner[i].present) {
            partner[i].kept = facts.record;
        }
    }
}

static void follow(struct ovnha_partner *one)
{
    snprintf(one->attachment, sizeof one->attachment, "t-%.8s", one->node);
    ovnha_text_copy(one->token, OVNHA_UUID_SIZE, one->attachment);
    ovnha_text_copy(one->confirmed, OVNHA_UUID_SIZE, one->attachment);
}

static int set_up(void **state)
{
    static const char *const nodes[] = {"b", "c"};

    (void)state;
    memset(&facts, 0, sizeof facts);
    ovnha_text_copy(facts.self, sizeof facts.self, "a");
    ovnha_text_copy(facts.id, sizeof facts.id, "id-a");
    facts.serving = true;
    facts.quorate = OVNHA_YES;
    ovnha_voters_put(&facts.configured, "a", "id-a");
    ovnha_voters_put(&facts.record.voters, "a", "id-a");
    ovnha_repl_attempt(&facts.record, "a", "g1");
    ovnha_repl_open(&facts.record);
    for (size_t i = 0; i < 2; i++) {
        struct ovnha_partner *one = add(nodes[i]);

        follow(one);
        ovnha_voters_put(&facts.configured, one->node, one->id);
        ovnha_voters_put(&facts.record.voters, one->node, one->id);
        ovnha_repl_join(&facts.record, one->node, one->attachment);
    }
    facts.candidates = facts.configured;
    all_keep_it();
    return 0;
}

/* Until nothing is left to do; who is present keeps each record.  Says what was done. */
static const char *go_on(void)
{
    static char story[512];
    struct ovnha_repl_state fresh;

    story[0] = '\0';
    for (unsigned i = 0; i < 16; i++) {
        const struct ovnha_duty next = ovnha_next_duty(&facts);
        const size_t used = strlen(story);

        if (!ovnha_duty_fulfil(&facts, &next, &fresh)) {
            return story;
        }
        snprintf(story + used, sizeof story - used, "%s%s%s%s", used ? ", " : "",
                 ovnha_duty_to_str(next.kind), next.node[0] ? " " : "", next.node);
        facts.record = fresh;
        all_keep_it();
    }
    return story;
}

static const char *members(void)
{
    static char text[128];
    const char *const nodes[] = {"a", "b", "c", "d", "B"};

    memset(text, 0, sizeof text);
    for (size_t i = 0; i < sizeof nodes / sizeof nodes[0]; i++) {
        if (ovnha_voters_find(&facts.record.voters, nodes[i])) {
            text[strlen(text)] = nodes[i][0];
        }
    }
    return text;
}

static void lose(struct ovnha_partner *one)
{
    one->present = one->blank = false;
    one->attachment[0] = one->confirmed[0] = '\0';
}

static void go_in_order(struct ovnha_partner *one)
{
    one->attachment[0] = one->confirmed[0] = '\0'; /* its servers are stopped */
    one->leaves = true;
}

static void nothing_is_left_to_do(void **state)
{
    (void)state;
    assert_string_equal(go_on(), "");
    assert_true(ovnha_repl_is_committed(&facts));
}

static void who_comes_keeps_the_record_first(void **state)
{
    struct ovnha_partner *d = add("d");

    (void)state;
    follow(d);
    all_keep_it();
    assert_string_equal(go_on(), "admit d, join d, settle");
    assert_string_equal(members(), "abcd");
    assert_true(ovnha_members_find(&facts.record.in_sync, "d"));
}

/* It could not remember that it joined. */
static void who_has_no_record_is_not_admitted(void **state)
{
    struct ovnha_partner *d = add("d");

    (void)state;
    follow(d);
    assert_int_equal(ovnha_next_duty(&facts).kind, OVNHA_DUTY_NOTHING);
    d->kept = facts.record;
    assert_int_equal(ovnha_next_duty(&facts).kind, OVNHA_DUTY_ADMIT);
}

/* Two in standby: the last one's server may die, and start again. */
static void who_goes_in_order_is_no_member(void **state)
{
    (void)state;
    go_in_order(&partner[0]);
    assert_string_equal(go_on(), "dismiss b, settle");
    lose(&partner[0]);
    go_in_order(&partner[1]);
    assert_string_equal(go_on(), "dismiss c, settle");
    lose(&partner[1]);
    assert_string_equal(members(), "a");
    ovnha_repl_attempt(&facts.record, "a", "g2");
    assert_true(ovnha_repl_is_committed(&facts));
}

static void who_is_back_is_a_member_again(void **state)
{
    (void)state;
    go_in_order(&partner[0]);
    go_on();
    partner[0].leaves = false;
    follow(&partner[0]);
    assert_string_equal(go_on(), "admit b, join b, settle");
}

static void who_is_lost_stays_a_member(void **state)
{
    (void)state;
    lose(&partner[0]);
    partner[0].evidence = OVNHA_EVIDENCE_FENCED;
    assert_string_equal(go_on(), "leave b, settle");
    assert_string_equal(members(), "abc");
}

/* It would never be admitted in the place of that voter. */
static void a_voter_is_dismissed_if_its_host_has_another_history(void **state)
{
    (void)state;
    ovnha_text_copy(partner[0].id, sizeof partner[0].id, "foreign");
    partner[0].blank = true;
    partner[0].attachment[0] = '\0';
    assert_string_equal(go_on(), "dismiss b, settle");
    assert_string_equal(members(), "ac");
}

/* Its dismissal could not settle without the lost node, and would block its return. */
static void a_restart_beside_a_lost_node_keeps_the_member(void **state)
{
    (void)state;
    lose(&partner[0]);
    partner[0].evidence = OVNHA_EVIDENCE_ASSUMED;
    assert_string_equal(go_on(), "leave b, settle");
    go_in_order(&partner[1]);
    assert_string_equal(go_on(), "leave c, settle");
    partner[1].leaves = false;
    follow(&partner[1]);
    assert_string_equal(go_on(), "join c");
    assert_string_equal(members(), "abc");
}

static void who_was_removed_is_none(void **state)
{
    (void)state;
    lose(&partner[0]);
    go_on();
    partner[0].removed = true;
    assert_string_equal(go_on(), "dismiss b, settle");
    assert_string_equal(members(), "ac");
}

/* No list strikes anybody out: those who are left have to be more than those who go. */
static void two_of_three_are_not_removed(void **state)
{
    (void)state;
    lose(&partner[0]);
    lose(&partner[1]);
    partner[0].removed = partner[1].removed = true;
    partner[0].evidence = partner[1].evidence = OVNHA_EVIDENCE_FENCED;
    assert_string_equal(go_on(), "dismiss b, leave c");
    assert_false(ovnha_repl_is_committed(&facts));
}

/* Either side of a cut would be alone. */
static void fewer_than_half_are_abandoned(void **state)
{
    char why[OVNHA_ERR_SIZE];

    (void)state;
    assert_false(ovnha_repl_is_abandoned(&facts, why));
    lose(&partner[0]);
    go_on();
    assert_false(ovnha_repl_is_abandoned(&facts, why));
    lose(&partner[1]);
    assert_string_equal(go_on(), "leave c");
    assert_true(ovnha_repl_is_abandoned(&facts, why));
    assert_string_equal(
        why, "only 1 of 3 voters stores the replication state; 2 are required");
}

/* Pacemaker starts no instance while a promotion is pending. */
static void a_promotion_does_not_await_voters_that_are_off(void **state)
{
    (void)state;
    ovnha_repl_attempt(&facts.record, "a", "g2");
    lose(&partner[0]);
    lose(&partner[1]);
    partner[0].evidence = OVNHA_EVIDENCE_FENCED;
    assert_false(ovnha_repl_lacks_voters(&facts));
    partner[1].evidence = OVNHA_EVIDENCE_FENCED;
    assert_true(ovnha_repl_lacks_voters(&facts));
}

/* Two sites of two, or two nodes: the others have to be off. */
static void half_is_enough_when_the_others_are_off(void **state)
{
    char why[OVNHA_ERR_SIZE];

    (void)state;
    ovnha_voters_remove(&facts.record.voters, "c");
    ovnha_repl_leave(&facts.record, "c");
    ovnha_repl_settle(&facts.record);
    facts.n_partners = 1;
    all_keep_it();
    lose(&partner[0]);
    assert_string_equal(go_on(), ""); /* it may be serving, too */
    ovnha_repl_attempt(&facts.record, "a", "g2");
    assert_false(ovnha_repl_is_committed(&facts));
    assert_false(ovnha_repl_is_abandoned(&facts, why));
    partner[0].evidence = OVNHA_EVIDENCE_ASSUMED;
    assert_true(ovnha_repl_is_committed(&facts));
    assert_string_equal(go_on(), "leave b"); /* not for good: fencing is switched off */
    partner[0].evidence = OVNHA_EVIDENCE_FENCED;
    assert_string_equal(go_on(), "settle");
}

static void a_new_disk_is_a_new_member(void **state)
{
    (void)state;
    lose(&partner[0]);
    go_on();
    memset(&partner[0].kept, 0, sizeof partner[0].kept);
    ovnha_text_copy(partner[0].id, OVNHA_UUID_SIZE, "id-of-another-disk");
    partner[0].present = true;
    follow(&partner[0]);
    all_keep_it();
    assert_string_equal(go_on(), "admit b, join b, settle");
    assert_string_equal(members(), "abc");
    assert_string_equal(ovnha_voters_find(&facts.record.voters, "b")->id,
                        "id-of-another-disk");
}

static void a_renamed_host_is_the_same_member(void **state)
{
    (void)state;
    lose(&partner[0]);
    go_on();
    ovnha_text_copy(partner[0].node, OVNHA_NODE_SIZE, "B");
    partner[0].present = true;
    follow(&partner[0]);
    all_keep_it();
    assert_string_equal(go_on(), "join B");
    assert_string_equal(members(), "acB");
}

static void members_are_named_once_all_have_reported(void **state)
{
    (void)state;
    facts.record.voters.n = 0;
    all_keep_it();
    ovnha_voters_put(&facts.candidates, "d", "");
    assert_string_equal(go_on(), "");
    ovnha_voters_remove(&facts.candidates, "d");
    assert_string_equal(go_on(), "name-members");
    assert_string_equal(members(), "abc");
}

/* A witness was a member by format 1: it counts once more. */
static void a_witness_is_no_member(void **state)
{
    (void)state;
    facts.record.voters.n = 0;
    ovnha_voters_put(&facts.configured, "w", "");
    all_keep_it();
    assert_string_equal(go_on(), "name-members, settle");
    assert_string_equal(members(), "abc");
}

/* An attempt, made from a record that had not heard of c's dismissal, needs both. */
static void two_records_in_one_place_need_what_both_need(void **state)
{
    struct ovnha_repl_state attempt = facts.record, newest = facts.record;

    (void)state;
    ovnha_repl_attempt(&attempt, "b", "g2");
    ovnha_repl_dismiss(&newest, "c");
    assert_int_equal(ovnha_repl_compare(&attempt, &newest), 0);
    assert_true(ovnha_repl_merge(&attempt, &newest));
    assert_int_equal(attempt.voters.n, 2);
    assert_int_equal(attempt.before.n, 3);
    assert_string_equal(attempt.attempt_node, "b");
    assert_null(ovnha_members_find(&attempt.in_sync, "c"));
}

static void a_record_is_read_as_it_was_written(void **state)
{
    struct ovnha_repl_state read;
    struct ovnha_repl_state as_before;
    char *text;

    (void)state;
    ovnha_repl_dismiss(&facts.record, "c");
    text = ovnha_repl_format(&facts.record);
    assert_int_equal(ovnha_repl_parse(text, &read, NULL), OVNHA_OK);
    assert_true(ovnha_repl_same(&read, &facts.record));
    assert_int_equal(ovnha_repl_parse_brief(text, &as_before, NULL), OVNHA_OK);
    facts.record.voters.n = facts.record.before.n = 0;
    assert_true(ovnha_repl_same(&as_before, &facts.record));
    free(text);
    text = ovnha_repl_format(&facts.record);
    assert_non_null(strstr(text, "\"format\":1"));
    assert_null(strstr(text, "members"));
    free(text);
}

static void a_receipt_of_a_present_voter_is_a_vote(void **)
{
    ovnha_repl_leave(&facts.record, "c");
    assert_false(ovnha_repl_is_committed(&facts));
    facts.has_receipt[0] = true;
    assert_true(ovnha_repl_is_committed(&facts));
    partner[0].present = false;
    assert_false(ovnha_repl_is_committed(&facts));
}

static void attempts_of_a_removed_node_do_not_replace_its_removal(void **)
{
    struct ovnha_repl_state unaware = facts.record;

    ovnha_repl_leave(&facts.record, "c");
    for (int i = 1; i < OVNHA_REMOVAL_STRIDE; i++) {
        ovnha_repl_attempt(&unaware, "c", "g2");
        assert_false(ovnha_repl_supersedes(&unaware, &facts.record, false));
    }
}

static void only_a_voter_of_the_generation_heeds_an_announcement(void **)
{
    struct ovnha_repl_state other = facts.record;

    assert_true(ovnha_heeds_announcement(&other, &facts.record, "b", "id-b"));
    assert_false(ovnha_heeds_announcement(&other, &facts.record, "b", "id-new"));
    ovnha_repl_attempt(&other, "a", "g2");
    assert_false(ovnha_heeds_announcement(&other, &facts.record, "b", "id-b"));
    ovnha_repl_open(&other);
    assert_false(ovnha_heeds_announcement(&other, &facts.record, "b", "id-b"));

    other = facts.record;
    other.before = other.voters;
    assert_false(ovnha_may_announce(&other));
    ovnha_repl_dismiss(&other, "c");
    ovnha_repl_settle(&other);
    assert_false(ovnha_may_announce(&other));
}

#define TEST(NAME) cmocka_unit_test_setup(NAME, set_up)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(nothing_is_left_to_do),
        TEST(a_voter_is_dismissed_if_its_host_has_another_history),
        TEST(who_comes_keeps_the_record_first),
        TEST(who_has_no_record_is_not_admitted),
        TEST(who_goes_in_order_is_no_member),
        TEST(who_is_back_is_a_member_again),
        TEST(who_is_lost_stays_a_member),
        TEST(a_restart_beside_a_lost_node_keeps_the_member),
        TEST(who_was_removed_is_none),
        TEST(two_of_three_are_not_removed),
        TEST(fewer_than_half_are_abandoned),
        TEST(a_promotion_does_not_await_voters_that_are_off),
        TEST(half_is_enough_when_the_others_are_off),
        TEST(a_new_disk_is_a_new_member),
        TEST(a_renamed_host_is_the_same_member),
        TEST(members_are_named_once_all_have_reported),
        TEST(a_witness_is_no_member),
        TEST(a_receipt_of_a_present_voter_is_a_vote),
        TEST(attempts_of_a_removed_node_do_not_replace_its_removal),
        TEST(only_a_voter_of_the_generation_heeds_an_announcement),
        TEST(two_records_in_one_place_need_what_both_need),
        TEST(a_record_is_read_as_it_was_written),
    };

    return cmocka_run_group_tests_name("members", tests, NULL, NULL);
}
