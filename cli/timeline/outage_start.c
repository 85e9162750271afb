/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the start of an outage, which can lie long before the role change. */
#include "outage_start.h"

#include <string.h>

#include "libovnha/base/text_match.h"

/* A wait that began this shortly before another sign belongs to the same moment. */
#define SAME_MOMENT_MS 500

/* A replica notices a closed session within this time, and a silent one only later. */
#define NOTICE_MS 3000

/* With the default max_lag, clients wait this long for a synchronous replica. */
#define REPLICA_WAIT_MS 5000

static bool ends_service_of(const struct ovnha_event *event, const char *node)
{
    return event->ends_service && strcmp(event->host, node) == 0;
}

/* A late token or a failed link alone takes no node away. */
static bool is_loss(const struct ovnha_events *events, const struct ovnha_event *event,
                    const char *node)
{
    const bool is_departure =
        event->loss == OVNHA_LOSS_LEFT || event->loss == OVNHA_LOSS_QUORUM;

    if (is_departure) {
        return ovnha_event_is_loss_of(events, event, node);
    }
    return ends_service_of(event, node);
}

/* A replica attaches to the node `event->active`, or ends its attachment. */
static bool is_attachment(const struct ovnha_event *event)
{
    return ovnha_starts_with(event->text, "attached to ");
}

/* The replication state names a lost node as active too, but no replica attaches to one.
 */
bool ovnha_shows_service(const struct ovnha_events *events,
                         const struct ovnha_event *event, const char *node)
{
    if (strcmp(event->active, node) == 0) {
        return is_attachment(event);
    }
    return strcmp(event->host, node) == 0 &&
           (event->serves || ovnha_event_starts_address(events, event));
}

size_t ovnha_find_lasting_loss(const struct ovnha_events *events, size_t begin,
                               size_t end, const char *former)
{
    size_t first = end;

    for (size_t i = end; i > begin && former[0]; i--) {
        const struct ovnha_event *event = &events->event[i - 1];

        if (ovnha_shows_service(events, event, former)) {
            break;
        }
        if (is_loss(events, event, former)) {
            first = i - 1;
        }
    }
    return first;
}

bool ovnha_reports_own_end(const struct ovnha_events *events, size_t begin, size_t end,
                           const char *former)
{
    for (size_t i = begin; i < end; i++) {
        if (ends_service_of(&events->event[i], former)) {
            return true;
        }
    }
    return false;
}

static bool reports_isolation(const struct ovnha_events *events, size_t begin, size_t end,
                              const char *former)
{
    for (size_t i = begin; i < end; i++) {
        const struct ovnha_event *event = &events->event[i];

        if (event->loss == OVNHA_LOSS_QUORUM && strcmp(event->host, former) == 0) {
            return true;
        }
    }
    return false;
}

int64_t ovnha_loss_began(const struct ovnha_event *event)
{
    return event->loss == OVNHA_LOSS_TOKEN ? event->earliest : event->from;
}

const struct ovnha_event *ovnha_earlier_loss(const struct ovnha_event *known,
                                             const struct ovnha_event *event)
{
    return known && ovnha_loss_began(known) <= ovnha_loss_began(event) ? known : event;
}

/* The last such event of `node` before `moment`, or NULL. */
static const struct ovnha_event *last_before(const struct ovnha_events *events,
                                             bool (*matches)(const struct ovnha_event *),
                                             const char *node, int64_t moment)
{
    const struct ovnha_event *last = NULL;

    for (size_t i = 0; i < events->n; i++) {
        const struct ovnha_event *event = &events->event[i];

        if (event->from >= moment) {
            break;
        }
        if (matches(event) && strcmp(event->host, node) == 0) {
            last = event;
        }
    }
    return last;
}

static bool reports_wait(const struct ovnha_event *event)
{
    return event->wait != OVNHA_WAIT_NONE;
}

static bool clients_waited_before(const struct ovnha_events *events, const char *former,
                                  int64_t began)
{
    const struct ovnha_event *last =
        last_before(events, reports_wait, former, began - SAME_MOMENT_MS);

    return last && last->wait == OVNHA_WAIT_BEGINS;
}

/* Clients wait until a synchronous replica that has attached confirms their writes.  Only
 * the active node logs the end of that wait. */
