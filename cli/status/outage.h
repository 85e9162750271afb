/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_STATUS_OUTAGE_H
#define OVNHA_CLI_STATUS_OUTAGE_H

#include "cli/view/overview.h"

/* Whether a node has a score, and no setting of its own prevents its promotion. */
bool ovnha_has_candidate(const struct ovnha_overview *o);

/* Advises how to show that an offline node is off, if a daemon lacks that evidence. */
bool ovnha_by_unknown_node(const struct ovnha_overview *o, struct ovnha_findings *f);

/* Replaces the next step of each critical finding that has OVNHA_AWAITS_PACEMAKER. */
void ovnha_advise_on_outages(const struct ovnha_overview *o, struct ovnha_findings *f);

#endif
