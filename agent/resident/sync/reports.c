/* SPDX-License-Identifier: Apache-2.0 */
/* Gathers the facts of libovnha/protocol/promotion.h. */
#include "private.h"

#include <string.h>

#include <ovnha/text.h>

#include "agent/resident/instance.h"
#include "agent/resident/membership.h"
#include "agent/resident/peers.h"
#include "agent/resident/storage.h"
#include "agent/resident/view.h"

static void add_report(struct ovnha_promotion_facts *facts,
                       const struct ovnha_node_report *report,
                       const struct ovnha_repl_state *kept, const char *id)
{
    const size_t n = facts->n_reports;

    if (n < OVNHA_NODES_MAX) {
        facts->report[n] = *report;
        facts->report[n].record = kept;
        facts->report[n].id = id;
        facts->n_reports++;
    }
}

/* A node without a record counts once it has read its databases.  One with an invalid
 * record is included so that the reason can name it. */
static bool has_reported(const struct resident_peer *peer)
{
    return peer->state.present && (peer->looked || ovnha_repl_exists(&peer->state.kept) ||
                                   peer->report.unreadable[0]);
}

static void add_own_report(const struct resident *r, struct ovnha_promotion_facts *facts)
{
    struct ovnha_node_report own = {.populated = ovnha_instance_is_populated(r),
                                    .unbroken = ovnha_sync_is_unbroken(r),
                                    .kept_power = ovnha_sync_has_kept_power(r),
                                    .serves = ovnha_resident_may_acknowledge(r),
                                    .written_at_ms = ovnha_sync_last_write_ms(r)};

    ovnha_text_copy(own.node, sizeof own.node, ovnha_instance_node(r));
    ovnha_text_copy(own.content, sizeof own.content, ovnha_instance_content(r));
    ovnha_text_copy(own.marker, sizeof own.marker, ovnha_instance_marks(r)[0].generation);
    ovnha_text_copy(own.last_barrier, OVNHA_UUID_SIZE, ovnha_instance_barrier_seen(r));
    ovnha_text_copy(own.final_barrier, OVNHA_UUID_SIZE, ovnha_final_state_barrier(r));
    own.was_barrier_missed = ovnha_final_state_was_missed(r);
    ovnha_text_copy(own.unreadable, sizeof own.unreadable, r->sync->unreadable);
    if (ovnha_instance_content_known(r) || ovnha_repl_exists(&r->sync->record) ||
        r->sync->unreadable[0]) {
        add_report(facts, &own, &r->sync->record, ovnha_membership_voter_id(r));
    }
}

static void add_reports(const struct resident *r, struct ovnha_promotion_facts *facts)
{
    add_own_report(r, facts);
    for (size_t i = 0; i < ovnha_peers_count(r); i++) {
        const struct resident_peer *peer = ovnha_peers_at(r, i);

        if (has_reported(peer)) {
            add_report(facts, &peer->report, &peer->state.kept, peer->state.id);
        }
        if (ovnha_partner_is_off(&peer->state)) {
            ovnha_voters_put(&facts->off, peer->state.node, peer->state.id);
        }
        if (peer->state.present && peer->offered &&
            ovnha_repl_is_lagging(&r->sync->record, peer->state.node)) {
            facts->lagging_is_offered = true;
        }
    }
}

/* A new cluster awaits the nodes that may have databases.  In format 1, all vote. */
static void name_nodes(const struct resident *r, struct ovnha_promotion_facts *facts)
{
    const struct ovnha_repl_state *own = &r->sync->record;
    const bool has_format_1 = ovnha_repl_exists(own) && own->voters.n == 0;
    struct ovnha_voters nodes;

    if (has_format_1 || ovnha_repl_exists(ovnha_sync_shared(r))) {
        ovnha_resident_all_nodes(r, &nodes);
    } else {
        ovnha_resident_candidates(r, &nodes);
    }
    facts->n_configured = nodes.n;
    for (size_t i = 0; i < nodes.n; i++) {
        ovnha_text_copy(facts->configured[i], OVNHA_NODE_SIZE, nodes.voter[i].node);
    }
}

void ovnha_sync_gather_reports(const struct resident *r,
                               struct ovnha_promotion_facts *facts)
{
    memset(facts, 0, sizeof *facts);
    ovnha_text_copy(facts->self, sizeof facts->self, ovnha_instance_node(r));
    facts->quorate = ovnha_resident_quorum(r);
    name_nodes(r, facts);
    add_reports(r, facts);
    facts->shared = *ovnha_sync_shared(r);
    facts->is_cib_unread = !ovnha_view(r)->read_at;
    facts->standing = ovnha_sync_standing(r);
}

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

void ovnha_sync_update_judgement(struct resident *r)
{
    struct ovnha_promotion_facts *facts = &r->sync->judgement;

    ovnha_sync_gather_reports(r, facts);
    ovnha_dispute_resolve(facts);
    list_online(r, &facts->online);
    facts->complete = is_complete(r);
    facts->attachments = *ovnha_instance_attachments(r);
    ovnha_text_copy(facts->former_active, sizeof facts->former_active,
                    ovnha_view_former_active(r));
    facts->is_synchronous = r->context->params.synchronous;
    if (ovnha_sync_is_outdated(r, facts)) {
        ovnha_resident_withdraw(r, OVNHA_WITHDRAWN_OUTDATED);
    }
    ovnha_text_copy(facts->withdrawn, sizeof facts->withdrawn,
                    r->sync->standing.withdrawn);
    facts->withdrawal_cause = r->sync->standing.cause;
    ovnha_divergence_explain(r, facts->divergence);
    facts->marks_known = ovnha_instance_marks_known(r);
    facts->replaced = ovnha_storage_is_replaced(r) || ovnha_storage_damage_ban(r)[0];
    facts->n_dbs = ovnha_instance_settings(r)->n_dbs;
    memcpy(facts->marks, ovnha_instance_marks(r), sizeof facts->marks);
}

void ovnha_sync_check_completeness(struct resident *r)
{
    if (!ovnha_sync_is_unbroken(r) && ovnha_resident_quorum(r) == OVNHA_YES &&
        !ovnha_resident_serving_peer(r) && !is_complete(r) &&
        !ovnha_storage_is_replaced(r) && ovnha_final_state_matches(r)) {
        ovnha_text_copy(r->sync->complete_in, sizeof r->sync->complete_in,
                        r->sync->record.generation.uuid);
    }
}
