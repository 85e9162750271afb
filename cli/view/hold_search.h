/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_VIEW_HOLD_SEARCH_H
#define OVNHA_CLI_VIEW_HOLD_SEARCH_H

#include "cluster.h"

/* Sets the `hold` of the active node if the virtual IP is not there, and otherwise of the
 * nodes that could take over.  Runs crm_simulate only if the CIB has something that might
 * hold the address.  A node has no hold if the scheduler cannot be asked by `deadline`.
 */
void ovnha_cli_search_holds(struct ovnha_cli_cluster *cluster, ovnha_msec deadline);

#endif
