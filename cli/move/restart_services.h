/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_MOVE_RESTART_SERVICES_H
#define OVNHA_CLI_MOVE_RESTART_SERVICES_H

#include "restart_turn.h"

/* Restarts services, which are relays and a separate ovn-northd, one node at a time.  The
 * functions return exit codes, and report errors. */

/* For one service, which is `cluster->db`. */
void ovnha_restart_service_check(const struct ovnha_restart *restart,
                                 const struct ovnha_cli_cluster *cluster,
                                 struct ovnha_findings *findings);
int ovnha_restart_service_run(struct ovnha_restart *restart);

/* Lists the services in the restart of `databases`.  With --set, it has none. */
int ovnha_restart_services_find(struct ovnha_restart *databases,
                                const struct ovnha_cli_cluster *cluster);

/* `first` is the node that restarts first, or NULL.  `notes` need no confirmation. */
void ovnha_restart_services_check(const struct ovnha_restart *databases,
                                  const char *first, struct ovnha_findings *findings,
                                  struct ovnha_findings *notes);

/* Restarts the relays of a node that is not active, and what follows the active role. */
int ovnha_restart_services_on(struct ovnha_restart *databases, const char *node);

/* Restarts all other instances.  A new ovn-northd needs the new schema, so this is last.
 */
int ovnha_restart_services_finish(struct ovnha_restart *databases);

/* Names the instances that have not restarted. */
void ovnha_restart_services_report(const struct ovnha_restart *databases);
void ovnha_restart_services_free(struct ovnha_restart *databases);

#endif
