/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_TIMELINE_OUTAGE_END_H
#define OVNHA_CLI_TIMELINE_OUTAGE_END_H

#include "failover.h"

/* The end of an outage, which outlasts the promotion if clients wait for the virtual IP
 * or for a replica.  Pure. */

/* The first report that clients can write on the new active node, after the role change
 * that ends with the event `end`, and before the event `limit`; or NULL. */
const struct ovnha_event *ovnha_find_service(const struct ovnha_events *events,
                                             const struct ovnha_failover *failover,
                                             size_t end, size_t limit);

/* Whether event `i` starts a virtual IP that the new active node has started before, so
 * that it ends another outage. */
bool ovnha_is_restart_of_address(const struct ovnha_events *events,
                                 const struct ovnha_failover *failover, size_t i);

/* Without a report that clients can write: whether clients may have waited beyond
 * `failover->served`. */
bool ovnha_clients_may_wait(const struct ovnha_events *events,
                            const struct ovnha_failover *failover);

#endif
