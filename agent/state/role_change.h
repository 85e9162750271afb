/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RECORD_ROLE_CHANGE_H
#define OVNHA_AGENT_RECORD_ROLE_CHANGE_H

#include <jansson.h>

#include <ovnha/record.h>

/* The entries of `ovnha history`: their causes and their file.  No promotion or other
 * decision depends on them. */

enum ovnha_role_cause {
    OVNHA_CAUSE_UNKNOWN,
    OVNHA_CAUSE_FIRST_START,
    OVNHA_CAUSE_SWITCHOVER,
    OVNHA_CAUSE_HOST_LOSS,
    OVNHA_CAUSE_SERVER_FAILURE,
    OVNHA_CAUSE_RESTART,
    OVNHA_CAUSE_REPROMOTION,
    OVNHA_CAUSE_NO_ACTIVE,
    OVNHA_CAUSE_FULL_RESTART,
    /* Only the new active node can know these. */
    OVNHA_CAUSE_QUORUM,
    OVNHA_CAUSE_MANUAL,
    OVNHA_CAUSE_ACCEPT_LOSS,
    OVNHA_CAUSE_RESTORE,
    OVNHA_CAUSE_ABANDONED_ATTEMPT,
    OVNHA_N_CAUSES,
};

const char *ovnha_role_cause_describe(enum ovnha_role_cause cause);

/* What a node observed of the former active node. */
enum ovnha_former_state {
    OVNHA_FORMER_UNOBSERVED,  /* there is a gap in the observation */
    OVNHA_FORMER_NOT_SERVING, /* it never served its generation in this daemon's sight */
    OVNHA_FORMER_SERVING,
    OVNHA_FORMER_RESTARTING,  /* it stopped serving, and kept the role */
    OVNHA_FORMER_STOPPED,     /* it stopped serving, and stayed in the cluster */
    OVNHA_FORMER_HANDED_OVER, /* it stopped serving behind a barrier */
    OVNHA_FORMER_LOST,        /* it left the cluster without a complete handover */
};

/* The cause of a promotion whose attempt this node received.  `from` is "" if there was
 * no generation before. */
enum ovnha_role_cause ovnha_role_cause_classify(const char *from, const char *to,
                                                enum ovnha_former_state former);

/* The times of a role change.  They count from the start of the outage, or from the
 * promotion if the duration is unknown. */
enum ovnha_role_time {
    OVNHA_TIME_DURATION, /* until clients could write on the new active node */
    OVNHA_TIME_NORTHD,   /* until its ovn-northd had caught up */
    OVNHA_TIME_IN_SYNC,  /* until the first replica was in sync */
    OVNHA_N_TIMES,
};

struct ovnha_role_change {
    int64_t at;                 /* seconds since the epoch */
    char from[OVNHA_NODE_SIZE]; /* "": none, or unknown */
    char to[OVNHA_NODE_SIZE];
    struct ovnha_generation generation;
    enum ovnha_role_cause cause;
    int64_t ms[OVNHA_N_TIMES]; /* -1: not observed */
    /* When the generation stopped serving, in ms since the epoch, if it was demoted and
     * this node's instance was then stopped before any promotion; otherwise 0. */
    int64_t stopped_at_ms;
};

/* As in the output of `ovnha history --json`, and in the daemons' messages. */
json_t *ovnha_role_change_to_json(const struct ovnha_role_change *change);
bool ovnha_role_change_parse(json_t *json, struct ovnha_role_change *change);

/* Takes the cause and the times that `news` knows about the same generation, and any
 * other value that `change` lacks.  Returns whether `change` has changed. */
bool ovnha_role_change_update(struct ovnha_role_change *change,
                              const struct ovnha_role_change *news);

/* Gives a duration to a change that lacks one, and whose times therefore count from the
 * promotion.  Does nothing if `duration_ms` is -1. */
void ovnha_role_change_count_from_outage(struct ovnha_role_change *change,
                                         int64_t duration_ms);

#define OVNHA_ROLE_CHANGES_MAX 100

/* Oldest first. */
struct ovnha_role_changes {
    size_t n;
    struct ovnha_role_change change[OVNHA_ROLE_CHANGES_MAX];
};

/* Appends `change`, dropping the oldest entry of a full list.  If the list already has
 * the generation, updates that entry.  Returns whether the list changed. */
bool ovnha_role_changes_add(struct ovnha_role_changes *list,
                            const struct ovnha_role_change *change);

/* A missing file is an empty list.  Damaged lines are skipped and counted; a file of a
 * later format is an error. */
[[nodiscard]] enum ovnha_result ovnha_role_changes_read(const char *path,
                                                        struct ovnha_role_changes *list,
                                                        size_t *n_damaged,
                                                        struct ovnha_err *err);

/* Locks the role history and the journal, either of which is at `path`.  The writer of a
 * daemon that has exited may still be running.  Returns a descriptor to close, or -1. */
int ovnha_history_lock(const char *path, struct ovnha_err *err);

/* Adds `fresh` to the file and drops its damaged lines.  Waits for the disk. */
[[nodiscard]] enum ovnha_result
ovnha_role_changes_merge(const char *path, const struct ovnha_role_changes *fresh,
                         size_t *n_damaged, struct ovnha_err *err);

#endif
