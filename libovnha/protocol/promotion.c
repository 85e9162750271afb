/* SPDX-License-Identifier: Apache-2.0 */
/* Decides whether this node can be promoted. */
#include "promotion.h"

#include <assert.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <ovnha/text.h>

#include "majority.h"

/* The inputs of one evaluation.  A pending change of voters needs one for each set. */
struct evaluation {
    const struct ovnha_promotion_facts *facts;
    const struct ovnha_repl_state *newest;
    const struct ovnha_voters *voters;
    bool split;                              /* `newest` conflicts with another record */
    struct ovnha_promotion_grounds *grounds; /* output */
};

const char *ovnha_promotion_condition_name(enum ovnha_promotion_condition condition)
{
    static const char *const names[OVNHA_N_PROMOTION_CONDITIONS] = {
        [OVNHA_NEEDS_NOTHING] = "",
        [OVNHA_NEEDS_QUORUM] = "quorum",
        [OVNHA_NEEDS_VALID_STATE] = "valid-state",
        [OVNHA_NEEDS_SITE_HISTORY] = "site-history",
        [OVNHA_NEEDS_ONE_HISTORY] = "one-history",
        [OVNHA_NEEDS_FIRST_START] = "first-start",
        [OVNHA_NEEDS_NEWEST_STATE] = "newest-state",
        [OVNHA_NEEDS_NOT_DIVERGED] = "not-diverged",
        [OVNHA_NEEDS_READABLE] = "readable",
        [OVNHA_NEEDS_IN_SYNC] = "in-sync",
        [OVNHA_NEEDS_OWN_FILES] = "own-files",
        [OVNHA_NEEDS_NOT_WITHDRAWN] = "not-withdrawn",
        [OVNHA_NEEDS_MARKS] = "marks",
        [OVNHA_NEEDS_FINAL_BARRIER] = "final-barrier",
        [OVNHA_NEEDS_POWER] = "power",
        [OVNHA_NEEDS_VOTERS] = "voters",
    };

    assert(condition < OVNHA_N_PROMOTION_CONDITIONS);
    return names[condition];
}

/* Names the condition that the next conclusion is about. */
static void blame(const struct evaluation *e, enum ovnha_promotion_condition condition)
{
    e->grounds->condition = condition;
}

OVNHA_PRINTF(5, 6)
static void conclude(const struct evaluation *e, struct ovnha_candidacy_verdict *verdict,
                     enum ovnha_candidacy candidacy, enum ovnha_reason code,
                     const char *format, ...)
{
    va_list args;

    e->grounds->code = code;
    if (candidacy == OVNHA_MAY) {
        e->grounds->condition = OVNHA_NEEDS_NOTHING;
    }
    verdict->candidacy = candidacy;
    va_start(args, format);
    vsnprintf(verdict->reason, sizeof verdict->reason, format, args);
    va_end(args);
}

const struct ovnha_node_report *
ovnha_find_report(const struct ovnha_promotion_facts *facts, const char *node)
{
    for (size_t i = 0; i < facts->n_reports; i++) {
        if (strcmp(facts->report[i].node, node) == 0) {
            return &facts->report[i];
        }
    }
    return NULL;
}

/* Every revision by a node other than the active one has an attempt. */
bool ovnha_promotion_shows_rollback(const struct ovnha_repl_state *offered,
                                    const struct ovnha_repl_state *own, const char *self)
{
    return strcmp(own->active, self) == 0 && !offered->attempt_node[0] &&
           strcmp(offered->generation.uuid, own->generation.uuid) == 0 &&
           offered->revision > own->revision;
}

/*
 * The newest record.
 */

static bool take_newer(struct ovnha_repl_state *newest,
                       const struct ovnha_repl_state *other)
{
    if (!ovnha_repl_exists(other)) {
        return true;
    }
    if (!ovnha_repl_exists(newest)) {
        *newest = *other;
        return true;
    }
    const int order = ovnha_repl_compare(newest, other);

    if (order < 0) {
        *newest = *other;
    }
    return order != 0 || ovnha_repl_same(newest, other) ||
           ovnha_repl_merge(newest, other);
}

/* Returns false if the newest records conflict.  The first pass finds the newest record,
 * so that the second one ignores conflicts between older records. */
static bool find_newest(const struct ovnha_promotion_facts *facts, bool ignore_voters,
                        struct ovnha_repl_state *newest)
{
    struct ovnha_repl_state stripped;
    bool consistent = true;

    memset(newest, 0, sizeof *newest);
    for (int pass = 0; pass < 2; pass++) {
        consistent = true;
        for (size_t i = 0; i <= facts->n_reports; i++) {
            const struct ovnha_repl_state *record =
                i == 0 ? &facts->shared : facts->report[i - 1].record;

            if (ignore_voters) {
                stripped = *record;
                stripped.voters.n = stripped.before.n = 0;
                record = &stripped;
            }
            consistent = take_newer(newest, record) && consistent;
        }
    }
    return consistent;
}

static void list_reporters(const struct ovnha_promotion_facts *facts,
                           struct ovnha_voters *named)
{
    named->n = 0;
    for (size_t i = 0; i < facts->n_reports; i++) {
        ovnha_voters_put(named, facts->report[i].node, facts->report[i].id);
    }
}

