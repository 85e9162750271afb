/* SPDX-License-Identifier: Apache-2.0 */
/* Answers queries about the databases' bundle, and translates its paths. */
#include "bundle.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include <ovnha/text.h>

#include "agent/base/params.h"
#include "cli/base/container.h"
#include "vip.h"

bool ovnha_cli_in_bundle(const struct ovnha_cli_cluster *cluster)
{
    return cluster->bundle.id != NULL;
}

bool ovnha_cli_wants_guard(const struct ovnha_cli_cluster *cluster)
{
    const char *guard = ovnha_cli_pairs_get(&cluster->db->params, "guard");

    return !guard || !*guard || ovnha_cli_is_true(guard);
}

bool ovnha_cli_is_guarded(const struct ovnha_cli_cluster *cluster)
{
    return ovnha_cli_wants_guard(cluster) &&
           (!ovnha_cli_in_bundle(cluster) ||
            (ovnha_cli_proxy(cluster) &&
             ovnha_cli_mount_of(cluster, OVNHA_CLI_STATE_MOUNT)));
}

const struct ovnha_cli_resource *ovnha_cli_proxy(const struct ovnha_cli_cluster *cluster)
{
    for (size_t i = 0; i < cluster->n_resources && ovnha_cli_in_bundle(cluster); i++) {
        const struct ovnha_cli_resource *one = &cluster->resource[i];
        const char *served = ovnha_cli_pairs_get(&one->params, "resource");

        if (strcmp(one->provider, "ovnha") == 0 &&
            strcmp(one->type, "cluster-proxy") == 0 && served &&
            strcmp(served, cluster->db->id) == 0) {
            return one;
        }
    }
    return NULL;
}

/* The connection is "BUNDLE-N", and the container "BUNDLE-RUNTIME-N". */
bool ovnha_cli_is_connection_failure(const struct ovnha_cli_failure *failure)
{
    return failure->replica &&
           strrchr(failure->replica, '-') == failure->replica + strlen(failure->resource);
}

/*
 * Paths.
 */

static size_t length_without_slashes(const char *path)
{
    size_t length = strlen(path);

    while (length > 0 && path[length - 1] == '/') {
        length--;
    }
    return length;
}

/* The rest of 'path' after 'directory', or NULL if it is not inside. */
static const char *strip_directory(const char *path, const char *directory)
{
    const size_t length = length_without_slashes(directory);

    return strncmp(path, directory, length) == 0 && (!path[length] || path[length] == '/')
               ? path + length
               : NULL;
}

/* /var/run is a link to /run. */
static const char *without_link(const char *path)
{
    return strip_directory(path, "/var/run") ? path + strlen("/var") : path;
}

static bool is_directory(const char *path, const char *directory)
{
    const char *rest = strip_directory(without_link(path), directory);

    return rest && length_without_slashes(rest) == 0;
}

bool ovnha_cli_is_missing_after_boot(const char *path)
{
    return strip_directory(without_link(path), "/run") && !is_directory(path, "/run") &&
           !is_directory(path, OVNHA_CLI_RUN_SOURCE) &&
           !is_directory(path, OVNHA_CLI_STATE_MOUNT);
}

static const char *path_in_mount(const struct ovnha_cli_mount *mount, const char *path)
{
    return mount->target[0] == '/'
               ? strip_directory(without_link(path), without_link(mount->target))
               : NULL;
}

const struct ovnha_cli_mount *ovnha_cli_mount_of(const struct ovnha_cli_cluster *cluster,
                                                 const char *path)
{
    const struct ovnha_cli_mount *innermost = NULL;
    const char *shortest = NULL;

    for (size_t i = 0; i < cluster->bundle.n_mounts; i++) {
        const char *rest = path_in_mount(&cluster->bundle.mount[i], path);

        if (rest && (!shortest || rest > shortest)) {
            innermost = &cluster->bundle.mount[i];
            shortest = rest;
        }
    }
    return innermost;
}

