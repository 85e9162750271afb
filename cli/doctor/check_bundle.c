/* SPDX-License-Identifier: Apache-2.0 */
/* Checks the configuration of a bundle, and of the proxy that guards it. */
#include "doctor.h"

#include <stdlib.h>
#include <string.h>

#include <ovnha/text.h>

#include "cli/view/bundle.h"
#include "cli/view/judge_bundle.h"
#include "cli/view/judge_guard.h"

#define PROXY_MONITOR_MS 10000

/* Also true in the middle of a conversion, when the remaining steps are of interest. */
static bool is_to_be_guarded(const struct ovnha_cli_cluster *cluster)
{
    return ovnha_cli_in_bundle(cluster) && ovnha_cli_wants_guard(cluster) &&
           (ovnha_cli_proxy(cluster) || ovnha_repl_exists(&cluster->record) ||
            ovnha_cli_mount_of(cluster, OVNHA_CLI_STATE_MOUNT));
}

void ovnha_check_bundle_guard(const struct ovnha_doctor_facts *facts,
                              struct ovnha_findings *findings)
{
    ovnha_find_unguarded_bundle(findings, facts->cluster);
}

/*
 * The proxy.
 */

static void find_no_proxy(const struct ovnha_cli_cluster *cluster,
                          struct ovnha_findings *findings)
{
    const char *id = cluster->db->id;

    ovnha_say(findings, OVNHA_CRITICAL,
              "no ocf:ovnha:cluster-proxy resource has resource=%s: the containers "
              "cannot reach the cluster, and an instance that has been guarded does not "
              "start",
              id);
    ovnha_by_pcs(findings,
                 "pcs resource create %s-proxy ocf:ovnha:cluster-proxy resource=%s op "
                 "monitor interval=10s timeout=20s clone",
                 id, id);
    ovnha_by_crm(findings,
                 "crm configure primitive %s-proxy ocf:ovnha:cluster-proxy params "
                 "resource=%s op monitor interval=10s timeout=20s; crm configure clone "
                 "%s-proxy-clone %s-proxy",
                 id, id, id, id);
}

static void check_proxy_clone(const struct ovnha_cli_resource *proxy,
                              struct ovnha_findings *findings)
{
    const char *top = ovnha_cli_top_of(proxy);

    if (!ovnha_is(proxy->top_kind, "clone")) {
        ovnha_say(findings, OVNHA_CRITICAL,
                  "%s is not a clone: only the container on one host can reach the "
                  "cluster",
                  proxy->id);
        ovnha_by_pcs(findings, "pcs resource clone %s", top);
        ovnha_by_crm(findings, "crm configure clone %s-clone %s", top, top);
    } else if (ovnha_is(ovnha_cli_meta(proxy, "target-role"), "Stopped")) {
        ovnha_say(findings, OVNHA_CRITICAL,
                  "%s is disabled: the instances in the containers cannot start, or "
                  "reconnect to the cluster",
                  top);
        ovnha_by(findings, OVNHA_ENABLE, top);
    }
}

static void check_proxy_count(const struct ovnha_cli_cluster *cluster,
                              const struct ovnha_cli_resource *proxy,
                              struct ovnha_findings *findings)
{
    const char *limit = ovnha_cli_pairs_get(&proxy->top_meta, "clone-max");
    const char *replicas = ovnha_cli_pairs_get(&cluster->db->top_meta, "clone-max");

    if (limit && *limit && strtol(limit, NULL, 10) < strtol(replicas, NULL, 10)) {
        ovnha_say(findings, OVNHA_CRITICAL,
                  "clone-max of %s is %s, but the bundle has %s replicas: some "
                  "containers cannot reach the cluster",
                  proxy->top, limit, replicas);
        ovnha_by_pcs(findings, "pcs resource meta %s clone-max=", proxy->top);
        ovnha_by_crm(findings, "crm resource meta %s delete clone-max", proxy->top);
    }
}

