/* SPDX-License-Identifier: Apache-2.0 */
/* Tests what the active node's daemon orders its gate to do, and what it concludes from
 * the gate's status.  The test plays the gate. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include <ovnha/text.h>

#include "agent/host/service/gate_process.h"
#include "libovnha/copies/inheritance.h"
#include "tests/lib/captured_log.h"
#include "tests/lib/neighbours.h"

#define SESSION 7
#define STREAM  "192.0.2.2 40000 192.0.2.1 6643"

static qb_loop_t *loop;
static struct resident *r;
static struct resident_peer *replica;
static uint64_t stamp; /* of the clients' last write */
static unsigned n_restarts;

static struct gate_link {
    gate_link_callback *callback;
    void *aux;
    bool is_asked;
    const char *send_error;
    /* The arguments of the last such command, or "none". */
    char await[64], release[24], exempt[24];

    /* Its status. */
    json_int_t epoch, session, confirmed;
    bool awaited, caught_up, releases, durable, owes_flush;
} gate;

struct gate_link *ovnha_gate_link_open(const struct resident *resident, size_t i,
                                       gate_link_callback *callback, void *aux)
{
    (void)resident;
    (void)i;
    gate.callback = callback;
    gate.aux = aux;
    return &gate;
}

void ovnha_gate_link_close(struct gate_link *link)
{
    (void)link;
    gate.is_asked = false;
}

bool ovnha_gate_link_send(struct gate_link *link,
                          const struct ovnha_unixctl_command *command,
                          struct ovnha_err *err)
{
    const char *argument = command->args[0] ? command->args[0] : "";

    if (link->send_error) {
        ovnha_fail(err, OVNHA_ERR_LOST, "%s", link->send_error);
        return false;
    }
    assert_false(link->is_asked);
    link->is_asked = true;
    if (strcmp(command->method, "gate/await") == 0) {
        ovnha_text_copy(link->await, sizeof link->await, argument);
    } else if (strcmp(command->method, "gate/release") == 0) {
        ovnha_text_copy(link->release, sizeof link->release, argument);
    } else if (strcmp(command->method, "gate/exempt") == 0) {
        ovnha_text_copy(link->exempt, sizeof link->exempt, argument);
        link->owes_flush = false;
    }
    return true;
}

MOCK(bool, ovnha_client_gate_is_wanted, const struct ovnha_context *context, size_t i)
{
    (void)context;
    return i == 0;
}

MOCK(uint64_t, ovnha_peers_stamp, const struct resident *resident, size_t i)
{
    (void)resident;
    (void)i;
    return stamp;
}

MOCK(struct gate_task *, ovnha_gate_task_start, const struct resident *resident,
     enum gate_task_kind kind, size_t i, gate_task_callback *callback, void *aux)
{
    (void)resident;
    (void)i;
    (void)callback;
    (void)aux;
    n_restarts += kind == GATE_TASK_RESTART;
    return NULL;
}

static void reply(void)
{
    json_t *status = json_pack(
        "{s:I,s:b,s:b,s:[{s:I,s:s,s:i,s:s,s:i,s:I,s:b,s:b,s:b}]}", "epoch", gate.epoch,
        "releases", gate.releases, "durable", gate.durable, "replicas", "id",
        gate.session, "peer_address", "192.0.2.2", "peer_port", 40000, "local_address",
        "192.0.2.1", "local_port", 6643, "confirmed", gate.confirmed, "awaited",
        gate.awaited, "caught_up", gate.caught_up, "owes_flush", gate.owes_flush);
    char *text = json_dumps(status, 0);

    gate.is_asked = false;
    gate.callback(OVNHA_OK, text, gate.aux);
    free(text);
    json_decref(status);
}

static void answer_all(void)
{
    while (gate.is_asked) {
        reply();
    }
}

static void poll_gate(void)
{
    ovnha_synchronous_poll(r);
    answer_all();
}

