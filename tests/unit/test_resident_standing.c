/* SPDX-License-Identifier: Apache-2.0 */
/* Tests which events the daemon passes to protocol/standing, and what it then stores and
 * reports. */
#include "tests/lib/lone_daemon.h"

#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include <ovnha/text.h>

#include "agent/base/helper_lock.h"
#include "agent/host/repair/promotion_ban.h"

#define LOST_NOTHING (OVNHA_CLAIM_POWER | OVNHA_CLAIM_FILES)

/* Whether the databases have the contents with which a switchover ended. */
static bool has_final_state;
static bool has_diverged;

MOCK(bool, ovnha_final_state_matches, struct resident *resident)
{
    (void)resident;
    return has_final_state;
}

MOCK(bool, ovnha_instance_has_diverged, const struct resident *resident)
{
    (void)resident;
    return has_diverged;
}

static void assert_standing(const char *name)
{
    const enum ovnha_standing standing = ovnha_sync_standing(r);

    assert_string_equal(ovnha_standing_name(standing), name);
    assert_int_equal(stored_claims(), ovnha_standing_stored(standing));
}

static void assert_standing_after_a_turn(const char *name)
{
    ovnha_resident_live_through(r);
    assert_standing(name);
}

static const struct ovnha_promotion_facts *judgement(void)
{
    ovnha_sync_update_judgement(r);
    return ovnha_sync_judgement(r);
}

static enum ovnha_withdrawal_cause judged_cause(void)
{
    struct ovnha_candidacy_verdict verdict;

    return ovnha_promotion_judge(judgement(), &verdict).withdrawal;
}

static void read_token(const char *token)
{
    ovnha_instance_attachment_began(r, token, "a");
    ovnha_instance_attachment_confirmed(r);
}

static struct ovnha_repl_state without_b(void)
{
    struct ovnha_repl_state removal = site;

    ovnha_repl_leave(&removal, "b");
    return removal;
}

/*
 * Gaining it.
 */

static void a_booted_node_claims_nothing(void **state)
{
    (void)state;
    become_current();
    assert_true(ovnha_standing_knows_newest(judgement()->standing));
    reboot_host();
    assert_standing("unproven");
    assert_false(ovnha_standing_knows_newest(judgement()->standing));
    assert_false(ovnha_find_report(judgement(), "b")->kept_power);
    assert_false(ovnha_find_report(judgement(), "b")->unbroken);
}

static void a_token_counts_only_when_it_is_read_back(void **state)
{
    (void)state;
    hear_state("a", &site, "{'serving':true}");
    ovnha_instance_attachment_began(r, "tb", "a");
    assert_standing_after_a_turn("unproven");
    ovnha_instance_attachment_confirmed(r);
    assert_standing_after_a_turn("current");
}

static void an_entry_with_another_token_does_not_count(void **state)
{
    (void)state;
    hear_state("a", &site, "{'serving':true}");
    read_token("new");
    assert_standing_after_a_turn("intact");
    assert_false(ovnha_standing_knows_newest(judgement()->standing));
}

static void an_admission_counts_only_when_it_is_saved(void **state)
{
    (void)state;
    read_token("new");
    host.disk = DISK_STALLS;
    ovnha_repl_join(&site, "b", "new");
    hear_state("a", &site, "{'serving':true}");
    assert_standing_after_a_turn("intact");
    host.disk = DISK_WORKS;
    ovnha_sync_continue_storing(r, 0);
    assert_standing_after_a_turn("current");
}

static void the_active_node_must_be_present(void **state)
{
    (void)state;
    hear_state("a", &site, "{'serving':true}");
    lose_daemon("a", false);
    read_token("tb");
    assert_standing_after_a_turn("intact");
}

static void the_active_node_is_current_while_it_serves(void **state)
{
    (void)state;
    ovnha_repl_attempt(&site, "b", "g2");
    ovnha_repl_open(&site);
    restart_with(&site);
    assert_standing_after_a_turn("unproven");
    make_server_active();
    assert_standing_after_a_turn("current");
}

/*
 * A removal.
 */

static bool reports_removal(void)
{
    ovnha_resident_tell(r);
    return json_object_get(sent, "removal") != NULL;
}

static void a_removal_is_reported_without_waiting_for_the_disk(void **state)
{
    const struct ovnha_repl_state removal = without_b();

    (void)state;
    become_current();
    host.disk = DISK_STALLS;
    hear_state("a", &removal, "{'serving':true}");
    const json_t *reported = json_object_get(sent, "removal");

    assert_non_null(reported);
    assert_string_equal(json_string_value(json_array_get(reported, 0)), "g1");
    assert_int_equal(json_integer_value(json_array_get(reported, 1)), removal.revision);
    assert_int_equal(claims_when_sent, LOST_NOTHING);
    assert_true(ovnha_repl_same(ovnha_sync_record(r), &site));
    assert_standing_after_a_turn("intact");
}

