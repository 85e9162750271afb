/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_BASE_CONTAINER_H
#define OVNHA_CLI_BASE_CONTAINER_H

#include <limits.h>
#include <sys/types.h>

/* Access from a host to the running container of a bundle.
 *
 * A container is identified by one of its processes, in the host's PID namespace.  The
 * kernel provides that PID for a listening socket, so neither Pacemaker nor the container
 * runtime is needed.  The container 0 stands for the host itself. */

/* The process that listens on the unix socket 'path', or 0. */
pid_t ovnha_cli_listener_pid(const char *path);

/* This node's daemon for 'resource', or 0. */
pid_t ovnha_cli_daemon_pid(const char *resource);

/* The listening process if it has another root directory than the caller, or 0. */
pid_t ovnha_cli_container_at(const char *path);

/* The container in which this node's daemon for 'resource' runs, or 0. */
pid_t ovnha_cli_container_of(const char *resource);

/* A path under which the caller can open the container's 'path'.  It is valid while the
 * container runs, and must not be passed to realpath(3). */
void ovnha_cli_container_path(pid_t container, const char *path, char local[PATH_MAX]);

/* The same for a connection method.  Only "unix:PATH" changes. */
void ovnha_cli_container_method(pid_t container, const char *method,
                                char local[PATH_MAX]);

/* Whether 'path' names the same file on the host and in the container. */
bool ovnha_cli_container_shares(pid_t container, const char *path);

#endif
