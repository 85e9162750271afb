/* SPDX-License-Identifier: Apache-2.0 */
/* Gathers the facts that make a node wait after a power loss. */
#include "private.h"

#include <string.h>

#include <ovnha/text.h>

#include "agent/resident/membership.h"
#include "agent/resident/peers.h"
#include "agent/resident/storage.h"
#include "agent/resident/view.h"

static bool is_complete(const struct resident *r)
{
    return r->sync->complete_in[0] &&
           strcmp(r->sync->complete_in, r->sync->record.generation.uuid) == 0;
}

static void list_online(const struct resident *r, struct ovnha_voters *online)
{
    const struct ovnha_cluster_nodes *nodes = ovnha_membership_nodes(r);

    for (size_t i = 0; i < nodes->n; i++) {
        if (ovnha_resident_is_cluster_member(r, nodes->node[i].id)) {
            ovnha_voters_put(online, nodes->node[i].name, "");
        }
    }
}

void ovnha_sync_add_power_facts(const struct resident *r,
                                struct ovnha_promotion_facts *facts)
{
    list_online(r, &facts->online);
    facts->complete = is_complete(r);
    for (size_t i = 0; i < facts->n_reports; i++) {
        if (strcmp(facts->report[i].node, facts->self) == 0) {
            ovnha_text_copy(facts->report[i].final_barrier, OVNHA_UUID_SIZE,
                            ovnha_final_state_barrier(r));
        }
    }
}

void ovnha_sync_check_completeness(struct resident *r)
{
    if (!r->sync->unbroken && ovnha_resident_quorum(r) == OVNHA_YES &&
        !ovnha_resident_serving_peer(r) && !is_complete(r) &&
        !ovnha_storage_is_replaced(r) && ovnha_final_state_matches(r)) {
        ovnha_text_copy(r->sync->complete_in, sizeof r->sync->complete_in,
                        r->sync->record.generation.uuid);
    }
}