bool ovnha_promotion_newest(const struct ovnha_promotion_facts *facts,
                            struct ovnha_repl_state *newest)
{
    const bool consistent = find_newest(facts, false, newest);
    struct ovnha_voters named;

    list_reporters(facts, &named);
    ovnha_repl_rename(newest, &named);
    for (size_t i = 0; i < facts->n_reports; i++) {
        ovnha_history_inherit(newest, facts->report[i].record);
    }
    return consistent;
}

uint64_t ovnha_promotion_counter(const struct ovnha_promotion_facts *facts)
{
    uint64_t highest = ovnha_repl_counter(&facts->shared);

    for (size_t i = 0; i < facts->n_reports; i++) {
        const uint64_t counter = ovnha_repl_counter(facts->report[i].record);

        highest = counter > highest ? counter : highest;
    }
    return highest;
}

void ovnha_promotion_first_voters(const struct ovnha_promotion_facts *facts,
                                  struct ovnha_repl_state *first)
{
    if (!ovnha_repl_exists(first)) {
        list_reporters(facts, &first->voters);
    }
}

/*
 * Reports.
 */

/* Whether the report comes from a voter's host, but not from that voter's disk. */
static bool has_new_id(const struct ovnha_voters *voters,
                       const struct ovnha_node_report *report)
{
    const struct ovnha_voter *voter = ovnha_voters_find(voters, report->node);

    return voter && !ovnha_voter_is(voter, report->node, report->id);
}

/* Whether the node has reported a record, and has not lost an earlier one. */
static bool has_voted(const struct evaluation *e, const char *node)
{
    const struct ovnha_node_report *report = ovnha_find_report(e->facts, node);

    return report && ovnha_repl_exists(report->record) && !has_new_id(e->voters, report);
}

/* The path of the node's state file if that is invalid, or NULL. */
static const char *find_unreadable(const struct ovnha_promotion_facts *facts,
                                   const char *node)
{
    const struct ovnha_node_report *report = ovnha_find_report(facts, node);

    return report && report->unreadable[0] ? report->unreadable : NULL;
}

static bool is_awaited(const struct ovnha_candidacy_verdict *verdict, const char *node)
{
    for (size_t i = 0; i < verdict->n_awaited; i++) {
        if (strcmp(verdict->awaited[i], node) == 0) {
            return true;
        }
    }
    return false;
}

static void await(struct ovnha_candidacy_verdict *verdict, const char *node)
{
    if (!is_awaited(verdict, node) && verdict->n_awaited < OVNHA_NODES_MAX) {
        ovnha_text_copy(verdict->awaited[verdict->n_awaited++], OVNHA_NODE_SIZE, node);
    }
}

static void await_members(const struct evaluation *e, const struct ovnha_members *members,
                          struct ovnha_candidacy_verdict *verdict)
{
    for (size_t i = 0; i < members->n; i++) {
        if (!has_voted(e, members->member[i].node)) {
            await(verdict, members->member[i].node);
        }
    }
}

/* "newest-state".  Lists the missing nodes in the verdict. */
static bool knows_newest(const struct evaluation *e,
                         struct ovnha_candidacy_verdict *verdict)
{
    size_t votes = 0;

    await_members(e, &e->newest->in_sync, verdict);
    await_members(e, &e->newest->leaving, verdict);
    if (e->newest->attempt_node[0] && !has_voted(e, e->newest->attempt_node)) {
        await(verdict, e->newest->attempt_node);
    }
    for (size_t i = 0; i < e->voters->n; i++) {
        votes += has_voted(e, e->voters->voter[i].node);
    }
    return verdict->n_awaited == 0 || votes > e->voters->n / 2 ||
           ovnha_standing_knows_newest(e->facts->standing);
}

/* A list of nodes in a reason.  Those that do not fit into `room` bytes are counted. */
struct node_list {
    size_t room, n, n_omitted;
    char text[OVNHA_REASON_SIZE];
};

#define OMITTED_SIZE sizeof " and 99 more"

static void list_node(struct node_list *list, const char *node, const char *note)
{
    const size_t used = strlen(list->text);
    const char *comma = used ? ", " : "";
    const size_t needed = used + strlen(comma) + strlen(node) + OMITTED_SIZE;

    list->n++;
    if (needed > list->room) {
        list->n_omitted++;
        return;
    }
    snprintf(list->text + used, sizeof list->text - used, "%s%s%s", comma, node,
             needed + strlen(note) <= list->room ? note : "");
}

/* Call it once, after the last node. */
static const char *finish_list(struct node_list *list)
{
    const size_t used = strlen(list->text);

    if (list->n_omitted > 0 && used > 0) {
        snprintf(list->text + used, sizeof list->text - used, " and %zu more",
                 list->n_omitted);
    } else if (list->n_omitted > 0) {
        snprintf(list->text, sizeof list->text, "%zu node%s", list->n,
                 list->n > 1 ? "s" : "");
    }
    return list->text;
}

#define NEW_IDS_SIZE 128

