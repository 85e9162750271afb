/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_COPIES_BETTER_KEPT_H
#define OVNHA_CLI_COPIES_BETTER_KEPT_H

#include <stdio.h>

#include <jansson.h>

#include "cli/view/overview.h"

/* Prints the kept files of reachable nodes that are clearly better than this node's
 * databases, and the commands that put the best ones into service.  Prints nothing if
 * there are none.  `report` is the daemon's answer to ovnha/status, or NULL. */
void ovnha_print_better_kept(FILE *out, const struct ovnha_overview *o,
                             const json_t *report);

#endif
