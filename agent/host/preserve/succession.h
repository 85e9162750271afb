/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_SUCCESSION_H
#define OVNHA_AGENT_HOST_SUCCESSION_H

#include "agent/base/context.h"
#include "agent/loop/task.h"

/* Records in the databases how much of its parent a new generation has, so that other
 * nodes can tell whether their old files hold lost changes. */
struct ovnha_succession {
    const struct ovnha_context *context;
    const char *parent; /* "" for the first generation */
    const char *generation;
};

/* For servers that have served all of the parent, and keep serving: writes the marker of
 * the generation, and marks the parent as complete.  Waits only briefly. */
enum ovnha_result ovnha_succession_renew(const struct ovnha_succession *succession,
                                         struct ovnha_err *err) OVNHA_MUST_USE;

/* After a failover or a restart in place, once the marker is written: abandons `task`,
 * and starts it to publish what was inherited (libovnha/copies/inheritance.h). */
void ovnha_succession_start(struct ovnha_task *task, struct ovnha_succession *succession);

/* Takes the outcome of `task` if it has ended, and logs a failure. */
void ovnha_succession_check(struct ovnha_task *task);

#endif
