/* SPDX-License-Identifier: Apache-2.0 */
/* Scenarios in which Pacemaker does not take the virtual IP from a node.  Every host
 * finds the address on its own interface. */
#include "stories.h"

#include "agent/host/listeners/address_mute.h"
#include "agent/host/listeners/announce.h"
#include "commands.h"
#include "witness.h"

#define PROMPT_MS 1500

static struct host *active, *others[2];
static int n_announcements, n_removals;
static bool lacks_nftables;

MOCK(enum ovnha_result, ovnha_address_mute, const char *resource, const char *address,
     int *fd, struct ovnha_err *err)
{
    (void)resource;
    (void)address;
    if (lacks_nftables) {
        return ovnha_fail(err, OVNHA_ERR_SYSTEM, "no nftables");
    }
    *fd = -1;
    here->muted_in_life = here->life + 1;
    return OVNHA_OK;
}

MOCK(void, ovnha_address_unmute, const char *resource, const char *address, int fd)
{
    (void)resource;
    (void)address;
    (void)fd;
    here->muted_in_life = 0;
}

MOCK(void, ovnha_address_remove, const char *address)
{
    (void)address;
    n_removals++;
}

MOCK(enum ovnha_result, ovnha_announce_address, const char *address,
     struct ovnha_err *err)
{
    (void)address;
    (void)err;
    n_announcements++;
    return OVNHA_OK;
}

/* The kernel ends the filter with its daemon. */
static bool is_muted(const struct host *host)
{
    return host->helper && host->muted_in_life == host->life + 1;
}

static int count_announcements(int ms)
{
    n_announcements = 0;
    pass(ms);
    return n_announcements;
}

static void start_without_fencing(const char *owner)
{
    has_fencing = lacks_nftables = false;
    address_owner = owner;
    active = start(others);
    n_removals = 0;
    assert_false(is_muted(active));
}

/* Only the link to one replica fails.  The others form a ring, but the active node's
 * Corosync forms one after another, reports none, and so keeps its Pacemaker idle. */
static void cut_one_link(void)
{
    active->has_unsettled_ring = active->managed.is_left_alone = true;
    cut_off(active);
    pass(PROMPT_MS);
}

static void repair_link(void)
{
    active->has_unsettled_ring = active->managed.is_left_alone = false;
    heal();
    assert_all_is_well();
    assert_false(is_muted(the_active()));
}

static void a_node_with_an_unsettled_ring_is_muted(void **state)
{
    (void)state;
    start_without_fencing("managed");
    cut_one_link();
    assert_true(is_muted(active));
    pass(SETTLE_MS);
    assert_true(is_muted(active));
    assert_ptr_not_equal(the_active(), active);
    assert_false(is_muted(the_active()));
    repair_link();
}

static void so_is_a_replica_on_which_the_address_has_just_started(void **state)
{
    (void)state;
    start_without_fencing("managed");
    active = others[0];
    cut_one_link();
    pass(SETTLE_MS);
    assert_true(is_muted(active));
    repair_link();
}

static void an_address_that_pacemaker_would_keep_is_left_alone(void **state)
{
    static const char *const owners[] = {"", "unmanaged"};

    (void)state;
    start_without_fencing("managed");
    for (size_t i = 0; i < sizeof owners / sizeof owners[0]; i++) {
        address_owner = owners[i];
        pass(5000);
        active = the_active();
        cut_one_link();
        assert_false(accepts_writes(active));
        assert_false(is_muted(active));
        repair_link();
    }
}

static void a_node_that_serves_in_maintenance_keeps_answering(void **state)
{
    (void)state;
    start_without_fencing("managed");
    is_in_maintenance = true;
    pass(5000);
    cut_one_link();
    assert_true(accepts_writes(active));
    assert_false(is_muted(active));
    is_in_maintenance = false;
    repair_link();
}

static void a_failed_filter_is_tried_again(void **state)
{
    (void)state;
    start_without_fencing("managed");
    lacks_nftables = true;
    cut_one_link();
    assert_false(accepts_writes(active));
    lacks_nftables = false;
    pass(2000);
    assert_true(is_muted(active));
    repair_link();
}

