/* SPDX-License-Identifier: Apache-2.0 */
/* What administrators and clients learn on a site with a quorum device. */
#include "private.h"

#include <qb/qblog.h>

#include "agent/host/listeners/announce.h"
#include "agent/resident/instance.h"
#include "agent/resident/membership.h"

/* From a new membership until a watchdog has reset the other node, with a margin. */
#define CONTESTED_MS      30000
#define ANNOUNCE_EVERY_MS 1000

json_t *ovnha_reporting_witness(const struct resident *r)
{
    if (!ovnha_membership_site(r).quorum.has_device) {
        return NULL;
    }
    return json_pack("{s:s,s:b,s:b,s:b}", "obstacle",
                     ovnha_quorum_obstacle_name(ovnha_membership_quorum_obstacle(r)),
                     "shared", ovnha_membership_shares_witness(r), "peer-follows",
                     ovnha_membership_witness(r)->peer_follows, "withholds-quorum",
                     ovnha_membership_withholds_quorum(r));
}

/* The vote can pass to the peer and return.  The peer has then announced the address,
 * which Pacemaker has never stopped here. */
void ovnha_reporting_defend_address(struct resident *r)
{
    const ovnha_msec now = ovnha_now();
    const char *address = ovnha_instance_settings(r)->master_ip;
    struct ovnha_err err;

    if (ovnha_deadline_passed(ovnha_membership_changed_at(r) + CONTESTED_MS, now)) {
        return;
    }
    if (!ovnha_deadline_passed(r->reporting->announce_at, now)) {
        return;
    }
    if (ovnha_membership_quorum_obstacle(r) != OVNHA_FOLLOWS_QUORUM) {
        return;
    }
    if (!ovnha_resident_may_acknowledge(r)) {
        return;
    }
    r->reporting->announce_at = ovnha_deadline_after(now, ANNOUNCE_EVERY_MS);
    if (ovnha_announce_address(address, &err) != OVNHA_OK) {
        qb_log(LOG_WARNING, "%s", err.text);
    }
}
