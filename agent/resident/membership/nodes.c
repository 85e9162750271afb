/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps the list of nodes up to date. */
#include "private.h"

#include <fcntl.h>
#include <stdio.h>

#include <qb/qblog.h>

#include <ovnha/text.h>

/* Nobody has done it yet, and nothing here works without: longer than a quorum device may
 * take to vote. */
#define FIRST_LOOK_UP_MS 60000

/* Changes are normally reported by Corosync; what is missing comes soon or never. */
#define LOOK_UP_EVERY_MS  300000
#define LOOK_UP_AGAIN_MS  30000
#define LOOK_UP_MOMENT_MS 100

static bool has_all_addresses(const struct ovnha_cluster_node *node)
{
    for (size_t i = 0; i < node->n_links; i++) {
        if (!node->link[i].addr[0]) {
            return false;
        }
    }
    return true;
}

static bool is_complete(const struct ovnha_cluster_nodes *nodes)
{
    for (size_t i = 0; i < nodes->n; i++) {
        if (!nodes->node[i].name[0] || !has_all_addresses(&nodes->node[i])) {
            return false;
        }
    }
    return true;
}

/* A node that nobody can name yet is waited for all the same: by its number then. */
static void take_nodes(struct resident *r, const struct ovnha_cluster_nodes *nodes)
{
    struct ovnha_cluster_nodes fresh = *nodes;

    ovnha_nodes_complete(&fresh, &r->membership->configured);
    for (size_t i = 0; i < fresh.n; i++) {
        if (!fresh.node[i].name[0]) {
            snprintf(fresh.node[i].name, OVNHA_NODE_SIZE, "nodeid-%u", fresh.node[i].id);
        }
    }
    r->membership->configured = fresh;
}

/* The administrator may be about to add one. */
static bool awaits_device(const struct resident *r)
{
    const struct ovnha_cluster_nodes *nodes = &r->membership->configured;

    return r->membership->requires_quorum && nodes->n == 2 && !nodes->quorum.has_device;
}

/* What could not be read is as it was. */
static void read_again(struct resident *r)
{
    struct ovnha_cluster_nodes nodes;
    struct ovnha_err err;
    const bool known =
        r->cluster->ops->read_nodes(r->cluster->context, &nodes, &err) == OVNHA_OK;

    if (known) {
        take_nodes(r, &nodes);
    } else {
        qb_log(LOG_WARNING, "%s", err.text);
    }
    const bool is_settled = known && is_complete(&nodes) && !awaits_device(r);

    ovnha_loop_timer_set(r->membership->nodes.timer,
                         is_settled ? LOOK_UP_EVERY_MS : LOOK_UP_AGAIN_MS);
}

static void looked_up(void *aux)
{
    struct resident *r = aux;

    ovnha_task_abandon(&r->membership->nodes.lookup); /* the result is in a file */
    read_again(r);
    if (r->membership->nodes.is_outdated) {
        ovnha_resident_look_up_nodes(r);
    }
    ovnha_resident_wake(r);
}

/* If another program replaces the child, the task ends when that program does. */
static enum ovnha_result refresh(const struct ovnha_task_call *call)
{
    const struct resident *r = call->aux;

    fcntl(call->fd, F_SETFD, 0);
    r->cluster->ops->refresh_nodes(r->cluster);
    return OVNHA_OK;
}

static const struct ovnha_task_class lookup_task = {.name = "ovnha-nodes",
                                                    .run = refresh};

static void look_up(void *aux)
{
    struct resident *r = aux;
    struct ovnha_task *task = &r->membership->nodes.lookup;
    struct ovnha_err err;

    if (ovnha_task_is_pending(task)) {
        return;
    }
    r->membership->nodes.is_outdated = false;
    if (ovnha_task_start_watched(task, &lookup_task, r, r->loop, QB_LOOP_LOW, looked_up,
                                 &err) != OVNHA_OK) {
        qb_log(LOG_WARNING, "cannot look up the cluster's nodes, retrying in %d s: %s",
               LOOK_UP_AGAIN_MS / 1000, err.text);
        ovnha_loop_timer_set(r->membership->nodes.timer, LOOK_UP_AGAIN_MS);
    }
}

enum ovnha_result ovnha_resident_know_nodes(struct resident *r, struct ovnha_err *err)
{
    struct ovnha_cluster_nodes nodes;
    enum ovnha_result result =
        r->cluster->ops->read_nodes(r->cluster->context, &nodes, err);

    if (result != OVNHA_OK) {
        result = r->cluster->ops->look_up_nodes(r->cluster, FIRST_LOOK_UP_MS, err);
        result = result == OVNHA_OK
                     ? r->cluster->ops->read_nodes(r->cluster->context, &nodes, err)
                     : result;
    }
    if (result != OVNHA_OK) {
        return result;
    }
    take_nodes(r, &nodes);
    result = ovnha_loop_timer_open(r->loop, look_up, r, &r->membership->nodes.timer, err);
    if (result == OVNHA_OK) {
        ovnha_resident_look_up_nodes(r);
    }
    return result;
}

void ovnha_resident_learn_name(struct resident *r, uint32_t nodeid, const char *name)
{
    for (size_t i = 0; i < r->membership->configured.n; i++) {
        if (r->membership->configured.node[i].id == nodeid) {
            ovnha_text_copy(r->membership->configured.node[i].name, OVNHA_NODE_SIZE,
                            name);
            return;
        }
    }
    ovnha_resident_look_up_nodes(r);
}

void ovnha_resident_look_up_nodes(struct resident *r)
{
    r->membership->nodes.is_outdated = true;
    ovnha_loop_timer_set(r->membership->nodes.timer, LOOK_UP_MOMENT_MS);
}

void ovnha_resident_forget_nodes(struct resident *r)
{
    ovnha_task_abandon(&r->membership->nodes.lookup);
    ovnha_loop_timer_close(r->membership->nodes.timer);
}