/* A check of the server, which has answered. */
static void check_server(void)
{
    ovnha_synchronous_sample_stamps(r);
    ovnha_gate_settle_stamp(&r->synchronous->gate[0]);
}

/* Node a is active, and b is in sync. */
static int set_up(void **state)
{
    r = *state = new_resident("a");
    loop = qb_loop_create();
    r->core->context.params.settings = r->instance->facts.settings;
    r->core->context.params.synchronous = 1;
    begin_serving(r);
    ovnha_repl_join(&r->sync->record, "b", "attachment");
    replica = ovnha_resident_add_peer(r, "b");
    ovnha_text_copy(replica->beat.stream[0].name, OVNHA_STREAM_SIZE, STREAM);
    ovnha_text_copy(replica->lag.entry, sizeof replica->lag.entry, "attachment");
    gate = (struct gate_link){.await = "none",
                              .release = "none",
                              .exempt = "none",
                              .epoch = 2,
                              .session = SESSION,
                              .confirmed = 1,
                              .releases = true};
    stamp = 1;
    n_restarts = 0;
    r->synchronous->n_gates = 1;
    r->synchronous->gate[0].r = r;
    return ovnha_loop_timer_open(loop, NULL, NULL, &r->synchronous->timer, NULL);
}

static int tear_down(void **state)
{
    ovnha_synchronous_stop(r);
    qb_loop_destroy(loop);
    return free_resident(state);
}

/*
 * Which sessions are awaited.
 */

static void the_present_session_of_a_replica_is_awaited(void **state)
{
    (void)state;
    poll_gate();
    assert_string_equal(gate.await, "7");
    gate.session = 0;
    poll_gate();
    assert_string_equal(gate.await, "--hold");
    gate.session = SESSION + 1;
    poll_gate();
    assert_string_equal(gate.await, "8");
}

static void the_session_of_another_peer_does_not_count(void **state)
{
    (void)state;
    poll_gate();
    ovnha_text_copy(replica->beat.stream[0].name, OVNHA_STREAM_SIZE,
                    "192.0.2.2 40001 192.0.2.1 6643");
    gate.session = SESSION + 1;
    poll_gate();
    assert_string_equal(gate.await, "--hold");
}

static void a_node_that_is_no_longer_recorded_holds_all_output(void **state)
{
    (void)state;
    poll_gate();
    ovnha_text_copy(r->sync->record.active, OVNHA_NODE_SIZE, "b");
    poll_gate();
    assert_string_equal(gate.await, "--hold");
}

static void begin_removal(void)
{
    r->sync->record.in_sync.n = 1;
    r->sync->record.leaving = (struct ovnha_members){.n = 1, .member = {{.node = "b"}}};
}

static void commit_removal(void)
{
    r->synchronous->awaited.released = r->sync->record.leaving;
}

static void a_replica_is_awaited_until_its_removal_is_committed(void **state)
{
    (void)state;
    begin_removal();
    poll_gate();
    assert_string_equal(gate.await, "7");
    gate.session = 0;
    poll_gate();
    assert_string_equal(gate.await, "--hold");
    commit_removal();
    poll_gate();
    assert_string_equal(gate.await, "");
}

/* Until the next revision is committed, the one that lists the replica may prevail. */
static void the_commit_of_an_earlier_removal_does_not_count(void **state)
{
    struct ovnha_duty_facts facts;

    (void)state;
    replica->state.present = true;
    r->sync->record.voters =
        (struct ovnha_voters){.n = 2, .voter = {{.node = "a"}, {.node = "b"}}};
    const struct ovnha_repl_state joined = r->sync->record;

    begin_removal();
    commit_removal();
    const struct ovnha_repl_state removed = r->sync->record;

    for (int i = 0; i < 2; i++) {
        r->sync->record = i == 0 ? joined : removed;
        ovnha_resident_duty_facts(r, &facts);
        assert_false(ovnha_repl_is_committed(&facts));
        ovnha_synchronous_record_changed(r, &facts);
        answer_all();
        assert_string_equal(gate.await, "7");
    }
}

