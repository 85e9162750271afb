/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_GATE_INACTIVITY_H
#define OVNHA_GATE_INACTIVITY_H

#include <ovnha/deadline.h>

/* The inactivity probe of one session.  ovsdb-server sends none on a Unix socket. */

struct gate_inactivity {
    ovnha_msec since; /* the last activity, or else the probe */
    bool is_probed;
};

enum gate_inactivity_action { GATE_KEEP_SESSION, GATE_SEND_PROBE, GATE_CLOSE_SESSION };

void gate_inactivity_reset(struct gate_inactivity *inactivity, ovnha_msec now);

/* An `interval_ms` of 0 disables the probe. */
enum gate_inactivity_action gate_inactivity_run(struct gate_inactivity *inactivity,
                                                int interval_ms, ovnha_msec now);

#endif
