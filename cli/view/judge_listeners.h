/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_VIEW_JUDGE_LISTENERS_H
#define OVNHA_CLI_VIEW_JUDGE_LISTENERS_H

#include "finding.h"
#include "overview.h"

/* For `ovnha status` and `ovnha doctor`: each Connection row that contradicts the
 * parameters, and replication listeners that accept writes.  An unknown table is no
 * finding. */
void ovnha_find_listener_mismatches(struct ovnha_findings *findings,
                                    const struct ovnha_overview *overview);

/* The remedy if master_ip and the address of the virtual IP's resource differ. */
void ovnha_by_either_address(struct ovnha_findings *findings, const char *resource,
                             const char *master_ip, const char *vip_resource,
                             const char *vip);

#endif
