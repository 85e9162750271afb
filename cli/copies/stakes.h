/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_COPIES_STAKES_H
#define OVNHA_CLI_COPIES_STAKES_H

#include <stdio.h>

#include "agent/state/role_change.h"
#include "cli/view/overview.h"

/* Prints a refusal and returns true if another reachable node has better data. */
bool ovnha_refuse_worse_copy(FILE *out, const struct ovnha_overview *o);

/* Prints what accepting the loss on this node risks, and when each node last served. */
void ovnha_print_stakes(FILE *out, const struct ovnha_overview *o,
                        const struct ovnha_role_changes *history);

#endif
