/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_TIMELINE_OUTAGE_START_H
#define OVNHA_CLI_TIMELINE_OUTAGE_START_H

#include "failover.h"

/* The start of an outage, also if the logs fall silent, as they do while fencing waits.
 * Pure.  The events are those from `begin` up to, but without, `end`. */

/* Whether `node` served at that time, which refutes every earlier sign of its loss. */
bool ovnha_shows_service(const struct ovnha_events *events,
                         const struct ovnha_event *event, const char *node);

/* The first sign that `former` has left or stopped serving, after which none shows that
 * it served again.  Returns `end` if there is none. */
size_t ovnha_find_lasting_loss(const struct ovnha_events *events, size_t begin,
                               size_t end, const char *former);

/* Whether `former` itself reports the end of its service, which it may have had until
 * then. */
bool ovnha_reports_own_end(const struct ovnha_events *events, size_t begin, size_t end,
                           const char *former);

/* When the loss that `event` reports happened. */
int64_t ovnha_loss_began(const struct ovnha_event *event);

/* Of two signs of a loss; `known` may be NULL. */
const struct ovnha_event *ovnha_earlier_loss(const struct ovnha_event *known,
                                             const struct ovnha_event *event);

/* Whether the service may have ended at another time than `failover->lost` says.  `end`
 * is the index of the promotion. */
bool ovnha_start_is_doubtful(const struct ovnha_events *events,
                             const struct ovnha_failover *failover, size_t end);

#endif
