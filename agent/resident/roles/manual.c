/* SPDX-License-Identifier: Apache-2.0 */
/* Supports role changes that Pacemaker does not order or announce. */
#include "private.h"

#include <string.h>

#include <qb/qblog.h>

#include <ovnha/condition.h>

#include "agent/resident/instance.h"
#include "agent/resident/pacemaker.h"
#include "agent/resident/peers.h"
#include "agent/resident/view.h"

/* After a promotion by Pacemaker its notification arrives within this time, and the CIB
 * is not read during the failover. */
#define NOTIFIED_MS 400

#define RETRY_MS  5000
#define FOLLOW_MS 20000

static bool has_missed_promotion(const struct resident *r)
{
    const struct resident_peer *active = ovnha_peers_active(r);

    return active && active->state.present && active->beat.serves &&
           !active->beat.changes_ports &&
           ovnha_instance_condition(r) == OVNHA_COPY_BACKUP &&
           strcmp(ovnha_instance_facts(r)->memory.promoted,
                  ovnha_sync_record(r)->active) != 0;
}

static bool awaits_notification(const struct resident *r)
{
    const ovnha_msec until = ovnha_decision_memory(r)->generation_seen_at + NOTIFIED_MS;

    return !ovnha_pacemaker_is_unnotified(r) &&
           !ovnha_deadline_passed(until, ovnha_now());
}

/* A node in maintenance beside a managed active is left alone. */
static bool may_follow(const struct resident *r)
{
    return !ovnha_view_is_unmanaged(r) ||
           ovnha_view_node(r, ovnha_sync_record(r)->active).is_unmanaged;
}

void ovnha_resident_follow_recorded_active(struct resident *r)
{
    const ovnha_msec now = ovnha_now();

    if (!has_missed_promotion(r)) {
        r->roles->follow_at = 0;
        return;
    }
    if (ovnha_pacemaker_n_calls(r) > 0 || !ovnha_resident_may_begin(r) ||
        strcmp(ovnha_decision_memory(r)->generation,
               ovnha_sync_record(r)->generation.uuid) != 0 ||
        awaits_notification(r) || !ovnha_deadline_passed(r->roles->follow_at, now) ||
        ovnha_view_await(r) == OVNHA_UNKNOWN) {
        return;
    }
    r->roles->follow_at = ovnha_deadline_after(now, RETRY_MS);
    if (may_follow(r) &&
        ovnha_resident_begin_own_job(r, RESIDENT_FOLLOW,
                                     ovnha_resident_load_later(r) ? OVNHA_LOAD_LATER
                                                                  : OVNHA_POST_PROMOTE,
                                     FOLLOW_MS, NULL)) {
        qb_log(LOG_INFO, "replicating from %s without a notification",
               ovnha_sync_record(r)->active);
    }
}
