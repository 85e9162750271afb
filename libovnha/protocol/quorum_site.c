/* SPDX-License-Identifier: Apache-2.0 */
/* Decides from a site's settings whether the promotion may follow the quorum. */
#include "quorum_site.h"

#include <assert.h>
#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>

/* clang-format off */
static const struct {
    const char *name, *text;
} obstacles[OVNHA_N_QUORUM_OBSTACLES] = {
    [OVNHA_FOLLOWS_QUORUM] = {"", ""},
    [OVNHA_QUORUM_LACKS_DEVICE] = {"no-device",
        "Corosync has no quorum device"},
    [OVNHA_QUORUM_NOT_TWO_NODES] = {"not-two-nodes",
        "the cluster does not have exactly two nodes"},
    [OVNHA_QUORUM_HAS_EXCEPTION] = {"no-majority",
        "two_node, auto_tie_breaker, last_man_standing or allow_downscale gives quorum without a majority"},
    [OVNHA_QUORUM_OTHER_ALGORITHM] = {"algorithm",
        "the algorithm of the quorum device is not ffsplit"},
    [OVNHA_QUORUM_OTHER_VOTES] = {"votes",
        "the two nodes and the quorum device do not have one of three expected votes each"},
    [OVNHA_QUORUM_IN_BUNDLE] = {"bundle",
        "the databases run in a bundle, whose daemon cannot watch the quorum device"},
    [OVNHA_QUORUM_POLICY] = {"no-quorum-policy",
        "no-quorum-policy is ignore or freeze, so a node without quorum keeps serving"},
    [OVNHA_QUORUM_ASYNCHRONOUS] = {"asynchronous",
        "Northbound is not synchronous, so an isolated node would acknowledge writes"},
    [OVNHA_QUORUM_NOT_REQUIRED] = {"requires",
        "the resource does not have requires=quorum"},
};
/* clang-format on */

const char *ovnha_quorum_obstacle_name(enum ovnha_quorum_obstacle obstacle)
{
    assert(obstacle < OVNHA_N_QUORUM_OBSTACLES);
    return obstacles[obstacle].name;
}

const char *ovnha_quorum_obstacle_text(enum ovnha_quorum_obstacle obstacle)
{
    assert(obstacle < OVNHA_N_QUORUM_OBSTACLES);
    return obstacles[obstacle].text;
}

/*
 * Corosync's keys: votequorum(5) and corosync-qdevice(8).
 */

static bool is_exception(const char *key)
{
    static const char *const keys[] = {"quorum.two_node", "quorum.auto_tie_breaker",
                                       "quorum.last_man_standing",
                                       "quorum.allow_downscale"};

    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        if (strcmp(key, keys[i]) == 0) {
            return true;
        }
    }
    return false;
}

static bool is_vote(const char *key)
{
    return strcmp(key, "quorum.device.votes") == 0 ||
           fnmatch("nodelist.node.*.quorum_votes", key, 0) == 0;
}

void ovnha_quorum_settings_take(struct ovnha_quorum_settings *settings, const char *key,
                                const char *value)
{
    if (strcmp(key, "quorum.device.model") == 0) {
        settings->has_device = true;
        settings->has_other_algorithm |= strcmp(value, "net") != 0;
    } else if (strcmp(key, "quorum.device.net.algorithm") == 0) {
        settings->has_other_algorithm |= strcmp(value, "ffsplit") != 0;
    } else if (strcmp(key, "quorum.device.net.port") == 0) {
        settings->port = (uint16_t)strtoul(value, NULL, 10);
    } else if (strcmp(key, "quorum.device.net.tie_breaker") == 0) {
        settings->tie_breaker = strcmp(value, "highest") == 0
                                    ? OVNHA_TIE_HIGHEST
                                    : (uint32_t)strtoul(value, nullptr, 10);
    } else if (strcmp(key, "quorum.expected_votes") == 0) {
        settings->has_other_votes |= strcmp(value, "3") != 0;
    } else if (is_vote(key)) {
        settings->has_other_votes |= strcmp(value, "1") != 0;
    } else if (is_exception(key)) {
        settings->has_exception |= strcmp(value, "0") != 0;
    }
}

bool ovnha_quorum_wins_ties(const struct ovnha_quorum_settings *settings, uint32_t id,
                            uint32_t other)
{
    switch (settings->tie_breaker) {
    case OVNHA_TIE_LOWEST:
        return id < other;
    case OVNHA_TIE_HIGHEST:
        return id > other;
    default:
        return id == settings->tie_breaker;
    }
}

/*
 * The rule.
 */

static enum ovnha_quorum_obstacle check_witness(const struct ovnha_quorum_site *site)
{
    if (!site->quorum.has_device) {
        return OVNHA_QUORUM_LACKS_DEVICE;
    }
    if (site->n_nodes != 2) {
        return OVNHA_QUORUM_NOT_TWO_NODES;
    }
    if (site->quorum.has_exception) {
        return OVNHA_QUORUM_HAS_EXCEPTION;
    }
    /* Only ffsplit is known to withdraw its vote from one node before it gives it to the
     * other. */
    if (site->quorum.has_other_algorithm) {
        return OVNHA_QUORUM_OTHER_ALGORITHM;
    }
    if (site->quorum.has_other_votes) {
        return OVNHA_QUORUM_OTHER_VOTES;
    }
    return site->is_bundled ? OVNHA_QUORUM_IN_BUNDLE : OVNHA_FOLLOWS_QUORUM;
}

bool ovnha_quorum_has_witness(const struct ovnha_quorum_site *site)
{
    return check_witness(site) == OVNHA_FOLLOWS_QUORUM;
}

/* sbd does not reset such a node either. */
static bool serves_without_quorum(const char *policy)
{
    return strcmp(policy, "ignore") == 0 || strcmp(policy, "freeze") == 0;
}

enum ovnha_quorum_obstacle ovnha_quorum_obstacle(const struct ovnha_quorum_site *site)
{
    if (!ovnha_quorum_has_witness(site)) {
        return check_witness(site);
    }
    if (serves_without_quorum(site->no_quorum_policy)) {
        return OVNHA_QUORUM_POLICY;
    }
    if (!site->is_synchronous) {
        return OVNHA_QUORUM_ASYNCHRONOUS;
    }
    return site->requires_quorum ? OVNHA_FOLLOWS_QUORUM : OVNHA_QUORUM_NOT_REQUIRED;
}