/* The active node would continue without b, whose next daemon would be current. */
static void a_removal_is_not_reported_before_the_claim_is_gone(void **state)
{
    const struct ovnha_repl_state removal = without_b();

    (void)state;
    become_current();
    assert_int_equal(unlink(path_of(OVNHA_STATE_STANDING)), 0);
    assert_int_equal(mkdir(path_of(OVNHA_STATE_STANDING), 0700), 0); /* unlink() fails */
    host.disk = DISK_STALLS;
    hear_state("a", &removal, "{'serving':true}");
    assert_false(reports_removal());
    assert_int_equal(rmdir(path_of(OVNHA_STATE_STANDING)), 0);
    assert_true(reports_removal());
}

static void an_older_report_of_the_active_node_does_not_undo_a_removal(void **state)
{
    const struct ovnha_repl_state removal = without_b();

    (void)state;
    become_current();
    host.disk = DISK_STALLS;
    hear_state("c", &removal, "{}");
    assert_standing_after_a_turn("intact");
}

static void an_own_revision_can_be_a_removal(void **state)
{
    const struct ovnha_repl_state removal = without_b();

    (void)state;
    become_current();
    assert_int_equal(ovnha_sync_store(r, &removal, NULL), OVNHA_OK);
    assert_standing_after_a_turn("intact");
}

static void a_revision_that_lists_the_node_is_no_removal(void **state)
{
    (void)state;
    assert_false(reports_removal());
    ovnha_repl_leave(&site, "c");
    hear_state("a", &site, "{'serving':true}");
    assert_false(reports_removal());
}

static void assert_reports_no_removal_beside(const struct ovnha_repl_state *own)
{
    restart_with(own);
    host.disk = DISK_STALLS;
    ovnha_repl_attempt(&site, "c", "g3");
    ovnha_repl_attempt_above(&site, ovnha_repl_counter(own));
    ovnha_repl_open(&site);
    hear_state("c", &site, "{'serving':true}");
    assert_true(ovnha_sync_is_superseded(r));
    assert_false(reports_removal());
}

/* By its own file, it could continue without the reports of the others. */
static void a_node_that_is_being_promoted_reports_no_removal(void **state)
{
    struct ovnha_repl_state own = site;

    (void)state;
    ovnha_repl_attempt(&own, "b", "g2");
    assert_reports_no_removal_beside(&own);
}

static void the_recorded_active_node_reports_no_removal(void **state)
{
    struct ovnha_repl_state own = site;

    (void)state;
    ovnha_repl_attempt(&own, "b", "g2");
    ovnha_repl_open(&own);
    assert_reports_no_removal_beside(&own);
}

/*
 * Quorum and stops.
 */

static void a_loss_of_quorum_between_two_turns_counts(void **state)
{
    (void)state;
    become_current();
    report_members("bc", true, 2);
    assert_standing("current");
    report_members("b", false, 3);
    report_members("bc", true, 4);
    assert_standing("intact");
}

static void an_unknown_quorum_counts_as_lost(void **state)
{
    (void)state;
    become_current();
    ovnha_membership_corosync_lost(r);
    assert_standing_after_a_turn("intact");
}

/* The node first waits a moment for the CIB. */
static bool pauses_service(void)
{
    host.now += 500;
    ovnha_decision_make(r, NULL);
    return ovnha_decision(r)->service == OVNHA_SERVING_PAUSES;
}

static void the_active_node_needs_quorum_unless_it_is_left_alone(void **state)
{
    (void)state;
    ovnha_repl_attempt(&site, "b", "g2");
    ovnha_repl_open(&site);
    ovnha_repl_join(&site, "c", "tc");
    restart_with(&site);
    make_server_active();
    report_members("b", false, 2);
    assert_true(pauses_service());

    struct resident_view *view = &r->viewer->view;

    strcpy(view->no_quorum_policy, "freeze");
    assert_false(pauses_service());
    strcpy(view->no_quorum_policy, "ignore");
    assert_false(pauses_service());
    strcpy(view->no_quorum_policy, "demote");
    assert_true(pauses_service());

    /* Pacemaker can promote c while only b is in maintenance. */
    view->n_nodes = 1;
    view->node[0] = (struct resident_view_node){"b", .is_unmanaged = true};
    view->maintenance.is_on = true;
    assert_true(pauses_service());
    view->is_unmanaged = true;
    assert_false(pauses_service());
}

