/* SPDX-License-Identifier: Apache-2.0 */
/* What counts as evidence that another node is off, and when that evidence ends. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include <ovnha/text.h>

#include "agent/cib/node_status.h"
#include "libovnha/protocol/lag.h"
#include "libovnha/protocol/liveness.h"

#define OLD_RESULT 3
#define NEW_RESULT 5
#define STARTED_AT 1000

static const struct ovnha_node_status running = {
    .entry = OVNHA_NODE_EXPECTED, .is_started = true, .result_time = STARTED_AT};
static const struct ovnha_node_status left_running = {
    .entry = OVNHA_NODE_SHUT_DOWN, .is_started = true, .result_time = STARTED_AT};
static const struct ovnha_node_status stopped = {
    .entry = OVNHA_NODE_EXPECTED, .stop = NEW_RESULT, .result_time = STARTED_AT};
static const struct ovnha_node_status refreshed = {.entry = OVNHA_NODE_SHUT_DOWN};
static const struct ovnha_node_status reset = {.entry = OVNHA_NODE_RESET};
static const struct ovnha_node_status deleted = {.entry = OVNHA_NODE_UNSEEN};

static struct ovnha_node_knowledge node;
static struct ovnha_node_membership membership;
static bool is_active;

static void read_status(const struct ovnha_node_status *status)
{
    ovnha_liveness_status_read(&node, status, membership.is_absent ? OVNHA_NO : OVNHA_YES,
                               is_active);
}

#define assert_evidence(NAME)                                                            \
    assert_string_equal(ovnha_evidence_name(ovnha_liveness_judge(&node, &membership)),   \
                        NAME)

/* A running replica, which was fenced once before. */
static int set_up(void **state)
{
    (void)state;
    node = (struct ovnha_node_knowledge){.evidence = OVNHA_EVIDENCE_NONE};
    membership = (struct ovnha_node_membership){.is_absent = false};
    is_active = false;
    ovnha_liveness_heard(&node, false);
    assert_true(ovnha_liveness_wants_fencing(&node));
    ovnha_liveness_fencing_read(&node, OLD_RESULT);
    assert_false(ovnha_liveness_wants_fencing(&node));
    read_status(&running);
    return 0;
}

static void lose_node(bool has_exited)
{
    ovnha_liveness_lost(&node, has_exited);
    membership.is_absent = true;
}

static void fence(void)
{
    lose_node(false);
    read_status(&running);
    assert_evidence("unreachable");
    read_status(&reset);
    assert_evidence("fenced");
}

static void test_an_active_node_that_left_stays_unknown(void **state)
{
    (void)state;
    is_active = true;
    lose_node(true);
    read_status(&left_running);
    read_status(&refreshed);
    assert_evidence("daemon-exited");

    /* Its history section is deleted by hand, and the earlier fencing is still listed. */
    read_status(&reset);
    assert_true(ovnha_liveness_wants_fencing(&node));
    ovnha_liveness_fencing_read(&node, OLD_RESULT);
    read_status(&reset);
    assert_evidence("daemon-exited");

    ovnha_liveness_fencing_read(&node, NEW_RESULT);
    assert_evidence("daemon-exited"); /* the last status may be outdated */
    read_status(&reset);
    assert_evidence("fenced");
}

static void test_a_pushed_status_section_stops_nothing(void **state)
{
    const struct ovnha_node_status pushed = {
        .entry = OVNHA_NODE_SHUT_DOWN, .stop = OLD_RESULT, .result_time = STARTED_AT - 1};
    const struct ovnha_node_status pushed_while_online = {
        .entry = OVNHA_NODE_EXPECTED, .stop = OLD_RESULT, .result_time = STARTED_AT - 1};

    (void)state;
    is_active = true;
    lose_node(true);
    ovnha_liveness_status_read(&node, &pushed, OVNHA_UNKNOWN, is_active);
    assert_evidence("daemon-exited");
    read_status(&left_running);
    read_status(&pushed);
    read_status(&pushed_while_online);
    assert_evidence("daemon-exited");
    ovnha_liveness_daemon_restarted(&node);
    read_status(&pushed);
    assert_evidence("silent");
}

static void test_a_stop_of_pacemaker_alone_proves_nothing(void **state)
{
    (void)state;
    read_status(&left_running);
    lose_node(false);
    read_status(&left_running);
    read_status(&refreshed);
    read_status(&reset);
    assert_evidence("unreachable");
}

static void test_a_replica_is_off_when_it_has_left_with_its_daemon(void **state)
{
    (void)state;
    ovnha_liveness_lost(&node, true);
    read_status(&left_running);
    assert_evidence("daemon-exited");
    membership.is_absent = true;
    read_status(&running);
    assert_evidence("daemon-exited");
    read_status(&left_running);
    assert_evidence("left-cluster");
    read_status(&left_running);
    assert_evidence("left-cluster");
}

