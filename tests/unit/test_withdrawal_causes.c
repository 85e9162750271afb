/* SPDX-License-Identifier: Apache-2.0 */
/* The causes of a withdrawal, their file, and the condition that a verdict names. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include <ovnha/text.h>

#include "libovnha/protocol/outdated.h"
#include "libovnha/protocol/promotion.h"

#define TOKEN "ff4c955f-39df-4cb8-a30a-626d762484c7"
#define OTHER "0b1d2e3f-39df-4cb8-a30a-626d762484c7"

#define COPY(to, text) ovnha_text_copy(to, sizeof(to), text)
#define EACH_CAUSE(cause)                                                                \
    for (enum ovnha_withdrawal_cause cause = OVNHA_WITHDRAWN_UNKNOWN;                    \
         (cause) < OVNHA_N_WITHDRAWAL_CAUSES; (cause)++)

/* Generation g1 of a, with b and c in sync.  Node b judges, and c has reported. */
static struct ovnha_promotion_facts facts;
static struct ovnha_repl_state record;
static struct ovnha_candidacy_verdict verdict;
static struct ovnha_promotion_grounds grounds;

static int set_up(void **state)
{
    (void)state;
    memset(&record, 0, sizeof record);
    ovnha_repl_attempt(&record, "a", "g1");
    ovnha_repl_open(&record);
    ovnha_repl_join(&record, "b", TOKEN);
    ovnha_repl_join(&record, "c", OTHER);
    ovnha_voters_put(&record.voters, "a", "id-a");
    ovnha_voters_put(&record.voters, "b", "id-b");
    ovnha_voters_put(&record.voters, "c", "id-c");
    facts = (struct ovnha_promotion_facts){
        .self = "b",
        .quorate = OVNHA_YES,
        .standing = OVNHA_STANDING_CURRENT,
        .n_reports = 2,
        .report = {{"b", "id-b", &record, .unbroken = true},
                   {"c", "id-c", &record, .unbroken = true}},
        .marks_known = true,
        .n_dbs = 1,
        .marks = {{.generation = "g1", .attachment = TOKEN}}};
    return 0;
}

static void expect(const char *condition)
{
    grounds = ovnha_promotion_judge(&facts, &verdict);
    assert_string_equal(ovnha_promotion_condition_name(grounds.condition), condition);
    assert_int_equal(verdict.candidacy == OVNHA_MAY, !condition[0]);
}

static void withdraw(const char *entry, enum ovnha_withdrawal_cause cause)
{
    COPY(facts.withdrawn, entry);
    facts.withdrawal_cause = cause;
}

/*
 * Causes.
 */

static void each_cause_has_its_own_name_and_sentence(void **state)
{
    (void)state;
    EACH_CAUSE(cause)
    {
        for (enum ovnha_withdrawal_cause other = 0; other < cause; other++) {
            assert_string_not_equal(ovnha_withdrawal_name(cause),
                                    ovnha_withdrawal_name(other));
            assert_string_not_equal(ovnha_withdrawal_explain(cause),
                                    ovnha_withdrawal_explain(other));
        }
    }
}

static void each_cause_reaches_the_verdict_and_the_standing(void **state)
{
    char reason[OVNHA_REASON_SIZE];

    (void)state;
    EACH_CAUSE(cause)
    {
        withdraw(TOKEN, cause);
        expect("not-withdrawn");
        snprintf(reason, sizeof reason, "may lack writes that a acknowledged: %s",
                 ovnha_withdrawal_explain(cause));
        assert_string_equal(verdict.reason, reason);
        assert_int_equal(grounds.code, OVNHA_REASON_MAY_LACK_WRITES);
        assert_int_equal(grounds.withdrawal, cause);
        assert_int_equal(grounds.standing, OVNHA_STANDING_BEHIND);
    }
}

#define WRITTEN_AT_MS 1000000
#define LIMIT_MS      5000

/* Of two voters, b has had no daemon, and a has returned with later writes. */
static int set_up_outdated(void **state)
{
    set_up(state);
    ovnha_voters_remove(&record.voters, "c");
    facts.standing = OVNHA_STANDING_INTACT;
    facts.report[0].written_at_ms = WRITTEN_AT_MS;
    facts.report[1] = (struct ovnha_node_report){
        "a", "id-a", &record, .written_at_ms = WRITTEN_AT_MS + LIMIT_MS + 1,
        .has_same_clock = true};
    assert_true(
        ovnha_replica_is_outdated(&facts, facts.report[0].written_at_ms, LIMIT_MS));
    return 0;
}

static void assert_is_not_outdated(void **state)
{
    assert_false(
        ovnha_replica_is_outdated(&facts, facts.report[0].written_at_ms, LIMIT_MS));
    set_up_outdated(state);
}

