/* SPDX-License-Identifier: Apache-2.0 */
/* Finds whether the quorum device casts its vote on this node. */
#include "witness_vote.h"

#include <corosync/votequorum.h>

#include "agent/loop/task.h"

#define VOTE_MS      200
#define VOTE_LIMIT_S 5

static enum ovnha_result ask_for_vote(const struct ovnha_task_call *call)
{
    struct votequorum_info info = {0};
    votequorum_handle_t votequorum;

    (void)call;
    if (votequorum_initialize(&votequorum, NULL) != CS_OK) {
        return OVNHA_ERR_UNAVAILABLE;
    }
    const cs_error_t error = votequorum_getinfo(votequorum, 0, &info);

    votequorum_finalize(votequorum);
    if (error != CS_OK) {
        return OVNHA_ERR_UNAVAILABLE;
    }
    return info.flags & VOTEQUORUM_INFO_QDEVICE_CAST_VOTE ? OVNHA_OK : OVNHA_ERR_MISSING;
}

/* A call to Corosync has no time limit, so a child makes it. */
bool ovnha_witness_has_voted(void)
{
    static const struct ovnha_task_class class = {
        .name = "ovnha-votes", .run = ask_for_vote, .limit_s = VOTE_LIMIT_S};
    struct ovnha_task task = {0};
    struct ovnha_task_outcome outcome;

    if (ovnha_task_start(&task, &class, NULL, NULL) != OVNHA_OK) {
        return false;
    }
    (void)ovnha_task_wait(&task, VOTE_MS);
    if (!ovnha_task_take(&task, &outcome, NULL)) {
        ovnha_task_kill(&task);
        return false;
    }
    return outcome.result == OVNHA_OK;
}
