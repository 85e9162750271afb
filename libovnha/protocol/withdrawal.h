/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_PROTOCOL_WITHDRAWAL_H
#define OVNHA_PROTOCOL_WITHDRAWAL_H

#include <ovnha/withdrawal.h> /* struct ovnha_withdrawal */

#include "repl_state.h"

/* When a replica's attachment ends, the active node updates the record immediately.  If
 * it does not, although it is still a cluster member and was serving, its daemon has
 * stalled while clients continue to write.  The replica must then withdraw: it stops
 * offering itself for promotion under that attachment.
 *
 * Time is counted in the replica's own heartbeats that return through the Corosync group.
 * None returns while Corosync detects the loss of a node, so this period does not count.
 * If the active node's daemon had left the group before, only the quorum service reports
 * the loss.  One heartbeat can then overtake that report, and count. */

/* Call this for each such heartbeat.  `attachment` is the current one, or "".  Counts the
 * consecutive heartbeats for which `in_sync` has listed an attachment that has ended. */
void ovnha_withdrawal_count(struct ovnha_withdrawal *withdrawal,
                            const struct ovnha_members *in_sync, const char *self,
                            const char *attachment, bool active_is_serving);

#endif
