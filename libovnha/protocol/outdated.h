/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_PROTOCOL_OUTDATED_H
#define OVNHA_PROTOCOL_OUTDATED_H

#include <ovnha/deadline.h>

#include "promotion.h"

/* The active node cannot remove the other of two voters while that has no daemon, and
 * without a daemon the replica counts no lag.  It then needs the active node's report to
 * be promoted, and that report dates the last write. */

/* Clocks that differ by more, or a report that took longer, date nothing. */
#define OVNHA_SAME_CLOCK_MS 2000

/* Whether this replica's last write, at `written_at_ms` or 0 if that is unknown, is more
 * than `max_lag_ms` older than that of the last active node.  It must then withdraw. */
bool ovnha_replica_is_outdated(const struct ovnha_promotion_facts *facts,
                               int64_t written_at_ms, ovnha_msec max_lag_ms);

#endif
