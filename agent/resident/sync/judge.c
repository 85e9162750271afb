/* SPDX-License-Identifier: Apache-2.0 */
/* Whether this copy may be promoted: the facts of the record's rules, and the verdict. */
#include "private.h"

#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <qb/qblog.h>

#include <ovnha/text.h>

#include "agent/resident/core.h"
#include "agent/resident/instance.h"
#include "agent/resident/membership.h"
#include "agent/resident/pacemaker.h"
#include "agent/resident/peers.h"
#include "agent/resident/reachability.h"
#include "agent/resident/storage.h"
#include "agent/resident/synchronous.h"
#include "agent/resident/takeover.h"
#include "agent/resident/view.h"

void ovnha_resident_duty_facts(const struct resident *r, struct ovnha_duty_facts *facts)
{
    memset(facts, 0, offsetof(struct ovnha_duty_facts, record));
    ovnha_text_copy(facts->self, sizeof facts->self, ovnha_instance_node(r));
    ovnha_text_copy(facts->id, sizeof facts->id, ovnha_membership_voter_id(r));
    facts->serving = ovnha_resident_is_serving(r);
    facts->silent = ovnha_resident_is_silent(r);
    facts->may_write = ovnha_resident_may_write(r);
    facts->has_acknowledged = ovnha_peers_has_acknowledged(r);
    facts->quorate = ovnha_resident_quorum(r);
    facts->serve_without_quorum =
        strcmp(ovnha_view(r)->no_quorum_policy, "freeze") == 0 ||
        (ovnha_view_is_unmanaged(r) && !ovnha_view_has_rival(r));
    facts->synchronous = ovnha_synchronous_is_on(r);
    facts->strict = facts->synchronous && r->context->params.synchronous_strict;
    ovnha_resident_all_nodes(r, &facts->configured);
    ovnha_resident_candidates(r, &facts->candidates);
    facts->record = r->sync->record;
    facts->n_partners = ovnha_peers_count(r);
    for (size_t i = 0; i < ovnha_peers_count(r); i++) {
        facts->partner[i] = &ovnha_peers_at(r, i)->state;
        facts->standing[i] = ovnha_synchronous_standing(r, i);
    }
    for (size_t i = 0; i < facts->n_partners && ovnha_duty_compares_replicas(facts); i++) {
        facts->is_impeded[i] = ovnha_takeover_is_impeded(r, i);
    }
}

void ovnha_resident_judgement_facts(const struct resident *r,
                                    struct ovnha_promotion_facts *facts)
{
    ovnha_sync_gather_reports(r, facts);
    ovnha_sync_add_power_facts(r, facts);
    facts->attachments = *ovnha_instance_attachments(r);
    ovnha_text_copy(facts->former_active, sizeof facts->former_active,
                    ovnha_view_former_active(r));
    ovnha_text_copy(facts->withdrawn, sizeof facts->withdrawn, ovnha_peers_withdrawn(r));
    facts->marks_known = ovnha_instance_marks_known(r);
    facts->replaced = ovnha_storage_is_replaced(r) || ovnha_storage_damage_ban(r)[0];
    facts->n_dbs = ovnha_instance_settings(r)->n_dbs;
    memcpy(facts->marks, ovnha_instance_marks(r), sizeof facts->marks);

    /* The revision that admitted a diverged replica may be known only to other nodes. */
    struct ovnha_repl_state newest;

    if (ovnha_instance_has_diverged(r) && ovnha_promotion_newest(facts, &newest)) {
        const struct ovnha_member *own = ovnha_members_find(&newest.in_sync, facts->self);

        if (own) {
            ovnha_text_copy(facts->withdrawn, sizeof facts->withdrawn, own->attachment);
        }
    }
}

/*
 * The verdict.
 */

