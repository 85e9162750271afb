/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_MOVE_WARM_TARGET_H
#define OVNHA_CLI_MOVE_WARM_TARGET_H

#include "work.h"

/* Waits up to a minute until ovn-northd on `node` has loaded the databases.  After the
 * promotion, its download would block the clients.  Sets `has_waited` if it was still
 * loading.  Returns false if the command was interrupted or has timed out. */
bool ovnha_cli_warm_target(struct ovnha_cli_work *work, const char *resource,
                           const char *node, bool *has_waited);

#endif
