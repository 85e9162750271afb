/* SPDX-License-Identifier: Apache-2.0 */
/* What the facts say about servers that do not respond. */
#include "busy_rule.h"

#include "../base/server_progress.h"

void ovnha_facts_continue_silences(struct ovnha_facts *facts,
                                   const struct ovnha_stall *before, ovnha_msec now)
{
    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        struct ovnha_server_facts *server = &facts->server[i];

        server->stalled = ovnha_silence_continue(&server->stall, &before[i], now);
    }
}
