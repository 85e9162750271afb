/* SPDX-License-Identifier: Apache-2.0 */
/* What each kind of event means for an incident, and its wording. */
#include "kinds.h"

#include <glib.h>

#define ROW(KIND, NAME, RANK, CONDITION, ...)                                            \
    {OVNHA_RANK_##RANK, OVNHA_##CONDITION, __VA_ARGS__},

static const struct ovnha_event_meaning meanings[] = {OVNHA_EVENT_KINDS(ROW)};

const struct ovnha_event_meaning *ovnha_event_meaning(const struct ovnha_event *event)
{
    return &meanings[event->kind];
}

char *ovnha_event_sentence(const struct ovnha_event *event)
{
    GString *text = g_string_new("");

    for (const char *c = meanings[event->kind].sentence; *c; c++) {
        if (*c != '$') {
            g_string_append_c(text, *c);
            continue;
        }
        c++;
        g_string_append(text, *c == 'n'   ? event->node
                              : *c == 's' ? event->subject
                                          : event->detail);
    }
    if (event->kind == OVNHA_EVENT_OPERATION && event->detail[0]) {
        g_string_append_printf(text, " failed: %s", event->detail);
    }
    return g_string_free(text, FALSE);
}

bool ovnha_events_are_alike(const struct ovnha_event *a, const struct ovnha_event *b)
{
    g_autofree char *first = ovnha_event_sentence(a);
    g_autofree char *second = ovnha_event_sentence(b);

    return g_str_equal(first, second);
}
