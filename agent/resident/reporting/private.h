/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_REPORTING_PRIVATE_H
#define OVNHA_AGENT_RESIDENT_REPORTING_PRIVATE_H

#include "agent/loop/child.h"
#include "agent/loop/loop_timer.h"
#include "agent/host/listeners/client_sessions.h"
#include "agent/loop/task.h"
#include "agent/resident/reporting.h"
#include "libovnha/ovsdb/jsonrpc_socket.h"
#include "libovnha/rules/admission.h"
#include "libovnha/rules/northd_stall.h"
#include "libovnha/rules/stagnation.h"

/* Clients are woken in steps: as many in each as the server can take. */
#define WAKE_STEP_MS  100
#define WOKEN_CROWDED 10

/* Listing the clients takes the kernel some milliseconds.  The interval is shorter after
 * a failover, because all clients reconnect and another failover may follow. */
#define LIST_MS         5000
#define LIST_STIRRED_MS 1000

/* Written in relay_clients.c. */
struct resident_relay_clients {
    struct relay_address *heard; /* a list */
    struct ovnha_loop_timer *timer;
    bool is_waking; /* that timer is set */
    json_t *told;   /* NULL: the peers lack this node's lists */
    ovnha_msec listed_at, behind_since;
    ovnha_msec inactive_at; /* when another node was last seen as the active one */
};

/* Sends both kinds of lists, because a busy group keeps only the latest message. */
enum ovnha_result ovnha_reporting_send_clients(struct resident *r, struct ovnha_err *err);

/* The node ID for the clients at the virtual IP. */
#define FORMER_ACTIVE 0

/* Appends those that are not woken yet to `list`, in case the role moves again. */
void ovnha_relay_clients_add_waiting(const struct resident *r, json_t *list);
/* Replaces the clients that node `nodeid` had at `address` with those in `list`. */
void ovnha_relay_clients_hear(struct resident *r, uint32_t nodeid, const char *address,
                              json_t *list);
void ovnha_relay_clients_tell_again(struct resident *r);
void ovnha_relay_clients_close(struct resident *r);

struct resident_clients {
    /* A separate group, because the main group's unknown messages are taken for a
     * node's state.  NULL: not joined. */
    struct ovnha_group *group;
    struct ovnha_loop_timer *timer; /* for the next step of notifications */
    json_t *told; /* the list that this node sent; NULL: the peers lack it */
    ovnha_msec listed_at;
    size_t n_dropped; /* the last ones of that list, which were gone at `worked_since` */
    ovnha_msec worked_since;
    uint64_t accepted;         /* the kernel's count for that list (client_sessions.h) */
    bool is_stranded;          /* neither the role nor the virtual IP is here */
    enum ovnha_tristate muted; /* the relays' sessions at the virtual IP */
    size_t n_heard;
    struct ovnha_client *heard;   /* the former active node's list */
    int step;                     /* of notifying those clients; 0: not started */
    size_t n_prompt;              /* the first ones, whose ports have a long backlog */
    uint32_t queue[OVNHA_DB_MAX]; /* the sockets whose backlog was handled */
    int length[OVNHA_DB_MAX];     /* the backlog that they were given */
    uint32_t privileged_queue[OVNHA_DB_MAX];
    bool crowded[OVNHA_DB_MAX]; /* the backlog of the client port is short */
    ovnha_msec awaited;         /* the servers should have listened since then; or 0 */

    bool is_unstalled[OVNHA_DB_MAX]; /* no demote can have stalled the clients */
};

/* At the Southbound client port. */
struct resident_admission {
    struct ovnha_admission rule;
    size_t i;
    struct ovnha_client_queue queue;
    bool is_unknown;  /* the last attempt to set its filter has failed */
    unsigned dropped; /* the share that its filter has */
};

/* admit.c.  Call ovnha_admit_clients() in each turn while it withholds clients. */
int ovnha_admit_backlog(const struct resident *r, size_t i, uint16_t client_port);
void ovnha_admit_clients(struct resident *r, size_t i,
                         const struct ovnha_client_queue *queue);
