/* SPDX-License-Identifier: Apache-2.0 */
/* Tests which reads and events the daemon passes to protocol/liveness. */
#include "tests/lib/lone_daemon.h"

static const struct ovnha_node_status started = {
    .entry = OVNHA_NODE_EXPECTED, .is_started = true, .result_time = 100};
static const struct ovnha_node_status left_running = {.entry = OVNHA_NODE_SHUT_DOWN,
                                                      .is_started = true};
static const struct ovnha_node_status reset = {.entry = OVNHA_NODE_RESET};
static const struct ovnha_node_status unfenced = {.entry = OVNHA_NODE_EXPECTED,
                                                  .lacks_fencing = true};

static struct ovnha_node_status stopped(uint32_t id, int64_t time)
{
    return (struct ovnha_node_status){
        .entry = OVNHA_NODE_EXPECTED, .stop = id, .result_time = time};
}

/*
 * The fencer, which answers when the test says so.
 */

static const struct ovnha_task_class *question;
static void (*take_answer)(void *aux);
static json_t *fencings;

MOCK(enum ovnha_result, ovnha_task_start_watched, struct ovnha_task *task,
     const struct ovnha_task_class *class, void *aux, qb_loop_t *loop,
     enum qb_loop_priority priority, void (*ended)(void *aux), struct ovnha_err *err)
{
    (void)task;
    (void)aux;
    (void)loop;
    (void)priority;
    (void)err;
    question = class;
    take_answer = ended;
    return OVNHA_OK;
}

MOCK(bool, ovnha_task_take, struct ovnha_task *task, struct ovnha_task_outcome *outcome,
     void *data)
{
    (void)task;
    memset(data, 0, question->data_size);
    *outcome = (struct ovnha_task_outcome){.result = OVNHA_OK};
    outcome->result = question->run(
        &(struct ovnha_task_call){.aux = r, .data = data, .err = &outcome->err});
    return true;
}

static json_t *get_fencings(const struct ovnha_provider *p, struct ovnha_err *err)
{
    (void)p;
    (void)err;
    return fencings;
}

/* The daemon must have a reason to ask. */
static void report_fencing(const char *node, int id)
{
    provider.get_fencings = get_fencings;
    question = NULL;
    r->peers->fencer.again_at = 0;
    ovnha_peers_gather_evidence(r);
    assert_non_null(question);
    fencings = json_pack("{s:i}", node, id);
    host.now++;
    take_answer(r);
}

/*
 * The result.
 */

static const char *evidence_of(const char *node)
{
    ovnha_peers_gather_evidence(r);
    return ovnha_evidence_name(ovnha_resident_peer(r, node)->state.evidence);
}

static void assert_evidence(const char *name)
{
    assert_string_equal(evidence_of("c"), name);
}

static void assert_read_gives(struct ovnha_node_status status, const char *name)
{
    cib.c = status;
    read_cib();
    assert_evidence(name);
}

static void start_c(void)
{
    hear_state("c", &site, "{}");
    assert_read_gives(started, "heard");
}

static void cut_off_c(void)
{
    lose_daemon("c", false);
    report_members("ab", true, 2);
}

static void fence_c(void)
{
    start_c();
    cut_off_c();
    assert_read_gives(reset, "fenced");
}

/*
 * Outdated reads.
 */

/* During the read, c is started and its daemon crashes. */
static void a_read_from_before_the_loss_does_not_count(void **state)
{
    (void)state;
    assert_evidence("none");
    cib.c = stopped(7, 90);
    begin_read();
    hear_state("c", &site, "{}");
    lose_daemon("c", true);
    end_read();
    assert_evidence("daemon-exited");
    assert_read_gives(started, "daemon-exited");
    assert_read_gives(stopped(9, 110), "stop-recorded");
}

/* The stop has overtaken the news that the daemon has gone. */
static void a_read_counts_only_once(void **state)
{
    (void)state;
    start_c();
    assert_read_gives(stopped(7, 110), "heard");
    assert_evidence("heard");
    lose_daemon("c", true);
    assert_read_gives(stopped(7, 110), "stop-recorded");
}

/* c has returned from that fencing, which the fencer still lists. */
static void a_read_from_before_the_answer_of_the_fencer_does_not_count(void **state)
{
    (void)state;
    assert_read_gives(reset, "none");
    begin_read();
    report_fencing("c", 5);
    end_read();
    assert_evidence("none");
    assert_read_gives(started, "none");
}

static void a_read_after_the_answer_of_the_fencer_counts(void **state)
{
    (void)state;
    assert_read_gives(reset, "none");
    report_fencing("a", 5);
    assert_read_gives(reset, "none");
    report_fencing("c", 5);
    assert_read_gives(reset, "fenced");
}

