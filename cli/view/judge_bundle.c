/* SPDX-License-Identifier: Apache-2.0 */
/* Finds problems of a bundle: a stopped proxy, missing capabilities and mounts. */
#include "judge_bundle.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

#include <glib.h>

#include "bundle.h"
#include "listeners.h"
#include "libovnha/base/shell_word.h"
#include "relay.h"

#define UPDATE  "pcs resource bundle update "
#define RESTART "expect an outage, because this command can restart all containers"

/*
 * Remedies.  crmsh cannot change one setting of a bundle.
 */

void ovnha_by_container_option(struct ovnha_findings *findings,
                               const struct ovnha_cli_cluster *cluster,
                               const char *option)
{
    ovnha_advise(findings, RESTART);
    ovnha_by_pcs(findings, UPDATE "%s container %-s", cluster->bundle.id, option);
    ovnha_by_crm(findings, "crm configure edit %s (set %-s)", cluster->bundle.id, option);
}

/* pcs replaces the options, so the command repeats those that are set. */
void ovnha_by_run_options(struct ovnha_findings *findings,
                          const struct ovnha_cli_cluster *cluster, const char *added)
{
    const char *set = cluster->bundle.options;
    const bool fits = strlen(set) < OVNHA_FINDING_TEXT / 2;
    g_autofree char *all =
        g_strconcat(fits ? set : "CURRENT-OPTIONS", set[0] ? " " : "", added, nullptr);
    char option[OVNHA_FINDING_TEXT];

    ovnha_shell_format(option, sizeof option, "options=%s", all);
    ovnha_by_container_option(findings, cluster, option);
}

/* "/run/ovn" becomes "BUNDLE-run-ovn". */
static void name_mapping(const char *bundle, const char *target, char id[OVNHA_NODE_SIZE])
{
    snprintf(id, OVNHA_NODE_SIZE, "%s%s", bundle, target);
    for (char *c = id; *c; c++) {
        *c = isalnum((unsigned char)*c) || *c == '_' ? *c : '-';
    }
}

void ovnha_by_mount(struct ovnha_findings *findings,
                    const struct ovnha_cli_cluster *cluster, const char *source,
                    const char *target)
{
    const struct ovnha_cli_mount *old = ovnha_cli_mount_at(cluster, target);
    const char *bundle = cluster->bundle.id;
    char id[OVNHA_NODE_SIZE], removal[OVNHA_FINDING_TEXT] = "";

    name_mapping(bundle, target, id);
    if (old && old->id[0]) {
        ovnha_shell_format(removal, sizeof removal, UPDATE "%s storage-map remove %s && ",
                           bundle, old->id);
    }
    ovnha_advise(findings, "make sure that %s exists on every host; " RESTART, source);
    ovnha_by_pcs(findings,
                 "%-s" UPDATE "%s storage-map add id=%s source-dir=%s target-dir=%s "
                 "options=rw",
                 removal, bundle, id, source, target);
    ovnha_by_crm(findings,
                 "crm configure edit %s (set storage id=%s source-dir=%s target-dir=%s "
                 "options=rw)",
                 bundle, id, source, target);
}

/*
 * The proxy.
 */

/* A disabled proxy has the same text for each node, which makes it one finding. */
static void say_no_proxy(struct ovnha_findings *findings,
                         const struct ovnha_cli_resource *proxy,
                         const struct ovnha_cli_node *node)
{
    static const char effect[] = "cannot start, or reconnect to the cluster";
    const char *role = ovnha_cli_meta(proxy, "target-role");
    const enum ovnha_severity severity =
        node->role == OVNHA_CLI_PROMOTED ? OVNHA_CRITICAL : OVNHA_WARNING;

    if (role && strcasecmp(role, "Stopped") == 0) {
        ovnha_findings_add(findings, severity, OVNHA_FINDING_NO_PROXY, "",
                           "%s is disabled: the instances in the containers %s",
                           ovnha_cli_top_of(proxy), effect);
        ovnha_by(findings, OVNHA_ENABLE, ovnha_cli_top_of(proxy));
    } else {
        ovnha_findings_add(findings, severity, OVNHA_FINDING_NO_PROXY, node->name,
                           "%s is not running on %s: the instance in the container %s",
                           proxy->id, node->name, effect);
        ovnha_advise(findings, "find the cause with crm_mon -1 -rf; after a failure");
        ovnha_by(findings, OVNHA_CLEAN_UP, proxy->id);
    }
}