static void a_daemon_can_start_without_quorum(void **state)
{
    (void)state;
    host.starts_without_quorum = true;
    restart_daemon();
    assert_int_equal(ovnha_resident_quorum(r), OVNHA_NO);
}

static bool ring_is_too_small;

static bool ring_lacks_quorum(const struct ovnha_provider *p)
{
    (void)p;
    return ring_is_too_small;
}

/* With a quorum device, Corosync's own report can take much longer. */
static void the_active_node_concludes_a_loss_of_quorum_from_the_ring(void **state)
{
    (void)state;
    ovnha_repl_attempt(&site, "b", "g2");
    ovnha_repl_open(&site);
    restart_with(&site);
    provider.ring_lacks_quorum = ring_lacks_quorum;
    ring_is_too_small = true;
    ovnha_resident_check_ring(r);
    assert_int_equal(ovnha_resident_quorum(r), OVNHA_YES); /* it accepts no writes */

    make_server_active();
    ring_is_too_small = false;
    ovnha_resident_check_ring(r);
    assert_int_equal(ovnha_resident_quorum(r), OVNHA_YES);
    ring_is_too_small = true;
    ovnha_resident_check_ring(r);
    assert_true(pauses_service());
}

static enum ovnha_outage outage;

static enum ovnha_outage check_outage(const struct ovnha_provider *p)
{
    (void)p;
    return outage;
}

static void only_a_pending_outage_of_a_proxy_is_awaited(void **state)
{
    (void)state;
    assert_false(ovnha_membership_awaits_provider(r));
    provider.check_outage = check_outage;
    outage = OVNHA_OUTAGE_PENDING;
    assert_true(ovnha_membership_awaits_provider(r));
    outage = OVNHA_OUTAGE_FINAL;
    assert_false(ovnha_membership_awaits_provider(r));
}

static void a_stop_ends_the_listing(void **state)
{
    (void)state;
    become_current();
    ovnha_sync_note_stop(r);
    assert_standing("intact");
}

static void a_lone_stop_keeps_it_for_the_next_daemon(void **state)
{
    (void)state;
    become_current();
    report_members("b", true, 2);
    ovnha_sync_note_stop(r);
    restart_daemon();
    r->instance->facts.server[0].pid++;
    report_members("b", true, 2);
    assert_standing("current");
}

static void a_stopped_daemon_does_not_end_its_own_gap(void **state)
{
    (void)state;
    become_current();
    report_members("b", true, 2);
    restart_daemon();
    report_members("b", true, 2);
    ovnha_sync_note_stop(r);
    report_members("b", true, 2);
    assert_standing("intact");
}

/*
 * The gap between two daemons.
 */

static void begin_gap(void)
{
    strcpy(r->peers->beat.stream[0].name, "session");
    become_current();
    restart_daemon();
    assert_standing("unwatched");
    assert_false(ovnha_standing_knows_newest(judgement()->standing));
}

/* The active node may have removed it under the earlier token. */
static void assert_gap_was_doubtful(void)
{
    assert_standing("intact");
    assert_string_equal(ovnha_instance_attachment(r), "");
    assert_string_equal(ovnha_peers_own_stream(r, 0)->name, "");
}

static void a_gap_without_changes_is_harmless(void **state)
{
    (void)state;
    begin_gap();
    restart_daemon(); /* the first successor must not have changed the file */
    report_members("abc", true, 1);
    assert_standing("current");
    assert_string_equal(ovnha_instance_attachment(r), "tb");
    assert_false(ovnha_instance_is_confirmed(r));
    /* Another connection must still end that attachment. */
    assert_string_equal(ovnha_peers_own_stream(r, 0)->name, "session");
}

/* They show which of its tokens are later than that of a lagging entry. */
static void the_next_daemon_knows_the_earlier_tokens(void **state)
{
    (void)state;
    become_current();
    ovnha_instance_attachment_ended(r);
    ovnha_resident_tell(r);
    restart_daemon();
    assert_string_equal(ovnha_instance_attachment(r), "");
    assert_int_equal(judgement()->attachments.n, 1);
    assert_string_equal(judgement()->attachments.id[0], "tb");
}

static void a_new_ring_makes_it_doubtful(void **state)
{
    (void)state;
    begin_gap();
    report_members("abc", true, 2);
    assert_gap_was_doubtful();
}

static void a_new_ring_is_harmless_within_one_operation(void **state)
{
    (void)state;
    begin_gap();
    host.invocation.replaces_daemon = true;
    report_members("abc", true, 2);
    assert_standing("current");
}

