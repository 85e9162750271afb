/* SPDX-License-Identifier: Apache-2.0 */
/* Groups the events of a journal into incidents. */
#include "chronicle.h"

#include "kinds.h"

/* A fault can be recorded this long before the outage that it causes. */
#define LEAD_MS 2000

/* Faults this close to each other are one incident, unless one has caused an outage. */
#define TOGETHER_MS 3000

/* Within this time, a change is a consequence, and two nodes report the same fault. */
#define AFTERMATH_MS 10000

/* An event whose condition has not ended. */
struct lasting {
    const struct ovnha_event *event;
    struct ovnha_incident *incident;
};

struct sweep {
    GPtrArray *incidents;
    size_t n_outages; /* the first ones of these */
    size_t next;      /* the first outage that has not ended */
    GArray *lasting;
    struct ovnha_incident *current; /* that of the previous event, or NULL */
    const struct ovnha_event *end;  /* of the last outage, or NULL */
};

static enum ovnha_event_rank rank_of(const struct ovnha_event *event)
{
    return ovnha_event_meaning(event)->rank;
}

/* The loss of a node is reported seconds after it has happened. */
static int64_t time_of(const struct ovnha_event *event)
{
    return event->kind == OVNHA_EVENT_NODE_LOST ? ovnha_event_began(event) : event->at;
}

static struct ovnha_incident *find_outage(const struct sweep *sweep,
                                          const struct ovnha_event *event)
{
    const int64_t at = time_of(event);
    const int64_t lead_ms = rank_of(event) == OVNHA_RANK_FAULT ? LEAD_MS : 0;
    size_t i = sweep->next;

    while (i > 0 && at < ((struct ovnha_incident *)sweep->incidents->pdata[i - 1])->end) {
        i--;
    }
    struct ovnha_incident *outage =
        i < sweep->n_outages ? sweep->incidents->pdata[i] : nullptr;

    return outage && at >= outage->begin - lead_ms ? outage : nullptr;
}

/* A daemon that starts records again what it finds. */
static bool ends(const struct ovnha_event *event, const struct ovnha_event *earlier)
{
    const struct ovnha_event_meaning *meaning = ovnha_event_meaning(event);

    if (!g_str_equal(event->node, earlier->node)) {
        return false;
    }
    if (event->kind == OVNHA_EVENT_DAEMON_STARTED) {
        return true;
    }
    return meaning->condition == ovnha_event_meaning(earlier)->condition &&
           g_str_equal(event->subject, earlier->subject);
}

/* Each side of a partition reports the other as lost.  The side that serves counts. */
static bool keeps_away(const struct lasting *lasting, const char *node)
{
    const bool is_absence =
        ovnha_event_meaning(lasting->event)->condition == OVNHA_LACKS_NODE;

    return is_absence && g_str_equal(lasting->event->subject, node) &&
           g_str_equal(lasting->event->node, lasting->incident->now);
}

static bool belongs_to(const struct ovnha_event *event, const struct lasting *lasting)
{
    const struct ovnha_event *earlier = lasting->event;

    if (keeps_away(lasting, event->node)) {
        return true;
    }
    if (rank_of(event) == OVNHA_RANK_RECOVERY) {
        return ends(event, earlier);
    }
    if (rank_of(event) != OVNHA_RANK_FAULT) {
        return keeps_away(lasting, event->subject);
    }
    return event->at - earlier->at <= AFTERMATH_MS &&
           ovnha_events_are_alike(event, earlier);
}

static struct ovnha_incident *find_lasting(const struct sweep *sweep,
                                           const struct ovnha_event *event)
{
    for (size_t i = sweep->lasting->len; i > 0; i--) {
        const struct lasting *lasting =
            &g_array_index(sweep->lasting, struct lasting, i - 1);

        if (belongs_to(event, lasting)) {
            return lasting->incident;
        }
    }
    return nullptr;
}