void ovnha_resident_live_through(struct resident *r)
{
    const struct ovnha_member *member =
        ovnha_members_find(&r->sync->record.in_sync, ovnha_instance_node(r));

    ovnha_sync_watch_promotion(r);
    /* The active node may list this replica as in sync before this daemon learns that. */
    if (ovnha_instance_is_confirmed(r)) {
        ovnha_resident_set_unbroken(r, true);
    }
    if (ovnha_resident_quorum(r) != OVNHA_YES || !member) {
        ovnha_sync_continuity_lost(r);
    } else if (ovnha_resident_is_serving(r) ||
               (ovnha_instance_is_confirmed(r) &&
                strcmp(member->attachment, ovnha_instance_attachment(r)) == 0)) {
        ovnha_sync_continuity_established(r);
        ovnha_resident_set_unbroken(r, true);
        if (ovnha_resident_is_serving(r)) {
            ovnha_resident_accept_served_files(r);
        } else {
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
}

static bool has_mismatch(const struct resident *r)
{
    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        if (*ovnha_storage_mismatch(r, i)) {
            return true;
        }
    }
    return false;
}

/* The rules know only that a file is not the noted one. */
static void explain_files(struct resident *r, struct ovnha_candidacy_verdict *verdict)
{
    if (r->sync->needs_restart) {
        r->sync->reason = OVNHA_REASON_NEEDS_RESTART;
        verdict->candidacy = OVNHA_MAY_NOT;
        verdict->preferred = false;
        ovnha_text_copy(verdict->reason, sizeof verdict->reason,
                        "its servers have not loaded the present database files, and must "
                        "be restarted");
    } else if (ovnha_storage_damage_ban(r)[0] && verdict->candidacy != OVNHA_MUST_WAIT) {
        r->sync->reason = OVNHA_REASON_FILE_DAMAGED;
        verdict->candidacy = OVNHA_MAY_NOT;
        verdict->preferred = false;
        snprintf(verdict->reason, sizeof verdict->reason,
                 "%.150s; this node must resync from an active node, or see 'ovnha "
                 "accept-loss'",
                 ovnha_storage_damage_ban(r));
    } else if (ovnha_storage_is_replaced(r) && ovnha_storage_compacted_offline(r) &&
               verdict->candidacy == OVNHA_MAY_NOT &&
               ovnha_members_find(&r->sync->record.in_sync, ovnha_instance_node(r))) {
        r->sync->reason = OVNHA_REASON_FILE_REPLACED;
        snprintf(
            verdict->reason, sizeof verdict->reason,
            "%.80s was rewritten by ovsdb-tool and cannot be verified against a "
            "clean shutdown; if it is this node's latest file, run 'ovnha accept-loss'",
            r->context->paths.file[ovnha_storage_compacted_offline(r) - 1]);
    }
}

void ovnha_sync_update_judgement(struct resident *r)
{
    ovnha_resident_judgement_facts(r, &r->sync->judgement);
}

void ovnha_resident_judge(struct resident *r)
{
    struct ovnha_candidacy_verdict verdict;

    ovnha_resident_load_damage_ban(r);
    ovnha_sync_time_power_wait(r);
    ovnha_sync_update_judgement(r);
    r->sync->reason = ovnha_promotion_decide(&r->sync->judgement, &verdict);
    if (verdict.candidacy != OVNHA_MAY_NOT) {
        ovnha_sync_check_completeness(r);
    }
    r->sync->needs_restart = has_mismatch(r);
    explain_files(r, &verdict);
    if (ovnha_resident_defer_if_lagging(r, &verdict) ||
        ovnha_takeover_amend_verdict(r, &verdict)) {
        r->sync->reason = OVNHA_REASON_AWAITS_NODES;
    }
    if (ovnha_core_is_leaving(r) && r->sync->reason == OVNHA_REASON_DATABASES_UNREADABLE) {
        ovnha_text_copy(verdict.reason, sizeof verdict.reason, "its instance is stopped");
    }
    ovnha_resident_note_awaited(r, &verdict);
    ovnha_instance_judged(r, &verdict);
}

enum ovnha_reason ovnha_sync_reason(const struct resident *r)
{
    return r->sync->reason;
}

bool ovnha_sync_is_unverified(const struct resident *r)
{
    return !ovnha_resident_is_serving(r) &&
           ovnha_promotion_is_unverified(&r->sync->judgement);
}

void ovnha_resident_judge_anew(struct resident *r)
{
    ovnha_resident_look(r);
    ovnha_sync_obey_shared(r);
    ovnha_resident_live_through(r);
    ovnha_resident_judge(r);
}

/*
 * As an answer.
 */

/* Every configured node, and whether it has been heard. */
static json_t *nodes_to_json(const struct resident *r)
{
    json_t *nodes = json_object();

    for (size_t i = 0; i < ovnha_membership_nodes(r)->n; i++) {
        const char *node = ovnha_membership_nodes(r)->node[i].name;

        json_object_set_new(nodes, node, json_boolean(ovnha_resident_is_there(r, node)));
    }
    return nodes;
}

/* Where this node has what: [{name: "nb", socket: "unix:..."}, ...]. */
static json_t *databases_to_json(const struct resident *r)
{
    json_t *databases = json_array();

    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        json_array_append_new(
            databases,
            json_pack("{s:s,s:s,s:s}", "name",
                      ovnha_instance_settings(r)->db[i].database->name, "socket",
                      r->context->paths.socket[i], "stalled",
                      ovnha_stall_verdict_to_str(ovnha_instance_facts(r)->server[i].stalled)));
    }
    return databases;
}