/* Such nodes are running, so the reason has to explain why they are still awaited. */
static void explain_new_ids(const struct evaluation *e,
                            const struct ovnha_candidacy_verdict *verdict,
                            char text[NEW_IDS_SIZE])
{
    struct node_list nodes = {.room = NEW_IDS_SIZE / 2};

    for (size_t i = 0; i < verdict->n_awaited; i++) {
        const struct ovnha_node_report *report =
            ovnha_find_report(e->facts, verdict->awaited[i]);

        if (report && has_new_id(e->voters, report)) {
            list_node(&nodes, report->node, "");
        }
    }
    text[0] = '\0';
    if (nodes.n > 0) {
        snprintf(text, NEW_IDS_SIZE, "; %.63s %s (new disk, missing mount or lost file)",
                 finish_list(&nodes),
                 nodes.n > 1 ? "have new voter IDs" : "has a new voter ID");
    }
}

/* This node is among the awaited ones if its own report does not count, but waiting does
 * not change that, so the text lists only the others. */
static void conclude_waiting(const struct evaluation *e,
                             struct ovnha_candidacy_verdict *verdict, const char *why)
{
    char new_ids[NEW_IDS_SIZE], note[OVNHA_UNREADABLE_SIZE + 64];

    explain_new_ids(e, verdict, new_ids);
    struct node_list nodes = {.room = sizeof verdict->reason -
                                      strlen("is waiting for , ") - strlen(why) -
                                      strlen(new_ids)};

    for (size_t i = 0; i < verdict->n_awaited; i++) {
        const char *node = verdict->awaited[i], *file = find_unreadable(e->facts, node);

        if (strcmp(node, e->facts->self) != 0) {
            snprintf(note, sizeof note, " (its replication state file %s is invalid)",
                     file ? file : "");
            list_node(&nodes, node, file ? note : "");
        }
    }
    if (nodes.n > 0) {
        conclude(e, verdict, OVNHA_MUST_WAIT, OVNHA_REASON_AWAITS_NODES,
                 "is waiting for %s, %s%s", finish_list(&nodes), why, new_ids);
    } else if (verdict->first) {
        conclude(e, verdict, OVNHA_MUST_WAIT, OVNHA_REASON_AWAITS_NODES,
                 "has not read its own databases yet");
    } else {
        conclude(
            e, verdict, OVNHA_MUST_WAIT, OVNHA_REASON_AWAITS_VOTERS,
            "is waiting for a majority of the voters, because its own replication state is lost%s",
            new_ids);
    }
}

/*
 * This node's databases.
 */

/* An interrupted promotion leaves its marker in some or all databases.  No client wrote
 * to that generation, or there would be a newer record, so the database still has the
 * contents of the parent generation. */
static bool is_from_failed_attempt(const struct ovnha_promotion_facts *facts,
                                   const struct ovnha_copy_marks *marks,
                                   const struct ovnha_repl_state *newest)
{
    return strcmp(marks->parent, newest->generation.uuid) == 0 ||
           (strcmp(newest->attempt_node, facts->self) == 0 &&
            strcmp(marks->generation, newest->attempt.uuid) == 0);
}

static bool has_markers(const struct ovnha_promotion_facts *facts,
                        const struct ovnha_repl_state *newest)
{
    for (size_t i = 0; i < facts->n_dbs; i++) {
        const struct ovnha_copy_marks *marks = &facts->marks[i];

        if (strcmp(marks->generation, newest->generation.uuid) != 0 &&
            !is_from_failed_attempt(facts, marks, newest)) {
            return false;
        }
    }
    return true;
}

static bool has_tokens(const struct ovnha_promotion_facts *facts, const char *entry)
{
    for (size_t i = 0; i < facts->n_dbs && entry[0]; i++) {
        if (strcmp(facts->marks[i].attachment, entry) != 0) {
            return false;
        }
    }
    return true;
}

bool ovnha_promotion_is_unverified(const struct ovnha_promotion_facts *facts)
{
    const struct ovnha_node_report *own = ovnha_find_report(facts, facts->self);
    struct ovnha_repl_state newest;

    return ovnha_promotion_newest(facts, &newest) &&
           ovnha_repl_is_current(&newest, facts->self) &&
           ((own && has_new_id(&newest.voters, own)) ||
            (facts->marks_known && !has_markers(facts, &newest)));
}

static bool has_final_barrier(const struct ovnha_node_report *report,
                              const struct ovnha_repl_state *newest)
{
    return report->final_barrier[0] && ovnha_repl_is_current(newest, report->node) &&
           strcmp(report->record->generation.uuid, newest->generation.uuid) == 0;
}

/* Unlike a power loss, a reverted disk can lack any number of writes, so neither a ban
 * nor a deadline ends this wait.  Lists the nodes that have the barrier in the verdict.
 */
static bool lacks_final_barrier(const struct evaluation *e,
                                struct ovnha_candidacy_verdict *verdict)
{
    bool lacks = false;

    for (size_t i = 0; i < e->facts->n_reports; i++) {
        const struct ovnha_node_report *other = &e->facts->report[i];

        for (size_t db = 0; db < e->facts->n_dbs; db++) {
            if (has_final_barrier(other, e->newest) &&
                strcmp(e->facts->marks[db].barrier, other->final_barrier) != 0) {
                verdict->n_awaited = lacks ? verdict->n_awaited : 0;
                await(verdict, other->node);
                lacks = true;
            }
        }
    }
    return lacks;
}

