/* SPDX-License-Identifier: Apache-2.0 */
/* What administrators learn on a site with a quorum device. */
#include "private.h"

#include "agent/resident/membership.h"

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
