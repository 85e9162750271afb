/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_RULES_NORTHD_EXCESS_H
#define OVNHA_RULES_NORTHD_EXCESS_H

#include <stdint.h>

/* A paused ovn-northd needs less CPU time to read a change than the local servers need to
 * replicate and send it.  Only the time beyond theirs is wasted. */

/* Starts as zeros. */
struct ovnha_northd_excess {
    uint64_t northd_ms, servers_ms; /* at the last call */
    uint64_t credit_ms;             /* of the servers, not yet matched by ovn-northd */
    uint64_t excess_ms;
};

/* Takes the CPU time that the processes have used, and returns the sum of the waste. */
uint64_t ovnha_northd_excess_ms(struct ovnha_northd_excess *excess, uint64_t northd_ms,
                                uint64_t servers_ms);

#endif
