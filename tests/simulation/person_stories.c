/* SPDX-License-Identifier: Apache-2.0 */
/* What people ask helpers for. */
#include "person_stories.h"

static void assert_answers(struct host *host, const char *method, const char *expected)
{
    json_t *answer = ask_helper(host, method, "");

    assert_non_null(answer);
    if (expected) {
        assert_string_equal(json_string_value(answer), expected);
    }
    json_decref(answer);
}

/* Both that have everything are gone for good: a person decides. */
static void a_loss_is_accepted(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    power_off(others[0]);
    pass(SETTLE_MS);
    power_off(active);
    power_off(others[1]);
    replace_disk(active);
    replace_disk(others[1]);
    power_on(others[0]);
    power_on(active);
    /* Not before a daemon that has just started can know its peers. */
    for (int ms = 0; ms < SETTLE_MS && !others[0]->helper; ms++) {
        pass(1);
    }
    for (int ms = 0; ms < 800; ms += 10) {
        assert_null(ask_helper(others[0], "ovnha/accept-loss", ""));
        pass(10);
    }
    pass(SETTLE_MS);
    assert_false(somebody_serves());
    accept_all_losses();
    assert_answers(others[0], "ovnha/object-to-loss", "");
    assert_answers(others[0], "ovnha/accept-loss", NULL);
    assert_all_is_well();
    assert_ptr_equal(the_active(), others[0]);
    assert_earlier_cause(others[0], OVNHA_CAUSE_ACCEPT_LOSS);
    assert_last_change(others[0], OVNHA_CAUSE_NO_ACTIVE, others[0], others[0]);
}

static void no_loss_is_accepted_while_a_server_stays_writable(void **state)
{
    static const struct ovnha_step follow = {.kind = OVNHA_STEP_FOLLOW, .db = 0};
    struct host *others[2], *active = start(others), *chosen = others[0];

    (void)state;
    power_off(chosen);
    pass(SETTLE_MS);
    power_off(active);
    power_off(others[1]);
    replace_disk(active);
    power_on(chosen);
    power_on(active);
    pass(SETTLE_MS);
    accept_all_losses();
    assert_answers(chosen, "ovnha/object-to-loss", "");
    chosen->failing_step = &follow;
    assert_null(ask_helper(chosen, "ovnha/accept-loss", ""));
    chosen->failing_step = NULL;
    pass(SETTLE_MS);
    assert_false(somebody_serves());
    assert_answers(chosen, "ovnha/accept-loss", NULL);
    pass(SETTLE_MS);
    assert_ptr_equal(the_active(), chosen);
}

static void other_content_is_a_new_generation(void **state)
{
    struct host *others[2], *active = start(others);
    const struct ovnha_repl_state before = active->shared;

    (void)state;
    assert_null(ask_helper(others[0], "ovnha/renew", ""));
    assert_null(ask_helper(others[0], "ovnha/renew-open", ""));
    assert_null(ask_helper(active, "ovnha/renew-open", "")); /* nothing is to be opened */
    assert_answers(active, "ovnha/renew", "");
    assert_answers(active, "ovnha/renew-open", "");
    assert_all_is_well();
    assert_string_not_equal(active->shared.generation.uuid, before.generation.uuid);
    assert_int_equal(active->shared.in_sync.n, n_hosts);
    assert_int_equal(assert_last_change(active, OVNHA_CAUSE_RESTORE, active, active), -1);
    assert_last_change(others[0], OVNHA_CAUSE_RESTORE, active, active);
}

static void assert_objects(struct host *host, const char *expected)
{
    json_t *objection = ask_helper(host, "ovnha/object-to-loss", "");

    assert_non_null(strstr(json_string_value(objection), expected));
    assert_null(ask_helper(host, "ovnha/accept-loss", ""));
    json_decref(objection);
}

static void no_loss_is_accepted_where_there_is_none(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    assert_objects(active, "this node is active");
    assert_objects(others[0], "is active: there is no loss");
    power_off(active);
    power_off(others[0]);
    pass(10);
    assert_objects(others[1], "no quorum");
    assert_null(ask_helper(others[1], "ovnha/renew", ""));
}

static void assert_was_promoted_because(const char *expected)
{
    struct host *active = the_active();
    json_t *status = ask_helper(active, "ovnha/status", "");
    json_t *node = json_object_get(json_object_get(status, "nodes"), active->name);
    json_t *change = json_object_get(node, "change");

    assert_non_null(strstr(json_string_value(json_object_get(change, "why")), expected));
    json_decref(status);
}

static void it_is_told_why_a_copy_was_promoted(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    assert_was_promoted_because("first start");
    active->managed.is_banned = true;
    assert_all_is_well();
    assert_was_promoted_because("switchover from ");
    kill_helper(the_active());
    assert_all_is_well();
    assert_was_promoted_because("switchover from ");
    kill_server(the_active(), 0);
    assert_all_is_well();
    assert_was_promoted_because("restart in place after a server crash");
    active->managed.is_banned = false;
    power_off(the_active());
    assert_all_is_well();
    assert_was_promoted_because(" was lost");
}

