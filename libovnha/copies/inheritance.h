/* SPDX-License-Identifier: Apache-2.0 */
#ifndef LIBOVNHA_INHERITANCE_H
#define LIBOVNHA_INHERITANCE_H

#include <stddef.h>
#include <stdint.h>

#include <jansson.h>
#include <ovnha/database.h>
#include <ovnha/deadline.h>
#include <ovnha/err.h>
#include <ovnha/record.h>

/* Internal: how much of each generation a database has inherited.
 *
 * The active server's rows cannot show whether a row never arrived, or was deleted later.
 * The active node therefore keeps a list in the root row, latest generation first:
 *
 *   ovnha-RESOURCE-inherited = GENERATION:END[@POSITION][:confirmed] ...
 *
 * END is "open=AUTHOR", "all", "pending=HEIR", or "HASH,...[+OLDER]" with up to 16
 * hashes. A key from 1.0.0 or earlier has only "pending" and the hashes.  One from before
 * 1.4.0 lacks ":confirmed", which only makes changes count as lost.
 */

#define OVNHA_INHERITED_SUFFIX "-inherited"
#define OVNHA_STATES_MAX       16
#define OVNHA_GENERATIONS_MAX  100
#define OVNHA_OLDER_MAX        1000 /* in the whole list, plus two for each entry */
#define OVNHA_OLDER_DIGITS     8
#define OVNHA_OLDER_SIZE       (OVNHA_OLDER_MAX * OVNHA_OLDER_DIGITS + 1)

/* Hashes of the successive contents of a database, the latest first.  They cover only
 * what users write, and neighbors differ. */
struct ovnha_states {
    size_t n;
    uint64_t hash[OVNHA_STATES_MAX];
    size_t n_older;
    const char *older; /* borrowed: the low 32 bits of further ones, in hexadecimal */
};

/* The first index, from `from` on, that has the hash; or 0.  `from` is at least 1. */
size_t ovnha_states_find(const struct ovnha_states *states, size_t from, uint64_t hash);

/* Whether `states->hash[i]` is a return to an earlier content. */
bool ovnha_states_is_return(const struct ovnha_states *states, size_t i);

enum ovnha_generation_end {
    OVNHA_END_HASHED,  /* `states` has the last inherited contents, if they are known */
    OVNHA_END_OPEN,    /* the generation is being served */
    OVNHA_END_ALL,     /* every write was inherited */
    OVNHA_END_PENDING, /* the contents before the marker of `heir` are to be hashed */
};

struct ovnha_inherited {
    char generation[OVNHA_UUID_SIZE]; /* abbreviated in old entries */
    enum ovnha_generation_end end;
    char heir[OVNHA_UUID_SIZE];
    char author[OVNHA_UUID_SIZE]; /* while open: a hash of the active node's name */
    struct ovnha_states states;
    /* Increases while the generation is served, and replicates in order with the data: a
     * file with a lower position has nothing that this database lacks.  0 if unknown. */
    uint64_t position;
    /* While open: since that position, a replica confirms each write before a client gets
     * its reply.  Afterwards: also, the next active node had all that was confirmed. */
    bool is_confirmed;
};

struct ovnha_inheritance {
    size_t n;
    struct ovnha_inherited entry[OVNHA_GENERATIONS_MAX];
};

/* `value` may be NULL.  The list borrows from it. */
void ovnha_inheritance_parse(const char *value, struct ovnha_inheritance *list);

/* Returns a string for the caller to free, or NULL. */
char *ovnha_inheritance_format(const struct ovnha_inheritance *list);

/* Returns NULL if there is no such entry. */
struct ovnha_inherited *ovnha_inheritance_find(struct ovnha_inheritance *list,
                                               const char *generation);

struct ovnha_inheritance_facts {
    const char *generation, *parent, *complete; /* the markers of the database */
    uint64_t position;                          /* 0 leaves it unchanged */
    const char *author;
    bool is_confirmed;      /* the generation, from `position` on */
    bool has_all_confirmed; /* of the parent's writes */
};

/* Opens the entry of the generation and ends all others.  Idempotent. */
void ovnha_inheritance_advance(struct ovnha_inheritance *list,
                               const struct ovnha_inheritance_facts *facts);

struct ovnha_inheritance_request {
    const struct ovnha_database *database;
    const char *resource, *node;
    const char *file, *socket; /* of the active server */
    const char *generation;    /* that it serves */
    uint64_t position;
    bool is_confirmed, has_all_confirmed; /* as in the facts */
    ovnha_msec deadline;
};

/* Whether `root`, the result of ovnha_marks_query(), names the request's node as the
 * active node of its generation.  Uses neither the file nor the socket. */
bool ovnha_inheritance_is_author(const struct ovnha_inheritance_request *request,
                                 json_t *root);

/* Advances the server's list, and sets *is_pending if an entry awaits its hashes.
 * OVNHA_ERR_CONFLICT if the server lacks the marker of the generation. */
[[nodiscard]] enum ovnha_result
ovnha_inheritance_publish(const struct ovnha_inheritance_request *request,
                          bool *is_pending, struct ovnha_err *err);

/* Replays the file for each pending entry, and stores the hashes.  An entry gets none if
 * a compaction or a resync has removed that history. */
[[nodiscard]] enum ovnha_result
ovnha_inheritance_hash(const struct ovnha_inheritance_request *request,
                       struct ovnha_err *err);

#endif
