/* SPDX-License-Identifier: Apache-2.0 */
/* Publishes the promotion score from a child, since that waits for the cluster. */
#include "publisher.h"

#include <ovnha/spawn.h>

#include "publish.h"

/* attrd is asked again after that. */
#define PUBLISH_MS 5000

struct order {
    const struct ovnha_context *context;
    int score;
    bool restores;
};

/* The DC erases a node's attributes from the CIB when its controller restarts.  Before
 * Pacemaker 3.0.2, attrd keeps them, and so ignores an update to the same value. */
static enum ovnha_result publish(const struct ovnha_task_call *call)
{
    static const char *const argv[] = {"attrd_updater", "--refresh", NULL};
    static const struct ovnha_spawn refresh = {.argv = argv};
    const struct order *order = call->aux;
    const ovnha_msec deadline = ovnha_deadline_after(ovnha_now(), PUBLISH_MS);
    const enum ovnha_result result =
        ovnha_publish_score(order->context, order->score, deadline, call->err);
    struct ovnha_spawn_result output;

    return result == OVNHA_OK && order->restores
               ? ovnha_spawn_run(&refresh, &output, deadline, call->err)
               : result;
}

static const struct ovnha_task_class publish_task = {
    .name = "ovnha-publish",
    .run = publish,
    .lost = "the process that publishes the promotion score was killed"};

enum ovnha_result ovnha_publisher_start(struct ovnha_task *task,
                                        const struct ovnha_context *context, int score,
                                        bool restores, int *fd, struct ovnha_err *err)
{
    struct order order = {context, score, restores};
    const enum ovnha_result result = ovnha_task_start(task, &publish_task, &order, err);

    *fd = result == OVNHA_OK ? task->child.fd : -1;
    return result;
}

enum ovnha_result ovnha_publisher_finish(struct ovnha_task *task, struct ovnha_err *err)
{
    struct ovnha_task_outcome outcome;

    if (!ovnha_task_wait(task, PUBLISH_MS + 1000) || !ovnha_task_take(task, &outcome, NULL)) {
        ovnha_task_kill(task);
        return ovnha_fail(err, OVNHA_ERR_LOST, "%s", publish_task.lost);
    }
    *err = outcome.err;
    return outcome.result;
}
