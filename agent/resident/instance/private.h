/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_INSTANCE_PRIVATE_H
#define OVNHA_AGENT_RESIDENT_INSTANCE_PRIVATE_H

#include <ovnha/recovery.h>

#include "agent/host/checks/tls_note.h"
#include "agent/host/service/northd_lock.h"
#include "agent/host/service/server_log.h"
#include "agent/loop/control_link.h"
#include "agent/loop/loop_timer.h"
#include "agent/loop/task.h"
#include "agent/resident/instance.h"
#include "libovnha/base/disk_wait.h"

/* A process whose exit wakes the loop. */
struct resident_pin {
    pid_t pid; /* 0: none */
    int pidfd;
    pid_t missed; /* had already exited; 0: none */
};

struct resident_watch {
    struct resident_pin pin[OVNHA_DB_MAX + 1]; /* the servers, then ovn-northd */
    pid_t unmonitored[OVNHA_DB_MAX]; /* the server whose --monitor was terminated */
    int netlink;                     /* -1: not open */
};

#define NORTHD_RESTARTS_MAX 5

struct resident_northd {
    ovnha_msec restarted_at[NORTHD_RESTARTS_MAX];
    pid_t pid;                      /* 0: not running */
    struct ovnha_control_link link; /* open while a request is outstanding */
    bool unanswered;
    ovnha_msec ask_at;
    enum ovnha_northd_status status;  /* from the last reply */
    ovnha_msec replied_at;            /* the time of that reply */
    ovnha_msec standby_since;         /* every reply since then was "standby" */
    ovnha_msec standby_until;         /* until then, a lasting "standby" counts */
    ovnha_msec right_at;              /* when the status was last as expected */
    struct ovnha_stall stall;         /* since the last reply */
    enum ovnha_stall_verdict stalled; /* OVNHA_NOT_STALLED: it is not judged */
    bool has_loaded;                  /* this process has downloaded Southbound */
};

struct resident_standby {
    pid_t pid; /* the ovn-northd that the other members describe, or 0 */
    enum { PAUSE_NONE, PAUSE_DUE, PAUSE_SENT } pause; /* until the next reply */
    struct ovnha_northd_lock lock;
    ovnha_msec steal_at; /* not before */
    pid_t refused_by;    /* a server that grants no lock as a replica */
    ovnha_msec lend_at;  /* not before */
    bool was_lent;       /* in the current session */
    bool has_computed;   /* since then */
    bool is_frozen;      /* by SIGSTOP, during a promotion */
};

struct resident_early {
    ovnha_msec heard_at; /* the last message from any daemon, including this one */
    struct ovnha_loop_timer *timer; /* for the silence after it; may be NULL */
    ovnha_msec suspected_since;     /* the active node seems lost; or 0 */
    ovnha_msec until;               /* ovn-northd is wanted to compute */
};

struct resident_replica_restart {
    bool was_running; /* all servers ran as replicas, and no crash was handled since */
    bool must_follow; /* a restarted server has no source yet */
    struct ovnha_restarts past;
};

#define FEEDER_RESTARTS_MAX 5

/* The relays' feeders that the daemon serves for one database on this node.  Any further
 * feeder gets no answers, and fetches every row. */
#define RELAY_FEEDERS_MAX 4

struct resident_feeder {
    struct resident *r;
    size_t i;

    /* feeder_link.c */
    char control[OVNHA_PATH_SIZE];
    struct ovnha_control_link link;
    json_t *status; /* the feeder's last one; NULL while the link is closed */
    enum ovnha_feeder_state state;
    ovnha_msec heard_at;
    bool is_loss_logged;       /* since the feeder last sent a status */
    ovnha_msec repeat_at;      /* when the open question is sent next */
    unsigned retries;          /* since the feeder started or last replicated */
    json_int_t replicating;    /* the last session that has replicated */
    ovnha_msec replicating_at; /* when it began to */

