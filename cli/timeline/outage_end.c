/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the end of an outage that lies after the role change. */
#include "outage_end.h"

#include <string.h>

static bool is_on_new_active(const struct ovnha_event *event,
                             const struct ovnha_failover *failover)
{
    return strcmp(event->host, failover->now) == 0;
}

static bool clients_still_wait(const struct ovnha_events *events,
                               const struct ovnha_failover *failover)
{
    for (size_t i = failover->last; i > failover->first; i--) {
        const struct ovnha_event *event = &events->event[i - 1];

        if (event->wait != OVNHA_WAIT_NONE && is_on_new_active(event, failover)) {
            return event->wait == OVNHA_WAIT_BEGINS;
        }
    }
    return false;
}

void ovnha_extend_to_service(const struct ovnha_events *events, size_t limit,
                             struct ovnha_failover *failover)
{
    if (!clients_still_wait(events, failover)) {
        return;
    }
    for (size_t i = failover->last; i < limit; i++) {
        const struct ovnha_event *event = &events->event[i];

        if (event->wait == OVNHA_WAIT_ENDS && is_on_new_active(event, failover)) {
            failover->last = i + 1;
            return;
        }
    }
}

static bool starts_address(const struct ovnha_events *events,
                           const struct ovnha_failover *failover)
{
    for (size_t i = failover->first; i < failover->last; i++) {
        const struct ovnha_event *event = &events->event[i];

        if (ovnha_event_starts_address(events, event) &&
            is_on_new_active(event, failover)) {
            return true;
        }
    }
    return false;
}

/* Only the new active node logs a wait, and the CIB shows none for a replica. */
bool ovnha_end_is_doubtful(const struct ovnha_events *events,
                           const struct ovnha_failover *failover)
{
    if (!failover->served->of_cib) {
        return clients_still_wait(events, failover);
    }
    if (events->is_synchronous) {
        return true;
    }
    return events->n_addresses > 0 && !starts_address(events, failover);
}
