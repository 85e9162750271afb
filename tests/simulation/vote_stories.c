/* SPDX-License-Identifier: Apache-2.0 */
/* A node whose vote is needed either stores it or leaves. */
#include "client_stories.h"

#include <errno.h>

#include "agent/host/operation/fencing_request.h"
#include "agent/resident/peers.h"
#include "agent/resident/storage.h"
#include "disks.h"
#include "faults.h"

#define TAKEOVER_MS 45000

static struct host *active, *replica, *others[2];

static void start_durable(size_t n)
{
    end_hosts();
    begin_clients(n, 1, BOTH);
    write_every_ms = 1000;
    clients.staying = clients.arriving = BOTH;
    active = start(others);
    replica = others[0];
}

static void await_service_by(const struct host *host, int limit_ms)
{
    for (int ms = 0; address_holder() != host || !are_all_served(); ms += 100) {
        assert_in_range(ms, 0, limit_ms);
        pass(100);
    }
}

static void assert_row(const struct host *host, const char *name)
{
    assert_string_equal(ovnha_decision(host->helper)->row.service.name, name);
}

static void a_hung_voter_keeps_the_role_despite_a_closed_port(void **state)
{
    (void)state;
    start_durable(2);
    active->state_directory.is_stalled = true;
    path_of(active)->dropped = NB;
    assert_int_equal(moves_in(SETTLE_MS), 0);
    assert_int_equal(service_now().arriving, SB);
    assert_row(active, "cannot-vote");
    restore_directories(active);
    await_service_by(replica, SETTLE_MS);
    assert_true(active->is_on);
}

static void a_hung_voter_gives_way_if_two_others_vote(void **state)
{
    (void)state;
    start_durable(3);
    active->state_directory.is_stalled = true;
    path_of(active)->dropped = NB;
    assert_int_equal(moves_in(SETTLE_MS), 1);
    assert_true(are_all_served());
    assert_true(active->is_on);
}

static void a_hung_voter_is_fenced_if_no_flush_returns(void **state)
{
    (void)state;
    start_durable(2);
    active->write_ms = FOR_GOOD * 1000;
    await_service_by(replica, TAKEOVER_MS);
    assert_false(active->is_on);
}

static void a_hung_voter_is_fenced_although_its_runtime_directory_is_full(void **state)
{
    (void)state;
    start_durable(2);
    active->write_ms = FOR_GOOD * 1000;
    active->runtime_directory.errnum = ENOSPC;
    await_service_by(replica, TAKEOVER_MS);
    assert_false(active->is_on);
}

static void a_hung_voter_is_fenced_if_it_has_no_carrier(void **state)
{
    (void)state;
    start_durable(2);
    active->state_directory.is_stalled = true;
    path_of(active)->lacks_carrier = true;
    await_service_by(replica, TAKEOVER_MS);
    assert_false(active->is_on);
}

static void a_hung_voter_is_not_fenced_if_its_disk_returns_in_time(void **state)
{
    (void)state;
    start_durable(2);
    active->state_directory.is_stalled = true;
    path_of(active)->lacks_carrier = true;
    for (int ms = 0; ovnha_decision(active->helper)->service != OVNHA_SERVING_LEAVES;
         ms += 10) {
        assert_in_range(ms, 0, SETTLE_MS);
        pass(10);
    }
    restore_directories(active);
    await_service_by(replica, TAKEOVER_MS);
    assert_true(active->is_on);
}

static void a_hung_voter_is_fenced_if_an_administrator_moves_the_role(void **state)
{
    (void)state;
    start_durable(2);
    active->state_directory.is_stalled = true;
    assert_int_equal(moves_in(SETTLE_MS), 0);
    assert_true(are_all_served());
    active->managed.is_banned = true;
    await_service_by(replica, TAKEOVER_MS);
    assert_false(active->is_on);
}

/* Both faults begin at once, so only a new write can reveal that of the replica. */
static void a_hung_replica_gets_no_role_from_a_full_disk(void **state)
{
    const unsigned moves = n_voluntary_moves;

    (void)state;
    start_durable(2);
    replica->state_directory.is_stalled = true;
    active->has_full_disk = true;
    assert_int_equal(moves_in(SETTLE_MS), 0);
    assert_int_equal(n_voluntary_moves, moves);
    assert_row(active, "no-successor");
}

