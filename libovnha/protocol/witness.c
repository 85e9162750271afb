/* SPDX-License-Identifier: Apache-2.0 */
/* Follows a node's session with the witness, to tell a lost peer from its own absence. */
#include "witness.h"

/* A heartbeat that is read after the peer has left restores nothing. */
void ovnha_witness_own_beat(struct ovnha_witness_state *witness, uint64_t session)
{
    if (!witness->is_alone) {
        witness->announced = session;
    }
}

void ovnha_witness_peer_beat(struct ovnha_witness_state *witness, bool follows_quorum)
{
    witness->peer_follows = follows_quorum;
    if (witness->announced) {
        witness->shared = witness->announced;
    }
}

static bool has_kept_vote(const struct ovnha_witness_state *witness,
                          const struct ovnha_witness_report *report)
{
    if (!report->is_quorate) {
        return false;
    }
    /* The last report on this ring has settled the question. */
    if (report->ring == witness->ring) {
        return true;
    }
    return report->session != 0 && report->session == witness->shared;
}

bool ovnha_witness_is_interrupted(struct ovnha_witness_state *witness,
                                  const struct ovnha_witness_report *report)
{
    /* The vote may have left and returned while no daemon was running. */
    if (!witness->is_watched && report->ring != witness->ring) {
        witness->shared = 0;
    }
    const bool is_interrupted = report->is_alone && !has_kept_vote(witness, report);

    if (report->is_alone) {
        witness->announced = 0;
    }
    if (is_interrupted) {
        witness->shared = 0;
    }
    witness->ring = report->ring;
    witness->is_alone = report->is_alone;
    witness->is_watched = true;
    return is_interrupted;
}

bool ovnha_witness_outvotes_peer(const struct ovnha_witness_state *witness)
{
    return witness->is_alone && witness->shared != 0 && witness->peer_follows;
}
