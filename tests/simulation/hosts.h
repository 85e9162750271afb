/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_TESTS_SIMULATION_HOSTS_H
#define OVNHA_TESTS_SIMULATION_HOSTS_H

#include <qb/qbloop.h>

#include "agent/loop/control_server.h"
#include "agent/cluster/provider.h"
#include "libovnha/protocol/repl_state.h"
#include "tests/lib/mock.h"
#include "tests/lib/resident_state.h"
#include "tests/fault/model.h"

/* Two or three hosts in memory, each with the resident helper as it is shipped, and a
 * clock of the test's own: minutes of a cluster take milliseconds, and each run of a seed
 * is the same.
 *
 * provider.c implements the cluster interface.  The other files replace the rest of the
 * daemon's environment at link time (tests/README.md): hosts.c has the clock, the event
 * loop, power and network; servers.c OVN's databases and replication; gates.c the gates
 * of synchronous mode; northd.c ovn-northd; pacemaker.c the caller of operations;
 * bookkeeping.h Pacemaker's records of the nodes; clients.h the path of the clients;
 * disks.h durable mode and the faults of disks; witness.h the quorum device.  Files are
 * real, in one directory for each host. */

#define HOSTS_MAX  3
#define DATABASES  2
#define WRITES_MAX 4096
#define POLLS_MAX  32
#define GROUP_FD   1
#define CALL_MS    60000 /* from the call of each operation to its deadline */

/* What a database holds. */
struct copy {
    unsigned version;        /* no two contents have the same */
    unsigned client_version; /* the last version that a client made */
    json_t *keys;            /* ovnha's own */
    int lineage;             /* lineages.h */
    int64_t written_at_ms;   /* the last change of its file, by the wall clock */
    bool write[WRITES_MAX];
};

struct polled {
    int fd; /* 0: none */
    void *aux;
    qb_loop_poll_dispatch_fn readable;
};

enum resource_role { ROLE_STOPPED, ROLE_STARTED, ROLE_PROMOTED };

struct operation_result {
    uint32_t id; /* 0: none */
    bool shows_stopped;
};

/* As Pacemaker sees a host. */
struct managed {
    enum resource_role role;
    const char *calling; /* the action that is under way; NULL: none */
    ovnha_msec called_at;
    struct ovnha_request *request;
    bool is_unknown; /* Pacemaker has begun anew, and asks what runs */
    bool is_to_recover, is_banned, is_standby, is_to_reload;
    bool has_failed_stop;  /* so the host must be fenced */
    bool rests_on_monitor; /* a reload has replaced the promote in the history */
    bool is_demoting;      /* as the first part of a stop */
    bool is_left_alone;    /* nothing is called for here, for whatever reason */
    unsigned role_changes; /* promotions and demotions that were called for */
    char notify_of[OVNHA_NODE_SIZE]; /* who was promoted, and is to be told */
    ovnha_msec monitor_at, start_at;
    struct operation_result last_result; /* recurring monitors do not count */
};

/* What it says is in the host's world. */
struct modelled_northd {
    pid_t pid; /* 0: it does not run */
    bool is_busy;
    enum ovnha_northd_status before; /* it fell silent */
    ovnha_msec loaded_at;
    int n_waiting; /* for its answer, since then */
};

/* The state of follow_flushes().  All zeros: nothing is flushed or awaited. */
struct flush_wait {
    unsigned flushed, awaited; /* versions */
    unsigned flush;            /* the number of the one that is awaited; 0: none */
};

struct modelled_announcement {
    int number; /* 0: none */
    char text[4096];
};

struct modelled_feeder {
    bool is_wanted;
    bool is_waiting; /* in feeder/wait */
    bool backs_off;  /* its server connects only when the daemon tells it to */
    unsigned told_serial;
    struct modelled_announcement announcement; /* that awaits its receipt */
    int receipt;                               /* the number in the last one */
    uintptr_t n_requests; /* a delivery for an earlier number is void */
    struct ovnha_control_link *link;
};

struct directory_fault {
    int errnum; /* of each write */
    bool is_stalled;
};

/* A replica's session at a gate.  Epochs are versions of the database. */
struct modelled_session {
    json_int_t id;           /* 0: none */
    unsigned number;         /* the replica's count of its sessions */
    unsigned written;        /* the last epoch that the replica has answered for */
    struct flush_wait flush; /* of its feeder, which holds that answer */
    unsigned confirmed;
    ovnha_msec owed_since; /* 0: it owes no confirmation */
    int announced, receipt;
};

