/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_VIEW_JUDGE_H
#define OVNHA_CLI_VIEW_JUDGE_H

#include "libovnha/protocol/reason.h"
#include "libovnha/protocol/repl_state.h"
#include "cluster.h"
#include "finding.h"

/* What more than one command asks: a state has one sentence and one remedy, whoever finds
 * it.  How bad it is depends on what is to be done: what `ovnha status` warns of may
 * refuse a move.  True when it is so. */

/* For advice: the section of the manual that has the whole procedure. */
#define OVNHA_SEE(section)         "see \"" section "\" in doc/troubleshooting.md"
#define OVNHA_SEE_DOWNGRADE        "to downgrade deliberately, see doc/upgrade.md"
#define OVNHA_SEE_MANUAL_PROMOTION OVNHA_SEE("Manual promotion during maintenance")

/* Pacemaker cannot tell a host that is off from one whose cluster is stopped. */
#define OVNHA_IF_UNREACHABLE                                                             \
    "if a host is unreachable, first boot it or repair its network"

#define OVNHA_RESTORE_VOTES                                                              \
    "start any missing node or quorum device; check the votes with: corosync-quorumtool -s"

/* Advice on a voter that is no longer a cluster node, while a node is active. */
#define OVNHA_AWAIT_VOTER_REMOVAL                                                        \
    "it counts while it is in the active node's list (corosync-cmapctl nodelist), so "   \
    "remove it from corosync.conf, then: corosync-cfgtool -R"

void ovnha_find_no_quorum(struct ovnha_findings *findings,
                          const struct ovnha_cli_cluster *cluster);
void ovnha_find_no_fencing(struct ovnha_findings *findings, enum ovnha_severity severity,
                           const struct ovnha_cli_cluster *cluster);
void ovnha_find_mixed_versions(struct ovnha_findings *findings);

void ovnha_find_promoted_max(struct ovnha_findings *f,
                             const struct ovnha_cli_cluster *cluster);
bool ovnha_find_several_promoted(struct ovnha_findings *findings,
                                 const struct ovnha_cli_cluster *cluster);

/* What keeps Pacemaker from running anything there. */
bool ovnha_find_absence(struct ovnha_findings *findings, enum ovnha_severity severity,
                        const struct ovnha_cli_cluster *cluster,
                        const struct ovnha_cli_node *node);

/* What keeps it from looking after the databases there; `node` NULL: anywhere, by what is
 * configured. */
bool ovnha_find_unmanaged(struct ovnha_findings *findings, enum ovnha_severity severity,
                          const struct ovnha_cli_cluster *cluster,
                          const struct ovnha_cli_node *node);
/* The command that ends the first of those settings. */
void ovnha_by_managing(struct ovnha_findings *f, const struct ovnha_cli_cluster *cluster,
                       const struct ovnha_cli_node *node);

/* The command that clears the failures of `resource`.  In a bundle, it must not extend to
 * the other parts (ovnha_cli_is_connection_failure()), and for the bundled instance it
 * needs the `guest` node: without one, crm_resource cleans up only the first replica. */
void ovnha_by_cleanup(struct ovnha_findings *findings, const char *when,
                      const char *resource, bool in_bundle, const char *guest);

/* The next step after a failed action. */
void ovnha_by_recovery(struct ovnha_findings *findings,
                       const struct ovnha_cli_cluster *cluster,
                       const struct ovnha_cli_failure *failure);

/* The next step when the resource `vip` is on `node`, which is not the active node. */
void ovnha_by_vip_elsewhere(struct ovnha_findings *findings,
                            const struct ovnha_cli_cluster *cluster, const char *vip,
                            const char *node);

/* After a failed stop Pacemaker does not manage it, whatever is configured.  `node`: "",
 * of a resource that runs on one only. */
void ovnha_find_blocked(struct ovnha_findings *findings, const char *node,
                        const char *resource);

void ovnha_find_stopped(struct ovnha_findings *findings, enum ovnha_severity severity,
                        const char *node, const char *resource);

/* The next step when the daemon of `node` and its supervisor are not running. */
void ovnha_by_daemon_restart(struct ovnha_findings *findings,
                             const struct ovnha_cli_cluster *cluster,
                             const struct ovnha_cli_node *node);

/* Reports the failures of the databases on that node.  Those that do not keep them from
 * running there are a warning. */
bool ovnha_find_failures(struct ovnha_findings *findings, enum ovnha_severity severity,
                         const struct ovnha_cli_cluster *cluster,
                         const struct ovnha_cli_node *node);
void ovnha_find_failed_action(struct ovnha_findings *findings,
                              const struct ovnha_cli_cluster *cluster,
                              const struct ovnha_cli_failure *failure);

/* By the record, if there is one.  `reason`: its daemon's, or "".  `since`: the start of
 * the resync, as in waiting.h. */
bool ovnha_find_not_in_sync(struct ovnha_findings *findings, enum ovnha_severity severity,
                            const struct ovnha_cli_cluster *cluster, const char *node,
                            enum ovnha_reason code, const char *reason, int64_t since);
/* The next step for a replica that waits for a lost node although another one is active.
 * Returns false unless that node's removal is pending for lack of fencing. */
bool ovnha_by_confirming_loss(struct ovnha_findings *findings,
                              const struct ovnha_cli_cluster *cluster);

void ovnha_find_certificate(struct ovnha_findings *findings, enum ovnha_severity severity,
                            const char *node, const char *ends);
void ovnha_find_expired_certificate(struct ovnha_findings *findings, const char *node,
                                    const char *ends);
/* By the time at which the cluster was read. */
bool ovnha_certificate_has_expired(const struct ovnha_cli_cluster *cluster,
                                   const struct ovnha_cli_node *node);

/* What a location constraint does to a resource.  What takes it away is said of those
 * that a move or a ban by hand has left behind. */
struct ovnha_overview_node;
void ovnha_find_reported_ban(struct ovnha_findings *findings,
                             const struct ovnha_overview_node *node,
                             const char *resource);
void ovnha_find_ban(struct ovnha_findings *findings, enum ovnha_severity severity,
                    const struct ovnha_cli_ban *ban, const char *resource);
void ovnha_find_preference(struct ovnha_findings *findings, enum ovnha_severity severity,
                           const struct ovnha_cli_location *location,
                           const char *resource);
bool ovnha_is_left_behind(const char *constraint);

/* For a failure with `is_degraded`. */
void ovnha_find_degraded(struct ovnha_findings *f, enum ovnha_finding_kind kind,
                         const struct ovnha_cli_failure *failure);

/* Whether the error in `text` is that a host or a network is unreachable.  A firewall
 * that rejects packets can cause that too. */
bool ovnha_is_routing_error(const char *text);

#endif
