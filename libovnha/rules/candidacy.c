/* SPDX-License-Identifier: Apache-2.0 */
/* Whether a copy may be promoted: the rules. */
#include <ovnha/candidacy.h>

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <ovnha/text.h>

OVNHA_PRINTF(3, 4)
static void conclude(struct ovnha_candidacy_verdict *verdict,
                     enum ovnha_candidacy candidacy, const char *format, ...)
{
    va_list args;

    verdict->candidacy = candidacy;
    va_start(args, format);
    vsnprintf(verdict->reason, sizeof verdict->reason, format, args);
    va_end(args);
}

/*
 * The newest record heard.
 */

static bool take_newer(struct ovnha_record *newest, const struct ovnha_record *other)
{
    if (!ovnha_record_exists(other)) {
        return true;
    }
    if (!ovnha_record_exists(newest)) {
        *newest = *other;
        return true;
    }
    const int order = ovnha_record_compare(newest, other);

    if (order < 0) {
        *newest = *other;
    }
    return order != 0 || ovnha_record_same(newest, other) ||
           ovnha_record_merge(newest, other);
}

static bool take_all(const struct ovnha_candidacy_facts *facts,
                     struct ovnha_record *newest)
{
    bool whole = take_newer(newest, &facts->shared);

    for (size_t i = 0; i < facts->n_reports; i++) {
        whole = take_newer(newest, &facts->report[i].record) && whole;
    }
    return whole;
}

/* Two records may claim the same place in history and both be older than a third:
 * only a split at the top matters. */
bool ovnha_candidacy_newest(const struct ovnha_candidacy_facts *facts,
                            struct ovnha_record *newest)
{
    memset(newest, 0, sizeof *newest);
    (void)take_all(facts, newest);
    return take_all(facts, newest);
}

uint64_t ovnha_candidacy_counter(const struct ovnha_candidacy_facts *facts)
{
    uint64_t highest = ovnha_record_counter(&facts->shared);

    for (size_t i = 0; i < facts->n_reports; i++) {
        const uint64_t counter = ovnha_record_counter(&facts->report[i].record);

        highest = counter > highest ? counter : highest;
    }
    return highest;
}

/*
 * Who has reported.
 */

static const struct ovnha_report *find_report(const struct ovnha_candidacy_facts *facts,
                                              const char *node)
{
    for (size_t i = 0; i < facts->n_reports; i++) {
        if (strcmp(facts->report[i].node, node) == 0) {
            return &facts->report[i];
        }
    }
    return NULL;
}

/* One that remembers: not a new node, nor one with a new disk. */
static bool is_heard(const struct ovnha_candidacy_facts *facts, const char *node)
{
    const struct ovnha_report *report = find_report(facts, node);

    return report && ovnha_record_exists(&report->record);
}

/* Why it counts as not heard, though it has reported; or NULL. */
static const char *find_unreadable(const struct ovnha_candidacy_facts *facts,
                                   const char *node)
{
    const struct ovnha_report *report = find_report(facts, node);

    return report && report->unreadable[0] ? report->unreadable : NULL;
}

static void await(struct ovnha_candidacy_verdict *verdict, const char *node)
{
    for (size_t i = 0; i < verdict->n_awaited; i++) {
        if (strcmp(verdict->awaited[i], node) == 0) {
            return;
        }
    }
    if (verdict->n_awaited < OVNHA_NODES_MAX) {
        ovnha_text_copy(verdict->awaited[verdict->n_awaited++], OVNHA_NODE_SIZE, node);
    }
}

static void await_members(const struct ovnha_candidacy_facts *facts,
                          const struct ovnha_members *members,
                          struct ovnha_candidacy_verdict *verdict)
{
    for (size_t i = 0; i < members->n; i++) {
        if (!is_heard(facts, members->member[i].node)) {
            await(verdict, members->member[i].node);
        }
    }
}

/* Rule (2) of candidacy.h.  The node that made the newest revision is one of those that
 * the revision before it names, so all of these have to be heard; `awaited` are the others.
 */
static bool newest_is_heard(const struct ovnha_candidacy_facts *facts,
                            const struct ovnha_record *newest,
                            struct ovnha_candidacy_verdict *verdict)
{
    size_t heard = 0;

    await_members(facts, &newest->in_sync, verdict);
    await_members(facts, &newest->leaving, verdict);
    if (newest->attempt_node[0] && !is_heard(facts, newest->attempt_node)) {
        await(verdict, newest->attempt_node);
    }
    for (size_t i = 0; i < facts->n_configured; i++) {
        heard += is_heard(facts, facts->configured[i]);
    }
    return verdict->n_awaited == 0 || heard > facts->n_configured / 2 ||
           facts->lived_through;
}

static void name_awaited(const struct ovnha_candidacy_facts *facts,
                         struct ovnha_candidacy_verdict *verdict, const char *why)
{
    char nodes[sizeof verdict->reason] = "";