static void a_hung_replica_is_not_promoted_as_the_last_node(void **state)
{
    (void)state;
    start_durable(2);
    replica->state_directory.is_stalled = true;
    pass(SETTLE_MS);
    const unsigned changes = replica->managed.role_changes;

    power_off(active);
    pass(SETTLE_MS);
    assert_int_equal(replica->managed.role_changes, changes);
    restore_directories(replica);
    await_service_by(replica, SETTLE_MS);
}

static void a_hung_replica_is_fenced_if_a_restart_needs_its_vote(void **state)
{
    (void)state;
    start_durable(2);
    replica->state_directory.is_stalled = true;
    assert_int_equal(moves_in(SETTLE_MS), 0);
    assert_true(replica->is_on);
    kill_server(active, 0);
    pass(1000);
    await_service_by(active, 2 * SETTLE_MS);
    assert_false(replica->is_on);
}

static void a_hung_replica_is_not_fenced_for_a_standby(void **state)
{
    (void)state;
    start_durable(2);
    replica->state_directory.is_stalled = true;
    pass(SETTLE_MS);
    replica->managed.is_standby = true;
    pass(SETTLE_MS);
    assert_true(replica->is_on);
    assert_int_equal(replica->managed.role, ROLE_STOPPED);
    assert_true(are_all_served());
}

static void assert_no_failed_stop_for(const struct host *host, int limit_ms)
{
    for (int ms = 0; ms < limit_ms; ms += 100) {
        pass(100);
        assert_false(host->managed.has_failed_stop);
    }
}

/* Pacemaker would block the resource until a cleanup. */
static void a_hung_voter_fails_no_stop_without_fencing(void **state)
{
    (void)state;
    start_durable(2);
    has_fencing = false;
    pass(SETTLE_MS);
    active->write_ms = FOR_GOOD * 1000;
    assert_no_failed_stop_for(active, SETTLE_MS);
    active->managed.is_banned = true;
    assert_no_failed_stop_for(active, SETTLE_MS);
    active->write_ms = 0;
    await_service_by(replica, 2 * SETTLE_MS);
}

static void a_slow_disk_fails_no_stop_after_an_outdated_request(void **state)
{
    (void)state;
    start_durable(2);
    replica->write_ms = 5000;
    pass(SETTLE_MS);
    ovnha_fencing_request_set(replica->helper->context, true);
    assert_true(ovnha_fencing_request_exists(replica->helper->context));
    replica->managed.is_standby = true;
    assert_no_failed_stop_for(replica, SETTLE_MS);
    assert_true(replica->is_on);
    assert_int_equal(replica->managed.role, ROLE_STOPPED);
}

static void a_hung_active_node_counts_as_no_voter(void **state)
{
    (void)state;
    start_durable(2);
    assert_true(ovnha_peers_at(replica->helper, 0)->votes);
    active->state_directory.is_stalled = true;
    pass(SETTLE_MS);
    assert_false(ovnha_peers_at(replica->helper, 0)->votes);
}

/* Status derives the code of its finding from "writable". */
static void a_hung_state_directory_leaves_the_databases_writable(void **state)
{
    (void)state;
    start_durable(2);
    replica->state_directory.is_stalled = true;
    for (int ms = 0; !*ovnha_storage_write_trouble(replica->helper, 0); ms += 100) {
        assert_in_range(ms, 0, SETTLE_MS);
        pass(100);
    }
    here = replica;
    json_t *files = ovnha_resident_files_to_json(replica->helper);
    const json_t *file = json_object_get(files, "nb");

    here = NULL;
    assert_true(json_is_true(json_object_get(file, "hung")));
    assert_true(json_is_true(json_object_get(file, "writable")));
    json_decref(files);
}

static void a_failed_voter_leaves_although_its_runtime_directory_is_full(void **state)
{
    (void)state;
    start_durable(2);
    active->state_directory.errnum = EIO;
    active->runtime_directory.errnum = ENOSPC;
    path_of(active)->lacks_carrier = true;
    await_service_by(replica, TAKEOVER_MS);
}

static void a_failed_voter_awaits_no_barrier_without_its_gate(void **state)
{
    (void)state;
    start_durable(2);
    active->state_directory.errnum = EIO;
    path_of(active)->lacks_carrier = true;
    for (int ms = 0; !active->managed.calling || active->world.score > 0; ms++) {
        assert_in_range(ms, 0, SETTLE_MS);
        pass(1);
    }
    active->cannot_start_gate = true;
    kill_gates(active);
    await_service_by(replica, CALL_MS / 4);
}

