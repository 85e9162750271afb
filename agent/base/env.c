/* SPDX-License-Identifier: Apache-2.0 */
/* The environment, as Pacemaker sets it; nothing else reads it. */
#include "env.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/utsname.h>
#include <unistd.h>

#include <ovnha/role.h>

#include "bundle_host.h"
#include "scalar.h"
#include "agent/state/files.h"

#define META "OCF_RESKEY_CRM_meta_"

const char *ovnha_env_variable(const char *name, void *aux)
{
    (void)aux;
    return getenv(name);
}

const char *ovnha_env_parameter(const char *name, void *aux)
{
    char variable[128];

    (void)aux;
    if (snprintf(variable, sizeof variable, "OCF_RESKEY_%s", name) >=
        (int)sizeof variable) {
        return NULL;
    }
    return getenv(variable);
}

struct reader {
    ovnha_env_get *get;
    void *aux;
};

/* An empty one counts as not set. */
static const char *read_or(const struct reader *from, const char *name,
                           const char *otherwise)
{
    const char *text = from->get(name, from->aux);

    return text && *text ? text : otherwise;
}

const char *ovnha_env_durable_dir(ovnha_env_get *get, void *aux)
{
    return read_or(&(struct reader){get, aux}, "OVNHA_DURABLE_DIR", "/var/lib/ovnha");
}

const char *ovnha_env_state_dir(ovnha_env_get *get, void *aux)
{
    return read_or(&(struct reader){get, aux}, "OVNHA_STATE_DIR", "/run/ovnha");
}

/*
 * Words.
 */

ovnha_msec ovnha_interval_parse(const char *text)
{
    static const struct {
        const char *unit;
        ovnha_msec ms;
    } units[] = {
        {"", 1},      {"ms", 1},      {"msec", 1},    {"s", 1000},     {"sec", 1000},
        {"m", 60000}, {"min", 60000}, {"h", 3600000}, {"hr", 3600000},
    };
    char *unit;
    long number;

    if (!*text || !strchr("0123456789", *text)) {
        return -1;
    }
    errno = 0;
    number = strtol(text, &unit, 10);
    for (size_t i = 0; i < sizeof units / sizeof units[0] && !errno; i++) {
        if (!strcasecmp(unit, units[i].unit) && number <= INT_MAX) {
            return number * units[i].ms;
        }
    }
    return -1;
}

/* The level supported next below, as OCF 1.1 recommends. */
static int check_level_parse(const char *text)
{
    char *end;
    long level = strtol(text, &end, 10);

    if (*end || level < 10) {
        return 0;
    }
    return level < 20 ? 10 : 20;
}

/* Pacemaker numbers the instances of a clone "NAME:N".  A colon cannot occur in
 * an XML id otherwise, but only digits are cut. */
static void resource_parse(const char *text, char resource[OVNHA_NODE_SIZE])
{
    const char *colon = strrchr(text, ':');
    size_t length = strlen(text);

    if (colon && colon[1] && !colon[1 + strspn(colon + 1, "0123456789")]) {
        length = (size_t)(colon - text);
    }
    snprintf(resource, OVNHA_NODE_SIZE, "%.*s", (int)length, text);
}

/* ocf_is_true of the shell agents has one word more. */
static bool is_true(const char *text)
{
    return ovnha_boolean_or(text, false) || strcasecmp(text, "ja") == 0;
}

/*
 * Lists.
 */

static void *must(void *memory)
{
    if (!memory) {
        abort();
    }
    return memory;
}

static void names_parse(const char *text, struct ovnha_names *names)
{
    static const char blanks[] = " \t\n";

    for (text += strspn(text, blanks); *text; text += strspn(text, blanks)) {
        size_t length = strcspn(text, blanks);

        names->name = must(realloc(names->name, (names->n + 1) * sizeof *names->name));
        names->name[names->n++] = must(strndup(text, length));
        text += length;
    }
}