static void test_a_new_cib_shows_no_fencing_by_itself(void **state)
{
    (void)state;
    ovnha_liveness_status_failed(&node);
    lose_node(false);
    read_status(&reset);
    assert_evidence("unreachable");
}

static void test_a_fencing_is_kept(void **state)
{
    (void)state;
    fence();
    ovnha_liveness_fencing_read(&node, 0);
    read_status(&refreshed);
    read_status(&deleted);
    ovnha_liveness_daemon_restarted(&node);
    read_status(&deleted);
    assert_evidence("fenced");
    ovnha_liveness_heard(&node, false);
    assert_evidence("heard");
    ovnha_liveness_daemon_restarted(&node);
    assert_evidence("silent");
}

static void test_a_fencing_counts_only_until_the_node_has_returned(void **state)
{
    (void)state;
    node = (struct ovnha_node_knowledge){.evidence = OVNHA_EVIDENCE_NONE};
    membership.is_absent = true;
    read_status(&refreshed);
    ovnha_liveness_fencing_read(&node, NEW_RESULT);
    assert_evidence("none");
    read_status(&reset);
    assert_evidence("fenced");
    read_status(&running);
    assert_evidence("silent");
    read_status(&reset);
    assert_evidence("silent");
}

static void test_a_result_may_overtake_the_loss_of_the_daemon(void **state)
{
    (void)state;
    read_status(&stopped);
    assert_evidence("heard");
    ovnha_liveness_lost(&node, true);
    read_status(&stopped);
    assert_evidence("stop-recorded");
    read_status(&refreshed);
    assert_evidence("stop-recorded");
    read_status(&running);
    assert_evidence("silent");
}

/* As when an administrator starts the instance by hand during maintenance. */
static void test_a_stop_that_the_daemon_outlived_does_not_count(void **state)
{
    (void)state;
    read_status(&stopped);
    read_status(&stopped);
    ovnha_liveness_lost(&node, true);
    read_status(&stopped);
    assert_evidence("daemon-exited");
}

static void test_an_unreachable_node_needs_a_probe_after_its_return(void **state)
{
    const struct ovnha_node_status probed = {.entry = OVNHA_NODE_EXPECTED,
                                             .stop = NEW_RESULT + 2,
                                             .result_time = STARTED_AT + 60};

    (void)state;
    lose_node(false);
    read_status(&stopped);
    assert_evidence("unreachable");
    membership.is_absent = false;
    read_status(&stopped);
    assert_evidence("silent");
    read_status(&probed);
    assert_evidence("stop-recorded");
}

static void test_a_reported_stop_precedes_the_recorded_one(void **state)
{
    (void)state;
    ovnha_liveness_heard(&node, true);
    lose_node(true);
    read_status(&running);
    assert_evidence("stop-reported");
}

static void test_a_new_entry_in_the_record_ends_the_evidence(void **state)
{
    struct ovnha_repl_state record = {.active = "a"};

    (void)state;
    ovnha_repl_join(&record, "b", "11111111-1111-1111-1111-111111111111");
    ovnha_liveness_record_stored(&node, "b", &record);
    fence();
    ovnha_repl_lag(&record, "b");
    ovnha_liveness_record_stored(&node, "b", &record);
    ovnha_repl_leave(&record, "b");
    ovnha_liveness_record_stored(&node, "b", &record);
    assert_evidence("fenced");

    ovnha_text_copy(record.active, sizeof record.active, "b");
    ovnha_text_copy(record.generation.uuid, OVNHA_UUID_SIZE,
                    "22222222-2222-2222-2222-222222222222");
    ovnha_liveness_record_stored(&node, "b", &record);
    assert_evidence("silent");
}

static void test_the_configuration_counts_while_it_lasts(void **state)
{
    const struct ovnha_node_status unfenced = {.entry = OVNHA_NODE_EXPECTED,
                                               .lacks_fencing = true};

    (void)state;
    ovnha_liveness_lost(&node, false);
    read_status(&unfenced);
    assert_evidence("silent");
    membership.is_absent = true;
    assert_evidence("assumed");
    assert_false(ovnha_evidence_is_final(OVNHA_EVIDENCE_ASSUMED));
    read_status(&running);
    assert_evidence("silent");
    membership.is_removed = true;
    assert_evidence("removed");
    assert_true(ovnha_evidence_is_final(OVNHA_EVIDENCE_REMOVED));
}

static void test_startup_fencing_exempts_only_nodes_that_were_never_heard(void **state)
{
    const struct ovnha_node_status unseen = {.entry = OVNHA_NODE_UNSEEN,
                                             .lacks_boot_fencing = true};

    (void)state;
    lose_node(false);
    read_status(&unseen);
    assert_evidence("unreachable");
    node = (struct ovnha_node_knowledge){.evidence = OVNHA_EVIDENCE_NONE};
    read_status(&deleted);
    assert_evidence("none");
    read_status(&unseen);
    assert_evidence("assumed");
}

