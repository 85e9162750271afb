/* SPDX-License-Identifier: Apache-2.0 */
/* Gathers the facts of a decision from the modules that observe them. */
#include "private.h"

#include <stdio.h>
#include <string.h>

#include "agent/resident/membership.h"
#include "agent/resident/pacemaker.h"
#include "agent/resident/peers.h"
#include "agent/resident/roles.h"
#include "agent/resident/storage.h"
#include "agent/resident/sync.h"
#include "agent/resident/synchronous.h"
#include "agent/resident/takeover.h"
#include "agent/resident/view.h"
#include "libovnha/rules/busy_rule.h"

/* From when the group has settled until a new daemon has heard all others. */
#define REPORTED_MS 500

static void gather_holder(const struct resident *r, struct ovnha_holder_facts *facts)
{
    static const struct resident_peer unheard;
    const struct ovnha_repl_state *record = ovnha_sync_record(r);
    const struct resident_peer *known = ovnha_resident_peer(r, record->active);
    const struct resident_peer *peer = known ? known : &unheard;
    const struct ovnha_cluster_node *node =
        ovnha_nodes_find(ovnha_membership_nodes(r), record->active);
    const struct resident_view_node in_view = ovnha_view_node(r, record->active);

    *facts = (struct ovnha_holder_facts){
        .is_configured = node != NULL,
        /* Corosync reports the membership a moment after the start of the daemon. */
        .is_member = node && (!ovnha_membership_is_known(r) ||
                              ovnha_resident_is_cluster_member(r, node->id)),
        .is_present = peer->state.present,
        .has_stopped = peer->stopped,
        .was_heard = peer->beat.at != 0,
        .is_heard = peer->state.present && ovnha_peer_was_heard_lately(peer),
        .knows_generation = peer->beat.counter == record->generation.counter,
        .serves = peer->beat.serves,
        .holds_role = peer->beat.holds_role,
        .says_unmanaged = peer->beat.is_unmanaged,
        .says_rival = peer->beat.has_rival,
        .is_unmanaged = in_view.is_unmanaged,
        .in_maintenance = ovnha_view_is_in_maintenance(r, record->active),
        .is_gated = peer->beat.gated,
        .is_off = ovnha_peers_instance_is_off(r, record->active)};
    if (strcmp(r->decision->holder.node, record->active) == 0) {
        /* The silence of a node that has rejoined since may have been a network fault. */
        const bool is_outdated = facts->is_member && r->decision->holder.asked_at <
                                                         ovnha_membership_changed_at(r);

        facts->answers = is_outdated ? OVNHA_UNKNOWN : r->decision->holder.answers;
        facts->alive_at = r->decision->holder.alive_at;
    }
}

static void gather_peer(const struct resident *r, size_t p,
                        struct ovnha_peer_facts *facts)
{
    const struct resident_peer *peer = ovnha_peers_at(r, p);

    facts->name = peer->state.node;
    facts->is_present = peer->state.present;
    facts->is_off = ovnha_partner_is_off(&peer->state);
    facts->serves = peer->beat.serves;
    facts->measures = peer->beat.measures;
    facts->can_vote = peer->votes;
    facts->lacks_proof = peer->beat.lacks_proof;
    facts->has_reported = peer->looked || ovnha_repl_exists(&peer->state.kept);
    facts->is_candidate = peer->report.candidate;
    facts->is_ineligible = peer->beat.ineligible;
}

static void gather_cluster(struct resident *r, struct ovnha_role_facts *facts)
{
    const ovnha_msec settled_at = ovnha_peers_settled_at(r);

    facts->awaits_view =
        ovnha_view_await_since(r, ovnha_membership_changed_at(r)) == OVNHA_UNKNOWN;
    facts->awaits_peers =
        !settled_at || !ovnha_deadline_passed(settled_at + REPORTED_MS, facts->now);
    facts->is_unmanaged = ovnha_view_is_unmanaged(r);
    facts->promotes_several = ovnha_view(r)->promotes_several;
    facts->lacks_fencing = ovnha_view_lacks_fencing(r);
    facts->follows_quorum = ovnha_membership_quorum_obstacle(r) == OVNHA_FOLLOWS_QUORUM;
    facts->is_synchronous = r->context->params.synchronous;
    facts->recovery_ms = ovnha_peers_recovery_ms(r);
    gather_holder(r, &facts->holder);
    facts->n_peers = ovnha_peers_count(r);
    for (size_t p = 0; p < facts->n_peers; p++) {
        gather_peer(r, p, &facts->peer[p]);
    }
}

