/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_COMPACTOR_H
#define OVNHA_AGENT_HOST_COMPACTOR_H

#include <stdbool.h>
#include <stddef.h>

#include <ovnha/err.h>

#include "agent/loop/task.h"
#include "agent/base/context.h"

/* Asks a server to compact its database, and lets nobody wait for it: a child sends the
 * command and reads the answer, which comes when it is done. */

struct ovnha_compactor {
    struct ovnha_task task;
    size_t db; /* which one it is at; of the caller's */
};

/* Only while none is running.  A repair keeps the present file first. */
enum ovnha_result ovnha_compactor_start(struct ovnha_compactor *compactor,
                                        const struct ovnha_context *context, size_t db,
                                        bool is_repair,
                                        struct ovnha_err *err) OVNHA_MUST_USE;

bool ovnha_compactor_runs(const struct ovnha_compactor *compactor);

/* As ovnha_task_take(). */
bool ovnha_compactor_take(struct ovnha_compactor *compactor,
                          struct ovnha_task_outcome *outcome);

#endif
