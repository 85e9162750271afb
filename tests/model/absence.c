/* SPDX-License-Identifier: Apache-2.0 */
/* Replays the events by which a node became absent. */
#include "absence.h"

enum ovnha_evidence absence_evidence(enum absence absence, bool has_fencing)
{
    struct ovnha_node_knowledge node = {0};
    struct ovnha_node_membership membership = {0};
    struct ovnha_node_status status = {
        .entry = OVNHA_NODE_EXPECTED, .is_started = true, .lacks_fencing = !has_fencing};

    ovnha_liveness_heard(&node, false);
    ovnha_liveness_status_read(&node, &status, OVNHA_YES, true);
    switch (absence) {
    case ABSENCE_NONE:
        break;
    case ABSENCE_DAEMON_EXITED:
        ovnha_liveness_lost(&node, true);
        break;
    case ABSENCE_STOP_REPORTED:
        ovnha_liveness_heard(&node, true);
        ovnha_liveness_lost(&node, true);
        break;
    case ABSENCE_CLUSTER_STOPPED:
        ovnha_liveness_lost(&node, true);
        status.entry = OVNHA_NODE_SHUT_DOWN;
        membership.is_absent = true;
        break;
    case ABSENCE_UNREACHABLE:
        ovnha_liveness_lost(&node, false);
        membership.is_absent = true;
        break;
    case ABSENCE_FENCED:
        ovnha_liveness_lost(&node, false);
        status.entry = OVNHA_NODE_RESET;
        status.is_started = false;
        membership.is_absent = true;
        break;
    }
    ovnha_liveness_status_read(&node, &status,
                               membership.is_absent ? OVNHA_NO : OVNHA_YES, true);
    return ovnha_liveness_judge(&node, &membership);
}
