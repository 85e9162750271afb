/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_VIEW_OVERVIEW_H
#define OVNHA_CLI_VIEW_OVERVIEW_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <jansson.h>

#include <ovnha/endpoint.h>
#include <ovnha/err.h>

#include "agent/resident/reporting/answer_fields.h"
#include "cluster.h"
#include "finding.h"
#include "histories.h"
#include "libovnha/protocol/reason.h"
#include "listeners.h"

/* All that `ovnha status` and `ovnha metrics` show, gathered once: what Pacemaker says of
 * the cluster, and what the daemons say of each node.  Either may be missing.
 *
 * Texts are "" and numbers -1 where nothing is known.  The members that a daemon reports
 * directly are the rows of answer_fields.h. */

#define OVNHA_OVERVIEW_WORD     32
#define OVNHA_OVERVIEW_TEXT     256

#define OVNHA_OVERVIEW_ITEMS 4 /* more are not shown */

struct ovnha_overview_list {
    size_t n;
    char item[OVNHA_OVERVIEW_ITEMS][OVNHA_OVERVIEW_TEXT];
};

#define OVNHA_MEMBER(type, member, ...) OVNHA_MEMBER_##type(member);
#define OVNHA_MEMBER_WORD(member)       char member[OVNHA_OVERVIEW_WORD]
#define OVNHA_MEMBER_TEXT(member)       char member[OVNHA_OVERVIEW_TEXT]
#define OVNHA_MEMBER_MESSAGE(member)    char member[OVNHA_ERR_SIZE]
#define OVNHA_MEMBER_METHOD(member)     char member[OVNHA_METHOD_SIZE]
#define OVNHA_MEMBER_FLAG(member)       bool member
#define OVNHA_MEMBER_NUMBER(member)     int64_t member
#define OVNHA_MEMBER_MS(member)         int64_t member
#define OVNHA_MEMBER_LIST(member)       struct ovnha_overview_list member

struct ovnha_overview_damage {
    OVNHA_DAMAGE_FIELDS(OVNHA_MEMBER)
};

/* A replica that slows down the writes of a gate. */
struct ovnha_overview_slow {
    char node[OVNHA_NODE_SIZE];
    int64_t mean_us; /* for a confirmation */
    bool loses_packets;
};

struct ovnha_overview_gate {
    bool configured; /* the database is synchronous; otherwise the rest is zero */
    OVNHA_GATE_FIELDS(OVNHA_MEMBER)
    size_t n_slow;
    struct ovnha_overview_slow slow[OVNHA_OVERVIEW_ITEMS];
};

/* A gate on this host that no daemon has reported, by its own status. */
struct ovnha_overview_local_gate {
    const char *db; /* "nb" */
    int64_t held_ms;
    bool is_shut; /* it releases nothing until a daemon gives it new orders */
};

struct ovnha_overview_package {
    OVNHA_PACKAGE_FIELDS(OVNHA_MEMBER)
};

struct ovnha_overview_service {
    OVNHA_SERVICE_FIELDS(OVNHA_MEMBER)
};

/* One database on one node. */
struct ovnha_overview_db {
    OVNHA_DB_FIELDS(OVNHA_MEMBER)
    bool unwritable;   /* its server cannot write: that is what the trouble is */
    int64_t lag_bytes; /* sent by the active, and not read */
    int64_t lag_ms;    /* for how long it has not read what it was sent */
    struct ovnha_overview_damage damage;
    struct ovnha_overview_package package;
    struct ovnha_overview_gate gate;
    struct ovnha_overview_service service;
};

struct ovnha_overview_synchronous {
    OVNHA_SYNCHRONOUS_FIELDS(OVNHA_MEMBER)
};

/* The row that decided in one table of doc/development/decision.md. */
struct ovnha_overview_row {
    char name[OVNHA_OVERVIEW_WORD]; /* "": the daemon has reported none */
    char reason[OVNHA_OVERVIEW_TEXT];
};

struct ovnha_overview_decision {
    struct ovnha_overview_row verdict, service, score, publication, response;
    char condition[OVNHA_OVERVIEW_WORD];   /* for promotion that does not hold, or "" */
    char score_value[OVNHA_OVERVIEW_WORD]; /* which Pacemaker may not have yet */
    char operation[OVNHA_OVERVIEW_WORD];   /* that got the response */
};