static void strict_mode_holds_output_without_a_replica(void **state)
{
    (void)state;
    r->core->context.params.synchronous_strict = true;
    poll_gate();
    assert_string_equal(gate.await, "7");
    begin_removal();
    commit_removal();
    poll_gate();
    assert_string_equal(gate.await, "--hold");
    assert_string_equal(gate.release, "none");
}

static void output_is_held_during_the_flush_for_a_removal(void **state)
{
    (void)state;
    poll_gate();
    r->synchronous->flush.since = 1;
    replica->lag.db[0].held = stamp;
    poll_gate();
    assert_string_equal(gate.await, "--hold");
    assert_string_equal(gate.release, "none");
}

static bool is_covered(bool awaited, bool caught_up)
{
    gate.awaited = awaited;
    gate.caught_up = caught_up;
    poll_gate();
    return ovnha_synchronous_coverage(r, 0) == OVNHA_GATE_COVERED;
}

static void a_replica_is_covered_only_while_it_is_awaited_and_caught_up(void **state)
{
    (void)state;
    assert_false(is_covered(true, false));
    assert_false(is_covered(false, true));
    assert_true(is_covered(true, true));

    /* The gate has not answered the new order, so its status is stale. */
    begin_removal();
    commit_removal();
    ovnha_synchronous_poll(r);
    assert_string_equal(gate.await, "");
    assert_int_not_equal(ovnha_synchronous_coverage(r, 0), OVNHA_GATE_COVERED);
}

static void a_new_gate_gets_its_own_orders(void **state)
{
    (void)state;
    assert_true(is_covered(true, true));
    gate.is_asked = false;
    gate.callback(OVNHA_ERR_UNAVAILABLE, "", gate.aux);
    assert_int_not_equal(ovnha_synchronous_coverage(r, 0), OVNHA_GATE_COVERED);
    ovnha_text_copy(gate.await, sizeof gate.await, "none");
    poll_gate();
    assert_string_equal(gate.await, "7");
}

/*
 * Releases without a confirmation.
 */

static void confirm_everything(void)
{
    check_server();
    gate.confirmed = gate.epoch;
    poll_gate();
    assert_true(ovnha_peer_has_stamp(replica, 0, stamp));
}

static void an_epoch_is_released_only_without_a_new_write_of_a_client(void **state)
{
    (void)state;
    poll_gate();
    assert_string_equal(gate.release, "none");
    confirm_everything();
    gate.epoch = 3;
    poll_gate();
    assert_string_equal(gate.release, "3");

    /* The write happens while the gate is being asked. */
    ovnha_synchronous_poll(r);
    stamp++;
    gate.epoch = 4;
    answer_all();
    check_server();
    poll_gate();
    assert_string_equal(gate.release, "3");
}

static void a_confirmation_covers_no_write_after_the_question(void **state)
{
    (void)state;
    confirm_everything();
    ovnha_synchronous_poll(r);
    stamp++;
    check_server();
    answer_all();
    assert_false(ovnha_peer_has_stamp(replica, 0, stamp));
}

/* The file has grown, but the gate may not have been notified yet. */
static void a_confirmation_covers_no_write_that_is_in_progress(void **state)
{
    (void)state;
    confirm_everything();
    ovnha_synchronous_sample_stamps(r);
    stamp++;
    ovnha_gate_settle_stamp(&r->synchronous->gate[0]);
    poll_gate();
    assert_false(ovnha_peer_has_stamp(replica, 0, stamp));
    r->instance->facts.server[0].answered = false;
    check_server();
    poll_gate();
    assert_false(ovnha_peer_has_stamp(replica, 0, stamp));
}

static void the_epoch_of_a_gate_without_a_watch_proves_nothing(void **state)
{
    (void)state;
    confirm_everything();
    gate.releases = false;
    gate.epoch++;
    poll_gate();
    assert_string_equal(gate.release, "none");
    stamp++;
    check_server();
    gate.confirmed = gate.epoch;
    poll_gate();
    assert_false(ovnha_peer_has_stamp(replica, 0, stamp));
}