static void an_unknown_ring_is_not_the_same(void **state)
{
    (void)state;
    report_members("abc", true, 0);
    begin_gap();
    report_members("abc", true, 0);
    assert_gap_was_doubtful();
}

static void a_lack_of_quorum_makes_it_doubtful(void **state)
{
    (void)state;
    begin_gap();
    report_members("abc", false, 1);
    assert_gap_was_doubtful();
}

static void a_new_server_makes_it_doubtful(void **state)
{
    (void)state;
    begin_gap();
    r->instance->facts.server[0].pid++;
    report_members("abc", true, 1);
    assert_gap_was_doubtful();
}

static void another_process_with_the_pid_makes_it_doubtful(void **state)
{
    (void)state;
    begin_gap();
    r->instance->facts.server[0].presence = OVNHA_PRESENCE_UNKNOWN;
    report_members("abc", true, 1);
    assert_gap_was_doubtful();
}

static void an_unknown_pid_is_not_the_same(void **state)
{
    (void)state;
    r->instance->facts.server[0].pid = 0;
    begin_gap();
    r->instance->facts.server[0].pid = 0;
    report_members("abc", true, 1);
    assert_gap_was_doubtful();
}

/* The agent removes the file when it finds a torn database. */
static void a_torn_file_ends_the_listing(void **state)
{
    (void)state;
    become_current();
    assert_int_equal(unlink(path_of(OVNHA_STATE_UNBROKEN)), 0);
    restart_daemon();
    assert_standing("torn");
    ovnha_resident_tell(r);
    assert_true(json_is_true(json_object_get(sent, "kept-power")));
    assert_true(json_is_false(json_object_get(sent, "unbroken")));
}

static void a_file_in_another_format_gives_no_listing(void **state)
{
    (void)state;
    become_current();
    assert_int_equal(ovnha_context_store(r->context, OVNHA_STATE_STANDING,
                                         json_pack("{s:i}", "format", 99), 0, NULL),
                     OVNHA_OK);
    restart_daemon();
    assert_standing("intact");
}

/* Pacemaker may have been stopped while an administrator ran the agent. */
static void only_an_operation_of_pacemaker_is_a_replacement(void **state)
{
    (void)state;
    ovnha_helper_note_replacement();
    assert_null(getenv(OVNHA_REPLACES_VARIABLE));
    setenv("OCF_RESKEY_CRM_meta_on_node", "b", 1);
    ovnha_helper_note_replacement();
    assert_non_null(getenv(OVNHA_REPLACES_VARIABLE));
    unsetenv("OCF_RESKEY_CRM_meta_on_node");
    unsetenv(OVNHA_REPLACES_VARIABLE);
}

static void a_listing_that_cannot_be_updated_is_removed(void **state)
{
    (void)state;
    become_current();
    host.has_full_runtime_directory = true;
    hear_heartbeat("a", "{'serves':true,'lag':{'b':4000}}");
    ovnha_resident_live_through(r);
    assert_int_equal(stored_claims(), LOST_NOTHING);
}

/*
 * Lag.
 */

static void a_replica_is_not_promoted_while_it_is_behind(void **state)
{
    (void)state;
    become_current();
    hear_heartbeat("a", "{'serves':true,'lag':{'b':4999}}");
    assert_standing_after_a_turn("current");
    assert_int_equal(judged_cause(), OVNHA_NOT_WITHDRAWN);
    hear_heartbeat("a", "{'serves':true,'lag':{'b':5000}}");
    assert_standing_after_a_turn("behind");
    assert_int_equal(judged_cause(), OVNHA_WITHDRAWN_MAX_LAG);

    hear_heartbeat("a", "{'serves':true}"); /* it has not measured */
    assert_standing_after_a_turn("behind");
    hear_heartbeat("a", "{'serves':true,'lag':{'b':0}}");
    assert_standing_after_a_turn("current");
    assert_int_equal(judged_cause(), OVNHA_NOT_WITHDRAWN);
}

static void a_switchover_ends_the_lag(void **state)
{
    (void)state;
    become_current();
    hear_heartbeat("a", "{'serves':true,'lag':{'b':5000}}");
    assert_standing_after_a_turn("behind");
    strcpy(r->roles->handover.completed_in, "g0");
    assert_standing_after_a_turn("behind");
    strcpy(r->roles->handover.completed_in, "g1");
    assert_standing_after_a_turn("current");
}

static void pass_without_daemon(int ms)
{
    ovnha_resident_live_through(r);
    host.now += ms;
    restart_daemon();
    report_members("abc", true, 1);
}

