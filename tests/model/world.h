/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_TESTS_MODEL_WORLD_H
#define OVNHA_TESTS_MODEL_WORLD_H

#include "libovnha/protocol/standing.h"
#include "protocol.h"

/* The state of the model: up to five hosts, the CIB, and a network that can isolate one
 * host.  Each host has a database in memory and on disk, a record file, a voter ID and a
 * daemon.  One step is one event.
 *
 * The model follows a single write, which is made at any moment and acknowledged at once.
 * Further writes would add nothing, because no decision depends on them.  The write is
 * *protected* as soon as it is on the disk of every host "in force": those that the
 * active host's record lists as in sync, and those of earlier revisions until a later one
 * is committed.  An unprotected write is within the loss bounds of doc/guarantees.md.
 *
 * In synchronous mode, the write is acknowledged only when a gate releases it (gate.c).
 *
 * Every database and record belongs to a *line*, which is the truth that the identity of
 * a history has to reflect.  Only the invariants read it.  A choice by an administrator
 * gives up the write, so that the model can follow another one after it.
 */

/* Each accept-loss begins the next line from FIRST_CHOICE. */
enum line { SITE_LINE, FOREIGN_LINE, FIRST_CHOICE };

/* Per run.  The check for recovery may need one more. */
#define CHOICES_MAX 2

enum role { BACKUP, JUDGED, ATTEMPTED, MARKED, OPENED, ACTIVE };

/* During a clean stop, the daemon still exchanges records after its servers have stopped.
 * STOPPING therefore also stands for a host whose server is dead or hung, and STOPPED for
 * one whose daemon is too.  The servers of a DEAD daemon continue to replicate. */
enum daemon { RUNNING, STOPPING, STOPPED, DEAD };

/* What has happened since a daemon died. */
enum gap { GAP_NEW_RING = 1U << 0U, GAP_NO_QUORUM = 1U << 1U };

#define QUEUE_MAX 3

struct database {
    uint8_t write, marker, parent;
    uint8_t line;
    uint8_t written_at;       /* the number of choices before its last change */
    uint8_t token[HOSTS_MAX]; /* one key per replica */
};

/* States are compared bytewise, so these structs have no padding. */

/* The gate of an active host, and what the daemon remembers about it.  All zero is a new
 * gate, which holds everything.  The members are sets of hosts, except `open`. */
struct gate {
    uint8_t open;      /* the gate was told whom to await, and not to hold */
    uint8_t awaited;   /* it awaits a session of these hosts, which ... */
    uint8_t closed;    /* ... has ended */
    uint8_t confirmed; /* ... has confirmed the write */
    uint8_t stalled;   /* the daemon has decided to exclude them */
    uint8_t released;  /* struct ovnha_awaited */
};

struct host {
    record_id file;
    record_id base, seen; /* in a promotion: its record, and the CIB's at the judgement */
    record_id late, late_seen; /* a swap that a slow CIB has yet to process */
    record_id heard; /* a record without it, which it has reported but not saved */
    record_id told;  /* while Corosync is silent: the record in its last report */
    uint8_t counter; /* the highest counter at the judgement */
    uint8_t on, role, daemon;
    uint8_t id;       /* voter ID */
    uint8_t met_all;  /* has seen every host since it booted (wait_for_all) */
    uint8_t standing; /* enum ovnha_standing */
    uint8_t gap;
    uint8_t is_shut_out;        /* fenced, with its power on */
    uint8_t is_1_3;             /* runs 1.3.0, which stores no identity of a history */
    uint8_t stale;              /* is active, and has lost quorum */
    uint8_t unclean;            /* hosts that it cannot reach and that were not fenced */
    uint8_t leavers;            /* hosts whose last message announced a clean stop */
    uint8_t source;             /* 1 + the host from which it replicates */
    uint8_t loaded;             /* 0 between the two transactions of a reload */
    uint8_t attachment;         /* the token of its replication session */
    uint8_t confirmed;          /* the last token that it reported as read */
    uint8_t in_force;           /* of an active host */
    uint8_t recent[RECENT_MAX]; /* its last attachments, oldest first */
    uint8_t session[HOSTS_MAX]; /* of an active host: the attachments that it knows */
    struct database memory, disk;
    uint8_t queue[QUEUE_MAX]; /* transactions in transit from the source */
    uint8_t excused; /* it, or the host that it loaded from, lost power after the write */
    uint8_t final;   /* the counter of the generation whose final barrier it has */
    struct gate gate;
    uint8_t padding; /* hosts are compared as bytes */
};

