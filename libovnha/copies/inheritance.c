/* SPDX-License-Identifier: Apache-2.0 */
/* The list of inherited generations: its text, its changes, and a replica's position in
 * it. */
#include "inheritance.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <ovnha/marks.h>
#include <ovnha/text.h>

#define HASH_DIGITS 16

/* Later entries keep only the beginning of their ID, and two hashes. */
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
        parse_id(&at, entry->heir);
    }
    while (states->n < OVNHA_STATES_MAX &&
           strspn(at, "0123456789abcdef") == HASH_DIGITS) {
        states->hash[states->n++] = strtoull(at, NULL, 16);
        at += HASH_DIGITS;
        skip(&at, ",");
    }
    entry->position = skip(&at, "@") ? strtoull(at, NULL, 10) : 0;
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

static void print_entry(const struct ovnha_inherited *entry, bool is_full, FILE *out)
{
    fprintf(out, "%.*s:%s", is_full ? OVNHA_UUID_SIZE : SHORT_ID, entry->generation,
            ends[entry->end]);
    if (entry->end == OVNHA_END_ALL) {
        return;
    }
    if (entry->end == OVNHA_END_PENDING) {
        fprintf(out, "=%s", entry->heir);
    }
    for (size_t i = 0; i < entry->states.n && (is_full || i < SHORT_STATES); i++) {
        fprintf(out, "%s%0*" PRIx64, i ? "," : "", HASH_DIGITS, entry->states.hash[i]);
    }
    if (entry->position > 0) {
        fprintf(out, "@%" PRIu64, entry->position);
    }
}

char *ovnha_inheritance_format(const struct ovnha_inheritance *list)
{
    char *text = NULL;
    size_t size, n_incomplete = 0;
    FILE *out = open_memstream(&text, &size);

    if (!out) {
        return NULL;
    }
    for (size_t i = 0; i < list->n; i++) {
        const struct ovnha_inherited *entry = &list->entry[i];

        fputs(i ? " " : "", out);
        print_entry(entry, entry->end != OVNHA_END_ALL && n_incomplete++ < FULL_ENTRIES,
                    out);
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

    if (facts->position > current->position) {
        current->position = facts->position;
    }
    for (struct ovnha_inherited *e = list->entry; e < list->entry + list->n; e++) {
        if (e != current && e->end == OVNHA_END_OPEN) {
            e->end = ovnha_marks_complete_has(facts->complete, e->generation)
                         ? OVNHA_END_ALL
                         : OVNHA_END_PENDING;
            ovnha_text_copy(e->heir, sizeof e->heir, facts->generation);
        }
    }
}

/* The replica's last step must be one that the promoted node took before its own last
 * one.  If the replica ever had the inherited content, the steps must agree back to
 * before that time, and none of them may be the promoted node's last step. */
bool ovnha_inheritance_is_behind(const struct ovnha_states *own,
                                 const struct ovnha_states *inherited)
{
    size_t needed = 2;

    for (size_t i = own->n; inherited->n > 1 && i-- > 0;) {
        if (own->hash[i] == inherited->hash[0]) {
            if (i + 1 < own->n && own->hash[i + 1] == inherited->hash[1]) {
                return false;
            }
            needed = i + 2;
        }
    }
    for (size_t j = 1; needed <= own->n && j + needed <= inherited->n; j++) {
        if (memcmp(own->hash, &inherited->hash[j], needed * sizeof own->hash[0]) == 0) {
            return true;
        }
    }
    return false;
}
