/* SPDX-License-Identifier: Apache-2.0 */
/* Scenarios of two hosts with a quorum device.  After every event, promises.c checks that
 * a host that serves has every write that a gate has acknowledged. */
#include "stories.h"

#include "bookkeeping.h"
#include "disks.h"
#include "person_stories.h"
#include "tests/lib/mock.h"
#include "witness.h"

/* Well below WATCHDOG_FENCING_MS. */
#define FAILOVER_MS 2000
#define STALE_MS    1200

static struct host *active, *replica;

static void start_site(enum synchronous_mode mode, bool requires_only_quorum)
{
    struct host *others[2];

    end_hosts();
    begin(2, 1);
    has_witness = true;
    requires_quorum = requires_only_quorum;
    set_synchronous_mode(mode);
    active = start(others);
    replica = others[0];
}

static void start_witness_site(void)
{
    start_site(SYNCHRONOUS, true);
}

static bool acknowledges_within(int ms)
{
    const int before = count_acknowledged();

    pass(ms);
    return count_acknowledged() > before;
}

static void assert_serves_soon(const struct host *host)
{
    pass(FAILOVER_MS);
    assert_true(accepts_writes(host));
    assert_true(acknowledges_within(500));
}

static void assert_waits_for_peer(void)
{
    assert_false(acknowledges_within(SETTLE_MS));
    assert_false(somebody_serves());
}

static void assert_recovers(void)
{
    heal();
    power_on_all();
    assert_all_is_well();
}

/*
 * The loss of one machine or cable.
 */

static void either_host_is_lost_and_never_fenced(void **state)
{
    (void)state;
    for (int loses_active = 0; loses_active < 2; loses_active++) {
        start_witness_site();
        fencing_fails = true;
        power_off(loses_active ? active : replica);
        assert_serves_soon(loses_active ? replica : active);
        pass(SETTLE_MS);
        assert_true(acknowledges_within(500));
        assert_recovers();
    }
}

/* A real Pacemaker would abort its transition, and then wait for the fencing. */
static void the_survivor_keeps_its_score_until_it_is_promoted(void **state)
{
    (void)state;
    start_witness_site();
    const int score = replica->world.score;

    replica->managed.is_left_alone = true;
    power_off(active);
    pass(FAILOVER_MS);
    assert_int_equal(replica->world.score, score);
    replica->managed.is_left_alone = false;
    assert_serves_soon(replica);
}

/* The attribute is due when the active node is lost. */
static void the_survivor_postpones_its_attributes(void **state)
{
    (void)state;
    start_witness_site();
    pass(SETTLE_MS);
    store_attribute(replica, "set-aside", "stale");
    ovnha_resident_publish_anew(replica->helper);
    replica->managed.is_left_alone = true;
    power_off(active);
    pass(FAILOVER_MS);
    assert_shows(replica, "set-aside", "stale");
    replica->managed.is_left_alone = false;
    pass(SETTLE_MS);
    assert_shows(replica, "set-aside", "0");
}

static void the_loss_of_the_witness_pauses_nothing(void **state)
{
    (void)state;
    start_witness_site();
    must_serve = active;
    set_witness_power(false);
    pass(SETTLE_MS);
    set_witness_power(true);
    pass(3000);
    must_serve = NULL;
    power_off(active);
    assert_serves_soon(replica);
}

static void the_active_node_survives_a_cut_link(void **state)
{
    (void)state;
    start_witness_site();
    must_serve = active;
    cut_off(replica);
    assert_serves_soon(active);
    pass(SETTLE_MS);
    assert_recovers();
}

/* Corosync still reports quorum after max_lag, but delivers nothing. */
static void an_isolated_active_node_acknowledges_nothing_on_a_stale_quorum(void **state)
{
    (void)state;
    start_witness_site();
    fencing_fails = replica->managed.is_left_alone = true;
    isolate_host(active, 30000);
    assert_false(acknowledges_within(29000));
    assert_true(accepts_writes(active));
    assert_true(ovnha_repl_is_listed(&active->helper->sync->record, replica->name));
    active->managed.is_left_alone = true;
    replica->managed.is_left_alone = false;
    assert_serves_soon(replica);
    assert_false(accepts_writes(active));
    active->managed.is_left_alone = false;
    assert_recovers();
}

