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

#include "agent/cluster/placement.h"
#include "libovnha/protocol/promotion.h"

/* Generation g1 of a; b and c are in sync, and all three are members.  Node b judges. */
static struct ovnha_promotion_facts facts;
static struct ovnha_candidacy_verdict verdict;
static struct ovnha_repl_state record, kept[8];

static void report(const char *node, const char *id)
{
    const size_t i = facts.n_reports++;

    ovnha_text_copy(facts.report[i].node, OVNHA_NODE_SIZE, node);
    kept[i] = record;
    facts.report[i].record = &kept[i];
    facts.report[i].id = id;
}

static int set_up(void **state)
{
    (void)state;
    memset(&facts, 0, sizeof facts);
    memset(&record, 0, sizeof record);
    ovnha_repl_attempt(&record, "a", "g1");
    ovnha_repl_open(&record);
    ovnha_repl_join(&record, "b", "t1");
    ovnha_repl_join(&record, "c", "t2");
    ovnha_voters_put(&record.voters, "a", "id-a");
    ovnha_voters_put(&record.voters, "b", "id-b");
    ovnha_voters_put(&record.voters, "c", "id-c");
    ovnha_text_copy(facts.self, OVNHA_NODE_SIZE, "b");
    facts.quorate = OVNHA_YES;
    facts.marks_known = true;
    facts.n_dbs = 1;
    ovnha_text_copy(facts.marks[0].generation, OVNHA_UUID_SIZE, "g1");
    ovnha_text_copy(facts.marks[0].attachment, OVNHA_UUID_SIZE, "t1");
    return 0;
}

static void expect(enum ovnha_candidacy candidacy, const char *reason)
{
    ovnha_promotion_decide(&facts, &verdict);
    if (verdict.candidacy != candidacy || !strstr(verdict.reason, reason)) {
        fail_msg("%s: '%s', not '%s'", ovnha_candidacy_to_str(verdict.candidacy),
                 verdict.reason, reason);
    }
}

static void more_than_half_are_enough(void **state)
{
    (void)state;
    report("b", "id-b");
    report("c", "id-c");
    expect(OVNHA_MAY, "is in sync");
}

/* Node b has rebooted, and so has a.  Node c is online. */
static void reboot_beside_c(void)
{
    report("b", "id-b");
    report("a", "id-a");
    facts.online = record.voters;
}

static void a_node_that_lost_power_waits_for_one_that_did_not(void **state)
{
    (void)state;
    reboot_beside_c();
    report("c", "id-c");
    expect(OVNHA_MAY, "is in sync");
    facts.report[2].unbroken = facts.reports_overdue = true;
    expect(OVNHA_MUST_WAIT,
           "is waiting for c, which may have writes that this node lost");
    assert_int_equal(verdict.n_awaited, 1);
    facts.report[2].ineligible = true;
    expect(OVNHA_MAY, "is in sync");
}

static void a_node_that_lost_power_waits_for_a_missing_report(void **state)
{
    (void)state;
    reboot_beside_c();
    expect(OVNHA_MUST_WAIT,
           "is waiting for c, which may have writes that this node lost");
    facts.reports_overdue = true;
    expect(OVNHA_MAY, "is in sync");
    facts.reports_overdue = false;
    ovnha_voters_remove(&facts.online, "c");
    expect(OVNHA_MAY, "is in sync");
}

static void a_torn_file_ranks_between_an_intact_one_and_a_power_loss(void **state)
{
    (void)state;
    reboot_beside_c();
    report("c", "id-c");
    facts.report[2].kept_power = true;
    expect(OVNHA_MUST_WAIT, "is waiting for c");
    facts.report[0].kept_power = true;
    expect(OVNHA_MAY, "is in sync");
    facts.report[2].unbroken = true;
    expect(OVNHA_MUST_WAIT, "is waiting for c");
}

static void a_node_that_lost_no_write_does_not_wait(void **state)
{
    (void)state;
    reboot_beside_c();
    facts.complete = true;
    expect(OVNHA_MAY, "is in sync");
    facts.complete = false;
    facts.report[0].unbroken = true;
    expect(OVNHA_MAY, "is in sync");
}

