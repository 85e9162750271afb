/* SPDX-License-Identifier: Apache-2.0 */
/* Whether this copy may be promoted: the facts of the record's rules, and the verdict. */
#include "resident.h"

#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <qb/qblog.h>

#include <ovnha/text.h>

#include "final_state.h"

void ovnha_resident_duty_facts(const struct resident *r, struct ovnha_duty_facts *facts)
{
    memset(facts, 0, offsetof(struct ovnha_duty_facts, full));
    ovnha_text_copy(facts->self, sizeof facts->self, r->facts.self);
    ovnha_text_copy(facts->id, sizeof facts->id, r->id);
    facts->serving = ovnha_resident_is_serving(r);
    facts->silent = ovnha_resident_is_silent(r);
    facts->may_write = ovnha_resident_may_write(r);
    facts->quorate = ovnha_resident_quorum(r);
    facts->serve_without_quorum =
        strcmp(r->policy.no_quorum, "freeze") == 0 || r->policy.unmanaged;
    ovnha_resident_all_nodes(r, &facts->configured);
    ovnha_resident_candidates(r, &facts->candidates);
    facts->full = r->full;
    facts->n_partners = r->n_peers;
    for (size_t i = 0; i < r->n_peers; i++) {
        facts->partner[i] = &r->peer[i].state;
    }
}

static void add_report(struct ovnha_judgement_facts *facts,
                       const struct ovnha_report *report,
                       const struct ovnha_full_record *kept, const char *id)
{
    const size_t n = facts->copy.n_reports;

    if (n < OVNHA_NODES_MAX) {
        facts->copy.report[n] = *report;
        facts->kept[n] = kept;
        facts->id[n] = id;
        facts->copy.n_reports++;
    }
}

/* One that has no record has to say what it holds before it counts; one whose record
 * cannot be understood does not count, and the reason names it. */
static bool has_reported(const struct resident_peer *peer)
{
    return peer->state.present &&
           (peer->looked || ovnha_record_exists(&peer->report.record) ||
            peer->report.unreadable[0]);
}

static void add_own_report(const struct resident *r, struct ovnha_judgement_facts *facts)
{
    struct ovnha_report own = {.populated = r->populated, .unbroken = r->unbroken};

    ovnha_text_copy(own.node, sizeof own.node, r->facts.self);
    ovnha_text_copy(own.content, sizeof own.content, r->content);
    ovnha_text_copy(own.unreadable, sizeof own.unreadable, r->unreadable);
    if (r->content_known || ovnha_record_exists(&r->record) || r->unreadable[0]) {
        add_report(facts, &own, &r->full, r->id);
    }
}

static void add_reports(const struct resident *r, struct ovnha_judgement_facts *facts)
{
    add_own_report(r, facts);
    for (size_t i = 0; i < r->n_peers; i++) {
        const struct resident_peer *peer = &r->peer[i];

        if (has_reported(peer)) {
            add_report(facts, &peer->report, &peer->state.kept, peer->state.id);
        }
        if (!peer->state.present && peer->state.off) {
            ovnha_voters_put(&facts->off, peer->state.node, peer->state.id);
        }
        if (peer->state.present && peer->offered &&
            ovnha_record_is_lagging(&r->record, peer->state.node)) {
            facts->lagging_is_offered = true;
        }
    }
}

/* A first start awaits all who may have a copy; by a record of format 1, all nodes count.
 */
static void name_nodes(const struct resident *r, struct ovnha_candidacy_facts *copy)
{
    struct ovnha_voters nodes;

    if (ovnha_record_exists(&r->record) || ovnha_record_exists(&r->shared)) {
        ovnha_resident_all_nodes(r, &nodes);
    } else {
        ovnha_resident_candidates(r, &nodes);
    }
    copy->n_configured = nodes.n;
    for (size_t i = 0; i < nodes.n; i++) {
        ovnha_text_copy(copy->configured[i], OVNHA_NODE_SIZE, nodes.voter[i].node);
    }
}

/* There is room for what 32 nodes say, half a megabyte, and this is done at every look:
 * what nobody has said is left as it is. */
void ovnha_resident_judgement_facts(const struct resident *r,
                                    struct ovnha_judgement_facts *facts)
{
    struct ovnha_candidacy_facts *copy = &facts->copy;
    const size_t begin = offsetof(struct ovnha_candidacy_facts, report);
    const size_t end = begin + sizeof copy->report;

    memset(copy, 0, begin);
    memset((char *)copy + end, 0, sizeof *copy - end);
    facts->off.n = 0;
    facts->lagging_is_offered = false;
    ovnha_text_copy(copy->self, sizeof copy->self, r->facts.self);
    copy->quorate = ovnha_resident_quorum(r);
    name_nodes(r, copy);
    add_reports(r, facts);
    facts->shared = r->shared_full;
    facts->attachments = r->attachments;
    ovnha_text_copy(copy->former_active, sizeof copy->former_active,
                    r->policy.former_active);
    copy->lived_through = r->lived_through;
    ovnha_text_copy(copy->withdrawn, sizeof copy->withdrawn, r->beat.withdrawn);
    copy->marks_known = r->marks_known;
    copy->replaced = r->replaced || r->files.ban[0];
    copy->n_dbs = r->facts.settings.n_dbs;
    memcpy(copy->marks, r->marks, sizeof copy->marks);
}

