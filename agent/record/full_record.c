/* SPDX-License-Identifier: Apache-2.0 */
/* The record with its members, its steps and its text. */
#include "full_record.h"

#include <stdlib.h>
#include <string.h>

#include <ovnha/text.h>

#define FORMAT_WITH_MEMBERS 2

/*
 * The members.
 */

const struct ovnha_voter *ovnha_voters_find(const struct ovnha_voters *voters,
                                            const char *node)
{
    for (size_t i = 0; i < voters->n; i++) {
        if (strcmp(voters->voter[i].node, node) == 0) {
            return &voters->voter[i];
        }
    }
    return NULL;
}

const struct ovnha_voter *ovnha_voters_find_id(const struct ovnha_voters *voters,
                                               const char *id)
{
    for (size_t i = 0; i < voters->n && id[0]; i++) {
        if (strcmp(voters->voter[i].id, id) == 0) {
            return &voters->voter[i];
        }
    }
    return NULL;
}

void ovnha_voters_remove(struct ovnha_voters *voters, const char *node)
{
    for (size_t i = 0; i < voters->n; i++) {
        if (strcmp(voters->voter[i].node, node) == 0) {
            voters->voter[i] = voters->voter[--voters->n];
            return;
        }
    }
}

void ovnha_voters_put(struct ovnha_voters *voters, const char *node, const char *id)
{
    ovnha_voters_remove(voters, node);
    if (voters->n < OVNHA_NODES_MAX) {
        struct ovnha_voter *voter = &voters->voter[voters->n++];

        ovnha_text_copy(voter->node, sizeof voter->node, node);
        ovnha_text_copy(voter->id, sizeof voter->id, id);
    }
}

bool ovnha_voter_is(const struct ovnha_voter *voter, const char *node, const char *id)
{
    return voter->id[0] ? strcmp(voter->id, id) == 0 : strcmp(voter->node, node) == 0;
}

bool ovnha_voters_have(const struct ovnha_voters *voters, const char *node,
                       const char *id)
{
    for (size_t i = 0; i < voters->n; i++) {
        if (ovnha_voter_is(&voters->voter[i], node, id)) {
            return true;
        }
    }
    return false;
}

bool ovnha_voters_same(const struct ovnha_voters *a, const struct ovnha_voters *b)
{
    for (size_t i = 0; i < b->n; i++) {
        if (!ovnha_voters_have(a, b->voter[i].node, b->voter[i].id)) {
            return false;
        }
    }
    return a->n == b->n;
}

/*
 * Which record is newer.
 */

static bool same_voters(const struct ovnha_full_record *a,
                        const struct ovnha_full_record *b)
{
    return ovnha_voters_same(&a->voters, &b->voters) &&
           ovnha_voters_same(&a->before, &b->before);
}

bool ovnha_full_record_same(const struct ovnha_full_record *a,
                            const struct ovnha_full_record *b)
{
    return ovnha_record_same(&a->record, &b->record) && same_voters(a, b);
}

int ovnha_full_record_compare(const struct ovnha_full_record *a,
                              const struct ovnha_full_record *b)
{
    const struct ovnha_generation *one = &a->record.generation;
    const struct ovnha_generation *other = &b->record.generation;
    const bool share_a_place = strcmp(one->uuid, other->uuid) == 0 &&
                               one->counter == other->counter &&
                               a->record.revision == b->record.revision;

    return share_a_place && !same_voters(a, b)
               ? 0
               : ovnha_record_compare(&a->record, &b->record);
}

/* One of the two was made by the active, and may have changed the members; the other one
 * by a node that began a promotion and had not heard of that.  What the change needs is
 * what both need.  A record that names members says more than one that does not. */
bool ovnha_full_record_merge(struct ovnha_full_record *full,
                             const struct ovnha_full_record *other)
{
    const bool keeps_own = same_voters(full, other) || other->voters.n == 0;

    if ((!keeps_own && full->voters.n > 0 &&
         (full->before.n > 0) == (other->before.n > 0)) ||
        !ovnha_record_merge(&full->record, &other->record)) {
        return false;
    }
    if (!keeps_own && full->before.n == 0) {
        full->voters = other->voters;
        full->before = other->before;
    }
    return true;
}

bool ovnha_full_record_supersedes(const struct ovnha_full_record *told,
                                  const struct ovnha_full_record *own, bool served)
{
    return !(ovnha_record_exists(&own->record) &&
             ovnha_full_record_compare(told, own) == 0) &&
           ovnha_record_supersedes(&told->record, &own->record, served);
}

/*
 * Steps.
 */

void ovnha_full_record_dismiss(struct ovnha_full_record *full, const char *node)
{
    const uint64_t revision = full->record.revision;

    full->before = full->voters;
    ovnha_voters_remove(&full->voters, node);
    ovnha_record_leave(&full->record, node);
    full->record.revision = revision + 1;
}