    for (size_t i = 0; i < verdict->n_awaited; i++) {
        const size_t used = strlen(nodes);
        const char *node = verdict->awaited[i], *file = find_unreadable(facts, node);

        snprintf(nodes + used, sizeof nodes - used, "%s %s%s%s%s", i ? "," : "", node,
                 file ? " (its replication state file " : "", file ? file : "",
                 file ? " is invalid)" : "");
    }
    conclude(verdict, OVNHA_MUST_WAIT, "is waiting for%s, %s", nodes, why);
}

/*
 * The own copy.
 */

/* A promotion that broke off leaves its marker in some databases or in all.  Nobody
 * can have seen its generation, or there would be a newer record; so nothing else was
 * written since, and the copy is its parent's.  The marker names the parent; should it
 * not, the record may name the attempt, unless another one took its place. */
static bool broke_off(const struct ovnha_candidacy_facts *facts,
                      const struct ovnha_copy_marks *marks,
                      const struct ovnha_record *newest)
{
    return strcmp(marks->parent, newest->generation.uuid) == 0 ||
           (strcmp(newest->attempt_node, facts->self) == 0 &&
            strcmp(marks->generation, newest->attempt.uuid) == 0);
}

static bool carries(const struct ovnha_candidacy_facts *facts,
                    const struct ovnha_record *newest)
{
    for (size_t i = 0; i < facts->n_dbs; i++) {
        const struct ovnha_copy_marks *marks = &facts->marks[i];

        if (strcmp(marks->generation, newest->generation.uuid) != 0 &&
            !broke_off(facts, marks, newest)) {
            return false;
        }
    }
    return true;
}

static bool holds_attachment(const struct ovnha_candidacy_facts *facts,
                             const struct ovnha_member *member)
{
    for (size_t i = 0; i < facts->n_dbs && member->attachment[0]; i++) {
        if (strcmp(facts->marks[i].attachment, member->attachment) != 0) {
            return false;
        }
    }
    return true;
}

static int rank(const struct ovnha_report *report, const struct ovnha_record *newest)
{
    return (report->unbroken ? 2 : 0) + (strcmp(newest->active, report->node) == 0);
}

/* Nothing is wrong with the copy.  If its host has lost power since it was confirmed,
 * whoever is in sync and has lost nothing is promoted in its place.  An unbroken one
 * outranks nobody that is unbroken, so somebody is always left. */
static void judge_rank(const struct ovnha_candidacy_facts *facts,
                       const struct ovnha_record *newest,
                       struct ovnha_candidacy_verdict *verdict)
{
    const struct ovnha_report *own = find_report(facts, facts->self);
    const int own_rank = own ? rank(own, newest) : 0;
    bool preferred = true;

    for (size_t i = 0; i < facts->n_reports; i++) {
        const struct ovnha_report *other = &facts->report[i];

        if (!ovnha_members_find(&newest->in_sync, other->node)) {
            continue;
        }
        if (other->unbroken && other->candidate && !(own && own->unbroken)) {
            conclude(verdict, OVNHA_MAY_NOT,
                     "may have lost writes in a host crash or power loss, so %s is "
                     "preferred",
                     other->node);
            return;
        }
        preferred = preferred && rank(other, newest) <= own_rank;
    }
    verdict->preferred = preferred;
    conclude(verdict, OVNHA_MAY, "is in sync with generation %.8s",
             newest->generation.uuid);
}

/* While somebody who is in sync is there, this one will be able to follow. */
static void judge_outsider(const struct ovnha_candidacy_facts *facts,
                           const struct ovnha_record *newest,
                           struct ovnha_candidacy_verdict *verdict)
{
    verdict->n_awaited = 0;
    await_members(facts, &newest->in_sync, verdict);
    if (verdict->n_awaited < newest->in_sync.n) {
        conclude(verdict, OVNHA_MAY_NOT, "is not in sync with generation %.8s",
                 newest->generation.uuid);
    } else {
        name_awaited(facts, verdict,
                     verdict->n_awaited == 1 ? "the only node that is in sync"
                                             : "the only nodes that are in sync");
    }
}

static void judge_copy(const struct ovnha_candidacy_facts *facts,
                       const struct ovnha_record *newest,
                       struct ovnha_candidacy_verdict *verdict)
{
    const struct ovnha_member *member = ovnha_members_find(&newest->in_sync, facts->self);

    if (!facts->marks_known) {
        conclude(verdict, OVNHA_MAY_NOT,
                 "its databases cannot be read: see the ovsdb-server logs on that node");
    } else if (!member) {
        judge_outsider(facts, newest, verdict);
    } else if (facts->replaced) {
        conclude(verdict, OVNHA_MAY_NOT,
                 "its database file was replaced: it must resync from an active node; if "
                 "there is none, see 'ovnha accept-loss'");
    } else if (member->attachment[0] &&
               strcmp(member->attachment, facts->withdrawn) == 0) {
        conclude(verdict, OVNHA_MAY_NOT,
                 "may lack writes that %s acknowledged: replication stopped or stalled "
                 "before the replication state was updated",
                 newest->active);
    } else if (!carries(facts, newest)) {
        conclude(verdict, OVNHA_MAY_NOT,
                 "its databases lack the marker of generation %.8s",
                 newest->generation.uuid);
    } else if (!holds_attachment(facts, member)) {
        conclude(verdict, OVNHA_MAY_NOT,
                 "its databases are older than when it was confirmed to be in sync");
    } else {
        judge_rank(facts, newest, verdict);
    }
}

