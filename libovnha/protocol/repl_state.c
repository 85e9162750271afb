/* SPDX-License-Identifier: Apache-2.0 */
/* The replication state: how records are ordered, and how they change. */
#include "repl_state.h"

#include <string.h>

#include <ovnha/text.h>

#include "announcement.h"

/*
 * Sets of members.
 */

const struct ovnha_member *ovnha_members_find(const struct ovnha_members *members,
                                              const char *node)
{
    for (size_t i = 0; i < members->n; i++) {
        if (strcmp(members->member[i].node, node) == 0) {
            return &members->member[i];
        }
    }
    return NULL;
}

static bool same_members(const struct ovnha_members *a, const struct ovnha_members *b)
{
    for (size_t i = 0; i < a->n; i++) {
        const struct ovnha_member *other = ovnha_members_find(b, a->member[i].node);

        if (!other || strcmp(other->attachment, a->member[i].attachment) != 0) {
            return false;
        }
    }
    return a->n == b->n;
}

static void remove_member(struct ovnha_members *members, const char *node)
{
    for (size_t i = 0; i < members->n; i++) {
        if (strcmp(members->member[i].node, node) == 0) {
            members->member[i] = members->member[--members->n];
            return;
        }
    }
}

static void put_member(struct ovnha_members *members, const char *node,
                       const char *attachment)
{
    remove_member(members, node);
    if (members->n < OVNHA_NODES_MAX) {
        struct ovnha_member *member = &members->member[members->n++];

        ovnha_text_copy(member->node, sizeof member->node, node);
        ovnha_text_copy(member->attachment, sizeof member->attachment, attachment);
    }
}

/*
 * Queries.
 */

bool ovnha_repl_exists(const struct ovnha_repl_state *record)
{
    return record->generation.uuid[0] || record->attempt.uuid[0];
}

static const struct ovnha_generation *last_attempt(const struct ovnha_repl_state *record)
{
    return record->attempt_node[0] ? &record->attempt : &record->generation;
}

uint64_t ovnha_repl_counter(const struct ovnha_repl_state *record)
{
    return last_attempt(record)->counter;
}

const char *ovnha_repl_entry(const struct ovnha_repl_state *record, const char *node)
{
    const struct ovnha_member *member = ovnha_members_find(&record->in_sync, node);

    return member ? member->attachment : nullptr;
}

bool ovnha_repl_lists_attachment(const struct ovnha_repl_state *record, const char *node,
                                 const char *attachment)
{
    const char *entry = ovnha_repl_entry(record, node);

    return entry && strcmp(entry, attachment) == 0;
}

bool ovnha_repl_has_only(const struct ovnha_repl_state *record, const char *node)
{
    return record->leaving.n == 0 && record->in_sync.n == 1 &&
           strcmp(record->in_sync.member[0].node, node) == 0;
}

/*
 * Ordering.
 */

static bool same_generation(const struct ovnha_generation *a,
                            const struct ovnha_generation *b)
{
    return a->counter == b->counter && strcmp(a->uuid, b->uuid) == 0;
}

static bool same_voters(const struct ovnha_repl_state *a,
                        const struct ovnha_repl_state *b)
{
    return ovnha_voters_same(&a->voters, &b->voters) &&
           ovnha_voters_same(&a->before, &b->before);
}

static bool same_sets(const struct ovnha_repl_state *a, const struct ovnha_repl_state *b)
{
    return same_members(&a->in_sync, &b->in_sync) &&
           same_members(&a->leaving, &b->leaving) && same_voters(a, b);
}

bool ovnha_repl_same(const struct ovnha_repl_state *a, const struct ovnha_repl_state *b)
{
    return same_generation(&a->generation, &b->generation) &&
           a->revision == b->revision && strcmp(a->active, b->active) == 0 &&
           same_sets(a, b) && same_generation(&a->attempt, &b->attempt) &&
           strcmp(a->attempt_node, b->attempt_node) == 0;
}

static int compare_counters(uint64_t a, uint64_t b)
{
    return (a > b) - (a < b);
}

static int compare_attempts(const struct ovnha_repl_state *a,
                            const struct ovnha_repl_state *b)
{
    const int counters = compare_counters(a->attempt.counter, b->attempt.counter);

    return counters ? counters : strcmp(a->attempt.uuid, b->attempt.uuid);
}