static int rank(const struct ovnha_node_report *report,
                const struct ovnha_repl_state *newest)
{
    return (report->unbroken ? 4 : 0) + (has_final_barrier(report, newest) ? 2 : 0) +
           (strcmp(newest->active, report->node) == 0);
}

/* A torn file normally lacks one unconfirmed write, and a power loss takes more. */
static int integrity(const struct ovnha_node_report *report)
{
    return !report ? 0 : report->unbroken ? 2 : report->kept_power;
}

bool ovnha_promotion_is_rival(const struct ovnha_promotion_facts *facts,
                              const struct ovnha_repl_state *record, const char *node)
{
    if (strcmp(node, facts->self) == 0 || !ovnha_repl_is_listed(record, node)) {
        return false;
    }
    return facts->is_synchronous || ovnha_repl_is_current(record, node) ||
           ovnha_repl_is_lagging(record, facts->self);
}

bool ovnha_promotion_outranks(const struct ovnha_promotion_facts *facts, const char *node)
{
    const struct ovnha_node_report *other = ovnha_find_report(facts, node);

    return facts->is_synchronous && other &&
           integrity(ovnha_find_report(facts, facts->self)) > integrity(other);
}

/* Whether `node` may have writes that a power loss took from this node, and may become
 * promotable.  Without a report, both are unknown. */
static bool may_have_more(const struct evaluation *e, const char *node)
{
    const struct ovnha_node_report *report = ovnha_find_report(e->facts, node);

    if (!ovnha_promotion_is_rival(e->facts, e->newest, node) ||
        !ovnha_voters_find(&e->facts->online, node)) {
        return false;
    }
    if (!report) {
        return !e->facts->reports_overdue;
    }
    return !report->ineligible &&
           integrity(report) > integrity(ovnha_find_report(e->facts, e->facts->self));
}

/* For a node that lost power.  Lists the nodes that it waits for in the verdict. */
static bool awaits_better_node(const struct evaluation *e,
                               struct ovnha_candidacy_verdict *verdict)
{
    const struct ovnha_members *in_sync = &e->newest->in_sync;
    bool waits = false;

    for (size_t i = 0; i < in_sync->n && !e->facts->complete; i++) {
        if (may_have_more(e, in_sync->member[i].node)) {
            verdict->n_awaited = waits ? verdict->n_awaited : 0;
            await(verdict, in_sync->member[i].node);
            waits = true;
        }
    }
    return waits;
}

/* "power".  A node that has not lost power never defers to another, so one candidate
 * always remains.  The former active node is only preferred. */
static void check_rank(const struct evaluation *e,
                       struct ovnha_candidacy_verdict *verdict)
{
    const struct ovnha_node_report *own = ovnha_find_report(e->facts, e->facts->self);
    const int own_rank = own ? rank(own, e->newest) : 0;
    bool preferred = true;

    for (size_t i = 0; i < e->facts->n_reports; i++) {
        const struct ovnha_node_report *other = &e->facts->report[i];

        if (!ovnha_repl_is_listed(e->newest, other->node)) {
            continue;
        }
        if (other->unbroken && other->candidate && !(own && own->unbroken)) {
            conclude(e, verdict, OVNHA_MAY_NOT, OVNHA_REASON_MAY_LACK_WRITES,
                     "may have lost writes in a host crash or power loss, so %s is "
                     "preferred",
                     other->node);
            return;
        }
        preferred = preferred && rank(other, e->newest) <= own_rank;
    }
    if (!(own && own->unbroken) && awaits_better_node(e, verdict)) {
        conclude_waiting(e, verdict,
                         "which may have writes that this node lost in a host crash or "
                         "power loss");
        return;
    }
    verdict->preferred = preferred;
    conclude(e, verdict, OVNHA_MAY, OVNHA_REASON_IN_SYNC,
             "is in sync with generation %.8s", e->newest->generation.uuid);
}

static bool has_listed_reporter(const struct evaluation *e)
{
    for (size_t i = 0; i < e->newest->in_sync.n; i++) {
        if (has_voted(e, e->newest->in_sync.member[i].node)) {
            return true;
        }
    }
    return false;
}

/* A node that is not in sync waits only while none of the in-sync nodes has reported. */
static void check_outsider(const struct evaluation *e,
                           struct ovnha_candidacy_verdict *verdict)
{
    verdict->n_awaited = 0;
    await_members(e, &e->newest->in_sync, verdict);
    if (has_listed_reporter(e)) {
        conclude(e, verdict, OVNHA_MAY_NOT, OVNHA_REASON_NOT_IN_SYNC,
                 "is not in sync with generation %.8s", e->newest->generation.uuid);
    } else {
        conclude_waiting(e, verdict,
                         verdict->n_awaited == 1 ? "the only node that is in sync"
                                                 : "the only nodes that are in sync");
    }
}

/* A divergence or a lag applies to any entry, because the revision that admitted this
 * replica may be known only to other nodes. */