static void check_proxy_monitor(const struct ovnha_cli_resource *proxy,
                                struct ovnha_findings *findings)
{
    for (size_t i = 0; i < proxy->n_ops; i++) {
        const struct ovnha_cli_op *op = &proxy->op[i];

        if (strcmp(op->name, "monitor") == 0 && op->interval_ms > 0 &&
            op->interval_ms <= PROXY_MONITOR_MS &&
            (!op->enabled[0] || ovnha_cli_is_true(op->enabled))) {
            return;
        }
    }
    ovnha_say(findings, OVNHA_WARNING,
              "%s has no monitor operation with an interval of at most 10 s: Pacemaker "
              "may not recover a failed proxy before the instance fails",
              proxy->id);
    ovnha_by_pcs(findings, "pcs resource op add %s monitor interval=10s timeout=20s",
                 proxy->id);
    ovnha_by_crm(findings, "crm configure monitor %s 10s:20s", proxy->id);
}

void ovnha_check_bundle_proxy(const struct ovnha_doctor_facts *facts,
                              struct ovnha_findings *findings)
{
    const struct ovnha_cli_cluster *cluster = facts->cluster;
    const struct ovnha_cli_resource *proxy = ovnha_cli_proxy(cluster);
    const size_t n = findings->n;

    if (!is_to_be_guarded(cluster)) {
        return;
    }
    if (!proxy) {
        find_no_proxy(cluster, findings);
        return;
    }
    check_proxy_clone(proxy, findings);
    check_proxy_count(cluster, proxy, findings);
    if (findings->n == n) {
        ovnha_find_stopped_proxies(findings, cluster);
    }
    check_proxy_monitor(proxy, findings);
}

/* With 'replaced', the constraint with that ID is deleted first. */
static void by_order(struct ovnha_findings *findings, const char *replaced,
                     const char *proxy, const char *bundle)
{
    const char *old = replaced ? replaced : "", *then = replaced ? " && " : "";

    ovnha_by_pcs(findings,
                 "%-s%s%-spcs constraint order start %s then start %s kind=Optional",
                 replaced ? "pcs constraint delete " : "", old, then, proxy, bundle);
    ovnha_by_crm(findings, "%-s%s%-scrm configure order %s-after-proxy Optional: %s %s",
                 replaced ? "crm configure delete " : "", old, then, bundle, proxy,
                 bundle);
}

void ovnha_check_bundle_order(const struct ovnha_doctor_facts *facts,
                              struct ovnha_findings *findings)
{
    const struct ovnha_cli_cluster *cluster = facts->cluster;
    const struct ovnha_cli_resource *proxy = ovnha_cli_proxy(cluster);
    const char *bundle = cluster->bundle.id;
    bool is_ordered = false;

    if (!proxy || !is_to_be_guarded(cluster)) {
        return;
    }
    for (size_t i = 0; i < cluster->n_orders; i++) {
        const struct ovnha_cli_order *order = &cluster->order[i];

        if (!ovnha_cli_is_named(proxy, order->first) ||
            strcmp(order->then, bundle) != 0) {
            continue;
        }
        is_ordered = true;
        if (strcmp(order->kind, "Mandatory") == 0) {
            ovnha_say(findings, OVNHA_WARNING,
                      "constraint %s is mandatory: Pacemaker restarts containers "
                      "whenever it recovers a proxy",
                      order->id);
            by_order(findings, order->id, ovnha_cli_top_of(proxy), bundle);
        }
    }
    if (!is_ordered) {
        ovnha_say(findings, OVNHA_WARNING,
                  "%s is not ordered after %s: when a host shuts down, the proxy can "
                  "stop before the instance has handed over and left the in-sync set",
                  bundle, ovnha_cli_top_of(proxy));
        by_order(findings, NULL, ovnha_cli_top_of(proxy), bundle);
    }
}

/*
 * Mounts.
 */

struct wanted_mount {
    const char *path;
    bool same_path; /* `ovnha` and the proxy expect it at 'path' on the host */
    const char *effect;
};

