/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_STATUS_TRANSLATION_H
#define OVNHA_CLI_STATUS_TRANSLATION_H

#include "cli/view/overview.h"

/* If the replica has replicated for a while over a connection of which the active node
 * finds no end, makes the last finding's next step say so.  Pure. */
void ovnha_by_ending_translation(struct ovnha_findings *f, const struct ovnha_overview *o,
                                 const struct ovnha_overview_node *replica);

#endif
