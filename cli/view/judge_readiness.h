/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_VIEW_JUDGE_READINESS_H
#define OVNHA_CLI_VIEW_JUDGE_READINESS_H

#include "finding.h"
#include "overview.h"

/* Adds the reason why `node` could not serve clients, if its daemon reports one. */
bool ovnha_find_not_ready(struct ovnha_findings *findings,
                          const struct ovnha_overview *overview,
                          const struct ovnha_overview_node *node);

/* Adds what the daemon of `node` reports about the TLS files of the databases. */
void ovnha_find_tls_trouble(struct ovnha_findings *findings,
                            const struct ovnha_overview_node *node);

/* The same for the relays and a separate ovn-northd, on all nodes. */
void ovnha_find_service_tls_trouble(struct ovnha_findings *findings,
                                    const struct ovnha_cli_cluster *cluster);

#endif
