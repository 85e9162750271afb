/* SPDX-License-Identifier: Apache-2.0 */
/* Estimates how long a fencing device takes, and finds its time limit. */
#include "fencing_times.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "libovnha/rules/fencing_turn.h"
#include "cluster_parts.h"

/* On a busy node, an agent takes this long to start.  The rest of a monitor is one
 * request to the device. */
#define AGENT_START_MS 2000

/* A management controller can take this long after it has accepted "off". */
#define POWER_FALL_MS 10000

/* Each agent asks for the state, and then switches.  With ipmitool, each further question
 * and the switch to "on" log in again. */
#define REQUESTS_TO_SWITCH     2
#define IPMI_REQUESTS_TO_CHECK 1
#define IPMI_REQUESTS_TO_BOOT  3

#define DEFAULT_LIMIT "60s"

static long long larger(long long a, long long b)
{
    return a > b ? a : b;
}

static long long parameter_ms(const struct ovnha_cli_resource *device, const char *name)
{
    return larger(ovnha_parse_duration(ovnha_cli_pairs_get(&device->params, name)), 0);
}

/* The value is a duration, or a map such as "node1:0s;node2:5s". */
long long ovnha_base_delay_ms(const struct ovnha_cli_resource *device, const char *target)
{
    const char *map = ovnha_cli_pairs_get(&device->params, "pcmk_delay_base");
    const size_t length = strlen(target);

    if (!map || !strchr(map, ':')) {
        return parameter_ms(device, "pcmk_delay_base");
    }
    for (; *map; map += strspn(map, "; \t")) {
        const size_t entry = strcspn(map, "; \t");
        char value[32];

        if (strncasecmp(map, target, length) == 0 && map[length] == ':') {
            snprintf(value, sizeof value, "%.*s", (int)(entry - length - 1),
                     map + length + 1);
            return larger(ovnha_parse_duration(value), 0);
        }
        map += entry;
    }
    return 0;
}

long long ovnha_device_delay_ms(const struct ovnha_cli_resource *device,
                                const char *target)
{
    return larger(ovnha_base_delay_ms(device, target),
                  parameter_ms(device, "pcmk_delay_max")) +
           parameter_ms(device, "delay");
}

long long ovnha_delay_step_ms(const struct ovnha_cli_resource *device)
{
    const long long ms = parameter_ms(device, "step");

    return ms > 0 ? ms : OVNHA_DELAY_DEFAULT_STEP_S * 1000LL;
}

bool ovnha_uses_ipmitool(const struct ovnha_cli_resource *device)
{
    static const char *const types[] = {
        "fence_ipmilan", "fence_ipmilanplus", "fence_idrac", "fence_ilo3",
        "fence_ilo4",    "fence_ilo5",        "fence_imm"};

    for (size_t i = 0; i < sizeof types / sizeof types[0]; i++) {
        if (strcmp(device->type, types[i]) == 0) {
            return true;
        }
    }
    return false;
}

const char *ovnha_device_user(const struct ovnha_cli_cluster *cluster,
                              const struct ovnha_cli_resource *device, const char *target)
{
    for (size_t i = 0; i < device->n_on; i++) {
        const struct ovnha_cli_node *node =
            ovnha_cli_cluster_node(cluster, device->on[i]);

        if (node->online && strcmp(node->name, target) != 0) {
            return node->name;
        }
    }
    return NULL;
}

static bool has_reached_device(const xmlNode *operation)
{
    const bool is_probe = ovnha_xml_attribute_is(operation, "operation", "monitor") &&
                          ovnha_xml_attribute_is(operation, "interval", "0");

    if (is_probe || ovnha_xml_attribute_is(operation, "operation", "stop")) {
        return false;
    }
    return ovnha_xml_attribute_is(operation, "rc-code", "0");
}