/*
 * The verdict.
 */

void ovnha_resident_live_through(struct resident *r)
{
    const struct ovnha_member *member =
        ovnha_members_find(&r->record.in_sync, r->facts.self);

    if (ovnha_resident_quorum(r) != OVNHA_YES || !member) {
        r->lived_through = false;
    } else if (ovnha_resident_is_serving(r) ||
               (r->confirmed && strcmp(member->attachment, r->attachment) == 0)) {
        r->lived_through = true;
        ovnha_resident_set_unbroken(r, true);
        if (ovnha_resident_is_serving(r)) {
            ovnha_resident_accept_served_files(r);
        } else {
            ovnha_resident_accept_files(r);
        }
    }
    ovnha_resident_load_damage_ban(r);
    if (r->replaced && !r->files.ban[0] && ovnha_final_state_matches(r)) {
        qb_log(LOG_NOTICE, "the database files were rewritten, but contain all data that "
                           "this node had when it stopped");
        ovnha_resident_accept_files(r);
    }
}

/* The rules know only that a file is not the noted one. */
static void explain_files(const struct resident *r, struct ovnha_candidacy_verdict *verdict)
{
    if (r->files.ban[0] && verdict->candidacy != OVNHA_MUST_WAIT) {
        verdict->candidacy = OVNHA_MAY_NOT;
        verdict->preferred = false;
        snprintf(verdict->reason, sizeof verdict->reason,
                 "%.150s; this node must resync from an active node, or see 'ovnha "
                 "accept-loss'",
                 r->files.ban);
    } else if (r->replaced && r->files.compacted_offline &&
               verdict->candidacy == OVNHA_MAY_NOT &&
               ovnha_members_find(&r->record.in_sync, r->facts.self)) {
        snprintf(verdict->reason, sizeof verdict->reason,
                 "%.80s was rewritten by ovsdb-tool and cannot be verified against a "
                 "clean shutdown; if it is this node's latest file, run 'ovnha accept-loss'",
                 r->context.paths.file[r->files.compacted_offline - 1]);
    }
}

void ovnha_resident_judge(struct resident *r)
{
    struct ovnha_lineage_facts *lineage = &r->facts.lineage;
    struct ovnha_candidacy_verdict verdict;

    ovnha_resident_load_damage_ban(r);
    ovnha_resident_judgement_facts(r, &r->judgement);
    ovnha_judge(&r->judgement, &verdict);
    explain_files(r, &verdict);
    ovnha_resident_defer_if_lagging(r, &verdict);
    ovnha_resident_note_awaited(r, &verdict);
    r->facts.memory.guarded = OVNHA_YES;
    lineage->known = true;
    lineage->candidacy = verdict.candidacy;
    lineage->preferred = verdict.preferred;
    lineage->first = verdict.first;
    ovnha_text_copy(lineage->reason, sizeof lineage->reason, verdict.reason);
}

void ovnha_resident_judge_anew(struct resident *r)
{
    struct ovnha_err err;

    ovnha_resident_look(r);
    if (ovnha_resident_read_shared(r, &err) != OVNHA_OK) {
        qb_log(LOG_WARNING, "%s", err.text);
    }
    ovnha_resident_read_former_active(r);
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

    for (size_t i = 0; i < r->configured.n; i++) {
        const char *node = r->configured.node[i].name;

        json_object_set_new(nodes, node, json_boolean(ovnha_resident_is_there(r, node)));
    }
    return nodes;
}

/* Where this node has what: [{name: "nb", socket: "unix:..."}, ...]. */
static json_t *databases_to_json(const struct resident *r)
{
    json_t *databases = json_array();

    for (size_t i = 0; i < r->facts.settings.n_dbs; i++) {
        json_array_append_new(databases, json_pack("{s:s,s:s}", "name",
                                                   r->facts.settings.db[i].database->name,
                                                   "socket", r->context.paths.socket[i]));
    }
    return databases;
}

static json_t *awaited_to_json(const struct resident *r)
{
    json_t *awaited = json_array();

    for (size_t i = 0; i < r->attributes.n_awaited; i++) {
        json_array_append_new(awaited, json_string(r->attributes.awaited[i]));
    }
    return awaited;
}

json_t *ovnha_resident_judgement_to_json(struct resident *r)
{
    const struct ovnha_lineage_facts *lineage = &r->facts.lineage;

    ovnha_resident_judge(r);
    char *record = ovnha_full_record_format(&r->full);
    json_t *status = json_pack(
        "{s:s,s:b,s:s,s:s,s:s,s:b,s:b,s:o,s:o,s:o,s:s,s:o,s:s,s:o,s:b}", "candidacy",
        ovnha_candidacy_to_str(lineage->candidacy), "preferred", lineage->preferred,
        "reason", lineage->reason, "record", record, "attachment", r->attachment,
        "confirmed", r->confirmed, "serving", ovnha_resident_is_serving(r), "nodes",
        nodes_to_json(r), "files", ovnha_resident_files_to_json(r), "banned",
        ovnha_cib_bans(r->cib), "node", r->facts.self, "databases", databases_to_json(r),
        "record-file", r->context.paths.record, "awaited", awaited_to_json(r), "first",
        lineage->first);

    free(record);
    return status;
}
