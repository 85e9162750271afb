/* SPDX-License-Identifier: Apache-2.0 */
/* On a replica: the revisions that the active node announces through the feeders. */
#include "private.h"

#include "agent/resident/instance.h"
#include "agent/resident/membership.h"
#include "libovnha/protocol/announcement.h"

/* Returns whether it is on disk.  On a slow disk, a later turn finds it there. */
static bool obey(struct resident *r, const char *text)
{
    struct ovnha_repl_state record;

    if (ovnha_repl_parse(text, &record, nullptr) != OVNHA_OK) {
        return false;
    }
    if (!ovnha_heeds_announcement(&record, &r->sync->record, ovnha_instance_node(r),
                                  ovnha_membership_voter_id(r))) {
        return false;
    }
    ovnha_resident_obey_record(r, &record, false);
    return ovnha_repl_same(&record, &r->sync->record);
}

void ovnha_sync_obey_announcements(struct resident *r)
{
    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs && !r->sync->unkept; i++) {
        const char *text = ovnha_feeders_announcement(r, i);

        if (text && obey(r, text)) {
            ovnha_feeders_send_receipt(r, i);
        }
    }
}
