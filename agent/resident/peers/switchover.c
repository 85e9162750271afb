/* SPDX-License-Identifier: Apache-2.0 */
/* A replica's part in the messages by which a switchover follows its sessions. */
#include "private.h"

#include <ovnha/text.h>

#include "agent/resident/instance.h"
#include "agent/resident/sync.h"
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
    const struct resident_peer *active =
        ovnha_resident_peer(r, ovnha_sync_record(r)->active);

    return ovnha_instance_attachment(r)[0] && active && active->barrier[0] &&
           !active->beat.serves;
}
