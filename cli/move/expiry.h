/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_MOVE_EXPIRY_H
#define OVNHA_CLI_MOVE_EXPIRY_H

#include "cli/base/stamp.h"
#include "cli/view/cluster.h"

/* The DC evaluates the end of a temporary constraint by its own clock.  The other nodes
 * must not take the constraint for expired either, so the end counts from the later of
 * the DC's clock and this node's. */
struct ovnha_cli_dc_clock {
    char dc[OVNHA_NODE_SIZE]; /* "" until the first constraint */
    bool is_known;            /* only a daemon on the DC can report it */
    int64_t offset_ms;        /* from the monotonic clock */
};

struct ovnha_cli_work;

/* Formats the time that is `lifetime` from now.  The first call asks the daemons. */
void ovnha_cli_expiry(struct ovnha_cli_work *work,
                      const struct ovnha_cli_cluster *cluster, ovnha_msec lifetime,
                      char until[OVNHA_STAMP_SIZE]);

#endif