struct modelled_gate {
    bool is_wanted, is_hung;
    pid_t pid;    /* 0: it does not run */
    bool is_open; /* it was told whom to await, and not to hold */
    json_int_t awaited[HOSTS_MAX], tracked[HOSTS_MAX];
    struct modelled_session session[HOSTS_MAX];
    struct flush_wait flush;
    unsigned released;
    unsigned shown;            /* the last epoch that clients have read */
    unsigned exempt;           /* by gate/release */
    unsigned held[WRITES_MAX]; /* the epoch of each write whose reply is held, or 0 */
    int n_held, first_held;    /* no earlier write is held */
    struct modelled_announcement announcement;
    struct gate_link *link;
};

struct modelled_view {
    int delay_ms;    /* of each read's result */
    int swap_ms;     /* until a swap takes effect */
    bool fails;      /* each read does */
    bool is_stopped; /* the present child is, as by SIGSTOP */
    bool owes_swap;  /* a slow swap has been sent, and has not taken effect yet */
    unsigned n_reads;
    uintptr_t n_requests; /* a delivery for an earlier number is void */
    ovnha_msec due;
    bool has_result;
};

// NOLINTNEXTLINE(clang-analyzer-optin.performance.Padding): grouped by subject
struct host {
    char name[OVNHA_NODE_SIZE], addr[OVNHA_ADDR_SIZE], directory[64];
    uint32_t id;
    int side; /* of the network, when it is cut */
    bool is_on, has_full_disk, is_in_maintenance, has_maintenance_rule;
    bool is_outside;       /* its cluster is stopped, but its network works */
    bool has_left_running; /* ... and Pacemaker last saw its instance run */
    bool is_unplugged;     /* ... or its network does not work after all */
    bool lacks_pacemaker;  /* only that is stopped; has_left_running applies */
    bool is_removed;       /* from the cluster; it cannot be switched on */
    unsigned n_renames;
    char removed_ids[16 * OVNHA_UUID_SIZE]; /* its voter ID at each removal */
    bool awaits_fencing;          /* it is off, but Pacemaker does not know that yet */
    ovnha_msec fenced_at;         /* or 0 */
    uint64_t appended[DATABASES]; /* to each file, since its last compaction */
    ovnha_msec mounted_at;        /* when a volume replaced its state directory */
    bool is_stuck;                /* its databases' connections stand still */
    bool has_stuck_southbound;    /* only that connection does */
    bool is_loading;      /* its servers have connected, and do not replicate yet */
    bool has_met_all;     /* of two hosts that is quorum */
    bool has_silent_cib;  /* what is asked of it may happen all the same */
    bool has_hung_cib;    /* it answers nothing, and does nothing */
    bool is_over;         /* the helper's loop was stopped */
    bool is_mute;         /* ... or it was killed, and says nothing any more */
    bool has_lost_socket; /* somebody has cleared its directory */
    unsigned life;        /* counts its helpers, and ... */
    unsigned worker;      /* ... their workers */

    struct resident *helper; /* NULL: it does not run */
    ovnha_control_command *command;
    struct polled poll[POLLS_MAX];
    json_t *environment; /* of its agent */
    struct ovnha_invocation invocation;
    struct managed managed;

    struct world world;   /* its servers */
    bool is_busy;         /* one that says nothing uses its processor */
    bool loses_worker;    /* the next one crashes before it has done anything */
    bool has_slow_northd; /* it takes long to start */
    bool lacks_processes; /* none can be started */
    bool has_other_files; /* than its helper has noted */
    bool has_newer_schema, has_unknown_schema;
    bool has_lost_worker;
    bool logs_violation, has_silent_log;   /* one server, until its daemon notices that */
    void (*after_work)(struct host *host); /* runs before the daemon hears of a worker */
    bool has_taken_port, has_unusable_key, has_full_run; /* for the checks of a start */
    bool has_failed_sync;                                /* of its first database */
    const struct ovnha_step *failing_step; /* each step of this kind and database fails */
    const char *version;                   /* that its daemon reports, or NULL for ours */
    int protocol;                          /* likewise, or 0 */
    bool ignores_witness;                  /* its heartbeats do not mention one */
    bool lacks_announcements;              /* its gates and feeders, as in 1.4.0 */
    pid_t pid[DATABASES];
    unsigned session[DATABASES]; /* counts those of a replica, and ... */
    pid_t source[DATABASES];     /* ... with whom the last one is */
    bool is_refused[DATABASES];  /* it gets no session with any source */
    struct copy copy[DATABASES];
    struct modelled_northd northd;
    struct modelled_gate gate[DATABASES];
    bool has_hung_replica_gate; /* of an asynchronous Southbound; it is never restarted */
    bool cannot_check_gate, cannot_start_gate, cannot_flush;
    const char *probe_violation, *probe_error; /* of the ordering probe, or NULL */
    const char *obstacle; /* what a check before the start of its gate finds */
    int task_ms;          /* added to the duration of each task, such as a flush */
    int n_scores_to_refuse;
    int dropped_score;     /* the CIB has lost it, but attrd has not; or 0 */
    int write_ms;          /* what a state file needs; flushes stall if it is not 0 */
    int flush_ms;          /* what the last flushes that ended have taken */
    int download_ms;       /* for which a new ovn-northd blocks its Southbound server */
    int update_bytes;      /* that it owes a gate when it is late, if they are many */
    int confirm_ms;        /* how long it takes to confirm, as a replica */
    ovnha_msec flushed_at; /* earlier writes survive a power loss */
    const char *bypass;    /* a remote that goes around the gate */