static bool asks_fencer(void)
{
    question = NULL;
    ovnha_peers_gather_evidence(r);
    return question != NULL;
}

static void the_fencer_is_asked_again_after_a_pause(void **state)
{
    (void)state;
    assert_false(asks_fencer());
    assert_read_gives(reset, "none");
    report_fencing("a", 5);
    assert_false(asks_fencer());
    assert_true(ovnha_peers_awaits_evidence(r));
    host.now += 1000;
    assert_true(asks_fencer());
    assert_read_gives(stopped(7, 90), "stop-recorded");
    assert_false(asks_fencer());
    assert_false(ovnha_peers_awaits_evidence(r));
}

/* Fencing may have been enabled since that read. */
static void a_read_from_before_the_absence_does_not_count(void **state)
{
    (void)state;
    assert_read_gives(unfenced, "none");
    report_members("ab", true, 2);
    assert_evidence("none");
    assert_read_gives(unfenced, "assumed");
    report_members("abc", true, 3);
    assert_read_gives(unfenced, "none");
}

static void no_node_is_absent_before_corosync_reports(void **state)
{
    (void)state;
    restart_daemon();
    assert_read_gives(unfenced, "none");
}

static void a_replica_has_left_only_after_it_has_left_corosync(void **state)
{
    (void)state;
    start_c();
    lose_daemon("c", true);
    assert_read_gives(left_running, "daemon-exited");
    begin_read();
    report_members("ab", true, 2);
    end_read();
    assert_evidence("daemon-exited");
    assert_read_gives(left_running, "left-cluster");
}

static void an_active_node_that_has_left_may_still_serve(void **state)
{
    (void)state;
    hear_state("a", &site, "{'serving':true}");
    assert_string_equal(evidence_of("a"), "heard");
    lose_daemon("a", true);
    report_members("bc", true, 2);
    cib.a = left_running;
    read_cib();
    assert_string_equal(evidence_of("a"), "daemon-exited");
}

static void an_unreachable_replica_has_not_left(void **state)
{
    (void)state;
    start_c();
    cut_off_c();
    assert_read_gives(left_running, "unreachable");
}

/* A new controller marks c as down, because it has never seen it join. */
static void a_reset_after_a_failed_read_is_no_fencing(void **state)
{
    (void)state;
    start_c();
    cut_off_c();
    cib.fails = true;
    assert_read_gives(started, "unreachable");
    cib.fails = false;
    assert_read_gives(reset, "unreachable");
}

static void a_slow_read_is_no_failure(void **state)
{
    (void)state;
    start_c();
    cut_off_c();
    cib.c = reset;
    begin_read();
    host.now += 3000;
    ovnha_view_keep(r);
    assert_true(ovnha_view(r)->is_slow);
    assert_evidence("unreachable");
    end_read();
    assert_evidence("fenced");
}

static void a_caller_gets_only_a_read_that_began_after_its_question(void **state)
{
    (void)state;
    read_cib();
    begin_read();
    host.now++;
    assert_int_equal(ovnha_view_await(r), OVNHA_UNKNOWN);
    end_read();
    assert_int_equal(ovnha_view_await(r), OVNHA_UNKNOWN);
    end_read();
    assert_int_equal(ovnha_view_await(r), OVNHA_YES);
    ovnha_view_keep(r); /* the next turn */
    assert_int_equal(ovnha_view_await(r), OVNHA_UNKNOWN);
    cib.fails = true;
    read_cib();
    assert_int_equal(ovnha_view_await(r), OVNHA_NO);
}

/*
 * Corosync's node list.
 */

static void a_node_is_removed_only_if_every_node_has_a_name(void **state)
{
    struct ovnha_cluster_nodes *nodes = &r->membership->configured;

    (void)state;
    strcpy(nodes->node[2].name, "nodeid-3");
    assert_evidence("none");
    assert_false(ovnha_resident_peer(r, "c")->state.removed);
    nodes->node[2].name[0] = '\0';
    assert_evidence("none");
    nodes->n = 0;
    assert_evidence("none");
    nodes->n = 2;
    assert_evidence("removed");
    assert_true(ovnha_resident_peer(r, "c")->state.removed);
    nodes->n = 3;
    assert_evidence("none");
}

static void a_node_without_a_name_may_be_a_member(void **state)
{
    (void)state;
    strcpy(r->membership->configured.node[2].name, "nodeid-3");
    assert_read_gives(unfenced, "none");
}

