/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_STORAGE_PREVIOUS_JOB_H
#define OVNHA_AGENT_RESIDENT_STORAGE_PREVIOUS_JOB_H

#include "agent/base/context.h"

/* Updates the previous files (agent/host/preserve/previous_files.h) periodically in a
 * child, so that the daemon's loop never waits for the disk.  There is one job per
 * process. */

/* Call on every turn of the loop.  'busy' postpones an update, for a limited time. */
void ovnha_previous_job_run(const struct ovnha_context *context, bool busy);

/* Kills a running child without waiting for it.  The next update repeats its work. */
void ovnha_previous_job_stop(void);

#endif