static void a_node_without_the_final_barrier_waits(void **state)
{
    (void)state;
    reboot_beside_c();
    report("c", "id-c");
    ovnha_text_copy(facts.report[2].final_barrier, OVNHA_UUID_SIZE, "end");
    facts.report[0].unbroken = facts.report[2].ineligible = true;
    expect(OVNHA_MUST_WAIT, "is waiting for c, which stopped with writes");
    ovnha_text_copy(facts.marks[0].barrier, OVNHA_UUID_SIZE, "end");
    ovnha_text_copy(facts.report[0].final_barrier, OVNHA_UUID_SIZE, "end");
    facts.report[0].unbroken = false;
    expect(OVNHA_MAY, "is in sync");
    assert_true(verdict.preferred); /* to a, the last active node */
}

static void a_lagging_node_is_not_awaited_after_a_power_loss(void **state)
{
    (void)state;
    ovnha_repl_lag(&record, "c");
    reboot_beside_c();
    expect(OVNHA_MAY, "is in sync");
}

/* However many nodes corosync.conf has, and whatever it says of quorum. */
static void fewer_than_half_are_not(void **state)
{
    (void)state;
    report("b", "id-b");
    facts.standing = OVNHA_STANDING_CURRENT;
    ovnha_voters_put(&facts.off, "a", "id-a");
    expect(OVNHA_MUST_WAIT, "is waiting for voters: 1 of 3 is reachable and 2 are "
                            "required; missing: a (offline), c");
    assert_int_equal(verdict.n_awaited, 2);
}

static void who_was_alone_needs_nobody(void **state)
{
    (void)state;
    ovnha_repl_leave(&record, "a");
    ovnha_repl_leave(&record, "c");
    ovnha_repl_settle(&record);
    report("b", "id-b");
    expect(OVNHA_MAY, "is in sync");
}

/* It was a member before, and may have been promoted by those. */
static void a_change_is_heard_by_both(void **state)
{
    (void)state;
    ovnha_repl_dismiss(&record, "a");
    record.leaving.n = 0;
    ovnha_repl_leave(&record, "c");
    report("b", "id-b");
    expect(OVNHA_MUST_WAIT, "is waiting for");
}

static void another_disk_is_not_the_member(void **state)
{
    (void)state;
    report("b", "id-b");
    report("c", "id-of-another-disk");
    expect(OVNHA_MUST_WAIT, "is waiting for");
    expect(OVNHA_MUST_WAIT, "; c has a new voter ID");
}

static void a_node_does_not_wait_for_itself(void **state)
{
    (void)state;
    report("a", "new-a");
    report("b", "new-b");
    report("c", "new-c");
    assert_int_equal(ovnha_promotion_decide(&facts, &verdict), OVNHA_REASON_AWAITS_NODES);
    assert_string_equal(
        verdict.reason,
        "is waiting for a, c, which may have newer data; a, b, c have new voter IDs (new disk, missing mount or lost file)");
}

static void long_names_do_not_cut_a_reason_off(void **state)
{
    char name[OVNHA_NODE_SIZE];

    (void)state;
    for (int i = 0; i < 5; i++) {
        snprintf(name, sizeof name, "controller-%d.control-plane.region-one.example.org",
                 i);
        ovnha_repl_join(&record, name, "t");
        ovnha_voters_put(&record.voters, name, name);
    }
    report("b", "id-b");
    expect(OVNHA_MUST_WAIT, ".example.org and 2 more");
    for (size_t i = 0; i < record.voters.n; i++) {
        if (strcmp(record.voters.voter[i].node, "b") != 0) {
            report(record.voters.voter[i].node, "new");
        }
    }
    expect(OVNHA_MUST_WAIT, " more, which may have newer data; ");
    expect(OVNHA_MUST_WAIT,
           " more have new voter IDs (new disk, missing mount or lost file)");
}

static void a_node_without_its_volume_is_unverified(void **state)
{
    (void)state;
    report("b", "id-b");
    assert_false(ovnha_promotion_is_unverified(&facts));
    facts.report[0].id = "new";
    assert_true(ovnha_promotion_is_unverified(&facts));
    facts.report[0].id = "id-b";
    facts.marks[0] = (struct ovnha_copy_marks){0};
    assert_true(ovnha_promotion_is_unverified(&facts));
}

