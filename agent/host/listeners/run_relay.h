/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_RUN_RELAY_H
#define OVNHA_AGENT_HOST_RUN_RELAY_H

#include <sys/types.h>

#include "agent/base/env.h"
#include "agent/base/relay_params.h"
#include "agent/host/service/service.h"
#include "client_sessions.h"

/* An ovsdb-server as a relay (ovsdb(7)): it has the database in memory, serves clients by
 * itself, and passes on what they write.  It keeps nothing that could be lost.
 *
 * Its files are named after the resource: there may be several on one node, and those of
 * the databases' own servers are never touched. */

enum ovnha_relay_state {
    OVNHA_RELAY_UNKNOWN, /* it cannot be looked at */
    OVNHA_RELAY_ABSENT,
    OVNHA_RELAY_SILENT,  /* it does not answer: it is busy, hangs, or is started again */
    OVNHA_RELAY_DEAF,    /* it does not listen to clients */
    OVNHA_RELAY_CUT_OFF, /* it has had no database for 30 s, or none yet */
    OVNHA_RELAY_SERVES,
};

#define OVNHA_RELAY_PATH_SIZE 512

/* A new relay may be without a database for as long as one that had it: OVS says so of
 * the latter after 30 s. */
#define OVNHA_RELAY_NEW_S 30

struct ovnha_relay {
    const struct ovnha_invocation *invocation; /* borrowed */
    struct ovnha_relay_params params;
    ovnha_msec deadline; /* of the operation, with a margin for the exit */
    char pidfile[OVNHA_RELAY_PATH_SIZE];
    char control[OVNHA_RELAY_PATH_SIZE];
    char socket[OVNHA_RELAY_PATH_SIZE];
    char listener[OVNHA_RELAY_PATH_SIZE]; /* a database */
    char log[OVNHA_RELAY_PATH_SIZE];
    char watcher[OVNHA_RELAY_PATH_SIZE]; /* its pidfile */
    /* See relay_ports.h. */
    char port[OVNHA_RELAY_PATH_SIZE], other_port[OVNHA_RELAY_PATH_SIZE];
    char silence[OVNHA_RELAY_PATH_SIZE], loading[OVNHA_RELAY_PATH_SIZE];
    struct {
        char pidfile[OVNHA_RELAY_PATH_SIZE];
        char control[OVNHA_RELAY_PATH_SIZE];
        char socket[OVNHA_RELAY_PATH_SIZE]; /* the relay's source */
    } feeder;
};

/* Wrong parameters count as absent; a start has checked them. */
void ovnha_run_relay_init(struct ovnha_relay *relay,
                          const struct ovnha_invocation *invocation);

/* The description borrows from `relay`. */
struct ovnha_service ovnha_relay_service(const struct ovnha_relay *relay);

/* `pid`: 0 when it is not known. */
enum ovnha_relay_state ovnha_run_relay_look(const struct ovnha_relay *relay,
                                            ovnha_msec deadline, pid_t *pid);

/* The seconds since its start.  Not negative, even if the clock was set back. */
long ovnha_run_relay_age(const struct ovnha_relay *relay);

/* The listener for its clients. */
struct ovnha_client_queue ovnha_run_relay_queue(const struct ovnha_relay *relay);

/* Tells the daemon the port of a running relay, unless that has been done. */
[[nodiscard]] enum ovnha_result ovnha_run_relay_announce(const struct ovnha_relay *relay,
                                                         struct ovnha_err *err);

/* Removes that announcement. */
void ovnha_run_relay_withdraw(const struct ovnha_relay *relay);

/* For a relay with client_resume=yes.  After a failure, it keeps its own backlog. */
void ovnha_run_relay_raise_backlog(const struct ovnha_relay *relay, pid_t pid);

/* A client without an RBAC role can change the probe interval in the listener's row. */
void ovnha_run_relay_restore_probe(const struct ovnha_relay *relay);

/* Returns when it listens to clients, whether it has the database by then or not. */
[[nodiscard]] enum ovnha_result ovnha_run_relay_start(const struct ovnha_relay *relay,
                                                      struct ovnha_err *err);

/* For a relay without a database: whether it, or its feeder, is connected to the source,
 * or was so at a monitor in the last OVNHA_RELAY_NEW_S.  That lasts only while data
 * arrives, with pauses of up to OVNHA_BUSY_MAX_MS for a source to compose its reply. */
bool ovnha_relay_is_loading(const struct ovnha_relay *relay, pid_t pid);

/* Removes what the monitors remember about its progress, in files beside its pidfile. */
void ovnha_relay_forget_progress(const struct ovnha_relay *relay);

#endif