static enum ovnha_withdrawal_cause
find_withdrawal(const struct ovnha_promotion_facts *facts,
                const struct ovnha_repl_state *newest)
{
    const char *entry = ovnha_repl_entry(newest, facts->self);

    /* The last active node has no token, and its data defines the generation. */
    if (entry && !entry[0]) {
        return OVNHA_NOT_WITHDRAWN;
    }
    if (entry && ovnha_entry_is_withdrawn(entry, facts->withdrawn)) {
        return facts->withdrawal_cause ? facts->withdrawal_cause
                                       : OVNHA_WITHDRAWN_UNKNOWN;
    }
    if (facts->divergence[0]) {
        return OVNHA_WITHDRAWN_DIVERGED;
    }
    return facts->standing == OVNHA_STANDING_BEHIND ? OVNHA_WITHDRAWN_MAX_LAG
                                                    : OVNHA_NOT_WITHDRAWN;
}

/* Its remedy needs an active node, so one that is not listed names the missing ones
 * first. */
static bool is_diverged(const struct evaluation *e, const char *entry)
{
    if (!e->facts->divergence[0]) {
        return false;
    }
    return entry ? entry[0] != '\0' : has_listed_reporter(e);
}

/* From "not-diverged" to "power". */
static void check_databases(const struct evaluation *e,
                            struct ovnha_candidacy_verdict *verdict)
{
    const char *entry = ovnha_repl_entry(e->newest, e->facts->self);
    const enum ovnha_withdrawal_cause withdrawal = find_withdrawal(e->facts, e->newest);

    if (is_diverged(e, entry)) {
        blame(e, OVNHA_NEEDS_NOT_DIVERGED);
        conclude(e, verdict, OVNHA_MAY_NOT, OVNHA_REASON_DIVERGED, "%s",
                 e->facts->divergence);
    } else if (!e->facts->marks_known) {
        blame(e, OVNHA_NEEDS_READABLE);
        conclude(e, verdict, OVNHA_MAY_NOT, OVNHA_REASON_DATABASES_UNREADABLE,
                 "its databases cannot be read: see the ovsdb-server logs on that node");
    } else if (!entry) {
        blame(e, OVNHA_NEEDS_IN_SYNC);
        check_outsider(e, verdict);
    } else if (e->facts->replaced) {
        blame(e, OVNHA_NEEDS_OWN_FILES);
        conclude(e, verdict, OVNHA_MAY_NOT, OVNHA_REASON_FILE_REPLACED,
                 "its database file was replaced: it must resync from an active node; if "
                 "there is none, see 'ovnha accept-loss'");
    } else if (withdrawal != OVNHA_NOT_WITHDRAWN) {
        blame(e, OVNHA_NEEDS_NOT_WITHDRAWN);
        conclude(e, verdict, OVNHA_MAY_NOT, OVNHA_REASON_MAY_LACK_WRITES,
                 "may lack writes that %s acknowledged: %s", e->newest->active,
                 ovnha_withdrawal_explain(withdrawal));
    } else if (!has_markers(e->facts, e->newest)) {
        blame(e, OVNHA_NEEDS_MARKS);
        conclude(e, verdict, OVNHA_MAY_NOT, OVNHA_REASON_DATABASES_OUTDATED,
                 "its databases lack the marker of generation %.8s",
                 e->newest->generation.uuid);
    } else if (!has_tokens(e->facts, entry)) {
        blame(e, OVNHA_NEEDS_MARKS);
        conclude(e, verdict, OVNHA_MAY_NOT, OVNHA_REASON_DATABASES_OUTDATED,
                 "its databases are older than when it was confirmed to be in sync");
    } else if (lacks_final_barrier(e, verdict)) {
        blame(e, OVNHA_NEEDS_FINAL_BARRIER);
        conclude_waiting(e, verdict,
                         "which stopped with writes that this node lacks (was its disk "
                         "reverted to a snapshot?)");
    } else {
        blame(e, OVNHA_NEEDS_POWER);
        check_rank(e, verdict);
    }
}

/*
 * The first start.
 */

/* An interrupted first promotion leaves a marker without a parent, and a record of the
 * attempt.  Any other marker belongs to a history whose record is lost. */
static bool has_lost_marker(const struct ovnha_promotion_facts *facts,
                            const struct ovnha_repl_state *newest)
{
    for (size_t i = 0; i < facts->n_dbs; i++) {
        const struct ovnha_copy_marks *marks = &facts->marks[i];

        if (marks->generation[0] && (marks->parent[0] || !ovnha_repl_exists(newest))) {
            return true;
        }
    }
    return false;
}

/* If all nodes that have data have the same data, any of them can be promoted. Otherwise,
 * only the last active node under OVN's own agent can. */
static void check_contents(const struct evaluation *e,
                           struct ovnha_candidacy_verdict *verdict)
{
    const struct ovnha_promotion_facts *facts = e->facts;
    const struct ovnha_node_report *own = ovnha_find_report(facts, facts->self);
    const struct ovnha_node_report *former =
        ovnha_find_report(facts, facts->former_active);
    const struct ovnha_node_report *last = NULL; /* with data */
    const bool named = former && former->populated;
    bool differ = false;
    size_t n = 0;

