/* SPDX-License-Identifier: Apache-2.0 */
/* Which sites let the promotion follow the quorum. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "libovnha/protocol/quorum_site.h"

static struct ovnha_quorum_site site;

static void reset(void)
{
    site = (struct ovnha_quorum_site){.n_nodes = 2,
                                      .requires_quorum = true,
                                      .is_synchronous = true,
                                      .no_quorum_policy = ""};
    ovnha_quorum_settings_take(&site.quorum, "quorum.device.model", "net");
}

static void assert_obstacle(const char *name)
{
    assert_string_equal(ovnha_quorum_obstacle_name(ovnha_quorum_obstacle(&site)), name);
    reset();
}

static void each_key_of_corosync_counts(void **state)
{
    static const char *const cases[][3] = {
        {"quorum.provider", "corosync_votequorum", ""},
        {"quorum.device.net.algorithm", "ffsplit", ""},
        {"quorum.device.net.tie_breaker", "highest", ""},
        {"quorum.device.votes", "1", ""},
        {"quorum.expected_votes", "3", ""},
        {"quorum.two_node", "0", ""},
        {"quorum.wait_for_all", "1", ""},
        {"quorum.last_man_standing_window", "10000", ""},
        {"nodelist.node.1.quorum_votes", "1", ""},
        {"quorum.two_node", "1", "no-majority"},
        {"quorum.auto_tie_breaker", "1", "no-majority"},
        {"quorum.last_man_standing", "1", "no-majority"},
        {"quorum.allow_downscale", "1", "no-majority"},
        {"quorum.device.net.algorithm", "lms", "algorithm"},
        {"quorum.device.net.algorithm", "2nodelms", "algorithm"},
        {"quorum.device.net.algorithm", "test", "algorithm"},
        {"quorum.device.model", "disk", "algorithm"},
        {"quorum.device.votes", "0", "votes"},
        {"quorum.device.votes", "2", "votes"},
        {"quorum.expected_votes", "1", "votes"},
        {"nodelist.node.0.quorum_votes", "3", "votes"},
        {"nodelist.node.12.quorum_votes", "0", "votes"},
    };

    (void)state;
    reset();
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        ovnha_quorum_settings_take(&site.quorum, cases[i][0], cases[i][1]);
        assert_int_equal(ovnha_quorum_has_witness(&site), !cases[i][2][0]);
        assert_obstacle(cases[i][2]);
    }
    ovnha_quorum_settings_take(&site.quorum, "quorum.device.net.port", "15403");
    assert_int_equal(site.quorum.port, 15403);
}

static void a_witness_decides_only_between_two_hosts(void **state)
{
    (void)state;
    reset();
    site.quorum.has_device = false;
    assert_obstacle("no-device");
    site.n_nodes = 4;
    assert_obstacle("not-two-nodes");
    site.is_bundled = true;
    assert_obstacle("bundle");
}

/* The daemon watches its session on these sites all the same. */
static void each_setting_of_pacemaker_counts(void **state)
{
    static const char *const policies[][2] = {{"stop", ""},
                                              {"demote", ""},
                                              {"suicide", ""},
                                              {"freeze", "no-quorum-policy"},
                                              {"ignore", "no-quorum-policy"}};

    (void)state;
    reset();
    for (size_t i = 0; i < sizeof policies / sizeof policies[0]; i++) {
        site.no_quorum_policy = policies[i][0];
        assert_obstacle(policies[i][1]);
    }
    site.is_synchronous = false;
    assert_obstacle("asynchronous");
    site.requires_quorum = false;
    assert_true(ovnha_quorum_has_witness(&site));
    assert_obstacle("requires");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_key_of_corosync_counts),
        cmocka_unit_test(a_witness_decides_only_between_two_hosts),
        cmocka_unit_test(each_setting_of_pacemaker_counts),
    };

    return cmocka_run_group_tests_name("quorum_site", tests, NULL, NULL);
}
