/* SPDX-License-Identifier: Apache-2.0 */
/* Which of two nodes gets the vote of the witness, in every state of both. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "libovnha/protocol/quorum_site.h"
#include "libovnha/protocol/tie.h"

enum cable { SOUND, FAULTY, RECONNECTED, N_CABLES };

static struct ovnha_tie_facts node_with(enum cable cable, bool wins_ties)
{
    return (struct ovnha_tie_facts){.has_faulty_path = cable == FAULTY,
                                    .has_new_session = cable == RECONNECTED,
                                    .wins_ties = wins_ties};
}

/* As ffsplit decides between two nodes that were in one partition. */
static bool beats(const struct ovnha_tie_facts *node, const struct ovnha_tie_facts *other)
{
    const bool passes = ovnha_tie_answer(node).passes;

    return passes == ovnha_tie_answer(other).passes ? node->wins_ties : passes;
}

static bool active_node_wins(enum cable of_active, enum cable of_replica, bool wins_ties)
{
    struct ovnha_tie_facts active = node_with(of_active, wins_ties);
    struct ovnha_tie_facts replica = node_with(of_replica, !wins_ties);

    active.serves = true;
    replica.is_promotable = true;
    return beats(&active, &replica);
}

static void a_bad_cable_costs_its_own_node_the_vote(void **)
{
    for (int wins_ties = 0; wins_ties < 2; wins_ties++) {
        for (enum cable bad = FAULTY; bad < N_CABLES; bad++) {
            assert_false(active_node_wins(bad, SOUND, wins_ties));
            assert_true(active_node_wins(SOUND, bad, wins_ties));
        }
    }
}

static void the_active_node_wins_if_only_the_link_between_them_fails(void **)
{
    assert_true(active_node_wins(SOUND, SOUND, false));
    assert_true(active_node_wins(SOUND, SOUND, true));
}

static void the_only_node_in_sync_wins_with_any_cable(void **)
{
    for (int state = 0; state < 4 * N_CABLES; state++) {
        struct ovnha_tie_facts only = node_with(state / 4, state % 2);
        const struct ovnha_tie_facts outdated = node_with(SOUND, !only.wins_ties);

        only.has_no_successor = true;
        only.serves = state / 2 % 2;
        only.is_promotable = !only.serves;
        assert_true(beats(&only, &outdated));
    }
}

static void a_replica_beats_a_node_that_cannot_serve(void **)
{
    for (int wins_ties = 0; wins_ties < 2; wins_ties++) {
        struct ovnha_tie_facts replica = node_with(SOUND, wins_ties);
        const struct ovnha_tie_facts stopped = node_with(SOUND, !wins_ties);

        replica.is_promotable = true;
        assert_true(beats(&replica, &stopped));
    }
}

static void the_tie_breaker_of_corosync_counts(void **)
{
    static const struct {
        const char *setting;
        uint32_t winner, loser;
    } cases[] = {{"lowest", 2, 7}, {"highest", 7, 2}, {"7", 7, 2}, {"2", 2, 7}};
    struct ovnha_quorum_settings settings = {};

    assert_true(ovnha_quorum_wins_ties(&settings, 2, 7));
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        ovnha_quorum_settings_take(&settings, "quorum.device.net.tie_breaker",
                                   cases[i].setting);
        assert_true(ovnha_quorum_wins_ties(&settings, cases[i].winner, cases[i].loser));
        assert_false(ovnha_quorum_wins_ties(&settings, cases[i].loser, cases[i].winner));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_bad_cable_costs_its_own_node_the_vote),
        cmocka_unit_test(the_active_node_wins_if_only_the_link_between_them_fails),
        cmocka_unit_test(the_only_node_in_sync_wins_with_any_cable),
        cmocka_unit_test(a_replica_beats_a_node_that_cannot_serve),
        cmocka_unit_test(the_tie_breaker_of_corosync_counts),
    };

    return cmocka_run_group_tests_name("tie", tests, nullptr, nullptr);
}