static void a_node_that_does_not_serve_releases_nothing(void **state)
{
    (void)state;
    confirm_everything();
    r->instance->facts.memory.role = OVNHA_ROLE_BACKUP;
    r->instance->facts.server[0].sync.state = OVNHA_SYNC_BACKUP;
    gate.epoch++;
    poll_gate();
    assert_string_equal(gate.release, "none");
}

static void nothing_is_released_during_a_removal(void **state)
{
    (void)state;
    confirm_everything();
    r->sync->record.leaving = (struct ovnha_members){.n = 1, .member = {{.node = "c"}}};
    gate.epoch++;
    poll_gate();
    assert_string_equal(gate.release, "none");
}

/*
 * Durable mode.
 */

/* Node b was active, and has handed all its writes over. */
static void complete_switchover(void)
{
    struct ovnha_repl_state opened = r->sync->record;

    r->roles->promotion = r->sync->record;
    ovnha_text_copy(r->roles->promotion.active, OVNHA_NODE_SIZE, "b");
    ovnha_text_copy(replica->version, sizeof replica->version, PACKAGE_VERSION);
    replica->state.present = replica->report.unbroken = true;
    opened.in_sync.n = 1;
    ovnha_resident_carry_replicas(r, false, "barrier", &opened);
}

static void a_switchover_proves_no_flush(void **state)
{
    (void)state;
    complete_switchover();
    assert_true(ovnha_peer_has_stamp(replica, 0, stamp));
    r->core->context.params.synchronous_durable = true;
    complete_switchover();
    assert_false(ovnha_peer_has_stamp(replica, 0, stamp));
    stamp++;
    ovnha_peers_note_flushed(r, 0);
    assert_true(ovnha_peer_has_stamp(replica, 0, stamp - 1));
}

static void a_gate_that_does_not_flush_is_replaced(void **state)
{
    (void)state;
    r->core->context.params.synchronous_durable = gate.durable = true;
    poll_gate();
    ovnha_synchronous_supervise(r);
    assert_int_equal(n_restarts, 0);
    gate.durable = false;
    answer_all();
    ovnha_synchronous_supervise(r);
    assert_int_equal(n_restarts, 1);
}

/* A heartbeat of node b.  Version 1.4.0 sends no `durable`, which is then null here. */
static void hear_replica(bool is_flushed, json_t *durable)
{
    json_auto_t *message =
        json_pack("{s:{s:i,s:b,s:[],s:{},s:b,s:o*}}", "beat", "at", 1, "serves", false,
                  "streams", "late", "flushed", is_flushed, "durable", durable);
    struct ovnha_group group = {.self = 1};

    replica->nodeid = 2;
    r->peers->group = &group;
    assert_true(ovnha_resident_hear_beat(r, replica->nodeid, message));
    r->peers->group = nullptr;
    poll_gate();
}

static void connect_without_flushes(void)
{
    r->core->context.params.synchronous_durable = gate.durable = true;
    poll_gate();
    gate.owes_flush = true;
}

static void only_a_replica_that_is_not_durable_is_exempted(void **state)
{
    (void)state;
    connect_without_flushes();
    hear_replica(false, json_integer(1));
    assert_string_equal(gate.exempt, "none");
    hear_replica(true, json_integer(2)); /* only its other database */
    assert_string_equal(gate.exempt, "7");
}

static void a_replica_of_1_4_0_that_never_flushes_is_exempted(void **state)
{
    (void)state;
    connect_without_flushes();
    hear_replica(false, nullptr);
    assert_string_equal(gate.exempt, "7");
}

