/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_STATUS_OVERLOAD_H
#define OVNHA_CLI_STATUS_OVERLOAD_H

#include "cli/view/finding.h"
#include "cli/view/overview.h"

/* If a busy server of `node` has many clients and is serving them, gives that cause and
 * its remedy in the node's finding of a busy server. */
void ovnha_explain_overload(const struct ovnha_overview_node *node,
                            struct ovnha_findings *f);

#endif
