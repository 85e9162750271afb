/* SPDX-License-Identifier: Apache-2.0 */
/* Lets another node be promoted after a promotion has failed on this one.
 *
 * Pacemaker restarts the instance and would choose it again, because the node that opened
 * the last generation outranks the lagging replicas.  Each promotion is noted in a
 * runtime file when it begins, so that it counts as failed even if the daemon dies.  The
 * note is removed as soon as any node serves. */
#include "private.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include <qb/qblog.h>

#include <ovnha/text.h>

#include "agent/resident/core.h"
#include "agent/resident/instance.h"
#include "agent/resident/peers.h"
#include "agent/state/record_file.h"
#include "agent/state/writer.h"

/* This node is offered again if no other node begins a promotion within this time. */
#define YIELD_MS 20000

/* How long an answer from the CIB is used. */
#define SUCCESSOR_MS 1000

#define TURN_SIZE 16

void ovnha_sync_load_failure(struct resident *r)
{
    char path[OVNHA_PATH_SIZE], text[TURN_SIZE] = "";

    ovnha_context_path(r->context, OVNHA_STATE_PROMOTION, path);
    if (ovnha_text_file_read(path, text, sizeof text, NULL) == OVNHA_OK && text[0]) {
        r->sync->failure.is_noted = true;
        r->sync->failure.turn = (uint32_t)strtoul(text, NULL, 10);
    }
}

static void note(struct resident *r, bool is_noted, uint32_t turn)
{
    char path[OVNHA_PATH_SIZE], text[TURN_SIZE];
    struct ovnha_err err;

    r->sync->failure.is_noted = is_noted;
    r->sync->failure.turn = turn;
    snprintf(text, sizeof text, "%" PRIu32, turn);
    ovnha_context_path(r->context, OVNHA_STATE_PROMOTION, path);
    if ((is_noted ? ovnha_state_write(OVNHA_STATE_PROMOTION, path, text, &err)
                  : ovnha_state_set_flag(OVNHA_STATE_PROMOTION, path, false, &err)) !=
        OVNHA_OK) {
        qb_log(LOG_WARNING, "%s", err.text);
    }
}

static uint32_t next_turn(const struct resident *r)
{
    uint32_t last = r->sync->failure.turn;

    for (size_t i = 0; i < ovnha_peers_count(r); i++) {
        const uint32_t turn = ovnha_peers_at(r, i)->beat.failed_turn;

        last = turn > last ? turn : last;
    }
    return last + 1;
}

/* If every other node is lagging, this one may have acknowledged writes that they lack.
 * It then gives way only after a second failure. */
static bool has_equal_replica(const struct resident *r)
{
    return ovnha_repl_has_current_replica(&r->sync->record, ovnha_instance_node(r)) ||
           ovnha_peers_all_are_gated(r);
}

/* The servers of the active node outlive its daemon. */
static bool is_served(const struct resident *r)
{
    const struct resident_peer *active = ovnha_resident_peer(r, r->sync->record.active);

    return ovnha_resident_is_serving(r) || (active && active->beat.serves);
}

void ovnha_sync_watch_promotion(struct resident *r)
{
    struct resident_failure *failure = &r->sync->failure;
    const bool is_promoting = ovnha_resident_is_promoting(r);

    if (is_served(r)) {
        if (failure->is_noted) {
            note(r, false, 0);
        }
    } else if (is_promoting && !failure->was_promoting &&
               ovnha_instance_facts(r)->lineage.candidacy == OVNHA_MAY) {
        note(r, true, failure->is_noted || has_equal_replica(r) ? next_turn(r) : 0);
    }
    failure->was_promoting = is_promoting && failure->is_noted;
}

uint32_t ovnha_sync_failed_turn(const struct resident *r)
{
    return ovnha_resident_is_promoting(r) ? 0 : r->sync->failure.turn;
}

bool ovnha_sync_yield_after_failure(struct resident *r,
                                    struct ovnha_candidacy_verdict *verdict)
{
    struct resident_failure *failure = &r->sync->failure;
    const uint64_t counter = ovnha_repl_counter(&r->sync->record);
    const bool applies = verdict->candidacy == OVNHA_MAY && ovnha_sync_failed_turn(r) > 0;

    if (!applies || counter != failure->counter) {
        failure->since = failure->successor_due = 0;
        failure->counter = counter;
    }
    if (!applies || ovnha_resident_lasts(&failure->since, true, YIELD_MS)) {
        return false;
    }
    if (ovnha_deadline_passed(failure->successor_due, ovnha_now())) {
        failure->successor = ovnha_sync_find_successor(r);
        failure->successor_due = ovnha_deadline_after(ovnha_now(), SUCCESSOR_MS);
    }
    if (!failure->successor) {
        return false;
    }
    *verdict =
        (struct ovnha_candidacy_verdict){.candidacy = OVNHA_MUST_WAIT, .n_awaited = 1};
    ovnha_text_copy(verdict->awaited[0], OVNHA_NODE_SIZE, failure->successor);
    snprintf(verdict->reason, sizeof verdict->reason,
             "is waiting for %.128s to take over, because its own promotion failed",
             failure->successor);
    return true;
}
