/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the settings of the quorum device and of sbd. */
#include "quorum_facts.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#include <glib.h>

#include <ovnha/text.h>

#include "agent/base/scalar.h"
#include "libovnha/base/env_file.h"

#define DEVICE "quorum.device."

/* The rest of the map from the value of `key` on, or NULL.  A line of the map is
 * "KEY (TYPE) = VALUE". */
static const char *find_value(const char *map, const char *key)
{
    char begin[128];

    snprintf(begin, sizeof begin, "\n%s (", key);
    const char *line = strstr(map, begin);
    const char *sign = line ? strstr(line, "= ") : NULL;

    return sign ? sign + strlen("= ") : NULL;
}

long long ovnha_cmap_number(const char *map, const char *key)
{
    const char *value = find_value(map, key);

    return value ? strtoll(value, NULL, 10) : -1;
}

int ovnha_cmap_count_nodes(const char *map)
{
    char key[32];
    int n = 0;

    do {
        snprintf(key, sizeof key, "\nnodelist.node.%d.", n++);
    } while (strstr(map, key));
    return n - 1;
}

static long long read_number(const char *map, const char *key, long long otherwise)
{
    const long long number = ovnha_cmap_number(map, key);

    return number < 0 ? otherwise : number;
}

static void copy_word(char *word, size_t size, const char *text)
{
    text += strspn(text, "\"'");
    snprintf(word, size, "%.*s", (int)strcspn(text, "\"' \t\r\n"), text);
}

struct ovnha_quorum_settings ovnha_cmap_quorum_settings(const char *map)
{
    struct ovnha_quorum_settings settings = {0};
    char key[256], value[64];

    for (const char *line = map; line; line = strchr(line + 1, '\n')) {
        if (sscanf(line, "%255s (%*[a-z0-9]) = %63s", key, value) == 2) {
            ovnha_quorum_settings_take(&settings, key, value);
        }
    }
    return settings;
}

static void read_mode(const char *map, struct ovnha_device_facts *device)
{
    const char *value = find_value(map, DEVICE "heuristics.mode");
    char word[16];
    const char *mode = "off";

    copy_word(word, sizeof word, value ? value : "");
    if (strcasecmp(word, "sync") == 0) {
        mode = "sync";
    } else if (ovnha_boolean_or(word, false)) {
        mode = "on";
    }
    ovnha_text_copy(device->heuristics_mode, sizeof device->heuristics_mode, mode);
}

/* The administrator chooses the name after "exec_". */
static void find_heuristic(const char *map, struct ovnha_device_facts *device)
{
    static const char key[] = "\n" DEVICE "heuristics.exec_";

    for (const char *line = strstr(map, key); line; line = strstr(line + 1, key)) {
        const char *sign = strstr(line, "= ");
        char program[sizeof device->heuristic];

        copy_word(program, sizeof program, sign ? sign + strlen("= ") : "");
        const char *name = strrchr(program, '/');

        if (name && strcmp(name + 1, OVNHA_HEURISTIC_NAME) == 0) {
            ovnha_text_copy(device->heuristic, sizeof device->heuristic, program);
        }
    }
}

static void read_witness(const char *map, struct ovnha_device_facts *device)
{
    const char *host = find_value(map, DEVICE "net.host");
    const char *tls = find_value(map, DEVICE "net.tls");
    char word[16];

    copy_word(device->witness, sizeof device->witness, host ? host : "");
    device->port = read_number(map, DEVICE "net.port", 5403);
    copy_word(word, sizeof word, tls ? tls : "");
    device->requires_tls = strcmp(word, "required") == 0;
}

/* The defaults are those of corosync-qdevice(8). */
struct ovnha_device_facts ovnha_device_facts_read(const char *map)
{
    const char *algorithm = find_value(map, DEVICE "net.algorithm");
    struct ovnha_device_facts device = {0};

    if (!find_value(map, DEVICE "model")) {
        return device;
    }
    copy_word(device.algorithm, sizeof device.algorithm,
              algorithm ? algorithm : "ffsplit");
    device.timeout_ms = read_number(map, DEVICE "timeout", 10000);
    device.sync_timeout_ms = read_number(map, DEVICE "sync_timeout", 30000);
    device.heuristics_interval_ms =
        read_number(map, DEVICE "heuristics.interval", 3 * device.timeout_ms);
    read_witness(map, &device);
    read_mode(map, &device);
    find_heuristic(map, &device);
    return device;
}

static void take_watchdog(struct ovnha_sbd_facts *sbd, const char *device)
{
    ovnha_text_copy(sbd->watchdog, sizeof sbd->watchdog,
                    strcmp(device, "/dev/null") == 0 ? "" : device);
}

/* The options override the variables.  A repeated -P or -W turns the feature off. */
static void take_sbd_options(struct ovnha_sbd_facts *sbd, const char *options)
{
    static const char letters[] = ":PWw:d:1:2:3:4:5:C:F:I:S:n:p:r:s:t:";
    g_autofree char *command = g_strconcat("sbd ", options, nullptr);
    g_auto(GStrv) argv = nullptr;
    int argc = 0, n_pacemaker = 0, n_watchdog = 0;

    if (!g_shell_parse_argv(command, &argc, &argv, nullptr)) {
        return;
    }
    optind = 0;
    for (int letter; (letter = getopt(argc, argv, letters)) != -1;) {
        n_pacemaker += letter == 'P';
        n_watchdog += letter == 'W';
        sbd->has_disk |= letter == 'd';
        if (letter == '1') {
            sbd->timeout_s = strtoll(optarg, nullptr, 10);
        } else if (letter == 'w') {
            take_watchdog(sbd, optarg);
        }
    }
    if (n_pacemaker > 0) {
        sbd->ignores_pacemaker = n_pacemaker % 2 == 0;
    }
    if (n_watchdog > 0 && n_watchdog % 2 == 0) {
        sbd->watchdog[0] = '\0';
    }
}

/* sbd ignores an empty value, and drops the fraction of a second. */
struct ovnha_sbd_facts ovnha_sbd_facts_read(FILE *file, const char *path)
{
    struct ovnha_sbd_facts sbd = {
        .file = path, .timeout_s = 5, .watchdog = "/dev/watchdog"};
    char value[512];

    sbd.has_disk = ovnha_env_stream_get(file, "SBD_DEVICE", value, sizeof value);
    if (ovnha_env_stream_get(file, "SBD_WATCHDOG_TIMEOUT", value, sizeof value)) {
        sbd.timeout_s = ovnha_parse_duration(value) / 1000;
    }
    if (ovnha_env_stream_get(file, "SBD_WATCHDOG_DEV", value, sizeof value)) {
        take_watchdog(&sbd, value);
    }
    if (ovnha_env_stream_get(file, "SBD_PACEMAKER", value, sizeof value)) {
        sbd.ignores_pacemaker = !ovnha_boolean_or(value, false);
    }
    if (ovnha_env_stream_get(file, "SBD_OPTS", value, sizeof value)) {
        take_sbd_options(&sbd, value);
    }
    return sbd;
}
