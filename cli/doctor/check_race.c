/* SPDX-License-Identifier: Apache-2.0 */
/* Checks that two nodes take turns in the race to fence, and prints the commands for
 * that.
 *
 * Each command leaves fencing at least as good as it was, whichever of the others have
 * run. What the turns replace is therefore reported only once they are in place. */
#include "doctor.h"

#include <stdarg.h>
#include <string.h>

#include "cli/view/fencing_race.h"
#include "cli/view/fencing_times.h"

#define OPTIONS    "pcmk_off_timeout=10min pcmk_off_retries=1"
#define META       "meta failure-timeout=60s"
#define COPY       "/root/race.xml"
#define SEE_MANUAL "see \"Fencing delay for two nodes\" in doc/pacemaker.md"

struct text {
    char bytes[OVNHA_FINDING_TEXT];
    bool is_cut;
};

static void OVNHA_PRINTF(2, 3) append(struct text *text, const char *format, ...)
{
    const size_t used = strlen(text->bytes), room = sizeof text->bytes - used;
    va_list arguments;

    va_start(arguments, format);
    text->is_cut |=
        (size_t)vsnprintf(text->bytes + used, room, format, arguments) >= room;
    va_end(arguments);
}

static const struct ovnha_cli_resource *
find_device(const struct ovnha_cli_cluster *cluster,
            bool (*matches)(const struct ovnha_cli_resource *device), const char *node)
{
    for (size_t i = 0; i < cluster->n_resources; i++) {
        const struct ovnha_cli_resource *device = &cluster->resource[i];

        if (matches(device) && ovnha_device_covers(device, node)) {
            return device;
        }
    }
    return NULL;
}

static bool is_ping(const struct ovnha_cli_resource *device)
{
    return strcmp(device->type, "fence_heuristics_ping") == 0;
}

static bool pings_network(const struct ovnha_cli_resource *device)
{
    const char *targets = ovnha_cli_pairs_get(&device->params, "ping_targets");

    return is_ping(device) && targets && strcmp(targets, "127.0.0.1") != 0;
}

static void by_deleting(struct ovnha_findings *f, const struct ovnha_cli_resource *device)
{
    ovnha_by_pcs(f, "pcs stonith delete %s", device->id);
    ovnha_by_crm(f, "crm --force configure delete %s", device->id);
}

/*
 * The device.
 */

/* Of the delay for that node, which may still have to be created. */
static struct text delay_id(const struct ovnha_race *race, const char *node)
{
    const struct ovnha_cli_resource *delay =
        find_device(race->cluster, ovnha_is_delay, node);
    struct text id = {.bytes = ""};

    append(&id, "%s%s", delay ? "" : "delay-", delay ? delay->id : node);
    return id;
}

/* The address that the earlier recipe pings, or a placeholder. */
static const char *guess_neighbors(const struct ovnha_race *race, const char *node)
{
    const struct ovnha_cli_resource *ping =
        find_device(race->cluster, pings_network, node);
    const char *targets = ping ? ovnha_cli_pairs_get(&ping->params, "ping_targets") : "";
    const bool has_only_addresses = !targets[strspn(targets, "0123456789abcdef.:,")];

    return targets[0] && has_only_addresses ? targets : "ROUTER";
}

/* The agent runs first, so that a wrong address changes nothing. */
static void find_missing_device(struct ovnha_findings *f, const struct ovnha_race *race,
                                const char *node)
{
    const char *neighbors = guess_neighbors(race, node);

    ovnha_say(
        f, OVNHA_WARNING,
        "the other node does not wait for its turn before it fences %s: a partition can "
        "power off both nodes, or the only one that can serve",
        node);
    ovnha_advise(f, "%s must be the address of a router in the subnet of the virtual IP",
                 neighbors);
    ovnha_by_pcs(
        f,
        "fence_ovnha_delay -o monitor --neighbors=%s && pcs stonith create delay-%s "
        "fence_ovnha_delay neighbors=%s pcmk_host_list=%s " OPTIONS " " META " && "
        "pcs constraint location delay-%s avoids %s",
        neighbors, node, neighbors, node, node, node);
    ovnha_by_crm(
        f,
        "fence_ovnha_delay -o monitor --neighbors=%s && crm configure primitive "
        "delay-%s stonith:fence_ovnha_delay params neighbors=%s pcmk_host_list=%s " OPTIONS
        " op monitor interval=60s " META " && "
        "crm configure location delay-%s-avoids delay-%s -inf: %s",
        neighbors, node, neighbors, node, node, node, node);
}

/*
 * The levels.
 */

struct levels {
    size_t n;
    char ids[OVNHA_FENCING_LEVELS + 1][OVNHA_FENCING_IDS_SIZE];
};

