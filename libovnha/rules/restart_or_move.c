/* SPDX-License-Identifier: Apache-2.0 */
/* Whether a dead server of the active is started again in place. */
#include <ovnha/recovery.h>

#include <stdio.h>
#include <string.h>

#include <ovnha/condition.h>
#include <ovnha/text.h>

#include "restart_limits.h"

#define MINUTE_MS 60000
#define HOUR_MS   3600000

/* What a restart takes on a host that is busy, before it has failed. */
#define WITHIN_MS     5000
#define WITHIN_FACTOR 5

void ovnha_restarts_note(struct ovnha_restarts *restarts, ovnha_msec now)
{
    if (restarts->n == OVNHA_RESTARTS_PER_HOUR) {
        restarts->n--;
        memmove(restarts->begun, restarts->begun + 1,
                restarts->n * sizeof restarts->begun[0]);
    }
    restarts->begun[restarts->n++] = now;
}

bool ovnha_restarts_allow(const struct ovnha_restarts *restarts, ovnha_msec now)
{
    size_t in_minute = 0, in_hour = 0;

    for (size_t i = 0; i < restarts->n; i++) {
        in_minute += restarts->begun[i] > now - MINUTE_MS;
        in_hour += restarts->begun[i] > now - HOUR_MS;
    }
    return in_minute < OVNHA_RESTARTS_PER_MINUTE && in_hour < OVNHA_RESTARTS_PER_HOUR;
}

bool ovnha_recovery_is_due(const struct ovnha_facts *copy)
{
    const enum ovnha_condition condition = ovnha_condition(copy);

    return copy->memory.role == OVNHA_ROLE_ACTIVE &&
           (condition == OVNHA_COPY_STOPPED || condition == OVNHA_COPY_PARTIAL);
}

/* What dies hangs up first, looks like somebody else's when only its file is left to be
 * let go, and leaves its --monitor behind for some milliseconds. */
static bool may_be_dying(const struct ovnha_server_facts *server)
{
    return server->presence == OVNHA_PRESENCE_ABSENT ||
           server->presence == OVNHA_PRESENCE_FOREIGN ||
           (server->presence == OVNHA_PRESENCE_RUNNING && !server->answered &&
            server->stalled != OVNHA_BUSY && server->stalled != OVNHA_HUNG);
}

/* One that is busy may be about to die, as well, beside one that does. */
static bool lives(const struct ovnha_server_facts *server)
{
    return server->answered ? server->sync.state == OVNHA_SYNC_ACTIVE
                            : server->presence == OVNHA_PRESENCE_RUNNING &&
                                  server->stalled == OVNHA_BUSY;
}

bool ovnha_recovery_is_near(const struct ovnha_facts *copy)
{
    size_t n_dying = 0;

    for (size_t i = 0; i < copy->settings.n_dbs; i++) {
        const struct ovnha_server_facts *server = &copy->server[i];

        if (may_be_dying(server)) {
            n_dying++;
        } else if (!lives(server)) {
            return false;
        }
    }
    return n_dying > 0 && copy->memory.role == OVNHA_ROLE_ACTIVE &&
           !ovnha_recovery_is_due(copy);
}

static int load_ms(uint64_t bytes)
{
    const uint64_t ms = bytes * OVNHA_LOAD_MS_PER_MB / 1000000;

    return ms > HOUR_MS ? HOUR_MS : (int)ms;
}

int ovnha_restart_timeout_ms(uint64_t bytes)
{
    return WITHIN_MS + WITHIN_FACTOR * load_ms(bytes);
}

/* One that is started with the others still to come waits for none of them. */
static uint64_t bytes_to_load(const struct ovnha_recovery_facts *facts)
{
    uint64_t bytes = 0;

    for (size_t i = 0; i < facts->copy->settings.n_dbs; i++) {
        if (facts->copy->server[i].presence == OVNHA_PRESENCE_ABSENT) {
            bytes += facts->bytes[i];
        }
    }
    return bytes;
}

/* Why not, or NULL: what no setting overrides. */
static const char *objection(const struct ovnha_recovery_facts *facts, ovnha_msec now)
{
    if (!ovnha_facts_guarded(facts->copy) || !facts->is_recorded_active) {
        return "ovnha has not recorded this node as the active node";
    }
    if (facts->quorate != OVNHA_YES) {
        return "there is no quorum";
    }
    if (!facts->served) {
        return "the server had not served clients before it crashed";
    }
    return ovnha_restarts_allow(&facts->restarts, now)
               ? NULL
               : "the server has crashed too often recently";
}

static void conclude(struct ovnha_recovery_verdict *verdict, enum ovnha_recovery recovery,
                     const char *reason)
{
    verdict->recovery = recovery;
    ovnha_text_copy(verdict->reason, sizeof verdict->reason, reason);
}

static void choose(const struct ovnha_recovery_facts *facts,
                   struct ovnha_recovery_verdict *verdict)
{
    const enum ovnha_on_crash on_crash = facts->copy->settings.on_crash;
    const uint64_t bytes = bytes_to_load(facts);
    const int here = OVNHA_RESTART_MS + load_ms(bytes);
    char times[64];
    uint64_t all_bytes = 0;

    /* The restart also waits for the other servers, which may be busy. */
    for (size_t i = 0; i < facts->copy->settings.n_dbs; i++) {
        all_bytes += facts->bytes[i];
    }
    verdict->within_ms = ovnha_restart_timeout_ms(all_bytes);
    snprintf(times, sizeof times, "a restart takes about %d ms, a failover %d ms", here,
             OVNHA_MOVE_MS);
    if (on_crash == OVNHA_ON_CRASH_MOVE) {
        conclude(verdict, OVNHA_RECOVERY_MOVE, "on_crash is move");
    } else if (on_crash == OVNHA_ON_CRASH_RESTART) {
        conclude(verdict, OVNHA_RECOVERY_RESTART, "on_crash is restart");
    } else if (!facts->has_candidate) {
        conclude(verdict, OVNHA_RECOVERY_RESTART, "no other node may be promoted");
    } else {
        conclude(verdict,
                 here < OVNHA_MOVE_MS ? OVNHA_RECOVERY_RESTART : OVNHA_RECOVERY_MOVE,
                 times);
    }
}

void ovnha_recovery(const struct ovnha_recovery_facts *facts, ovnha_msec now,
                    struct ovnha_recovery_verdict *verdict)
{
    memset(verdict, 0, sizeof *verdict);
    if (!ovnha_recovery_is_due(facts->copy)) {
        return;
    }
    if (!facts->managed) {
        conclude(verdict, OVNHA_RECOVERY_NONE, "the resource is not managed");
    } else if (objection(facts, now)) {
        conclude(verdict, OVNHA_RECOVERY_MOVE, objection(facts, now));
    } else if (!facts->turn_is_free) {
        conclude(verdict, OVNHA_RECOVERY_LATER, "a resource operation is in progress");
    } else {
        choose(facts, verdict);
    }
}
