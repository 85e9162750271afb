/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_VIEW_DURABILITY_H
#define OVNHA_CLI_VIEW_DURABILITY_H

#include "overview.h"

/* Whether the parameters ask for the mode, and the daemons confirm it. */
bool ovnha_overview_is_durable(const struct ovnha_overview *o);

/* Reports the disks for which the clients of `active` wait.  Returns false if there are
 * none. */
bool ovnha_find_awaited_disks(struct ovnha_findings *f, const struct ovnha_overview *o,
                              const struct ovnha_overview_node *active);

#endif
