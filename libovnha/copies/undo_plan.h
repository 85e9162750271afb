/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_COPIES_UNDO_PLAN_H
#define OVNHA_COPIES_UNDO_PLAN_H

#include <stdint.h>

#include "salvage_plan.h"

/* Internal: the changes that revert some transactions of a node's history and keep all
 * others.  doc/backup.md describes the rules.  Times are in ms since the epoch. */

#define OVNHA_UNDO_ID_SIZE 9

struct ovnha_undo_request {
    const struct ovnha_database *database;
    const char *socket;     /* of the local server, as a method */
    const char *file;       /* that server's file */
    const char *directory;  /* of the older files (kept_files.h) */
    const char *node;       /* this node's name */
    const char *generation; /* in which this node is active now, or "" */
    int64_t since, until;   /* both inclusive; `until` must be in the past */
    char *const *ids;       /* if there are any, only these transactions are reverted */
    size_t n_ids;
    /* Lists with commas, or NULL for all.  A transaction is listed only if it has done
     * one of the actions to a row of one of the tables. */
    const char *tables, *actions;
    bool diverged; /* a resync in the window has discarded writes of this node */
    bool force;
    ovnha_msec deadline;
};

struct ovnha_undo_transaction {
    char id[OVNHA_UNDO_ID_SIZE]; /* the start of the record's checksum */
    int64_t time;                /* when this node wrote the record */
    int64_t previous;            /* its changes were made between this time and `time` */
    /* It may be the sum of changes that this node did not see one by one, as after a
     * resync, or a replica cannot tell on which side of the window's edge it was made. */
    bool is_merged;
    bool is_listed;   /* it overlaps the window, and has a matching change by a user */
    bool is_selected; /* it is reverted */
    char *comment;    /* NULL if there is none */
    json_t *rows;     /* [{"action", "table", "uuid", "name"}, ...] if it is listed */
};

struct ovnha_undo {
    /* The start of the history.  If it is after `since`, the rest is empty. */
    int64_t earliest;
    size_t n_transactions;
    struct ovnha_undo_transaction *transactions; /* all from `since` on, in order */
    struct salvage *changes;

    /* Private. */
    struct ovnha_salvage_request comparison;
};

/* OVNHA_ERR_INVALID for an unknown ID, table or action.  Call ovnha_undo_free() whatever
 * the result, and do not move `undo` until then. */
[[nodiscard]] enum ovnha_result ovnha_undo_plan(const struct ovnha_undo_request *request,
                                                struct ovnha_undo *undo,
                                                struct ovnha_err *err);
void ovnha_undo_free(struct ovnha_undo *undo);

/* Finds the start of the history without a server.  `schema` is that of `request->file`.
 * Of `request`, only the database, the file, the directory and the deadline are used. */
[[nodiscard]] enum ovnha_result
ovnha_undo_find_earliest(const struct ovnha_undo_request *request, json_t *schema,
                         int64_t *earliest, struct ovnha_err *err);

#endif
