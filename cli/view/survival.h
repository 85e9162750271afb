/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_VIEW_SURVIVAL_H
#define OVNHA_CLI_VIEW_SURVIVAL_H

#include "overview.h"

/* Whether the site would go on serving after the loss of one node. */

/* Each member says why the site would not, or is "". */
struct ovnha_survival {
    char data[OVNHA_ERR_SIZE];    /* no other node could be promoted */
    char voters[OVNHA_ERR_SIZE];  /* too few could store the promotion */
    char quorum[OVNHA_ERR_SIZE];  /* Corosync's */
    char fencing[OVNHA_ERR_SIZE]; /* which a clean shutdown does not need */
};

/* Pure.  `overview` adds what the daemons know, and may be NULL. */
struct ovnha_survival ovnha_judge_loss(const struct ovnha_cli_cluster *cluster,
                                       const struct ovnha_overview *overview,
                                       const struct ovnha_cli_node *lost);

/* The first of those reasons, or NULL if the site would survive. */
const char *ovnha_survival_obstacle(const struct ovnha_survival *survival);

/* Sets the next step of the last finding, for that reason. */
void ovnha_by_restoring_survival(struct ovnha_findings *f,
                                 const struct ovnha_cli_cluster *cluster,
                                 const struct ovnha_cli_node *lost,
                                 const struct ovnha_survival *survival);

/* Adds a finding for each online node that the site would have to fence, but could not.
 * In a file, every node counts as online. */
void ovnha_find_fencing_gaps(struct ovnha_findings *f, enum ovnha_severity severity,
                             const struct ovnha_cli_cluster *cluster);

/* Asks Corosync for the `votes` of each node. */
void ovnha_cli_count_votes(struct ovnha_cli_cluster *cluster);

#endif
