/* SPDX-License-Identifier: Apache-2.0 */
/* Applies protocol/dispute: whose state this node takes, and whom it replicates from. */
#include "private.h"

#include <string.h>

#include <qb/qblog.h>

#include <ovnha/text.h>

#include "agent/resident/instance.h"
#include "agent/resident/membership.h"
#include "agent/resident/peers.h"
#include "agent/resident/view.h"

/*
 * The other nodes.
 */

static void log_relation(const char *node, enum ovnha_relation relation)
{
    switch (relation) {
    case OVNHA_RELATION_SAME:
        break;
    case OVNHA_RELATION_SUPERSEDES:
        qb_log(LOG_WARNING, "accept-loss has replaced this node's history by that of %s",
               node);
        break;
    case OVNHA_RELATION_SUPERSEDED:
        qb_log(LOG_NOTICE, "%s has a history that accept-loss has discarded", node);
        break;
    case OVNHA_RELATION_CONFLICT:
        qb_log(LOG_ERR, "the histories of %s and this node conflict: see 'ovnha status'",
               node);
        break;
    case OVNHA_RELATION_FOREIGN:
        qb_log(LOG_ERR,
               "%s and this node have the databases of different clusters: see 'ovnha "
               "status'",
               node);
        break;
    }
}

static void store_fork(struct resident *r)
{
    struct ovnha_repl_state forked = r->sync->record;
    struct ovnha_err err;

    ovnha_history_fork(&forked);
    if (ovnha_sync_store(r, &forked, &err) != OVNHA_OK) {
        qb_log(LOG_ERR, "%s", err.text);
        return;
    }
    qb_log(LOG_ERR, "the site has continued without this node's history, which now has "
                    "an identity of its own");
    ovnha_resident_tell(r);
}

static void relate_peers(struct resident *r)
{
    struct ovnha_promotion_facts facts;

    ovnha_sync_gather_reports(r, &facts);
    ovnha_dispute_resolve(&facts);
    for (size_t p = 0; p < ovnha_peers_count(r); p++) {
        const struct resident_peer *peer = ovnha_peers_at(r, p);
        const struct ovnha_node_report *report =
            ovnha_find_report(&facts, peer->state.node);
        const enum ovnha_relation relation =
            report ? report->relation : OVNHA_RELATION_SAME;

        if (relation != peer->report.relation) {
            log_relation(peer->state.node, relation);
        }
        ovnha_peers_set_relation(r, p, relation);
    }
    if (facts.dispute.outcome == OVNHA_DISPUTE_LOST) {
        ovnha_sync_standing_event(r, OVNHA_ON_OTHER_HISTORY);
    }
    if (facts.dispute.has_forked && !r->sync->unkept) {
        store_fork(r);
    }
}

/* States from before 1.4.0 are related by their voters.  If this node were admitted to
 * the chosen history with its old ID, a discarded state would pass for a part of it. */
static void leave_discarded_voters(struct resident *r,
                                   const struct ovnha_repl_state *chosen)
{
    const char *id = ovnha_membership_voter_id(r);
    const bool was_voter = ovnha_voters_find_id(&r->sync->record.voters, id);
    const bool stays_voter = ovnha_voters_find_id(&chosen->voters, id);

    if (was_voter && !stays_voter) {
        ovnha_membership_renew_id(r);
    }
}

static void obey_peer(struct resident *r, const struct resident_peer *peer)
{
    const bool counts = peer->report.relation == OVNHA_RELATION_SAME ||
                        peer->report.relation == OVNHA_RELATION_SUPERSEDES;
    const bool is_served =
        peer->report.serves && strcmp(peer->state.kept.active, peer->state.node) == 0;

    if (peer->report.relation == OVNHA_RELATION_SUPERSEDES) {
        leave_discarded_voters(r, &peer->state.kept);
    }
    if (counts) {
        ovnha_resident_obey_record(r, &peer->state.kept, is_served);
    }
}

void ovnha_sync_hear_peer(struct resident *r, const struct resident_peer *peer)
{
    relate_peers(r);
    obey_peer(r, peer);
}

/* A relation also changes without a message from that peer, as when this node stops
 * serving. */
void ovnha_sync_review_peers(struct resident *r)
{
    relate_peers(r);
    for (size_t p = 0; p < ovnha_peers_count(r); p++) {
        const struct resident_peer *peer = ovnha_peers_at(r, p);

        if (peer->state.present && !r->sync->unkept) {
            obey_peer(r, peer);
        }
    }
}

/*
 * The CIB.
 */

static struct ovnha_dispute find_dispute(const struct resident *r)
{
    struct ovnha_promotion_facts facts;

    ovnha_sync_gather_reports(r, &facts);
    ovnha_dispute_resolve(&facts);
    return facts.dispute;
}

bool ovnha_sync_shares_history(const struct resident *r)
{
    return ovnha_repl_same(ovnha_sync_shared(r), &r->sync->record) ||
           find_dispute(r).shared == OVNHA_RELATION_SAME;
}

bool ovnha_sync_may_replace_shared(const struct resident *r,
                                   const struct ovnha_repl_state *known)
{
    const struct ovnha_repl_state *shared = ovnha_sync_shared(r);

    if (!ovnha_repl_exists(shared)) {
        return true;
    }
    if (!ovnha_sync_shares_history(r)) {
        return find_dispute(r).replaces_shared;
    }
    if (ovnha_history_relate(known, shared) != OVNHA_RELATION_SAME) {
        return false;
    }
    return ovnha_repl_same(known, shared) || ovnha_repl_compare(known, shared) > 0;
}

void ovnha_sync_obey_shared(struct resident *r)
{
    if (ovnha_sync_shares_history(r)) {
        ovnha_resident_obey_record(r, ovnha_sync_shared(r), false);
    }
}

/*
 * Sources.
 */

/* The CIB speaks for a node whose daemon is down, once the others have had time to
 * report. */
static bool trusts_unheard_nodes(const struct resident *r)
{
    const ovnha_msec settled_at = ovnha_peers_settled_at(r);
    const bool has_settled = settled_at && ovnha_deadline_passed(settled_at, ovnha_now());
    const bool knows_cib = ovnha_view(r)->read_at != 0;

    return has_settled && knows_cib && ovnha_sync_shares_history(r);
}

void ovnha_sync_bar_sources(const struct resident *r, struct ovnha_barred_sources *barred)
{
    const struct ovnha_cluster_nodes *nodes = ovnha_membership_nodes(r);

    barred->n = 0;
    if (!r->sync->record.generation.uuid[0]) {
        return;
    }
    const bool trusts_unheard = trusts_unheard_nodes(r);

    for (size_t i = 0; i < nodes->n; i++) {
        const char *node = nodes->node[i].name;
        const struct resident_peer *peer = ovnha_resident_peer(r, node);
        const bool is_heard = peer && peer->state.present;
        const bool is_safe =
            is_heard ? peer->report.relation == OVNHA_RELATION_SAME : trusts_unheard;

        if (!is_safe && strcmp(node, ovnha_instance_node(r)) != 0) {
            ovnha_text_copy(barred->node[barred->n++], OVNHA_NODE_SIZE, node);
        }
    }
}