void ovnha_full_record_settle(struct ovnha_full_record *full)
{
    const uint64_t revision = full->record.revision;

    ovnha_record_settle(&full->record);
    full->before.n = 0;
    full->record.revision = revision + 1;
}

bool ovnha_record_has_only(const struct ovnha_record *record, const char *node)
{
    return record->leaving.n == 0 && record->in_sync.n == 1 &&
           strcmp(record->in_sync.member[0].node, node) == 0;
}

/* Whether `named` gives this name to another member. */
static bool is_given_away(const struct ovnha_full_record *old,
                          const struct ovnha_voters *named, const char *node)
{
    const struct ovnha_voter *voter = ovnha_voters_find(named, node);

    return voter && (ovnha_voters_find_id(&old->voters, voter->id) ||
                     ovnha_voters_find_id(&old->before, voter->id));
}

/* What `named` calls the member that `old` calls `node`; or that.  One whose host has
 * another member's disk now is called by its id: no node of the cluster has that name, so
 * it will be dismissed. */
static void rename_node(const struct ovnha_full_record *old,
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
    } else if (is_given_away(old, named, node)) {
        ovnha_text_copy(node, OVNHA_NODE_SIZE, voter->id);
    }
}

/* All by the old names, since two hosts may have exchanged theirs. */
void ovnha_full_record_rename(struct ovnha_full_record *full,
                              const struct ovnha_voters *named)
{
    const struct ovnha_full_record old = *full;
    struct ovnha_members *members[] = {&full->record.in_sync, &full->record.leaving};
    struct ovnha_voters *voters[] = {&full->voters, &full->before};

    for (size_t k = 0; k < 2; k++) {
        for (size_t i = 0; i < members[k]->n; i++) {
            rename_node(&old, named, members[k]->member[i].node);
        }
        for (size_t i = 0; i < voters[k]->n; i++) {
            rename_node(&old, named, voters[k]->voter[i].node);
        }
    }
    rename_node(&old, named, full->record.active);
    rename_node(&old, named, full->record.attempt_node);
}

/*
 * Text.
 */

/* {NODE: ID, ...} */
static json_t *voters_to_json(const struct ovnha_voters *voters)
{
    json_t *json = json_object();

    for (size_t i = 0; i < voters->n; i++) {
        json_object_set_new(json, voters->voter[i].node,
                            json_string(voters->voter[i].id));
    }
    return json;
}

static bool voters_from_json(json_t *json, struct ovnha_voters *voters)
{
    const char *node;
    json_t *id;

    if (!json_is_object(json) || json_object_size(json) > OVNHA_NODES_MAX) {
        return false;
    }
    json_object_foreach(json, node, id)
    {
        struct ovnha_voter *voter = &voters->voter[voters->n++];

        if (!json_is_string(id) ||
            !ovnha_text_copy(voter->node, sizeof voter->node, node) ||
            !ovnha_text_copy(voter->id, sizeof voter->id, json_string_value(id))) {
            return false;
        }
    }
    return true;
}

char *ovnha_full_record_format(const struct ovnha_full_record *full)
{
    char *text = ovnha_record_format(&full->record);
    json_t *json;

    if (full->voters.n == 0 || !text) {
        return text;
    }
    json = json_loads(text, 0, NULL);
    free(text);
    json_object_set_new(json, "format", json_integer(FORMAT_WITH_MEMBERS));
    json_object_set_new(json, "members", voters_to_json(&full->voters));
    json_object_set_new(json, "members-before", voters_to_json(&full->before));
    text = json_dumps(json, JSON_COMPACT | JSON_SORT_KEYS);
    json_decref(json);
    return text;
}

enum ovnha_result ovnha_full_record_parse(const char *text,
                                          struct ovnha_full_record *full,
                                          struct ovnha_err *err)
{
    enum ovnha_result result;
    json_t *json;

    memset(full, 0, sizeof *full);
    result = ovnha_record_parse(text, &full->record, err);
    json = result == OVNHA_OK ? json_loads(text, 0, NULL) : NULL;
    if (json_integer_value(json_object_get(json, "format")) == FORMAT_WITH_MEMBERS &&
        (!voters_from_json(json_object_get(json, "members"), &full->voters) ||
         !voters_from_json(json_object_get(json, "members-before"), &full->before) ||
         full->voters.n == 0)) {
        result =
            ovnha_fail(err, OVNHA_ERR_PROTOCOL,
                       "the replication state has no valid list of voters: %.200s", text);
    }
    json_decref(json);
    if (result != OVNHA_OK) {
        memset(full, 0, sizeof *full);
    }
    return result;
}