/* That node may have the address, and no daemon to mute it. */
static void the_address_is_announced_when_a_node_leaves(void **)
{
    start_without_fencing("managed");
    assert_int_equal(count_announcements(5000), 0);
    power_off(&hosts[active == &hosts[0]]);
    assert_int_equal(count_announcements(20000), 6);
}

static void a_node_that_serves_again_reclaims_the_address(void **state)
{
    (void)state;
    start_without_fencing("managed");
    assert_int_equal(count_announcements(5000), 0);
    for (size_t i = 0; i < n_hosts; i++) {
        hosts[i].managed.is_left_alone = true;
    }
    cut_one_link();
    assert_true(is_muted(active));
    assert_int_equal(count_announcements(2000), 0);
    active->has_unsettled_ring = false;
    heal();
    assert_int_not_equal(count_announcements(PROMPT_MS), 0);
    assert_true(accepts_writes(active));
    assert_false(is_muted(active));
    pass(10000);
    assert_int_equal(count_announcements(5000), 0);
}

static void the_next_daemon_mutes_it_again(void **state)
{
    (void)state;
    start_without_fencing("managed");
    active->managed.is_left_alone = true;
    cut_off(active);
    pass(PROMPT_MS);
    kill_helper(active);
    assert_false(is_muted(active));
    if (!active->helper) {
        begin_helper(active);
    }
    pass(PROMPT_MS);
    assert_true(is_muted(active));
    repair_link();
}

/* As when the Pacemaker of the former active node has died. */
static void a_replica_is_muted_only_while_the_active_node_has_the_address(void **state)
{
    (void)state;
    start_without_fencing("unmanaged");
    assert_true(is_muted(others[0]));
    others[0]->managed.is_left_alone = others[1]->managed.is_left_alone = true;
    power_off(active);
    pass(PROMPT_MS);
    assert_false(is_muted(others[0]));
}

static void the_address_is_removed_when_corosync_dies(void **state)
{
    (void)state;
    start_without_fencing("managed");
    end_corosync(active);
    pass(PROMPT_MS);
    assert_int_equal(n_removals, 1);
}

static void it_stays_when_the_cluster_is_stopped_in_maintenance(void **state)
{
    (void)state;
    start_without_fencing("managed");
    is_in_maintenance = true;
    pass(5000);
    leave_cluster(others[0]);
    leave_cluster(active);
    pass(PROMPT_MS);
    assert_int_equal(n_removals, 0);
}

static void the_loser_of_the_witness_vote_is_muted_before_its_reset(void **state)
{
    (void)state;
    end_hosts();
    begin(2, 1);
    has_witness = requires_quorum = true;
    active = start(others);
    active->managed.is_left_alone = true;
    isolate_host(active, 100);
    pass(PROMPT_MS);
    assert_true(active->is_on);
    assert_true(is_muted(active));
    assert_false(is_muted(others[0]));
}

static const struct CMUnitTest stories[] = {
    STORY(a_node_with_an_unsettled_ring_is_muted),
    STORY(so_is_a_replica_on_which_the_address_has_just_started),
    STORY(an_address_that_pacemaker_would_keep_is_left_alone),
    STORY(a_node_that_serves_in_maintenance_keeps_answering),
    STORY(the_address_is_announced_when_a_node_leaves),
    STORY(a_failed_filter_is_tried_again),
    STORY(a_node_that_serves_again_reclaims_the_address),
    STORY(the_next_daemon_mutes_it_again),
    STORY(a_replica_is_muted_only_while_the_active_node_has_the_address),
    STORY(the_address_is_removed_when_corosync_dies),
    STORY(it_stays_when_the_cluster_is_stopped_in_maintenance),
    STORY(the_loser_of_the_witness_vote_is_muted_before_its_reset),
};

const struct stories address_stories = {stories, sizeof stories / sizeof stories[0]};