static void a_former_active_node_returns_unfenced(void **state)
{
    static const int absences[] = {10, 100, 300, 1000, 5000, SETTLE_MS};

    (void)state;
    for (size_t i = 0; i < 2 * sizeof absences / sizeof absences[0]; i++) {
        start_witness_site();
        fencing_fails = true;
        if (i % 2) {
            pause_host(active);
        } else {
            isolate_host(active, STALE_MS);
        }
        pass(absences[i / 2]);
        wake_host(active, STALE_MS);
        assert_recovers();
    }
}

static void a_new_daemon_keeps_the_witness(void **state)
{
    (void)state;
    start_witness_site();
    fencing_fails = true;
    kill_helper(replica);
    begin_helper(replica);
    pass(5);
    power_off(active);
    assert_serves_soon(replica);
    kill_helper(replica);
    begin_helper(replica);
    assert_serves_soon(replica);
}

static void one_node_is_off_and_another_machine_reboots(void **state)
{
    (void)state;
    start_witness_site();
    power_off(active);
    pass(2 * WATCHDOG_FENCING_MS);
    set_witness_power(false);
    pass(SETTLE_MS);
    assert_false(somebody_serves());
    set_witness_power(true);
    assert_serves_soon(replica);
    power_off(replica);
    power_on(replica);
    assert_serves_soon(replica);
    assert_recovers();
}

/* The site has notify=false, and the gate waits for the replica. */
static void a_replica_follows_at_once_without_a_notification(void **state)
{
    (void)state;
    start_witness_site();
    active->managed.is_banned = true;
    for (int ms = 0; ms < FAILOVER_MS && !accepts_writes(replica); ms++) {
        pass(1);
    }
    assert_true(accepts_writes(replica));
    assert_true(acknowledges_within(300));
}

/* Corosync reports no new membership for that. */
static void a_device_is_added_to_a_running_cluster(void **state)
{
    struct host *others[2];

    (void)state;
    for (int device_is_first = 0; device_is_first < 2; device_is_first++) {
        end_hosts();
        begin(2, 1);
        set_synchronous_mode(SYNCHRONOUS);
        active = start(others);
        *(device_is_first ? &has_witness : &requires_quorum) = true;
        pass(5000);
        has_witness = requires_quorum = true;
        update_witness();
        pass(device_is_first ? 5000 : 35000);
        assert_true(ovnha_membership_shares_witness(active->helper));
        assert_true(ovnha_membership_shares_witness(others[0]->helper));
    }
}

/*
 * Sites that wait for fencing.
 */

static void assert_active_node_waits_for_fencing(void)
{
    power_off(replica);
    assert_false(acknowledges_within(WATCHDOG_FENCING_MS - 1000));
    pass(2000);
    assert_serves_soon(active);
}

static void a_resource_that_requires_fencing_waits_for_it(void **state)
{
    (void)state;
    start_site(SYNCHRONOUS, false);
    assert_active_node_waits_for_fencing();
}

/* The survivor has a new session, but has never lost quorum. */
static void a_resource_that_requires_fencing_needs_no_shared_session(void **state)
{
    (void)state;
    for (int loses_active = 0; loses_active < 2; loses_active++) {
        start_site(SYNCHRONOUS, false);
        must_serve = loses_active ? NULL : active;
        set_witness_power(false);
        set_witness_power(true);
        power_off(loses_active ? active : replica);
        pass(WATCHDOG_FENCING_MS + 1000);
        assert_serves_soon(loses_active ? replica : active);
    }
}

/* Such a peer would not notice that it has been away. */
static void a_peer_that_reports_no_witness_is_not_outvoted(void **state)
{
    (void)state;
    start_witness_site();
    replica->ignores_witness = true;
    pass(2000);
    assert_active_node_waits_for_fencing();
}

static void an_asynchronous_northbound_waits_for_fencing(void **state)
{
    (void)state;
    start_site(ASYNCHRONOUS, true);
    isolate_host(active, 5000);
    pass(WATCHDOG_FENCING_MS - 1000);
    assert_false(accepts_writes(replica));
    pass(SETTLE_MS);
    assert_ptr_equal(the_active(), replica);
}

/*
 * Outdated nodes.
 */

