/* SPDX-License-Identifier: Apache-2.0 */
/* Whether a replica has applied everything that a read-only server had to send. */
#include "drain.h"

/* One before and one after each of two answers. */
#define QUIET_SAMPLES 3

/* What follows the end, such as an inactivity probe, contains no write. */
bool ovnha_drain_step(struct ovnha_drain *drain, const struct ovnha_drain_sample *sample)
{
    const bool advances = !ovnha_drain_is_complete(drain) && sample->read > drain->read;

    drain->read = sample->read;
    if (drain->n_quiet == QUIET_SAMPLES) {
        return advances;
    }
    if (sample->backlogged || sample->sent != drain->sent) {
        drain->n_quiet = 0;
    }
    if (!sample->backlogged && (drain->n_quiet == 0 || sample->answered)) {
        drain->n_quiet++;
    }
    drain->sent = sample->sent;
    return advances;
}

bool ovnha_drain_is_complete(const struct ovnha_drain *drain)
{
    return drain->n_quiet == QUIET_SAMPLES && drain->sent > 0 &&
           drain->read >= drain->sent;
}
