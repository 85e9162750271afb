/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_VIEW_RELAY_H
#define OVNHA_CLI_VIEW_RELAY_H

#include "cluster.h"

bool ovnha_cli_is_relay(const struct ovnha_cli_resource *resource);

/* A service is a relay or a separate ovn-northd. */
bool ovnha_cli_is_service(const struct ovnha_cli_resource *resource);

/* Like ovnha_cli_cluster_read(), but `resource` can also name a service.  That is then
 * `cluster->db`, and its instances count as replicas. */
[[nodiscard]] enum ovnha_result
ovnha_cli_cluster_read_any(const char *resource, struct ovnha_cli_limit limit,
                           struct ovnha_cli_cluster *cluster, struct ovnha_err *err);

/* Whether it is a relay that serves chassis at the virtual IP. */
bool ovnha_cli_is_relay_at_virtual_ip(const struct ovnha_cli_resource *resource);

bool ovnha_cli_runs_on(const struct ovnha_cli_resource *resource, const char *node);

/* The floating address that `resource` gives to `relay`, or NULL. */
const char *ovnha_cli_relay_address(const struct ovnha_cli_cluster *cluster,
                                    const struct ovnha_cli_resource *resource,
                                    const struct ovnha_cli_resource *relay);
bool ovnha_is_relay_address(const struct ovnha_cli_cluster *cluster,
                            const struct ovnha_cli_resource *resource);

/* Whether `id` is a relay whose last monitor on `node` found no database. */
bool ovnha_cli_is_cut_off(const struct ovnha_cli_cluster *cluster, const char *id,
                          const char *node);

/* Makes the failures list the instances that are degraded now, and no others that were.
 * An agent reports that in a node attribute or with its exit code. */
void ovnha_cli_read_degraded(struct ovnha_cli_cluster *cluster);

/* What a running instance reports in the attribute ovnha-RESOURCE-NAME, or NULL. */
const char *ovnha_cli_condition(const struct ovnha_cli_cluster *cluster,
                                const struct ovnha_cli_resource *resource,
                                const char *node, const char *name);

#endif