static void a_node_gives_way_only_after_its_gate_is_back_or_given_up(void **state)
{
    (void)state;
    for (int k = 0; k < 4; k++) {
        start_durable(2);
        active->has_full_disk = true;
        active->state_directory.errnum = k < 2 ? 0 : EIO;
        active->cannot_start_gate = k % 2;
        kill_gates(active);
        await_service_by(replica, TAKEOVER_MS);
    }
}

static void a_failed_voter_serves_until_a_replica_has_its_relay(void **state)
{
    (void)state;
    end_hosts();
    begin_clients(3, 1, BOTH | RELAY);
    write_every_ms = 1000;
    clients.staying = BOTH | RELAY;
    active = start(others);
    path_of(others[0])->relay = path_of(others[1])->relay = RELAY_CUT_OFF;
    active->state_directory.errnum = EIO;
    assert_int_equal(moves_in(SETTLE_MS), 0);
    assert_true(are_all_served());
    path_of(others[0])->relay = RELAY_SOUND;
    await_service_by(others[0], TAKEOVER_MS);
}

/* The role could not return if the replica had a fault that only a promotion reveals. */
static void a_failed_voter_stays_until_it_has_to_go(void **state)
{
    (void)state;
    for (int k = 0; k < 4; k++) {
        start_durable(2);
        active->state_directory.errnum = EIO;
        assert_int_equal(moves_in(SETTLE_MS), 0);
        assert_true(are_all_served());
        assert_row(active, "cannot-vote");
        active->managed.is_banned = k == 0;
        active->managed.is_standby = k == 1;
        if (k == 2) {
            kill_server(active, 0);
        } else if (k == 3) {
            power_off(active);
        }
        await_service_by(replica, TAKEOVER_MS);
    }
}

static const struct CMUnitTest stories[] = {
    CLIENT_STORY_IN(NORTHBOUND_ONLY, a_hung_voter_keeps_the_role_despite_a_closed_port),
    CLIENT_STORY_IN(NORTHBOUND_ONLY, a_hung_voter_gives_way_if_two_others_vote),
    CLIENT_STORY_IN(NORTHBOUND_ONLY, a_hung_voter_is_fenced_if_no_flush_returns),
    CLIENT_STORY_IN(NORTHBOUND_ONLY,
                    a_hung_voter_is_fenced_although_its_runtime_directory_is_full),
    CLIENT_STORY_IN(NORTHBOUND_ONLY, a_hung_voter_is_fenced_if_it_has_no_carrier),
    CLIENT_STORY_IN(NORTHBOUND_ONLY,
                    a_hung_voter_is_not_fenced_if_its_disk_returns_in_time),
    CLIENT_STORY_IN(NORTHBOUND_ONLY,
                    a_hung_voter_is_fenced_if_an_administrator_moves_the_role),
    CLIENT_STORY_IN(NORTHBOUND_ONLY, a_hung_replica_gets_no_role_from_a_full_disk),
    CLIENT_STORY_IN(NORTHBOUND_ONLY, a_hung_replica_is_not_promoted_as_the_last_node),
    CLIENT_STORY_IN(NORTHBOUND_ONLY,
                    a_hung_replica_is_fenced_if_a_restart_needs_its_vote),
    CLIENT_STORY_IN(NORTHBOUND_ONLY, a_hung_replica_is_not_fenced_for_a_standby),
    CLIENT_STORY_IN(NORTHBOUND_ONLY, a_hung_voter_fails_no_stop_without_fencing),
    CLIENT_STORY_IN(NORTHBOUND_ONLY, a_slow_disk_fails_no_stop_after_an_outdated_request),
    CLIENT_STORY_IN(NORTHBOUND_ONLY, a_hung_active_node_counts_as_no_voter),
    CLIENT_STORY_IN(NORTHBOUND_ONLY,
                    a_hung_state_directory_leaves_the_databases_writable),
    CLIENT_STORY_IN(NORTHBOUND_ONLY,
                    a_failed_voter_leaves_although_its_runtime_directory_is_full),
    CLIENT_STORY_IN(NORTHBOUND_ONLY, a_failed_voter_awaits_no_barrier_without_its_gate),
    CLIENT_STORY_IN(NORTHBOUND_ONLY,
                    a_node_gives_way_only_after_its_gate_is_back_or_given_up),
    CLIENT_STORY_IN(NORTHBOUND_ONLY, a_failed_voter_serves_until_a_replica_has_its_relay),
    CLIENT_STORY_IN(NORTHBOUND_ONLY, a_failed_voter_stays_until_it_has_to_go),
};

const struct stories vote_stories = {stories, sizeof stories / sizeof stories[0]};
