/* SPDX-License-Identifier: Apache-2.0 */
/* Passes an in-sync replica's attachment on to the daemon that replaces this one.  With
 * a new attachment, the replica could not be promoted until it had joined again. */
#include "private.h"

#include <unistd.h>

#include <qb/qblog.h>

#include <ovnha/text.h>

#include "agent/resident/instance.h"
#include "agent/resident/view.h"

#define FORMAT OVNHA_STATE_FORMAT(OVNHA_STATE_ATTACHMENT)

/* Too short to leave Corosync's membership and return unnoticed. */
#define VALID_MS 2000

/* The first sample waits for the feeders, which report the connections that they hold. */
#define FIRST_BEAT_MS 500

void ovnha_peers_save_attachment(const struct resident *r)
{
    const struct resident_peer *active = ovnha_peers_active(r);
    struct ovnha_err err;

    if (!r->peers->beat.was_member || ovnha_resident_quorum(r) != OVNHA_YES || !active ||
        active->beat.lag_ms >= SLOW_MS ||
        !ovnha_deadline_passed(r->peers->beat.slow_until, ovnha_now())) {
        return;
    }
    /* Without Pacemaker, the other nodes take this exit for the end of the cluster here.
     */
    if (ovnha_view_has_failed(r)) {
        return;
    }
    json_t *streams = json_array();

    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        json_array_append_new(streams, json_string(r->peers->beat.stream[i].name));
    }
    if (ovnha_context_store(r->context, OVNHA_STATE_ATTACHMENT,
                            json_pack("{s:i,s:I,s:s,s:s,s:o}", "format", FORMAT, "at",
                                      (json_int_t)ovnha_now(), "id",
                                      ovnha_instance_attachment(r), "source",
                                      ovnha_instance_attached_to(r), "streams", streams),
                            JSON_COMPACT, &err) != OVNHA_OK) {
        qb_log(LOG_WARNING, "%s", err.text);
    }
}

/* The usual checks end the attachment if a connection has been replaced since. */
bool ovnha_peers_load_attachment(struct resident *r)
{
    json_t *saved = ovnha_context_load(r->context, OVNHA_STATE_ATTACHMENT), *streams;
    char path[OVNHA_PATH_SIZE];
    const char *id, *source;
    json_int_t at;
    int format;

    if (unlink(ovnha_context_path(r->context, OVNHA_STATE_ATTACHMENT, path)) == 0 &&
        json_unpack(saved, "{s:i,s:I,s:s,s:s,s:o}", "format", &format, "at", &at, "id",
                    &id, "source", &source, "streams", &streams) == 0 &&
        format == FORMAT && id[0] && at <= ovnha_now() && at > ovnha_now() - VALID_MS) {
        ovnha_instance_attachment_began(r, id, source);
        for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
            const char *name = json_string_value(json_array_get(streams, i));

            ovnha_text_copy(r->peers->beat.stream[i].name, OVNHA_STREAM_SIZE,
                            name ? name : "");
            r->peers->beat.stream[i].is_fed = true; /* so that it is searched for */
        }
        r->peers->beat.was_member = true;
        r->peers->beat.due = ovnha_deadline_after(ovnha_now(), FIRST_BEAT_MS);
    }
    json_decref(saved);
    return r->peers->beat.was_member;
}