/* Pacemaker records the start and the first monitor.  The shorter one has less noise. */
static long long monitor_ms(const struct ovnha_cli_cluster *cluster,
                            const struct ovnha_cli_resource *device, const char *user)
{
    const xmlNode *history = ovnha_cli_history_of(cluster, device->id, user);
    long long shortest = LLONG_MAX;

    for (const xmlNode *operation = ovnha_xml_child(history, "lrm_rsc_op"); operation;
         operation = ovnha_xml_next(operation)) {
        const long long ms = strtol(ovnha_xml_get(operation, "exec-time"), NULL, 10);

        if (has_reached_device(operation) && ms < shortest) {
            shortest = ms;
        }
    }
    return shortest < INT_MAX ? shortest : 0;
}

static const char *fencing_property(const struct ovnha_cli_cluster *cluster,
                                    const char *name, const char *older,
                                    const char *otherwise)
{
    return ovnha_cli_cluster_property(
        cluster, ovnha_cli_name_in_force(cluster, name, older), otherwise);
}

/* The fencer turns the reboot of a level with several devices into "off" and "on". */
static bool reboots(const struct ovnha_cli_cluster *cluster,
                    const struct ovnha_fencing_level *level)
{
    const char *action =
        fencing_property(cluster, "fencing-action", "stonith-action", "reboot");

    if (level->n > 1 || ovnha_is_delay(level->device[0])) {
        return false;
    }
    return strcmp(action, "reboot") == 0;
}

static long long count_requests(const struct ovnha_cli_resource *device, bool is_reboot)
{
    if (!ovnha_uses_ipmitool(device)) {
        return REQUESTS_TO_SWITCH;
    }
    return REQUESTS_TO_SWITCH + IPMI_REQUESTS_TO_CHECK +
           (is_reboot ? IPMI_REQUESTS_TO_BOOT : 0);
}

static bool is_older_than(const struct ovnha_cli_cluster *cluster, const char *release)
{
    const char *version = ovnha_cli_cluster_property(cluster, "dc-version", "");

    return version[0] && strverscmp(version, release) < 0;
}

/* Since 2.1.6, Pacemaker adds its own delays to the limit. */
static long long delay_within_limit_ms(const struct ovnha_cli_cluster *cluster,
                                       const struct ovnha_cli_resource *device,
                                       const char *target)
{
    return is_older_than(cluster, "2.1.6") ? ovnha_device_delay_ms(device, target)
                                           : parameter_ms(device, "delay");
}

long long ovnha_device_limit_ms(const struct ovnha_cli_cluster *cluster,
                                const struct ovnha_cli_resource *device, const char *name)
{
    const char *value = ovnha_cli_pairs_get(&device->params, name);
    long long ms = parameter_ms(device, name);

    /* Such a version takes "2min" for 2 s. */
    if (value && is_older_than(cluster, "2.1.8")) {
        ms = ms > 0 ? strtol(value, NULL, 10) * 1000LL : 0;
    }
    if (ms > 0) {
        return ms;
    }
    return ovnha_parse_duration(
        fencing_property(cluster, "fencing-timeout", "stonith-timeout", DEFAULT_LIMIT));
}

struct ovnha_fencing_times ovnha_fencing_times(const struct ovnha_cli_cluster *cluster,
                                               const struct ovnha_fencing_level *level,
                                               const struct ovnha_cli_resource *device,
                                               const char *target, const char *user)
{
    const bool is_reboot = reboots(cluster, level);
    struct ovnha_fencing_times times = {
        .monitor = user ? monitor_ms(cluster, device, user) : 0,
        .limit_name = is_reboot ? "pcmk_reboot_timeout" : "pcmk_off_timeout"};
    const long long request = larger(times.monitor - AGENT_START_MS, 0);
    const long long fall = ovnha_uses_ipmitool(device) ? POWER_FALL_MS : 0;

    times.limit = ovnha_device_limit_ms(cluster, device, times.limit_name);
    if (ovnha_is_delay(device)) {
        times.whole = OVNHA_DELAY_MAX_STEPS * ovnha_delay_step_ms(device);
        return times;
    }
    times.cut = REQUESTS_TO_SWITCH * request + fall;
    times.whole = AGENT_START_MS + count_requests(device, is_reboot) * request + fall +
                  delay_within_limit_ms(cluster, device, target);
    return times;
}