struct world {
    record_id cib[2]; /* [1] on the isolated side */
    uint8_t isolated; /* 1 + host; 0: no partition */
    uint8_t removed;  /* hosts that were removed from the cluster */
    uint8_t written, protected_;
    uint8_t in_memory;       /* like `protected_`, for memory instead of disks */
    uint8_t tail[HOSTS_MAX]; /* the tokens that preceded the write */
    uint8_t destroyed;       /* a record file or a voter ID is permanently lost */
    uint8_t faults;
    uint8_t acknowledged;               /* by a gate, in synchronous mode */
    uint8_t choices;                    /* by accept-loss; also the clock */
    uint8_t line;                       /* that an administrator has chosen last */
    uint8_t write_line;                 /* to which the write belongs */
    uint8_t overruled[CHOICES_MAX + 1]; /* the lines that each choice knew of */
    uint8_t silent;                     /* the hosts whose Corosync delivers nothing */
    struct host host[HOSTS_MAX];
};

/* Each removes one rule, by falsifying an input or an output of the protocol code or by
 * skipping a step around it.  test_model.c describes them. */
enum mutation {
    NO_MUTATION,
    NO_TOKEN_CHECK,
    NO_MARKER_CHECK,
    NO_WAITING,
    NO_LEAVING,
    OBEY_LOWER,
    LISTEN_EARLY,
    JOIN_BY_STATUS,
    CIB_FIRST,
    JOIN_LATE,
    NO_FILE,
    ABSENT_IS_OFF,
    MARKER_NOT_SYNCED,
    NO_PARENT,
    OPEN_UNPROMISED,
    TRUST_BLANK,
    NO_ID_CHECK,
    BREAK_PROMISE,
    POWER_IS_NO_RANK,
    AWAIT_ONLY_CANDIDATES,
    AWAIT_ONLY_REPORTED,
    NO_OLD_VOTERS,
    OLD_VOTERS_UNHEARD,
    SETTLE_EARLY,
    ACKNOWLEDGE_UNCOMMITTED,
    NO_GATE,
    JOIN_UNAWAITED,
    JOIN_BEHIND,
    RELEASE_UNCOMMITTED,
    RELEASE_FOR_EVER,
    RELEASE_CLOSED,
    RELEASE_STALLED,
    RELEASE_LAGGING,
    RESTART_RELEASES,
    NEW_GATE_IS_OPEN,
    STRICT_IGNORED,
    STRICT_REMOVES,
    OPEN_ALONE,
    LAGGING_HAS_NO_RANK,
    LAGGING_WAITS_FOR_NONE,
    OBEY_FOREIGN,
    NO_FINAL_BARRIER,
    RING_IGNORED,
    HEARING_KEEPS_STANDING,
    REPORT_BEFORE_STORING,
    LAGGING_RANKS_LAST,
    ACTIVE_NOT_FLUSHED,
    REPLICA_NOT_FLUSHED,
    ORDER_BY_NUMBER,
    CHOICE_NAMES_NOTHING,
    CHOICE_NAMES_UNSEEN,
    HELD_CONNECTS,
    HELD_IS_AWAITED,
    DISPUTE_IGNORED,
    CIB_HISTORY_IGNORED,
    SERVING_IGNORED,
    WRITE_TIME_IGNORED,
    NO_FORK_RULE,
    FORK_NOT_STORED,
    REINIT_KEEPS_STATE,
    SUPERSEDED_KEEPS_ID,
    NO_STRIDE,
    RECEIPT_BEFORE_STORING,
    ANNOUNCEMENT_BREAKS_PROMISE,
};