    for (size_t i = 0; i < facts->n_reports; i++) {
        const struct ovnha_node_report *report = &facts->report[i];

        if (report->populated) {
            differ = differ || (last && (!report->content[0] ||
                                         strcmp(report->content, last->content) != 0));
            last = report;
            n++;
        }
    }
    if (last && !(own && own->populated)) {
        conclude(e, verdict, OVNHA_MAY_NOT, OVNHA_REASON_OTHER_HAS_DATA,
                 "has empty databases, but %s has data", last->node);
    } else if (differ && !named) {
        conclude(e, verdict, OVNHA_MAY_NOT, OVNHA_REASON_DATA_DIFFERS,
                 "cannot choose among %zu nodes with different data and no replication "
                 "state: run 'ovnha accept-loss' on the node to keep",
                 n);
    } else if (differ && former != own) {
        conclude(e, verdict, OVNHA_MAY_NOT, OVNHA_REASON_OTHER_HAS_DATA,
                 "is one of %zu nodes with different data, and %s was the last active "
                 "node (OVN_REPL_INFO)",
                 n, former->node);
    } else {
        verdict->preferred = named && former == own;
        conclude(e, verdict, OVNHA_MAY, OVNHA_REASON_FIRST_START, "%s",
                 n == 0 ? "is starting for the first time, and all nodes are empty"
                 : verdict->preferred
                     ? "has data and was the last active node (OVN_REPL_INFO)"
                     : "has data, and no node has different data");
    }
}

/* All voters must report, because the node with the data may be the last to start. */
static void check_first_start(const struct evaluation *e,
                              struct ovnha_candidacy_verdict *verdict)
{
    verdict->first = true;
    for (size_t i = 0; i < e->voters->n; i++) {
        const char *node = e->voters->voter[i].node;

        if (!ovnha_find_report(e->facts, node) || find_unreadable(e->facts, node)) {
            await(verdict, node);
        }
    }
    blame(e, OVNHA_NEEDS_FIRST_START);
    if (!e->facts->marks_known) {
        blame(e, OVNHA_NEEDS_READABLE);
        conclude(e, verdict, OVNHA_MAY_NOT, OVNHA_REASON_DATABASES_UNREADABLE,
                 "its databases cannot be read: see the ovsdb-server logs on that node");
    } else if (has_lost_marker(e->facts, e->newest)) {
        conclude(e, verdict, OVNHA_MAY_NOT, OVNHA_REASON_STATE_LOST,
                 "has a generation marker, but the replication state is lost on all "
                 "nodes: see 'ovnha accept-loss'");
    } else if (verdict->n_awaited > 0) {
        conclude_waiting(e, verdict, "because the first start requires all nodes");
    } else {
        check_contents(e, verdict);
    }
}

/*
 * The verdict.
 */

/* "site-history". */
static void explain_dispute(const struct evaluation *e,
                            struct ovnha_candidacy_verdict *verdict)
{
    const struct ovnha_dispute *dispute = &e->facts->dispute;
    const char *difference = dispute->relation == OVNHA_RELATION_FOREIGN
                                 ? "belong to different clusters"
                                 : "have conflicting histories";

    if (dispute->outcome == OVNHA_DISPUTE_IN_CIB) {
        await(verdict, dispute->node);
        conclude_waiting(e, verdict,
                         "because the CIB names another history than this node's");
    } else if (dispute->outcome == OVNHA_DISPUTE_UNCONFIRMED) {
        await(verdict, dispute->node);
        conclude_waiting(e, verdict, "because the CIB has no valid replication state");
    } else if (dispute->relation == OVNHA_RELATION_SUPERSEDES) {
        conclude(e, verdict, OVNHA_MAY_NOT, OVNHA_REASON_NOT_IN_SYNC,
                 "is not in sync with %.100s, whose history supersedes its own",
                 dispute->node);
    } else if (dispute->outcome == OVNHA_DISPUTE_LOST) {
        conclude(e, verdict, OVNHA_MAY_NOT, OVNHA_REASON_OTHER_HISTORY,
                 "its databases and those of %.100s %s: to discard its own and "
                 "replicate, see 'ovnha reinit'",
                 dispute->node, difference);
    } else {
        conclude(e, verdict, OVNHA_MAY_NOT, OVNHA_REASON_HISTORIES_DIFFER,
                 "its databases and those of %.100s %s: run 'ovnha accept-loss' on the "
                 "node whose data you want to keep",
                 dispute->node, difference);
    }
}

