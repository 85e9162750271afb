/* SPDX-License-Identifier: Apache-2.0 */
/* Finds how far the active server's output for a replica has come.
 *
 * The kernel counts what a replica gate has sent.  That is all of the server's output
 * only once the gate has answered a later request, and reports no backlog for the
 * session. */
#include "private.h"

#include "agent/host/service/gate_process.h"
#include "agent/host/service/gate_requests.h"
#include "agent/host/listeners/gate_status.h"
#include "agent/resident/instance.h"
#include "libovnha/base/socket_diag.h"

/* An answer holds until the next check of the server, or the next write.  A gate that has
 * failed to answer delays each turn only once. */
static bool is_current(const struct resident *r,
                       const struct resident_gate_answer *answer, uint64_t stamp)
{
    if (answer->checked_at != ovnha_instance_checked_at(r)) {
        return false;
    }
    return answer->stamp == stamp || !answer->status;
}

const struct resident_gate_answer *ovnha_peers_ask_replica_gate(const struct resident *r,
                                                                size_t i)
{
    struct resident_gate_answer *answer = &r->peers->gate_answer[i];
    const uint64_t stamp = ovnha_peers_stamp(r, i);

    if (!is_current(r, answer, stamp)) {
        json_decref(answer->status);
        answer->checked_at = ovnha_instance_checked_at(r);
        answer->stamp = stamp;
        answer->result = ovnha_gate_ask_status(
            r->context, i, &answer->status,
            ovnha_deadline_after(ovnha_now(), OVNHA_GATE_ANSWER_MS));
    }
    return answer;
}

/* A Connection row on the replication port can take that port from a gate that restarts.
 */
static bool bypasses_gate(const struct resident *r, size_t i,
                          const struct ovnha_stream_position *position)
{
    const pid_t server = ovnha_instance_facts(r)->server[i].pid;

    return position->found && ovnha_diag_descriptor(server, position->inode) >= 0;
}

enum ovnha_result ovnha_peers_look_at_stream(const struct resident *r, size_t i,
                                             const char *stream,
                                             struct ovnha_stream_position *position,
                                             struct ovnha_err *err)
{
    if (!ovnha_replica_gate_is_wanted(r->context, i)) {
        return ovnha_stream_look(stream, true, position, err);
    }
    const json_t *status = ovnha_peers_ask_replica_gate(r, i)->status;
    const struct gate_session session =
        ovnha_gate_status_session(status, ovnha_gate_status_find(status, stream));
    const enum ovnha_result result = ovnha_stream_look(stream, true, position, err);

    position->unconfirmed = !session.id && !bypasses_gate(r, i, position);
    position->backlogged |= session.backlogged || position->unconfirmed;
    return result;
}