/*
 * No history.
 */

/* A first promotion that broke off has left a marker without a parent, and a record of
 * the attempt; any other marker comes from a history that nobody remembers. */
static bool has_lost_marker(const struct ovnha_candidacy_facts *facts,
                            const struct ovnha_record *newest)
{
    for (size_t i = 0; i < facts->n_dbs; i++) {
        const struct ovnha_copy_marks *marks = &facts->marks[i];

        if (marks->generation[0] && (marks->parent[0] || !ovnha_record_exists(newest))) {
            return true;
        }
    }
    return false;
}

/* All have reported.  The replicas of an agent that kept no record hold the same, and any
 * of them will do.  Of copies that differ nobody knows which is newer, but for what the
 * agent that ran them before us noted. */
static void judge_contents(const struct ovnha_candidacy_facts *facts,
                           struct ovnha_candidacy_verdict *verdict)
{
    const struct ovnha_report *own = find_report(facts, facts->self);
    const struct ovnha_report *former = find_report(facts, facts->former_active);
    const struct ovnha_report *last = NULL; /* that holds data */
    const bool named = former && former->populated;
    bool differ = false;
    size_t n = 0;

    for (size_t i = 0; i < facts->n_reports; i++) {
        const struct ovnha_report *report = &facts->report[i];

        if (report->populated) {
            differ = differ || (last && (!report->content[0] ||
                                         strcmp(report->content, last->content) != 0));
            last = report;
            n++;
        }
    }
    if (last && !(own && own->populated)) {
        conclude(verdict, OVNHA_MAY_NOT, "has empty databases, but %s has data",
                 last->node);
    } else if (differ && !named) {
        conclude(verdict, OVNHA_MAY_NOT,
                 "cannot choose among %zu nodes with different data and no replication "
                 "state: run 'ovnha accept-loss' on the node to keep",
                 n);
    } else if (differ && former != own) {
        conclude(verdict, OVNHA_MAY_NOT,
                 "is one of %zu nodes with different data, and %s was the last active "
                 "node (OVN_REPL_INFO)",
                 n, former->node);
    } else {
        verdict->preferred = named && former == own;
        conclude(verdict, OVNHA_MAY, "%s",
                 n == 0 ? "is starting for the first time, and all nodes are empty"
                 : verdict->preferred
                     ? "has data and was the last active node (OVN_REPL_INFO)"
                     : "has data, and no node has different data");
    }
}

/* The first generation needs every configured node: the populated one may be the
 * last to come up. */
static void judge_first_start(const struct ovnha_candidacy_facts *facts,
                              const struct ovnha_record *newest,
                              struct ovnha_candidacy_verdict *verdict)
{
    verdict->first = true;
    for (size_t i = 0; i < facts->n_configured; i++) {
        const char *node = facts->configured[i];

        if (!find_report(facts, node) || find_unreadable(facts, node)) {
            await(verdict, node);
        }
    }
    if (!facts->marks_known) {
        conclude(verdict, OVNHA_MAY_NOT,
                 "its databases cannot be read: see the ovsdb-server logs on that node");
    } else if (has_lost_marker(facts, newest)) {
        conclude(verdict, OVNHA_MAY_NOT,
                 "has a generation marker, but the replication state is lost on all "
                 "nodes: see 'ovnha accept-loss'");
    } else if (verdict->n_awaited > 0) {
        name_awaited(facts, verdict, "because the first start requires all nodes");
    } else {
        judge_contents(facts, verdict);
    }
}

void ovnha_candidacy(const struct ovnha_candidacy_facts *facts,
                     struct ovnha_candidacy_verdict *verdict)
{
    struct ovnha_record newest;
    const bool whole = ovnha_candidacy_newest(facts, &newest);

    memset(verdict, 0, sizeof *verdict);
    if (facts->quorate != OVNHA_YES) {
        conclude(verdict, OVNHA_MUST_WAIT,
                 facts->quorate == OVNHA_NO
                     ? "is waiting for quorum"
                     : "is waiting for the quorum state, which is unknown");
    } else if (find_unreadable(facts, facts->self)) {
        conclude(
            verdict, OVNHA_MAY_NOT,
            "its replication state file %s is invalid: rebuild the node with 'ovnha "
            "reinit'; if no node is active, move the file away while the resource is "
            "stopped",
            find_unreadable(facts, facts->self));
    } else if (!whole) {
        conclude(
            verdict, OVNHA_MAY_NOT,
            "detected a split brain (the nodes' databases have conflicting histories): "
            "run 'ovnha accept-loss' on the node whose data you want to keep");
    } else if (!newest.generation.uuid[0]) {
        judge_first_start(facts, &newest, verdict);
    } else if (!newest_is_heard(facts, &newest, verdict)) {
        name_awaited(facts, verdict, "which may have newer data");
    } else {
        judge_copy(facts, &newest, verdict);
    }
}
