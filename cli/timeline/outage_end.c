/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the end of an outage, which can lie long after the role change. */
#include "outage_end.h"

#include <string.h>

static bool is_on_new_active(const struct ovnha_event *event,
                             const struct ovnha_failover *failover)
{
    return strcmp(event->host, failover->now) == 0;
}

/* Clients can write before a restart in place reports its end, but not before the crash.
 */
static int64_t date_earliest_service(const struct ovnha_events *events,
                                     const struct ovnha_failover *failover, size_t end)
{
    for (size_t i = failover->first; i < end && failover->in_place; i++) {
        const struct ovnha_event *event = &events->event[i];

        if (event->ends_service && is_on_new_active(event, failover)) {
            return event->from;
        }
    }
    return events->event[end].from;
}

const struct ovnha_event *ovnha_find_service(const struct ovnha_events *events,
                                             const struct ovnha_failover *failover,
                                             size_t end, size_t limit)
{
    const int64_t since = date_earliest_service(events, failover, end);

    for (size_t i = failover->first; i < limit; i++) {
        const struct ovnha_event *event = &events->event[i];

        if (event->wait == OVNHA_WAIT_ENDS && event->from >= since &&
            is_on_new_active(event, failover)) {
            return event;
        }
    }
    return NULL;
}

bool ovnha_is_restart_of_address(const struct ovnha_events *events,
                                 const struct ovnha_failover *failover, size_t i)
{
    for (size_t k = failover->first; k < i; k++) {
        const struct ovnha_event *earlier = &events->event[k];

        if (!is_on_new_active(earlier, failover) || earlier->failed) {
            continue;
        }
        if (ovnha_event_starts_address(events, earlier) &&
            strcmp(earlier->resource, events->event[i].resource) == 0) {
            return true;
        }
    }
    return false;
}

/* The new active node's log may be missing, or from a version that reports no wait. */
bool ovnha_clients_may_wait(const struct ovnha_events *events,
                            const struct ovnha_failover *failover)
{
    const bool moves = strcmp(failover->former, failover->now) != 0;
    bool lacks_address = moves && events->n_addresses > 0;

    for (size_t i = failover->first; i < failover->last; i++) {
        const struct ovnha_event *event = &events->event[i];

        if (!is_on_new_active(event, failover)) {
            continue;
        }
        if (event->wait == OVNHA_WAIT_BEGINS) {
            return true;
        }
        lacks_address &= !ovnha_event_starts_address(events, event);
    }
    return events->is_synchronous || lacks_address;
}