/* All conditions but "voters", for one set of voters. */
static void evaluate(const struct evaluation *e, struct ovnha_candidacy_verdict *verdict)
{
    const struct ovnha_promotion_facts *facts = e->facts;

    memset(verdict, 0, sizeof *verdict);
    if (facts->quorate != OVNHA_YES) {
        blame(e, OVNHA_NEEDS_QUORUM);
        conclude(e, verdict, OVNHA_MUST_WAIT, OVNHA_REASON_AWAITS_QUORUM,
                 facts->quorate == OVNHA_NO
                     ? "is waiting for quorum"
                     : "is waiting for the quorum state, which is unknown");
    } else if (find_unreadable(facts, facts->self)) {
        blame(e, OVNHA_NEEDS_VALID_STATE);
        conclude(
            e, verdict, OVNHA_MAY_NOT, OVNHA_REASON_STATE_INVALID,
            "its replication state file %s is invalid: rebuild the node with 'ovnha "
            "reinit'; if no node is active, move the file away while the resource is "
            "stopped",
            find_unreadable(facts, facts->self));
    } else if (facts->dispute.outcome != OVNHA_DISPUTE_NONE) {
        blame(e, OVNHA_NEEDS_SITE_HISTORY);
        explain_dispute(e, verdict);
    } else if (e->split) {
        blame(e, OVNHA_NEEDS_ONE_HISTORY);
        conclude(
            e, verdict, OVNHA_MAY_NOT, OVNHA_REASON_SPLIT_BRAIN,
            "detected a split brain (the nodes' databases have conflicting histories): "
            "run 'ovnha accept-loss' on the node whose data you want to keep");
    } else if (!e->newest->generation.uuid[0]) {
        check_first_start(e, verdict);
    } else if (!knows_newest(e, verdict)) {
        blame(e, OVNHA_NEEDS_NEWEST_STATE);
        conclude_waiting(e, verdict, "which may have newer data");
    } else {
        check_databases(e, verdict);
    }
}

/* Returns NULL if the voter can store an attempt.  Otherwise, a note for its name. */
static const char *explain_missing_vote(const struct ovnha_promotion_facts *facts,
                                        const struct ovnha_voters *voters,
                                        const char *node)
{
    const struct ovnha_node_report *report = ovnha_find_report(facts, node);

    if (!report) {
        return ovnha_voters_find(&facts->off, node) ? " (offline)" : "";
    }
    if (report->relation != OVNHA_RELATION_SAME) {
        return " (other history)";
    }
    return has_new_id(voters, report) ? " (new voter ID)" : NULL;
}

/* "voters".  Exactly half is enough if the others turn out to be off (majority.h). */
static void check_reachable(const struct evaluation *e, const struct ovnha_voters *voters,
                            struct ovnha_candidacy_verdict *verdict)
{
    const struct ovnha_promotion_facts *facts = e->facts;
    struct ovnha_tally tally = {.members = voters->n};
    struct node_list missing = {.room = sizeof verdict->reason -
                                        80}; /* without the other words */
    size_t n_reported = 0;

    for (size_t i = 0; i < voters->n; i++) {
        n_reported += ovnha_find_report(facts, voters->voter[i].node) != NULL;
        tally.with += !explain_missing_vote(facts, voters, voters->voter[i].node);
    }
    if (facts->quorate != OVNHA_YES || verdict->candidacy == OVNHA_MAY_NOT ||
        !ovnha_tally_is_hopeless(&tally)) {
        return;
    }
    /* A node that waits anyway names the missing nodes, and explains their new IDs. */
    const bool lacks_reports = n_reported > 0 && 2 * n_reported < voters->n;

    if (verdict->candidacy == OVNHA_MUST_WAIT && !lacks_reports) {
        return;
    }
    blame(e, OVNHA_NEEDS_VOTERS);
    verdict->preferred = false;
    verdict->n_awaited = 0;
    for (size_t i = 0; i < voters->n; i++) {
        const char *node = voters->voter[i].node;
        const char *note = explain_missing_vote(facts, voters, node);

        if (note) {
            list_node(&missing, node, note);
            await(verdict, node);
        }
    }
    conclude(
        e, verdict, OVNHA_MUST_WAIT, OVNHA_REASON_AWAITS_VOTERS,
        "is waiting for voters: %zu of %zu %s reachable and %zu are required; missing: %s",
        tally.with, tally.members, tally.with == 1 ? "is" : "are",
        (tally.members + 1) / 2, finish_list(&missing));
}

static void decide_by_voters(struct evaluation *e,
                             struct ovnha_candidacy_verdict *verdict)
{
    const struct ovnha_repl_state *newest = e->newest;

    e->voters = &newest->voters;
    evaluate(e, verdict);
    if (verdict->candidacy == OVNHA_MAY && newest->before.n > 0) {
        e->voters = &newest->before;
        evaluate(e, verdict);
    }
    const bool is_alone = e->facts->n_reports <= 1;

    if (!is_alone || !ovnha_repl_has_only(newest, e->facts->self)) {
        check_reachable(e, &newest->voters, verdict);
        check_reachable(e, &newest->before, verdict);
    }
}

/* Never permits a promotion.  The evaluation only finds the most useful reason, since the
 * conflict may be limited to the voters. */
static void explain_conflict(const struct evaluation *e,
                             struct ovnha_candidacy_verdict *verdict)
{
    struct evaluation without_voters = *e;
    struct ovnha_repl_state newest;

    without_voters.split = !find_newest(e->facts, true, &newest);
    without_voters.newest = &newest;
    evaluate(&without_voters, verdict);
    if (verdict->candidacy == OVNHA_MAY) {
        blame(e, OVNHA_NEEDS_ONE_HISTORY);
        verdict->preferred = false;
        conclude(
            e, verdict, OVNHA_MAY_NOT, OVNHA_REASON_SPLIT_BRAIN,
            "detected a split brain (conflicting voter sets): run 'ovnha accept-loss' "
            "on the node whose data you want to keep");
    }
}

/*
 * Lagging entries (lag.h), which evaluate() treats like other entries.
 */