static void an_unheard_voter_is_known_by_its_id(void **state)
{
    (void)state;
    ovnha_voters_put(&site.before, "d", "id-d"); /* its dismissal is not settled */
    restart_with(&site);
    assert_string_equal(evidence_of("d"), "removed");
    assert_string_equal(ovnha_resident_peer(r, "d")->state.id, "id-d");
    assert_null(ovnha_resident_peer(r, "b"));
}

static void a_node_that_reports_is_not_removed(void **state)
{
    (void)state;
    start_c();
    r->membership->configured.n = 2;
    assert_evidence("heard");
    assert_false(ovnha_resident_peer(r, "c")->state.removed);
}

/*
 * Reports.
 */

static bool decision_counts_c_as_off(void)
{
    ovnha_sync_update_judgement(r);
    return ovnha_voters_find(&ovnha_sync_judgement(r)->off, "c") != NULL;
}

static void a_stopped_node_is_off_once_its_daemon_no_longer_votes(void **state)
{
    (void)state;
    start_c();
    assert_false(ovnha_peers_instance_is_off(r, "c"));
    hear_state("c", &site, "{'stopped':true}");
    assert_true(ovnha_peers_instance_is_off(r, "c"));
    assert_false(decision_counts_c_as_off());
    lose_daemon("c", true);
    assert_true(decision_counts_c_as_off());
}

static void an_unknown_node_is_not_off(void **state)
{
    (void)state;
    start_c();
    cut_off_c();
    assert_false(ovnha_peers_instance_is_off(r, "c"));
    assert_false(ovnha_peers_instance_is_off(r, "stranger"));
    assert_false(decision_counts_c_as_off());
}

/* Neither the next turn nor the next daemon may count it as off. */
static void a_report_ends_the_evidence_at_once(void **state)
{
    (void)state;
    fence_c();
    hear_state("c", &site, "{}");
    assert_false(ovnha_peers_instance_is_off(r, "c"));
    restart_daemon();
    assert_evidence("silent");
}

static void a_lost_daemon_has_no_session(void **state)
{
    (void)state;
    hear_state("c", &site, "{'attachment':'tc','confirmed':'tc'}");
    const struct ovnha_partner *c = &ovnha_resident_peer(r, "c")->state;

    assert_string_equal(c->confirmed, "tc");
    lose_daemon("c", true);
    assert_false(c->present);
    assert_string_equal(c->attachment, "");
    assert_string_equal(c->confirmed, "");
}

/*
 * The next daemon.
 */

static void evidence_lasts_until_the_host_reboots(void **state)
{
    (void)state;
    fence_c();
    restart_daemon();
    assert_evidence("fenced");
    reboot_host();
    assert_evidence("none");
}

static void a_new_token_ends_the_evidence_of_an_earlier_daemon(void **state)
{
    (void)state;
    fence_c();
    ovnha_repl_join(&site, "c", "new");
    restart_with(&site);
    assert_evidence("silent");
}

static void evidence_that_cannot_be_updated_is_removed(void **state)
{
    (void)state;
    fence_c();
    host.has_full_runtime_directory = true;
    hear_state("c", &site, "{}");
    restart_daemon();
    assert_evidence("none");
}

static void a_stop_from_before_the_last_report_stays_spent(void **state)
{
    (void)state;
    assert_read_gives(stopped(7, 90), "stop-recorded");
    hear_state("c", &site, "{}");
    restart_daemon();
    assert_read_gives(stopped(7, 90), "silent");
    assert_read_gives(stopped(5, 80), "silent"); /* from a saved CIB */
    assert_read_gives(stopped(9, 110), "stop-recorded");
}

static void a_fencing_from_before_the_last_report_stays_spent(void **state)
{
    (void)state;
    assert_read_gives(reset, "none");
    report_fencing("c", 5);
    assert_read_gives(reset, "fenced");
    hear_state("c", &site, "{}");
    restart_daemon();
    assert_read_gives(reset, "silent");
    report_fencing("c", 5);
    assert_read_gives(reset, "silent");
}

static void restart_with_evidence(int format, const char *name)
{
    json_t *file = ovnha_context_load(r->context, OVNHA_STATE_LIVENESS);
    json_t *c = json_object_get(json_object_get(file, "nodes"), "c");

    json_object_set_new(file, "format", json_integer(format));
    assert_int_equal(json_object_set_new(c, "evidence", json_string(name)), 0);
    assert_int_equal(ovnha_context_store(r->context, OVNHA_STATE_LIVENESS, file, 0, NULL),
                     OVNHA_OK);
    restart_daemon();
}

static void an_invalid_file_is_no_evidence(void **state)
{
    const int format = OVNHA_STATE_FORMAT(OVNHA_STATE_LIVENESS);

    (void)state;
    assert_evidence("none");
    restart_with_evidence(format + 1, "fenced");
    assert_evidence("none");
    restart_with_evidence(format, "removed");
    assert_evidence("none");
    restart_with_evidence(format, "fenced");
    assert_evidence("fenced");
}

