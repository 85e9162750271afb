/* SPDX-License-Identifier: Apache-2.0 */
/* Restarts a replica's dead servers without waiting for a monitor operation.
 *
 * The server's file may have the only copy of the last writes of a lost active node, and
 * no node can be promoted until it is loaded.  Each crash gets one attempt.  After a
 * failed or refused attempt, the next monitor fails and Pacemaker recovers the instance.
 */

#include "private.h"

#include <qb/qblog.h>

#include <ovnha/condition.h>

#include "agent/resident/pacemaker.h"
#include "agent/resident/peers.h"
#include "agent/resident/view.h"
#include "libovnha/rules/busy_rule.h"
#include "libovnha/rules/restart_limits.h"

/* For the worker to preserve the database and to connect. */
#define FOLLOW_MS 20000

/* For the worker to find that another server is silent. */
#define SILENCE_MS 2000

static void restart_ended(struct resident *r, const struct ovnha_operation *operation)
{
    const bool worked = operation->answer.code == OVNHA_OCF_SUCCESS;

    qb_log(worked ? LOG_NOTICE : LOG_ERR, "the restart of the replica's server %s",
           worked ? "has succeeded" : "has failed; Pacemaker will recover the instance");
    r->instance->replica_restart.must_follow = worked;
}

static void restart(struct resident *r)
{
    struct resident_replica_restart *state = &r->instance->replica_restart;
    const int within_ms =
        SILENCE_MS + ovnha_restart_timeout_ms(ovnha_instance_database_bytes(r));

    if (!ovnha_restarts_allow(&state->past, ovnha_now())) {
        qb_log(LOG_WARNING, "the replica's server has crashed too often recently; "
                            "Pacemaker will recover the instance");
        state->was_running = false;
    } else if (!ovnha_resident_is_managed(r)) {
        state->was_running = false;
    } else if (ovnha_resident_begin_own_job(r, RESIDENT_RESTART_REPLICA, OVNHA_RESTART,
                                            within_ms, restart_ended)) {
        qb_log(LOG_NOTICE, "a server of this replica has exited: restarting it");
        ovnha_restarts_note(&state->past, ovnha_now());
        state->was_running = false;
    }
}

static void restart_when_possible(struct resident *r)
{
    if (ovnha_view_await(r) == OVNHA_UNKNOWN) {
        return;
    }
    ovnha_pacemaker_interrupt_monitor(r);
    if (ovnha_resident_may_begin(r)) {
        restart(r);
    }
}

/* A restarted server has no source.  Without an active node, it keeps its database until
 * the notification of the next promotion. */
static void follow_active(struct resident *r)
{
    struct resident_replica_restart *state = &r->instance->replica_restart;

    if (!ovnha_resident_serving_peer(r) || r->instance->loads_since ||
        ovnha_resident_begin_own_job(r, RESIDENT_FOLLOW, OVNHA_FOLLOW, FOLLOW_MS, NULL)) {
        state->must_follow = false;
    }
}

void ovnha_resident_restart_replica(struct resident *r)
{
    struct resident_replica_restart *state = &r->instance->replica_restart;
    const enum ovnha_condition condition = ovnha_instance_condition(r);
    const bool has_crashed =
        state->was_running && ovnha_has_dead_server(&r->instance->facts);

    /* A server that died as the active one stays down after the demotion. */
    if (r->instance->facts.memory.role != OVNHA_ROLE_BACKUP ||
        !ovnha_sync_record(r)->active[0]) {
        state->was_running = state->must_follow = false;
    } else if (condition == OVNHA_COPY_BACKUP) {
        state->was_running = true;
        if (state->must_follow) {
            follow_active(r);
        }
    } else if (has_crashed) {
        restart_when_possible(r);
    }
}
