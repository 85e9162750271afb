/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_VIEW_JUDGE_SYNCHRONOUS_H
#define OVNHA_CLI_VIEW_JUDGE_SYNCHRONOUS_H

#include "overview.h"

/* Findings about synchronous mode. */

/* What writes currently experience: no replica in sync, held clients, a missing gate. */
void ovnha_find_synchronous_state(struct ovnha_findings *findings,
                                  const struct ovnha_overview *overview);

/* What is wrong with the setup: listeners, and the versions of ovnha and Open vSwitch. */
void ovnha_find_synchronous_mistakes(struct ovnha_findings *findings,
                                     const struct ovnha_overview *overview);

/* Before the instance on 'node' is stopped: whether strict mode would then hold writes.
 */
void ovnha_find_strict_hold(struct ovnha_findings *findings, enum ovnha_severity severity,
                            const struct ovnha_cli_cluster *cluster, const char *node);

#endif