/* What is known from a node's helper. */
enum ovnha_heard {
    OVNHA_HEARD_NOTHING, /* nobody could be asked */
    OVNHA_HEARD_ABSENT,  /* it has no helper, or none that the others hear */
    OVNHA_HEARD_PRESENT, /* it has one, which was not asked */
    OVNHA_HEARD_SILENT,  /* it was asked and did not answer in time */
    OVNHA_HEARD_ALL,     /* it has answered: the rest is known */
};

#define OVNHA_OVERVIEW_SERVICE_FAILURES 16

struct ovnha_overview_node {
    char name[OVNHA_NODE_SIZE];

    bool in_cluster;                   /* Pacemaker knows it ... */
    const struct ovnha_cli_node *seen; /* ... and sees it so; never NULL */

    bool in_sync, leaving;            /* by the record */
    char banned[OVNHA_OVERVIEW_TEXT]; /* the constraint that keeps it from being promoted
                                       */
    bool excluded;                    /* ... and the databases away from it altogether */

    enum ovnha_heard heard;
    bool is_unsupported; /* its daemon is too old, and so counts as absent */
    OVNHA_NODE_FIELDS(OVNHA_MEMBER)
    enum ovnha_reason reason_code;
    char may_run[OVNHA_ERR_SIZE]; /* why a daemon cannot count it as off, or "" */
    char certificate_ends[32]; /* read it through `seen` */
    bool doubts_witness; /* it follows the quorum, but has no confirmed session */
    bool doubts_peer;    /* it follows the quorum, but its peer does not */
    bool has_lost_path;  /* to the clients: it reaches no port at all */
    bool in_container;
    /* Since when it has waited without progress, in s since 1970; 0: unknown. */
    int64_t awaits_promotion_since, awaits_resync_since;
    struct ovnha_overview_decision decision;
    struct ovnha_node_history history;
    struct ovnha_overview_synchronous synchronous;
    size_t n_dbs;
    struct ovnha_overview_db db[OVNHA_DB_MAX];
};

struct ovnha_overview {
    char resource[OVNHA_NODE_SIZE];
    char top[OVNHA_NODE_SIZE];  /* its clone, which constraints are about, or itself */
    char self[OVNHA_NODE_SIZE]; /* the node that this runs on */

    bool cluster_known;
    char cluster_trouble[OVNHA_ERR_SIZE]; /* why not */
    struct ovnha_cli_cluster cluster;     /* of its failures only those of ours */
    /* Those of separate ovn-northd and ovn-relay resources, and of a bundle's proxy and
     * containers. */
    size_t n_service_failures;
    struct ovnha_cli_failure service_failure[OVNHA_OVERVIEW_SERVICE_FAILURES];
    char older_pacemaker[OVNHA_OVERVIEW_TEXT]; /* of a node (lockout.h), or "" */
    bool guarded;
    bool in_bundle;            /* the instances run in containers */
    int64_t wanted;            /* on so many nodes at most; -1: on all */
    char vip[OVNHA_NODE_SIZE]; /* the resource's name; "": there is none to be seen */
    char vip_address[OVNHA_ADDR_SIZE];
    char vip_node[OVNHA_NODE_SIZE];
    int64_t changed_at;                    /* the last promotion, in s since 1970 */
    char changed_to[OVNHA_NODE_SIZE];      /* ... of whom, or "" */
    char changed_why[OVNHA_OVERVIEW_TEXT]; /* ... and why, as far as that can be seen */
    /* Its times, as in `ovnha history`; -1: unknown. */
    int64_t changed_duration_ms, changed_northd_ms, changed_in_sync_ms;

    bool helper_known;                   /* the helper of this node has answered */
    char helper_trouble[OVNHA_ERR_SIZE]; /* why not */
    bool helper_absent;                  /* nothing listens on its socket */
    bool may_ask;                        /* who runs this may ask it: is root */
    bool serving;
    bool holder_untracked; /* the recorded active node may serve, but has no daemon */
    bool holder_serves;
    char candidacy[OVNHA_OVERVIEW_WORD], reason[OVNHA_OVERVIEW_TEXT];
    enum ovnha_reason reason_code;
    size_t n_awaited;
    char awaited[OVNHA_NODES_MAX][OVNHA_NODE_SIZE];
    struct ovnha_histories histories;

