/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_MOVE_PREFLIGHT_H
#define OVNHA_CLI_MOVE_PREFLIGHT_H

#include "cli/view/cluster.h"
#include "cli/view/finding.h"

/* Whether the role can be moved, and where to: pure, by one look at everything that this
 * takes. */

struct ovnha_cli_preflight {
    const char *from, *to; /* nodes' names, of the cluster; "" when there is none */
    struct ovnha_findings findings;
};

/* A move to `wanted`, or to the best node when that is NULL. */
void ovnha_cli_preflight(const struct ovnha_cli_cluster *cluster, const char *wanted,
                         struct ovnha_cli_preflight *preflight);

/* The best node to take over from `leaving`, which is about to stop; "" if none can. */
const char *ovnha_cli_preflight_successor(const struct ovnha_cli_cluster *cluster,
                                          const char *leaving);

/* Whether constraints make Pacemaker move the role from `to` back to `from`. */
bool ovnha_cli_role_returns(const struct ovnha_cli_cluster *cluster, const char *from,
                            const char *to);

/*
 * These add to what is found already.
 */

/* Whether `node` could have the role: everything that speaks against it.  A preference
 * for the node `leaving` does not, unless that is NULL. */
void ovnha_cli_preflight_target(const struct ovnha_cli_cluster *cluster,
                                const struct ovnha_cli_node *node, const char *leaving,
                                struct ovnha_findings *findings);

/* Whether `node` may go away, into standby: that others can serve.  What speaks against
 * it is a refusal. */
void ovnha_cli_preflight_leave(const struct ovnha_cli_cluster *cluster, const char *node,
                               struct ovnha_findings *findings);

/* Whether the active node can be demoted so that another history can be chosen.  No node
 * needs to take over. */
void ovnha_cli_preflight_choice(const struct ovnha_cli_cluster *cluster,
                                struct ovnha_findings *findings);

/* ovnha_cli_preflight_leave() if the host of `node` may be shut down afterwards. */
void ovnha_cli_preflight_shutdown(const struct ovnha_cli_cluster *cluster,
                                  const struct ovnha_cli_node *node,
                                  struct ovnha_findings *findings);

/* The warnings and errors that a move to `to` has in `now`, but did not have in `before`.
 * `leaving` is the node that stops afterwards, or "". */
void ovnha_cli_preflight_again(const struct ovnha_cli_cluster *before,
                               const struct ovnha_cli_cluster *now, const char *to,
                               const char *leaving, struct ovnha_findings *findings);

/* Warns if at most one node could be active without `node`, or one cannot be fenced. */
void ovnha_cli_preflight_redundancy(const struct ovnha_cli_cluster *cluster,
                                    const char *node, struct ovnha_findings *findings);

/* Warns of what Pacemaker cannot see: slow disks, and a duplicate virtual IP. */
struct ovnha_overview;
void ovnha_cli_preflight_hosts(const struct ovnha_overview *overview,
                               struct ovnha_cli_preflight *preflight);

#endif
