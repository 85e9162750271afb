/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_VIEW_PENDING_RESTART_H
#define OVNHA_CLI_VIEW_PENDING_RESTART_H

#include "overview.h"

/* Reports the running instances that lack a configured setting. */
void ovnha_find_pending_restarts(struct ovnha_findings *f,
                                 const struct ovnha_overview *o);

#endif
