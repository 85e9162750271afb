/* SPDX-License-Identifier: Apache-2.0 */
/* Whether this copy may be promoted, by the record and its members. */
#include "judgement.h"

#include <stdio.h>
#include <string.h>

#include <ovnha/text.h>

#include "majority.h"

/*
 * The newest record.
 */

static bool take_newer(struct ovnha_full_record *newest,
                       const struct ovnha_full_record *other)
{
    if (!ovnha_record_exists(&other->record)) {
        return true;
    }
    if (!ovnha_record_exists(&newest->record)) {
        *newest = *other;
        return true;
    }
    const int order = ovnha_full_record_compare(newest, other);

    if (order < 0) {
        *newest = *other;
    }
    return order != 0 || ovnha_full_record_same(newest, other) ||
           ovnha_full_record_merge(newest, other);
}

static bool take_all(const struct ovnha_judgement_facts *facts,
                     struct ovnha_full_record *newest)
{
    bool whole = take_newer(newest, &facts->shared);

    for (size_t i = 0; i < facts->copy.n_reports; i++) {
        whole = take_newer(newest, facts->kept[i]) && whole;
    }
    return whole;
}

static void name_reporters(const struct ovnha_judgement_facts *facts,
                           struct ovnha_voters *named)
{
    named->n = 0;
    for (size_t i = 0; i < facts->copy.n_reports; i++) {
        ovnha_voters_put(named, facts->copy.report[i].node, facts->id[i]);
    }
}

/* Two records may claim the same place in history and both be older than a third:
 * only a split at the top matters. */
bool ovnha_judgement_newest(const struct ovnha_judgement_facts *facts,
                            struct ovnha_full_record *newest)
{
    struct ovnha_voters named;
    bool whole;

    memset(newest, 0, sizeof *newest);
    (void)take_all(facts, newest);
    whole = take_all(facts, newest);
    name_reporters(facts, &named);
    ovnha_full_record_rename(newest, &named);
    return whole;
}

uint64_t ovnha_judgement_counter(const struct ovnha_judgement_facts *facts)
{
    uint64_t highest = ovnha_record_counter(&facts->shared.record);

    for (size_t i = 0; i < facts->copy.n_reports; i++) {
        const uint64_t counter = ovnha_record_counter(&facts->kept[i]->record);

        highest = counter > highest ? counter : highest;
    }
    return highest;
}

void ovnha_judgement_name_first_members(const struct ovnha_judgement_facts *facts,
                                        struct ovnha_full_record *first)
{
    if (ovnha_record_exists(&first->record)) {
        return;
    }
    for (size_t i = 0; i < facts->copy.n_reports; i++) {
        if (!facts->id[i][0]) {
            return;
        }
    }
    name_reporters(facts, &first->voters);
}

/*
 * By the members.
 */

static bool is_awaited(const struct ovnha_candidacy_verdict *verdict, const char *node)
{
    for (size_t i = 0; i < verdict->n_awaited; i++) {
        if (strcmp(verdict->awaited[i], node) == 0) {
            return verdict->candidacy == OVNHA_MUST_WAIT;
        }
    }
    return false;
}

/* Such a node is running, so the reason has to explain why it is still awaited. */
static void explain_changed_ids(const struct ovnha_judgement_facts *facts,
                                const struct ovnha_voters *members,
                                struct ovnha_candidacy_verdict *verdict)
{
    for (size_t i = 0; i < facts->copy.n_reports; i++) {
        const char *node = facts->copy.report[i].node;
        const struct ovnha_voter *voter = ovnha_voters_find(members, node);
        const size_t used = strlen(verdict->reason);

        if (voter && !ovnha_voter_is(voter, node, facts->id[i]) &&
            is_awaited(verdict, node)) {
            snprintf(verdict->reason + used, sizeof verdict->reason - used,
                     "; %s has a new voter ID (new disk, or its 'member' file was lost)",
                     node);
        }
    }
}

static void judge_among(struct ovnha_judgement_facts *facts,
                        const struct ovnha_full_record *newest,
                        const struct ovnha_voters *members,
                        struct ovnha_candidacy_verdict *verdict)
{
    struct ovnha_candidacy_facts *copy = &facts->copy;

    copy->n_configured = members->n;
    for (size_t i = 0; i < members->n; i++) {
        ovnha_text_copy(copy->configured[i], OVNHA_NODE_SIZE, members->voter[i].node);
    }
    /* A record is a member's word only if that member keeps it: a host with another disk
     * has another id, and what it knows of the record is in the newest one already. */
    for (size_t i = 0; i < copy->n_reports; i++) {
        struct ovnha_report *report = &copy->report[i];
        const struct ovnha_voter *voter = ovnha_voters_find(members, report->node);

        memset(&report->record, 0, sizeof report->record);
        if (ovnha_record_exists(&facts->kept[i]->record) &&
            (!voter || ovnha_voter_is(voter, report->node, facts->id[i]))) {
            report->record = newest->record;
        }
    }
    copy->shared = newest->record;
    ovnha_candidacy(copy, verdict);
    explain_changed_ids(facts, members, verdict);
}

static bool has_reported(const struct ovnha_judgement_facts *facts, const char *node)
{
    for (size_t i = 0; i < facts->copy.n_reports; i++) {
        if (strcmp(facts->copy.report[i].node, node) == 0) {
            return true;
        }
    }
    return false;
}

/* An attempt that fewer than half of the members can keep would never count.  Just half
 * may be enough, once the others are known to be off. */