static bool continues(const struct ovnha_incident *current,
                      const struct ovnha_event *event)
{
    const struct ovnha_event *last = current->events->pdata[current->events->len - 1];

    if (rank_of(event) == OVNHA_RANK_FAULT) {
        return current->end == current->begin && !current->is_coarse &&
               time_of(event) - current->begin <= TOGETHER_MS;
    }
    return rank_of(event) != OVNHA_RANK_CHANGE || event->at - last->at <= AFTERMATH_MS;
}

/* Only an active node with a journal would have recorded a wait. */
static struct ovnha_incident *begin_incident(const struct sweep *sweep,
                                             const struct ovnha_event *event)
{
    const bool is_observed = sweep->end && sweep->end->kind != OVNHA_EVENT_ROLE_HISTORY;
    const char *active = sweep->end ? sweep->end->node : "";

    return ovnha_incident_add(
        sweep->incidents,
        (struct ovnha_incident){.outage = is_observed ? OVNHA_OUTAGE_IS_NONE
                                                      : OVNHA_OUTAGE_IS_UNKNOWN,
                                .begin = time_of(event),
                                .end = time_of(event),
                                .former = active,
                                .now = active});
}

/* Returns NULL for a step whose incident is no longer in the journal. */
static struct ovnha_incident *choose(const struct sweep *sweep,
                                     const struct ovnha_event *event)
{
    if (ovnha_event_ends_outage(event)) {
        return sweep->incidents->pdata[sweep->next];
    }
    struct ovnha_incident *incident = find_outage(sweep, event);

    incident = incident ? incident : find_lasting(sweep, event);
    if (incident) {
        return incident;
    }
    if (sweep->current && continues(sweep->current, event)) {
        return sweep->current;
    }
    return rank_of(event) >= OVNHA_RANK_CHANGE ? begin_incident(sweep, event) : nullptr;
}

static void add_earlier_faults(const struct sweep *sweep, struct ovnha_incident *incident)
{
    for (size_t i = 0; i < sweep->lasting->len; i++) {
        const struct ovnha_event *event =
            g_array_index(sweep->lasting, struct lasting, i).event;
        const bool is_fault =
            rank_of(event) == OVNHA_RANK_FAULT || event->kind == OVNHA_EVENT_NODE_LEFT;

        if (is_fault && g_str_equal(event->node, incident->former)) {
            g_ptr_array_add(incident->earlier, (void *)event);
        }
    }
}

static void update_lasting(struct sweep *sweep, const struct ovnha_event *event,
                           struct ovnha_incident *incident)
{
    for (size_t i = sweep->lasting->len; i > 0; i--) {
        if (ends(event, g_array_index(sweep->lasting, struct lasting, i - 1).event)) {
            g_array_remove_index(sweep->lasting, i - 1);
        }
    }
    if (rank_of(event) >= OVNHA_RANK_CHANGE && ovnha_event_meaning(event)->condition) {
        const struct lasting lasting = {event, incident};

        g_array_append_val(sweep->lasting, lasting);
    }
}

void ovnha_assign_events(const GPtrArray *events, GPtrArray *incidents)
{
    g_autoptr(GArray) lasting = g_array_new(FALSE, FALSE, sizeof(struct lasting));
    struct sweep sweep = {
        .incidents = incidents, .n_outages = incidents->len, .lasting = lasting};

    for (size_t i = 0; i < events->len; i++) {
        struct ovnha_event *event = events->pdata[i];
        struct ovnha_incident *incident = choose(&sweep, event);

        if (incident && incident->events->len == 0) {
            add_earlier_faults(&sweep, incident);
        }
        if (incident) {
            g_ptr_array_add(incident->events, event);
            update_lasting(&sweep, event, incident);
            sweep.current = incident;
        }
        if (ovnha_event_ends_outage(event)) {
            sweep.end = event;
            sweep.next++;
        }
    }
}
