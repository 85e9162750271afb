/* SPDX-License-Identifier: Apache-2.0 */
/* Compares the delay in the race of two nodes with the time that their devices take. */
#include "fencing_race.h"

#include <string.h>

#include "fencing_doubts.h"

/* Room for the nodes to notice the partition at different times. */
#define MARGIN_S 5

static const struct ovnha_cli_resource *find_delay(const struct ovnha_fencing_plan *plan)
{
    const struct ovnha_fencing_level *level = &plan->level[0];

    if (!plan->has_topology || level->is_incomplete || level->n != 1) {
        return NULL;
    }
    if (!ovnha_is_delay(level->device[0]) || ovnha_is_disabled(level->device[0])) {
        return NULL;
    }
    return level->device[0];
}

static bool read_target(const struct ovnha_cli_cluster *cluster, const char *name,
                        struct ovnha_race_target *target)
{
    target->name = name;
    target->plan = ovnha_fencing_plan_for(cluster, name);
    target->delay = find_delay(&target->plan);
    for (size_t i = 0; i < target->plan.n; i++) {
        const struct ovnha_fencing_level *level = &target->plan.level[i];

        if (ovnha_can_level_succeed(level) && !ovnha_is_disabled(level->device[0])) {
            target->first = *level;
            return true;
        }
    }
    return false;
}

bool ovnha_read_race(const struct ovnha_cli_cluster *cluster, struct ovnha_race *race)
{
    size_t n = 0;

    if (!cluster->documents || ovnha_cli_cluster_fencing(cluster) != OVNHA_CLI_FENCED) {
        return false;
    }
    race->cluster = cluster;
    for (size_t i = 0; i < cluster->n_nodes; i++) {
        const char *name = cluster->node[i].name;

        if (!ovnha_cli_is_corosync_node(cluster, name)) {
            continue;
        }
        if (n == 2 || !read_target(cluster, name, &race->target[n++])) {
            return false;
        }
    }
    return n == 2;
}

bool ovnha_is_race_ordered(const struct ovnha_race *race)
{
    return race->target[0].delay && race->target[1].delay;
}

long long ovnha_priority_delay_ms(const struct ovnha_cli_cluster *cluster)
{
    const long long ms = ovnha_parse_duration(
        ovnha_cli_cluster_property(cluster, "priority-fencing-delay", "0"));

    return ms > 0 ? ms : 0;
}

struct delay_range {
    long long least, most;
};

static struct delay_range own_delay(const struct ovnha_race_target *target)
{
    struct delay_range range = {0};

    for (size_t i = 0; i < target->first.n; i++) {
        const struct ovnha_cli_resource *device = target->first.device[i];
        const long long most = ovnha_device_delay_ms(device, target->name);
        const bool is_random = ovnha_cli_pairs_get(&device->params, "pcmk_delay_max");

        range.least += is_random ? ovnha_base_delay_ms(device, target->name) : most;
        range.most += most;
    }
    return range;
}

static long long larger(long long a, long long b)
{
    return a > b ? a : b;
}

static bool has_priority(const struct ovnha_cli_cluster *cluster)
{
    return ovnha_parse_score(ovnha_cli_meta(cluster->db, "priority")) > 0;
}

/* The least time between the orders of the two nodes. */
static long long lead_ms(const struct ovnha_race *race)
{
    const struct delay_range a = own_delay(&race->target[0]),
                             b = own_delay(&race->target[1]);
    const long long priority = ovnha_priority_delay_ms(race->cluster);
    const long long skew = larger(a.most - b.least, b.most - a.least);

    if (ovnha_is_race_ordered(race)) {
        return larger(ovnha_delay_step_ms(race->target[0].delay) - priority - skew, 0);
    }
    if (priority > 0 && has_priority(race->cluster)) {
        return larger(priority - skew, 0);
    }
    return larger(larger(a.least - b.most, b.least - a.most), 0);
}

static void by_setting_step(struct ovnha_findings *f, const struct ovnha_race *race,
                            long long seconds)
{
    char step[32];

    snprintf(step, sizeof step, "%lld", seconds);
    ovnha_by(f, OVNHA_SET_DEVICE_PARAMETER, race->target[0].delay->id, "step", step);
    ovnha_and_by(f, OVNHA_SET_DEVICE_PARAMETER, race->target[1].delay->id, "step", step);
}