static void see_whether_it_can_count(const struct ovnha_judgement_facts *facts,
                                     const struct ovnha_voters *members,
                                     struct ovnha_candidacy_verdict *verdict)
{
    struct ovnha_tally tally = {.members = members->n};
    char *reason = verdict->reason;

    for (size_t i = 0; i < members->n; i++) {
        tally.with += has_reported(facts, members->voter[i].node);
    }
    if (facts->copy.quorate != OVNHA_YES || verdict->candidacy == OVNHA_MAY_NOT ||
        tally.with == 0 || !ovnha_tally_is_hopeless(&tally)) {
        return;
    }
    verdict->candidacy = OVNHA_MUST_WAIT;
    verdict->preferred = false;
    verdict->n_awaited = 0;
    size_t used = (size_t)snprintf(
        reason, sizeof verdict->reason,
        "is waiting for voters: %zu of %zu %s reachable and %zu are required; missing:",
        tally.with, tally.members, tally.with == 1 ? "is" : "are",
        (tally.members + 1) / 2);

    for (size_t i = 0; i < members->n; i++) {
        const char *node = members->voter[i].node;

        if (has_reported(facts, node)) {
            continue;
        }
        if (used < sizeof verdict->reason) {
            used += (size_t)snprintf(reason + used, sizeof verdict->reason - used,
                                     "%s %s%s", verdict->n_awaited ? "," : "", node,
                                     ovnha_voters_find(&facts->off, node) ? " (offline)"
                                                                          : "");
        }
        ovnha_text_copy(verdict->awaited[verdict->n_awaited++], OVNHA_NODE_SIZE, node);
    }
}

static void judge_by_members(struct ovnha_judgement_facts *facts,
                             const struct ovnha_full_record *newest,
                             struct ovnha_candidacy_verdict *verdict)
{
    judge_among(facts, newest, &newest->voters, verdict);
    if (verdict->candidacy == OVNHA_MAY && newest->before.n > 0) {
        judge_among(facts, newest, &newest->before, verdict);
    }
    if (!ovnha_record_has_only(&newest->record, facts->copy.self)) {
        see_whether_it_can_count(facts, &newest->voters, verdict);
        see_whether_it_can_count(facts, &newest->before, verdict);
    }
}

static void judge_by_nodes(struct ovnha_judgement_facts *facts, bool whole,
                           struct ovnha_candidacy_verdict *verdict)
{
    for (size_t i = 0; i < facts->copy.n_reports; i++) {
        facts->copy.report[i].record = facts->kept[i]->record;
    }
    facts->copy.shared = facts->shared.record;
    ovnha_candidacy(&facts->copy, verdict);
    /* Records that agree on who is in sync may still name other members, and then nobody
     * knows who has to be heard. */
    if (!whole && verdict->candidacy == OVNHA_MAY) {
        verdict->candidacy = OVNHA_MAY_NOT;
        verdict->preferred = false;
        snprintf(
            verdict->reason, sizeof verdict->reason,
            "detected a split brain (conflicting voter sets): run 'ovnha accept-loss' "
            "on the node whose data you want to keep");
    }
}

/*
 * Lagging entries.  ovnha_candidacy() takes them for entries that are in sync.
 */

/* Even a node that lost power lacks less than a lagging one. */
static void rank_lagging_last(const struct ovnha_record *newest,
                              struct ovnha_candidacy_facts *copy)
{
    const bool is_current = ovnha_record_is_current(newest, copy->self);

    for (size_t i = 0; i < copy->n_reports; i++) {
        struct ovnha_report *report = &copy->report[i];

        if (ovnha_record_is_lagging(newest, report->node)) {
            report->candidate = false;
            report->unbroken = report->unbroken && !is_current;
        }
    }
}

/* No lagging node can be promoted: name the nodes that are awaited without them. */
static void await_current_nodes(const struct ovnha_record *newest,
                                struct ovnha_candidacy_facts *copy,
                                struct ovnha_candidacy_verdict *verdict)
{
    struct ovnha_candidacy_verdict without;

    copy->shared = *newest;
    for (size_t i = 0; i < newest->in_sync.n; i++) {
        if (ovnha_entry_lags(&newest->in_sync.member[i])) {
            ovnha_record_leave(&copy->shared, newest->in_sync.member[i].node);
        }
    }
    if (copy->shared.revision != newest->revision) {
        ovnha_candidacy(copy, &without);
        if (without.candidacy == OVNHA_MUST_WAIT) {
            *verdict = without;
        }
    }
}

void ovnha_judge(struct ovnha_judgement_facts *facts,
                 struct ovnha_candidacy_verdict *verdict)
{
    struct ovnha_full_record newest;
    const bool whole = ovnha_judgement_newest(facts, &newest);
    const bool is_behind =
        ovnha_lag_adjust_facts(&newest.record, &facts->attachments, &facts->copy);

    rank_lagging_last(&newest.record, &facts->copy);
    if (whole && newest.voters.n > 0) {
        judge_by_members(facts, &newest, verdict);
    } else {
        judge_by_nodes(facts, whole, verdict);
    }
    if (whole && verdict->candidacy == OVNHA_MAY_NOT && !facts->lagging_is_offered &&
        !ovnha_record_is_current(&newest.record, facts->copy.self)) {
        await_current_nodes(&newest.record, &facts->copy, verdict);
    }
    /* A replica that has reloaded every database has more. */
    verdict->preferred = verdict->preferred && !is_behind;
}
