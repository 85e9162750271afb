/* SPDX-License-Identifier: Apache-2.0 */
/* Turns this copy read-only: no quorum, no corosync, or a successor. */
#include "private.h"

#include <string.h>

#include <qb/qblog.h>

#include <ovnha/condition.h>
#include <ovnha/convert.h>
#include <ovnha/log_line.h>

#include "agent/host/operation/execute.h"
#include "agent/resident/decision.h"
#include "agent/resident/instance.h"
#include "agent/resident/membership.h"
#include "agent/resident/pacemaker.h"
#include "agent/resident/peers.h"
#include "agent/resident/synchronous.h"
#include "agent/resident/view.h"

#define STOP_SERVING_MS 10000

enum ovnha_result ovnha_resident_stop_serving(struct resident *r, const char *why,
                                              struct ovnha_err *err)
{
    struct ovnha_plan plan;

    qb_log(LOG_ERR, OVNHA_LINE_READ_ONLY, why);
    ovnha_instance_service_ended(r);
    ovnha_synchronous_yield(r);
    if (ovnha_resident_is_restarting(r) || ovnha_resident_is_promoting(r)) {
        ovnha_resident_abort_job(r);
        ovnha_resident_look(r);
    }
    ovnha_core_blocking_call_begins(r,
                                    ovnha_deadline_after(ovnha_now(), STOP_SERVING_MS));
    ovnha_plan_init(&plan);
    ovnha_convert_to_backup_at_once(ovnha_instance_facts(r), &plan);
    ovnha_instance_check_outdated(r);
    return ovnha_execute(r->context, ovnha_instance_facts(r), &plan, err);
}

void ovnha_resident_turn_read_only(struct resident *r, const char *why)
{
    struct ovnha_err err;

    if (ovnha_resident_stop_serving(r, why, &err) != OVNHA_OK) {
        qb_log(LOG_ERR,
               "cannot make the servers read-only, so they may still accept writes: %s",
               err.text);
    }
}

/* By hand, or by a unit, from whatever is in its files: Pacemaker may take it for the
 * active that it has promoted. */
static bool was_started_by_others(struct resident *r)
{
    return ovnha_instance_condition(r) == OVNHA_COPY_ACTIVE &&
           ovnha_instance_facts(r)->memory.role == OVNHA_ROLE_UNKNOWN &&
           strcmp(ovnha_sync_record(r)->attempt_node, ovnha_instance_node(r)) != 0 &&
           ovnha_resident_is_managed(r);
}

/* Another node was promoted while this one was away, or stood still.  Until Pacemaker
 * gets round to a demote, clients would write what is going to be thrown away. */
void ovnha_resident_yield_to_successor(struct resident *r)
{
    if (ovnha_sync_record(r)->active[0] && !ovnha_resident_is_recorded(r) &&
        (ovnha_condition_active_may_write(ovnha_instance_facts(r)) ||
         was_started_by_others(r))) {
        ovnha_resident_turn_read_only(r,
                                      "another node has been promoted since this one "
                                      "was");
    }
}

/* Nothing can be recorded any more. */
void ovnha_resident_lose_corosync(struct resident *r)
{
    ovnha_membership_corosync_lost(r);
    ovnha_resident_abort_job(r);
    ovnha_resident_wake(r);
}

/* Without corosync nobody says when the others go on without this node.  A server that
 * says nothing now may be writable when it does again. */
void ovnha_resident_stop_without_corosync(struct resident *r)
{
    ovnha_sync_standing_event(r, OVNHA_ON_QUORUM_LOST);
    ovnha_resident_look(r);
    ovnha_view_read_saved(r);
    if (!ovnha_resident_may_write(r)) {
        ovnha_decision_make(r, NULL);
        if (ovnha_decision(r)->outlasts_daemon) {
            ovnha_resident_withdraw(r, OVNHA_WITHDRAWN_CLUSTER_STOPPED);
        }
        qb_loop_stop(r->loop);
    } else if (ovnha_view_is_unmanaged(r)) {
        qb_log(LOG_WARNING, "corosync is gone: this copy stays writable, since it is not "
                            "managed");
        if (ovnha_synchronous_is_on(r)) {
            qb_log(LOG_WARNING, "the gates run without a daemon: if a replica or a gate "
                                "fails, clients are blocked until the cluster is started "
                                "on this node");
        }
        qb_loop_stop(r->loop);
    } else {
        ovnha_resident_turn_read_only(r, "corosync is gone");
    }
}