static void names_clear(struct ovnha_names *names)
{
    for (size_t i = 0; i < names->n; i++) {
        free(names->name[i]);
    }
    free(names->name);
    memset(names, 0, sizeof *names);
}

bool ovnha_names_contain(const struct ovnha_names *names, const char *name)
{
    for (size_t i = 0; i < names->n; i++) {
        if (!strcmp(names->name[i], name)) {
            return true;
        }
    }
    return false;
}

/*
 * Bundles.
 */

/* Pacemaker lists all guests and their hosts in the same order.  For a guest that was not
 * running when the transition began, it repeats the guest's name.  NULL if unknown. */
static const char *host_of(const struct ovnha_invocation *in, const char *guest,
                           const struct ovnha_names *guests,
                           const struct ovnha_names *hosts)
{
    if (!strcmp(guest, in->guest)) {
        return in->node;
    }
    for (size_t i = 0; guests->n == hosts->n && i < guests->n; i++) {
        const char *host = hosts->name[i];

        /* Another guest that is listed on this host has moved since. */
        if (!strcmp(guests->name[i], guest) && strcmp(host, guest) != 0 &&
            strcmp(host, in->node) != 0) {
            return host;
        }
    }
    return NULL;
}

/* Omits the guests whose host is unknown. */
static void translate_names(const struct reader *from, const struct ovnha_invocation *in,
                            struct ovnha_names *names)
{
    struct ovnha_names guests = {0}, hosts = {0}, translated = {0};

    names_parse(read_or(from, META "notify_all_uname", ""), &guests);
    names_parse(read_or(from, META "notify_all_hosts", ""), &hosts);
    for (size_t i = 0; i < names->n; i++) {
        const char *host = host_of(in, names->name[i], &guests, &hosts);

        names_parse(host ? host : "", &translated);
    }
    names_clear(&guests);
    names_clear(&hosts);
    names_clear(names);
    *names = translated;
}

static bool has_record(const struct ovnha_invocation *in)
{
    char path[OVNHA_PATH_SIZE];

    ovnha_state_locate(in->durable_dir, in->resource, OVNHA_STATE_RECORD, path);
    return access(path, F_OK) == 0;
}

/* A container that has been guarded stays guarded, even if the proxy has not run since the
 * host booted.  Returns the host's name, or NULL outside a guarded bundle. */
static const char *find_host(const struct reader *from, struct ovnha_invocation *in)
{
    static struct ovnha_bundle_host host;
    const char *physical_host = read_or(from, META "physical_host", NULL);
    const bool guard = ovnha_boolean_or(read_or(from, "OCF_RESKEY_guard", ""), true);

    if (guard && ovnha_bundle_host_read(in->state_dir, in->resource, &host) &&
        (physical_host || !host.is_here)) {
        in->machine = host.machine;
        return host.node;
    }
    return guard && physical_host && has_record(in) ? physical_host : NULL;
}

static void read_bundle(const struct reader *from, struct ovnha_invocation *in)
{
    in->guest = in->machine = "";

    const char *host = find_host(from, in);

    if (!host) {
        return;
    }
    const char *guest = read_or(from, META "on_node", host);

    in->proxied = true;
    in->guest = strcmp(guest, host) != 0 ? guest : "";
    in->node = in->attribute_node = host;
    in->attribute_node_is_remote = false;
    translate_names(from, in, &in->notify.promoted);
    translate_names(from, in, &in->notify.promote);
    translate_names(from, in, &in->notify.demote);
}

/*
 * The invocation.
 */

/* A call by hand says nothing of nodes; Pacemaker names a node after its host
 * unless told otherwise. */
static const char *own_host_name(void)
{
    static struct utsname host;

    return uname(&host) == 0 ? host.nodename : "";
}

void ovnha_invocation_read(int argc, char *argv[], ovnha_env_get *get, void *aux,
                           struct ovnha_invocation *invocation)
{
    const struct reader from = {get, aux};
    struct ovnha_invocation in = {.action = argc > 1 ? argv[1] : ""};
    const char *debug = read_or(&from, "PCMK_debug", "");
    const char *notify_type = read_or(&from, META "notify_type", "");

