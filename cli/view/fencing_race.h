/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_VIEW_FENCING_RACE_H
#define OVNHA_CLI_VIEW_FENCING_RACE_H

#include "fencing.h"
#include "finding.h"

/* The race of two nodes that have lost contact, and that both keep their quorum.  Pure.
 */

struct ovnha_race_target {
    const char *name;
    struct ovnha_fencing_plan plan;
    const struct ovnha_cli_resource *delay; /* alone in its first level, or NULL */
    struct ovnha_fencing_level first;       /* the first one that can succeed */
};

struct ovnha_race {
    const struct ovnha_cli_cluster *cluster;
    struct ovnha_race_target target[2];
};

/* Returns false unless fencing is on, and the cluster has two nodes, each with a device.
 * The caller knows whether the quorum prevents the race. */
bool ovnha_read_race(const struct ovnha_cli_cluster *cluster, struct ovnha_race *race);

/* Whether a node alone lacks the votes to fence.  False if they are unknown. */
bool ovnha_does_quorum_decide(const struct ovnha_cli_cluster *cluster);

/* Whether both nodes wait for their turn. */
bool ovnha_is_race_ordered(const struct ovnha_race *race);

long long ovnha_priority_delay_ms(const struct ovnha_cli_cluster *cluster);

/* Warns if the loser could give its order before its power has fallen. */
void ovnha_judge_race_times(struct ovnha_findings *f, const struct ovnha_race *race);

/* The same if the nodes' votes show that there is a race. */
void ovnha_find_close_race(struct ovnha_findings *f,
                           const struct ovnha_cli_cluster *cluster);

#endif
