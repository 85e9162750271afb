/* SPDX-License-Identifier: Apache-2.0 */
/* Turns a journal into incidents and role changes. */
#include "chronicle.h"

#include "libovnha/base/json_member.h"

static const char *generation_of(const struct ovnha_event *event)
{
    return ovnha_json_string_or_empty(event->change, "generation");
}

static int by_time(const void *a, const void *b)
{
    const struct ovnha_event *x = *(void *const *)a, *y = *(void *const *)b;

    return (x->at > y->at) - (x->at < y->at);
}

/* Entries of a role history count only for generations that the journal lacks.  Of
 * several nodes' entries, the first counts: a node that was away has a later one. */
static void drop_repeated_entries(GPtrArray *events)
{
    g_autoptr(GHashTable) known = g_hash_table_new(g_str_hash, g_str_equal);

    for (size_t i = 0; i < events->len; i++) {
        const struct ovnha_event *event = events->pdata[i];

        if (event->kind == OVNHA_EVENT_PROMOTED) {
            g_hash_table_add(known, (void *)generation_of(event));
        }
    }
    for (size_t i = 0; i < events->len;) {
        const struct ovnha_event *event = events->pdata[i];

        if (event->kind == OVNHA_EVENT_ROLE_HISTORY &&
            !g_hash_table_add(known, (void *)generation_of(event))) {
            g_ptr_array_remove_index(events, i);
        } else {
            i++;
        }
    }
}

/* The sort is stable, so events of the same millisecond keep the order of their numbers.
 */
static void read_events(struct ovnha_chronicle *chronicle,
                        const struct ovnha_journal *journal)
{
    for (size_t i = 0; i < journal->n; i++) {
        json_t *json = json_loads(journal->entry[i].line, 0, nullptr);
        g_autofree struct ovnha_event *event = g_new(struct ovnha_event, 1);

        if (json_array_append_new(chronicle->json, json) == 0 &&
            ovnha_event_parse(json, event)) {
            g_ptr_array_add(chronicle->events, g_steal_pointer(&event));
        }
    }
    g_ptr_array_sort(chronicle->events, by_time);
    drop_repeated_entries(chronicle->events);
}

/* Returns the role change of each generation, by its UUID. */
static GHashTable *read_changes(struct ovnha_chronicle *chronicle)
{
    GHashTable *changes = g_hash_table_new(g_str_hash, g_str_equal);

    for (size_t i = 0; i < chronicle->events->len; i++) {
        const struct ovnha_event *event = chronicle->events->pdata[i];
        struct ovnha_role_change news;

        if (!ovnha_role_change_parse(event->change, &news)) {
            continue;
        }
        struct ovnha_role_change *change =
            g_hash_table_lookup(changes, news.generation.uuid);

        if (change) {
            (void)ovnha_role_change_update(change, &news);
            continue;
        }
        change = g_new(struct ovnha_role_change, 1);
        *change = news;
        g_hash_table_insert(changes, change->generation.uuid, change);
        g_ptr_array_add(chronicle->changes, change);
    }
    return changes;
}

/* The last role change has ended the outage.  Its other times count from the start of the
 * outage only if its node has measured that. */
static void add_changes(struct ovnha_incident *incident, GHashTable *changes)
{
    struct ovnha_role_change *last = nullptr;
    bool is_measured = false;

    for (size_t i = 0; i < incident->events->len; i++) {
        const struct ovnha_event *event = incident->events->pdata[i];
        struct ovnha_role_change *change =
            g_hash_table_lookup(changes, generation_of(event));
        const bool opens = event->kind == OVNHA_EVENT_PROMOTED ||
                           event->kind == OVNHA_EVENT_ROLE_HISTORY;

        if (opens && change) {
            g_ptr_array_add(incident->changes, change);
            last = change;
        }
        is_measured |= ovnha_event_ends_outage(event) && event->ms > 0;
    }
    if (!last || incident->outage != OVNHA_OUTAGE_IS_MEASURED) {
        return;
    }
    if (is_measured) {
        last->ms[OVNHA_TIME_DURATION] = ovnha_incident_outage_ms(incident);
    } else {
        ovnha_role_change_count_from_outage(last, ovnha_incident_outage_ms(incident));
    }
}

static void complete(struct ovnha_incident *incident, GHashTable *changes)
{
    add_changes(incident, changes);
    if (incident->changes->len > 0) {
        const struct ovnha_role_change *first = incident->changes->pdata[0];

        incident->former = first->from;
    }
    /* Without a figure, the start was only a bound. */
    if (ovnha_incident_outage_ms(incident) < 0 && incident->events->len > 0) {
        const struct ovnha_event *first = incident->events->pdata[0];

        incident->begin =
            first->kind == OVNHA_EVENT_NODE_LOST ? ovnha_event_began(first) : first->at;
    }
    incident->cause = ovnha_incident_explain(incident);
}

static void free_incident(void *pointer)
{
    struct ovnha_incident *incident = pointer;

    g_ptr_array_unref(incident->events);
    g_ptr_array_unref(incident->earlier);
    g_ptr_array_unref(incident->changes);
    g_free(incident->cause);
    g_free(incident);
}

static int by_start(const void *a, const void *b)
{
    const struct ovnha_incident *x = *(void *const *)a, *y = *(void *const *)b;

    return (x->begin > y->begin) - (x->begin < y->begin);
}

void ovnha_chronicle_init(struct ovnha_chronicle *chronicle,
                          const struct ovnha_journal *journal)
{
    *chronicle = (struct ovnha_chronicle){
        .json = json_array(),
        .events = g_ptr_array_new_with_free_func(g_free),
        .changes = g_ptr_array_new_with_free_func(g_free),
        .incidents = g_ptr_array_new_with_free_func(free_incident)};
    read_events(chronicle, journal);
    g_autoptr(GHashTable) changes = read_changes(chronicle);

    ovnha_find_outages(chronicle->events, chronicle->incidents);
    ovnha_assign_events(chronicle->events, chronicle->incidents);
    for (size_t i = 0; i < chronicle->incidents->len; i++) {
        complete(chronicle->incidents->pdata[i], changes);
    }
    g_ptr_array_sort(chronicle->incidents, by_start);
}

void ovnha_chronicle_clear(struct ovnha_chronicle *chronicle)
{
    g_ptr_array_unref(chronicle->incidents);
    g_ptr_array_unref(chronicle->changes);
    g_ptr_array_unref(chronicle->events);
    json_decref(chronicle->json);
}
