/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_VIEW_WAITING_H
#define OVNHA_CLI_VIEW_WAITING_H

#include "agent/cib/xml.h"
#include "cluster.h"
#include "finding.h"
#include "overview.h"

/* Advice to wait has a deadline, which counts from the last progress towards what is
 * awaited.  A retry, a cleanup or an unrelated change of the CIB is no progress. */

#define OVNHA_WAIT_S      60  /* for a reaction of Pacemaker or of a daemon */
#define OVNHA_WAIT_LONG_S 120 /* for work: fencing, an operation or a resync */

/* Sets cluster->progress_at. */
void ovnha_cli_read_progress(struct ovnha_cli_cluster *cluster);

/* The start of the last operation below `element` of the CIB, in s since 1970, or 0. */
int64_t ovnha_cli_last_operation(const xmlNode *element);

/* Takes the member "waits" of the daemon's answer. */
void ovnha_take_waits(const struct ovnha_cli_cluster *cluster,
                      struct ovnha_overview_node *node, const json_t *waits);

/* The last progress towards a promotion. */
int64_t ovnha_promotion_progress_at(const struct ovnha_overview *o);

/* Advises waiting for `event` until `limit_s` after `since`, and the formatted step
 * afterwards.  `since` is in s since 1970, or 0 if it is unknown. */
void ovnha_by_waiting_since(struct ovnha_findings *f,
                            const struct ovnha_cli_cluster *cluster, int64_t since,
                            int limit_s, const char *event, const char *format, ...)
    OVNHA_PRINTF(6, 7);

/* For what follows a change of the membership or an operation. */
#define ovnha_by_waiting(f, cluster, ...)                                                \
    ovnha_by_waiting_since(f, cluster, (cluster)->progress_at, __VA_ARGS__)

#endif