/* If this node is lagging, gives each database that has at least the contents of its
 * entry the marks that the record expects.  Returns true if a database has not been
 * reloaded from the record's generation yet. */
static bool adjust_marks(const struct ovnha_repl_state *newest,
                         struct ovnha_promotion_facts *facts)
{
    const char *entry = ovnha_repl_entry(newest, facts->self);
    bool is_behind = false;

    if (!ovnha_repl_is_lagging(newest, facts->self)) {
        return false;
    }
    for (size_t i = 0; i < facts->n_dbs; i++) {
        struct ovnha_copy_marks *marks = &facts->marks[i];

        is_behind = is_behind || strcmp(marks->generation, newest->generation.uuid) != 0;
        if (ovnha_lag_covers(newest, &facts->attachments, entry, marks)) {
            ovnha_text_copy(marks->generation, OVNHA_UUID_SIZE, newest->generation.uuid);
            ovnha_text_copy(marks->attachment, OVNHA_UUID_SIZE, entry);
        }
    }
    return is_behind;
}

/* In asynchronous mode, even a node that lost power lacks less than a lagging one. */
static void rank_lagging_last(const struct ovnha_repl_state *newest,
                              struct ovnha_promotion_facts *facts)
{
    const bool ranks_higher =
        !facts->is_synchronous && ovnha_repl_is_current(newest, facts->self);

    for (size_t i = 0; i < facts->n_reports; i++) {
        struct ovnha_node_report *report = &facts->report[i];

        if (ovnha_repl_is_lagging(newest, report->node)) {
            report->candidate = false;
            report->unbroken = report->unbroken && !ranks_higher;
        }
    }
}

/* If no lagging node can be promoted, the verdict names the nodes that could be. */
static void await_current_nodes(const struct evaluation *e,
                                struct ovnha_candidacy_verdict *verdict)
{
    struct ovnha_repl_state current = *e->newest;
    struct evaluation without_lagging = *e;
    struct ovnha_candidacy_verdict other;
    struct ovnha_promotion_grounds other_grounds = *e->grounds;

    for (size_t i = 0; i < e->newest->in_sync.n; i++) {
        const char *node = e->newest->in_sync.member[i].node;

        if (ovnha_repl_is_lagging(e->newest, node)) {
            ovnha_repl_leave(&current, node);
        }
    }
    if (current.revision != e->newest->revision) {
        without_lagging.newest = &current;
        without_lagging.grounds = &other_grounds;
        evaluate(&without_lagging, &other);
        if (other.candidacy == OVNHA_MUST_WAIT) {
            *verdict = other;
            *e->grounds = other_grounds;
        }
    }
}

static void list_configured(const struct ovnha_promotion_facts *facts,
                            struct ovnha_voters *voters)
{
    voters->n = facts->n_configured;
    for (size_t i = 0; i < voters->n; i++) {
        ovnha_text_copy(voters->voter[i].node, OVNHA_NODE_SIZE, facts->configured[i]);
        voters->voter[i].id[0] = '\0';
    }
}

struct ovnha_promotion_grounds
ovnha_promotion_judge(const struct ovnha_promotion_facts *facts,
                      struct ovnha_candidacy_verdict *verdict)
{
    struct ovnha_promotion_facts adjusted = *facts;
    struct ovnha_repl_state newest;
    struct ovnha_voters configured;
    struct ovnha_promotion_grounds grounds = {.standing = facts->standing};
    struct evaluation e = {.facts = &adjusted,
                           .newest = &newest,
                           .voters = &configured,
                           .grounds = &grounds};

    list_configured(facts, &configured);
    e.split = !ovnha_promotion_newest(facts, &newest);
    grounds.withdrawal = find_withdrawal(facts, &newest);
    if (grounds.withdrawal && facts->standing == OVNHA_STANDING_CURRENT) {
        grounds.standing = OVNHA_STANDING_BEHIND;
    }
    const bool is_behind = adjust_marks(&newest, &adjusted);

    rank_lagging_last(&newest, &adjusted);
    if (e.split) {
        explain_conflict(&e, verdict);
        return grounds;
    }
    if (newest.voters.n > 0) {
        decide_by_voters(&e, verdict);
    } else {
        evaluate(&e, verdict);
    }
    if (verdict->candidacy == OVNHA_MAY_NOT && !facts->lagging_is_offered &&
        !ovnha_repl_is_current(&newest, facts->self)) {
        await_current_nodes(&e, verdict);
    }
    /* A replica that has reloaded every database has more data. */
    verdict->preferred = verdict->preferred && !is_behind;
    return grounds;
}

enum ovnha_reason ovnha_promotion_decide(const struct ovnha_promotion_facts *facts,
                                         struct ovnha_candidacy_verdict *verdict)
{
    return ovnha_promotion_judge(facts, verdict).code;
}

bool ovnha_promotion_is_ruled_out(const struct ovnha_promotion_facts *facts)
{
    struct ovnha_promotion_facts own = *facts;
    struct ovnha_candidacy_verdict verdict;

    own.lagging_is_offered = true;
    (void)ovnha_promotion_decide(&own, &verdict);
    return verdict.candidacy == OVNHA_MAY_NOT;
}
