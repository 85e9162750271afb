/* SPDX-License-Identifier: Apache-2.0 */
/* States the cause of an incident. */
#include "chronicle.h"

#include "kinds.h"

/* The timeline has the others. */
#define FAULTS_MAX 3

typedef bool event_test(const struct ovnha_incident *incident,
                        const struct ovnha_event *event);

static bool is_fault(const struct ovnha_incident *incident,
                     const struct ovnha_event *event)
{
    (void)incident;
    return ovnha_event_meaning(event)->rank == OVNHA_RANK_FAULT;
}

/* A node that is cut off loses all others, the witness and the quorum. */
static bool is_fault_for_clients(const struct ovnha_incident *incident,
                                 const struct ovnha_event *event)
{
    const enum ovnha_event_condition condition = ovnha_event_meaning(event)->condition;
    const bool depends_on_side = condition == OVNHA_LACKS_NODE ||
                                 condition == OVNHA_LACKS_QUORUM ||
                                 condition == OVNHA_LACKS_WITNESS;

    if (!is_fault(incident, event)) {
        return false;
    }
    return !depends_on_side || g_str_equal(event->node, incident->now);
}

static bool is_change(const struct ovnha_incident *incident,
                      const struct ovnha_event *event)
{
    (void)incident;
    return ovnha_event_meaning(event)->rank == OVNHA_RANK_CHANGE;
}

static bool is_wait(const struct ovnha_incident *incident,
                    const struct ovnha_event *event)
{
    (void)incident;
    return event->kind == OVNHA_EVENT_CLIENTS_WAIT;
}

static bool is_any(const struct ovnha_incident *incident, const struct ovnha_event *event)
{
    (void)incident;
    (void)event;
    return true;
}

/* Appends up to `max` different sentences.  Returns whether there was one. */
static bool append(GString *text, const struct ovnha_incident *incident,
                   const GPtrArray *events, event_test *test, size_t max)
{
    g_autoptr(GHashTable) seen =
        g_hash_table_new_full(g_str_hash, g_str_equal, g_free, nullptr);

    for (size_t i = 0; i < events->len && g_hash_table_size(seen) < max; i++) {
        if (!test(incident, events->pdata[i])) {
            continue;
        }
        char *sentence = ovnha_event_sentence(events->pdata[i]);

        if (g_hash_table_add(seen, sentence)) {
            g_string_append_printf(text, "%s%s", g_hash_table_size(seen) > 1 ? ", " : "",
                                   sentence);
        }
    }
    return g_hash_table_size(seen) > 0;
}

static void append_cause(GString *text, const struct ovnha_incident *incident)
{
    const GPtrArray *events = incident->events;

    if (append(text, incident, events, is_fault_for_clients, FAULTS_MAX) ||
        append(text, incident, events, is_fault, FAULTS_MAX)) {
        return;
    }
    if (incident->changes->len > 0) {
        const struct ovnha_role_change *change = incident->changes->pdata[0];

        g_string_append(text, ovnha_role_cause_describe(change->cause));
        return;
    }
    if (!append(text, incident, events, is_change, 1) &&
        !append(text, incident, events, is_wait, 1)) {
        (void)append(text, incident, events, is_any, 1);
    }
}

char *ovnha_incident_explain(const struct ovnha_incident *incident)
{
    GString *text = g_string_new("");

    append_cause(text, incident);
    if (incident->earlier->len > 0) {
        g_string_append(text, " (after ");
        (void)append(text, incident, incident->earlier, is_any, FAULTS_MAX);
        g_string_append_c(text, ')');
    }
    return g_string_free(text, FALSE);
}
