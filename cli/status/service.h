/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_STATUS_SERVICE_H
#define OVNHA_CLI_STATUS_SERVICE_H

#include "cli/view/overview.h"

/* Reports the client ports that the active node does not serve, and the nodes that have
 * given up the role for that reason. */
void ovnha_find_unserved_clients(struct ovnha_findings *f,
                                 const struct ovnha_overview *o);

#endif
