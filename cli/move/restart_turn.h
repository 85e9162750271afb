/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_MOVE_RESTART_TURN_H
#define OVNHA_CLI_MOVE_RESTART_TURN_H

#include "cli/view/rollout.h"
#include "restart_check.h"
#include "work.h"

/* The restart of one resource.  The functions return exit codes, and report errors. */
struct ovnha_restart {
    struct ovnha_cli_work *work;
    struct ovnha_cli_rollout rollout;
    struct ovnha_restart_queue queue;
    size_t n_running; /* at the beginning */
    char *sets;       /* the parameters as this command has found or written them */
    struct ovnha_cli own, databases; /* as `work->cli`, each selects that resource */

    /* The restart of the databases is the head of a list of their services. */
    struct ovnha_restart *next;
    struct ovnha_cli_cluster first; /* of such a service, at the beginning; else empty */
    bool is_skipped;                /* Pacemaker does not manage all its instances */
    bool is_early;                  /* it restarts with the databases of each node */
};

/* The restart of one instance. */
struct ovnha_restart_turn {
    struct ovnha_restart *restart;
    const struct ovnha_cli_cluster *before, *databases;
    const char *node;
    bool moves;                       /* a switchover comes first */
    ovnha_msec renew_at;              /* of the ban */
    struct ovnha_cli_cluster moved;   /* becomes `before` of a service */
    struct ovnha_cli_cluster stopped; /* its failures predate the start */
    size_t n_awaited;
    const char *awaited[OVNHA_NODES_MAX];
};

/* "the instance", or the ID of a service. */
const char *ovnha_restart_name(const struct ovnha_restart *restart);

int ovnha_restart_give_up(struct ovnha_cli_work *work, const char *why);

/* Fails if another command has changed the parameters. */
int ovnha_restart_check_sets(const struct ovnha_restart *restart,
                             const struct ovnha_cli_cluster *cluster);

/* Applies ovnha_cli_rollout_patch(). */
int ovnha_restart_write_values(struct ovnha_restart *restart, const char *released);

/* Does not wait for the start.  The caller frees `turn->stopped`. */
int ovnha_restart_stop_and_start(struct ovnha_restart_turn *turn);

/* For a service, these wait until another instance works, and until the new one does. */
void ovnha_restart_await_others(const struct ovnha_restart_turn *turn);
int ovnha_restart_await_service(const struct ovnha_restart_turn *turn);

/* Waits until the node can be promoted again.  `work` must select the databases. */
int ovnha_restart_await_readiness(const struct ovnha_restart_turn *turn);

/* Fails if a restarted instance has rejected a new value. */
int ovnha_restart_check_values(const struct ovnha_restart_turn *turn);

/* Makes the new values plain parameters, after the last restart. */
int ovnha_restart_conclude(struct ovnha_restart *restart,
                           const struct ovnha_cli_cluster *cluster);

#endif
