/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_TESTS_SIMULATION_BOOKKEEPING_H
#define OVNHA_TESTS_SIMULATION_BOOKKEEPING_H

#include "hosts.h"

/* Pacemaker's status section and the fencer's history.  Each host that runs Pacemaker has
 * a copy of both in memory, which it shares with the hosts that it reaches.  Daemons see
 * only that copy, and never the true state of another host. */

bool runs_pacemaker(const struct host *host);

/* Shares the copies, and records each host that has joined, each new operation result,
 * and the fencing of each host that has lost power. */
void update_bookkeeping(void);

/* An operation other than a recurring monitor has begun or ended on the host. */
void record_result(struct host *host, bool shows_stopped);
/* Call it while Pacemaker still runs on the host. */
void record_shutdown(const struct host *host);
/* A fencing device or a watchdog's timer has succeeded; or an administrator has confirmed
 * that it is off. */
void record_fencing(const struct host *target);
void record_confirmation(const struct host *target);

/* Whether the Pacemaker of `at` would fence `target` if that were absent. */
bool is_expected_by(const struct host *at, const struct host *target);

/* These change the copy of `at`, the host on which the command runs. */
void erase_results(const struct host *at, const struct host *node);
void erase_node_entry(const struct host *at, const struct host *node);
void erase_fencing_history(const struct host *at);

/* Pacemaker has ended on the host, and its copy with it. */
void drop_bookkeeping(const struct host *host);

/* What the daemon of `here` reads.  `node` is NULL for a name that no host has. */
struct ovnha_node_status read_node_status(const struct host *node);
json_t *read_fencing_history(void);

#endif
