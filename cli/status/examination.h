/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_STATUS_EXAMINATION_H
#define OVNHA_CLI_STATUS_EXAMINATION_H

#include "cli/doctor/doctor.h"

/* Adds doctor's critical findings to those of ovnha_overview_judge(), and the notes on
 * checks that could not run.  They become warnings, because a critical status means an
 * outage.  Pure. */
void ovnha_add_examination(const struct ovnha_doctor_facts *facts,
                           struct ovnha_findings *findings);

/* All findings of the status and the metrics (status.c).  Inspects this node. */
void ovnha_status_find(const struct ovnha_overview *overview,
                       struct ovnha_findings *findings);

#endif
