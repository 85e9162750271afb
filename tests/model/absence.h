/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_TESTS_MODEL_ABSENCE_H
#define OVNHA_TESTS_MODEL_ABSENCE_H

#include "libovnha/protocol/liveness.h"

/* For the models whose states have no room for a struct ovnha_node_knowledge.  They know
 * how a node became absent, and get its evidence by replaying those events through the
 * daemon's functions.  test_liveness.c covers delays and rewritten results. */

enum absence {
    ABSENCE_NONE,            /* its daemon reports */
    ABSENCE_DAEMON_EXITED,   /* its node is still a member */
    ABSENCE_STOP_REPORTED,   /* its daemon announced a clean stop */
    ABSENCE_CLUSTER_STOPPED, /* in maintenance, while it was active */
    ABSENCE_UNREACHABLE,
    ABSENCE_FENCED,
};

enum ovnha_evidence absence_evidence(enum absence absence, bool has_fencing);

#endif
