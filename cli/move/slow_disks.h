/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_MOVE_SLOW_DISKS_H
#define OVNHA_CLI_MOVE_SLOW_DISKS_H

#include "preflight.h"

/* Asks the daemons, and adds a warning for each of the two nodes whose flushes are slow.
 */
void ovnha_cli_check_disks(const char *resource, struct ovnha_cli_preflight *preflight);

#endif