static void only_an_unwatched_last_replica_is_outdated(void **state)
{
    set_up_outdated(state);
    facts.report[1].written_at_ms--;
    assert_is_not_outdated(state);
    facts.report[0].written_at_ms = 0;
    assert_is_not_outdated(state);
    facts.report[1].has_same_clock = false;
    assert_is_not_outdated(state);
    facts.report[1].serves = true;
    assert_is_not_outdated(state);
    facts.n_reports = 1;
    assert_is_not_outdated(state);
    facts.is_synchronous = true;
    assert_is_not_outdated(state);
    facts.standing = OVNHA_STANDING_CURRENT;
    assert_is_not_outdated(state);
    ovnha_repl_attempt(&record, "a", "g2");
    assert_is_not_outdated(state);
    ovnha_repl_lag(&record, "b");
    assert_is_not_outdated(state);
    ovnha_voters_put(&record.voters, "c", "id-c");
    assert_is_not_outdated(state);
}

static void a_withdrawal_ends_with_its_entry(void **state)
{
    (void)state;
    withdraw(OTHER, OVNHA_WITHDRAWN_LATE);
    expect("");
    assert_int_equal(grounds.withdrawal, OVNHA_NOT_WITHDRAWN);
    assert_int_equal(grounds.standing, OVNHA_STANDING_CURRENT);
}

static void a_withdrawal_applies_to_the_lagging_entry(void **state)
{
    (void)state;
    ovnha_repl_lag(&record, "b");
    expect("");
    withdraw(TOKEN, OVNHA_WITHDRAWN_STOPPED);
    expect("not-withdrawn");
    assert_int_equal(grounds.withdrawal, OVNHA_WITHDRAWN_STOPPED);
}

static void a_withdrawal_raises_no_standing(void **state)
{
    (void)state;
    facts.standing = OVNHA_STANDING_UNPROVEN;
    withdraw(TOKEN, OVNHA_WITHDRAWN_LATE);
    expect("not-withdrawn");
    assert_int_equal(grounds.standing, OVNHA_STANDING_UNPROVEN);
}

static void a_lag_counts_unless_a_withdrawal_explains_more(void **state)
{
    (void)state;
    facts.standing = OVNHA_STANDING_BEHIND;
    withdraw(OTHER, OVNHA_WITHDRAWN_LATE);
    expect("not-withdrawn");
    assert_int_equal(grounds.withdrawal, OVNHA_WITHDRAWN_MAX_LAG);
    withdraw(TOKEN, OVNHA_WITHDRAWN_LATE);
    expect("not-withdrawn");
    assert_int_equal(grounds.withdrawal, OVNHA_WITHDRAWN_LATE);
}

static void a_divergence_is_the_reason_with_or_without_an_entry(void **state)
{
    (void)state;
    COPY(facts.divergence, "has diverged");
    expect("not-diverged");
    assert_int_equal(grounds.standing, OVNHA_STANDING_BEHIND);
    ovnha_repl_leave(&record, "b");
    expect("not-diverged");
    assert_string_equal(verdict.reason, "has diverged");
    assert_int_equal(grounds.code, OVNHA_REASON_DIVERGED);

    /* No reinit is possible until one of the listed nodes returns. */
    ovnha_repl_leave(&record, "c");
    expect("in-sync");
    assert_string_equal(verdict.awaited[0], "a");
}

static void the_last_active_node_has_nothing_to_withdraw(void **state)
{
    (void)state;
    COPY(facts.self, "a");
    facts.report[0] = (struct ovnha_node_report){"a", "id-a", &record, .unbroken = true};
    facts.standing = OVNHA_STANDING_BEHIND;
    COPY(facts.divergence, "has diverged");
    expect("");
}

/*
 * Conditions.
 */

/* Each step breaks a condition that is checked earlier than the last one. */
static void the_first_condition_that_fails_is_named(void **state)
{
    static struct ovnha_repl_state rival;

    (void)state;
    expect("");
    facts.report[0].unbroken = false;
    facts.report[1].candidate = true;
    expect("power");
    COPY(facts.report[1].final_barrier, "barrier");
    expect("final-barrier");
    COPY(facts.marks[0].attachment, OTHER);
    expect("marks");
    withdraw(TOKEN, OVNHA_WITHDRAWN_LATE);
    expect("not-withdrawn");
    facts.replaced = true;
    expect("own-files");
    ovnha_repl_leave(&record, "b");
    expect("in-sync");
    facts.marks_known = false;
    expect("readable");
    COPY(facts.divergence, "has diverged");
    expect("not-diverged");
    ovnha_repl_attempt(&rival, "c", "g2");
    ovnha_repl_open(&rival);
    facts.report[1].record = &rival;
    expect("one-history");
    facts.dispute.outcome = OVNHA_DISPUTE_LOST;
    expect("site-history");
    COPY(facts.report[0].unreadable, "record.json");
    expect("valid-state");
    facts.quorate = OVNHA_NO;
    expect("quorum");
}

