/* SPDX-License-Identifier: Apache-2.0 */
/* Asks Corosync whether the quorum depends on one node. */
#include "votes.h"

#include <stdlib.h>

#include <corosync/votequorum.h>

#include "agent/cluster/corosync.h"
#include "agent/loop/task.h"

#define LIMIT_S 1

static enum ovnha_result count_votes(const struct ovnha_task_call *call)
{
    const unsigned *nodeid = call->aux;
    struct ovnha_cli_votes *votes = call->data;
    struct votequorum_info info;
    votequorum_handle_t votequorum;

    if (votequorum_initialize(&votequorum, NULL) != CS_OK) {
        return OVNHA_ERR_UNAVAILABLE;
    }
    if (votequorum_getinfo(votequorum, *nodeid, &info) == CS_OK &&
        info.node_state == VOTEQUORUM_NODESTATE_MEMBER &&
        !(info.flags & OVNHA_VARIABLE_QUORUM)) {
        votes->remaining = info.total_votes - info.node_votes;
        votes->needed = info.quorum;
    }
    votequorum_finalize(votequorum);
    return OVNHA_OK;
}

static const struct ovnha_task_class count_task = {
    .name = "ovnha-votes",
    .run = count_votes,
    .data_size = sizeof(struct ovnha_cli_votes),
    .limit_s = LIMIT_S,
};

struct ovnha_cli_votes ovnha_cli_votes_without(const struct ovnha_cli_node *node)
{
    /* The ID of a Pacemaker Remote node is its name. */
    char *end;
    unsigned nodeid = (unsigned)strtoul(node->id, &end, 10);
    struct ovnha_cli_votes votes = {0};
    struct ovnha_task_outcome outcome;
    struct ovnha_task task = {0};

    if (!nodeid || *end ||
        ovnha_task_start(&task, &count_task, &nodeid, NULL) != OVNHA_OK) {
        return votes;
    }
    if (!ovnha_task_wait(&task, 2 * LIMIT_S * 1000) ||
        !ovnha_task_take(&task, &outcome, &votes)) {
        ovnha_task_kill(&task);
    }
    return votes;
}
