/* SPDX-License-Identifier: Apache-2.0 */
/* Gathers the facts that make a node wait after a power loss (promotion.h, condition 5).
 *
 * An online node that reports nothing may be recovering, or may never start.  In
 * asynchronous mode, the wait for such a node has a deadline.  In synchronous mode, only
 * its report, its departure or an administrator ends the wait. */

#include "private.h"

#include <string.h>

#include <ovnha/text.h>

#include "agent/resident/core.h"
#include "agent/resident/instance.h"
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

/* Earlier versions report this only while they are not lagging, or not at all. */
static bool is_ineligible(const struct resident *r, const struct resident_peer *peer)
{
    if (!peer->ranks_lagging &&
        ovnha_repl_is_lagging(&r->sync->record, peer->state.node)) {
        return !peer->offered;
    }
    return ovnha_peer_reports_eligibility(peer) ? peer->beat.ineligible
                                                : r->sync->reports_overdue;
}

void ovnha_sync_add_power_facts(const struct resident *r,
                                struct ovnha_promotion_facts *facts)
{
    list_online(r, &facts->online);
    facts->reports_overdue = r->sync->reports_overdue;
    facts->complete = is_complete(r);
    for (size_t i = 0; i < facts->n_reports; i++) {
        const struct resident_peer *peer = ovnha_resident_peer(r, facts->report[i].node);

        facts->report[i].ineligible = peer && is_ineligible(r, peer);
        if (strcmp(facts->report[i].node, facts->self) == 0) {
            ovnha_text_copy(facts->report[i].final_barrier, OVNHA_UUID_SIZE,
                            ovnha_final_state_barrier(r));
        }
    }
}

/* Whether an online in-sync node has not reported if it can be promoted. */
static bool lacks_report(const struct resident *r)
{
    const struct ovnha_cluster_nodes *nodes = ovnha_membership_nodes(r);

    for (size_t i = 0; i < nodes->n; i++) {
        const char *node = nodes->node[i].name;
        const struct resident_peer *peer = ovnha_resident_peer(r, node);

        if (ovnha_repl_is_rival(&r->sync->record, ovnha_instance_node(r), node) &&
            ovnha_resident_is_cluster_member(r, nodes->node[i].id) &&
            !(peer && peer->state.present && ovnha_peer_reports_eligibility(peer) &&
              (peer->looked || ovnha_repl_exists(&peer->state.kept)))) {
            return true;
        }
    }
    return false;
}

static bool may_have_to_wait(const struct resident *r)
{
    return !r->sync->unbroken && ovnha_resident_quorum(r) == OVNHA_YES &&
           !ovnha_resident_serving_peer(r);
}

void ovnha_sync_time_power_wait(struct resident *r)
{
    const bool has_deadline = may_have_to_wait(r) && !r->context->params.synchronous &&
                              !ovnha_view_is_unmanaged(r) && lacks_report(r);
    const bool has_final_barrier = *ovnha_final_state_barrier(r);

    r->sync->reports_overdue =
        ovnha_resident_lasts(&r->sync->silent_since, has_deadline,
                             has_deadline ? ovnha_peers_recovery_ms(r) : 0);
    if (r->sync->had_final_barrier != has_final_barrier) {
        r->sync->had_final_barrier = has_final_barrier;
        ovnha_resident_tell(r);
    }
}

void ovnha_sync_check_completeness(struct resident *r)
{
    if (may_have_to_wait(r) && !is_complete(r) && !ovnha_storage_is_replaced(r) &&
        ovnha_final_state_matches(r)) {
        ovnha_text_copy(r->sync->complete_in, sizeof r->sync->complete_in,
                        r->sync->record.generation.uuid);
    }
}