/* The devices of a level, without those that only decide the race. */
static struct text keep_devices(const struct ovnha_cli_cluster *cluster, const char *ids)
{
    struct text kept = {.bytes = ""};
    char list[OVNHA_FENCING_IDS_SIZE], *rest;

    snprintf(list, sizeof list, "%s", ids);
    for (const char *id = strtok_r(list, ",", &rest); id;
         id = strtok_r(NULL, ",", &rest)) {
        const struct ovnha_cli_resource *device = ovnha_cli_cluster_resource(cluster, id);

        if (!device || !(is_ping(device) || ovnha_is_delay(device))) {
            append(&kept, "%s%s", kept.bytes[0] ? "," : "", id);
        }
    }
    return kept;
}

/* The fencer tries each device only once, so a repeated level is useless. */
static void add_level(struct levels *levels, const char *ids)
{
    for (size_t i = 0; i < levels->n; i++) {
        if (strcmp(levels->ids[i], ids) == 0) {
            return;
        }
    }
    if (ids[0]) {
        snprintf(levels->ids[levels->n++], OVNHA_FENCING_IDS_SIZE, "%.255s", ids);
    }
}

static struct levels arrange(const struct ovnha_race *race,
                             const struct ovnha_race_target *target)
{
    struct levels levels = {0};

    add_level(&levels, delay_id(race, target->name).bytes);
    for (size_t i = 0; i < target->plan.n; i++) {
        add_level(&levels, keep_devices(race->cluster, target->plan.level[i].ids).bytes);
    }
    return levels;
}

/* The copy makes the change atomic, and nothing changes if the device is missing. */
static struct text levels_by_pcs(const struct ovnha_race_target *target,
                                 struct levels *levels)
{
    struct text command = {.bytes = "pcs cluster cib " COPY};

    if (target->plan.has_own_topology) {
        append(&command, " && pcs -f " COPY " stonith level clear target %s",
               target->name);
    }
    for (size_t i = 0; i < levels->n; i++) {
        for (char *comma = levels->ids[i]; (comma = strchr(comma, ','));) {
            *comma = ' ';
        }
        append(&command, " && pcs -f " COPY " stonith level add %zu %s %s", i + 1,
               target->name, levels->ids[i]);
    }
    append(&command, " && pcs cluster cib-push " COPY " --config");
    return command;
}

/* crmsh replaces the levels of all nodes together. */
static struct text levels_by_crm(const struct ovnha_race *race)
{
    struct text command = {.bytes = ""};

    for (size_t t = 0; t < 2; t++) {
        append(&command, "crm configure show %s >/dev/null && ",
               delay_id(race, race->target[t].name).bytes);
    }
    append(&command, "echo 'fencing_topology");
    for (size_t t = 0; t < 2; t++) {
        const struct levels levels = arrange(race, &race->target[t]);

        append(&command, " %s:", race->target[t].name);
        for (size_t i = 0; i < levels.n; i++) {
            append(&command, " %s", levels.ids[i]);
        }
    }
    append(&command, "' | crm configure load update -");
    return command;
}

static bool has_other_targets(const struct ovnha_cli_cluster *cluster)
{
    for (size_t i = 0; i < cluster->n_nodes; i++) {
        const char *name = cluster->node[i].name;

        if (ovnha_cli_is_corosync_node(cluster, name)) {
            continue;
        }
        if (ovnha_fencing_plan_for(cluster, name).has_topology) {
            return true;
        }
    }
    return false;
}

static bool has_ping(const struct ovnha_fencing_plan *plan)
{
    for (size_t i = 0; i < plan->n; i++) {
        for (size_t d = 0; d < plan->level[i].n; d++) {
            if (is_ping(plan->level[i].device[d])) {
                return true;
            }
        }
    }
    return false;
}

static void check_levels(struct ovnha_findings *f, const struct ovnha_race *race,
                         const struct ovnha_race_target *target)
{
    /* Levels would end the use of a watchdog that no level names. */
    const bool has_implicit_watchdog =
        target->plan.has_watchdog && !target->plan.has_topology;
    struct levels levels = arrange(race, target);
    const struct text by_pcs = levels_by_pcs(target, &levels);
    const struct text by_crm = levels_by_crm(race);

    if (target->delay && !has_ping(&target->plan)) {
        return;
    }
    ovnha_say(f, OVNHA_WARNING,
              "the fencing levels of %s are not %s alone, followed by its real devices",
              target->name, levels.ids[0]);
    if (has_implicit_watchdog || by_pcs.is_cut || levels.n > OVNHA_FENCING_LEVELS) {
        ovnha_advise(f, SEE_MANUAL);
        return;
    }
    ovnha_by_pcs(f, "%s", by_pcs.bytes);
    if (by_crm.is_cut || has_other_targets(race->cluster)) {
        ovnha_by_crm(f, "crm configure edit");
    } else {
        ovnha_by_crm(f, "%s", by_crm.bytes);
    }
}