/* What is wrong with the mount, or NULL. */
static const char *find_mount_fault(const struct ovnha_cli_cluster *cluster,
                                    const struct wanted_mount *wanted)
{
    const struct ovnha_cli_mount *mount = ovnha_cli_mount_of(cluster, wanted->path);
    char host[PATH_MAX];

    if (!mount) {
        return "is not mounted from the host";
    }
    if (mount->read_only) {
        return "is mounted read-only";
    }
    if (mount->per_replica) {
        return "is mounted with source-dir-root, so it changes when a host gets another "
               "replica number";
    }
    (void)ovnha_cli_host_path(cluster, "", wanted->path, host);
    const char *plain = strncmp(host, "/var/run/", 9) == 0 ? host + strlen("/var") : host;

    return wanted->same_path && strcmp(plain, wanted->path) != 0
               ? "is mounted from another path of the host"
               : NULL;
}

static void check_mount(const struct ovnha_cli_cluster *cluster,
                        const struct wanted_mount *wanted,
                        struct ovnha_findings *findings)
{
    const char *fault = find_mount_fault(cluster, wanted);
    const struct ovnha_cli_mount *old = ovnha_cli_mount_at(cluster, wanted->path);
    const bool keeps_source =
        old && !old->per_replica &&
        (!wanted->same_path || strcmp(old->source, wanted->path) == 0);

    if (fault) {
        ovnha_say(findings, OVNHA_CRITICAL, "the container's %s %s: %s", wanted->path,
                  fault, wanted->effect);
        ovnha_by_mount(findings, cluster, keeps_source ? old->source : wanted->path,
                       wanted->path);
        if (old && !keeps_source) {
            ovnha_advise(findings,
                         "stop the bundle, move the files on each host to %s, then",
                         wanted->path);
        }
    }
}

/* Podman does not create a missing source.  The proxy creates two of them. */
static void check_run_directory(const struct ovnha_cli_cluster *cluster,
                                struct ovnha_findings *findings)
{
    const struct ovnha_cli_mount *mount =
        ovnha_cli_mount_at(cluster, ovnha_doctor_parameter(cluster->db, "ovn_rundir"));

    if (mount && !mount->per_replica && ovnha_cli_is_missing_after_boot(mount->source)) {
        ovnha_say(findings, OVNHA_WARNING,
                  "the container's %s is mounted from %s, which a reboot removes: unless "
                  "tmpfiles.d creates that directory, no container starts afterwards",
                  mount->target, mount->source);
        ovnha_by_mount(findings, cluster, OVNHA_CLI_RUN_SOURCE, mount->target);
    }
}

void ovnha_check_bundle_mounts(const struct ovnha_doctor_facts *facts,
                               struct ovnha_findings *findings)
{
    const struct ovnha_cli_cluster *cluster = facts->cluster;
    const struct wanted_mount mounts[] = {
        {OVNHA_CLI_STATE_MOUNT, true,
         "the ovnha daemon needs the proxy's socket in that directory"},
        {OVNHA_CLI_DURABLE_MOUNT, true,
         "the replication state in that directory must belong to the host"},
        {ovnha_cli_database_directory(cluster), false,
         "the databases in that directory must belong to the host"},
    };

    if (!is_to_be_guarded(cluster)) {
        return;
    }
    for (size_t i = 0; i < sizeof mounts / sizeof mounts[0]; i++) {
        check_mount(cluster, &mounts[i], findings);
    }
    check_run_directory(cluster, findings);
}

/*
 * Container options.
 */

static bool has_container_report(const struct ovnha_overview *all)
{
    for (size_t i = 0; i < all->n_nodes; i++) {
        if (all->node[i].in_container) {
            return true;
        }
    }
    return false;
}

/* The container runtime has defaults of its own, so the daemons know better. */
void ovnha_check_bundle_capabilities(const struct ovnha_doctor_facts *facts,
                                     struct ovnha_findings *findings)
{
    struct ovnha_overview_list missing = {.n = 0};

