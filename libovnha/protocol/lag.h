/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_PROTOCOL_LAG_H
#define OVNHA_PROTOCOL_LAG_H

#include <ovnha/candidacy.h>
#include <ovnha/deadline.h>

#include "repl_state.h"

/* The lag rule: a replica stays promotable until it lacks more than max_lag of
 * acknowledged writes, provided that each of its databases is whole.
 *
 * A replica whose attachment has ended stays in the record's in-sync set as a "lagging"
 * entry.  The entry is a prefix character and the first 35 characters of a UUID:
 *
 *   ~TOKEN       the token of the attachment that has ended;
 *   ^GENERATION  for the former active node, which has no token.
 *
 * No token ever equals such an entry. */

/*
 * Entries of the record.
 */

/* Whether a withdrawal of the attachment or entry `withdrawn` applies to `entry`.  It
 * also applies to the lagging entry that replaces its token. */
bool ovnha_entry_is_withdrawn(const char *entry, const char *withdrawn);

/* Whether a node other than `self` is in the in-sync set and not lagging. */
bool ovnha_repl_has_current_replica(const struct ovnha_repl_state *record,
                                    const char *self);

/* Whether two tokens or entries stand for the same UUID.  False for "". */
bool ovnha_lag_same_id(const char *a, const char *b);

/* The next revision, in which the replica `node` is lagging. */
void ovnha_repl_lag(struct ovnha_repl_state *record, const char *node);

/* Adds `node`, which `parent` lists, to a record that was just opened, as lagging. */
void ovnha_repl_carry(struct ovnha_repl_state *opened,
                      const struct ovnha_repl_state *parent, const char *node);

/*
 * On the replica.
 */

#define OVNHA_ATTACHMENTS_MAX 8

/* The last attachments of this node, oldest first. */
struct ovnha_attachments {
    size_t n;
    char id[OVNHA_ATTACHMENTS_MAX][OVNHA_UUID_SIZE];
};

void ovnha_attachments_add(struct ovnha_attachments *own, const char *id);

/* Whether a database with these marks has at least the contents for which the lagging
 * `entry` of `newest` stands. */
bool ovnha_lag_covers(const struct ovnha_repl_state *newest,
                      const struct ovnha_attachments *own, const char *entry,
                      const struct ovnha_copy_marks *marks);

/*
 * On the active.
 */

/* What it means for a replica to lack more than max_lag of one database. */
enum ovnha_lag_effect {
    OVNHA_LAG_HARMLESS, /* a gate has acknowledged none of those writes */
    OVNHA_LAG_LOWERS,   /* its score: they are rebuilt from a synchronous Northbound */
    OVNHA_LAG_BARS,     /* its promotion */
};

/* `database` is a short name, such as "sb". */
enum ovnha_lag_effect ovnha_lag_effect(const char *database, bool is_gated,
                                       bool northbound_is_gated);

#define OVNHA_BACKLOG_MAX 16

/* As `sent`: the server holds more than it could send. */
#define OVNHA_POSITION_UNKNOWN UINT64_MAX

/* The positions of a replication stream that the replica has not read, oldest first. */
struct ovnha_backlog {
    size_t n;
    struct ovnha_backlog_mark {
        uint64_t position;
        ovnha_msec age;
    } mark[OVNHA_BACKLOG_MAX];
};

void ovnha_backlog_step(struct ovnha_backlog *backlog, uint64_t sent, uint64_t read,
                        ovnha_msec passed);

/* The time since the step that first saw the oldest unread byte; 0 if there is none. */
ovnha_msec ovnha_backlog_age(const struct ovnha_backlog *backlog);

/* The lag of one database of one replica.  A "stamp" is a number that changes with every
 * write to the active's database; a "position" counts bytes of the replication stream. */
struct ovnha_lag {
    ovnha_msec ms;   /* age of the oldest write that the replica may lack */
    uint64_t held;   /* the replica has every write up to this stamp */
    uint64_t mark;   /* when it has read up to this position, it has ... */
    uint64_t marked; /* ... every write up to this stamp */
    uint64_t seen;   /* the stamp at the last step */
    bool paused;     /* the active's server is down and acknowledges nothing */
    bool complete;   /* ... and the replica had all of its writes */
    struct ovnha_backlog backlog;
};

struct ovnha_lag_sample {
    uint64_t stamp;
    bool on_stream; /* the session in which the replica was confirmed still exists */
    uint64_t sent, read;
};

/* Start with a replica that has every write up to `stamp`. */
void ovnha_lag_begin(struct ovnha_lag *lag, uint64_t stamp);
/* The age at `now` of a write that was `ms` old at `then`.  Impossible values, as from a
 * damaged file, give more than any limit. */
ovnha_msec ovnha_lag_add_gap(ovnha_msec ms, ovnha_msec then, ovnha_msec now);
/* Start with one that has lacked a write for `ms`, until it has read up to `unread`. */
void ovnha_lag_continue(struct ovnha_lag *lag, ovnha_msec ms, uint64_t unread);
void ovnha_lag_step(struct ovnha_lag *lag, const struct ovnha_lag_sample *sample,
                    ovnha_msec passed);

/* The active's server has died; it is about to accept clients again.  What the restart
 * itself writes in between does not count. */
void ovnha_lag_pause(struct ovnha_lag *lag, uint64_t stamp);
void ovnha_lag_resume(struct ovnha_lag *lag, uint64_t stamp);

#endif
