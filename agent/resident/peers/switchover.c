/* SPDX-License-Identifier: Apache-2.0 */
/* The members of the messages by which the role is handed over. */
#include "private.h"

#include <ovnha/text.h>

#include "libovnha/base/json_member.h"

void ovnha_peers_take_drained(const struct resident *r, struct resident_peer *peer,
                              const json_t *drained)
{
    ovnha_text_copy(peer->drained.generation, OVNHA_UUID_SIZE,
                    ovnha_json_string_or_empty(drained, "generation"));
    ovnha_text_copy(peer->drained.barrier, OVNHA_UUID_SIZE,
                    ovnha_json_string_or_empty(drained, "barrier"));
    ovnha_text_copy(peer->drained.attachment, OVNHA_UUID_SIZE,
                    ovnha_json_string_or_empty(json_object_get(drained, "attachments"),
                                               ovnha_instance_node(r)));
}

bool ovnha_peers_owes_positions(const struct resident *r)
{
    const struct resident_peer *active = ovnha_peers_active(r);

    return ovnha_instance_attachment(r)[0] && active && active->barrier[0] &&
           !active->beat.serves;
}

void ovnha_peers_take_role(struct resident *r, struct resident_peer *peer,
                           const json_t *beat)
{
    const bool serves = json_is_true(json_object_get(beat, "serves"));
    const bool holds_role =
        serves || json_is_true(json_object_get(beat, "forgotten-role"));
    const bool changes_ports = json_is_true(json_object_get(beat, "changes-ports"));
    const bool has_rival = json_is_true(json_object_get(beat, "rival"));
    const uint64_t claim = (uint64_t)json_integer_value(json_object_get(beat, "claim"));

    if ((serves && !peer->beat.serves) || holds_role != peer->beat.holds_role ||
        changes_ports != peer->beat.changes_ports || has_rival != peer->beat.has_rival ||
        claim != peer->beat.claim) {
        ovnha_resident_wake(r);
    }
    peer->beat.at = ovnha_now();
    peer->beat.serves = serves;
    peer->beat.holds_role = holds_role;
    peer->beat.changes_ports = changes_ports;
    peer->beat.is_unmanaged = json_is_true(json_object_get(beat, "unmanaged"));
    peer->beat.has_rival = has_rival;
    peer->beat.claim = claim;
}