    /* feeders.c */
    ovnha_msec silent_since, act_at;
    int64_t waiting_gate; /* the last one that has ended the pause until `act_at` */
    ovnha_msec restarted_at[FEEDER_RESTARTS_MAX];
    ovnha_msec excused_until; /* its failures are attributed to a bad file */
    struct ovnha_task apply;
    json_int_t applied; /* the last session for which that task was started */
    json_int_t refused; /* the last session that could not go on */
    unsigned refusals;  /* such sessions, since a feeder last replicated or failed */
};

/* The nodes for whose keys this node keeps hashes, including itself. */
#define HASHES_MAX 5

struct resident_hashes {
    const struct ovnha_context *context;
    size_t i, slot;
    uint32_t nodeid;
    char key[32];   /* "": the slot is unused */
    uint64_t stamp; /* of the database file before the last run */
    ovnha_msec heard_at, due;
};

/* Written in certificate.c. */
struct resident_certificate {
    bool known;
    int64_t until; /* the first expiry in the servers' chains, in s since 1970 */
    char ends[32]; /* "2026-12-31 23:59:59Z"; "": not soon */
    struct ovnha_tls_report report;
    ovnha_msec due;
    uint64_t stamp;         /* of the files and servers at the last check */
    struct ovnha_task task; /* runs openssl */
};

/* Written only in attachment.c. */
struct resident_attachment {
    char id[OVNHA_UUID_SIZE]; /* "": not attached */
    char source[OVNHA_NODE_SIZE];
    ovnha_msec began_at;
    struct ovnha_attachments recent;
    bool confirmed;
};

struct ovnha_divergence {
    /* By database: "tables", "preserved", and the server's "pid" and replication "stream"
     * at the time.  Every new replication session reloads the whole database.
     * "logged" means that the server itself has reported the difference. */
    json_t *databases; /* NULL: there is no finding */
    bool reloaded[OVNHA_DB_MAX];
    bool compaction_requested[OVNHA_DB_MAX];
};

struct resident_instance {
    /* The last check. */
    ovnha_msec looked_at;
    struct ovnha_facts facts;
    struct ovnha_stall stall[OVNHA_DB_MAX];
    enum ovnha_stall_verdict stalled[OVNHA_DB_MAX]; /* as last logged */
    bool waits_for_disk;
    char hung_disk[OVNHA_DISK_PATH_SIZE];
    bool marks_known;
    struct ovnha_copy_marks marks[OVNHA_DB_MAX];
    uint64_t marks_stamp[OVNHA_DB_MAX]; /* of each file before its marks were read */
    ovnha_msec marks_due; /* when they are read even if no file has changed */
    char barrier_seen[OVNHA_UUID_SIZE];
    bool content_known;
    struct ovnha_summary_reader content_reader;
    bool populated;
    char content[OVNHA_CONTENT_SIZE];
    char schema[OVNHA_DB_MAX][32]; /* the versions */
    struct ovnha_task schema_reader;
    ovnha_msec schema_due;

    bool served; /* written only in instance.c */
    struct resident_attachment attachment;
    struct ovnha_divergence divergence; /* written only in divergence.c */
    struct ovnha_server_log log[OVNHA_DB_MAX];
    struct resident_log_check {
        ovnha_msec due;       /* of the next check of the levels */
        ovnha_msec reload_at; /* after the last violation, or 0 */
        ovnha_msec pause_ms;
        bool has_failed; /* the last check got no answer */
    } log_check[OVNHA_DB_MAX];

    /* follow.c */
    ovnha_msec loads_since;      /* this replica waits for its turn to load; or 0 */
    ovnha_msec reconnected_for;  /* when the last handled generation was first seen */
    int64_t reconnected_to_gate; /* the last ovnha_peers_waiting_gate() */
    bool is_ahead_of_disk;       /* it has rows that the active node could not flush */
    ovnha_msec lacking_since;    /* nothing arrives from a present active node; or 0 */

    struct ovnha_announced tried; /* last, since this replica fell out of sync */

