/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_COPIES_UNDO_PERIODS_H
#define OVNHA_COPIES_UNDO_PERIODS_H

#include <stddef.h>
#include <stdint.h>

#include <ovnha/candidacy.h>
#include <ovnha/err.h>

/* A record in a replica's file is dated when it arrived, and its changes can be of any
 * age.  The daemon therefore records the periods in which it knew how old they were.  It
 * records only what it has verified, so a resync, a stall, a dead daemon and a lost line
 * all leave a gap or a long period.  Times are in ms since the epoch. */

/* In the directory of the undo history, with one line for each period. */
#define OVNHA_UNDO_PERIODS     "periods"
#define OVNHA_UNDO_PERIODS_OLD "periods.old"

#define OVNHA_UNDO_PERIOD_SIZE  160 /* of a line */
#define OVNHA_UNDO_SESSION_SIZE 160

/* It contains the records that are dated after `begins`, up to `ends`. */
struct ovnha_undo_period {
    int64_t begins, ends;
    int64_t oldest;   /* none of their changes was made before this time */
    int64_t complete; /* at `ends`, the file had every change from before this time */
    char generation[OVNHA_UUID_SIZE]; /* in which this node was active, or "" */
};

struct ovnha_undo_periods {
    size_t n;
    struct ovnha_undo_period *period; /* oldest first; free() */
};

void ovnha_undo_period_format(const struct ovnha_undo_period *period,
                              char line[OVNHA_UNDO_PERIOD_SIZE]);
bool ovnha_undo_period_parse(const char *line, struct ovnha_undo_period *period);

/* Invalid lines are left out, and a missing file is empty. */
[[nodiscard]] enum ovnha_result
ovnha_undo_periods_read(const char *directory, struct ovnha_undo_periods *periods,
                        struct ovnha_err *err);

/* The active node's report on the time from its `previous` report until `at`. */
struct ovnha_undo_writes {
    int64_t previous, at;
    int64_t first; /* no write was made before this time; `at` if none was made */
};

/* Turns reports into periods.  Initialize with zeros. */
struct ovnha_undo_tracker {
    char session[OVNHA_UNDO_SESSION_SIZE]; /* a replication stream, or a generation */
    int64_t ends;                          /* of the last period */
    int64_t complete; /* at `ends`, the file had every change from before this time */
    bool is_idle;     /* the reports show no write since the last period */
};

/* Returns whether a period must be closed once the file has the reported writes. */
bool ovnha_undo_tracker_hear(struct ovnha_undo_tracker *tracker, const char *session,
                             const struct ovnha_undo_writes *report);

/* An empty period that stores how long the database has been idle. */
struct ovnha_undo_period
ovnha_undo_tracker_idle(const struct ovnha_undo_tracker *tracker);

/* At `now`, the file has every change from before `complete`.  Stores one or two periods,
 * and returns their number.  `is_local`: `session` is this active node's generation. */
size_t ovnha_undo_tracker_close(struct ovnha_undo_tracker *tracker, const char *session,
                                bool is_local, int64_t complete, int64_t now,
                                struct ovnha_undo_period periods[2]);

/* The date of the record at the start of `n` bytes of a database file, or 0. */
int64_t ovnha_undo_first_date(const char *bytes, size_t n);

#endif