    struct modelled_feeder feeder[DATABASES];
    int database_flush_ms; /* added to each flush of a database, in durable mode */
    struct directory_fault state_directory, runtime_directory;
    bool awaits_runtime_directory;

    struct modelled_view view;
    struct simulated_group *group;
    ovnha_quorum_callback *quorum_changed;
    void *quorum_aux;
    bool has_forced_quorum;  /* of three hosts; it ends when another host joins */
    bool has_unsettled_ring; /* Corosync reports nothing, but shows its members */
    unsigned muted_in_life;  /* address_stories.c */
    uint64_t ring;
    struct ovnha_repl_state shared; /* in its CIB, ... */
    struct ovnha_repl_state before; /* ... there before the last change, and ... */
    uint64_t epoch;                 /* ... how often it was changed */
    bool is_set_back;               /* somebody has put back an older one */
    uint64_t frozen_version;        /* of the CIB's file, while it lacks Pacemaker */
    bool is_frozen_unmanaged;       /* according to that file */
    bool are_all_frozen_unmanaged;  /* ... the other nodes are, too */
};

extern struct host hosts[HOSTS_MAX];
extern size_t n_hosts;
extern struct host *here; /* whose code runs; NULL: nobody's */
extern bool has_fencing, has_watchdogs, is_in_maintenance;
extern uint64_t database_bytes;   /* of each one */
extern uint64_t reload_bytes;     /* what each reload adds to a file */
extern bool is_address_here;      /* false: no daemon finds the virtual IP */
extern const char *address_owner; /* OVNHA_CIB_ADDRESS outside maintenance */
extern const char *former_active; /* OVN_REPL_INFO */
extern bool has_lost_link; /* the first of two that each host has; corosync goes on */

/* Two or three; all are off, and have never run.  `watch` is called after each event. */
void begin_hosts(size_t n, unsigned seed, void (*watch)(void));
void end_hosts(void);
struct host *add_host(void); /* a third one, which is off */

/* Let this much time pass. */
void pass(ovnha_msec ms);
/* Call this later, unless the host's helper has ended by then. */
void later(struct host *host, int ms, void (*run)(void *aux), void *aux);
/* Call this later in any case, but not while the host is blocked (disks.h). */
void later_on(struct host *host, int ms, void (*run)(void *aux), void *aux);
int any_of(int n); /* 0 to n - 1 */

void clear_copy(struct copy *copy);

void power_on(struct host *host);
void power_off(struct host *host);
void replace_disk(struct host *host);                  /* of one that is off */
void rename_host(struct host *host, const char *name); /* likewise */
/* Its helper begins anew, without a record, or with one that nobody can read. */
void forget_record(struct host *host);
void damage_record(struct host *host);
void cut_off(struct host *host);
void end_corosync(struct host *host); /* Pacemaker sees the host no more either */
void heal(void);
bool is_reached(const struct host *from, const struct host *to);
bool is_routed(const struct host *from, const struct host *to); /* without Corosync */
/* manual_stories.c: the server that listens on a replication port, or NULL. */
const struct model_server *find_listener(const char *method);
/* Each would have blocked a job for a timeout.  That of a task delays the task instead.
 */
extern unsigned n_unanswered_probes;
#define PROBE_TIMEOUT_MS 1200
extern int probe_held_ms; /* for which the probes of a task have held connections */

/* Only a fault of a directory may keep it from starting. */
void begin_helper(struct host *host);
void kill_helper(struct host *host);
void make_readable(struct host *host, int fd);
/* A command of its control socket; NULL when it is refused. */
json_t *ask_helper(struct host *host, const char *method, const char *argument);

