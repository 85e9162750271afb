/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_TAKEOVER_PRIVATE_H
#define OVNHA_AGENT_RESIDENT_TAKEOVER_PRIVATE_H

#include "agent/host/listeners/interface.h"
#include "agent/loop/task.h"
#include "agent/resident/takeover.h"
#include "libovnha/rules/carrier.h"

struct cib_version {
    char text[48]; /* OVNHA_CIB_VERSION, or "" */
};

/* What Pacemaker last said about a peer. */
struct resident_prospect {
    unsigned in_forecast;       /* impediments */
    ovnha_msec forecast_due;    /* 0 if the forecast was made in advance */
    struct cib_version version; /* when it began */
    ovnha_msec ended_at;
    unsigned n_objections;
    struct ovnha_err objection; /* of the forecast, or "" */
};

struct resident_carrier {
    struct ovnha_interface interface;
    ovnha_msec find_at;
    struct ovnha_carrier history;
    struct ovnha_bridge bridge;
    unsigned n_down_ports;
    bool is_doubtful; /* as the other nodes were told */
};

struct resident_checked {
    struct ovnha_readiness host;
    struct ovnha_err gate; /* why a gate could not start, or "" */
};

/* Written in readiness.c. */
struct resident_readiness {
    struct ovnha_task task;
    ovnha_msec due_at;
    uint64_t tls_stamp; /* of the files at the last turn */
    bool had_active;    /* the daemon of the active node was present then */
    bool is_known;      /* the first check has ended, or is overdue */
    struct resident_checked checked;
    unsigned impediment;        /* or 0 */
    struct ovnha_err hindrance; /* its cause */
    bool is_measured;           /* this node's trial takes its place */
};

struct resident_takeover {
    struct resident_readiness readiness;
    struct resident_carrier carrier;
    struct resident_prospect prospect[OVNHA_NODES_MAX]; /* by the index of the peer */
    struct ovnha_task forecast;
    size_t forecast_peer;
    ovnha_msec forecast_began;
    bool is_in_advance;
    struct cib_version forecast_version, version; /* the latter before the last pause */
    ovnha_msec prepare_due;
    ovnha_msec unwritable_since; /* or 0 */
};

enum forecast_age {
    FORECAST_FRESH,
    FORECAST_KEPT,    /* clients are waiting, so one for the same CIB will do */
    FORECAST_ADVANCE, /* nothing waits for it yet */
};

/* forecast.c.  Returns the impediments that the scheduler finds in a move to peer `p`.
 * It is asked in the background, and until it has answered the move counts as impeded. */
unsigned ovnha_takeover_forecast(struct resident *r, size_t p, enum forecast_age age);
bool ovnha_takeover_has_fresh_forecast(const struct resident *r, size_t p);

#endif