static void gather_instance(const struct resident *r, struct ovnha_role_facts *facts)
{
    const struct ovnha_facts *servers = ovnha_instance_facts(r);
    const struct ovnha_repl_state *promotion = ovnha_roles_promotion(r);

    facts->node = ovnha_resident_node_facts(r);
    facts->is_only_busy = ovnha_busy_role(servers) == servers->memory.role;
    facts->may_be_busy_active = ovnha_busy_keeps_score(servers, facts->node.is_recorded);
    facts->hides_roles = ovnha_busy_hides_roles(servers);
    facts->is_promoting =
        ovnha_pacemaker_is_promote_called(r) ||
        (ovnha_repl_exists(promotion) && ovnha_repl_same(promotion, facts->record));
    facts->is_demoting = ovnha_pacemaker_job(r) == RESIDENT_OPERATION &&
                         ovnha_pacemaker_operation(r)->action == OVNHA_DEMOTE;
    facts->is_recovering = ovnha_resident_is_dying(r) ||
                           ovnha_roles_recovery_postponed(r) ||
                           ovnha_resident_is_restarting(r) ||
                           ovnha_sync_standing(r) == OVNHA_STANDING_UNWATCHED;
    facts->is_stopping = ovnha_resident_phase(r) == RESIDENT_LEAVING;
    facts->awaits_quorum = ovnha_roles_awaits_quorum(r);
    facts->awaits_handover = ovnha_resident_awaits_handover(r);
}

static void gather_storage(struct resident *r, struct ovnha_role_facts *facts)
{
    const char *hung_disk = ovnha_storage_hung_disk(r);
    const size_t rewritten =
        ovnha_storage_is_replaced(r) ? ovnha_storage_compacted_offline(r) : 0;

    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        facts->needs_restart |= *ovnha_storage_mismatch(r, i) != '\0';
        facts->cannot_write |= *ovnha_storage_write_trouble(r, i) != '\0';
    }
    facts->damage = *ovnha_storage_damage_ban(r) ? ovnha_storage_damage_ban(r) : NULL;
    facts->rewritten_file = rewritten ? r->context->paths.file[rewritten - 1] : NULL;
    facts->is_unbroken = ovnha_sync_is_unbroken(r);
    facts->has_kept_power = ovnha_sync_has_kept_power(r);
    facts->has_completed = ovnha_peers_has_completed(r);
    facts->hung_disk = *hung_disk ? hung_disk : NULL;
    facts->vote = ovnha_sync_vote_facts(r);
    snprintf(
        r->decision->write_trouble, sizeof r->decision->write_trouble, "%.80s: %.120s",
        ovnha_resident_can_vote(r) ? r->context->database_dir : r->context->paths.record,
        ovnha_resident_write_trouble(r));
    facts->write_trouble = r->decision->write_trouble;
}

/* By hand, or by a unit, from whatever is in its files.  Pacemaker may take such an
 * instance for the one that it has promoted. */
static bool was_started_by_others(struct resident *r)
{
    return ovnha_instance_condition(r) == OVNHA_COPY_ACTIVE &&
           ovnha_instance_facts(r)->memory.role == OVNHA_ROLE_UNKNOWN &&
           strcmp(ovnha_sync_record(r)->attempt_node, ovnha_instance_node(r)) != 0 &&
           ovnha_resident_is_managed(r);
}

static void gather_service(struct resident *r, struct ovnha_serving_facts *facts)
{
    const char *policy = ovnha_view(r)->no_quorum_policy;

    facts->lacks_corosync = ovnha_membership_lacks_corosync(r);
    facts->lacks_quorum = ovnha_resident_quorum(r) == OVNHA_NO;
    facts->freezes = strcmp(policy, "freeze") == 0;
    facts->ignores_quorum = strcmp(policy, "ignore") == 0;
    facts->has_rival = ovnha_view_has_rival(r);
    facts->membership_changed_at = ovnha_membership_changed_at(r);
    facts->voter_is_storing = ovnha_peers_voter_is_storing(r);
    /* was_started_by_others() has the CIB read. */
    if (ovnha_sync_record(r)->active[0] && !ovnha_resident_is_recorded(r)) {
        facts->has_active_server =
            ovnha_condition_active_may_write(ovnha_instance_facts(r)) ||
            was_started_by_others(r);
    }
    ovnha_sync_add_service_facts(r, facts);
    ovnha_synchronous_add_service_facts(r, facts);
}

void ovnha_decision_gather(struct resident *r, struct ovnha_role_facts *facts)
{
    ovnha_resident_load_damage_ban(r);
    ovnha_sync_update_judgement(r);
    *facts = (struct ovnha_role_facts){.now = ovnha_now(),
                                       .record = ovnha_sync_record(r),
                                       .replication = ovnha_sync_judgement(r),
                                       .published = *ovnha_pacemaker_published(r)};
    gather_cluster(r, facts);
    gather_instance(r, facts);
    gather_storage(r, facts);
    gather_service(r, &facts->service);
    ovnha_takeover_add_facts(r, facts);
}