/* Options of an exploration.  Power loss, crashes and interrupted steps are always on. */
enum option {
    FENCING = 1U << 0U,      /* a promotion waits until unreachable hosts are off */
    WAIT_FOR_ALL = 1U << 1U, /* of two hosts */
    WITNESS = 1U << 2U,      /* any number of hosts has quorum, unless isolated */
    PARTITIONS = 1U << 3U,
    LOST_CIB = 1U << 4U,      /* a booting host can bring an older or empty CIB */
    UNORDERED_CIB = 1U << 5U, /* the CIB accepts any record */
    STOPS = 1U << 6U,         /* clean stops */
    DISKS = 1U << 7U,         /* one disk or voter ID can be lost */
    REMOVALS = 1U << 8U,      /* one host can be removed from the cluster */
    SILENCES = 1U << 9U,      /* Corosync can stand still while replication works */
    LAG = 1U << 10U,          /* replicas can stay promotable as lagging */
    SYNCHRONOUS = 1U << 11U,
    STRICT = 1U << 12U, /* synchronous_strict */
    FAILED_DISK =
        1U << 13U, /* the last host reports one, even if it still stores records */
    OLD_STATE = 1U << 14U, /* a foreign record in the CIB, and reverted disks */
    SLOW_CIB = 1U << 15U,  /* a host can continue without an answer from the CIB */
    DAEMONS = 1U << 16U,   /* the events of daemons.c */
    DURABLE = 1U << 17U,   /* synchronous_durable: no power loss excuses a host */
    CHOICES = 1U << 18U,   /* accept-loss and reinit */
    FOREIGN = 1U << 19U,   /* one disk can be replaced by that of another cluster */
    CLONES = 1U << 20U,    /* one disk can run in a test cluster, and return */
    MIXED = 1U << 21U,     /* any host can change to 1.3.0 and back */
};

struct config {
    unsigned n; /* hosts */
    unsigned options;
    unsigned faults; /* at most; 0: no limit */
    enum mutation mutation;
};

enum event {
    WRITE,
    REPLICATE,
    ATTACH,
    LOAD,
    CONFIRM,
    NOTICE,
    DUTY,
    RECEIVE,
    REWRITE,
    SYNC,
    POWER_OFF,
    BLACKOUT,
    BOOT,
    CRASH,
    CUT,
    HEAL,
    BEGIN,
    ATTEMPT,
    MARK,
    OPEN,
    LISTEN,
    DEMOTE,
    STOP,
    EXIT,
    START,
    NEW_DISK,
    NEW_ID,
    REMOVE,
    PUSH,
    REVERT,
    AWAIT,
    ACKNOWLEDGE,
    STALL,
    GATE_RESTART,
    DAEMON_RESTART,
    LATE_SWAP,
    KILL,
    REVIVE,
    HEAR,
    SHUT_OUT,
    ACCEPT_LOSS,
    REINIT,
    FOREIGN_DISK,
    CLONE,
    SWITCH_VERSION,
    SILENCE,
    LEAVE_OUT,
    DELIVER,
    HEED,
    N_EVENTS
};

/* `a` is the host that acts.  `b` is a second host or, for a duty, whether the replicas
 * are within max_lag.  `c` is 0 unless the step is disturbed. */
struct step {
    uint8_t event, a, b, c;
};

enum start {
    SERVING,          /* A is active, and the others are voters and in sync */
    SERVING_NEW_HOST, /* the same, but the last host is empty and not yet a voter */
    SERVING_FORMAT_1, /* the same in format 1, as 0.1.0 stored it */
    SERVING_1_3,      /* the same without an identity, because all hosts run 1.3.0 */
    EMPTY,            /* no host has a record or data */
    POPULATED,        /* no host has a record, and A has data */
};

void world_start(const struct config *config, enum start start, struct world *world);

/* Takes the steps of `scene`, such as "crash B, notice A B, leave A B".  Returns NULL, or
 * the rest of the scene from the first step that is impossible. */
const char *world_play(const struct config *config, const char *scene,
                       struct world *world);

/* All steps that `config` allows, in a fixed order. */
size_t world_steps(const struct config *config, const struct step **steps);

/* Whether the step is possible.  If so, `next` is the state after it. */
bool world_step(const struct config *config, const struct world *world, struct step step,
                struct world *next);

bool world_step_is_fault(struct step step);

/* The safety invariant that a step violates, or NULL. */
const char *world_violation(const struct config *config, const struct world *before,
                            struct step step, const struct world *after);

/* NULL if a host is active or can be promoted once all hosts are up and connected.  Also
 * NULL, and counted in `refused`, if `ovnha accept-loss` is needed after a permanent
 * loss, or is advised.  The other hosts must then replicate, at least after a reinit. */
const char *world_stuck(const struct config *config, const struct world *world,
                        size_t *refused);

/* Whether a host with quorum is active. */
bool world_is_served(const struct config *config, const struct world *world);

/* Prints the step that is about to be taken in `world`, as in a scene and in words. */
void world_print_step(const struct config *config, const struct world *world,
                      struct step step);
void world_print(const struct config *config, const struct world *world);

#endif