    struct resident_replica_restart replica_restart;
    struct resident_certificate certificate;
    struct resident_watch watch;
    struct resident_northd northd;
    struct resident_standby standby;
    struct resident_early early;
    struct resident_feeder feeder[OVNHA_DB_MAX];
    struct resident_feeder relay_feeder[OVNHA_DB_MAX][RELAY_FEEDERS_MAX];
    struct resident_answer *answers; /* a list, private to feeder_answers.c */

    /* feeder_hashes.c */
    struct resident_hashes hashes[OVNHA_DB_MAX][HASHES_MAX];
    struct resident_hashes *hashing; /* what `hasher` renews, or NULL */
    struct ovnha_task hasher;
    char own_key[32]; /* for a database without a relay's key */
};

/* Call on every turn. */
void ovnha_feeder_hashes_run(struct resident *r);

/* Connects to the feeders of database `i` that have started, and repeats their questions.
 */
void ovnha_feeder_links_run(struct resident *r, size_t i);
/* The feeder of the relay with client_resume=yes, or NULL. */
const struct resident_feeder *ovnha_feeders_find_relay(const struct resident *r);
void ovnha_feeder_link_close(struct resident_feeder *feeder);
/* A member of the feeder's status or of its "resume"; "" or 0 if there is none. */
const char *ovnha_feeder_text(const struct resident_feeder *feeder, const char *key);
json_int_t ovnha_feeder_number(const struct resident_feeder *feeder, const char *key);

/* Whether to start the paused ovn-northd that a resume has postponed. */
bool ovnha_instance_northd_is_due(const struct resident *r);
/* Drops an outstanding request to ovn-northd.  The next turn sends another one. */
void ovnha_instance_ask_northd_again(struct resident *r);

/* Call on every turn.  Returns whether a promotion of this node is likely. */
bool ovnha_early_is_wanted(struct resident *r);

void ovnha_standby_run(struct resident *r);
/* A pause has outlasted the promotion.  The next reply of ovn-northd ends it. */
bool ovnha_standby_owes_resume(const struct resident *r);
/* Takes a reply of ovn-northd.  One that waits for the daemon's lock counts as paused. */
enum ovnha_northd_status ovnha_standby_hear(struct resident *r,
                                            enum ovnha_northd_status status);
/* Leaves ovn-northd paused, as the operations do. */
void ovnha_standby_stop(struct resident *r);

/* Part of each check. */
void ovnha_instance_update_content(struct resident *r);

/* The facts for the next connection of database `i`. */
struct ovnha_resync_facts ovnha_instance_resync_facts(const struct resident *r, size_t i);

/* Asks the server whether its source is a feeder, since the last check can be outdated.
 */
bool ovnha_instance_is_still_fed(const struct resident *r, size_t i);

/* Makes replica `i` connect to `source` at once.  `excluded` is the new list of excluded
 * tables, or NULL.  Returns false, after logging why, if the server was not told to. */
bool ovnha_instance_reconnect(const struct resident *r, size_t i, const char *source,
                              const char *excluded);

/* The token of the current attachment was read back from all databases. */
void ovnha_instance_attachment_confirmed(struct resident *r);

/* Takes `operations`.  The caller owns *results, which is NULL after a failure. */
[[nodiscard]] enum ovnha_result ovnha_resident_transact(struct resident *r, size_t i,
                                                        json_t *operations,
                                                        json_t **results,
                                                        struct ovnha_err *err);
void ovnha_resident_watch_northd(struct resident *r, pid_t pid);

/* divergence.c.  Part of each check, before the attachment is judged. */
void ovnha_divergence_read_logs(struct resident *r);
/* Whether server `i` has logged a violation in this session, and may reload now. */
bool ovnha_divergence_needs_reload(const struct resident *r, size_t i);
void ovnha_divergence_session_ended(struct resident *r, size_t i);

/* schemas.c */
void ovnha_instance_read_schemas(struct resident *r);

/* unflushed.c.  Call on every turn. */
void ovnha_instance_guard_unflushed_rows(struct resident *r);

static inline const char *db_name(const struct resident *r, size_t i)
{
    return r->instance->facts.settings.db[i].database->name;
}

#endif