#define EVENT(ACTION, TARGET, STATUS, TIME)                                              \
    "<fence_event action='" ACTION "' target='" TARGET "' status='" STATUS               \
    "' completed='" TIME "'/>"

static json_int_t read_fencing(const char *events)
{
    char xml[1024];

    snprintf(xml, sizeof xml, "<pacemaker-result><list>%s</list></pacemaker-result>",
             events);
    json_t *fencings = ovnha_fencings_read(xml);

    assert_non_null(fencings);
    const json_int_t id = json_integer_value(json_object_get(fencings, "b"));

    json_decref(fencings);
    return id;
}

static void test_each_success_changes_the_id_of_the_history(void **state)
{
    const json_int_t one = read_fencing(EVENT("reboot", "b", "success", "2"));
    const json_int_t two = read_fencing(EVENT("reboot", "b", "success", "2")
                                            EVENT("reboot", "b", "success", "1"));

    (void)state;
    assert_int_not_equal(one, 0);
    assert_int_not_equal(two, one); /* although the clock was set back */
    assert_int_equal(two, read_fencing(EVENT("reboot", "b", "success", "1")
                                           EVENT("reboot", "b", "success", "2")));
    assert_int_equal(read_fencing(""), 0);
    assert_int_equal(read_fencing(EVENT("reboot", "b", "failed", "1")), 0);
    assert_int_equal(read_fencing(EVENT("reboot", "b", "pending", "")), 0);
    assert_int_equal(read_fencing(EVENT("on", "b", "success", "1")), 0);
    assert_int_equal(read_fencing(EVENT("off", "c", "success", "1")), 0);
    assert_null(ovnha_fencings_read("Could not connect to fencer"));
}

#define CONFIRMATION(TIME)                                                               \
    "<fence_event action='off' target='b' status='success' delegate='a human' "          \
    "completed='" TIME "'/>"

static bool is_confirmed(const char *events)
{
    char xml[1024];

    snprintf(xml, sizeof xml, "<pacemaker-result>%s</pacemaker-result>", events);
    json_auto_t *fencings = ovnha_fencings_read(xml);

    return json_is_true(json_object_get(fencings, "b" OVNHA_CONFIRMED_SUFFIX));
}

static void test_only_the_last_success_can_be_a_confirmation(void **state)
{
    (void)state;
    assert_false(is_confirmed(EVENT("reboot", "b", "success", "1")));
    assert_true(is_confirmed(CONFIRMATION("2") EVENT("reboot", "b", "success", "1")));
    assert_true(is_confirmed(EVENT("reboot", "b", "success", "1") CONFIRMATION("2")));
    assert_false(is_confirmed(CONFIRMATION("1") EVENT("reboot", "b", "success", "2")));
    assert_false(is_confirmed(EVENT("reboot", "b", "success", "2") CONFIRMATION("1")));
    assert_true(is_confirmed(CONFIRMATION("1") EVENT("reboot", "b", "failed", "2")));
}

static void test_a_watchdog_counts_again_when_the_cluster_has_started(void **state)
{
    struct ovnha_node_status left = left_running, returned = running, timed_out = reset;

    (void)state;
    left.has_watchdog = returned.has_watchdog = timed_out.has_watchdog = is_active = true;
    lose_node(true);
    read_status(&left);
    assert_evidence("left-serving");
    membership.is_absent = false;
    read_status(&returned);
    assert_evidence("silent");
    membership.is_absent = true;
    ovnha_liveness_fencing_read(&node, NEW_RESULT);
    read_status(&timed_out);
    assert_evidence("fenced");
}

#define TEST(NAME) cmocka_unit_test_setup(NAME, set_up)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(test_an_active_node_that_left_stays_unknown),
        TEST(test_a_pushed_status_section_stops_nothing),
        TEST(test_a_stop_of_pacemaker_alone_proves_nothing),
        TEST(test_a_replica_is_off_when_it_has_left_with_its_daemon),
        TEST(test_a_new_cib_shows_no_fencing_by_itself),
        TEST(test_a_fencing_is_kept),
        TEST(test_a_fencing_counts_only_until_the_node_has_returned),
        TEST(test_a_result_may_overtake_the_loss_of_the_daemon),
        TEST(test_a_stop_that_the_daemon_outlived_does_not_count),
        TEST(test_an_unreachable_node_needs_a_probe_after_its_return),
        TEST(test_a_reported_stop_precedes_the_recorded_one),
        TEST(test_a_new_entry_in_the_record_ends_the_evidence),
        TEST(test_the_configuration_counts_while_it_lasts),
        TEST(test_startup_fencing_exempts_only_nodes_that_were_never_heard),
        TEST(test_each_success_changes_the_id_of_the_history),
        TEST(test_only_the_last_success_can_be_a_confirmation),
        TEST(test_a_watchdog_counts_again_when_the_cluster_has_started),
    };

    return cmocka_run_group_tests_name("liveness", tests, NULL, NULL);
}