    /* The synchronous databases, by the parameters or else by the daemons. */
    size_t n_synchronous;
    char synchronous[OVNHA_DB_MAX][OVNHA_OVERVIEW_WORD];
    bool synchronous_strict, synchronous_durable;
    size_t n_confirming; /* the replicas that must confirm a write */
    char confirming[OVNHA_NODES_MAX][OVNHA_NODE_SIZE];

    size_t n_local_gates;
    struct ovnha_overview_local_gate local_gate[OVNHA_DB_MAX];

    size_t n_nodes;
    struct ovnha_overview_node node[OVNHA_NODES_MAX];

    /* From this node's servers, in the order of ovnha_cli_params()'s databases. */
    struct ovnha_cli_listeners listeners[OVNHA_DB_MAX];
};

/* Ask Pacemaker and the resident helper of this node (overview_gather.c); or nobody, but
 * read a configuration from the file `cib`.  `resource`: NULL for the only one.  Whatever
 * cannot be asked is not known, and the overview says why; free() it. */
struct ovnha_overview *ovnha_overview_gather(const char *resource, const char *cib);

/* Reads the Connection tables that are still unknown, waiting at most `timeout_ms` for
 * each local server. */
void ovnha_overview_read_listeners(struct ovnha_overview *overview, int timeout_ms);

/*
 * Its parts (overview_read.c).  Pacemaker's first; both are pure.
 */

/* The cluster is the overview's from then on. */
void ovnha_overview_take_cluster(struct ovnha_overview *overview,
                                 const struct ovnha_cli_cluster *cluster);
/* Replaces the name of the internal command in the daemon's refusal of a report. */
void ovnha_overview_explain_refusal(struct ovnha_err *err);

/* The daemon's reply to ovnha/status, or to ovnha/judge, which covers only its node. */
enum ovnha_result ovnha_overview_take_report(struct ovnha_overview *overview,
                                             const char *text,
                                             struct ovnha_err *err) OVNHA_MUST_USE;
/* The answer to gate/status of this host's gate for `db`, which must remain valid. */
void ovnha_overview_take_local_gate(struct ovnha_overview *overview, const char *db,
                                    const char *text);
/* What both together give. */
void ovnha_overview_complete(struct ovnha_overview *overview);
void ovnha_overview_free(struct ovnha_overview *overview);

/* NULL when nothing names such a node. */
struct ovnha_overview_node *ovnha_overview_node(const struct ovnha_overview *overview,
                                                const char *name);

/* NULL if `node` has not reported that database, or if an argument is NULL. */
struct ovnha_overview_db *ovnha_overview_db(const struct ovnha_overview_node *node,
                                            const char *name);

/* By Pacemaker, or by its helper where that does not answer. */
bool ovnha_overview_is_active(const struct ovnha_overview *overview,
                              const struct ovnha_overview_node *node);
bool ovnha_overview_runs(const struct ovnha_overview *overview,
                         const struct ovnha_overview_node *node);

/* The node that serves clients in synchronous mode, or NULL. */
const struct ovnha_overview_node *
ovnha_overview_synchronous_node(const struct ovnha_overview *overview);

/* The age of the oldest reply that any gate holds; -1 if no gate is known to run. */
int64_t ovnha_overview_held_ms(const struct ovnha_overview *overview);

/* Whether this node's daemon waits for that node before a promotion. */
bool ovnha_overview_awaits(const struct ovnha_overview *overview, const char *name);

/*
 * Judged (findings.c): what is wrong, and what to do about it, the worst first.  Pure.
 */

void ovnha_overview_judge(const struct ovnha_overview *overview,
                          struct ovnha_findings *findings);
/* Its part about one node (findings_node.c). */
void ovnha_overview_judge_node(const struct ovnha_overview *overview,
                               const struct ovnha_overview_node *node,
                               struct ovnha_findings *findings);

/*
 * Printed.
 */

/* `all` adds the folded findings, and a line for each database and deciding row. */
void ovnha_overview_print(FILE *out, const struct ovnha_overview *overview,
                          const struct ovnha_findings *findings, bool colour, bool all);
/* doc/status-json.md describes it. */
json_t *ovnha_overview_to_json(const struct ovnha_overview *overview,
                               const struct ovnha_findings *findings);
/* OpenMetrics, or the text format that node_exporter and promtool read. */
void ovnha_overview_print_metrics(FILE *out, const struct ovnha_overview *overview,
                                  const struct ovnha_findings *findings,
                                  bool is_openmetrics);

#endif