static void a_durable_replica_of_1_4_0_is_not_exempted(void **state)
{
    (void)state;
    connect_without_flushes();
    hear_replica(true, nullptr);
    assert_string_equal(gate.exempt, "none");
    hear_replica(false, nullptr); /* a flush is pending */
    assert_string_equal(gate.exempt, "none");
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

/*
 * What the list of inherited generations says about the gate.
 */

static bool is_confirmed; /* as last published */

MOCK(enum ovnha_result, ovnha_inheritance_publish,
     const struct ovnha_inheritance_request *request, bool *is_pending,
     struct ovnha_err *err)
{
    (void)is_pending;
    (void)err;
    is_confirmed = request->is_confirmed;
    return OVNHA_OK;
}

static bool publishes_confirmed(void)
{
    ovnha_storage_update_inheritance(r, ovnha_synchronous_awaits_replica(r),
                                     ovnha_synchronous_may_leak(r));
    return is_confirmed;
}

static void follow_quorum(void)
{
    static struct ovnha_invocation invocation;

    r->core->context.invocation = &invocation;
    r->membership->configured.n = 2;
    r->membership->configured.quorum.has_device = true;
    r->membership->requires_quorum = true;
    poll_gate();
}

static void a_leak_ends_the_confirmation_for_the_generation(void **state)
{
    json_t **findings = &r->synchronous->gate[0].findings;

    (void)state;
    follow_quorum();
    ovnha_storage_publish_inheritance(r, "g1", false);
    assert_true(publishes_confirmed());

    *findings = json_pack("{s:[s]}", "bypassing", "ptcp:6999");
    assert_false(publishes_confirmed());
    json_object_clear(*findings);
    assert_false(publishes_confirmed());

    ovnha_storage_publish_inheritance(r, "g2", false);
    assert_true(publishes_confirmed());
    r->synchronous->probe.problem = (struct ovnha_err){"a reply came first"};
    assert_false(publishes_confirmed());
}

static void a_new_daemon_cannot_rule_out_an_earlier_leak(void **state)
{
    (void)state;
    follow_quorum();
    is_confirmed = true;
    assert_false(publishes_confirmed());
}

static void the_cause_of_a_lost_connection_is_logged_once(void **state)
{
    (void)state;
    capture_log("end of file");
    for (int i = 0; i < 3; i++) {
        ovnha_synchronous_poll(r);
        gate.callback(OVNHA_ERR_LOST, "end of file", gate.aux);
    }
    assert_int_equal(end_capture(), 1);
    poll_gate();
    gate.send_error = "broken pipe";
    capture_log(gate.send_error);
    poll_gate();
    poll_gate();
    assert_int_equal(end_capture(), 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(the_present_session_of_a_replica_is_awaited),
        TEST(the_session_of_another_peer_does_not_count),
        TEST(a_node_that_is_no_longer_recorded_holds_all_output),
        TEST(a_replica_is_awaited_until_its_removal_is_committed),
        TEST(the_commit_of_an_earlier_removal_does_not_count),
        TEST(strict_mode_holds_output_without_a_replica),
        TEST(output_is_held_during_the_flush_for_a_removal),
        TEST(a_replica_is_covered_only_while_it_is_awaited_and_caught_up),
        TEST(a_new_gate_gets_its_own_orders),
        TEST(an_epoch_is_released_only_without_a_new_write_of_a_client),
        TEST(a_confirmation_covers_no_write_after_the_question),
        TEST(a_confirmation_covers_no_write_that_is_in_progress),
        TEST(the_epoch_of_a_gate_without_a_watch_proves_nothing),
        TEST(a_node_that_does_not_serve_releases_nothing),
        TEST(nothing_is_released_during_a_removal),
        TEST(a_switchover_proves_no_flush),
        TEST(a_gate_that_does_not_flush_is_replaced),
        TEST(only_a_replica_that_is_not_durable_is_exempted),
        TEST(a_replica_of_1_4_0_that_never_flushes_is_exempted),
        TEST(a_durable_replica_of_1_4_0_is_not_exempted),
        TEST(a_leak_ends_the_confirmation_for_the_generation),
        TEST(a_new_daemon_cannot_rule_out_an_earlier_leak),
        TEST(the_cause_of_a_lost_connection_is_logged_once),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