    resource_parse(read_or(&from, "OCF_RESOURCE_INSTANCE", ""), in.resource);
    in.timeout_ms = ovnha_interval_parse(read_or(&from, META "timeout", ""));
    if (in.timeout_ms <= 0) {
        in.timeout_ms = OVNHA_TIMEOUT_DEFAULT_MS;
    }
    in.interval_ms = ovnha_interval_parse(read_or(&from, META "interval", ""));
    in.expected = ovnha_role_parse(read_or(&from, META "role", ""));
    in.unnotified = !strcmp(read_or(&from, META "notify", ""), "false");
    in.is_probe = !strcmp(in.action, "monitor") && in.interval_ms <= 0;
    in.check_level = check_level_parse(read_or(&from, "OCF_CHECK_LEVEL", ""));
    in.node = read_or(&from, META "on_node", own_host_name());
    in.attribute_node =
        strcasecmp(read_or(&from, META "container_attribute_target", ""), "host")
            ? in.node
            : read_or(&from, META "physical_host", in.node);
    /* The ID of a Pacemaker Remote node is its name. */
    in.attribute_node_is_remote =
        strcmp(read_or(&from, META "on_node_uuid", ""), in.attribute_node) == 0;
    in.exit_reason_prefix = read_or(&from, "OCF_EXIT_REASON_PREFIX", "");
    in.helper = read_or(&from, "OVNHA_HELPER", OVNHA_HELPER_PATH);
    in.agent = "ovndb-servers";
    in.module = read_or(&from, "OVNHA_MODULE", OVNHA_MODULE_PATH);
    in.durable_dir = ovnha_env_durable_dir(get, aux);
    in.state_dir = ovnha_env_state_dir(get, aux);
    /* What Pacemaker tells agents, or else what its administrator told Pacemaker. */
    in.log_facility =
        read_or(&from, "HA_LOGFACILITY", read_or(&from, "PCMK_logfacility", ""));
    in.log_file = read_or(&from, "HA_LOGFILE", read_or(&from, "PCMK_logfile", ""));
    in.replaces_daemon = is_true(read_or(&from, OVNHA_REPLACES_VARIABLE, ""));
    /* The shell agents' way, and Pacemaker's: PCMK_debug is true, or it lists daemons, of
     * which the one that runs agents stands for them. */
    in.traced = is_true(read_or(&from, "OCF_TRACE_RA", "")) ||
                is_true(read_or(&from, "OCF_RESKEY_trace_ra", ""));
    in.trace_file =
        read_or(&from, "OCF_RESKEY_trace_file", read_or(&from, "OCF_TRACE_FILE", ""));
    in.trace_dir = read_or(&from, "OCF_RESKEY_trace_dir", "/var/lib/heartbeat/trace_ra");
    in.debug = in.traced || is_true(debug) || strstr(debug, "pacemaker-execd") ||
               is_true(read_or(&from, "HA_debug", ""));
    in.notify.type = !strcmp(notify_type, "pre")    ? OVNHA_NOTIFY_PRE
                     : !strcmp(notify_type, "post") ? OVNHA_NOTIFY_POST
                                                    : OVNHA_NOTIFY_NONE;
    in.notify.operation = read_or(&from, META "notify_operation", "");
    /* The second name is that before Pacemaker 2.1. */
    names_parse(read_or(&from, META "notify_promoted_uname",
                        read_or(&from, META "notify_master_uname", "")),
                &in.notify.promoted);
    names_parse(read_or(&from, META "notify_promote_uname", ""), &in.notify.promote);
    names_parse(read_or(&from, META "notify_demote_uname", ""), &in.notify.demote);
    read_bundle(&from, &in);
    *invocation = in;
}

void ovnha_invocation_clear(struct ovnha_invocation *invocation)
{
    names_clear(&invocation->notify.promoted);
    names_clear(&invocation->notify.promote);
    names_clear(&invocation->notify.demote);
}
