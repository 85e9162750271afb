/* SPDX-License-Identifier: Apache-2.0 */
/* The facts of the record's rules. */
#include "private.h"

#include <stddef.h>
#include <string.h>

#include <qb/qblog.h>

#include <ovnha/text.h>

#include "agent/resident/instance.h"
#include "agent/resident/membership.h"
#include "agent/resident/peers.h"
#include "agent/resident/storage.h"
#include "agent/resident/synchronous.h"
#include "agent/resident/view.h"

void ovnha_resident_duty_facts(const struct resident *r, struct ovnha_duty_facts *facts)
{
    memset(facts, 0, offsetof(struct ovnha_duty_facts, record));
    ovnha_text_copy(facts->self, sizeof facts->self, ovnha_instance_node(r));
    ovnha_text_copy(facts->id, sizeof facts->id, ovnha_membership_voter_id(r));
    facts->serving = ovnha_resident_is_serving(r);
    facts->silent = ovnha_resident_is_silent(r);
    facts->has_acknowledged = ovnha_peers_has_acknowledged(r);
    facts->quorate = ovnha_resident_quorum(r);
    facts->synchronous = ovnha_synchronous_is_on(r);
    facts->strict = facts->synchronous && r->context->params.synchronous_strict;
    ovnha_resident_all_nodes(r, &facts->configured);
    ovnha_resident_candidates(r, &facts->candidates);
    facts->record = r->sync->record;
    facts->n_partners = ovnha_peers_count(r);
    for (size_t i = 0; i < ovnha_peers_count(r); i++) {
        facts->partner[i] = &ovnha_peers_at(r, i)->state;
        facts->coverage[i] = ovnha_synchronous_coverage(r, i);
        facts->has_receipt[i] = ovnha_synchronous_has_receipt(r, i);
        facts->is_impeded[i] = ovnha_decision(r)->is_impeded[i];
    }
}

void ovnha_resident_live_through(struct resident *r)
{
    ovnha_sync_watch_promotion(r);
    ovnha_sync_update_standing(r);
    if (ovnha_resident_quorum(r) == OVNHA_YES && ovnha_sync_own_entry(r)) {
        if (ovnha_resident_is_serving(r)) {
            ovnha_resident_accept_served_files(r);
        } else if (ovnha_sync_is_confirmed_in_record(r)) {
            ovnha_resident_accept_files(r);
        }
    }
    ovnha_resident_load_damage_ban(r);
    if (ovnha_storage_is_replaced(r) && !ovnha_storage_damage_ban(r)[0] &&
        ovnha_final_state_matches(r)) {
        qb_log(LOG_NOTICE, "the database files were rewritten, but contain all data that "
                           "this node had when it stopped");
        ovnha_resident_accept_files(r);
    }
    if (r->sync->had_final_barrier != (*ovnha_final_state_barrier(r) != '\0')) {
        r->sync->had_final_barrier = !r->sync->had_final_barrier;
        ovnha_resident_tell(r);
    }
}