/* Its server has not noticed yet that the active is gone. */
static void who_can_take_over_is_named(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    others[0]->is_stuck = true;
    power_off(active);
    pass(20);
    assert_objects(others[0], "is in sync and can take over");
    others[0]->is_stuck = false;
    assert_all_is_well();
}

/* Both of two hosts are needed. */
static void a_record_that_cannot_be_read_is_named(void **state)
{
    struct host *others[2], *active;

    (void)state;
    active = start_two(others);
    power_off(active);
    power_off(others[0]);
    damage_record(others[0]);
    power_on_all();
    pass(SETTLE_MS);
    json_t *judged = ask_helper(active, "ovnha/judge", "");
    const char *reason = json_string_value(json_object_get(judged, "reason"));

    assert_non_null(strstr(reason, "/record.json is invalid"));
    json_decref(judged);
}

static const struct CMUnitTest stories[] = {
    STORY_IN(ASYNC, a_record_that_cannot_be_read_is_named),
    STORY_IN(ASYNC, a_loss_is_accepted),
    STORY_IN(ASYNC, no_loss_is_accepted_while_a_server_stays_writable),
    STORY_IN(ASYNC, other_content_is_a_new_generation),
    STORY_IN(ASYNC, no_loss_is_accepted_where_there_is_none),
    STORY_IN(ASYNC, it_is_told_why_a_copy_was_promoted),
    STORY_IN(ASYNC, who_can_take_over_is_named),
    STORY_IN(ASYNC, each_node_says_how_it_is),
    STORY_IN(ASYNC, trouble_has_a_name),
    STORY_IN(ASYNC, status_has_the_rows_that_decided),
    STORY_IN(ASYNC, only_who_can_answer_is_waited_for),
    STORY_IN(ASYNC, a_host_that_dies_during_the_question_is_unreachable),
    STORY_IN(ASYNC, a_copy_that_waits_says_for_whom),
    STORY_IN(ASYNC, an_agent_is_answered),
    STORY_IN(ASYNC, also_without_corosync),
    cmocka_unit_test_setup_teardown(clients_are_led_to_an_address_that_moves,
                                    set_up_address, tear_down),
    STORY_IN(ASYNC, without_one_they_are_led_to_the_active),
    STORY_IN(ASYNC, who_asks_is_told_when_that_is_known),
    STORY_IN(ASYNC, many_ask_at_once),
    STORY_IN(ASYNC, who_has_hung_up_is_forgotten),
    STORY_IN(ASYNC, people_see_who_is_in_sync),
    STORY_IN(ASYNC, people_see_when_a_certificate_ends),
    STORY_IN(ASYNC, a_renamed_host_is_still_the_one_that_has_everything),
    STORY_IN(ASYNC, a_copied_disk_is_another_member),
    STORY_IN(ASYNC, a_copied_disk_that_was_full_gets_only_one_new_id),
    STORY_IN(ASYNC, also_where_machines_do_not_say_which_they_are),
    STORY_IN(ASYNC, of_two_alike_the_original_stays_what_it_is),
    STORY_IN(ASYNC, a_disk_in_another_machine_is_the_same_member),
    STORY_IN(ASYNC, a_replica_is_not_compacted_right_after_a_reload),
    STORY_IN(ASYNC, a_file_that_was_loaded_is_compacted_when_all_is_calm),
    STORY_IN(ASYNC, a_move_does_not_wait_for_that),
    STORY_IN(ASYNC, a_compaction_by_the_server_is_enough),
    STORY_IN(ASYNC, only_a_reload_leads_to_a_compaction),
    STORY_IN(ASYNC, if_that_fails_it_is_done_later),
    STORY_IN(ASYNC, a_repair_that_fails_is_reported),
    STORY_IN(ASYNC, a_file_is_rewritten_after_a_failed_sync),
    STORY_IN(ASYNC, instances_restart_on_a_late_mount),
    STORY_IN(ASYNC, no_loss_is_accepted_for_files_that_are_not_loaded),
    STORY_IN(ASYNC, a_late_mount_under_the_active_node_loses_nothing),
    STORY_IN(ASYNC, a_forced_promote_beside_the_active_is_refused),
    STORY_IN(ASYNC, a_manual_move_loses_nothing),
    STORY_IN(ASYNC, one_of_two_forced_promotes_wins),
    STORY_IN(ASYNC, a_loser_with_a_higher_attempt_rejoins),
    STORY_IN(ASYNC, a_lost_active_can_be_replaced_manually),
    STORY_IN(ASYNC, a_failover_waits_for_no_probe),
    STORY_IN(ASYNC, an_outdated_message_refuses_no_promotion),
};

const struct stories person_stories = {stories, sizeof stories / sizeof stories[0]};
