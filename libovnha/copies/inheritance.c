/* SPDX-License-Identifier: Apache-2.0 */
/* The list of inherited states: its text, and a replica's position in it. */
#include "inheritance.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define GENERATIONS_MAX 4
#define PENDING         "pending"
#define HASH_DIGITS     16

static const char *next_entry(const char *entry)
{
    entry += strcspn(entry, " ");
    return entry + strspn(entry, " ");
}

static bool is_entry_of(const char *entry, const char *generation)
{
    const size_t length = strlen(generation);

    return length > 0 && strncmp(entry, generation, length) == 0 && entry[length] == ':';
}

struct ovnha_states ovnha_inheritance_parse(const char *value, const char *generation)
{
    struct ovnha_states states = {.n = 0};
    const char *at = value ? value : "";

    while (*at && !is_entry_of(at, generation)) {
        at = next_entry(at);
    }
    if (!*at) {
        return states;
    }
    at += strlen(generation);
    states.is_pending = strncmp(at + 1, PENDING, strlen(PENDING)) == 0;
    while (states.n < OVNHA_STATES_MAX && (*at == ':' || *at == ',') &&
           strspn(at + 1, "0123456789abcdef") == HASH_DIGITS) {
        states.hash[states.n++] = strtoull(at + 1, NULL, 16);
        at += 1 + HASH_DIGITS;
    }
    return states;
}

char *ovnha_inheritance_add(const char *value, const char *generation,
                            const struct ovnha_states *states)
{
    char *text = NULL;
    size_t size, n = 1;
    FILE *out = open_memstream(&text, &size);

    if (!out) {
        return NULL;
    }
    fprintf(out, "%s:%s", generation, states->is_pending ? PENDING : "");
    for (size_t i = 0; i < states->n; i++) {
        fprintf(out, "%s%0*" PRIx64, i ? "," : "", HASH_DIGITS, states->hash[i]);
    }
    for (const char *at = value ? value : ""; *at && n < GENERATIONS_MAX;
         at = next_entry(at)) {
        if (!is_entry_of(at, generation)) {
            fprintf(out, " %.*s", (int)strcspn(at, " "), at);
            n++;
        }
    }
    if (fclose(out) != 0) {
        free(text);
        return NULL;
    }
    return text;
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