/* `away` misses acknowledged writes, and the host that has them is then lost. */
static void outdate(struct host *away)
{
    struct host *other = away == active ? replica : active;

    pause_host(away);
    pass(FAILOVER_MS);
    assert_true(acknowledges_within(500));
    power_off(other);
    pass(1000);
}

static void an_outdated_replica_wakes_alone(void **state)
{
    (void)state;
    start_witness_site();
    outdate(replica);
    wake_host(replica, STALE_MS);
    assert_waits_for_peer();
    assert_recovers();
}

static void an_outdated_active_node_wakes_alone(void **state)
{
    (void)state;
    start_witness_site();
    outdate(active);
    wake_host(active, STALE_MS);
    assert_waits_for_peer();
    assert_recovers();
}

/* It misses the end of the maintenance, and wakes with its old CIB.  A new daemon may be
 * unable to read that at first. */
static void an_outdated_unmanaged_node_wakes_alone(void **state)
{
    (void)state;
    for (int trouble = 0; trouble < 3; trouble++) {
        start_witness_site();
        is_in_maintenance = true;
        pass(5000);
        pause_host(active);
        is_in_maintenance = false;
        pass(2 * WATCHDOG_FENCING_MS);
        assert_serves_soon(replica);
        power_off(replica);
        is_in_maintenance = true;
        wake_host(active, STALE_MS);
        assert_false(acknowledges_within(WATCHDOG_FENCING_MS));
        if (trouble > 0) {
            kill_helper(active);
            active->has_silent_cib = trouble > 1;
            begin_helper(active);
        }
        assert_false(acknowledges_within(10000));
        active->has_silent_cib = false;
        record_fencing(replica);
        assert_false(acknowledges_within(SETTLE_MS));
        power_off(active);
        is_in_maintenance = false;
        assert_recovers();
    }
}

static void an_interrupted_unmanaged_node_continues_when_its_peer_reports(void **state)
{
    (void)state;
    start_witness_site();
    is_in_maintenance = true;
    pass(5000);
    must_serve = active;
    isolate_host(active, STALE_MS);
    pass(5000);
    heal();
    assert_serves_soon(active);
    assert_int_equal(ovnha_membership_quorate(active->helper), OVNHA_YES);
    is_in_maintenance = false;
    assert_all_is_well();
}

/* Its successor is lost before it has learned of that promotion. */
static void an_outvoted_node_rejoins_without_a_daemon(void **state)
{
    (void)state;
    start_witness_site();
    fencing_fails = active->managed.is_left_alone = true;
    isolate_host(active, STALE_MS);
    assert_serves_soon(replica);
    kill_helper(active);
    heal();
    assert_true(acknowledges_within(3000));
    assert_null(active->helper);
    power_off(replica);
    fencing_fails = active->managed.is_left_alone = false;
    assert_waits_for_peer();
    assert_recovers();
}

static void an_outdated_node_gets_a_new_daemon_when_it_wakes(void **state)
{
    (void)state;
    for (int is_active = 0; is_active < 2; is_active++) {
        start_witness_site();
        struct host *away = is_active ? active : replica;

        kill_helper(away);
        outdate(away);
        wake_host(away, 1);
        pass(1);
        if (!away->helper) {
            begin_helper(away);
        }
        assert_waits_for_peer();
        assert_recovers();
    }
}

static void an_outdated_node_reboots_alone(void **state)
{
    (void)state;
    for (int is_active = 0; is_active < 2; is_active++) {
        start_witness_site();
        struct host *away = is_active ? active : replica;

        outdate(away);
        power_off(away);
        power_on(away);
        assert_waits_for_peer();
        assert_recovers();
    }
}

/* It is paused at each step of its promotion, and the former active node returns. */
static void a_node_wakes_alone_in_its_promotion(void **state)
{
    (void)state;
    for (int ms = 0; ms < 300; ms += 20) {
        start_witness_site();
        active->managed.is_banned = true;
        pass(ms);
        pause_host(replica);
        active->managed.is_banned = false;
        pass(5000);
        power_off(active);
        wake_host(replica, 1);
        pass(2 * WATCHDOG_FENCING_MS);
        assert_recovers();
    }
}

/*
 * Random sequences.
 */

