/* SPDX-License-Identifier: Apache-2.0 */
/* All that a decision looks at. */
#include <ovnha/facts.h>

bool ovnha_facts_guarded(const struct ovnha_facts *facts)
{
    return facts->settings.guard && facts->memory.guarded != OVNHA_NO;
}

bool ovnha_facts_northd_waits_hot(const struct ovnha_facts *facts)
{
    const struct ovnha_settings *settings = &facts->settings;
    /* Only the resident helper finds out what it costs. */
    const bool is_cheap =
        settings->guard && facts->memory.guarded == OVNHA_YES && !facts->northd_costly;

    return settings->manage_northd &&
           (settings->northd_standby == OVNHA_STANDBY_HOT ||
            (settings->northd_standby == OVNHA_STANDBY_AUTO && is_cheap));
}

bool ovnha_facts_listens(const struct ovnha_facts *facts)
{
    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        if (facts->server[i].clients_open ||
            facts->server[i].replica_port != OVNHA_REPLICA_PORT_CLOSED) {
            return true;
        }
    }
    return false;
}

bool ovnha_facts_wants_aside(const struct ovnha_facts *facts)
{
    return facts->action == OVNHA_MONITOR && !facts->probe && !ovnha_facts_guarded(facts);
}
