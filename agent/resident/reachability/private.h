/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_REACHABILITY_PRIVATE_H
#define OVNHA_AGENT_RESIDENT_REACHABILITY_PRIVATE_H

#include <string.h>

#include "agent/host/listeners/client_arrivals.h"
#include "agent/host/listeners/client_probe.h"
#include "agent/host/listeners/relay_ports.h"
#include "agent/loop/task.h"
#include "agent/resident/reachability.h"
#include "libovnha/rules/client_path.h"
#include "libovnha/rules/outage_rule.h"

/* The firewall may be intended, so a warning about a port ends by itself. */
#define RESIDENT_WARN_MS 3600000

/* Pacemaker needs less to restart a relay. */
#define RESIDENT_RELAY_MS 15000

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
    ovnha_msec lossy_since;   /* only small messages are answered; or 0 */
};

/* What the active node has seen of a port's real clients. */
struct resident_client_watch {
    struct ovnha_arrivals *arrivals;
    struct ovnha_clients_seen seen; /* since the last restart */
    ovnha_msec arrived_at;          /* when `seen.has_new` was last set */
    ovnha_msec due;                 /* of the next check, unless it is urgent */
};

/* The active node's judgement of a port in the current generation. */
struct resident_verdict {
    enum ovnha_port_state state;
    enum ovnha_fault fault;  /* if the state is OVNHA_PORT_NOT_SERVED */
    ovnha_msec failed_since; /* 0 unless it is */
    bool is_confirmed;       /* that state has lasted */
    bool is_spare;           /* ovnha_port_is_spare() */
    bool was_served, had_clients, is_unproven;
    bool follows_trial; /* a replica has given way, even if its daemon has forgotten that
                         */
    bool is_in_doubt;   /* the attempts alone do not show that it is served */
    bool has_tls_failure;
    ovnha_msec busy_since;  /* or 0 */
    enum ovnha_attempt own; /* at the last judgement */
    struct resident_client_watch watch;
    struct ovnha_err cause;
};

struct resident_port {
    size_t db; /* an index of the settings' databases */
    uint16_t number;
    bool is_relay;
    char method[OVNHA_METHOD_SIZE];
    struct ovnha_port_rows rows; /* when they were last read */
    bool has_new_protocol;       /* in which this node has not been served yet */
    enum ovnha_reach reach;
    bool has_inherited_reach; /* it proves the path, but not this protocol */
    bool is_rejected;         /* this node's TLS files do not fit those of the others */
    struct ovnha_err rejection;
    uint64_t rejected_stamp; /* of those files */
    ovnha_msec lost_at;      /* its reach has fallen from OVNHA_REACH_REMOTE; or 0 */
    bool is_newly_lost;      /* that has happened in this turn */
    bool was_used;           /* by a client, on any node */
    bool has_failed_trial;   /* it is among the failed ports of this node's trial */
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
    ovnha_msec began_at;              /* when that was first seen */
    ovnha_msec judge_due;
    enum ovnha_outage_verdict outage;               /* on the active node */
    bool awaits_network;                            /* likewise */
    bool is_ready;                                  /* by the checks of a start */
    bool lacks_carrier;                             /* as the other nodes were told */
    enum ovnha_client_path path;                    /* of this node */
    struct resident_report report[OVNHA_NODES_MAX]; /* by the index of the peer */

    struct ovnha_relay_port relay; /* this node's, if its number is not 0 */
    ovnha_msec relay_due;          /* when that is read again */
    ovnha_msec worse_since;        /* it is worse than another replica's; or 0 */
    bool has_worse_relay;          /* that has lasted */

    json_t *reached; /* the file when the daemon started, or NULL */
    bool is_unsaved; /* the path, or a port's reach or use has changed */
    struct ovnha_task saving;

    struct ovnha_search search;
    char failure[OVNHA_METHOD_SIZE + OVNHA_ERR_SIZE + 1]; /* that began the trial */
};

