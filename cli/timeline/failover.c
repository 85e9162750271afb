/* SPDX-License-Identifier: Apache-2.0 */
/* Finds a role change among events, and how long it took. */
#include "failover.h"

#include <string.h>

#include <ovnha/text.h>

#include "outage_end.h"
#include "outage_start.h"

/* A cause is of this role change when nothing of it is further away than that. */
#define CAUSE_GAP_MS 30000
#define CAUSE_MAX_MS 300000
/* What comes after the promotion: the address, northd, replicas. */
#define AFTERMATH_MS 10000

/* What a role change ends with: Pacemaker's promotion, or our restart in place. */
static bool is_end(const struct ovnha_events *events, const struct ovnha_event *event)
{
    return event->restarted || ovnha_event_is(events, event, "promote");
}

static size_t find_end(const struct ovnha_events *events, size_t from)
{
    while (from < events->n && !is_end(events, &events->event[from])) {
        from++;
    }
    return from;
}

/* Whom the record of the promotion's own attempt has as the active; NULL: there is none.
 */
static const char *active_by_record(const struct ovnha_events *events, size_t end)
{
    const struct ovnha_event *promotion = &events->event[end];
    size_t i = end;

    while (i > 0 && events->event[i - 1].from >= promotion->earliest) {
        i--;
    }
    for (; i < events->n && events->event[i].from <= promotion->to; i++) {
        if (strcmp(events->event[i].attempt, promotion->host) == 0) {
            return events->event[i].active;
        }
    }
    return NULL;
}

/* Whom the newest sign before the promotion has as the active; NULL.  What may have come
 * after it had begun, and names the one promoted, tells of the promotion itself; and long
 * after a demotion somebody else may have been the active. */
static const char *active_by_signs(const struct ovnha_events *events, size_t end)
{
    const struct ovnha_event *promotion = &events->event[end];

    for (size_t i = end; i > 0; i--) {
        const struct ovnha_event *event = &events->event[i - 1];
        const bool demoted = ovnha_event_is(events, event, "demote");
        const char *active =
            demoted || is_end(events, event) ? event->host : event->active;

        if (active[0] &&
            (event->from < promotion->earliest || strcmp(active, promotion->host) != 0)) {
            return demoted && promotion->from - event->to > CAUSE_GAP_MS ? NULL : active;
        }
    }
    return NULL;
}

/* Whose place the promotion took. */
static void find_former(const struct ovnha_events *events, size_t end,
                        struct ovnha_failover *failover)
{
    const struct ovnha_event *promotion = &events->event[end];
    const char *former = promotion->restarted ? promotion->host : NULL;

    former = former ? former : active_by_record(events, end);
    former = former ? former : active_by_signs(events, end);
    failover->knows_former = former != NULL;
    ovnha_text_copy(failover->former, sizeof failover->former, former ? former : "");
}

/* Nobody knows whose loss matters while it is not known who was the active. */
static bool is_loss_of_another(const struct ovnha_events *events,
                               const struct ovnha_event *event, const char *former)
{
    return event->loss != OVNHA_LOSS_NONE && former[0] &&
           !ovnha_event_is_loss_of(events, event, former);
}

/* Back from the end, as long as one cause follows the other. */
static size_t find_first(const struct ovnha_events *events, size_t begin, size_t end,
                         const char *former)
{
    const int64_t at = events->event[end].from;
    const bool moves = former[0] && !events->event[end].restarted;
    int64_t last = at;
    size_t first = end;

    for (size_t i = end; i > begin; i--) {
        const struct ovnha_event *event = &events->event[i - 1];

        if (last - event->from > CAUSE_GAP_MS || at - event->from > CAUSE_MAX_MS) {
            break;
        }
        if (moves && ovnha_shows_service(events, event, former)) {
            break;
        }
        if (event->loss != OVNHA_LOSS_NONE
                ? !is_loss_of_another(events, event, former)
                : event->cause && strcmp(event->host, former) == 0) {
            last = event->from;
            first = i - 1;
        }
    }
    return first;
}

/* The next one's first cause. */
static size_t find_limit(const struct ovnha_events *events, size_t end)
{
    const size_t next = find_end(events, end + 1);
    struct ovnha_failover other = {0};
    size_t limit = next;

    if (next < events->n) {
        find_former(events, next, &other);
        limit = find_first(events, end + 1, next, other.former);
        limit = ovnha_find_lasting_loss(events, end + 1, limit, other.former);
    }
    return limit;
}