void ovnha_admit_all(struct resident *r);

#define RESIDENT_WAITERS_MAX 32
#define RESIDENT_WHERE_SIZE  2048 /* three names, and an address per database */

struct resident_where {
    size_t n_waiters;
    struct resident_waiter {
        struct ovnha_request *request;
        char known[RESIDENT_WHERE_SIZE]; /* the last answer that it received */
    } waiter[RESIDENT_WAITERS_MAX];
};

#define RESIDENT_INQUIRERS_MAX 16

/* One status query runs at a time, and answers all requests that arrive meanwhile. */
struct resident_inquiry {
    int64_t number;  /* of the last query */
    json_t *answers; /* by node; NULL: no query is running */
    json_t *judged;  /* this node's verdict */
    size_t n_requests;
    struct ovnha_request *request[RESIDENT_INQUIRERS_MAX];
    qb_loop_timer_handle timer;
    json_t *given; /* this node's cached answer */
    ovnha_msec given_at;
};

/* Written in northd_stall.c. */
struct resident_changes {
    struct ovnha_task task;
    ovnha_msec due_at;
    struct ovnha_northd_stall stall;
};

struct ovnha_verify {
    /* The step that a command on this node waits for. */
    struct {
        struct ovnha_request *request; /* NULL: none */
        json_t *step, *answers;
        ovnha_msec repeat_at, deadline;
    } asked;

    /* The running session, whichever node began it. */
    char session[OVNHA_UUID_SIZE]; /* "": none */
    ovnha_msec expires_at;

    /* This node's part in it. */
    json_t *step;   /* the last one; NULL before the first */
    json_t *answer; /* NULL while the child works on it */
    struct ovnha_child child;
    struct jsonrpc_socket to_child; /* on child.fd */
};

#define RESIDENT_ASKERS_MAX 32

struct resident_asker {
    struct ovnha_request *request;
    bool of_all;
    ovnha_msec at;
};

struct resident_reporting {
    size_t n_askers;
    struct resident_asker asker[RESIDENT_ASKERS_MAX]; /* the oldest is the first */
    struct resident_changes changes;
    struct resident_clients clients;
    struct resident_relay_clients relay_clients;
    struct resident_admission admission;
    struct resident_where where;
    struct resident_inquiry inquiry;
    json_t *change; /* when and why this node was last promoted; NULL: unknown */
    struct ovnha_verify verify;
    struct ovnha_stagnation promotion_wait, resync_wait; /* written in waits.c */
    struct ovnha_role_history *role_history; /* private to its file; may be NULL */
    struct resident_journal *journal;        /* journal_state.h; may be NULL */
};

/* This node's part of the report. */
json_t *ovnha_resident_answer_to_json(const struct resident *r);

/* This node's history, and how that of each present peer relates to it; or NULL. */
json_t *ovnha_reporting_own_history(const struct resident *r);
/* NULL unless this node's state may not be the site's.  The object has "site-record" if
 * that is known. */
json_t *ovnha_reporting_dispute(const struct resident *r);
/* A new object {NODE: true} of the nodes that their histories keep from replicating until
 * an administrator acts. */
json_t *ovnha_reporting_held_nodes(const struct resident *r);

/* {"promotion-ms", "resync-ms"}: for how long each wait has made no progress. */
json_t *ovnha_reporting_waits(const struct resident *r);
/* NULL without a quorum device. */
json_t *ovnha_reporting_witness(const struct resident *r);

/* {"ms", "failing"} on the active node, and otherwise null. */
json_t *ovnha_reporting_northd_stall(const struct resident *r);

/* Collects all nodes' reports, for at most a second.  Takes `judged`. */
void ovnha_resident_inquire(struct resident *r, struct ovnha_request *request,
                            json_t *judged);
/* Why this active node keeps the role although it would give way, or "". */
json_t *ovnha_reporting_reason_to_stay(const struct resident *r);
/* {TABLE: {"row", "reason", ...}}, without the tables that have not decided yet. */
json_t *ovnha_reporting_deciding_rows(const struct resident *r);

#endif