static bool may_have_awaited_replica(const struct ovnha_events *events,
                                     const struct ovnha_failover *failover)
{
    const int64_t until = failover->zero + SAME_MOMENT_MS;

    if (!events->is_synchronous) {
        return false;
    }
    if (last_before(events, reports_wait, failover->former, until)) {
        return false;
    }
    const struct ovnha_event *last =
        last_before(events, is_attachment, failover->now, until);

    return last && last->active[0] && failover->zero - last->from < REPLICA_WAIT_MS;
}

/* When the former active node left the membership, at the latest at the promotion. */
static int64_t date_departure(const struct ovnha_events *events,
                              const struct ovnha_failover *failover, size_t end)
{
    const struct ovnha_event *event = failover->lost;

    for (; event < &events->event[end]; event++) {
        if (event->loss == OVNHA_LOSS_LEFT &&
            ovnha_event_is_loss_of(events, event, failover->former)) {
            break;
        }
    }
    return event->from;
}

/* The end of replication from the former active node, if it still holds at `moment`, or
 * NULL.  The successor tells, or else the replica with the newest line. */
static const struct ovnha_event *find_detachment(const struct ovnha_events *events,
                                                 const struct ovnha_failover *failover,
                                                 int64_t moment)
{
    const struct ovnha_event *last = NULL;
    const struct ovnha_event *of_successor = NULL;

    for (size_t i = 0; i < events->n && events->event[i].from < moment; i++) {
        const struct ovnha_event *event = &events->event[i];

        if (!is_attachment(event)) {
            continue;
        }
        if (strcmp(event->host, failover->former) == 0) {
            continue;
        }
        if (strcmp(event->host, failover->now) == 0) {
            of_successor = event;
        }
        last = event;
    }
    last = of_successor ? of_successor : last;
    return last && !last->active[0] ? last : NULL;
}

/* A node can be demoted, or lose its servers, long before its host fails or its virtual
 * IP stops.  Its replicas notice that. */
static bool had_stopped_replicating(const struct ovnha_events *events,
                                    const struct ovnha_failover *failover, size_t end)
{
    /* A lost host closes no connection, so its replicas stay attached at first. */
    if (failover->lost->loss == OVNHA_LOSS_TOKEN) {
        const int64_t departure = date_departure(events, failover, end);
        const int64_t noticed = failover->zero + NOTICE_MS;

        return find_detachment(events, failover,
                               departure < noticed ? departure : noticed) != NULL;
    }
    if (!ovnha_events_has_address(events, failover->lost->resource)) {
        return false;
    }
    const struct ovnha_event *detached =
        find_detachment(events, failover, failover->zero);

    return detached && detached->from < failover->zero - SAME_MOMENT_MS;
}

/* Such a node serves again without a promotion.  Its replication sessions can outlast the
 * absence, so no new attachment shows that. */
static bool has_returned_unfenced(const struct ovnha_events *events,
                                  const struct ovnha_failover *failover, size_t end)
{
    const struct ovnha_event *event = failover->lost;

    for (; event < &events->event[end]; event++) {
        if (event->fences && ovnha_event_is_loss_of(events, event, failover->former)) {
            return false;
        }
        if (strcmp(event->joined, failover->former) == 0) {
            return true;
        }
    }
    return false;
}

bool ovnha_start_is_doubtful(const struct ovnha_events *events,
                             const struct ovnha_failover *failover, size_t end)
{
    const struct ovnha_event *lost = failover->lost;
    const char *former = failover->former;

    /* The service may have ended long before, or continued without the cluster. */
    if (!lost || lost->loss == OVNHA_LOSS_LEFT) {
        return true;
    }
    if (clients_waited_before(events, former, failover->zero)) {
        return true;
    }
    if (may_have_awaited_replica(events, failover)) {
        return true;
    }
    if (had_stopped_replicating(events, failover, end)) {
        return true;
    }
    if (lost->loss == OVNHA_LOSS_TOKEN && has_returned_unfenced(events, failover, end)) {
        return true;
    }
    /* An isolated node cannot tell when the clients of its successor lost it. */
    return strcmp(lost->host, former) == 0 && strcmp(failover->now, former) != 0 &&
           reports_isolation(events, failover->first, end, former);
}
