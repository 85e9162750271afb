/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_VIEW_WAITING_H
#define OVNHA_CLI_VIEW_WAITING_H

#include "agent/cib/xml.h"
#include "cluster.h"
#include "finding.h"

/* Advice to wait has a deadline, which counts from the last change in the cluster. */

#define OVNHA_WAIT_S      60  /* for a reaction of Pacemaker or of a daemon */
#define OVNHA_WAIT_LONG_S 120 /* for work: fencing, an operation or a resync */

/* Sets cluster->progress_at. */
void ovnha_cli_read_progress(struct ovnha_cli_cluster *cluster);

/* The start of the last operation below `element` of the CIB, in s since 1970, or 0. */
int64_t ovnha_cli_last_operation(const xmlNode *element);

/* Advises waiting for `event` until the deadline, and the formatted step afterwards. */
void ovnha_by_waiting(struct ovnha_findings *f, const struct ovnha_cli_cluster *cluster,
                      int limit_s, const char *event, const char *format, ...)
    OVNHA_PRINTF(5, 6);

#endif
