/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the outages in a journal. */
#include "chronicle.h"

/* The time of a node's loss is an estimate, so its last events can be this much later. */
#define LOSS_ERROR_MS 700

/* Two nodes see the start of a service at slightly different times. */
#define OVERLAP_MS 500

/* What has happened since clients were last found to be served. */
struct service {
    const char *node; /* that served them, or "" */
    bool has_journal; /* that node records its waits */
    int64_t since;
    int64_t seen_at;                /* its last event before any gap */
    const struct ovnha_event *wait; /* its first one */
    const struct ovnha_event *loss; /* another node's, unless it has been refuted */
    const struct ovnha_event *gap;  /* its daemon has started or was stalled */
};

struct ovnha_incident *ovnha_incident_add(GPtrArray *incidents,
                                          struct ovnha_incident incident)
{
    struct ovnha_incident *added = g_new(struct ovnha_incident, 1);

    *added = incident;
    added->events = g_ptr_array_new();
    added->earlier = g_ptr_array_new();
    added->changes = g_ptr_array_new();
    g_ptr_array_add(incidents, added);
    return added;
}

bool ovnha_event_ends_outage(const struct ovnha_event *event)
{
    return event->kind == OVNHA_EVENT_CLIENTS_SERVED ||
           event->kind == OVNHA_EVENT_FOUND_SERVING ||
           event->kind == OVNHA_EVENT_ROLE_HISTORY;
}

static void follow_own_event(struct service *service, const struct ovnha_event *event)
{
    if (event->kind == OVNHA_EVENT_DAEMON_STARTED ||
        event->kind == OVNHA_EVENT_DAEMON_STALLED) {
        service->gap = event;
        return;
    }
    if (event->kind == OVNHA_EVENT_CLIENTS_WAIT && !service->wait) {
        service->wait = event;
    }
    if (event->kind != OVNHA_EVENT_ATTEMPT && event->kind != OVNHA_EVENT_PROMOTED) {
        service->seen_at = event->at;
    }
    /* It has continued in another partition. */
    if (service->loss && event->at > ovnha_event_began(service->loss) + LOSS_ERROR_MS) {
        service->loss = nullptr;
    }
}

static void follow(struct service *service, const struct ovnha_event *event)
{
    if (service->gap || !service->has_journal) {
        return;
    }
    if (g_str_equal(event->node, service->node)) {
        follow_own_event(service, event);
    } else if (event->kind == OVNHA_EVENT_NODE_LOST && !service->loss &&
               g_str_equal(event->subject, service->node)) {
        service->loss = event;
    }
}

/* A node that was not heard again until its daemon started has not served meanwhile. */
static bool has_died(const struct service *service)
{
    if (!service->loss || !service->gap) {
        return false;
    }
    return service->loss->ms > 0 && service->gap->kind == OVNHA_EVENT_DAEMON_STARTED;
}

/* Returns false if *begin is only a lower bound. */
static bool date_start(const struct service *service, int64_t *begin)
{
    if (service->wait) {
        *begin = service->wait->at;
        return true;
    }
    *begin = service->loss ? ovnha_event_began(service->loss) : service->seen_at + 1;
    return has_died(service);
}

/* The node that ends an outage has measured it with one monotonic clock, if it has seen
 * the start.  Otherwise the wall clocks of the nodes are compared. */
static struct ovnha_incident measure(const struct service *service,
                                     const struct ovnha_event *end)
{
    struct ovnha_incident outage = {.end = end->at,
                                    .is_coarse = end->kind == OVNHA_EVENT_ROLE_HISTORY,
                                    .former = service->node,
                                    .now = end->node};
    const bool spans_service = ovnha_event_began(end) < service->since - OVERLAP_MS;
    bool is_known = true;

    if (end->ms > 0 && (outage.is_coarse || !spans_service)) {
        outage.begin = ovnha_event_began(end);
    } else if (outage.is_coarse && !service->wait) {
        outage.begin = end->at;
        is_known = false;
    } else {
        is_known =
            date_start(service, &outage.begin) && end->kind == OVNHA_EVENT_CLIENTS_SERVED;
    }
    outage.begin = MIN(outage.begin, outage.end);
    outage.outage = is_known ? OVNHA_OUTAGE_IS_MEASURED : OVNHA_OUTAGE_IS_UNKNOWN;
    return outage;
}

void ovnha_find_outages(const GPtrArray *events, GPtrArray *incidents)
{
    struct service service = {.node = ""};

    for (size_t i = 0; i < events->len; i++) {
        const struct ovnha_event *event = events->pdata[i];

        if (!ovnha_event_ends_outage(event)) {
            follow(&service, event);
            continue;
        }
        (void)ovnha_incident_add(incidents, measure(&service, event));
        service = (struct service){.node = event->node,
                                   .has_journal = event->kind != OVNHA_EVENT_ROLE_HISTORY,
                                   .since = event->at,
                                   .seen_at = event->at};
    }
    if (service.wait || service.loss || service.gap) {
        struct ovnha_incident open = {.outage = OVNHA_OUTAGE_IS_OPEN,
                                      .end = INT64_MAX,
                                      .former = service.node,
                                      .now = ""};

        (void)date_start(&service, &open.begin);
        (void)ovnha_incident_add(incidents, open);
    }
}
