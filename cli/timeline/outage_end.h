/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_TIMELINE_OUTAGE_END_H
#define OVNHA_CLI_TIMELINE_OUTAGE_END_H

#include "failover.h"

/* Outages that outlast the promotion, because clients wait for the virtual IP or for a
 * replica.  Pure. */

/* Extends `failover->last` to the end of that wait, if an event before `limit` has it. */
void ovnha_extend_to_service(const struct ovnha_events *events, size_t limit,
                             struct ovnha_failover *failover);

/* Whether clients may have waited beyond `failover->served`. */
bool ovnha_end_is_doubtful(const struct ovnha_events *events,
                           const struct ovnha_failover *failover);

#endif
