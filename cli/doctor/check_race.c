/* SPDX-License-Identifier: Apache-2.0 */
/* Checks that two nodes take turns in the race to fence, and prints the commands for
 * that.
 *
 * The new devices do nothing until one further command gives them their levels, and
 * removes what they replace. */
#include "doctor.h"

#include <stdarg.h>
#include <string.h>

#include "cli/view/fencing_race.h"
#include "cli/view/fencing_times.h"
#include "libovnha/base/shell_word.h"

#define OPTIONS    "pcmk_off_timeout=600 pcmk_off_retries=1"
#define META       "meta failure-timeout=60s"
#define COPY       "/root/race.xml"
#define SEE_MANUAL "see \"Fencing delay for two nodes\" in doc/pacemaker.md"

struct text {
    char bytes[OVNHA_FINDING_TEXT];
    bool is_cut;
};

/* `format` is that of ovnha_shell_format(). */
static void OVNHA_PRINTF(2, 3) append(struct text *text, const char *format, ...)
{
    const size_t used = strlen(text->bytes), room = sizeof text->bytes - used;
    va_list arguments;

    va_start(arguments, format);
    text->is_cut |=
        ovnha_shell_vformat(text->bytes + used, room, format, arguments) >= room;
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

    append(&id, "%-s%-s", delay ? "" : "delay-", delay ? delay->id : node);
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
            append(&kept, "%-s%-s", kept.bytes[0] ? "," : "", id);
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

/* The same change for both tools.  With pcs it is atomic, and fails if a device is
 * missing. */
struct change {
    struct text pcs, crm;
};

#define IN_COPY " && pcs -f " COPY " "

static void set_levels_by_pcs(struct text *command,
                              const struct ovnha_race_target *target,
                              struct levels *levels)
{
    if (target->plan.has_own_topology) {
        append(command, IN_COPY "stonith level clear target %s", target->name);
    }
    for (size_t i = 0; i < levels->n; i++) {
        char *rest = levels->ids[i];

        append(command, IN_COPY "stonith level add %zu %s", i + 1, target->name);
        while (rest) {
            append(command, " %s", strsep(&rest, ","));
        }
    }
    command->is_cut |= levels->n > OVNHA_FENCING_LEVELS;
}

/* crmsh replaces the levels of all nodes together. */
static void set_levels(struct change *change, const struct ovnha_race *race)
{
    struct text topology = {.bytes = "fencing_topology"};

    for (size_t t = 0; t < 2; t++) {
        struct levels levels = arrange(race, &race->target[t]);

        append(&topology, " %s:", race->target[t].name);
        for (size_t i = 0; i < levels.n; i++) {
            append(&topology, " %s", levels.ids[i]);
        }
        set_levels_by_pcs(&change->pcs, &race->target[t], &levels);
    }
    append(&change->crm, " && echo %s | crm configure load update -", topology.bytes);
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

static bool has_ping(const struct ovnha_fencing_level *level)
{
    for (size_t i = 0; i < level->n; i++) {
        if (is_ping(level->device[i])) {
            return true;
        }
    }
    return false;
}

/* Beside a ping, the device had the limit for "off" and again that for "on".  Alone in
 * its level, it gets one reboot. */
static void keep_limits(struct change *change, const struct ovnha_cli_cluster *cluster,
                        const struct ovnha_fencing_level *level)
{
    for (size_t i = 0; i < level->n && has_ping(level); i++) {
        const struct ovnha_cli_resource *device = level->device[i];
        const long long before =
            ovnha_device_limit_ms(cluster, device, "pcmk_off_timeout") +
            ovnha_device_limit_ms(cluster, device, "pcmk_on_timeout");

        if (is_ping(device)) {
            continue;
        }
        if (ovnha_device_limit_ms(cluster, device, "pcmk_reboot_timeout") < before) {
            append(&change->pcs, IN_COPY "stonith update %s pcmk_reboot_timeout=%lld",
                   device->id, before / 1000);
            append(&change->crm, " && crm resource param %s set pcmk_reboot_timeout %lld",
                   device->id, before / 1000);
        }
    }
}

/*
 * What the turns replace.
 */

static void remove_delays(struct change *change, const struct ovnha_cli_resource *device)
{
    static const char *const names[] = {"pcmk_delay_base", "pcmk_delay_max", "delay"};

    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        const char *value = ovnha_cli_pairs_get(&device->params, names[i]);

        if (value && ovnha_parse_duration(value) != 0) {
            append(&change->pcs, IN_COPY "stonith update %s %s=", device->id, names[i]);
            append(&change->crm, " && crm resource param %s delete %s", device->id,
                   names[i]);
        }
    }
}

static bool is_in_level(const struct ovnha_fencing_level *level,
                        const struct ovnha_cli_resource *device)
{
    for (size_t i = 0; i < level->n; i++) {
        if (level->device[i] == device) {
            return true;
        }
    }
    return false;
}

static struct change remove_leftovers(const struct ovnha_race *race)
{
    const struct ovnha_cli_cluster *cluster = race->cluster;
    struct change change = {0};

    if (ovnha_priority_delay_ms(cluster) > 0) {
        append(&change.pcs, IN_COPY "property set priority-fencing-delay=");
        append(&change.crm, " && crm_attribute --name priority-fencing-delay --delete");
    }
    for (size_t i = 0; i < cluster->n_resources; i++) {
        const struct ovnha_cli_resource *device = &cluster->resource[i];
        const bool goes_first = is_in_level(&race->target[0].first, device) ||
                                is_in_level(&race->target[1].first, device);

        if (is_ping(device)) {
            append(&change.pcs, IN_COPY "stonith delete %s", device->id);
            append(&change.crm, " && crm --force configure delete %s", device->id);
        } else if (goes_first) {
            remove_delays(&change, device);
        }
    }
    return change;
}

/* Levels would end the use of a watchdog that no level names. */
static bool has_implicit_watchdog(const struct ovnha_race_target *target)
{
    return target->plan.has_watchdog && !target->plan.has_topology;
}

static void by_taking_turns(struct ovnha_findings *f, const struct ovnha_race *race,
                            const struct change *leftovers)
{
    struct change change = {.pcs.bytes = "pcs cluster cib " COPY};

    append(&change.crm,
           "crm configure show %s >/dev/null && crm configure show %s >/dev/null",
           delay_id(race, race->target[0].name).bytes,
           delay_id(race, race->target[1].name).bytes);
    keep_limits(&change, race->cluster, &race->target[0].first);
    keep_limits(&change, race->cluster, &race->target[1].first);
    set_levels(&change, race);
    append(&change.pcs, "%-s && pcs cluster cib-push " COPY " --config",
           leftovers->pcs.bytes);
    append(&change.crm, "%-s", leftovers->crm.bytes);

    const bool has_watchdog = has_implicit_watchdog(&race->target[0]) ||
                              has_implicit_watchdog(&race->target[1]);

    if (has_watchdog || change.pcs.is_cut) {
        ovnha_advise(f, SEE_MANUAL);
        return;
    }
    ovnha_by_pcs(f, "%-s", change.pcs.bytes);
    if (change.crm.is_cut || has_other_targets(race->cluster)) {
        ovnha_by_crm(f, "crm configure edit");
    } else {
        ovnha_by_crm(f, "%-s", change.crm.bytes);
    }
}

static void check_levels(struct ovnha_findings *f, const struct ovnha_race *race)
{
    const struct change leftovers = remove_leftovers(race);

    if (!ovnha_is_race_ordered(race)) {
        ovnha_say(
            f, OVNHA_WARNING,
            "the first fencing level of each node must be its delay alone, followed by "
            "its real devices");
    } else if (leftovers.pcs.bytes[0]) {
        ovnha_say(f, OVNHA_WARNING,
                  "other delays or pings shift the turns in the race to fence");
    } else {
        return;
    }
    by_taking_turns(f, race, &leftovers);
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
        ovnha_by(f, OVNHA_ENABLE_DEVICE, delay->id);
    }
}

static void check_race(struct ovnha_findings *f, const struct ovnha_race *race)
{
    const size_t n_before = f->n;

    check_device(f, race, race->target[0].name);
    check_device(f, race, race->target[1].name);
    check_levels(f, race);
    if (f->n == n_before) {
        ovnha_judge_race_times(f, race);
    }
}

static void check_needless_delays(struct ovnha_findings *f,
                                  const struct ovnha_cli_cluster *cluster)
{
    for (size_t i = 0; i < cluster->n_resources; i++) {
        const struct ovnha_cli_resource *device = &cluster->resource[i];

        if (ovnha_is_delay(device) || is_ping(device)) {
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
    const bool has_majority = facts->host.qdevice == OVNHA_YES || facts->host.n_nodes > 2;

    if (has_majority || ovnha_does_quorum_decide(facts->cluster)) {
        check_needless_delays(findings, facts->cluster);
    } else if (ovnha_read_race(facts->cluster, &race)) {
        check_race(findings, &race);
    }
}