static void a_gap_adds_to_the_lag(void **state)
{
    (void)state;
    become_current();
    hear_heartbeat("a", "{'serves':true,'lag':{'b':1000}}");
    pass_without_daemon(2000);
    assert_standing("current");
    pass_without_daemon(2000);
    assert_standing("behind");
}

static void a_gap_counts_before_the_first_measurement(void **state)
{
    (void)state;
    become_current();
    hear_heartbeat("a", "{'serves':true}");
    pass_without_daemon(MAX_LAG_MS);
    assert_standing("behind");
}

/* One of its servers may still acknowledge writes. */
static void a_gap_counts_while_the_active_node_restarts(void **state)
{
    (void)state;
    become_current();
    hear_heartbeat("a", "{'lag':{'b':0}}");
    pass_without_daemon(MAX_LAG_MS);
    assert_standing("behind");
}

static void a_gap_is_no_lag_behind_gates(void **state)
{
    (void)state;
    become_current();
    hear_heartbeat("a", "{'serves':true,'gated':true}");
    pass_without_daemon(MAX_LAG_MS);
    assert_standing("current");
}

static void a_gap_is_no_lag_while_no_node_serves(void **state)
{
    (void)state;
    become_current();
    hear_heartbeat("a", "{}");
    pass_without_daemon(MAX_LAG_MS);
    assert_standing("current");
}

static void a_gap_is_no_lag_after_the_active_node_is_lost(void **state)
{
    (void)state;
    become_current();
    hear_heartbeat("a", "{'serves':true,'lag':{'b':0}}");
    report_members("bc", true, 2);
    ovnha_resident_live_through(r);
    host.now += MAX_LAG_MS;
    restart_daemon();
    report_members("bc", true, 2);
    assert_standing("current");
}

static void a_withdrawal_survives_a_reboot(void **state)
{
    (void)state;
    become_current();
    ovnha_resident_withdraw(r, OVNHA_WITHDRAWN_LATE);
    ovnha_sync_withdraw(r, "", OVNHA_WITHDRAWN_STOPPED);
    reboot_host();
    assert_true(ovnha_sync_has_withdrawn(r));
    assert_string_equal(judgement()->withdrawn, "tb");
    ovnha_repl_join(&site, "b", "new");
    hear_state("a", &site, "{'serving':true}");
    assert_false(ovnha_sync_has_withdrawn(r));
}

static void a_withdrawal_is_saved_when_the_disk_recovers(void **state)
{
    (void)state;
    become_current();
    host.disk = DISK_STALLS;
    ovnha_resident_withdraw(r, OVNHA_WITHDRAWN_LATE);
    host.disk = DISK_FAILS;
    ovnha_resident_live_through(r);
    host.disk = DISK_WORKS;
    ovnha_resident_live_through(r);
    reboot_host();
    assert_true(ovnha_sync_has_withdrawn(r));
}

/*
 * Reports.
 */

static void a_lost_claim_is_reported_after_its_file_is_gone(void **state)
{
    (void)state;
    become_current();
    assert_true(json_is_true(json_object_get(sent, "unbroken")));
    ovnha_sync_standing_event(r, OVNHA_ON_RESYNC);
    assert_true(json_is_false(json_object_get(sent, "unbroken")));
    assert_true(json_is_false(json_object_get(sent, "kept-power")));
    assert_int_equal(claims_when_sent, 0);
}

static void the_claims_of_another_node_reach_the_decision(void **state)
{
    (void)state;
    hear_state("c", &site, "{'kept-power':true,'final-barrier':'last'}");
    assert_true(ovnha_find_report(judgement(), "c")->kept_power);
    assert_false(ovnha_find_report(judgement(), "c")->unbroken);
    assert_false(ovnha_find_report(judgement(), "c")->candidate);
    assert_string_equal(ovnha_find_report(judgement(), "c")->final_barrier, "last");
    hear_state("c", &site, "{'unbroken':true,'candidate':true}");
    assert_false(ovnha_find_report(judgement(), "c")->kept_power);
    assert_true(ovnha_find_report(judgement(), "c")->unbroken);
    assert_true(ovnha_find_report(judgement(), "c")->candidate);
}

/* Only the token shows that the replica has the writes from before its attachment. */
static void the_attachment_of_another_node_is_not_confirmed_by_itself(void **state)
{
    (void)state;
    hear_state("c", &site, "{'attachment':'new'}");
    assert_string_equal(ovnha_resident_peer(r, "c")->state.attachment, "new");
    assert_string_equal(ovnha_resident_peer(r, "c")->state.confirmed, "");
    hear_state("c", &site, "{'attachment':'new','confirmed':'new'}");
    assert_string_equal(ovnha_resident_peer(r, "c")->state.confirmed, "new");
}