/* servers.c: a server dies, with its file whole. */
void kill_server(struct host *host, size_t i);
/* By ovn-ctl or a unit: the servers serve what is in their files. */
void start_by_hand(struct host *host);
/* It says nothing for so long: it is busy, or hangs. */
void silence_server(struct host *host, size_t i, bool is_busy, int ms);
/* The restart of a dead server takes `ms`, during which it runs and does not respond. */
void begin_loading(struct host *host, size_t i, int ms);
/* What was not on disk yet is gone, too: the last second. */
void lose_power(struct host *host);
/* Replaces the files of a host that is off with those of a minute ago. */
void restore_files(struct host *host);
void replicate(void);
bool accepts_writes(const struct host *host);
void write_row(struct host *host, int n); /* into each database */
unsigned version_of_write(size_t i, int n);
extern bool clients_skip_southbound; /* the active node sees no write there */
pid_t new_pid(void);

/* northd.c: it dies, or says nothing for so long. */
void end_northd(struct host *host);
void silence_northd(struct host *host, bool is_busy, int ms);
void begin_northd(struct host *host, enum ovnha_northd_status before);
void keep_northd_lock(struct host *host);

/* gates.c.  A scenario begins with the product's defaults, unless stories.h says
 * otherwise: SYNCHRONOUS, for both databases, and durable. */
enum synchronous_mode { ASYNCHRONOUS, SYNCHRONOUS, STRICTLY_SYNCHRONOUS };
extern enum synchronous_mode synchronous_mode;
extern bool is_durable; /* never in asynchronous mode */
/* For daemons and operations that start from now on. */
void set_synchronous_mode(enum synchronous_mode mode);
bool is_synchronous(size_t i);
extern bool is_acknowledged[DATABASES][WRITES_MAX]; /* a gate has released the reply */
void kill_gate(struct host *host, size_t i);
void kill_gates(struct host *host);
/* Whether connections to database `i` can be made, and whether data flows. */
bool gate_listens(const struct host *host, size_t i);
bool gate_forwards(const struct host *host, size_t i);
void hold_reply(struct host *host, size_t i, int n);
void run_gate(struct host *host, size_t i);
void execute_gate_step(const struct ovnha_step *step);

/* volume_stories.c: a volume was mounted after the servers started; a server starts. */
bool has_unloaded_files(const struct host *host);
void load_file(struct host *host, size_t i);

/* reinit.c: returns the output, or NULL if the tool fails.  The caller frees it. */
char *run_crm_attribute(const char *action, const char *name);

/* attribute_stories.c */
void store_attribute(const struct host *host, const char *name, const char *value);

/* view.c: delays or fails the requests to the CIB, or ends that. */
void disturb_view(struct host *host);
void restore_view(struct host *host);

/* provider.c */
extern const struct ovnha_provider_class simulated_provider;
/* The network or a host's power has changed. */
void regroup(void);
/* Corosync reports on its present ring again. */
void report_quorum(void);
/* Somebody puts back the whole configuration, as it was before the last change. */
void set_back_cib(struct host *host);
/* The same with the configuration of another cluster. */
void push_foreign_cib(struct host *host, const struct ovnha_repl_state *record);
bool is_quorate(const struct host *host);
/* An administrator gives quorum to a host that is alone. */
void force_quorum(struct host *host);
/* Whether the other hosts then have quorum too, and so a Pacemaker of their own. */
bool has_two_quorums(void);
/* Pacemaker is about to stop, and will no longer write the CIB's file. */
void freeze_saved_cib(struct host *host);
/* Checks what must hold when `here` sends a swap. */
void assert_may_swap(const struct ovnha_repl_state *fresh);

/* pacemaker.c.  A move is voluntary if the active node's servers run, and only its score
 * has it demoted. */
extern unsigned n_voluntary_moves, n_failed_operations;
extern int promoted_max;
extern bool fencing_fails;  /* for a host that does not just lose power */
extern bool keeps_monitors; /* is_in_maintenance stands for an unmanaged resource */
bool needs_demote(struct host *host); /* before a stop */
extern bool ignores_negative_scores;  /* there are no such moves */
unsigned count_role_changes(void);
extern unsigned hosts_with_failed_promotion; /* a set, which the reader clears */
void begin_pacemaker(void);
void forget_host(struct host *host); /* it was lost */
void retry_call(struct host *host);  /* its helper died */
void put_off_monitors(void);         /* for a minute: nothing is put right by one */
void restart_pacemaker(void);        /* of what it was told, nothing is left */
struct host *promoted_host(void);    /* where there is quorum; or NULL */
/* Who would be promoted if `active` had -INFINITY and `target` the best score; or NULL.
 */
const struct host *forecast_promotion(const struct host *active,
                                      const struct host *target);
const char *agent_variable(const char *name, void *environment);

#endif
