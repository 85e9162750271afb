/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_VIEW_RELAY_H
#define OVNHA_CLI_VIEW_RELAY_H

#include "cluster.h"

bool ovnha_cli_is_relay(const struct ovnha_cli_resource *resource);

/* Whether it is a relay that serves chassis at the virtual IP. */
bool ovnha_cli_is_relay_at_virtual_ip(const struct ovnha_cli_resource *resource);

bool ovnha_cli_runs_on(const struct ovnha_cli_resource *resource, const char *node);

/* Whether `id` is a relay whose last monitor on `node` found no database.  The list of
 * failures would keep that result after a recovery. */
bool ovnha_cli_is_cut_off(const struct ovnha_cli_cluster *cluster, const char *id,
                          const char *node);

#endif
