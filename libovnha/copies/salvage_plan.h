/* SPDX-License-Identifier: Apache-2.0 */
#ifndef LIBOVNHA_SALVAGE_PLAN_H
#define LIBOVNHA_SALVAGE_PLAN_H

#include <stdio.h>

#include <jansson.h>
#include <ovnha/aside_store.h>
#include <ovnha/database.h>
#include <ovnha/deadline.h>

/* Internal: the inserts, updates and deletions that a preserved database contains and the
 * running server lacks.  doc/disaster-recovery.md describes the rules. */
struct salvage;

/* Follows the name of a preserved database; see salvage_applied.c. */
#define OVNHA_SALVAGE_APPLIED ".applied"

struct ovnha_salvage_request {
    const struct ovnha_aside_store *store;
    const struct ovnha_aside_entry *entry; /* must have been copied */
    bool all;   /* also daemons' tables, and what was changed after the failover */
    bool apply; /* for --apply, which unlike a script needs `force` for unverified rows */
    bool force; /* apply conflicting changes where that is possible */
    /* Compare only with rows that a gate has released.  Otherwise, the changes of an
     * earlier run that no replica has confirmed would count as applied. */
    bool confirmed;
    /* The file is a backup: nothing is stored beside it, and the rows that the server
     * lacks are restored without `force`. */
    bool is_backup;
    ovnha_msec deadline;
};

struct ovnha_salvage_summary {
    /* In rows.  A row that only gains or loses references to inserted or deleted rows
     * does not count as updated. */
    size_t inserts, updates, deletions;
    /* In changes: a row, a scalar, a set element or a map key. */
    size_t conflicts, skipped, to_apply;
    size_t applied_before; /* conflicts because an applied change is missing again */
    /* Rows and values that only the server has, when the file cannot tell whether they
     * are newer or their deletion was lost.  They are never changed. */
    size_t undecided;
    bool base_known;
    bool is_provisional; /* the promoted node is about to publish what it inherited */
    /* The changes may instead have been replicated, and undone by clients. */
    bool in_doubt;
    /* The server has every change of the file for which a client got a reply. */
    bool is_unacknowledged;
};

/* The request must outlive the plan.  OVNHA_ERR_TIMEOUT, OVNHA_ERR_UNAVAILABLE and
 * OVNHA_ERR_LOST mean that a later attempt may succeed. */
[[nodiscard]] enum ovnha_result
ovnha_salvage_plan(const struct ovnha_salvage_request *request, struct salvage **plan,
                   struct ovnha_err *err);
void ovnha_salvage_free(struct salvage *plan);
const struct ovnha_salvage_summary *ovnha_salvage_summary(const struct salvage *plan);

/* Stores the result beside the file (OVNHA_ASIDE_LOST), unless a valid one is there, so
 * that later comparisons are not misled by later changes, including salvage's own. */
[[nodiscard]] enum ovnha_result ovnha_salvage_remember(struct salvage *plan,
                                                       struct ovnha_err *err);

/* Whether the file has not been compared, or its stored result is in doubt.  Cheap. */
bool ovnha_salvage_is_in_doubt(const struct ovnha_aside_store *store,
                               const struct ovnha_aside_entry *entry);

/* The same for `is_unacknowledged` of its stored result. */
bool ovnha_salvage_is_unacknowledged(const struct ovnha_aside_store *store,
                                     const struct ovnha_aside_entry *entry);

/* Adds the changes that ovnha_salvage_apply() has applied to a list beside the file.  If
 * they are missing again later, they are conflicts. */
[[nodiscard]] enum ovnha_result ovnha_salvage_note_applied(struct salvage *plan,
                                                           struct ovnha_err *err);

/* Prints one JSON object: the members of `head` (borrowed), then the changes. */
void ovnha_salvage_print_json(struct salvage *plan, json_t *head, FILE *out);

/* Prints one line for each change. */
void ovnha_salvage_print_preview(struct salvage *plan, FILE *out);

/* Prints shell commands that remove the `dangling` references (ovsdb/weak_refs.h) and
 * apply the changes; skipped ones are comments.  NULL stands for the references of the
 * server that was compared. */
void ovnha_salvage_print_script(struct salvage *plan, json_t *dangling, FILE *out);

/* The schema of the server that was compared; borrowed. */
json_t *ovnha_salvage_schema(const struct salvage *plan);

/* OVNHA_OK unless memory ran out while printing. */
[[nodiscard]] enum ovnha_result ovnha_salvage_status(const struct salvage *plan,
                                                     struct ovnha_err *err);

/* Applies the changes that are not skipped in one durable transaction on `method`, after
 * one that removes any dangling references.  OVNHA_ERR_CONFLICT if an affected row has
 * changed since the comparison. */
[[nodiscard]] enum ovnha_result
ovnha_salvage_apply(struct salvage *plan, const char *method, const char *comment,
                    ovnha_msec deadline, struct ovnha_err *err);

#endif