void ovnha_find_stopped_proxies(struct ovnha_findings *findings,
                                const struct ovnha_cli_cluster *cluster)
{
    const struct ovnha_cli_resource *proxy = ovnha_cli_proxy(cluster);

    for (size_t i = 0; proxy && ovnha_cli_is_guarded(cluster) && i < cluster->n_nodes;
         i++) {
        const struct ovnha_cli_node *node = &cluster->node[i];

        if (node->online && node->container[0] && !ovnha_cli_runs_on(proxy, node->name)) {
            say_no_proxy(findings, proxy, node);
        }
    }
}

/*
 * Capabilities and mounts.
 */

const struct ovnha_capability ovnha_capabilities[] = {
    {"NET_RAW", "clients are not notified of a failover"},
    {"NET_ADMIN", "clients on the same host are not notified of a failover"},
    {"SYS_PTRACE", "many clients reconnect more slowly"},
    {NULL, NULL},
};

static const char *effect_of(const char *capability)
{
    const struct ovnha_capability *known = ovnha_capabilities;

    while (known->name && strcmp(known->name, capability) != 0) {
        known++;
    }
    return known->name ? known->effect : "the ovnha daemon needs it";
}

#define APPEND(text, ...)                                                                \
    (void)snprintf((text) + strlen(text), sizeof(text) - strlen(text), __VA_ARGS__)

void ovnha_find_missing_capabilities(struct ovnha_findings *findings,
                                     const struct ovnha_cli_cluster *cluster,
                                     const char *node,
                                     const struct ovnha_overview_list *missing)
{
    char effects[OVNHA_FINDING_TEXT] = "", options[OVNHA_FINDING_TEXT / 4] = "";

    for (size_t i = 0; i < missing->n; i++) {
        const char *name = ovnha_cli_word_or(missing->item[i], "CAPABILITY");

        APPEND(effects, "%s%s (%s)", i ? ", " : "", name, effect_of(name));
        APPEND(options, "%s--cap-add=%s", i ? " " : "", name);
    }
    ovnha_findings_add(findings, OVNHA_WARNING, OVNHA_FINDING_MISSING_CAPABILITY, node,
                       "%s %s lacks the %s %s", node[0] ? "the container on" : "bundle",
                       node[0] ? node : cluster->bundle.id,
                       missing->n == 1 ? "capability" : "capabilities", effects);
    ovnha_by_run_options(findings, cluster, options);
}

static void find_missing_mounts(struct ovnha_findings *findings,
                                const struct ovnha_cli_cluster *cluster,
                                const struct ovnha_overview_node *node)
{
    for (size_t i = 0; i < node->missing_mounts.n; i++) {
        const char *path = ovnha_cli_word_or(node->missing_mounts.item[i], "DIRECTORY");

        ovnha_findings_add(findings, OVNHA_WARNING, OVNHA_FINDING_MISSING_MOUNT,
                           node->name,
                           "%s is not mounted from the host into the container on %s: "
                           "its contents are lost with the container",
                           path, node->name);
        ovnha_by_mount(
            findings, cluster,
            ovnha_cli_is_missing_after_boot(path) ? OVNHA_CLI_RUN_SOURCE : path, path);
    }
}

/* The containers of a bundle have one configuration, so one node's report is enough. */
void ovnha_find_container_defects(struct ovnha_findings *findings,
                                  const struct ovnha_overview *overview)
{
    for (size_t i = 0; i < overview->n_nodes && ovnha_cli_in_bundle(&overview->cluster);
         i++) {
        const struct ovnha_overview_node *node = &overview->node[i];

        if (node->missing_capabilities.n > 0) {
            ovnha_find_missing_capabilities(findings, &overview->cluster, node->name,
                                            &node->missing_capabilities);
        }
        find_missing_mounts(findings, &overview->cluster, node);
        if (node->missing_capabilities.n + node->missing_mounts.n > 0) {
            return;
        }
    }
}
