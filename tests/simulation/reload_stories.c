/* SPDX-License-Identifier: Apache-2.0 */
/* Scenarios in which Pacemaker has recorded the active instance's reload as a start.  The
 * simulated Pacemaker sends no notification before a promotion. */
#include "stories.h"

static struct host *active, *others[2];

static void run_on_active(const char *action)
{
    active->managed.calling = action;
    retry_call(active);
    for (int ms = 0; active->managed.calling; ms++) {
        assert_true(ms < CALL_MS);
        assert_false(ovnha_pacemaker_changes_ports(active->helper));
        pass(1);
    }
}

static void reload(void)
{
    end_hosts();
    begin(3, 1);
    active = start(others);
    put_off_monitors();
    run_on_active("reload-agent");
    active->managed.role = ROLE_STARTED;
    put_off_monitors();
}

static bool is_writable(const struct host *host)
{
    return host->world.server[0].active;
}

static bool is_replica_promoted(void)
{
    return is_writable(others[0]) || is_writable(others[1]);
}

static bool needs_demote(void)
{
    json_t *answer = ask_helper(active, "ovnha/needs-demote", "");
    const bool needs = json_is_true(answer);

    json_decref(answer);
    return needs;
}

static void promotion_waits_until_a_monitor_has_demoted(void **state)
{
    (void)state;
    reload();
    active->managed.is_banned = true;
    pass(5000);
    assert_false(is_replica_promoted());
    run_on_active("monitor");
    pass(2000);
    assert_true(is_replica_promoted());
    assert_false(is_writable(active));
}

static void promotion_does_not_wait_for_a_lost_host(void **state)
{
    (void)state;
    reload();
    active->managed.is_banned = true;
    pass(1000);
    accept_all_losses();
    power_off(active);
    pass(10000);
    assert_true(is_replica_promoted());
}

static void monitor_does_not_demote_an_unmanaged_instance(void **state)
{
    (void)state;
    reload();
    is_in_maintenance = true;
    run_on_active("monitor");
    assert_true(is_writable(active));
    is_in_maintenance = false;
}

static void monitor_of_the_promoted_role_does_not_demote(void **state)
{
    (void)state;
    reload();
    active->managed.role = ROLE_PROMOTED;
    run_on_active("monitor");
    assert_true(is_writable(active));
    assert_false(ovnha_pacemaker_has_forgotten_role(active->helper));
}

static void promote_or_probe_makes_the_role_known(void **state)
{
    (void)state;
    for (int probes = 0; probes < 2; probes++) {
        reload();
        assert_true(ovnha_pacemaker_has_forgotten_role(active->helper));
        active->managed.is_unknown = probes;
        pass(2000);
        assert_int_equal(active->managed.role, ROLE_PROMOTED);
        assert_false(ovnha_pacemaker_has_forgotten_role(active->helper));
    }
}

static void stop_does_not_repeat_a_failed_demote(void **state)
{
    (void)state;
    reload();
    is_in_maintenance = true;
    assert_true(needs_demote());
    active->lacks_processes = true;
    run_on_active("demote");
    assert_true(is_writable(active));
    assert_false(needs_demote());
    is_in_maintenance = active->lacks_processes = false;
}

static const struct CMUnitTest stories[] = {
    STORY(promotion_waits_until_a_monitor_has_demoted),
    STORY(promotion_does_not_wait_for_a_lost_host),
    STORY(monitor_does_not_demote_an_unmanaged_instance),
    STORY(monitor_of_the_promoted_role_does_not_demote),
    STORY(promote_or_probe_makes_the_role_known),
    STORY(stop_does_not_repeat_a_failed_demote),
};

const struct stories reload_stories = {stories, sizeof stories / sizeof stories[0]};
