/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_SCRUBBER_H
#define OVNHA_AGENT_HOST_SCRUBBER_H

#include "agent/loop/task.h"
#include "agent/base/context.h"

/* Verifies the file of a running server once, in a child process.  It reads from the
 * disk, not from the page cache, at OVNHA_SCRUB_RATE.  If the file is damaged, the child
 * preserves it and writes a report (damage_report.h). */

#define OVNHA_SCRUB_RATE 65536 /* bytes per second */

struct ovnha_scrub_outcome {
    bool complete;                /* false if the file was replaced meanwhile */
    char damage[OVNHA_ERR_SIZE];  /* "" if there is none */
    char warning[OVNHA_ERR_SIZE]; /* why the damaged file was not preserved, or "" */
};

/* With 'reported', damage is known and is not preserved again.  The task's data is a
 * struct ovnha_scrub_outcome. */
[[nodiscard]] enum ovnha_result ovnha_scrubber_start(struct ovnha_task *task,
                                                     const struct ovnha_context *context,
                                                     size_t i, bool reported,
                                                     struct ovnha_err *err);

/* Lifts the rate limit for the rest of this pass. */
void ovnha_scrubber_hurry(const struct ovnha_task *task);

/* Whether the pending pass has found new damage.  True before its report exists. */
bool ovnha_scrubber_is_reporting(const struct ovnha_task *task);

#endif
