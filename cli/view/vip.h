/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_VIEW_VIP_H
#define OVNHA_CLI_VIEW_VIP_H

#include <stdbool.h>

#include "agent/base/params.h"
#include "cluster.h"

/* The virtual address, at which clients meet the active, and the resource that brings it
 * up: pure.
 *
 * It is the parameter master_ip.  Something else than a resource may bring that up, as a
 * load balancer does; and with listen_on_master_ip_only=no the parameter may be missing.
 * So an address that follows the promoted role is one, too. */

/* Whether the resource brings up such an address; several may. */
bool ovnha_cli_is_vip(const struct ovnha_cli_cluster *cluster,
                      const struct ovnha_cli_resource *resource);

/* The one that is meant by "the virtual address": that of master_ip before all others.
 * NULL: there is none. */
const struct ovnha_cli_resource *ovnha_cli_vip(const struct ovnha_cli_cluster *cluster);

/* Whether the resource brings up master_ip itself. */
bool ovnha_cli_has_master_ip(const struct ovnha_cli_cluster *cluster,
                             const struct ovnha_cli_resource *resource);

/* Where clients connect: master_ip, else what ovnha_cli_vip() brings up, else "". */
const char *ovnha_cli_vip_address(const struct ovnha_cli_cluster *cluster);

/* The parameters of a database resource, with their defaults.  An invalid value counts as
 * absent. */
struct ovnha_params ovnha_cli_params_of(const struct ovnha_cli_resource *resource);

/* Fails if the agent would reject them. */
[[nodiscard]] enum ovnha_result
ovnha_cli_params_check(const struct ovnha_cli_resource *resource, struct ovnha_err *err);

/* Which of ovnha_databases the resource serves, a bit each, by its parameter `databases`:
 * those that are known, if it has others, too. */
unsigned ovnha_cli_databases(const struct ovnha_cli_resource *resource);

/* Those of them that are configured to be synchronous. */
unsigned ovnha_cli_synchronous_databases(const struct ovnha_cli_resource *resource);

/* Whether they hold writes while no replica is in sync. */
bool ovnha_cli_is_strict(const struct ovnha_cli_resource *resource);

#endif
