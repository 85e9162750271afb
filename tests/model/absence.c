/* SPDX-License-Identifier: Apache-2.0 */
/* Replays the events by which a node became absent. */
#include "absence.h"

enum ovnha_evidence absence_evidence(enum absence absence, bool has_fencing)
{
    struct ovnha_node_knowledge node = {0};
    struct ovnha_node_status status = {
        .entry = OVNHA_NODE_EXPECTED, .is_started = true, .lacks_fencing = !has_fencing};

    ovnha_liveness_heard(&node, false);
    ovnha_liveness_status_read(&node, &status, true, true);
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
        status.is_absent = true;
        break;
    case ABSENCE_UNREACHABLE:
        ovnha_liveness_lost(&node, false);
        status.is_absent = true;
        break;
    case ABSENCE_FENCED:
        ovnha_liveness_lost(&node, false);
        status.entry = OVNHA_NODE_RESET;
        status.is_started = false;
        status.is_absent = true;
        break;
    }
    const struct ovnha_node_membership membership = {.is_absent = status.is_absent};

    ovnha_liveness_status_read(&node, &status, !status.is_absent, true);
    return ovnha_liveness_judge(&node, &membership);
}
