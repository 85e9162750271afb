/* SPDX-License-Identifier: Apache-2.0 */
#ifndef LIBOVNHA_INHERITANCE_H
#define LIBOVNHA_INHERITANCE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include <ovnha/database.h>
#include <ovnha/deadline.h>
#include <ovnha/err.h>

/* Internal: what a promoted node inherited from the previous generation.
 *
 * The active server's rows cannot show whether a row never arrived, or was deleted after
 * the promotion.  The promoted node therefore publishes hashes of the last contents that
 * it had before.  They are in the root row, for the last few generations:
 *
 *   ovnha-RESOURCE-inherited = GENERATION:HASH,HASH,... GENERATION:pending ...
 */

#define OVNHA_INHERITED_SUFFIX "-inherited"
#define OVNHA_STATES_MAX       16

/* Hashes of the successive contents of a database, the latest first.  They cover only
 * what users write, and neighbors differ. */
struct ovnha_states {
    size_t n;
    uint64_t hash[OVNHA_STATES_MAX];
    bool is_pending; /* the promoted node is still computing them */
};

/* What `value`, which may be NULL, says was inherited from `generation`. */
struct ovnha_states ovnha_inheritance_parse(const char *value, const char *generation);

/* Returns `value` with a new first entry, for the caller to free, or NULL. */
char *ovnha_inheritance_add(const char *value, const char *generation,
                            const struct ovnha_states *states);

/* Whether a replica with the states `own` was certainly behind the promoted node.  If a
 * value changes back and forth, it may as well have been ahead. */
bool ovnha_inheritance_is_behind(const struct ovnha_states *own,
                                 const struct ovnha_states *inherited);

struct ovnha_inheritance_request {
    const struct ovnha_database *database;
    const char *resource;
    const char *file, *socket; /* of the server that was just promoted */
    const char *parent, *generation;
    ovnha_msec deadline;
};

/* Marks the parent's entry as pending, replays the file up to the marker of the new
 * generation, and stores the result.  The entry is empty if a compaction has removed that
 * history. */
enum ovnha_result
ovnha_inheritance_publish(const struct ovnha_inheritance_request *request,
                          struct ovnha_err *err) OVNHA_MUST_USE;

#endif