/* Two nodes have made records with the same number.  The votes for one do not count for
 * the other. */
static void records_that_contradict_each_other_promote_nobody(void **state)
{
    struct ovnha_repl_state newest;

    (void)state;
    report("b", "id-b");
    ovnha_voters_put(&record.voters, "d", "id-d");
    report("c", "id-c");
    report("a", "id-a");
    assert_false(ovnha_promotion_newest(&facts, &newest));
    expect(OVNHA_MAY_NOT, "detected a split brain (conflicting voter sets)");
}

static void a_renamed_host_is(void **state)
{
    struct ovnha_repl_state newest;

    (void)state;
    ovnha_text_copy(facts.self, OVNHA_NODE_SIZE, "B");
    report("B", "id-b");
    report("C", "id-c");
    expect(OVNHA_MAY, "is in sync");
    assert_true(ovnha_promotion_newest(&facts, &newest));
    assert_non_null(ovnha_members_find(&newest.in_sync, "C"));
    assert_null(ovnha_members_find(&newest.in_sync, "c"));
}

/* Whoever takes part is a member, if each knows what that is. */
static void the_first_record_names_its_members(void **state)
{
    struct ovnha_repl_state first = {.revision = 0};

    (void)state;
    memset(&record, 0, sizeof record);
    report("a", "id-a");
    report("b", "id-b");
    ovnha_promotion_first_voters(&facts, &first);
    assert_int_equal(first.voters.n, 2);
}

/*
 * Where copies run, by Pacemaker.
 */

static void read_placement(const char *name, struct ovnha_placement *placement)
{
    const char *source = getenv("OVNHA_SRCDIR");
    static char text[65536];
    char path[512];
    FILE *file;

    snprintf(path, sizeof path, "%s/tests/data/placement/%s.xml", source ? source : ".",
             name);
    file = fopen(path, "r");
    assert_non_null(file);
    text[fread(text, 1, sizeof text - 1, file)] = '\0';
    fclose(file);
    assert_true(ovnha_placement_read(text, "ovndb", placement));
}

static void a_witness_never_has_a_copy(void **state)
{
    struct ovnha_placement placement;

    (void)state;
    read_placement("witness", &placement);
    assert_true(ovnha_placement_never(&placement, "node3"));
    assert_false(ovnha_placement_never(&placement, "node1"));
    assert_int_equal(placement.copies, 3);
    assert_false(ovnha_placement_read("<x/>", "ovndb", &placement));
    assert_false(ovnha_placement_never(&placement, "node3"));
}

static void a_rule_may_bar_a_copy_from_the_role(void **state)
{
    struct ovnha_placement placement;

    (void)state;
    read_placement("barred", &placement);
    assert_true(ovnha_placement_barred(&placement, "node2"));
    assert_false(ovnha_placement_barred(&placement, "node1"));
    assert_false(ovnha_placement_never(&placement, "node2"));
}

#define TEST(NAME) cmocka_unit_test_setup(NAME, set_up)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(more_than_half_are_enough),
        TEST(a_node_that_lost_power_waits_for_one_that_did_not),
        TEST(a_node_that_lost_power_waits_for_a_missing_report),
        TEST(a_torn_file_ranks_between_an_intact_one_and_a_power_loss),
        TEST(a_node_that_lost_no_write_does_not_wait),
        TEST(a_lagging_node_is_not_awaited_after_a_power_loss),
        TEST(a_node_without_the_final_barrier_waits),
        TEST(fewer_than_half_are_not),
        TEST(who_was_alone_needs_nobody),
        TEST(a_change_is_heard_by_both),
        TEST(another_disk_is_not_the_member),
        TEST(a_node_does_not_wait_for_itself),
        TEST(long_names_do_not_cut_a_reason_off),
        TEST(a_node_without_its_volume_is_unverified),
        TEST(a_renamed_host_is),
        TEST(records_that_contradict_each_other_promote_nobody),
        TEST(a_renamed_host_is),
        TEST(the_first_record_names_its_members),
        TEST(a_witness_never_has_a_copy),
        TEST(a_rule_may_bar_a_copy_from_the_role),
    };

    return cmocka_run_group_tests_name("promotion", tests, NULL, NULL);
}