/* Its node may have stored a newer state since, or may still have kept its power. */
static void a_lost_daemon_has_no_report(void **state)
{
    (void)state;
    hear_state("c", &site, "{'looked':false}");
    assert_non_null(ovnha_find_report(judgement(), "c"));
    lose_daemon("c", true);
    assert_null(ovnha_find_report(judgement(), "c"));
    assert_non_null(ovnha_voters_find(&judgement()->online, "c"));
    assert_int_equal(judgement()->off.n, 0);
    report_members("ab", true, 2);
    assert_null(ovnha_voters_find(&judgement()->online, "c"));
}

static void a_node_without_a_state_reports_after_reading_its_databases(void **state)
{
    static const struct ovnha_repl_state none;

    (void)state;
    hear_state("c", &none, "{'looked':false}");
    assert_null(ovnha_find_report(judgement(), "c"));
    assert_false(ovnha_resident_peer(r, "c")->state.blank);
    hear_state("c", &none, "{'unreadable':'record.json'}");
    assert_false(ovnha_resident_peer(r, "c")->state.blank);
    hear_state("c", &none, "{}");
    assert_non_null(ovnha_find_report(judgement(), "c"));
    assert_true(ovnha_resident_peer(r, "c")->state.blank);
    lose_daemon("c", false);
    assert_false(ovnha_resident_peer(r, "c")->state.blank);
}

static void the_removal_of_another_node_lasts_until_its_next_report(void **state)
{
    (void)state;
    hear_state("c", &site, "{'removal':['g1',7]}");
    const struct ovnha_partner *c = &ovnha_resident_peer(r, "c")->state;

    assert_string_equal(c->removal.generation, "g1");
    assert_int_equal(c->removal.revision, 7);
    hear_state("c", &site, "{}");
    assert_string_equal(c->removal.generation, "");
}

/*
 * Bans.
 */

static bool is_banned(void)
{
    ovnha_resident_load_damage_ban(r);
    return judgement()->replaced;
}

static void hear_later_revision_of_own_generation(void)
{
    ovnha_repl_join(&site, "c", "new");
    hear_state("c", &site, "{}");
}

static void a_forgotten_revision_exposes_a_reverted_disk(void **state)
{
    (void)state;
    ovnha_repl_attempt(&site, "b", "g2");
    ovnha_repl_open(&site);
    restart_with(&site);
    assert_false(is_banned());
    hear_later_revision_of_own_generation();
    assert_true(is_banned());
}

static void a_host_that_has_kept_its_power_was_not_reverted(void **state)
{
    (void)state;
    become_current();
    ovnha_repl_attempt(&site, "b", "g2");
    ovnha_repl_open(&site);
    restart_with(&site);
    hear_later_revision_of_own_generation();
    assert_false(is_banned());
}

static void a_ban_ends_only_with_a_listed_token(void **state)
{
    (void)state;
    assert_int_equal(ovnha_promotion_ban_add(r->context, "damaged", NULL), OVNHA_OK);
    assert_true(is_banned());
    ovnha_instance_attachment_began(r, "tb", "a");
    ovnha_resident_live_through(r);
    assert_true(is_banned());
    ovnha_instance_attachment_ended(r);
    read_token("new");
    ovnha_resident_live_through(r);
    assert_true(is_banned());
}

/* The other nodes may have continued since they listed that token. */
static void a_ban_does_not_end_without_quorum(void **state)
{
    (void)state;
    assert_int_equal(ovnha_promotion_ban_add(r->context, "damaged", NULL), OVNHA_OK);
    assert_true(is_banned());
    report_members("b", false, 2);
    read_token("tb");
    ovnha_resident_live_through(r);
    assert_true(is_banned());
}

static void a_replaced_file_does_not_count_without_a_proof(void **state)
{
    (void)state;
    r->storage->replaced = true;
    ovnha_resident_live_through(r);
    assert_true(is_banned());
}

static void the_final_state_does_not_end_a_ban(void **state)
{
    (void)state;
    assert_int_equal(ovnha_promotion_ban_add(r->context, "damaged", NULL), OVNHA_OK);
    r->storage->replaced = has_final_state = true;
    ovnha_resident_live_through(r);
    has_final_state = false;
    assert_true(is_banned());
}

/*
 * The facts of the decision.
 */

static bool is_complete_if(bool matches)
{
    has_final_state = matches;
    ovnha_sync_check_completeness(r);
    has_final_state = false;
    return judgement()->complete;
}

