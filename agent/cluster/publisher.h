/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_CLUSTER_PUBLISHER_H
#define OVNHA_AGENT_CLUSTER_PUBLISHER_H

#include "agent/base/context.h"
#include "agent/loop/task.h"

/* Starts to publish the promotion score.  *fd becomes readable when that has ended. */
enum ovnha_result ovnha_publisher_start(struct ovnha_task *task,
                                        const struct ovnha_context *context, int score,
                                        bool restores, int *fd, struct ovnha_err *err) OVNHA_MUST_USE;

/* Returns the result, and waits for it if necessary. */
enum ovnha_result ovnha_publisher_finish(struct ovnha_task *task,
                                         struct ovnha_err *err) OVNHA_MUST_USE;

#endif
