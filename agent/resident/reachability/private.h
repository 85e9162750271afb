/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_REACHABILITY_PRIVATE_H
#define OVNHA_AGENT_RESIDENT_REACHABILITY_PRIVATE_H

#include "agent/host/listeners/client_arrivals.h"
#include "agent/host/listeners/client_probe.h"
#include "agent/host/listeners/relay_ports.h"
#include "agent/loop/task.h"
#include "agent/resident/reachability.h"
#include "libovnha/rules/service_search.h"

/* Only the files in this directory, and tests, include this header. */

/* Two for each database, and then that of the relays. */
#define RESIDENT_PORTS_MAX (2 * OVNHA_DB_MAX + 1)

/* This node's attempts to use a port in the current generation. */
struct resident_attempts {
    struct ovnha_task task;
    ovnha_msec reset_at;
    ovnha_msec started_at; /* of the latest one, or 0 */
    struct ovnha_probe_result last;
    ovnha_msec failing_since; /* or 0 */
    ovnha_msec refuted_since; /* the active node reports the port as served; or 0 */
};

/* The active node's judgement of a port in the current generation. */
struct resident_verdict {
    enum ovnha_port_state state;
    ovnha_msec failed_since; /* 0 unless the state is OVNHA_PORT_NOT_SERVED */
    bool is_confirmed;       /* that state has lasted */
    bool was_served, had_clients;
    bool has_one_witness, lacks_listener;
    bool lacks_address; /* the port fails, and the virtual IP is not on this node */
    struct ovnha_clients_seen clients;
    ovnha_msec due;         /* of the next judgement */
    enum ovnha_attempt own; /* at the last judgement */
    struct ovnha_arrivals *arrivals;
    struct ovnha_err cause;
};

struct resident_port {
    size_t db; /* an index of the settings' databases */
    uint16_t number;
    bool is_relay;
    char method[OVNHA_METHOD_SIZE];
    enum ovnha_reach reach;
    bool is_rejected; /* this node's TLS files do not fit those of the others */
    struct ovnha_err rejection;
    ovnha_msec lost_at; /* its reach has fallen from OVNHA_REACH_REMOTE; or 0 */
    struct resident_attempts attempts;
    struct resident_verdict verdict;
};

struct resident_report {
    json_t *json;
    ovnha_msec heard_at;
};

struct resident_reachability {
    size_t n_ports;
    struct resident_port port[RESIDENT_PORTS_MAX];
    char generation[OVNHA_UUID_SIZE]; /* whose ports are tried; "" if no node serves */
    struct resident_report report[OVNHA_NODES_MAX]; /* by the index of the peer */

    struct ovnha_relay_port relay; /* this node's, if its number is not 0 */
    ovnha_msec relay_due;          /* when that is read again */
    bool has_worse_relay;          /* than another replica */

    json_t *reached; /* the file's ports when the daemon started, or NULL */
    bool is_unsaved; /* a port's reach has changed */
    struct ovnha_task saving;

    struct ovnha_search search;
    char failure[OVNHA_METHOD_SIZE + OVNHA_ERR_SIZE + 1]; /* that began the trial */
    const char *successor;                                /* or NULL */
    ovnha_msec successor_due;                             /* when it is chosen again */
    ovnha_msec vacant_since; /* this node gives way, and no node serves; or 0 */
    bool is_eligible;        /* apart from its trial, it has a score */
    char left_generation[OVNHA_UUID_SIZE]; /* in which it gives way, or "" */
    bool stays; /* no node took over, so it no longer gives way */
};

/* ports.c */
void ovnha_ports_load(struct resident *r);
void ovnha_ports_save(struct resident *r);
/* Does nothing if `number` is 0. */
void ovnha_ports_add(struct resident *r, size_t db, enum ovnha_protocol protocol,
                     uint16_t number, bool is_relay);
bool ovnha_port_is_tls(const struct resident_port *port);

/* relay_port.c */
void ovnha_relay_port_follow(struct resident *r);

/* attempts.c */
void ovnha_attempts_run(struct resident *r, struct resident_port *port);
void ovnha_attempts_reset(struct resident_port *port);

/* verdict.c */
void ovnha_verdict_update(struct resident *r, struct resident_port *port);
void ovnha_verdict_reset(struct resident_port *port);
/* Whether the only replica may have lost its network, while connected clients are served.
 */
bool ovnha_verdict_is_doubtful(const struct resident *r);

/* search.c */
void ovnha_search_update(struct resident *r);

/* reports.c */
const char *ovnha_reach_name(enum ovnha_reach reach);
enum ovnha_reach ovnha_reach_parse(const json_t *name);
const char *ovnha_port_state_name(enum ovnha_port_state state);
struct ovnha_witness ovnha_reports_own_witness(const struct resident *r,
                                               const struct resident_port *port);
/* Returns false unless peer `p` is trying the port.  *error is "" after a success. */
bool ovnha_reports_witness(const struct resident *r, size_t p,
                           const struct resident_port *port,
                           struct ovnha_witness *witness, const char **error);
/* The port of a relay on any other node; its number is 0 if there is none. */
struct ovnha_relay_port ovnha_reports_relay(const struct resident *r);
void ovnha_reports_compare_relays(struct resident *r);
struct ovnha_trial ovnha_reports_trial(const struct resident *r, size_t p);
/* Whether peer `p` would have a score if it did not give way. */
bool ovnha_reports_is_eligible(const struct resident *r, size_t p);
/* The active node's latest judgement, which may be this node's own. */
enum ovnha_port_state ovnha_reports_state(const struct resident *r,
                                          const struct resident_port *port);

#endif