static void do_anything(void)
{
    static const int stale_times[] = {1, 300, STALE_MS, 8000};
    struct host *host = &hosts[any_of(2)];
    const int event = any_of(16);

    print_message("#   %.3f: event %d, %s\n", (double)ovnha_now() / 1000, event,
                  host->name);
    switch (event) {
    case 0:
    case 1:
        pause_host(host);
        break;
    case 2:
    case 3:
    case 4:
        wake_host(host, stale_times[any_of(4)]);
        break;
    case 5:
        isolate_host(host, stale_times[any_of(4)]);
        break;
    case 6:
        if (host->side == 0) {
            cut_off(host);
        }
        break;
    case 7:
        heal();
        break;
    case 8:
        power_off(host);
        break;
    case 9:
        set_witness_power(any_of(2));
        break;
    case 10:
        kill_helper(host);
        break;
    case 11:
        kill_server(host, (size_t)any_of(DATABASES));
        break;
    case 12:
        host->managed.is_banned = !host->managed.is_banned;
        break;
    case 13:
        /* The peer is lost in the worst moment. */
        if (is_paused(host)) {
            power_off(&hosts[host == &hosts[0]]);
            wake_host(host, stale_times[any_of(4)]);
        }
        break;
    default:
        if (!host->is_on) {
            power_on(host);
        }
    }
}

void run_any_witness_order(unsigned seed, unsigned variations)
{
    static const int pauses[] = {10, 100, 1000, 5000, 15000};

    begin(2, seed);
    has_witness = requires_quorum = true;
    has_fencing = seed % 8 != 4;
    set_varied_mode(seed % 7 == 0 ? STRICTLY_SYNCHRONOUS : SYNCHRONOUS, variations);
    power_on_all();
    pass(10000);
    fencing_fails = seed % 3 == 0;
    for (int i = 0; i < 14; i++) {
        do_anything();
        pass(pauses[any_of(5)]);
    }
    fencing_fails = false;
    set_witness_power(true);
    for (size_t i = 0; i < n_hosts; i++) {
        hosts[i].managed.is_banned = false;
        wake_host(&hosts[i], 1);
    }
    heal();
    pass(10000);
    assert_recovers();
    end_hosts();
}

static const struct CMUnitTest stories[] = {
    STORY_IN(NONDURABLE, either_host_is_lost_and_never_fenced),
    STORY_IN(NONDURABLE, the_survivor_keeps_its_score_until_it_is_promoted),
    STORY_IN(NONDURABLE, the_survivor_postpones_its_attributes),
    STORY_IN(NONDURABLE, the_loss_of_the_witness_pauses_nothing),
    STORY_IN(NONDURABLE, the_active_node_survives_a_cut_link),
    STORY_IN(NONDURABLE, an_isolated_active_node_acknowledges_nothing_on_a_stale_quorum),
    STORY_IN(NONDURABLE, a_former_active_node_returns_unfenced),
    STORY_IN(NONDURABLE, a_new_daemon_keeps_the_witness),
    STORY_IN(NONDURABLE, one_node_is_off_and_another_machine_reboots),
    STORY_IN(NONDURABLE, a_replica_follows_at_once_without_a_notification),
    STORY_IN(NONDURABLE, a_device_is_added_to_a_running_cluster),
    STORY_IN(NONDURABLE, a_resource_that_requires_fencing_waits_for_it),
    STORY_IN(NONDURABLE, a_resource_that_requires_fencing_needs_no_shared_session),
    STORY_IN(NONDURABLE, a_peer_that_reports_no_witness_is_not_outvoted),
    STORY_IN(NONDURABLE, an_asynchronous_northbound_waits_for_fencing),
    STORY_IN(NONDURABLE, an_outdated_replica_wakes_alone),
    STORY_IN(NONDURABLE, an_outdated_active_node_wakes_alone),
    STORY_IN(NONDURABLE, an_outdated_unmanaged_node_wakes_alone),
    STORY_IN(NONDURABLE, an_interrupted_unmanaged_node_continues_when_its_peer_reports),
    STORY_IN(NONDURABLE, an_outvoted_node_rejoins_without_a_daemon),
    STORY_IN(NONDURABLE, an_outdated_node_gets_a_new_daemon_when_it_wakes),
    STORY_IN(NONDURABLE, an_outdated_node_reboots_alone),
    STORY_IN(NONDURABLE, a_node_wakes_alone_in_its_promotion),
};

const struct stories witness_stories = {stories, sizeof stories / sizeof stories[0]};
