/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_TESTS_SIMULATION_PERSON_STORIES_H
#define OVNHA_TESTS_SIMULATION_PERSON_STORIES_H

#include "stories.h"

/* Further stories for the table in person_stories.c. */

/* answer_stories.c */
void each_node_says_how_it_is(void **state);
void trouble_has_a_name(void **state);
void status_has_the_rows_that_decided(void **state);
void only_who_can_answer_is_waited_for(void **state);
void a_host_that_dies_during_the_question_is_unreachable(void **state);
void a_copy_that_waits_says_for_whom(void **state);
void an_agent_is_answered(void **state);
void also_without_corosync(void **state);
void clients_are_led_to_an_address_that_moves(void **state);
void without_one_they_are_led_to_the_active(void **state);
void who_asks_is_told_when_that_is_known(void **state);
void many_ask_at_once(void **state);
void who_has_hung_up_is_forgotten(void **state);
/* Three hosts, and an address that is where the active is. */
int set_up_address(void **state);

/* attribute_stories.c */
void people_see_who_is_in_sync(void **state);
void people_see_when_a_certificate_ends(void **state);
/* For all to be calm, each time before an attribute is written. */
#define WRITTEN_MS 60000
void assert_shows(const struct host *host, const char *attribute, const char *expected);

/* disk_stories.c */
void a_renamed_host_is_still_the_one_that_has_everything(void **state);
void a_copied_disk_is_another_member(void **state);
void a_copied_disk_that_was_full_gets_only_one_new_id(void **state);
void also_where_machines_do_not_say_which_they_are(void **state);
void of_two_alike_the_original_stays_what_it_is(void **state);
void a_disk_in_another_machine_is_the_same_member(void **state);
void a_replica_is_not_compacted_right_after_a_reload(void **state);
void a_file_that_was_loaded_is_compacted_when_all_is_calm(void **state);
void a_compaction_by_the_server_is_enough(void **state);
void only_a_reload_leads_to_a_compaction(void **state);
void a_move_does_not_wait_for_that(void **state);
void if_that_fails_it_is_done_later(void **state);
void a_repair_that_fails_is_reported(void **state);
void a_file_is_rewritten_after_a_failed_sync(void **state);

/* volume_stories.c */
void instances_restart_on_a_late_mount(void **state);
void no_loss_is_accepted_for_files_that_are_not_loaded(void **state);
void a_late_mount_under_the_active_node_loses_nothing(void **state);

/* manual_stories.c */
void a_forced_promote_beside_the_active_is_refused(void **state);
void a_manual_move_loses_nothing(void **state);
void one_of_two_forced_promotes_wins(void **state);
void a_loser_with_a_higher_attempt_rejoins(void **state);
void a_lost_active_can_be_replaced_manually(void **state);
void a_failover_waits_for_no_probe(void **state);
void an_outdated_message_refuses_no_promotion(void **state);

#endif