/* Some seconds after the end, or until clients were served. */
static size_t find_last(const struct ovnha_events *events, size_t end, size_t limit,
                        const struct ovnha_event *service)
{
    const int64_t until = events->event[end].to + AFTERMATH_MS;
    size_t last = end + 1;

    while (last < limit && (events->event[last].from <= until ||
                            (service && &events->event[last] <= service))) {
        last++;
    }
    return last;
}

static bool is_lost(const struct ovnha_events *events, const struct ovnha_event *event,
                    const struct ovnha_failover *failover)
{
    if (failover->in_place) {
        return event->ends_service && strcmp(event->host, failover->now) == 0;
    }
    return failover->former[0] && event->loss != OVNHA_LOSS_LINK &&
           ((strcmp(event->host, failover->former) == 0 &&
             (event->ends_service ||
              ovnha_events_has_address(events, event->resource))) ||
            ovnha_event_is_loss_of(events, event, failover->former));
}

/* Something without which clients do not get anywhere. */
static bool is_served(const struct ovnha_events *events, const struct ovnha_event *event,
                      const struct ovnha_failover *failover)
{
    return strcmp(event->host, failover->now) == 0 &&
           (event->serves || is_end(events, event) ||
            ovnha_event_starts_address(events, event));
}

/* The last thing that is served counts.  A promotion that has told when it let clients in
 * goes on with northd: that is not waited for. */
static void measure(const struct ovnha_events *events, size_t end,
                    const struct ovnha_event *service, struct ovnha_failover *failover)
{
    const struct ovnha_event *promotion = &events->event[end], *served = NULL;
    bool lets_in = false;

    failover->from = events->event[failover->first].from;
    for (size_t i = failover->first; i < failover->last; i++) {
        const struct ovnha_event *event = &events->event[i];

        if (i <= end && is_lost(events, event, failover)) {
            failover->lost = ovnha_earlier_loss(failover->lost, event);
        }
        if (i != end && is_served(events, event, failover) &&
            !ovnha_is_restart_of_address(events, failover, i) &&
            (!served || event->to >= served->to)) {
            served = event;
            lets_in = lets_in || event->serves;
        }
        failover->to = event->to > failover->to ? event->to : failover->to;
    }
    if (!served || (!lets_in && promotion->to >= served->to)) {
        served = promotion;
    }
    if (service && service->to > served->to) {
        served = service;
    }
    failover->served = served;
    failover->zero = failover->lost ? ovnha_loss_began(failover->lost) : failover->from;
    failover->from = failover->zero < failover->from ? failover->zero : failover->from;
    failover->coarse = served->of_cib || (failover->lost && failover->lost->of_cib);
    failover->outage =
        failover->lost && served->to >= failover->zero ? served->to - failover->zero : -1;
}

bool ovnha_failover_next(const struct ovnha_events *events, size_t from,
                         struct ovnha_failover *failover)
{
    const size_t end = find_end(events, from);

    memset(failover, 0, sizeof *failover);
    if (end >= events->n) {
        return false;
    }
    failover->in_place = events->event[end].restarted;
    ovnha_text_copy(failover->now, sizeof failover->now, events->event[end].host);
    find_former(events, end, failover);
    failover->first = find_first(events, from, end, failover->former);

    const size_t limit = find_limit(events, end);
    const struct ovnha_event *service = ovnha_find_service(events, failover, end, limit);

    failover->last = find_last(events, end, limit, service);

    const char *former = failover->former;
    const size_t loss = ovnha_find_lasting_loss(events, from, failover->first, former);
    const bool is_long = loss < failover->first;
    const bool is_doubtful =
        is_long && ovnha_reports_own_end(events, failover->first, end, former);

    if (is_long && !is_doubtful) {
        failover->first = find_first(events, from, loss, former);
    }
    measure(events, end, service, failover);
    if (is_doubtful || ovnha_start_is_doubtful(events, failover, end)) {
        failover->lost = NULL;
    }
    if (!failover->lost || (!service && ovnha_clients_may_wait(events, failover))) {
        failover->outage = -1;
    }
    return true;
}

bool ovnha_failover_is_detail(const struct ovnha_events *events,
                              const struct ovnha_failover *failover,
                              const struct ovnha_event *event)
{
    if (event->joined[0]) {
        return strcmp(event->joined, failover->former) != 0;
    }
    return event->detail || is_loss_of_another(events, event, failover->former);
}