/*
 * What the turns replace.
 */

static void check_device_delays(struct ovnha_findings *f,
                                const struct ovnha_cli_resource *device)
{
    static const char *const names[] = {"pcmk_delay_base", "pcmk_delay_max", "delay"};

    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        const char *value = ovnha_cli_pairs_get(&device->params, names[i]);

        if (value && ovnha_parse_duration(value) != 0) {
            ovnha_say(f, OVNHA_WARNING,
                      "%s=%s of %s shifts the turns in the race to fence", names[i],
                      value, device->id);
            ovnha_by_command(f, "crm_resource --resource %s --delete-parameter %s",
                             device->id, names[i]);
        }
    }
}

static void check_retries(struct ovnha_findings *f,
                          const struct ovnha_cli_resource *delay)
{
    const char *retries = ovnha_cli_pairs_get(&delay->params, "pcmk_off_retries");

    if (retries && strcmp(retries, "1") == 0) {
        return;
    }
    ovnha_say(f, OVNHA_WARNING, "Pacemaker repeats %s, so a failover waits twice",
              delay->id);
    ovnha_by_pcs(f, "pcs stonith update %s pcmk_off_retries=1", delay->id);
    ovnha_by_crm(f, "crm resource param %s set pcmk_off_retries 1", delay->id);
}

static void check_leftovers(struct ovnha_findings *f, const struct ovnha_race *race)
{
    const struct ovnha_cli_cluster *cluster = race->cluster;

    if (ovnha_priority_delay_ms(cluster) > 0) {
        ovnha_say(f, OVNHA_WARNING,
                  "priority-fencing-delay shifts the turns in the race to fence");
        ovnha_by_command(f, "crm_attribute --name priority-fencing-delay --delete");
    }
    for (size_t t = 0; t < 2; t++) {
        for (size_t d = 0; d < race->target[t].first.n; d++) {
            check_device_delays(f, race->target[t].first.device[d]);
        }
        check_retries(f, race->target[t].delay);
    }
    for (size_t i = 0; i < cluster->n_resources; i++) {
        if (is_ping(&cluster->resource[i])) {
            ovnha_say(f, OVNHA_WARNING, "neither node needs %s any more",
                      cluster->resource[i].id);
            by_deleting(f, &cluster->resource[i]);
        }
    }
}

/*
 * Together.
 */

static void check_device(struct ovnha_findings *f, const struct ovnha_race *race,
                         const char *node)
{
    const struct ovnha_cli_resource *delay =
        find_device(race->cluster, ovnha_is_delay, node);

    if (!delay) {
        find_missing_device(f, race, node);
    } else if (ovnha_is_disabled(delay)) {
        ovnha_say(f, OVNHA_WARNING,
                  "%s is disabled, so the nodes do not take turns in the race to fence",
                  delay->id);
        ovnha_by_pcs(f, "pcs stonith enable %s", delay->id);
        ovnha_by_crm(f, "crm resource start %s", delay->id);
    }
}

static void check_race(struct ovnha_findings *f, const struct ovnha_race *race)
{
    const size_t n_before = f->n;

    check_device(f, race, race->target[0].name);
    check_device(f, race, race->target[1].name);
    check_levels(f, race, &race->target[0]);
    check_levels(f, race, &race->target[1]);
    if (f->n == n_before) {
        check_leftovers(f, race);
    }
    if (f->n == n_before) {
        ovnha_judge_race_times(f, race);
    }
}

static void check_needless_delays(struct ovnha_findings *f,
                                  const struct ovnha_cli_cluster *cluster)
{
    for (size_t i = 0; i < cluster->n_resources; i++) {
        const struct ovnha_cli_resource *device = &cluster->resource[i];

        if (ovnha_is_delay(device)) {
            ovnha_say(f, OVNHA_WARNING,
                      "%s only slows fencing, because the quorum decides who may fence",
                      device->id);
            by_deleting(f, device);
        }
    }
}

void ovnha_check_fencing_race(const struct ovnha_doctor_facts *facts,
                              struct ovnha_findings *findings)
{
    struct ovnha_race race;

    if (facts->host.qdevice == OVNHA_YES || facts->host.n_nodes > 2) {
        check_needless_delays(findings, facts->cluster);
    } else if (ovnha_read_race(facts->cluster, &race)) {
        check_race(findings, &race);
    }
}
