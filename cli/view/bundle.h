/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_VIEW_BUNDLE_H
#define OVNHA_CLI_VIEW_BUNDLE_H

#include <limits.h>
#include <sys/types.h>

#include "cluster.h"

/* Queries about the bundle that contains the databases. */

#define OVNHA_CLI_STATE_MOUNT   "/run/ovnha"
#define OVNHA_CLI_DURABLE_MOUNT "/var/lib/ovnha"

/* The host directory that the proxy creates for OVN's sockets. */
#define OVNHA_CLI_RUN_SOURCE "/run/ovn"

/* Whether 'path' is in the host's /run, and is not created by the proxy. */
bool ovnha_cli_is_missing_after_boot(const char *path);

bool ovnha_cli_in_bundle(const struct ovnha_cli_cluster *cluster);

/* Whether the parameter `guard` is unset or true. */
bool ovnha_cli_wants_guard(const struct ovnha_cli_cluster *cluster);

/* Whether the instances are configured to run the daemon, in a bundle or not. */
bool ovnha_cli_is_guarded(const struct ovnha_cli_cluster *cluster);

/* The ocf:ovnha:cluster-proxy resource that serves the databases, or NULL. */
const struct ovnha_cli_resource *ovnha_cli_proxy(const struct ovnha_cli_cluster *cluster);

/* Whether it is a failure of Pacemaker's connection to a container.  Pacemaker 2.1.5
 * restarts the container when such a failure is cleaned up, and by default a cleanup
 * extends to the whole bundle. */
bool ovnha_cli_is_connection_failure(const struct ovnha_cli_failure *failure);

/* The mount that contains the container's 'path', or NULL. */
const struct ovnha_cli_mount *ovnha_cli_mount_of(const struct ovnha_cli_cluster *cluster,
                                                 const char *path);

/* That mount if 'path' is its mount point, otherwise NULL. */
const struct ovnha_cli_mount *ovnha_cli_mount_at(const struct ovnha_cli_cluster *cluster,
                                                 const char *path);

/* The instance's database directory according to the configuration.  Without ovn_dbdir,
 * the agent prefers a directory that is mounted. */
const char *ovnha_cli_database_directory(const struct ovnha_cli_cluster *cluster);

/* The name that the host 'node' has for the instance's 'path'.  Returns false if the path
 * exists only in the container.  Outside a bundle, the name is 'path'. */
bool ovnha_cli_host_path(const struct ovnha_cli_cluster *cluster, const char *node,
                         const char *path, char host[PATH_MAX]);

/* The running container on this node (cli/base/container.h), or 0. */
pid_t ovnha_cli_local_container(const struct ovnha_cli_cluster *cluster);

/* A path under which this process can open the local instance's 'path', or "". */
void ovnha_cli_local_path(const struct ovnha_cli_cluster *cluster, const char *path,
                          char local[PATH_MAX]);

/* Whether the container's run options add the capability 'name', such as "NET_RAW". */
bool ovnha_cli_adds_capability(const struct ovnha_cli_cluster *cluster, const char *name);

#endif