int ovnha_repl_compare(const struct ovnha_repl_state *a, const struct ovnha_repl_state *b)
{
    if (a->generation.counter != b->generation.counter) {
        return compare_counters(a->generation.counter, b->generation.counter);
    }
    if (strcmp(a->generation.uuid, b->generation.uuid) != 0) {
        return 0;
    }
    if (a->revision != b->revision) {
        return compare_counters(a->revision, b->revision);
    }
    return same_sets(a, b) ? compare_attempts(a, b) : 0;
}

bool ovnha_repl_supersedes(const struct ovnha_repl_state *offered,
                           const struct ovnha_repl_state *own, bool served)
{
    const struct ovnha_generation *last_offered = last_attempt(offered);
    const struct ovnha_generation *last_own = last_attempt(own);
    /* Two nodes made attempts with the same counter, and the offered one was committed,
     * because its generation is served.  The other one can never be committed. */
    const bool has_won = served && !offered->attempt_node[0] && own->attempt_node[0] &&
                         offered->generation.counter == own->attempt.counter;
    const enum ovnha_relation relation = ovnha_history_relate(offered, own);

    if (relation != OVNHA_RELATION_SAME) {
        return relation == OVNHA_RELATION_SUPERSEDES;
    }
    if (!ovnha_repl_exists(own)) {
        return ovnha_repl_exists(offered) && (served || !offered->generation.uuid[0]);
    }
    return ovnha_repl_compare(offered, own) > 0 &&
           (last_offered->counter > last_own->counter ||
            same_generation(last_offered, last_own) || has_won);
}

/* The higher attachment is kept so that the result does not depend on the order. */
static void add_leaving(struct ovnha_members *leaving,
                        const struct ovnha_members *members)
{
    for (size_t i = 0; i < members->n; i++) {
        const struct ovnha_member *one = &members->member[i];
        const struct ovnha_member *named = ovnha_members_find(leaving, one->node);

        if (!named || strcmp(named->attachment, one->attachment) < 0) {
            put_member(leaving, one->node, one->attachment);
        }
    }
}

static void keep_common(struct ovnha_members *members, const struct ovnha_members *others)
{
    size_t n = 0;

    for (size_t i = 0; i < members->n; i++) {
        const struct ovnha_member *one = &members->member[i];
        const struct ovnha_member *other = ovnha_members_find(others, one->node);

        if (other && strcmp(other->attachment, one->attachment) == 0) {
            members->member[n++] = *one;
        }
    }
    members->n = n;
}

/* A conflict arises when the active node and a node that starts a promotion each create a
 * revision from the same record.  A node that is in sync in both has been so throughout,
 * and has every write that was acknowledged under either.
 *
 * Only the active node changes the voters.  Its change wins, because a pending change
 * requires a majority of both sets.  Any voters win over none (format 1). */
bool ovnha_repl_merge(struct ovnha_repl_state *record,
                      const struct ovnha_repl_state *other)
{
    const bool voters_differ = other->voters.n > 0 && !same_voters(record, other);

    if (voters_differ && record->voters.n > 0 &&
        (record->before.n > 0) == (other->before.n > 0)) {
        return false;
    }
    if (!same_generation(&record->generation, &other->generation) ||
        record->revision != other->revision ||
        strcmp(record->active, other->active) != 0) {
        return false;
    }
    add_leaving(&record->leaving, &record->in_sync);
    add_leaving(&record->leaving, &other->in_sync);
    add_leaving(&record->leaving, &other->leaving);
    keep_common(&record->in_sync, &other->in_sync);
    for (size_t i = 0; i < record->in_sync.n; i++) {
        remove_member(&record->leaving, record->in_sync.member[i].node);
    }
    if (compare_attempts(record, other) < 0) {
        record->attempt = other->attempt;
        ovnha_text_copy(record->attempt_node, OVNHA_NODE_SIZE, other->attempt_node);
    }
    if (voters_differ && record->before.n == 0) {
        record->voters = other->voters;
        record->before = other->before;
    }
    return true;
}

/*
 * Transitions.
 */

void ovnha_repl_attempt(struct ovnha_repl_state *record, const char *node,
                        const char *uuid)
{
    record->attempt.counter = ovnha_repl_counter(record) + 1;
    record->revision++;
    ovnha_text_copy(record->attempt.uuid, sizeof record->attempt.uuid, uuid);
    ovnha_text_copy(record->attempt_node, sizeof record->attempt_node, node);
}

