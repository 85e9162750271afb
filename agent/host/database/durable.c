/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the flush state of a durable database. */
#include "durable.h"

#include <ovnha/stall.h>

bool ovnha_is_durable(const struct ovnha_context *context, size_t i)
{
    return context->params.synchronous_durable &&
           ovnha_params_is_synchronous(&context->params, i);
}

struct ovnha_flush_state *ovnha_durable_open_state(const struct ovnha_context *context,
                                                   size_t i)
{
    char path[OVNHA_PATH_SIZE];

    if (!ovnha_is_durable(context, i)) {
        return NULL;
    }
    return ovnha_flush_state_open(
        ovnha_context_db_path(context, OVNHA_STATE_FLUSH, i, path));
}

pid_t ovnha_durable_hung_flusher(const struct ovnha_context *context, size_t i)
{
    struct ovnha_flush_state *state = ovnha_durable_open_state(context, i);

    if (!state) {
        return 0;
    }
    const bool is_hung = ovnha_flush_state_stalled_ms(state) >= OVNHA_HUNG_MS;
    const pid_t pid = is_hung ? state->flusher : 0;

    ovnha_flush_state_close(state);
    return pid;
}
