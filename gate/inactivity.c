/* SPDX-License-Identifier: Apache-2.0 */
#include "inactivity.h"

void gate_inactivity_reset(struct gate_inactivity *inactivity, ovnha_msec now)
{
    *inactivity = (struct gate_inactivity){.since = now};
}

enum gate_inactivity_action gate_inactivity_run(struct gate_inactivity *inactivity,
                                                int interval_ms, ovnha_msec now)
{
    if (interval_ms == 0) {
        return GATE_KEEP_SESSION;
    }
    if (now - inactivity->since < interval_ms) {
        return GATE_KEEP_SESSION;
    }
    if (inactivity->is_probed) {
        return GATE_CLOSE_SESSION;
    }
    *inactivity = (struct gate_inactivity){.since = now, .is_probed = true};
    return GATE_SEND_PROBE;
}
