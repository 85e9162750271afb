/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_MOVE_RECOVERY_H
#define OVNHA_CLI_MOVE_RECOVERY_H

#include "work.h"

/* After a switchover to `node`: reports how long ovn-northd needed to catch up and the
 * first replica to get in sync, as that node's daemon has measured it for `ovnha
 * history`.  Waits only while the daemon is still timing ovn-northd. */
void ovnha_cli_report_recovery(struct ovnha_cli_work *work, const char *resource,
                               const char *node);

#endif
