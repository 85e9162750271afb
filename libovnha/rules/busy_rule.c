/* SPDX-License-Identifier: Apache-2.0 */
/* What the facts say about servers that do not respond. */
#include "busy_rule.h"

#include <string.h>

#include <ovnha/condition.h>

#include "../base/server_progress.h"

void ovnha_facts_continue_silences(struct ovnha_facts *facts,
                                   const struct ovnha_stall *before, ovnha_msec now)
{
    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        struct ovnha_server_facts *server = &facts->server[i];

        server->stalled = ovnha_silence_continue(&server->stall, &before[i], now);
    }
}

/* The role of the first server that responds. */
static enum ovnha_role answered_role(const struct ovnha_facts *facts)
{
    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        if (facts->server[i].answered) {
            return facts->server[i].sync.state == OVNHA_SYNC_ACTIVE ? OVNHA_ROLE_ACTIVE
                                                                    : OVNHA_ROLE_BACKUP;
        }
    }
    return OVNHA_ROLE_UNKNOWN;
}

/* The recorded active node cannot track its replicas once its memory is lost. */
static enum ovnha_role presumed_role(const struct ovnha_facts *facts)
{
    if (facts->memory.role != OVNHA_ROLE_UNKNOWN ||
        (facts->recorded_active[0] && strcmp(facts->recorded_active, facts->self) == 0)) {
        return facts->memory.role;
    }
    return facts->expected == OVNHA_ROLE_UNKNOWN ? answered_role(facts) : facts->expected;
}

enum ovnha_role ovnha_busy_role(const struct ovnha_facts *facts)
{
    struct ovnha_facts presumed = *facts;

    presumed.memory.role = presumed_role(facts);
    return ovnha_condition_is_busy(&presumed) ? presumed.memory.role : OVNHA_ROLE_UNKNOWN;
}

bool ovnha_busy_keeps_score(const struct ovnha_facts *facts, bool is_recorded_active)
{
    struct ovnha_facts presumed = *facts;

    if (facts->memory.role == OVNHA_ROLE_UNKNOWN && !is_recorded_active) {
        presumed.memory.role = OVNHA_ROLE_ACTIVE;
    }
    return presumed.memory.role == OVNHA_ROLE_ACTIVE &&
           ovnha_condition_may_be_busy(&presumed);
}

bool ovnha_busy_hides_roles(const struct ovnha_facts *facts)
{
    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        if (facts->server[i].presence != OVNHA_PRESENCE_RUNNING) {
            return false;
        }
    }
    return ovnha_condition(facts) == OVNHA_COPY_SILENT && !ovnha_condition_hangs(facts);
}

bool ovnha_busy_is_silent(const struct ovnha_server_facts *server)
{
    return server->presence == OVNHA_PRESENCE_RUNNING && !server->answered;
}

bool ovnha_busy_hides_crash(const struct ovnha_facts *facts)
{
    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        if (facts->server[i].presence == OVNHA_PRESENCE_ABSENT) {
            return ovnha_condition(facts) == OVNHA_COPY_SILENT;
        }
    }
    return false;
}

bool ovnha_has_dead_server(const struct ovnha_facts *facts)
{
    const enum ovnha_condition condition = ovnha_condition(facts);

    return condition == OVNHA_COPY_STOPPED || condition == OVNHA_COPY_PARTIAL ||
           ovnha_busy_hides_crash(facts);
}

bool ovnha_busy_beside_active(const struct ovnha_facts *facts)
{
    return answered_role(facts) == OVNHA_ROLE_ACTIVE &&
           ovnha_condition_may_be_busy(facts);
}
