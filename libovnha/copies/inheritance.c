/* SPDX-License-Identifier: Apache-2.0 */
/* The list of inherited generations: its text and its changes. */
#include "inheritance.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <ovnha/marks.h>
#include <ovnha/text.h>

#define HASH_DIGITS 16
#define HEX         "0123456789abcdef"
#define CONFIRMED   ":confirmed"

/* Later entries keep only the beginning of their ID, and two hashes unless those are
 * ambiguous. */
#define FULL_ENTRIES 5
#define SHORT_ID     8
#define SHORT_STATES 2

static const char *const ends[] = {[OVNHA_END_HASHED] = "",
                                   [OVNHA_END_OPEN] = "open",
                                   [OVNHA_END_ALL] = "all",
                                   [OVNHA_END_PENDING] = "pending"};

static bool skip(const char **at, const char *word)
{
    const bool matches = strncmp(*at, word, strlen(word)) == 0;

    *at += matches ? strlen(word) : 0;
    return matches;
}

static void parse_id(const char **at, char id[OVNHA_UUID_SIZE])
{
    const size_t length = strcspn(*at, ":@ ");

    snprintf(id, OVNHA_UUID_SIZE, "%.*s", (int)length, *at);
    *at += length;
}

static bool parse_entry(const char *at, struct ovnha_inherited *entry)
{
    struct ovnha_states *states = &entry->states;

    memset(entry, 0, sizeof *entry);
    parse_id(&at, entry->generation);
    if (!entry->generation[0] || !skip(&at, ":")) {
        return false;
    }
    entry->end = OVNHA_END_PENDING;
    while (entry->end != OVNHA_END_HASHED && !skip(&at, ends[entry->end])) {
        entry->end--;
    }
    if (skip(&at, "=")) {
        parse_id(&at, entry->end == OVNHA_END_OPEN ? entry->author : entry->heir);
    }
    while (states->n < OVNHA_STATES_MAX && strspn(at, HEX) == HASH_DIGITS) {
        states->hash[states->n++] = strtoull(at, NULL, 16);
        at += HASH_DIGITS;
        skip(&at, ",");
    }
    if (skip(&at, "+")) {
        states->older = at;
        states->n_older = strspn(at, HEX) / OVNHA_OLDER_DIGITS;
        at += strspn(at, HEX);
    }
    entry->position = skip(&at, "@") ? strtoull(at, NULL, 10) : 0;
    at += strspn(at, "0123456789");
    entry->is_confirmed = skip(&at, CONFIRMED);
    return true;
}

void ovnha_inheritance_parse(const char *value, struct ovnha_inheritance *list)
{
    list->n = 0;
    for (const char *at = value ? value : ""; *at && list->n < OVNHA_GENERATIONS_MAX;
         at += strspn(at, " ")) {
        list->n += parse_entry(at, &list->entry[list->n]);
        at += strcspn(at, " ");
    }
}

/* Beyond the first `n`, keeps those that make one of the last two contents a return.
 * Without them, a return would look like a certain loss. */
static void print_older(const struct ovnha_states *states, size_t n, FILE *out)
{
    const size_t last = ovnha_states_find(states, 1, states->hash[0]);
    const size_t previous = ovnha_states_find(states, 2, states->hash[1]);
    const char *separator = "+";

    for (size_t i = 0; i < states->n_older; i++) {
        if (i < n || states->n + i == last || states->n + i == previous) {
            fprintf(out, "%s%.*s", separator, OVNHA_OLDER_DIGITS,
                    states->older + i * OVNHA_OLDER_DIGITS);
            separator = "";
        }
    }
}

static void print_entry(const struct ovnha_inherited *entry, bool is_full, size_t *room,
                        FILE *out)
{
    const struct ovnha_states *states = &entry->states;
    const size_t n_older = states->n_older < *room ? states->n_older : *room;
    const bool keeps_hashes = is_full || ovnha_states_is_return(states, 0);

    fprintf(out, "%.*s:%s", is_full ? OVNHA_UUID_SIZE : SHORT_ID, entry->generation,
            ends[entry->end]);
    if (entry->end == OVNHA_END_ALL) {
        return;
    }
    if (entry->end != OVNHA_END_HASHED) {
        fprintf(out, "=%s", entry->end == OVNHA_END_OPEN ? entry->author : entry->heir);
    }
    for (size_t i = 0; i < states->n && (keeps_hashes || i < SHORT_STATES); i++) {
        fprintf(out, "%s%0*" PRIx64, i ? "," : "", HASH_DIGITS, states->hash[i]);
    }
    if (keeps_hashes) {
        print_older(states, is_full ? n_older : 0, out);
        *room -= n_older;
    }
    if (entry->position > 0) {
        fprintf(out, "@%" PRIu64, entry->position);
    }
    if (entry->is_confirmed) {
        fputs(CONFIRMED, out);
    }
}