const struct ovnha_cli_mount *ovnha_cli_mount_at(const struct ovnha_cli_cluster *cluster,
                                                 const char *path)
{
    const struct ovnha_cli_mount *mount = ovnha_cli_mount_of(cluster, path);

    return mount && length_without_slashes(path_in_mount(mount, path)) == 0 ? mount
                                                                            : NULL;
}

const char *ovnha_cli_database_directory(const struct ovnha_cli_cluster *cluster)
{
    const char *given = ovnha_cli_pairs_get(&cluster->db->params, "ovn_dbdir");

    if (given && *given) {
        return given;
    }
    return ovnha_cli_mount_of(cluster, "/etc/ovn") &&
                   !ovnha_cli_mount_of(cluster, "/var/lib/ovn")
               ? "/etc/ovn"
               : "/var/lib/ovn";
}

bool ovnha_cli_host_path(const struct ovnha_cli_cluster *cluster, const char *node,
                         const char *path, char host[PATH_MAX])
{
    if (!ovnha_cli_in_bundle(cluster)) {
        return ovnha_text_copy(host, PATH_MAX, path);
    }
    const struct ovnha_cli_mount *mount = ovnha_cli_mount_of(cluster, path);
    const struct ovnha_cli_node *found = ovnha_cli_cluster_node(cluster, node);
    const char *guest = found ? found->container : "";

    host[0] = '\0';
    if (!mount || mount->source[0] != '/' || (mount->per_replica && !guest[0])) {
        return false;
    }
    return snprintf(host, PATH_MAX, "%.*s%s%s%s",
                    (int)length_without_slashes(mount->source), mount->source,
                    mount->per_replica ? "/" : "", mount->per_replica ? guest : "",
                    path_in_mount(mount, path)) < PATH_MAX;
}

/* An unguarded instance has no daemon, but its servers' sockets may be on the host. */
static pid_t find_by_server(const struct ovnha_cli_cluster *cluster)
{
    const char *rundir = ovnha_cli_pairs_get(&cluster->db->params, "ovn_rundir");
    const unsigned databases = ovnha_cli_databases(cluster->db);
    char path[PATH_MAX], host[PATH_MAX];
    pid_t container = 0;

    for (size_t i = 0; i < ovnha_n_databases && !container; i++) {
        snprintf(path, sizeof path, "%s/%s.ctl",
                 rundir && *rundir ? rundir : ovnha_params_fallback("ovn_rundir"),
                 ovnha_databases[i].basename);
        if (databases & 1U << i && ovnha_cli_host_path(cluster, "", path, host)) {
            container = ovnha_cli_container_at(host);
        }
    }
    return container;
}

pid_t ovnha_cli_local_container(const struct ovnha_cli_cluster *cluster)
{
    if (!ovnha_cli_in_bundle(cluster)) {
        return 0;
    }
    const pid_t container = ovnha_cli_container_of(cluster->db->id);

    return container ? container : find_by_server(cluster);
}

void ovnha_cli_local_path(const struct ovnha_cli_cluster *cluster, const char *path,
                          char local[PATH_MAX])
{
    const pid_t container = ovnha_cli_local_container(cluster);

    if (container) {
        ovnha_cli_container_path(container, path, local);
    } else {
        (void)ovnha_cli_host_path(cluster, "", path, local);
    }
}

bool ovnha_cli_adds_capability(const struct ovnha_cli_cluster *cluster, const char *name)
{
    for (size_t i = 0; i < cluster->bundle.n_capabilities; i++) {
        const char *added = cluster->bundle.capability[i];

        added += strncasecmp(added, "CAP_", strlen("CAP_")) == 0 ? strlen("CAP_") : 0;
        if (strcasecmp(added, name) == 0 || strcasecmp(added, "ALL") == 0) {
            return true;
        }
    }
    return false;
}
