/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_MOVE_WARM_TARGET_H
#define OVNHA_CLI_MOVE_WARM_TARGET_H

#include "work.h"

/* Waits up to a minute until ovn-northd on `node` has loaded the databases.  After the
 * promotion, its download would block the clients.  Likewise for a relay that takes over
 * the chassis, which is then required unless --force is given.  Sets `awaited` to the
 * name of the last that was loading, or to NULL.  Returns false if the command must end.
 */
bool ovnha_cli_warm_target(struct ovnha_cli_work *work, const char *resource,
                           const char *node, const char **awaited);

#endif