/* This node's latest attempt, as far as it says anything about the port. */
static inline enum ovnha_attempt ovnha_port_evidence(const struct resident_port *port)
{
    return port->attempts.last.is_own_fault ? OVNHA_ATTEMPT_NONE
                                            : port->attempts.last.attempt;
}

/* This node's verdict, unless that concerns no client. */
static inline enum ovnha_port_state
ovnha_port_public_state(const struct resident_port *port)
{
    return port->verdict.state == OVNHA_PORT_NOT_SERVED && port->verdict.is_spare
               ? OVNHA_PORT_UNKNOWN
               : port->verdict.state;
}

/* The port of the relays, or NULL. */
static inline struct resident_port *ovnha_ports_relay(struct resident_reachability *self)
{
    return self->n_ports > 0 && self->port[self->n_ports - 1].is_relay
               ? &self->port[self->n_ports - 1]
               : NULL;
}

/* reachability.c */
/* Does nothing if `number` is 0. */
void ovnha_ports_add(struct resident *r, size_t db, enum ovnha_protocol protocol,
                     uint16_t number, bool is_relay);

/* attempts.c */
void ovnha_attempts_run(struct resident *r, struct resident_port *port);
void ovnha_attempts_reset(struct resident_port *port);

/* verdict.c */
void ovnha_verdicts_update(struct resident *r);
void ovnha_verdict_check_clients(const struct resident *r, struct resident_port *port);
void ovnha_verdict_reset(struct resident_port *port);
/* Whether its failure is confirmed, and clients use it. */
bool ovnha_port_is_outage(const struct resident_port *port);

/* path.c */
void ovnha_path_update(struct resident *r);
unsigned ovnha_path_impediment(const struct resident *r);

/* search.c */
void ovnha_search_update(struct resident *r);

/* reports.c */
extern const char *const ovnha_reach_names[], *const ovnha_port_state_names[];
enum ovnha_reach ovnha_reach_parse(const json_t *name);
struct ovnha_witness ovnha_reports_own_witness(const struct resident *r,
                                               const struct resident_port *port);
/* Returns false unless peer `p` is trying the port.  *error is "" after a success. */
bool ovnha_reports_witness(const struct resident *r, size_t p,
                           const struct resident_port *port,
                           struct ovnha_witness *witness, const char **error);
/* The port of a relay on any other node; its number is 0 if there is none. */
struct ovnha_relay_port ovnha_reports_relay(const struct resident *r);
void ovnha_reports_compare_relays(struct resident *r);
bool ovnha_reports_has_own_relay(const struct resident *r); /* that is current */
/* Whether the relay of peer `p` is current, whether its servers may hold an expired
 * certificate, and whether it is active without the virtual IP. */
bool ovnha_reports_has_relay(const struct resident *r, size_t p);
bool ovnha_reports_doubts_tls(const struct resident *r, size_t p);
bool ovnha_reports_lacks_address(const struct resident *r, size_t p);
/* Whether the relay of peer `p` does not respond to its own node. */
bool ovnha_reports_has_busy_relay(const struct resident *r, size_t p);
bool ovnha_reports_has_diagnosed_trial(const struct resident *r, size_t p);
enum ovnha_client_path ovnha_reports_path(const struct resident *r, size_t p);
/* Whether another node is active, and stays only for its connected clients. */
bool ovnha_reports_active_is_doubtful(const struct resident *r);
/* Whether the peer that was tried first in this outage served the port. */
bool ovnha_reports_was_served_first(const struct resident *r,
                                    const struct resident_port *port);
/* The active node's latest judgement, which may be this node's own. */
enum ovnha_port_state ovnha_reports_state(const struct resident *r,
                                          const struct resident_port *port);

static inline bool ovnha_port_is_tls(const struct resident_port *port)
{
    return strncmp(port->method, "ssl:", 4) == 0;
}

static inline void ovnha_port_note_use(const struct resident *r,
                                       struct resident_port *port, bool is_used)
{
    if (is_used && !port->was_used) {
        port->was_used = r->reachability->is_unsaved = true;
    }
}

#endif