char *ovnha_inheritance_format(const struct ovnha_inheritance *list)
{
    char *text = NULL;
    size_t size, n_incomplete = 0, room = OVNHA_OLDER_MAX;
    FILE *out = open_memstream(&text, &size);

    if (!out) {
        return NULL;
    }
    for (size_t i = 0; i < list->n; i++) {
        const struct ovnha_inherited *entry = &list->entry[i];

        fputs(i ? " " : "", out);
        print_entry(entry, entry->end != OVNHA_END_ALL && n_incomplete++ < FULL_ENTRIES,
                    &room, out);
    }
    if (fclose(out) != 0) {
        free(text);
        return NULL;
    }
    return text;
}

struct ovnha_inherited *ovnha_inheritance_find(struct ovnha_inheritance *list,
                                               const char *generation)
{
    for (size_t i = 0; i < list->n; i++) {
        const char *id = list->entry[i].generation;
        const size_t length = strlen(id) == SHORT_ID ? SHORT_ID : OVNHA_UUID_SIZE;

        if (strncmp(id, generation, length) == 0) {
            return &list->entry[i];
        }
    }
    return NULL;
}

static struct ovnha_inherited *find_or_open(struct ovnha_inheritance *list,
                                            const char *generation)
{
    struct ovnha_inherited *entry = ovnha_inheritance_find(list, generation);

    if (!entry) {
        entry = list->entry;
        list->n += list->n < OVNHA_GENERATIONS_MAX;
        memmove(entry + 1, entry, (list->n - 1) * sizeof *entry);
        *entry = (struct ovnha_inherited){.end = OVNHA_END_OPEN};
        ovnha_text_copy(entry->generation, sizeof entry->generation, generation);
    }
    return entry;
}

/* The open entry is not the parent's after "ovnha accept-loss", or after the promotion of
 * a replica that had not yet loaded the parent. */
void ovnha_inheritance_advance(struct ovnha_inheritance *list,
                               const struct ovnha_inheritance_facts *facts)
{
    if (facts->parent[0]) {
        struct ovnha_inherited *parent = find_or_open(list, facts->parent);

        if (parent->end == OVNHA_END_PENDING && !parent->heir[0]) {
            parent->end = OVNHA_END_OPEN; /* left by a version up to 1.0.0 */
        }
    }
    struct ovnha_inherited *current = find_or_open(list, facts->generation);

    ovnha_text_copy(current->author, sizeof current->author, facts->author);
    if (facts->position > current->position) {
        current->position = facts->position;
        current->is_confirmed = facts->is_confirmed;
    }
    for (struct ovnha_inherited *e = list->entry; e < list->entry + list->n; e++) {
        if (e != current && e->end == OVNHA_END_OPEN) {
            e->end = ovnha_marks_complete_has(facts->complete, e->generation)
                         ? OVNHA_END_ALL
                         : OVNHA_END_PENDING;
            ovnha_text_copy(e->heir, sizeof e->heir, facts->generation);
            e->is_confirmed &=
                facts->has_all_confirmed && strcmp(e->generation, facts->parent) == 0;
        }
    }
}

size_t ovnha_states_find(const struct ovnha_states *states, size_t from, uint64_t hash)
{
    char digits[OVNHA_OLDER_DIGITS + 1];

    snprintf(digits, sizeof digits, "%08" PRIx32, (uint32_t)hash);
    for (size_t i = from; i < states->n + states->n_older; i++) {
        if (i < states->n ? states->hash[i] == hash
                          : memcmp(states->older + (i - states->n) * OVNHA_OLDER_DIGITS,
                                   digits, OVNHA_OLDER_DIGITS) == 0) {
            return i;
        }
    }
    return 0;
}

bool ovnha_states_is_return(const struct ovnha_states *states, size_t i)
{
    return i < states->n && ovnha_states_find(states, i + 1, states->hash[i]) > 0;
}
