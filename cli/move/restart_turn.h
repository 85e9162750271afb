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
    struct ovnha_restart_service *services; /* a list (restart_services.h) */
    bool is_included;                       /* this is a service in such a list */
};

/* The restart of one instance. */
struct ovnha_restart_turn {
    struct ovnha_restart *restart;
    const struct ovnha_cli_cluster *before;
    const char *node;
    ovnha_msec renew_at;              /* of the ban */
    struct ovnha_cli_cluster stopped; /* its failures predate the start */
    size_t n_awaited;
    const char *awaited[OVNHA_NODES_MAX];
};

void ovnha_restart_fill_queue(struct ovnha_restart *restart,
                              const struct ovnha_cli_cluster *cluster);
int ovnha_restart_give_up(struct ovnha_cli_work *work, const char *why);

/* Announces the values that an interrupted command has left to apply. */
void ovnha_restart_note_unfinished(const struct ovnha_restart *restart,
                                   struct ovnha_findings *findings);

/* Fails if another command has changed the parameters. */
int ovnha_restart_check_sets(const struct ovnha_restart *restart,
                             const struct ovnha_cli_cluster *cluster);

/* Applies ovnha_cli_rollout_patch(). */
int ovnha_restart_write_values(struct ovnha_restart *restart, const char *released);

/* Whether a stop may follow a switchover with the exit code `moved`. */
int ovnha_restart_check_move(const struct ovnha_cli_work *work, int moved);

/* Does not wait for the start.  The caller frees `turn->stopped`. */
int ovnha_restart_stop_and_start(struct ovnha_restart_turn *turn);

/* Fails if a restarted instance has rejected a new value. */
int ovnha_restart_check_values(const struct ovnha_restart_turn *turn);

/* Makes the new values plain parameters, after the last restart. */
int ovnha_restart_conclude(struct ovnha_restart *restart,
                           const struct ovnha_cli_cluster *cluster);

#endif
