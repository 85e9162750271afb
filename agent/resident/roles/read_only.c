/* SPDX-License-Identifier: Apache-2.0 */
/* Acts on the service table of the decision.  No other code ends the service. */
#include "private.h"

#include <qb/qblog.h>

#include <ovnha/convert.h>
#include <ovnha/log_line.h>

#include "agent/host/operation/execute.h"
#include "agent/resident/decision.h"
#include "agent/resident/instance.h"
#include "agent/resident/membership.h"
#include "agent/resident/pacemaker.h"
#include "agent/resident/peers.h"
#include "agent/resident/reporting/journal.h"
#include "agent/resident/storage.h"
#include "agent/resident/sync.h"
#include "agent/resident/synchronous.h"
#include "agent/resident/view.h"

#define STOP_SERVING_MS 10000

static bool stop_serving(struct resident *r)
{
    struct ovnha_plan plan;
    struct ovnha_err err;

    qb_log(LOG_ERR, OVNHA_LINE_READ_ONLY, ovnha_decision(r)->row.service.reason);
    ovnha_journal_note(r, (struct ovnha_event){.kind = OVNHA_EVENT_READ_ONLY,
                                               .detail = ovnha_decision(r)->row.service.reason});
    ovnha_instance_service_ended(r);
    ovnha_sync_service_ended(r);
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
    if (ovnha_execute(r->context, ovnha_instance_facts(r), &plan, &err) != OVNHA_OK) {
        qb_log(LOG_ERR,
               "cannot make the servers read-only, so they may still accept writes: %s",
               err.text);
        return false;
    }
    return true;
}

bool ovnha_resident_keep_service(struct resident *r)
{
    switch (ovnha_decision(r)->service) {
    case OVNHA_SERVING_PAUSES:
        ovnha_resident_await_quorum(r);
        return stop_serving(r);
    case OVNHA_SERVING_STOPS:
        return stop_serving(r);
    case OVNHA_SERVING_WAITS:
        return true;
    case OVNHA_SERVING_LEAVES:
        ovnha_storage_request_fencing(r);
        break;
    case OVNHA_SERVING_CONTINUES:
    case OVNHA_SERVING_STAYS:
        break;
    }
    return false;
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
    ovnha_decision_make(r, NULL);
    if (ovnha_decision(r)->service != OVNHA_SERVING_CONTINUES) {
        (void)ovnha_resident_keep_service(r);
    } else if (!ovnha_resident_may_write(r)) {
        if (ovnha_decision(r)->outlasts_daemon) {
            ovnha_resident_withdraw(r, OVNHA_WITHDRAWN_CLUSTER_STOPPED);
        }
        ovnha_roles_abandon_address(r);
        qb_loop_stop(r->loop);
    } else {
        qb_log(LOG_WARNING, "corosync is gone: this copy stays writable, since it is not "
                            "managed");
        if (ovnha_synchronous_is_on(r)) {
            qb_log(LOG_WARNING, "the gates run without a daemon: if a replica or a gate "
                                "fails, clients are blocked until the cluster is started "
                                "on this node");
        }
        r->roles->needs_sentry = ovnha_membership_nodes(r)->n > 1;
        qb_loop_stop(r->loop);
    }
}
