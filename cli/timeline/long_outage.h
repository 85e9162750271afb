/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_TIMELINE_LONG_OUTAGE_H
#define OVNHA_CLI_TIMELINE_LONG_OUTAGE_H

#include "events.h"

/* Outages in which the logs fall silent, as they do while fencing waits.  Pure.  The
 * events are those from `begin` up to, but without, `end`. */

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

#endif
