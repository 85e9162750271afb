/* SPDX-License-Identifier: Apache-2.0 */
/* Supports role changes that Pacemaker does not order or announce. */
#include "private.h"

#include <string.h>

#include <qb/qblog.h>

#include <ovnha/condition.h>

#include "agent/resident/instance.h"
#include "agent/resident/membership.h"
#include "agent/resident/pacemaker.h"
#include "agent/resident/peers.h"
#include "agent/resident/sync.h"
#include "agent/resident/view.h"

/* After a promotion by Pacemaker its notification arrives within this time, and the CIB
 * is not read during the failover. */
#define NOTIFIED_MS 400

#define RETRY_MS  5000
#define FOLLOW_MS 20000

enum ovnha_active_state ovnha_resident_active_state(struct resident *r, bool is_manual)
{
    const char *active = ovnha_sync_record(r)->active;
    const struct resident_peer *peer = ovnha_resident_peer(r, active);
    const struct ovnha_cluster_node *node =
        ovnha_nodes_find(ovnha_membership_nodes(r), active);

    if (!active[0] || !node || strcmp(active, ovnha_instance_node(r)) == 0 ||
        (peer && peer->stopped)) {
        return OVNHA_ACTIVE_RETIRED;
    }
    if (peer && peer->state.present) {
        return peer->beat.serves ? OVNHA_ACTIVE_SERVING : OVNHA_ACTIVE_RETIRED;
    }
    /* Pacemaker has dealt with a node outside the membership before it promotes. */
    return ovnha_resident_is_cluster_member(r, node->id) ||
                   (is_manual && !ovnha_view_node(r, active).is_off)
               ? OVNHA_ACTIVE_UNHEARD
               : OVNHA_ACTIVE_RETIRED;
}

static bool has_missed_promotion(const struct resident *r)
{
    const struct resident_peer *active =
        ovnha_resident_peer(r, ovnha_sync_record(r)->active);

    return active && active->state.present && active->beat.serves &&
           !active->beat.changes_ports &&
           ovnha_instance_condition(r) == OVNHA_COPY_BACKUP &&
           strcmp(ovnha_instance_facts(r)->memory.promoted,
                  ovnha_sync_record(r)->active) != 0;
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
        strcmp(ovnha_pacemaker_generation(r), ovnha_sync_record(r)->generation.uuid) !=
            0 ||
        !ovnha_deadline_passed(ovnha_pacemaker_generation_seen_at(r) + NOTIFIED_MS,
                               now) ||
        !ovnha_deadline_passed(r->roles->follow_at, now) ||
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