/* A complete node does not wait for those that have kept their power. */
static void a_booted_node_is_complete_only_by_its_final_state(void **state)
{
    (void)state;
    assert_false(is_complete_if(false));
    r->storage->replaced = true;
    assert_false(is_complete_if(true));
    r->storage->replaced = false;
    report_members("b", false, 2);
    assert_false(is_complete_if(true));
    report_members("abc", true, 3);
    hear_state("a", &site, "{'serving':true}");
    hear_heartbeat("a", "{'serves':true}");
    assert_false(is_complete_if(true));
    hear_heartbeat("a", "{}");
    assert_true(is_complete_if(true));

    ovnha_repl_attempt(&site, "c", "g2");
    ovnha_repl_open(&site);
    hear_state("c", &site, "{'serving':true}");
    assert_false(judgement()->complete);
}

/* Only other nodes have the revision that lists its present token. */
static void a_diverged_replica_withdraws_from_the_newest_state(void **state)
{
    (void)state;
    host.disk = DISK_STALLS;
    ovnha_repl_join(&site, "b", "new");
    hear_state("c", &site, "{}");
    has_diverged = true;
    const enum ovnha_withdrawal_cause cause = judged_cause();

    has_diverged = false;
    assert_int_equal(cause, OVNHA_WITHDRAWN_DIVERGED);
}

static void the_decision_knows_quorum_the_mode_and_the_nodes(void **state)
{
    (void)state;
    assert_int_equal(judgement()->quorate, OVNHA_YES);
    assert_false(judgement()->is_synchronous);
    assert_int_equal(judgement()->n_dbs, 1);
    read_cib();
    assert_int_equal(judgement()->n_configured, 3);
    assert_string_equal(judgement()->configured[2], "c");
    r->core->context.params.synchronous = true;
    report_members("b", false, 2);
    assert_int_equal(judgement()->quorate, OVNHA_NO);
    assert_true(judgement()->is_synchronous);
}

static void a_node_without_a_state_has_no_own_report_at_first(void **state)
{
    (void)state;
    assert_int_equal(unlink(r->context->paths.record), 0);
    restart_daemon();
    assert_null(ovnha_find_report(judgement(), "b"));

    assert_int_equal(mkdir(r->context->paths.record, 0700), 0);
    restart_daemon();
    assert_non_null(ovnha_find_report(judgement(), "b"));
    assert_string_not_equal(ovnha_find_report(judgement(), "b")->unreadable, "");
}

/*
 * The facts of the role decision.
 */

static const struct ovnha_role_facts *role_facts(void)
{
    static struct ovnha_role_facts facts;

    ovnha_decision_gather(r, &facts);
    return &facts;
}

static void the_decision_awaits_a_read_after_a_change_of_the_membership(void **state)
{
    (void)state;
    read_cib();
    assert_false(role_facts()->awaits_view);
    begin_read();
    report_members("bc", true, 2);
    end_read();
    assert_true(role_facts()->awaits_view);
    read_cib();
    assert_false(role_facts()->awaits_view);
}

static void a_probe_from_before_the_active_node_rejoined_does_not_count(void **state)
{
    struct resident_holder *holder = &r->decision->holder;

    (void)state;
    report_members("bc", true, 2);
    ovnha_text_copy(holder->node, sizeof holder->node, "a");
    holder->asked_at = host.now;
    holder->answers = OVNHA_NO;
    assert_int_equal(role_facts()->holder.answers, OVNHA_NO);
    report_members("abc", true, 3);
    assert_int_equal(role_facts()->holder.answers, OVNHA_UNKNOWN);
}