static bool find_unequal_steps(struct ovnha_findings *f, const struct ovnha_race *race)
{
    const struct ovnha_cli_resource *a = race->target[0].delay,
                                    *b = race->target[1].delay;
    const long long of_a = ovnha_delay_step_ms(a), of_b = ovnha_delay_step_ms(b);

    if (of_a == of_b) {
        return false;
    }
    ovnha_findings_add(
        f, OVNHA_WARNING, OVNHA_FINDING_DOUBTFUL_FENCING, "",
        "%s has a step of %lld s and %s one of %lld s, so the turns of the "
        "nodes in the race to fence can coincide",
        a->id, of_a / 1000, b->id, of_b / 1000);
    by_setting_step(f, race, (of_a > of_b ? of_a : of_b) / 1000);
    return true;
}

/* A replica that waits twice meets the turn of an isolated active node. */
static void find_retries(struct ovnha_findings *f, const struct ovnha_race_target *target)
{
    const char *id = target->delay->id;
    const char *retries = ovnha_cli_pairs_get(&target->delay->params, "pcmk_off_retries");

    if (retries && strcmp(retries, "1") == 0) {
        return;
    }
    ovnha_findings_add(
        f, OVNHA_WARNING, OVNHA_FINDING_DOUBTFUL_FENCING, target->name,
        "Pacemaker repeats %s, so a failover waits twice, and the turns of the "
        "nodes in the race to fence can coincide",
        id);
    ovnha_by(f, OVNHA_SET_DEVICE_PARAMETER, id, "pcmk_off_retries", "1");
}

static void by_widening(struct ovnha_findings *f, const struct ovnha_race *race,
                        const struct ovnha_race_target *target, long long cut_ms)
{
    if (!ovnha_is_race_ordered(race)) {
        ovnha_advise(f, "let the nodes take turns; for the commands: ovnha doctor");
    } else if (lead_ms(race) < ovnha_delay_step_ms(target->delay)) {
        ovnha_advise(f, "remove the other delays; for the commands: ovnha doctor");
    } else {
        by_setting_step(f, race, cut_ms / 1000 + MARGIN_S);
    }
}

static void judge_target(struct ovnha_findings *f, const struct ovnha_race *race,
                         const struct ovnha_race_target *target, const char *other)
{
    const long long lead = lead_ms(race);

    for (size_t i = 0; i < target->first.n; i++) {
        const struct ovnha_cli_resource *device = target->first.device[i];
        const struct ovnha_fencing_times times =
            ovnha_fencing_times(race->cluster, &target->first, device, target->name,
                                ovnha_device_user(race->cluster, device, target->name));

        if (times.cut == 0 || times.cut < lead) {
            continue;
        }
        ovnha_findings_add(
            f, OVNHA_WARNING, OVNHA_FINDING_DOUBTFUL_FENCING, target->name,
            "the fencing device %s for %s can take %lld s from %s to cut the "
            "power, but the delay of the race is %lld s, so a partition can "
            "power off both nodes",
            // NOLINTNEXTLINE(clang-analyzer-core.NullDereference): a level has no gaps
            device->id, target->name, times.cut / 1000, other, lead / 1000);
        if (!ovnha_by_speeding_up(f, device, &times)) {
            by_widening(f, race, target, times.cut);
        }
    }
}

void ovnha_judge_race_times(struct ovnha_findings *f, const struct ovnha_race *race)
{
    if (ovnha_is_race_ordered(race) && find_unequal_steps(f, race)) {
        return;
    }
    if (ovnha_is_race_ordered(race)) {
        find_retries(f, &race->target[0]);
        find_retries(f, &race->target[1]);
    }
    judge_target(f, race, &race->target[0], race->target[1].name);
    judge_target(f, race, &race->target[1], race->target[0].name);
}

bool ovnha_does_quorum_decide(const struct ovnha_cli_cluster *cluster)
{
    const char *policy = ovnha_cli_cluster_property(cluster, "no-quorum-policy", "");

    if (strcmp(policy, "ignore") == 0) {
        return false;
    }
    for (size_t i = 0; i < cluster->n_nodes; i++) {
        if (cluster->node[i].votes.needed > 1) {
            return true;
        }
    }
    return false;
}

static bool are_votes_known(const struct ovnha_cli_cluster *cluster)
{
    for (size_t i = 0; i < cluster->n_nodes; i++) {
        if (cluster->node[i].votes.needed > 0) {
            return true;
        }
    }
    return false;
}

void ovnha_find_close_race(struct ovnha_findings *f,
                           const struct ovnha_cli_cluster *cluster)
{
    struct ovnha_race race;

    if (!are_votes_known(cluster) || ovnha_does_quorum_decide(cluster)) {
        return;
    }
    if (ovnha_read_race(cluster, &race)) {
        ovnha_judge_race_times(f, &race);
    }
}