static json_t *bans_to_json(const struct resident *r)
{
    const struct resident_view *view = ovnha_view(r);
    json_t *bans = json_object();

    for (size_t i = 0; i < view->n_nodes; i++) {
        if (view->node[i].ban[0]) {
            json_object_set_new(bans, view->node[i].name, json_string(view->node[i].ban));
        }
    }
    return bans;
}

static json_t *awaited_to_json(const struct resident *r)
{
    json_t *awaited = json_array();

    for (size_t i = 0; i < ovnha_pacemaker_n_awaited(r); i++) {
        json_array_append_new(awaited, json_string(ovnha_pacemaker_awaited(r, i)));
    }
    return awaited;
}

json_t *ovnha_resident_judgement_to_json(struct resident *r)
{
    const struct ovnha_lineage_facts *lineage = &ovnha_instance_facts(r)->lineage;

    ovnha_resident_judge(r);
    char *record = ovnha_repl_format(&r->sync->record);
    json_t *status = json_pack(
        "{s:s,s:b,s:s,s:s,s:s,s:b,s:b,s:o,s:o,s:o,s:s,s:o,s:s,s:o,s:b}", "candidacy",
        ovnha_candidacy_to_str(lineage->candidacy), "preferred", lineage->preferred,
        "reason", lineage->reason, "record", record, "attachment",
        ovnha_instance_attachment(r), "confirmed", ovnha_instance_is_confirmed(r),
        "serving", ovnha_resident_is_serving(r), "nodes", nodes_to_json(r), "files",
        ovnha_resident_files_to_json(r), "banned", bans_to_json(r),
        "node", ovnha_instance_node(r), "databases", databases_to_json(r), "record-file",
        r->context->paths.record, "awaited", awaited_to_json(r), "first", lineage->first);

    json_object_set_new(status, "reason-code",
                        json_string(ovnha_reason_name(r->sync->reason)));
    json_object_set_new(status, "holder-serves",
                        json_boolean(ovnha_pacemaker_holder_serves(r)));
    json_object_set_new(status, "holder-untracked",
                        json_boolean(ovnha_pacemaker_holder_untracked_at(r)));
    json_object_set_new(status, "withheld", ovnha_reachability_list_withheld(r));
    free(record);
    return status;
}