static void the_decision_knows_the_own_claims(void **state)
{
    (void)state;
    become_current();
    assert_true(role_facts()->has_kept_power);
    assert_true(role_facts()->is_unbroken);
    reboot_host();
    assert_false(role_facts()->has_kept_power);
    assert_false(role_facts()->is_unbroken);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        DAEMON_TEST(a_booted_node_claims_nothing),
        DAEMON_TEST(a_token_counts_only_when_it_is_read_back),
        DAEMON_TEST(an_entry_with_another_token_does_not_count),
        DAEMON_TEST(an_admission_counts_only_when_it_is_saved),
        DAEMON_TEST(the_active_node_must_be_present),
        DAEMON_TEST(the_active_node_is_current_while_it_serves),
        DAEMON_TEST(a_removal_is_reported_without_waiting_for_the_disk),
        DAEMON_TEST(a_removal_is_not_reported_before_the_claim_is_gone),
        DAEMON_TEST(an_older_report_of_the_active_node_does_not_undo_a_removal),
        DAEMON_TEST(an_own_revision_can_be_a_removal),
        DAEMON_TEST(a_revision_that_lists_the_node_is_no_removal),
        DAEMON_TEST(a_node_that_is_being_promoted_reports_no_removal),
        DAEMON_TEST(the_recorded_active_node_reports_no_removal),
        DAEMON_TEST(a_loss_of_quorum_between_two_turns_counts),
        DAEMON_TEST(an_unknown_quorum_counts_as_lost),
        DAEMON_TEST(the_active_node_needs_quorum_unless_it_is_left_alone),
        DAEMON_TEST(a_daemon_can_start_without_quorum),
        DAEMON_TEST(the_active_node_concludes_a_loss_of_quorum_from_the_ring),
        DAEMON_TEST(only_a_pending_outage_of_a_proxy_is_awaited),
        DAEMON_TEST(a_stop_ends_the_listing),
        DAEMON_TEST(a_lone_stop_keeps_it_for_the_next_daemon),
        DAEMON_TEST(a_stopped_daemon_does_not_end_its_own_gap),
        DAEMON_TEST(a_gap_without_changes_is_harmless),
        DAEMON_TEST(the_next_daemon_knows_the_earlier_tokens),
        DAEMON_TEST(a_new_ring_makes_it_doubtful),
        DAEMON_TEST(a_new_ring_is_harmless_within_one_operation),
        DAEMON_TEST(an_unknown_ring_is_not_the_same),
        DAEMON_TEST(a_lack_of_quorum_makes_it_doubtful),
        DAEMON_TEST(a_new_server_makes_it_doubtful),
        DAEMON_TEST(another_process_with_the_pid_makes_it_doubtful),
        DAEMON_TEST(an_unknown_pid_is_not_the_same),
        DAEMON_TEST(a_torn_file_ends_the_listing),
        DAEMON_TEST(a_file_in_another_format_gives_no_listing),
        DAEMON_TEST(only_an_operation_of_pacemaker_is_a_replacement),
        DAEMON_TEST(a_listing_that_cannot_be_updated_is_removed),
        DAEMON_TEST(a_replica_is_not_promoted_while_it_is_behind),
        DAEMON_TEST(a_switchover_ends_the_lag),
        DAEMON_TEST(a_gap_adds_to_the_lag),
        DAEMON_TEST(a_gap_counts_before_the_first_measurement),
        DAEMON_TEST(a_gap_counts_while_the_active_node_restarts),
        DAEMON_TEST(a_gap_is_no_lag_behind_gates),
        DAEMON_TEST(a_gap_is_no_lag_while_no_node_serves),
        DAEMON_TEST(a_gap_is_no_lag_after_the_active_node_is_lost),
        DAEMON_TEST(a_withdrawal_survives_a_reboot),
        DAEMON_TEST(a_withdrawal_is_saved_when_the_disk_recovers),
        DAEMON_TEST(a_lost_claim_is_reported_after_its_file_is_gone),
        DAEMON_TEST(the_claims_of_another_node_reach_the_decision),
        DAEMON_TEST(the_attachment_of_another_node_is_not_confirmed_by_itself),
        DAEMON_TEST(a_lost_daemon_has_no_report),
        DAEMON_TEST(a_node_without_a_state_reports_after_reading_its_databases),
        DAEMON_TEST(the_removal_of_another_node_lasts_until_its_next_report),
        DAEMON_TEST(a_forgotten_revision_exposes_a_reverted_disk),
        DAEMON_TEST(a_host_that_has_kept_its_power_was_not_reverted),
        DAEMON_TEST(a_ban_ends_only_with_a_listed_token),
        DAEMON_TEST(a_ban_does_not_end_without_quorum),
        DAEMON_TEST(a_replaced_file_does_not_count_without_a_proof),
        DAEMON_TEST(the_final_state_does_not_end_a_ban),
        DAEMON_TEST(a_booted_node_is_complete_only_by_its_final_state),
        DAEMON_TEST(a_diverged_replica_withdraws_from_the_newest_state),
        DAEMON_TEST(the_decision_knows_quorum_the_mode_and_the_nodes),
        DAEMON_TEST(a_node_without_a_state_has_no_own_report_at_first),
        DAEMON_TEST(the_decision_awaits_a_read_after_a_change_of_the_membership),
        DAEMON_TEST(a_probe_from_before_the_active_node_rejoined_does_not_count),
        DAEMON_TEST(the_decision_knows_the_own_claims),
    };

    return cmocka_run_group_tests_name("resident_standing", tests, NULL, NULL);
}