void ovnha_repl_attempt_above(struct ovnha_repl_state *record, uint64_t counter)
{
    if (record->attempt.counter <= counter) {
        record->attempt.counter = counter + 1;
    }
}

/* The other nodes of the previous generation become leaving, because each may hold a
 * record in which it is in sync. */
void ovnha_repl_open(struct ovnha_repl_state *record)
{
    for (size_t i = 0; i < record->in_sync.n; i++) {
        put_member(&record->leaving, record->in_sync.member[i].node,
                   record->in_sync.member[i].attachment);
    }
    remove_member(&record->leaving, record->attempt_node);
    ovnha_history_continue(record);
    record->generation = record->attempt;
    record->revision = 0;
    ovnha_text_copy(record->active, sizeof record->active, record->attempt_node);
    record->in_sync.n = 0;
    put_member(&record->in_sync, record->active, "");
    memset(&record->attempt, 0, sizeof record->attempt);
    record->attempt_node[0] = '\0';
}

void ovnha_repl_join(struct ovnha_repl_state *record, const char *node,
                     const char *attachment)
{
    record->revision++;
    put_member(&record->in_sync, node, attachment);
    remove_member(&record->leaving, node);
}

void ovnha_repl_leave(struct ovnha_repl_state *record, const char *node)
{
    const struct ovnha_member *member = ovnha_members_find(&record->in_sync, node);

    if (member) {
        record->revision += ovnha_may_announce(record) ? OVNHA_REMOVAL_STRIDE : 1;
        put_member(&record->leaving, node, member->attachment);
        remove_member(&record->in_sync, node);
    }
}

void ovnha_repl_dismiss(struct ovnha_repl_state *record, const char *node)
{
    const uint64_t revision = record->revision;

    record->before = record->voters;
    ovnha_voters_remove(&record->voters, node);
    ovnha_repl_leave(record, node);
    record->revision = revision + 1;
}

void ovnha_repl_settle(struct ovnha_repl_state *record)
{
    record->revision++;
    record->leaving.n = 0;
    record->before.n = 0;
}

/*
 * Renamed hosts.
 */

/* Whether `named` gives this name to another voter. */
static bool is_name_taken(const struct ovnha_repl_state *old,
                          const struct ovnha_voters *named, const char *node)
{
    const struct ovnha_voter *voter = ovnha_voters_find(named, node);

    return voter && (ovnha_voters_find_id(&old->voters, voter->id) ||
                     ovnha_voters_find_id(&old->before, voter->id));
}

/* A voter whose name now belongs to another voter's disk is named by its ID.  No cluster
 * node has that name, so the voter will be dismissed. */
static void rename_node(const struct ovnha_repl_state *old,
                        const struct ovnha_voters *named, char node[OVNHA_NODE_SIZE])
{
    const struct ovnha_voter *voter = ovnha_voters_find(&old->voters, node);

    voter = voter ? voter : ovnha_voters_find(&old->before, node);
    if (!voter || !voter->id[0]) {
        return;
    }
    const struct ovnha_voter *renamed = ovnha_voters_find_id(named, voter->id);

    if (renamed) {
        ovnha_text_copy(node, OVNHA_NODE_SIZE, renamed->node);
    } else if (is_name_taken(old, named, node)) {
        ovnha_text_copy(node, OVNHA_NODE_SIZE, voter->id);
    }
}

/* Names are looked up in the old record, because two hosts may have swapped theirs. */
void ovnha_repl_rename(struct ovnha_repl_state *record, const struct ovnha_voters *named)
{
    const struct ovnha_repl_state old = *record;
    struct ovnha_members *members[] = {&record->in_sync, &record->leaving};
    struct ovnha_voters *voters[] = {&record->voters, &record->before};

    for (size_t k = 0; k < 2; k++) {
        for (size_t i = 0; i < members[k]->n; i++) {
            rename_node(&old, named, members[k]->member[i].node);
        }
        for (size_t i = 0; i < voters[k]->n; i++) {
            rename_node(&old, named, voters[k]->voter[i].node);
        }
    }
    rename_node(&old, named, record->active);
    rename_node(&old, named, record->attempt_node);
}