    if (has_container_report(facts->all)) {
        ovnha_find_container_defects(findings, facts->all);
        return;
    }
    for (const struct ovnha_capability *one = ovnha_capabilities; one->name; one++) {
        if (!ovnha_cli_adds_capability(facts->cluster, one->name)) {
            ovnha_text_copy(missing.item[missing.n++], sizeof missing.item[0], one->name);
        }
    }
    if (missing.n > 0 && is_to_be_guarded(facts->cluster)) {
        ovnha_find_missing_capabilities(findings, facts->cluster, "", &missing);
    }
}

void ovnha_check_bundle_options(const struct ovnha_doctor_facts *facts,
                                struct ovnha_findings *findings)
{
    const struct ovnha_cli_cluster *cluster = facts->cluster;

    if (!is_to_be_guarded(cluster)) {
        return;
    }
    if (strcmp(cluster->bundle.pid_namespace, "host") == 0) {
        ovnha_say(findings, OVNHA_CRITICAL,
                  "%s has the option --pid=host, but a guarded container needs its own "
                  "PID namespace",
                  cluster->bundle.id);
        ovnha_advise(findings, "remove that option from the bundle's options");
    }
    if (!cluster->bundle.stop_signal[0]) {
        ovnha_say(findings, OVNHA_FINE,
                  "%s has no option --stop-signal=SIGKILL: unless the image sets that "
                  "signal, each stop of a container delays a failover by 10 s",
                  cluster->bundle.id);
        ovnha_by_run_options(findings, cluster, "--stop-signal=SIGKILL");
    }
}

void ovnha_check_bundle_network(const struct ovnha_doctor_facts *facts,
                                struct ovnha_findings *findings)
{
    const struct ovnha_cli_cluster *cluster = facts->cluster;

    if (is_to_be_guarded(cluster) && strcmp(cluster->bundle.network, "host") != 0) {
        ovnha_say(findings, OVNHA_CRITICAL,
                  "%s does not use the host's network: the servers cannot listen on the "
                  "virtual IP or on the host's replication address",
                  cluster->bundle.id);
        ovnha_by_container_option(findings, cluster, "network=host");
    }
}

void ovnha_check_bundle_attributes(const struct ovnha_doctor_facts *facts,
                                   struct ovnha_findings *findings)
{
    const struct ovnha_cli_resource *db = facts->cluster->db;
    const char *name = "container-attribute-target", *target = ovnha_cli_meta(db, name);

    if (is_to_be_guarded(facts->cluster) && !ovnha_is(target, "host")) {
        ovnha_say(findings, OVNHA_CRITICAL,
                  "%s is not host: Pacemaker does not find the promotion scores, which "
                  "ovnha sets on the hosts",
                  name);
        ovnha_by(findings, OVNHA_SET_META, db->id, name, "host");
    }
}

void ovnha_check_bundle_replicas(const struct ovnha_doctor_facts *facts,
                                 struct ovnha_findings *findings)
{
    const struct ovnha_cli_cluster *cluster = facts->cluster;
    const struct ovnha_cli_bundle *bundle = &cluster->bundle;

    if (ovnha_cli_in_bundle(cluster) && strcmp(bundle->promoted_max, "1") != 0) {
        ovnha_say(findings, OVNHA_CRITICAL,
                  "promoted-max of %s is %s: exactly one instance must be promoted",
                  bundle->id, bundle->promoted_max[0] ? bundle->promoted_max : "not set");
        ovnha_by_container_option(findings, cluster, "promoted-max=1");
    }
    if (is_to_be_guarded(cluster) && strtol(bundle->replicas_per_host, NULL, 10) > 1) {
        ovnha_say(findings, OVNHA_CRITICAL,
                  "replicas-per-host of %s is %s: containers on one host would share "
                  "ports, files and the replication state",
                  bundle->id, bundle->replicas_per_host);
        ovnha_by_container_option(findings, cluster, "replicas-per-host=1");
    }
}
