/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_STATUS_REDUNDANCY_H
#define OVNHA_CLI_STATUS_REDUNDANCY_H

#include "cli/view/overview.h"

/* What an alert needs to tell lost redundancy from planned work.  Pure. */

struct ovnha_redundancy {
    bool has_active;    /* exactly one reachable node is promoted */
    bool can_fail_over; /* ... and another one could take over from it */
    size_t n_planned;   /* database nodes that an administrator took out of service */
    size_t n_shut_down; /* those of them that stopped cleanly, without standby */
    size_t n_failed;    /* those that are down or out of sync for any other reason */
};

/* All members are zero unless Pacemaker has answered. */
struct ovnha_redundancy ovnha_judge_redundancy(const struct ovnha_overview *o);

#endif
