/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_RULES_SLOW_REPLICA_H
#define OVNHA_RULES_SLOW_REPLICA_H

#include <stdint.h>

#include <ovnha/deadline.h>
#include <ovnha/facts.h>

/* Finds the replicas that slow down the writes of one synchronous database, but too
 * little to be excluded (protocol/gate_coverage.h).  The result is only reported. */

/* The totals of a replica's session at the gate. */
struct ovnha_confirmations {
    int64_t session; /* 0: it has none */
    int64_t rounds, waited_ms, lost_packets;
};

struct ovnha_slow_replica {
    bool is_slow;
    int evidence;                      /* slow periods, less the others */
    struct ovnha_confirmations before; /* when the current period began */

    /* These describe the last slow period. */
    int64_t mean_us;
    bool loses_packets;
};

/* Starts as zeros. */
struct ovnha_slow_replicas {
    ovnha_msec since;
    struct ovnha_slow_replica replica[OVNHA_NODES_MAX];
};

/* Call this with each status of the gate.  `totals` is indexed like `slow->replica`. */
void ovnha_slow_replicas_update(struct ovnha_slow_replicas *slow,
                                const struct ovnha_confirmations totals[OVNHA_NODES_MAX],
                                ovnha_msec now);

#endif