/*
 * Unsupported versions.
 */

static void refuse_c(void)
{
    hear_state("c", &site, "{'version':'1.3.0'}");
    assert_evidence("unsupported");
    assert_false(ovnha_resident_is_there(r, "c"));
}

static void only_versions_before_the_last_release_are_refused(void **state)
{
    static const char *const refused[] = {"{'version':'0.1.0','member':null}",
                                          "{'version':null}",
                                          "{'version':''}",
                                          "{'version':'0.10.0'}",
                                          "{'version':'1.3.9','protocol':4}",
                                          "{'version':'1.3.0','stopped':true}"};
    static const char *const accepted[] = {"{'version':'1.4.0'}", "{'version':'1.10.0'}",
                                           "{}"};

    (void)state;
    for (size_t i = 0; i < sizeof refused / sizeof refused[0]; i++) {
        hear_state("c", &site, refused[i]);
        assert_evidence("unsupported");
        hear_state("c", &site, accepted[i % (sizeof accepted / sizeof accepted[0])]);
        assert_evidence("heard");
        lose_daemon("c", true);
    }
}

static void a_refused_node_never_counts_as_off(void **state)
{
    (void)state;
    refuse_c();
    assert_read_gives(started, "unsupported");
    lose_daemon("c", true);
    assert_read_gives(stopped(1, 200), "unsupported");
    cut_off_c();
    assert_read_gives(reset, "unsupported");
    assert_read_gives(unfenced, "unsupported");
    restart_daemon();
    assert_read_gives(stopped(2, 300), "unsupported");
    assert_false(ovnha_peers_instance_is_off(r, "c"));
}

static void a_refusal_ends_an_earlier_report_of_a_stop(void **state)
{
    (void)state;
    start_c();
    hear_state("c", &site, "{'stopped':true}");
    lose_daemon("c", true);
    assert_evidence("stop-reported");
    refuse_c();
    assert_false(ovnha_resident_peer(r, "c")->stopped);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        DAEMON_TEST(a_read_from_before_the_loss_does_not_count),
        DAEMON_TEST(a_read_counts_only_once),
        DAEMON_TEST(a_read_from_before_the_answer_of_the_fencer_does_not_count),
        DAEMON_TEST(a_read_after_the_answer_of_the_fencer_counts),
        DAEMON_TEST(the_fencer_is_asked_again_after_a_pause),
        DAEMON_TEST(a_read_from_before_the_absence_does_not_count),
        DAEMON_TEST(no_node_is_absent_before_corosync_reports),
        DAEMON_TEST(a_replica_has_left_only_after_it_has_left_corosync),
        DAEMON_TEST(an_active_node_that_has_left_may_still_serve),
        DAEMON_TEST(an_unreachable_replica_has_not_left),
        DAEMON_TEST(a_reset_after_a_failed_read_is_no_fencing),
        DAEMON_TEST(a_slow_read_is_no_failure),
        DAEMON_TEST(a_caller_gets_only_a_read_that_began_after_its_question),
        DAEMON_TEST(a_node_is_removed_only_if_every_node_has_a_name),
        DAEMON_TEST(a_node_without_a_name_may_be_a_member),
        DAEMON_TEST(an_unheard_voter_is_known_by_its_id),
        DAEMON_TEST(a_node_that_reports_is_not_removed),
        DAEMON_TEST(a_stopped_node_is_off_once_its_daemon_no_longer_votes),
        DAEMON_TEST(an_unknown_node_is_not_off),
        DAEMON_TEST(a_report_ends_the_evidence_at_once),
        DAEMON_TEST(a_lost_daemon_has_no_session),
        DAEMON_TEST(evidence_lasts_until_the_host_reboots),
        DAEMON_TEST(a_new_token_ends_the_evidence_of_an_earlier_daemon),
        DAEMON_TEST(only_versions_before_the_last_release_are_refused),
        DAEMON_TEST(a_refused_node_never_counts_as_off),
        DAEMON_TEST(a_refusal_ends_an_earlier_report_of_a_stop),
        DAEMON_TEST(evidence_that_cannot_be_updated_is_removed),
        DAEMON_TEST(a_stop_from_before_the_last_report_stays_spent),
        DAEMON_TEST(a_fencing_from_before_the_last_report_stays_spent),
        DAEMON_TEST(an_invalid_file_is_no_evidence),
    };

    return cmocka_run_group_tests_name("resident_evidence", tests, NULL, NULL);
}
