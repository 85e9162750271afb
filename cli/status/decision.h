/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_STATUS_DECISION_H
#define OVNHA_CLI_STATUS_DECISION_H

#include <stdio.h>

#include "cli/view/overview.h"

/* Both print nothing for a daemon that reports no rows. */

/* The reason for each score that is lower than usual, after an empty line. */
void ovnha_print_lowered_scores(FILE *out, const struct ovnha_overview *overview);

/* An indented line for each table. */
void ovnha_print_decision(FILE *out, const struct ovnha_overview_node *node);

#endif
