/* SPDX-License-Identifier: Apache-2.0 */
/* A replica's connections after a restart of its daemon, or while a gate waits for it. */
#include "private.h"

#include <string.h>

#include <ovnha/text.h>

/* The first sample waits for the feeders, which report the connections that they hold. */
#define FIRST_BEAT_MS 500

void ovnha_peers_recall_stream(struct resident *r, size_t i, const char *name)
{
    struct resident_stream *stream = &r->peers->beat.stream[i];

    ovnha_text_copy(stream->name, sizeof stream->name, name);
    stream->is_fed = true;            /* so that it is searched for */
    r->peers->beat.was_member = true; /* so that a removal ends the attachment */
    r->peers->beat.due = ovnha_deadline_after(ovnha_now(), FIRST_BEAT_MS);
}

/* A sample from before a new attachment may show the previous connection. */
void ovnha_resident_forget_streams(struct resident *r)
{
    memset(r->peers->beat.stream, 0, sizeof r->peers->beat.stream);
    r->peers->beat.sampled = false;
}

void ovnha_peers_take_missing(struct resident *r, struct resident_peer *peer,
                              const json_t *beat)
{
    const int64_t gate = json_integer_value(
        json_object_get(json_object_get(beat, "missing"), ovnha_instance_node(r)));
    const bool stays_away = json_is_true(json_object_get(beat, "stays-away"));
    const bool is_loading = json_is_true(json_object_get(beat, "loading"));

    if (is_loading != peer->beat.is_loading) {
        ovnha_resident_wake(r);
    }
    if (gate != peer->beat.waiting_gate || stays_away != peer->beat.stays_away) {
        peer->beat.waiting_since = ovnha_now();
        ovnha_resident_wake(r);
    }
    peer->beat.waiting_gate = gate;
    peer->beat.stays_away = stays_away;
    peer->beat.is_loading = is_loading;
}

int64_t ovnha_peers_waiting_gate(const struct resident *r)
{
    const struct resident_peer *active = ovnha_peers_active(r);

    if (!active || !active->state.present) {
        return 0;
    }
    const ovnha_msec until = active->beat.waiting_since + ovnha_resident_stall_limit(r);

    return ovnha_deadline_passed(until, ovnha_now()) ? 0 : active->beat.waiting_gate;
}

bool ovnha_peers_streams_differ(const struct resident *r)
{
    const struct resident_beat *beat = &r->peers->beat;

    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        if (strcmp(beat->stream[i].name, beat->sample[i].name) != 0) {
            return true;
        }
    }
    return false;
}