static void a_wait_names_its_condition(void **state)
{
    (void)state;
    facts.n_reports = 1;
    expect("voters");
    ovnha_voters_remove(&record.voters, "c");
    expect("");
    facts.standing = OVNHA_STANDING_INTACT;
    expect("newest-state");
    memset(&record, 0, sizeof record);
    expect("first-start");
}

/*
 * The file.
 */

static void each_cause_is_stored_after_what_released_versions_read(void **state)
{
    char text[OVNHA_WITHDRAWAL_TEXT_SIZE], entry[OVNHA_UUID_SIZE];

    (void)state;
    EACH_CAUSE(cause)
    {
        ovnha_withdrawal_format(TOKEN, cause, text);
        assert_memory_equal(text, TOKEN, OVNHA_UUID_SIZE - 1);
        assert_int_equal(ovnha_withdrawal_parse(text, entry), cause);
        assert_string_equal(entry, TOKEN);
    }
    assert_int_equal(ovnha_withdrawal_parse(TOKEN "\n2 late\n", entry),
                     OVNHA_WITHDRAWN_LATE);
    ovnha_withdrawal_format("t1", OVNHA_WITHDRAWN_LATE, text);
    assert_string_equal(text, "t1");
}

static void an_entry_counts_without_a_known_cause(void **state)
{
    static const char *const texts[] = {TOKEN, TOKEN "\n3 late\n", TOKEN "\n2 new\n",
                                        TOKEN "\n2 \n", TOKEN "\n2 la"};
    char entry[OVNHA_UUID_SIZE];

    (void)state;
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        assert_int_equal(ovnha_withdrawal_parse(texts[i], entry),
                         OVNHA_WITHDRAWN_UNKNOWN);
        assert_string_equal(entry, TOKEN);
    }
    assert_int_equal(ovnha_withdrawal_parse("", entry), OVNHA_NOT_WITHDRAWN);
}

/*
 * A disconnected replica.
 */

/* Returns 0 if the replica does not withdraw. */
static int count_beats(struct ovnha_own_beat_facts beat)
{
    struct ovnha_withdrawal withdrawal = {.beats = 0};

    beat.now = 100000;
    beat.beat_ms = 1000;
    beat.max_lag_ms = 5000;
    beat.entry = ovnha_repl_entry(&record, "b");
    beat.attachment = beat.attachment ? beat.attachment : "";
    for (int n = 1; n <= 20; n++) {
        if (ovnha_withdrawal_is_due(&withdrawal, &beat)) {
            assert_string_equal(withdrawal.attachment, TOKEN);
            return n;
        }
    }
    return 0;
}

#define BEATS(...) count_beats((struct ovnha_own_beat_facts){__VA_ARGS__})
#define SERVING    .is_member = true, .serves = true

static void heartbeats_count_on_from_the_reported_lag(void **state)
{
    (void)state;
    assert_int_equal(BEATS(SERVING), 5);
    assert_int_equal(BEATS(SERVING, .lag_ms = 2999), 3);
    assert_int_equal(BEATS(SERVING, .lag_ms = 3000), 2);
    assert_int_equal(BEATS(SERVING, .lag_ms = INT64_MAX), 1);
}

static void heartbeats_count_only_while_writes_can_be_lost(void **state)
{
    (void)state;
    assert_int_equal(BEATS(SERVING, .attachment = TOKEN, .lag_ms = 9000), 0);
    assert_int_equal(BEATS(SERVING, .is_gated = true), 0);
    assert_int_equal(BEATS(.is_member = true), 0);
    assert_int_equal(BEATS(.serves = true), 0);
}

static void the_time_since_a_probe_does_not_count(void **state)
{
    (void)state;
    assert_int_equal(BEATS(.untracked_at = 100000), 5);
    assert_int_equal(BEATS(.untracked_at = 98000), 7);
    assert_int_equal(BEATS(SERVING, .untracked_at = 98000), 5);
}

#define TEST(name) cmocka_unit_test_setup(name, set_up)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(each_cause_has_its_own_name_and_sentence),
        TEST(each_cause_reaches_the_verdict_and_the_standing),
        TEST(only_an_unwatched_last_replica_is_outdated),
        TEST(a_withdrawal_ends_with_its_entry),
        TEST(a_withdrawal_applies_to_the_lagging_entry),
        TEST(a_withdrawal_raises_no_standing),
        TEST(a_lag_counts_unless_a_withdrawal_explains_more),
        TEST(a_divergence_is_the_reason_with_or_without_an_entry),
        TEST(the_last_active_node_has_nothing_to_withdraw),
        TEST(the_first_condition_that_fails_is_named),
        TEST(a_wait_names_its_condition),
        TEST(each_cause_is_stored_after_what_released_versions_read),
        TEST(an_entry_counts_without_a_known_cause),
        TEST(heartbeats_count_on_from_the_reported_lag),
        TEST(heartbeats_count_only_while_writes_can_be_lost),
        TEST(the_time_since_a_probe_does_not_count),
    };

    return cmocka_run_group_tests_name("withdrawal_causes", tests, NULL, NULL);
}
