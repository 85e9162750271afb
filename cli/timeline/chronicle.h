/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_TIMELINE_CHRONICLE_H
#define OVNHA_CLI_TIMELINE_CHRONICLE_H

#include <glib.h>

#include "agent/state/journal.h"
#include "agent/state/role_change.h"

/* The incidents in a journal.  They depend on nothing else, so all nodes that have the
 * same events show the same incidents. */

enum ovnha_outage_state {
    OVNHA_OUTAGE_IS_NONE,     /* the active node has recorded no wait */
    OVNHA_OUTAGE_IS_MEASURED, /* from `begin` to `end` */
    OVNHA_OUTAGE_IS_UNKNOWN,  /* no daemon has observed its start, or its end */
    OVNHA_OUTAGE_IS_OPEN,     /* no node is known to have served since */
};

/* At most one outage, with its faults, its role changes and the recovery. */
struct ovnha_incident {
    enum ovnha_outage_state outage;
    int64_t begin, end; /* of the outage; otherwise, of the first event */
    bool is_coarse;     /* the role history has these times only to the second */
    const char *former; /* the node that served before, or "" */
    const char *now;    /* the one that served afterwards, or "" */
    GPtrArray *events;  /* struct ovnha_event, by time */
    GPtrArray *earlier; /* the faults of earlier incidents that lasted at its start */
    GPtrArray *changes; /* struct ovnha_role_change */
    char *cause;
};

struct ovnha_chronicle {
    json_t *json;         /* owns the strings of the events */
    GPtrArray *events;    /* by time */
    GPtrArray *changes;   /* each generation once, oldest first */
    GPtrArray *incidents; /* by time */
};

void ovnha_chronicle_init(struct ovnha_chronicle *chronicle,
                          const struct ovnha_journal *journal);
void ovnha_chronicle_clear(struct ovnha_chronicle *chronicle);

/* The time that clients could not write, or -1. */
static inline int64_t ovnha_incident_outage_ms(const struct ovnha_incident *incident)
{
    if (incident->outage == OVNHA_OUTAGE_IS_MEASURED) {
        return incident->end - incident->begin;
    }
    return incident->outage == OVNHA_OUTAGE_IS_NONE ? 0 : -1;
}

/*
 * The steps of ovnha_chronicle_init().
 */

/* outages.c: appends an incident without events for each outage. */
void ovnha_find_outages(const GPtrArray *events, GPtrArray *incidents);
/* Whether clients are served from then on. */
bool ovnha_event_ends_outage(const struct ovnha_event *event);
/* Appends a copy of `incident` with empty lists, and returns that. */
struct ovnha_incident *ovnha_incident_add(GPtrArray *incidents,
                                          struct ovnha_incident incident);

/* incidents.c: gives each event to one of the outages, or to a new incident. */
void ovnha_assign_events(const GPtrArray *events, GPtrArray *incidents);

/* cause.c: g_free() it. */
char *ovnha_incident_explain(const struct ovnha_incident *incident);

#endif
