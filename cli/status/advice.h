/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_STATUS_ADVICE_H
#define OVNHA_CLI_STATUS_ADVICE_H

#include "cli/view/overview.h"

/* Checks the steps OVNHA_ACCEPT_LOSS and OVNHA_REINIT_NODE with the functions by which
 * those commands decide.  Names a node that accepts the command, or replaces the step by
 * the reason for its refusal. */
void ovnha_check_advice(const struct ovnha_overview *o, struct ovnha_findings *f);

#endif
